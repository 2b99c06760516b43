/**
 * Tests how two users become friends, write letters and play, even if they are never online
 * together (docs/explanation/friends.md).
 */
import { expect, test, vi } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { friendships } from "../../../src/app/services/friends/contacts.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { err } from "../../../src/nara/base/result.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { unknownHost } from "../../../src/nara/identity/host.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createDailyQuota } from "../../../src/server/store/capacity.ts";
import { seedOf } from "../../support/network.ts";
import { mailTools, startPostNetwork } from "../../support/post-network.ts";

const friendOf = (nara: AppNara) => nara.view().friends.all[0];
const strangerKey = (number: number) => encodeBase64(seedOf(`stranger ${number}`));

async function invitedAndAccepted() {
  const network = await startPostNetwork();
  const { open, close, done } = network;
  const ana = await open("ana");
  const { code } = await done(ana.invite());
  await close(ana);
  const ben = await open("ben");
  await done(ben.acceptInvitation(code));
  return {
    ...network,
    ben,
    code,
    anaKey: ana.runtime.me.publicKey,
    benKey: ben.runtime.me.publicKey,
  };
}

test("a letter with an empty invitation secret is delivered", async () => {
  const { open, done, during } = await startPostNetwork();
  const [ana, ben] = [await open("ana"), await open("ben", { services: [mailTools] })];
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  const { sealedBox, server } = ben.runtime.apiOf(mailTools);
  const [to, id] = [ana.runtime.me.publicKey, "a".repeat(32)];
  const content = { type: "letter", text: "Dear Ana" };
  const mail = { id, atMs: 1, sequence: 9, content, secret: "", from: friendOf(ana) };
  const sealed = await during(sealedBox.seal(to, JSON.stringify(mail)));
  await during(server.request("mail.send", { mails: [{ to, id, sealed: sealed! }] }));
  expect(friendOf(ana)?.lastLetter).toMatchObject({ text: "Dear Ana" });
});

test("a letter is stored on the server, is delivered once, and gets a receipt", async () => {
  const { open, close, done, ben, anaKey, benKey, errors } = await invitedAndAccepted();
  await done(ben.writeLetter(anaKey, "Hello, Ana!"));
  expect(friendOf(ben)).toMatchObject({
    name: "ana",
    standing: "invited",
    lastLetter: { state: "sent" },
  });
  await close(ben);

  const ana = await open("ana");
  expect(ana.view().friends.unreadLetters).toBe(1);
  expect(await done(ana.historyWith(benKey))).toMatchObject([
    { type: "accept" },
    { type: "letter", text: "Hello, Ana!", isMine: false },
  ]);
  await close(ana);

  expect(friendOf(await open("ben"))).toMatchObject({
    standing: "friend",
    lastLetter: { state: "delivered" },
  });
  expect(errors).toEqual([]);
});

test("a conversation is paginated from its end, but always includes the first unread letter", async () => {
  const { open, done, ben, anaKey, benKey } = await invitedAndAccepted();
  const ana = await open("ana");
  for (const text of ["1", "2", "3"]) await done(ben.writeLetter(anaKey, text));
  await done(ben.playWithFriend(anaKey, "rock"));
  expect(await done(ana.conversationWith(benKey, 2))).toMatchObject({
    entries: [{ text: "1" }, { text: "2" }, { text: "3" }, { game: { state: "my turn" } }],
    hasEarlier: false,
  });
  const ids = (await done(ana.historyWith(benKey))).map(({ id }) => id);
  await done(ana.markRead(benKey, ids));
  await done(ana.writeLetter(benKey, "4"));
  await done(ana.playWithFriend(benKey, "paper"));
  expect(await done(ana.conversationWith(benKey, 2))).toMatchObject({
    entries: [{ text: "4" }, { game: { outcome: "won" }, score: { won: 1 } }],
    hasEarlier: true,
  });
  expect(await done(ana.conversationWith(benKey, 2, ids.at(-3)))).toMatchObject({
    entries: [{ text: "2" }, { text: "3" }, { text: "4" }, { game: { outcome: "won" } }],
    hasEarlier: true,
  });
});

test("a letter that arrives while another is being opened stays unread", async () => {
  const { open, done, ben, anaKey, benKey } = await invitedAndAccepted();
  const ana = await open("ana");
  const shown = await done(ben.writeLetter(anaKey, "1"));
  await done(ben.writeLetter(anaKey, "2"));
  await done(ana.markRead(benKey, [shown.id]));
  expect(friendOf(ana)).toMatchObject({ unreadLetters: 1, lastLetter: { state: "unread" } });
});

