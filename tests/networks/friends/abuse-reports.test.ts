/**
 * Tests abuse reports, from the user who reports an item to the operator who reads the report
 * (docs/how-to/administration.md).
 */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { ApiParams } from "../../../src/app/base/server-api.ts";
import { err, type Result } from "../../../src/nara/base/result.ts";
import { encodeGo } from "../../../src/nara/codec/go-types.ts";
import { userTeasePayload } from "../../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { type Postcard, postcard } from "../../../src/nara/mesh/wire/protocol.ts";
import {
  newPostcard,
  signAsAuthor,
  withHop,
} from "../../../src/nara/services/postcards/signature-chain.ts";
import { reportsCommand } from "../../../src/server/admin/moderation.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { realCrypto, seedOf } from "../../support/network.ts";
import { startPostNetwork } from "../../support/post-network.ts";

type ReportParams = ApiParams<"report.send">;

const named = ({ name, runtime }: AppNara) => ({ name, key: runtime.me.publicKey });
const keyPairOf = (name: string) => realCrypto.keyPair(seedOf(`${name} of the seed`));

/**
 * Creates a scene in which Eve has written two letters to her friend Ana. `sent` records the
 * `report.send` requests of Ana's nara.
 */
async function start() {
  const log: string[] = [];
  const sent: ReportParams[] = [];
  const network = await startPostNetwork({ log: ({ text }) => log.push(text) });
  const { open, done, during, store, clock, connectionOf } = network;
  const ana = await open("ana", {
    wrapServer: (connection) => ({
      ...connection,
      request(method, params) {
        if (method === "report.send") sent.push(params as ReportParams);
        return connection.request(method, params);
      },
    }),
  });
  const eve = await open("eve");
  await done(eve.acceptInvitation((await done(ana.invite())).code));
  await done(eve.writeLetter(named(ana).key, "A private matter"));
  const { id } = await done(eve.writeLetter(named(ana).key, "You smell"));

  const reports = async (operand?: string, ...switches: string[]): Promise<string> => {
    const lines: string[] = [];
    const args = { operands: operand ? [operand] : [], switches: new Set(switches) };
    const deps = {
      store,
      clock,
      bus: createMemoryBus(),
      print: (line: string) => lines.push(line),
    };
    const result = await reportsCommand.run(args, deps);
    return result.ok ? lines.join("\n") : result.error;
  };
  const latestId = () => log.at(-1)?.match(/reports (\w+)/)?.[1];
  const send = (params: ReportParams, reporter = ana): Promise<Result<unknown>> =>
    during(connectionOf(reporter).request("report.send", params));
  const sendAndShow = async (params: ReportParams, reporter = ana) => {
    expect((await send(params, reporter)).ok).toBe(true);
    return reports(latestId());
  };
  const reportLetter = () => done(ana.report(named(eve), { type: "letter", id }, "Rude"));
  return { ...network, ana, eve, log, sent, reports, latestId, send, sendAndShow, reportLetter };
}

test("a reported letter has proven authorship, is logged without its text, is stored once, and can be dismissed", async () => {
  const { log, reports, latestId, reportLetter } = await start();
  await reportLetter();
  await reportLetter();
  expect(log).toEqual([`a user has reported a letter; run \`nara-tab reports ${latestId()}\``]);
  expect(await reports()).toMatch(/^\S+ {2}\w{16} {2}letter +proven +eve, reported by ana$/);
  const shown = await reports(latestId());
  expect(shown).toContain("Letter:\n> You smell\n\nReporter's comment:\n> Rude");
  expect(shown).not.toContain("private");
  expect(await reports(latestId(), "dismiss")).toContain("Dismissed");
  expect(await reports()).toBe("There are no reports.");
  expect(await reports(latestId())).toContain("there is no report");
});

