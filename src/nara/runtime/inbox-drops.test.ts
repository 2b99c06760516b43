import { expect, test } from "vitest";
import { findLeastUseful, isForOrAbout, type WaitingMessage } from "./inbox-drops.ts";

const isKnown = (name: string) => name === "bob";

const from = (name: string, words: string | number, kind = "howdy"): WaitingMessage => ({
  kind,
  text: `{"From":"${name}","words":"${words}"}`,
  isNeedless: false,
});
const many = (count: number, make: (index: number) => WaitingMessage) =>
  Array.from({ length: count }, (_, index) => make(index));

/** @param messages how many there is room for */
const keptOf = (
  waiting: readonly WaitingMessage[],
  messages: number,
): readonly WaitingMessage[] => {
  const dropped = findLeastUseful(waiting, { messages, characters: 1_000_000 }, isKnown);
  return waiting.filter((_, position) => !dropped.has(position));
};

test("messages without news and copies of other messages are dropped first", () => {
  const needless = { ...from("bob", "old"), isNeedless: true };
  const waiting = [from("eve", 1), needless, from("bob", 2), from("eve", 1)];
  expect(keptOf(waiting, 3)).toEqual([from("eve", 1), from("bob", 2)]);
});

test("messages of strangers are dropped before those of known naras", () => {
  const waiting = [...many(80, (n) => from("eve", n)), ...many(140, (n) => from("bob", n))];
  const kept = keptOf(waiting, 200);
  expect(kept.filter(({ text }) => text.includes("bob"))).toHaveLength(140);
  expect(kept.filter(({ text }) => text.includes("eve"))).toHaveLength(10);
});

test("a flood mostly displaces its own group, whatever names it contains", () => {
  const newcomer = from("carol", 0, "hey-there");
  const ofBob = from("bob", 0, "newspaper");
  for (const pretended of ["no author", '{"From":"bob"}', '{"From":"eve"}']) {
    const flood = many(5_000, (n) => ({ ...from("", 0, "chau"), text: `${pretended}${n}` }));
    const kept = keptOf([...flood, newcomer, ofBob, ...flood.map(longer)], 1_000);
    expect(kept).toContainEqual(newcomer);
    expect(kept).toContainEqual(ofBob);
  }
});
const longer = (message: WaitingMessage): WaitingMessage => ({
  ...message,
  text: `${message.text} `,
});

test("a quarter of the room becomes free, by number and by size", () => {
  expect(
    keptOf(
      many(101, (n) => from("eve", n)),
      100,
    ).length,
  ).toBeLessThanOrEqual(75);
  const large = many(5, (n) => from("eve", `${n}${"x".repeat(99)}`));
  const dropped = findLeastUseful(large, { messages: 100, characters: 500 }, isKnown);
  expect(large.length - dropped.size).toBeGreaterThan(0);
  expect((large.length - dropped.size) * (large[0]?.text.length ?? 0)).toBeLessThanOrEqual(375);
});

test("long messages do not displace short ones", () => {
  const short = many(8, (n) => from("alice", n));
  const long = many(40, (n) => from("alice", String(n).padEnd(50_000)));
  expect(keptOf([...long, ...short], 5_000)).toEqual(expect.arrayContaining(short));
});

test("a message from the mesh is for its receiver, even if it does not name it", () => {
  const { text } = from("bob", 1);
  const onPlaza = { path: "plaza", topic: "nara/plaza/social", retained: false } as const;
  expect(isForOrAbout("alice", text, { path: "mesh" })).toBe(true);
  expect(isForOrAbout("alice", text, onPlaza)).toBe(false);
});

test.each([
  ["plaza", "nara/plaza/social"],
  ["social", "nara/plaza/social"],
  ["vote", "nara/checkpoint/vote"],
])("a shared topic is not for a nara that is named %s", (name, topic) => {
  const onPlaza = { path: "plaza", topic, retained: false } as const;
  expect(isForOrAbout(name, from("bob", 1).text, onPlaza)).toBe(false);
});