test("a friend who is online gets a letter within seconds", async () => {
  const { open, done, ben, anaKey } = await invitedAndAccepted();
  const ana = await open("ana");
  await done(ben.writeLetter(anaKey, "Are you there?"));
  expect(friendOf(ana)?.unreadLetters).toBe(1);
  expect(friendOf(ben)?.lastLetter?.state).toBe("delivered");
});

test("a short code shows the inviter's latest nickname, and a full code works too", async () => {
  const { open, close, done, code } = await invitedAndAccepted();
  expect(code).toMatch(/^ana\.[a-z0-9]{25}$/);
  const ana = await open("ana");
  await done(ana.setPreferences({ nickname: "Anita" }));
  await close(ana);
  const carl = await open("carl");
  const full = await done(carl.inspectInvitation(code));
  expect(full.from.nickname).toBe("Anita");
  expect(await done(carl.acceptInvitation(full.code))).toMatchObject({ name: "ana" });
});

test("a withdrawn invitation is rejected, and creates no friendship", async () => {
  const { open, done, during, code } = await invitedAndAccepted();
  const carl = await open("carl");
  const full = await done(carl.inspectInvitation(code));
  await done((await open("ana")).dismissInvitation(code));
  for (const [withdrawn, expected] of [
    [code, "unknown-invitation"],
    [full.code, "withdrawn-invitation"],
  ] as const)
    expect(await during(carl.acceptInvitation(withdrawn))).toMatchObject({
      error: { code: expected },
    });
  expect(carl.view().friends.all).toEqual([]);
});

test("an invitation expires after seven days, and then creates no friendship", async () => {
  const { open, close, done, during, clock, ben, code } = await invitedAndAccepted();
  const full = await done(ben.inspectInvitation(code));
  await close(ben);
  await clock.sleep({ hours: 7 * 24 - 1 });
  const carl = await open("carl");
  for (const valid of [code, full.code]) await done(carl.inspectInvitation(valid));
  await clock.sleep({ hours: 1 });
  expect(await during(carl.acceptInvitation(full.code))).toEqual(
    err({ code: "expired-invitation" }),
  );
  expect(await during(carl.acceptInvitation(code))).toEqual(err({ code: "unknown-invitation" }));
  expect(carl.view().friends.all).toEqual([]);
});

test("a truncated invitation and the user's own are rejected", async () => {
  const { done, during, ben, code } = await invitedAndAccepted();
  const damaged = err({ code: "damaged-invitation" });
  expect(await during(ben.acceptInvitation(code.slice(0, -1)))).toEqual(damaged);
  expect(await during(ben.dismissInvitation(code.slice(0, -1)))).toEqual(damaged);
  const own = await done(ben.invite());
  expect(await during(ben.acceptInvitation(own.code))).toEqual(err({ code: "own-invitation" }));
});

test("an invitation is rejected unless the server knows its sender by that name and key", async () => {
  const { open, done, during } = await startPostNetwork();
  const ben = await open("ben");
  const { code } = await done((await open("ana", { server: undefined })).invite());
  expect(await during(ben.acceptInvitation(code))).toEqual(
    err({ code: "unknown-inviter", name: "ana" }),
  );
  await open("ana", { seed: "another ana", deviceStore: createMemoryDevice() });
  expect(await during(ben.acceptInvitation(code))).toEqual(
    err({ code: "false-invitation", name: "ana" }),
  );
  expect(ben.view().friends.all).toEqual([]);
});

test("a user can have 20 open invitations, and withdrawing one frees its slot", async () => {
  const { open, done, during } = await startPostNetwork();
  const ana = await open("ana");
  const { code } = await done(ana.invite());
  for (let count = 1; count < 20; count++) await done(ana.invite());
  expect(await during(ana.invite())).toEqual(err({ code: "too-many-invitations", max: 20 }));
  await done(ana.dismissInvitation(code));
  await done(ana.invite());
});

