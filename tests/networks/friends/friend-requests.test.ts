/**
 * Tests friend requests that the server stores for an offline nara (docs/explanation/friends.md).
 */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { maxInvitations } from "../../../src/app/services/friends/contacts.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { unknownHost } from "../../../src/nara/identity/host.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { startPostNetwork } from "../../support/post-network.ts";

/** Creates a scene in which Ana has connected once, has no friends, and is offline. */
async function startWithAnaOffline() {
  const network = await startPostNetwork();
  const ana = await network.open("ana", { host: inBrowser });
  await network.close(ana);
  return { ...network, anaKey: ana.runtime.me.publicKey };
}

const inBrowser = { ...unknownHost, badges: { ...unknownHost.badges, browser: true } };
const requestersOf = (nara: AppNara): string[] =>
  nara.view().friends.requests.map(({ from }) => from.name);

test("a request is stored for weeks, carries no free text, and connects two users who are never online together", async () => {
  const { open, close, done, errors } = await startWithAnaOffline();
  const ben = await open("ben", { village: 2 });
  await done(ben.setPreferences({ nickname: "Buy my socks" }));
  await done(ben.sendFriendRequest("ana"));
  await close(ben);

  const ana = await open("ana", { clockSkewMs: 20 * 86_400_000 });
  const [request] = ana.view().friends.requests;
  expect(request?.from).toMatchObject({ name: "ben", nickname: "" });
  await done(ana.acceptInvitation(request?.code ?? ""));
  await close(ana);

  expect((await open("ben")).view().friends).toMatchObject({
    all: [{ name: "ana", standing: "friend" }],
    invitations: [],
  });
  expect(errors).toEqual([]);
});

test("pending requests are capped, with one per sender, until their recipient returns", async () => {
  const { open, close, done, during } = await startWithAnaOffline();
  const names = Array.from({ length: limits.mail.friendRequests }, (_, index) => `fan-${index}`);
  for (const name of names) {
    const fan = await open(name);
    await done(fan.sendFriendRequest("ana"));
    await done(fan.sendFriendRequest("ana"));
    await close(fan);
  }
  const late = await open("late");
  expect(await during(late.sendFriendRequest("ana"))).toMatchObject({
    error: expect.objectContaining({ code: "too-many-friend-requests" }),
  });
  expect(late.view().friends.invitations).toEqual([]);

  const ana = await open("ana", { host: inBrowser });
  expect(requestersOf(ana).sort()).toEqual(names);
  await close(ana);
  await done(late.sendFriendRequest("ana"));
});

test("a request from a blocked nara is discarded", async () => {
  const { open, close, done } = await startWithAnaOffline();
  const [ana, eve] = [
    await open("ana", { host: inBrowser }),
    await open("eve", { host: inBrowser }),
  ];
  await done(ana.block(eve.runtime.me.publicKey, "eve", true));
  await expect(done(ana.sendFriendRequest("eve"))).rejects.toThrow("blocked");
  await close(ana);
  await done(eve.sendFriendRequest("ana"));
  expect(requestersOf(await open("ana"))).toEqual([]);
});

test("mail to and from a blocked friend is rejected until the friend is unblocked", async () => {
  const { open, close, done, anaKey } = await startWithAnaOffline();
  const [ana, eve] = [await open("ana"), await open("eve")];
  const eveKey = eve.runtime.me.publicKey;
  await done(eve.setPreferences({ nickname: "Eve" }));
  await done(eve.acceptInvitation((await done(ana.invite())).code));
  await done(ana.block(eveKey, "eve", true));
  await done(eve.setPreferences({ nickname: "Not Eve" }));
  expect(ana.view().friends.blocked).toMatchObject([{ card: { nickname: "Eve" } }]);
  await done(eve.writeLetter(anaKey, "Hello?"));
  expect(eve.view().friends.all[0]?.lastSentState).toBe("rejected");
  expect(ana.view().friends.all).toEqual([]);
  await expect(done(ana.writeLetter(eveKey, "Bye"))).rejects.toThrow("blocked");

  await done(ana.block(eveKey, "eve", false));
  await close(eve);
  await done((await open("eve")).writeLetter(anaKey, "Hello again"));
  expect(ana.view().friends.all).toMatchObject([
    { unreadLetters: 1, lastLetter: { text: "Hello again" } },
  ]);
});

test("a pending request does not allow its sender to send other mail", async () => {
  const { open, close, done, during, connectionOf, anaKey } = await startWithAnaOffline();
  const ana = await open("ana", { host: inBrowser });
  await done(ana.invite());
  await close(ana);
  const eve = await open("eve");
  await done(eve.sendFriendRequest("ana"));
  const mails = [{ to: anaKey, id: "0".repeat(32), sealed: "c3BhbQ==" }];
  expect(await during(connectionOf(eve).request("mail.send", { mails }))).toMatchObject({
    value: ["rejected"],
  });
});

test("a request to an unregistered name fails", async () => {
  const { open, during } = await startWithAnaOffline();
  expect((await during((await open("ben")).sendFriendRequest("nobody"))).ok).toBe(false);
});

test("an unanswered request is evicted to free a slot for a new invitation", async () => {
  const { open, done, during } = await startWithAnaOffline();
  const ben = await open("ben");
  await done(ben.sendFriendRequest("ana"));
  for (let count = 0; count < maxInvitations; count++) await done(ben.invite());
  expect(ben.view().friends.invitations.filter(({ askedKey }) => askedKey)).toEqual([]);
  expect(await during(ben.invite())).toMatchObject({ ok: false });
});

test("a request that its recipient cannot store waits on the server", async () => {
  const { open, close, done } = await startPostNetwork();
  const disk = createMemoryDevice();
  const write = () => Promise.reject(new Error("the page is closing"));
  const closing = await open("ana", {
    host: inBrowser,
    deviceStore: { ...disk, write },
    onLog() {},
  });
  const ben = await open("ben");
  await done(ben.sendFriendRequest("ana"), 10);
  await close(closing);
  expect((await open("ana", { deviceStore: disk })).view().friends.requests).toHaveLength(1);
});
