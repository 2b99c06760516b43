import { expect, test } from "vitest";
import { english } from "../base/texts.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { whileAway } from "./while-away.ts";

const at = (minute: number): bigint => BigInt(minute) * 60_000_000_000n;
const tease = (minute: number, actor: string, target: string) =>
  newSyncEvent("social", at(minute), { type: "tease", actor, target, reason: "random" });
const greeting = (minute: number, actor: string, reason: string) =>
  newSyncEvent("social", at(minute), { type: "observation", actor, target: "me", reason });
const heyThere = (minute: number, name: string) =>
  newSyncEvent("hey-there", at(minute), { From: name, PublicKey: "key" });
const chau = (minute: number, name: string) => newSyncEvent("chau", at(minute), { From: name });
const missing = (minute: number, observer: string, subject: string) =>
  newSyncEvent("observation", at(minute), {
    ...{ observer, subject, type: "status-change", importance: 2n, online_state: "MISSING" },
  });
const known = (name: string, isOnline = true) => ({ name, isOnline });

/** The lines about a nara called "me" that knew ann and bob, and nobody who is online now. */
const told = (events: readonly SyncEvent[], online: readonly string[] = []) =>
  whileAway(
    {
      myName: "me",
      events,
      before: [known("ann"), known("bob"), known("zoe", false)],
      isOnline: (name) => online.includes(name),
    },
    english,
  ).map(({ text }) => text);

test("nothing happened", () => {
  expect(told([])).toEqual([]);
});

test("teases of this nara come first, one line for each teaser", () => {
  const events = [heyThere(9, "new"), tease(8, "ann", "me"), tease(7, "bob", "me")];
  expect(told([...events, tease(6, "ann", "me")], ["new"])).toEqual([
    "ann teased you 2 times",
    "bob teased you",
    "new is new here",
  ]);
});

test("waves at this nara and stamps for its postcard are told", () => {
  const events = [greeting(9, "ann", "stamp 🌸"), greeting(8, "bob", "wave")];
  expect(told([...events, greeting(7, "ann", "wave"), greeting(6, "ann", "wave")])).toEqual([
    "bob and ann waved at you",
    "ann answered your postcard",
  ]);
});

test("many newcomers are one line, without known naras and those that have left again", () => {
  const names = ["a", "ann", "b", "gone", "c", "d", "me", "e"];
  const online = names.filter((name) => name !== "gone");
  expect(
    told(
      names.map((name) => heyThere(5, name)),
      online,
    ),
  ).toEqual(["a, b, c and 2 others are new here", "ann woke up again"]);
});

test("only naras that were online before and are gone now have left", () => {
  const events = [chau(9, "ann"), missing(8, "zoe", "bob"), chau(7, "zoe"), chau(6, "stranger")];
  expect(told(events)).toEqual(["ann and bob left"]);
  expect(told(events, ["ann"])).toEqual(["bob left"]);
});

test("visits are also told in a longer list, but restarts are not", () => {
  const events = [
    ...["guest", "zoe"].flatMap((name) => [chau(9, name), heyThere(8, name)]),
    heyThere(7, "ann"),
    heyThere(6, "silent"),
  ];
  expect(told(events, ["ann"])).toEqual(["guest and zoe came and left again", "ann woke up again"]);
  const news = [tease(5, "ann", "me"), tease(5, "bob", "me"), tease(5, "carl", "me")];
  expect(told([...events, ...news], ["ann"]).slice(3)).toEqual([
    "guest and zoe came and left again",
  ]);
});

test("two teases of the same neighbour get one line", () => {
  expect(told([tease(6, "ann", "bob"), tease(5, "carl", "bob")])).toEqual(["ann teased bob"]);
});

test("a neighbour that was absent before and is here now is back", () => {
  expect(told([heyThere(5, "zoe")], ["zoe"])).toEqual(["zoe is back"]);
});

test("my nara comes first, then one tease between neighbours, and passing strangers last", () => {
  const gossip = Array.from({ length: 9 }, (_, minute) => tease(20 - minute, "ann", "bob"));
  expect(told([chau(22, "guest"), heyThere(21, "guest"), ...gossip])).toEqual([
    "ann teased bob",
    "guest came and left again",
  ]);
  const news = [tease(2, "ann", "me"), heyThere(1, "new"), chau(1, "bob")];
  expect(told([...gossip, ...news], ["new"])).toEqual([
    "ann teased you",
    "ann teased bob",
    "new is new here",
    "bob left",
  ]);
});

test("teases between neighbours fill a short list", () => {
  const gossip = [tease(9, "ann", "bob"), tease(8, "bob", "zoe"), tease(7, "zoe", "ann")];
  expect(told(gossip)).toEqual(["ann teased bob", "bob teased zoe", "zoe teased ann"]);
  expect(told([...gossip, chau(1, "bob")])).toEqual([
    "ann teased bob",
    "bob teased zoe",
    "bob left",
  ]);
});

test("neighbours that saw this nara leave are told", () => {
  expect(told([greeting(2, "ann", "offline"), greeting(1, "bob", "offline")])).toEqual([
    "ann and bob noticed you were gone",
  ]);
});

test("each line names its latest event", () => {
  const latest = tease(8, "ann", "me");
  const [line] = whileAway(
    {
      ...{ myName: "me", before: [], isOnline: () => false },
      events: [latest, tease(6, "ann", "me")],
    },
    english,
  );
  expect(line).toMatchObject({ eventId: latest.id, topic: "me" });
});

test("an event that the person has seen is left out, although its time lies in the absence", () => {
  const seen = tease(6, "ann", "me");
  const lines = whileAway(
    {
      ...{ myName: "me", before: [], isOnline: () => false, seenIds: [seen.id] },
      events: [tease(8, "ann", "me"), seen],
    },
    english,
  );
  expect(lines).toMatchObject([{ text: "ann teased you" }]);
});
