import { expect, test } from "vitest";
import { unwrap } from "../nara/testing/unwrap.ts";
import type { Nara, NaraEvents } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

function record<Name extends keyof NaraEvents>(nara: Nara, name: Name): NaraEvents[Name][] {
  const events: NaraEvents[Name][] = [];
  nara.on(name, (event) => events.push(event));
  return events;
}

const refOf = ({ name, key }: Nara) => ({ name, key });

async function startTwo() {
  const network = createTestNetwork();
  return { network, alice: await network.join(), bob: await network.join() };
}

async function startFriends() {
  const { network, alice, bob } = await startTwo();
  const friendEvents = [record(alice, "friend"), record(bob, "friend")];
  const { url } = await unwrap(network.run(alice.invite()));
  await unwrap(network.run(bob.acceptInvitation(url)));
  await network.clock.pass({ seconds: 10 });
  return { network, alice, bob, friendEvents };
}

test("a neighbour is announced once, when it can already be addressed", async () => {
  const network = createTestNetwork();
  const alice = await network.join();
  const met = record(alice, "neighbour");
  const games: boolean[] = [];
  alice.on("neighbour", async ({ name }) => games.push((await alice.play(name, "rock")).ok));
  const bob = await network.join();
  await network.clock.pass({ minutes: 5 });
  expect(met).toEqual([{ ...refOf(bob), isResident: false }]);
  expect(games).toEqual([true]);
});

test("both sides learn of a friendship once", async () => {
  const { alice, bob, friendEvents } = await startFriends();
  expect(friendEvents).toMatchObject([[refOf(bob)], [refOf(alice)]]);
});

test("letters wait for a listener, and once and off limit what it receives", async () => {
  const { network, alice, bob } = await startFriends();
  for (const text of ["one", "two", "three"]) await network.run(alice.writeLetter(bob.key, text));
  await network.clock.pass({ seconds: 10 });
  const texts: string[] = [];
  const collect = ({ text }: { text: string }) => texts.push(text);
  bob.once("letter", collect);
  await network.clock.settle();
  expect(texts).toEqual(["one"]);
  bob.on("letter", collect);
  await network.clock.settle();
  bob.off("letter", collect);
  await network.run(alice.writeLetter(bob.key, "four"));
  await network.clock.pass({ seconds: 10 });
  expect(texts).toEqual(["one", "two", "three"]);
  expect(bob.view().friends.unreadLetters).toBe(1);
});

test("teases from neighbours and friends arrive with a readable joke, unless blocked", async () => {
  const { network, alice, bob } = await startFriends();
  const teases = record(bob, "tease");
  await unwrap(network.run(alice.tease(bob.name)));
  await unwrap(network.run(alice.greetFriend(bob.key, "tease")));
  await network.clock.pass({ minutes: 6 });
  const tease = { from: refOf(alice), text: expect.stringMatching(/\w \w/) };
  expect(teases).toMatchObject([tease, tease]);
  await unwrap(bob.block(alice.key, alice.name, true));
  await unwrap(network.run(alice.tease(bob.name)));
  expect(teases).toHaveLength(2);
});

test("a postcard is announced to its carrier, and to its author when it returns", async () => {
  const { network, alice, bob } = await startTwo();
  const [returned, carried] = [record(alice, "postcard"), record(bob, "postcard")];
  const id = await unwrap(network.run(alice.sendPostcard("hello")));
  await network.clock.pass({ seconds: 10 });
  expect(carried).toMatchObject([{ id, from: refOf(alice), text: "hello", isMine: false }]);
  expect(returned).toMatchObject([{ id, text: "hello", isMine: true }]);
});

test("a failed reply is logged, and its letter stays unread", async () => {
  const { network, alice, bob } = await startFriends();
  bob.on("letter", (letter) => letter.reply(""));
  await unwrap(network.run(alice.writeLetter(bob.key, "hello")));
  await network.clock.pass({ seconds: 10 });
  expect(network.log.filter(({ level }) => level === "error")).toMatchObject([
    { service: "events" },
  ]);
  expect(bob.view().friends.unreadLetters).toBe(1);
});

test("an invitation is reused until somebody accepts it", async () => {
  const { network, alice, bob } = await startTwo();
  const invite = async () => (await unwrap(network.run(alice.invite()))).url;
  const first = await invite();
  expect(await invite()).toBe(first);
  await unwrap(network.run(bob.acceptInvitation(first)));
  await network.clock.pass({ seconds: 10 });
  expect(await invite()).not.toBe(first);
});

test("a restarted nara meets its neighbours, and receives the letters that waited", async () => {
  const { network, alice, bob } = await startFriends();
  await network.run(bob.stop());
  await unwrap(network.run(alice.writeLetter(bob.key, "hello")));
  const restarted = network.create({ soul: bob.soul });
  const [letters, met] = [record(restarted, "letter"), record(restarted, "neighbour")];
  await network.run(restarted.start());
  await network.clock.pass({ seconds: 10 });
  expect(letters).toMatchObject([{ text: "hello" }]);
  expect(met).toMatchObject([refOf(alice)]);
});

test("a nara stops and logs an error when its soul is started somewhere else", async () => {
  const { network, alice, bob } = await startTwo();
  const again = await network.join({ soul: bob.soul });
  expect(network.log.filter(({ level }) => level === "error")).toMatchObject([
    { text: expect.stringContaining("started somewhere else") },
  ]);
  expect((await network.run(bob.wave(alice.name))).ok).toBe(false);
  expect((await network.run(again.wave(alice.name))).ok).toBe(true);
  expect(alice.view().neighbours).toMatchObject([{ online: "ONLINE" }]);
});