test("a user with 100 friends can neither invite nor accept another", async () => {
  const { open, done, during, ben, anaKey } = await invitedAndAccepted();
  const { code } = await done((await open("carl")).invite());
  const userData = ben.runtime.apiOf(userDataService);
  const { card } = userData.get(friendships, anaKey)!;
  await done(
    userData.update((transaction) => {
      for (let number = 1; number < 100; number++) {
        const key = strangerKey(number);
        transaction.set(friendships, key, { card: { ...card, key }, sinceMs: 1 });
      }
    }),
  );
  const full = err({ code: "too-many-friends", max: 100 });
  expect(await during(ben.invite())).toEqual(full);
  expect(await during(ben.acceptInvitation(code))).toEqual(full);
  await done(ben.removeFriend(strangerKey(1)));
  await done(ben.acceptInvitation(code));
});

test("however many accept one invitation, each either becomes a friend or is told of the limit", async () => {
  const { open, close, done, during, anaKey, code } = await invitedAndAccepted();
  const ana = await open("ana");
  const userData = ana.runtime.apiOf(userDataService);
  const card = friendOf(ana)!;
  await done(
    userData.update((transaction) => {
      for (let number = 1; number < 99; number++) {
        const key = strangerKey(number);
        transaction.set(friendships, key, { card: { ...card, key }, sinceMs: 1 });
      }
    }),
  );
  await close(ana);
  const [carl, dora] = [await open("carl"), await open("dora")];
  await done(carl.acceptInvitation(code));
  await done(carl.writeLetter(anaKey, "Hello"));
  expect(await during(dora.acceptInvitation(code))).toEqual(
    err({ code: "inviter-full", name: "ana" }),
  );
  expect(dora.view().friends.all).toEqual([]);

  const returned = await open("ana");
  expect(returned.view().friends).toMatchObject({ isFull: true, unreadLetters: 1 });
  await done(returned.removeFriend(strangerKey(1)));
  await done(dora.acceptInvitation(code));
  expect(friendOf(dora)?.standing).toBe("friend");
});

test("a letter beyond the address's daily limit says so, and is sent on the next day", async () => {
  const { open, close, done, server, clock, ben, anaKey, benKey } = await invitedAndAccepted();
  await close(ben);
  const quota = createDailyQuota(clock, { ...limits.daily, mail: { entries: 1, bytes: 1e6 } });
  const connection = server.createConnection({ name: "ben", key: benKey, quota });
  await connection.connect();
  const limited = await open("ben", { server: connection });
  await done(limited.writeLetter(anaKey, "First"));
  await done(limited.writeLetter(anaKey, "Second"));
  expect(friendOf(limited)?.lastLetter?.state).toBe("quota");
  await clock.sleep({ days: 1 });
  await clock.pass({ minutes: 1 });
  expect(friendOf(limited)?.lastLetter?.state).toBe("sent");
});

test("an invitation that was accepted is known as such, even after it has expired", async () => {
  const { clock, done, ben, code } = await invitedAndAccepted();
  await clock.sleep({ days: 8 });
  expect(await done(ben.inspectInvitation(code))).toMatchObject({
    isAccepted: true,
    from: { name: "ana" },
  });
});

test("a user can block 500 naras, and unblocking one frees its slot", async () => {
  const { open, done, during } = await startPostNetwork();
  const ana = await open("ana");
  const block = (number: number, shouldBlock = true) =>
    ana.block(strangerKey(number), `stranger-${number}`, shouldBlock);
  await during(Promise.all(Array.from({ length: 500 }, (_, number) => block(number))));
  expect(await during(block(500))).toEqual(err({ code: "too-many-blocked", max: 500 }));
  await done(block(499, false));
  await done(block(500));
});

test("a letter must have 1 to 1,000 characters, and go to a friend", async () => {
  const { done, during, ben, anaKey } = await invitedAndAccepted();
  for (const [key, text, error] of [
    [anaKey, " \n", { code: "empty-letter" }],
    [anaKey, "é".repeat(1003), { code: "long-letter", max: 1000, excess: 3 }],
    [strangerKey(1), "Hello", { code: "not-a-friend" }],
  ] as const)
    expect(await during(ben.writeLetter(key, text))).toEqual(err(error));
  await done(ben.writeLetter(anaKey, "é".repeat(1000)));
});

test("a second wave must wait for the delivery of the first, and a second move for the friend's", async () => {
  const { open, done, during, ben, anaKey } = await invitedAndAccepted();
  await done(ben.greetFriend(anaKey, "wave"));
  expect(await during(ben.greetFriend(anaKey, "wave"))).toEqual(err({ code: "still-on-its-way" }));
  await done(ben.playWithFriend(anaKey, "rock"));
  await open("ana");
  await done(ben.greetFriend(anaKey, "wave"));
  expect(await during(ben.playWithFriend(anaKey, "paper"))).toEqual(err({ code: "their-turn" }));
});

