/** Two people who are never online together become friends, write and play (docs/explanation/friends.md). */
import { expect, test } from "vitest";
import { unknownHost } from "../../src/nara/identity/host.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createMemoryDevice } from "../../src/nara/testing/memory-device.ts";
import { startPostNetwork } from "../support/post-network.ts";

const friendOf = (nara: Nara) => nara.view().friends.all[0];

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

test("a letter waits at the post office, arrives once, and gets a receipt", async () => {
  const { open, close, done, ben, anaKey, benKey, errors } = await invitedAndAccepted();
  await done(ben.writeLetter(anaKey, "Hello, Ana!"));
  expect(friendOf(ben)).toMatchObject({
    name: "ana",
    standing: "invited",
    lastLetter: { state: "kept" },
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

test("a game takes one visit for each move, and no hand is shown before both have chosen", async () => {
  const { open, close, done, ben, anaKey, benKey } = await invitedAndAccepted();
  await done(ben.playWithFriend(anaKey, "rock"));
  await close(ben);
  const ana = await open("ana");
  expect(friendOf(ana)?.game).toMatchObject({ is: "my turn" });
  expect(await done(ana.packFriends())).not.toContain("rock");
  await done(ana.playWithFriend(benKey, "paper"));
  await close(ana);
  const benAgain = await open("ben");
  expect(friendOf(benAgain)?.game).toMatchObject({ is: "over", outcome: "lost" });
  await close(benAgain);
  expect(friendOf(await open("ana"))).toMatchObject({
    game: { is: "over", theirs: "rock", outcome: "won" },
    score: { won: 1, lost: 0, drawn: 0 },
  });
});

test("the bell rings again for a minute, unless the mail is fetched", async () => {
  let rings = 0;
  const bells = {
    ring: async () => {
      rings += 1;
      return false;
    },
    ringIn: () => () => {},
  };
  const { open, close, done, clock } = await startPostNetwork({ bells });
  const ana = await open("ana");
  const { code } = await done(ana.invite());
  await close(ana);
  const ben = await open("ben");
  await done(ben.acceptInvitation(code));
  await clock.pass({ minutes: 3 });
  expect(rings).toBe(5);
  await done(ben.writeLetter(ana.runtime.me.publicKey, "Hello, Ana!"));
  await close(await open("ana"));
  rings = 0;
  await clock.pass({ minutes: 3 });
  expect(rings).toBe(0);
});

test("a friend who is online gets a letter within seconds", async () => {
  const { open, done, ben, anaKey } = await invitedAndAccepted();
  const ana = await open("ana");
  await done(ben.writeLetter(anaKey, "Are you there?"));
  expect(friendOf(ana)?.unreadLetters).toBe(1);
  expect(friendOf(ben)?.lastLetter?.state).toBe("delivered");
});

test("a withdrawn invitation is refused, and makes no friend", async () => {
  const { open, done, during, code } = await invitedAndAccepted();
  await done((await open("ana")).dismissInvitation(code));
  const carl = await open("carl");
  expect(await during(carl.acceptInvitation(code))).toMatchObject({
    refusal: expect.stringContaining("withdrawn"),
  });
  expect(carl.view().friends.all).toEqual([]);
});

test("two naras that have met ask and accept, also without a post office", async () => {
  const { open, done } = await startPostNetwork();
  const inBrowser = {
    guides: [],
    host: { ...unknownHost, badges: { ...unknownHost.badges, browser: true } },
  };
  const [ana, ben] = [await open("ana", inBrowser), await open("ben", inBrowser)];
  await done(ana.askToBeFriends("ben"));
  await done(ben.acceptInvitation(ben.view().friends.requests[0]?.code ?? ""));
  await done(ana.greetFriend(ben.runtime.me.publicKey, "wave"));
  expect(ben.view().friends).toMatchObject({
    postOffice: "none",
    requests: [],
    news: [{ type: "wave" }],
  });
  expect(friendOf(ben)?.standing).toBe("friend");
  await expect(done(ana.askToBeFriends("resident-0"))).rejects.toThrow("cannot be asked");
});

test("friends and letters move to another device, where the next letter arrives", async () => {
  const { open, close, done, ben, anaKey, benKey } = await invitedAndAccepted();
  await done(ben.writeLetter(anaKey, "one"));
  const laptop = await open("ana");
  const packed = await done(laptop.packFriends());
  await close(laptop);
  const phone = await open("ana", { deviceStore: createMemoryDevice() });
  await done(ben.writeLetter(anaKey, "two"));
  await done(phone.unpackFriends(packed));
  expect((await done(phone.historyWith(benKey))).map(({ text }) => text)).toEqual([
    "",
    "one",
    "two",
  ]);
});

test("a move back to an older copy brings back neither a removed friend nor a withdrawn invitation", async () => {
  const { open, close, done, code, benKey } = await invitedAndAccepted();
  const phone = await open("ana");
  const packed = await done(phone.packFriends());
  await close(phone);
  const laptop = await open("ana", { deviceStore: createMemoryDevice() });
  await done(laptop.unpackFriends(packed));
  await done(laptop.removeFriend(benKey));
  await done(laptop.dismissInvitation(code));
  const back = await done(laptop.packFriends());
  await close(laptop);
  const phoneAgain = await open("ana");
  await done(phoneAgain.unpackFriends(back));
  expect(phoneAgain.view().friends).toMatchObject({ all: [], invitations: [] });
});

test("friends that cannot be read for a while are not overwritten, and come back", async () => {
  const { open, close, done, during, code } = await invitedAndAccepted();
  const device = createMemoryDevice();
  const carl = await open("carl", { deviceStore: device });
  await done(carl.acceptInvitation(code));
  await close(carl);
  let isBroken = true;
  const read = (key: string) =>
    isBroken && key.startsWith("friends") ? Promise.reject("broken") : device.read(key);
  const again = await open("carl", { deviceStore: { ...device, read } });
  expect(await during(again.invite())).toMatchObject({
    refusal: expect.stringContaining("cannot read"),
  });
  isBroken = false;
  await done(again.invite());
  expect(friendOf(again)?.name).toBe("ana");
});
