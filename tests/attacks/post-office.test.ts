/** Strangers and the operator's store against the mail of two friends (docs/explanation/friends.md). */
import { expect, test } from "vitest";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { type ServiceContext, service } from "../../src/nara/runtime/service.ts";
import { readInvitation, ticketOf } from "../../src/nara/services/friends/invitation.ts";
import { collect, leave } from "../../src/nara/services/friends/messages.ts";
import { limits } from "../../src/server/base/limits.ts";
import { startPostNetwork } from "../support/post-network.ts";

const secretText = "the key is under the fern";

/** Ben has accepted Ana's invitation and has written to her. She is away. */
async function letterWaits() {
  const network = await startPostNetwork();
  const { open, close, done, during, residents, store } = network;
  const ana = await open("ana");
  const { code } = await done(ana.invite());
  await close(ana);
  const anaKey = ana.runtime.me.publicKey;
  const ben = await open("ben");
  await done(ben.acceptInvitation(code));
  await done(ben.writeLetter(anaKey, secretText));

  const tools = service("tools", [collect, leave], (nara) => ({ nara }));
  await open("mallory", { extraServices: [tools] });
  const mallory: ServiceContext = tools.running.nara;
  const toOffice = { to: residents[0]!.runtime.me, timeoutMs: 1000 };
  const leaveFor = async (ticket: string, sealed: string, id = "0".repeat(32)) => {
    const mails = [{ to: anaKey, id, ticket, notice: "letter", sealed }];
    const answer = await during(mallory.call(leave, { mails }, toOffice));
    return answer.ok && answer.value.payload.results?.[0];
  };
  const mail = store.table({ name: "mail", ...limits.store.mail });
  const secret = readInvitation(code)?.secret ?? "";
  return { ...network, ben, anaKey, secret, mallory, toOffice, leaveFor, mail };
}

test("neither the store nor the traffic has the text of a letter or the secret of an invitation", async () => {
  const { open, store, mail, mesh, broker, secret, ben, done } = await letterWaits();
  const mailboxes = store.table({ name: "mailboxes", ...limits.store.mailboxes });
  const stored: Uint8Array[] = [];
  for (const table of [mail, mailboxes])
    for (const key of await table.list("")) stored.push((await table.get(key))!);
  expect(await mail.list("")).toHaveLength(2);
  const ana = await open("ana");
  expect((await done(ana.historyWith(ben.runtime.me.publicKey))).at(-1)?.text).toBe(secretText);

  const sent = [
    ...mesh.traffic.map(({ request }) => request.body),
    ...broker.traffic.map(({ payload }) => payload),
  ];
  const seen = [...stored, ...sent].map((bytes) => fromUtf8(bytes)).join();
  const decoded = [...seen.matchAll(/[\w+/]{40,}={0,2}/g)].map(([text]) =>
    fromUtf8(decodeBase64(text) ?? new Uint8Array()),
  );
  expect(seen).toContain("post:leave");
  for (const hidden of [secretText, secret]) expect(`${seen}${decoded}`).not.toContain(hidden);
});

test("a stranger can neither leave mail in a mailbox, nor fetch or delete what waits there", async () => {
  const { mallory, toOffice, leaveFor, during, mail, anaKey } = await letterWaits();
  expect([await leaveFor("", "junk"), await leaveFor(ticketOf("guess"), "junk")]).toEqual([
    "refused",
    "refused",
  ]);
  const waiting = await mail.list("");
  const slots = waiting.flatMap((key) => [key, key.slice(anaKey.length + 1)]);
  const mailbox = { senders: [], tickets: [], muted: [], push: "" };
  expect(await during(mallory.call(collect, { mailbox, done: slots }, toOffice))).toMatchObject({
    value: { payload: { mails: [] } },
  });
  expect(await mail.list("")).toEqual(waiting);
});

test("with the ticket that the post office knows, nobody becomes a friend or writes as one", async () => {
  const { open, done, mallory, leaveFor, secret, anaKey, ben } = await letterWaits();
  const cardOf = ({ name, id, publicKey: key }: ServiceContext["me"]) => ({
    ...{ key, name, id, nickname: "", personality: mallory.personality },
    aura: { primary: "", secondary: "" },
  });
  for (const [at, from] of [mallory.me, ben.runtime.me].map(cardOf).entries()) {
    const id = String(at).repeat(32);
    const forged = {
      id,
      atMs: 1,
      from,
      secret: "f".repeat(32),
      content: { type: "letter", text: "forged" },
    };
    const sealed = (await mallory.airmail.seal(anaKey, JSON.stringify(forged))) ?? "";
    expect(await leaveFor(ticketOf(secret), sealed, id)).toBe("kept");
  }
  const ana = await open("ana");
  expect(ana.view().friends.all).toMatchObject([{ name: "ben", unreadLetters: 1 }]);
  expect(await done(ana.packFriends())).not.toContain("forged");
});

test("a full mailbox refuses a letter, which is kept and arrives when there is room", async () => {
  const { open, done, ben, anaKey, clock, mail } = await letterWaits();
  for (let count = 2; count <= limits.post.sender; count++)
    await done(ben.writeLetter(anaKey, `letter ${count}`));
  expect(ben.view().friends.all[0]?.lastLetter).toMatchObject({ state: "full", text: "letter 50" });
  expect(await mail.list("")).toHaveLength(limits.post.sender);
  const ana = await open("ana");
  await clock.pass({ minutes: 1 });
  expect(ana.view().friends.unreadLetters).toBe(limits.post.sender);
});

test("a removed friend cannot write, and cannot return with the same invitation", async () => {
  const { open, done, during, ben, anaKey } = await letterWaits();
  const ana = await open("ana");
  await done(ana.removeFriend(ben.runtime.me.publicKey));
  await done(ben.writeLetter(anaKey, "Hello?"));
  expect(ben.view().friends.all[0]?.standing).toBe("refused");
  const code = ana.view().friends.invitations[0]?.code ?? "";
  expect(await during(ben.acceptInvitation(code))).toMatchObject({
    refusal: expect.stringContaining("withdrawn"),
  });
  expect(ana.view().friends.all).toEqual([]);
});

test("mail that would not fit into an answer is refused", async () => {
  const { leaveFor, secret } = await letterWaits();
  expect(await leaveFor(ticketOf(secret), "<".repeat(16_000))).toBe("refused");
});

test("nobody becomes a friend under the name of another friend", async () => {
  const { open, close, done, mallory, leaveFor, secret, anaKey, ben } = await letterWaits();
  await close(await open("ana"));
  await close(ben);
  const aura = { primary: "", secondary: "" };
  const from = {
    key: mallory.me.publicKey,
    name: "ben",
    id: "",
    nickname: "",
    aura,
    personality: mallory.personality,
  };
  const mail = { id: "0".repeat(32), atMs: 1, from, secret, content: { type: "accept" } };
  await leaveFor(
    ticketOf(secret),
    (await mallory.airmail.seal(anaKey, JSON.stringify(mail))) ?? "",
  );
  const ana = await open("ana");
  expect(await done(ana.packFriends())).not.toContain(mallory.me.publicKey);
});
