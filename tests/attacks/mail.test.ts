/**
 * Tests attacks on the mail of two friends, by strangers and by an operator who reads the server's
 * store (docs/explanation/friends.md).
 */

import { expect, test } from "vitest";
import { directMail } from "../../src/app/base/direct-mail.ts";
import { fullCodeOf, parseCode, ticketOf } from "../../src/app/services/friends/invitation.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import type { ServiceContext } from "../../src/nara/runtime/service.ts";
import { limits } from "../../src/server/base/limits.ts";
import { tables } from "../../src/server/store/tables.ts";
import { createInMemoryPlaza } from "../../src/simulation/in-memory-plaza.ts";
import { createAppNetwork } from "../support/app-network.ts";
import { createInspectableStore, searchableText } from "../support/inspectable-store.ts";
import { mailTools, startPostNetwork } from "../support/post-network.ts";

const secretText = "the key is under the fern";

/**
 * Creates a scene in which Ben has accepted Ana's invitation and sent her a letter while she is
 * offline.
 */
async function startWithPendingLetter() {
  const base = createAppNetwork();
  const store = createInspectableStore(base.clock);
  const network = await startPostNetwork({ store }, base);
  const { open, close, done, during } = network;
  const ana = await open("ana");
  const { code } = await done(ana.invite());
  await close(ana);
  const anaKey = ana.runtime.me.publicKey;
  const ben = await open("ben");
  await done(ben.acceptInvitation(code));
  await done(ben.writeLetter(anaKey, secretText));

  const { runtime } = await open("mallory", { services: [mailTools] });
  const mallory = runtime.apiOf(mailTools);
  const sendToAna = async (ticket: string | undefined, sealed: string, id = "0".repeat(32)) => {
    const mails = [{ to: anaKey, id, ticket, sealed }];
    const response = await during(mallory.server.request("mail.send", { mails }));
    return response.ok ? response.value[0] : response.error;
  };
  const mail = store.table(tables.mail);
  const secret = parseCode(code)?.secret ?? "";
  return { ...network, store, ben, anaKey, code, secret, mallory, sendToAna, mail };
}

test("neither the store nor the traffic reveals the text of a letter or the secret of an invitation", async () => {
  const { open, store, mail, mesh, broker, secret, ben, done } = await startWithPendingLetter();
  expect(await mail.list("")).toHaveLength(2);
  const ana = await open("ana");
  expect((await done(ana.historyWith(ben.runtime.me.publicKey))).at(-1)?.text).toBe(secretText);

  const sent = [
    ...mesh.traffic.map(({ request }) => request.body),
    ...broker.traffic.map(({ payload }) => payload),
  ];
  const seen = searchableText([...store.everWritten, ...sent.map((bytes) => fromUtf8(bytes))]);
  expect(seen).toContain(ticketOf(secret));
  for (const hidden of [secretText, secret]) expect(seen).not.toContain(hidden);
});

test("a stranger can neither send mail to a mailbox, nor fetch or delete its pending mail", async () => {
  const { mallory, sendToAna, during, mail, anaKey } = await startWithPendingLetter();
  expect([await sendToAna(undefined, "junk"), await sendToAna(ticketOf("guess"), "junk")]).toEqual([
    "rejected",
    "rejected",
  ]);
  const pending = await mail.list("");
  const slots = pending.map((key) => key.slice(anaKey.length + 1));
  await during(mallory.server.request("mail.acknowledge", { slots }));
  expect(await during(mallory.server.request("mail.fetch", { skip: [] }))).toMatchObject({
    value: [],
  });
  expect(await mail.list("")).toEqual(pending);
});

test("the ticket that the server knows is not enough to become a friend or to impersonate one", async () => {
  const { open, done, mallory, sendToAna, secret, anaKey, ben } = await startWithPendingLetter();
  const cardOf = ({ name, id, publicKey: key }: ServiceContext["me"]) => ({
    key,
    name,
    id,
    nickname: "",
    personality: mallory.personality,
    aura: { primary: "", secondary: "" },
  });
  for (const [index, from] of [mallory.me, ben.runtime.me].map(cardOf).entries()) {
    const id = String(index).repeat(32);
    const forged = {
      id,
      atMs: 1,
      sequence: 1,
      from,
      secret: "f".repeat(32),
      content: { type: "letter", text: "forged" },
    };
    const sealed = (await mallory.sealedBox.seal(anaKey, JSON.stringify(forged))) ?? "";
    expect(await sendToAna(ticketOf(secret), sealed, id)).toBe("sent");
  }
  const ana = await open("ana");
  expect(ana.view().friends.all).toMatchObject([{ name: "ben", unreadLetters: 1 }]);
  expect(await done(ana.exportUserData())).not.toContain("forged");
});

