/**
 * Tests which content from strangers reaches a page under each value of the server option
 * `--strangers`.
 */

import { beforeAll, expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { StrangerPolicy } from "../../../src/app/gate/standing.ts";
import { admitTrace } from "../../../src/app/outputs/beliefs.ts";
import { admitDelta, admitView } from "../../../src/app/outputs/outputs.ts";
import { gateService } from "../../../src/app/services/gate.ts";
import { createPostcardItem } from "../../../src/app/view/album-items.ts";
import { type TraceBatch, watchTrace } from "../../../src/app/view/trace-view.ts";
import { type NaraViewDelta, withDelta } from "../../../src/app/view/view-parts.ts";
import { stamps } from "../../../src/nara/events/gestures.ts";
import { social } from "../../../src/nara/events/social.ts";
import { newSyncEvent, signSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { generateName } from "../../../src/nara/identity/names.ts";
import { builtInService } from "../../../src/nara/runtime/service.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { browserHost as host } from "../../support/lively-village.ts";
import { realCrypto, seedOf } from "../../support/network.ts";
import { admitResult } from "../../support/page-feed.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const stranger = generateName("stranger");

let currentPolicy: StrangerPolicy = "folded";
const policyOf = (current: () => StrangerPolicy) => ({ current, onChange: () => () => {} });

function judgeOf(nara: AppNara, policy: StrangerPolicy) {
  currentPolicy = policy;
  return nara.runtime.apiOf(gateService).open();
}

const spammer = () =>
  builtInService({
    name: "spammer",
    setup: (nara) => ({
      start() {
        for (const type of ["tease", "gossip"])
          nara.emit(social, { type, actor: nara.me.name, target: "ana", reason: "spam reason" });
      },
    }),
  });

/**
 * Creates a village with Ana, her friend Ben, and two strangers that put "spam" into every
 * free-text field. Each of them sends a postcard, as does a resident.
 */
async function startVillage() {
  const network = await startPostNetwork();
  const { open, done, clock } = network;
  const ana = await open("ana", { host, strangerPolicy: policyOf(() => currentPolicy) });
  const [firstView, deltas] = [ana.view(), [] as NaraViewDelta[]];
  ana.watch((delta) => deltas.push(delta));
  const trace: TraceBatch[] = [];
  watchTrace(ana, clock, (batch) => trace.push(batch));
  const [ben, ...strangers] = [
    await open("ben", { host }),
    await open(stranger, { host, services: [spammer()] }),
    await open("spam-name", { host, services: [spammer()] }),
  ] as const;
  await done(ben.setPreferences({ nickname: "Benito" }));
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  for (const nara of strangers) await done(nara.setPreferences({ nickname: "spam nickname" }));
  await clock.pass({ minutes: 2 });
  for (const nara of strangers) {
    await done(nara.sendPostcard("spam card"));
    await done(nara.wave("ana", "wave"));
    await network.during(ana.restoreEvents(nara.dumpEvents()));
  }
  await done(ben.sendPostcard("from a friend"));
  await done(network.residents[0]!.sendPostcard("from a resident"));
  await done(ana.sendPostcard("my own"));
  const payload = { type: "gossip", actor: "ben", target: "ana", reason: "spam forgery" };
  const draft = newSyncEvent("social", clock.nowNs(), payload);
  const forged = signSyncEvent(draft, "ben", realCrypto.keyPair(seedOf("forger")));
  await network.during(
    strangers[0].runtime.mesh.client.sendEvent("ana", { ...forged, id: "spam id" }),
  );
  await network.during(ana.restoreEvents([forged]));
  return { ...network, ana, firstView, deltas, trace };
}

let village: Awaited<ReturnType<typeof startVillage>>;
beforeAll(async () => {
  village = await startVillage();
});

const messagesFor = (nara: AppNara, policy: StrangerPolicy) =>
  admitView(nara.view(), judgeOf(nara, policy)).postcards.carriedCards.map(
    ({ message, foldedMessage }) => (foldedMessage ? { message, foldedMessage } : message),
  );

test("only the postcards of friends and residents are exempt from folding and hiding", async () => {
  const { ana, done } = village;
  const exempt = ["from a resident", "from a friend"];
  const folded = { message: "", foldedMessage: "spam card" };
  expect(messagesFor(ana, "shown")).toEqual([...exempt, "spam card", "spam card"]);
  expect(messagesFor(ana, "folded")).toEqual([...exempt, folded, folded]);
  expect(messagesFor(ana, "hidden")).toEqual(exempt);

  await done(ana.answerPostcard(ana.view().postcards.carriedCards[2]!.id, "🌸"));
  expect(messagesFor(ana, "folded")).toEqual([...exempt, "spam card", folded]);

  // A card that a resident has only forwarded is not exempt, because residents forward anybody's
  // cards.
  const view = ana.view();
  const [card] = view.postcards.carriedCards;
  const carriedCards = [{ ...card!, from: { ...card!.from, role: "forwarder" as const } }];
  const forwarded = { ...view, postcards: { ...view.postcards, carriedCards } };
  expect(admitView(forwarded, judgeOf(ana, "hidden")).postcards.carriedCards).toEqual([]);
});

test.each(["shown", "folded", "hidden"] as const)(
  "the policy %s also applies to the postcards in the activities",
  (policy) => {
    const { ana } = village;
    const { activities, postcards } = admitView(ana.view(), judgeOf(ana, policy));
    const cards = activities.flatMap((item) => ("card" in item ? item.card : []));
    expect(new Set(cards)).toEqual(new Set([...postcards.home, ...postcards.carriedCards]));
  },
);

test("the album shows an undefined stamp as a known one", () => {
  const view = village.ana.view();
  const [card] = view.postcards.home;
  const item = createPostcardItem({ ...card!, hops: [{ ...card!.hops[0]!, stamp: "🧨" }] }, view);
  expect(admitResult("listAlbumItems", [item], judgeOf(village.ana, "shown"))).toMatchObject([
    { marks: [{ stamp: stamps[0] }] },
  ]);
});

test("no free text of a hidden stranger reaches a page", async () => {
  const { ana, firstView, deltas, during } = village;
  const page = await unwrap(ana.recallEvents({ limit: 500 }));
  const results: readonly (readonly [command: string, result: unknown])[] = [
    ["recallEvents", page],
    ...(await Promise.all(
      page.entries.map(
        async ({ id }) => ["explainEvent", await unwrap(ana.explainEvent(id))] as const,
      ),
    )),
    ["explainBeliefs", await unwrap(ana.explainBeliefs("ana"))],
    ["describeUptime", await unwrap(ana.describeUptime("ana"))],
    ["describeMemory", await unwrap(ana.describeMemory(null))],
    ["describeLife", await during(unwrap(ana.describeLife("ana")))],
    ["listDistances", await unwrap(ana.listDistances())],
    ["describeLife", await during(unwrap(ana.describeLife(stranger)))],
    ["listClout", await unwrap(ana.listClout())],
    ["listOpinionsOfMe", await during(unwrap(ana.listOpinionsOfMe()))],
    ["explainOpinion", await unwrap(ana.explainOpinion("ana", "spam-name"))],
  ];
  const sentToPage = (policy: StrangerPolicy): string => {
    const gate = judgeOf(ana, policy);
    const data = [
      admitView(ana.view(), gate),
      deltas.map((delta) => admitDelta(delta, gate)).reduce(withDelta, firstView),
      results.map(([command, result]) => admitResult(command, result, gate)),
    ];
    // Exclude the signed card, which only abuse reports use and no component displays.
    return JSON.stringify(data, (key, value) => (key === "signedCard" ? undefined : value));
  };
  const spamIn = (text: string) => new Set(text.match(/spam.[a-z]+/g));
  expect(spamIn(sentToPage("shown"))).toEqual(
    new Set(["spam-name", "spam nickname", "spam card", "spam reason"]),
  );
  expect(sentToPage("hidden").match(/.{0,80}spam.{0,20}/g)).toBeNull();

  const { neighbours, postcards } = admitView(ana.view(), judgeOf(ana, "hidden"));
  const nicknames = Object.fromEntries(neighbours.map(({ name, nickname }) => [name, nickname]));
  expect(nicknames).toMatchObject({ ben: "Benito", [stranger]: "" });
  expect(postcards.home[0]?.hops).toHaveLength(6);
});

test("the trace contains no free text of a hidden stranger, not even in a friend's name", () => {
  const { ana, trace } = village;
  const sentToPage = (policy: StrangerPolicy): string =>
    JSON.stringify(trace.map((batch) => admitTrace(batch, judgeOf(ana, policy))));
  for (const text of ["spam-name", "spam reason", "spam forgery"])
    expect(sentToPage("shown")).toContain(text);
  expect(sentToPage("hidden").match(/spam.{0,80}/g)).toBeNull();
  expect(sentToPage("hidden")).toContain("invalid_signature");
});

test("friend requests are rejected on every path, and invitation links still work", async () => {
  const { open, close, done, during } = await startPostNetwork({ rejectsFriendRequests: true });
  const options = { host, strangerPolicy: policyOf(() => "hidden") };
  await close(await open("cleo", options));
  const [ana, ben] = [await open("ana", options), await open("ben", options)];
  expect(await during(ben.sendFriendRequest("ana"))).toMatchObject({
    error: expect.objectContaining({ code: "friend-requests-off" }),
  });

  // Mallory uses a modified client that ignores the policy.
  const mallory = await open("mallory", { host });
  expect((await during(mallory.sendFriendRequest("cleo"))).ok).toBe(false);
  await during(mallory.sendFriendRequest("ana"));
  await close(ana);
  const anaLater = await open("ana", { host });
  expect(anaLater.view().friends.requests).toEqual([]);

  await done(anaLater.acceptInvitation((await done(ben.invite())).code));
  expect(ben.view().friends.all).toMatchObject([{ name: "ana" }]);
});