test("two neighbours can send and accept a friend request without a mail server", async () => {
  const { open, done } = await startPostNetwork();
  const inBrowser = {
    bootstrapPeers: [],
    server: undefined,
    host: { ...unknownHost, badges: { ...unknownHost.badges, browser: true } },
  };
  const [ana, ben] = [await open("ana", inBrowser), await open("ben", inBrowser)];
  await done(ana.sendFriendRequest("ben"));
  await done(ben.acceptInvitation(ben.view().friends.requests[0]?.code ?? ""));
  await done(ana.greetFriend(ben.runtime.me.publicKey, "wave"));
  expect(ben.view().friends).toMatchObject({
    mailbox: "none",
    requests: [],
    news: [{ type: "wave" }],
  });
  expect(friendOf(ben)?.standing).toBe("friend");
  await expect(done(ana.sendFriendRequest("resident-0"))).rejects.toThrow("not-a-user");
});

test("the order of a conversation does not depend on clock skew", async () => {
  const { open, done, connectionOf, clock, ben, anaKey, benKey } = await invitedAndAccepted();
  const ana = await open("ana", { clockSkewMs: 3_600_000 });
  for (const number of [1, 3, 5]) {
    if (number === 3) connectionOf(ana).disconnect();
    await done(ana.writeLetter(benKey, String(number)));
    await connectionOf(ana).connect();
    await clock.pass({ seconds: 2 });
    await done(ben.writeLetter(anaKey, String(number + 1)));
  }
  for (const letters of [ana.historyWith(benKey), ben.historyWith(anaKey)])
    expect((await done(letters)).map(({ text }) => text).join("")).toBe("123456");
});

test("after a friendship is renewed, new letters sort last for the friend who still has the old ones", async () => {
  const { open, done, connectionOf, clock, ben, anaKey, benKey } = await invitedAndAccepted();
  const ana = await open("ana");
  for (const text of ["1", "2", "3"]) await done(ben.writeLetter(anaKey, text));
  await done(ana.removeFriend(benKey));
  const { code } = await done(ben.invite());
  connectionOf(ben).disconnect();
  await done(ana.acceptInvitation(code));
  await done(ana.writeLetter(benKey, "4"));
  await connectionOf(ben).connect();
  await clock.pass({ seconds: 2 });
  expect(friendOf(ben)?.lastLetter?.text).toBe("4");
});

test("a rejected letter is not resent, even once the friendship is renewed", async () => {
  const { open, done, connectionOf, clock, ben, anaKey, benKey } = await invitedAndAccepted();
  const ana = await open("ana");
  await done(ana.removeFriend(benKey));
  await done(ben.writeLetter(anaKey, "Hello?"));
  const requests = vi.spyOn(connectionOf(ben), "request");
  await clock.sleep({ hours: 2 });
  await clock.pass({ minutes: 1 });
  expect(requests).not.toHaveBeenCalledWith("mail.send", expect.anything());
  await done(ana.acceptInvitation((await done(ben.invite())).code));
  expect(friendOf(ben)).toMatchObject({ standing: "friend", lastLetter: { state: "rejected" } });
  expect(friendOf(ana)?.lastLetter).toBeNull();
});

test("a mailbox update that exceeds the quota is reported", async () => {
  const { open, done } = await startPostNetwork();
  const ana = await open("ana", {
    wrapServer: (server) => ({
      ...server,
      request: async (method, params) =>
        method === "mailbox.update" ? err("quota") : server.request(method, params),
    }),
  });
  await expect(done(ana.invite())).rejects.toThrow("server-full");
  expect(ana.view().friends).toMatchObject({ mailbox: "full", invitations: [] });
});

test("contacts that are temporarily unreadable are not overwritten, and reappear", async () => {
  const { open, close, done, during, code } = await invitedAndAccepted();
  const device = createMemoryDevice();
  const carl = await open("carl", { deviceStore: device });
  await done(carl.acceptInvitation(code));
  await close(carl);
  let isBroken = true;
  const list = (prefix: string) => (isBroken ? Promise.reject("broken") : device.list(prefix));
  const reopened = await open("carl", { deviceStore: { ...device, list } });
  expect(await during(reopened.invite())).toMatchObject({
    error: expect.objectContaining({ code: "read-failed" }),
  });
  isBroken = false;
  await done(reopened.invite());
  expect(friendOf(reopened)?.name).toBe("ana");
});