test("a full mailbox rejects a letter, which stays in the outbox and arrives once there is capacity", async () => {
  const { open, done, ben, anaKey, clock, mail } = await startWithPendingLetter();
  for (let count = 2; count <= limits.mail.sender; count++)
    await done(ben.writeLetter(anaKey, `letter ${count}`));
  expect(ben.view().friends.all[0]?.lastLetter).toMatchObject({ state: "full", text: "letter 50" });
  expect(await mail.list("")).toHaveLength(limits.mail.sender);
  const ana = await open("ana");
  await clock.pass({ minutes: 1 });
  expect(ana.view().friends.unreadLetters).toBe(limits.mail.sender);
});

test("a removed friend can neither send mail nor reuse the invitation", async () => {
  const { open, done, during, ben, anaKey } = await startWithPendingLetter();
  const ana = await open("ana");
  await done(ana.removeFriend(ben.runtime.me.publicKey));
  await done(ben.writeLetter(anaKey, "Hello?"));
  expect(ben.view().friends.all[0]?.standing).toBe("rejected");
  const code = ana.view().friends.invitations[0]?.code ?? "";
  expect(await during(ben.acceptInvitation(code))).toMatchObject({
    error: expect.objectContaining({ code: "refused-invitation" }),
  });
  expect(ana.view().friends.all).toEqual([]);
});

test("mail that would not fit into a response is rejected", async () => {
  const { sendToAna, secret } = await startWithPendingLetter();
  expect(await sendToAna(ticketOf(secret), "<".repeat(16_000))).toBe("invalid");
});

test.each(["an invitation", "an acceptance", "a friend request"])(
  "%s under an unregistered name, or that of a nara in another village, is rejected, and the genuine one is accepted",
  async (forgery) => {
    const { ben, open, close, done, during, mallory, sendToAna, secret, code, anaKey, clock } =
      await startWithPendingLetter();
    const elsewhere = {
      village: 2,
      plaza: createInMemoryPlaza({ clock }).plaza,
      bootstrapPeers: [],
    };
    await close(await open("alice", elsewhere));
    const ana = await open("ana");
    expect(ana.runtime.keyring.keyOf("alice")).toBeUndefined();
    const { expiresAtMs, from: card } = await done(ben.inspectInvitation(code));
    const forge = async (name: string): Promise<void> => {
      const from = { ...card, name, key: mallory.me.publicKey };
      const seal = async (content: object) =>
        (await mallory.sealedBox.seal(
          anaKey,
          JSON.stringify({ id: secret, atMs: 1, sequence: 1, from, secret, content }),
        ))!;
      if (forgery === "an invitation")
        await during(ana.acceptInvitation(fullCodeOf({ from, secret, expiresAtMs })));
      else if (forgery === "an acceptance")
        await sendToAna(ticketOf(secret), await seal({ type: "accept" }));
      else {
        const sealed = await seal({ type: "ask", secret, expiresAtMs });
        await during(
          mallory.request(directMail, { sealed }, { to: ana.runtime.me, timeoutMs: 1000 }),
        );
      }
    };

    await forge("alice");
    await open("unclaimed", { seed: "mallory of the seed", server: undefined });
    expect(ana.runtime.keyring.keyOf("unclaimed")).toBe(mallory.me.publicKey);
    await forge("unclaimed");
    expect(await done(ana.exportUserData())).not.toContain(mallory.me.publicKey);
    await done((await open("alice", elsewhere)).acceptInvitation(code));
    expect(ana.view().friends.all.map(({ name }) => name)).toEqual(["ben", "alice"]);
    await forge("mallory");
    expect(await done(ana.exportUserData())).toContain(mallory.me.publicKey);
  },
);