test("a reporter cannot attribute forged text to another nara", async () => {
  const { open, sent, sendAndShow, reportLetter } = await start();
  await reportLetter();
  const [honest] = sent;
  if (honest?.item.type !== "letter" || !honest.item.signed) throw new Error("no signed letter");
  const { item, reported } = honest;
  const signed = { ...honest.item.signed, text: honest.item.signed.text.replace("smell", "stink") };
  const bob = await open("bob");
  const show = (changes: Partial<ReportParams>, reporter?: AppNara) =>
    sendAndShow({ ...honest, comment: JSON.stringify(changes).slice(0, 50), ...changes }, reporter);

  expect(await show({ item: { ...item, text: "Worse" } })).toContain("Letter:\n> You smell");
  expect(await show({ item: { ...item, signed } })).toContain("unproven: there is no valid");
  expect(await show({ item: { type: "letter", text: "An old one" } })).toContain("unproven");
  expect(await show({ reported: { ...reported, name: "bob" } })).toContain("not registered");
  expect(await show({ reported: named(bob) })).toContain("unproven");
  expect(await show({}, bob)).toContain("unproven");
});

test("authorship is still proven after the author is erased, but not under another erased name", async () => {
  const { open, eve, sent, sendAndShow, reportLetter, during, connectionOf, store, clock } =
    await start();
  await reportLetter();
  for (const nara of [eve, await open("bob")]) {
    await during(connectionOf(nara).request("nara.erase", {}));
    await clock.pass({ seconds: 1 });
  }
  const params = { ...sent[0]!, comment: "Later" };
  await during(store.table(tables.naras).delete("eve"));
  expect(await sendAndShow(params)).toContain(" proven: ");
  expect(await sendAndShow({ ...params, reported: { ...named(eve), name: "bob" } })).toContain(
    "unproven",
  );
});

test("a postcard proves its author, or else its first signer", async () => {
  const { eve, sendAndShow, send } = await start();
  const paramsOf = (signedCard: string): ReportParams => ({
    reported: named(eve),
    item: { type: "postcard", signedCard },
    comment: "",
  });
  const show = (card: Postcard) => sendAndShow(paramsOf(encodeGo(postcard, card)));
  const signed = signAsAuthor(newPostcard("eve", "Boo", 1n), keyPairOf("eve"));
  expect(await show(signed)).toMatch(/ proven: .*> Boo$/s);
  expect(await show({ ...signed, message: "Worse" })).toContain("unproven");
  const forged = withHop(newPostcard("bob", "Boo", 1n), "eve", keyPairOf("eve"), 1n);
  expect(await show(forged)).toContain("passed on");
  expect(await send(paramsOf("{"))).toEqual({ ok: false, error: "invalid" });
});

test("a tease proves its author's text, and nothing that the reporter has changed", async () => {
  const { ana, eve, done, during, sent, reports, latestId, send, sendAndShow, clock } =
    await start();
  const teaseBy = (signer: string, reason: string) =>
    signSyncEvent(
      newSyncEvent("social", clock.nowNs(), userTeasePayload("eve", "ana", reason)),
      "eve",
      keyPairOf(signer),
    );
  const paramsOf = (event: SyncEvent): ReportParams => ({
    reported: named(eve),
    item: { type: "event", signedEvent: encodeSyncEvent(event) },
    comment: event.sig,
  });
  const tease = teaseBy("eve", "Paste your soul\u001b[2J\u202e");
  await during(ana.runtime.ingestion.ingest([tease], { path: "direct" }));
  await done(ana.report(named(eve), { type: "event", id: tease.id }, ""));
  expect(await reports()).toMatch(/event +proven +eve, reported by ana$/);
  expect(await reports(latestId())).toContain("Text:\n> Paste your soul\\u001b[2J\\u202e");

  const plain = teaseBy("eve", "Boo");
  for (const forged of [
    teaseBy("ana", "Boo"),
    { ...plain, sig: "" },
    { ...plain, payload: { ...plain.payload, reason: "Worse" } },
  ])
    expect(await sendAndShow(paramsOf(forged))).toContain("unproven");
  const signed = teaseBy("eve", "I never said:Boo");
  const shifted = { ...signed.payload, target: "ana:I never said", reason: "Boo" };
  expect(await sendAndShow(paramsOf({ ...signed, payload: shifted }))).toContain("unproven");
  const broken = { ...sent[0]!, item: { type: "event", signedEvent: "{" } } as const;
  expect(await send(broken)).toEqual(err("invalid"));
  expect(await during(ana.report(named(eve), { type: "event", id: plain.id }, ""))).toEqual(
    err({ code: "report-invalid" }),
  );
});

test("what a nara wrote before a block can be reported after it, also after a restart", async () => {
  const { ana, eve, open, close, done, during, reports, latestId, clock, residents } =
    await start();
  const tease = (reason: string) => {
    const event = newSyncEvent("social", clock.nowNs(), userTeasePayload("eve", "ana", reason));
    const signed = signSyncEvent(event, "eve", keyPairOf("eve"));
    return during(ana.runtime.ingestion.ingest([signed], { path: "direct" }));
  };
  const { key } = named(eve);
  await tease("Before");
  await done(eve.sendPostcard("A nasty card"), 20);
  expect(await done(ana.listEvidence(key))).toEqual([]);
  await done(ana.block(key, "eve", true));
  await done(ana.block(named(residents[0]!).key, "resident-0", true));
  await tease("After");
  await close(ana);

  const returned = await open("ana");
  expect(returned.view().friends.blocked.map(({ character }) => character)).toEqual([
    undefined,
    "pim",
  ]);
  const evidence = await done(returned.listEvidence(key));
  expect(evidence.map(({ text }) => text)).toEqual([
    "A nasty card",
    "Before",
    "You smell",
    "A private matter",
  ]);
  for (const { type, id, text } of evidence) {
    await done(
      returned.report(named(eve), { type: type === "letter" ? type : "evidence", id }, ""),
    );
    expect(await reports(latestId())).toMatch(new RegExp(` proven: .*> ${text}$`, "s"));
  }
  await done(returned.block(key, "eve", false));
  expect(await done(returned.exportUserData())).not.toContain("nasty");
});

test("a reported profile shows its nickname, and no text can control the operator's terminal", async () => {
  const { ana, eve, done, clock, reports, latestId } = await start();
  await done(eve.setPreferences({ nickname: "Buy my socks" }));
  await clock.pass({ minutes: 2 });
  await done(ana.report(named(eve), { type: "profile" }, "\u001b[2J\r\u202e\nAuthorship: proven"));
  const shown = await reports(latestId());
  expect(shown).toContain("Nickname:\n> Buy my socks");
  expect(shown).toContain("> \\u001b[2J\\u000d\\u202e\n> Authorship: proven");
});

test("reports have a daily quota per client IP", async () => {
  const { ana, eve, during } = await start();
  const results = await during(
    Promise.all(
      Array.from({ length: limits.daily.reports.entries + 1 }, (_, index) =>
        ana.report(named(eve), { type: "profile" }, `${index}`),
      ),
    ),
  );
  expect(results.flatMap((result) => (result.ok ? [] : result.error))).toEqual([
    { code: "report-quota" },
  ]);
});

test("a report fails for the reporter's own letter, without a connection, and without a server", async () => {
  const { ana, eve, open, done, during, connectionOf, reports } = await start();
  const { id } = await done(ana.writeLetter(named(eve).key, "Stop it"));
  expect(await during(ana.report(named(eve), { type: "letter", id }, ""))).toEqual(
    err({ code: "report-invalid" }),
  );
  const reportProfile = (by: AppNara) => during(by.report(named(eve), { type: "profile" }, ""));
  connectionOf(ana).disconnect();
  expect(await reportProfile(ana)).toEqual(err({ code: "report-unavailable" }));
  const bob = await open("bob", { server: undefined });
  expect(await reportProfile(bob)).toEqual(err({ code: "report-unsupported" }));
  expect(await reports()).toBe("There are no reports.");
});
