import { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { limits } from "../base/limits.ts";
import { createTestSource } from "./testing.ts";

const rate = { perSecond: 10, burst: 100 };

test("a source may keep as many connections as its limit says", () => {
  const { source, exceeded } = createTestSource({ connections: 1 });
  source.sockets.add(new Socket());
  expect(source.mayStay()).toBe(true);
  source.sockets.add(new Socket());
  expect([source.mayStay(), exceeded]).toEqual([false, ["connections"]]);
});

test.for([
  ["requests", "mayRequest", { requests: rate }],
  ["publishing", "mayPublish", { publishedBytes: rate }],
] as const)("the limit for %s allows a burst, and then a steady rate", ([name, may, own]) => {
  const { source, time, exceeded } = createTestSource(own);
  expect([source[may](100), source[may](1)]).toEqual([true, false]);
  time.ms += 1000;
  expect([source[may](10), source[may](1)]).toEqual([true, false]);
  expect(exceeded).toEqual([name, name]);
});

test("a source whose bytes take too long loses its connections, and stays away for a while", () => {
  const { source, time } = createTestSource({ readingMs: rate });
  const socket = new Socket();
  source.sockets.add(socket);
  source.countReading(100);
  expect([socket.destroyed, source.isCutOff()]).toEqual([false, false]);
  source.countReading(1);
  time.ms += 9999;
  expect([socket.destroyed, source.isCutOff()]).toEqual([true, true]);
  time.ms += 1;
  expect(source.isCutOff()).toBe(false);
});

test("the connections of a source share its memory, and get it back when one lets go", () => {
  const all = { bytes: 0 };
  const { source } = createTestSource({ memoryBytes: 100 }, all);
  const [one, other] = [source.hold(), source.hold()];
  expect([one(60), other(40), other(41), source.hasSpareMemory()]).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect([one(0), other(45), source.hasSpareMemory()]).toEqual([true, true, true]);
  expect(all.bytes).toBe(45);
});

test("while the memory of the server is full, each source still gets one megabyte", () => {
  const hold = createTestSource({}, { bytes: limits.server.memoryBytes }).source.hold();
  expect([hold(2 ** 20), hold(2 ** 20 + 1)]).toEqual([true, false]);
});

test("a source gets its share of each kind of place, at least 16, and a freed place at once", () => {
  const { source } = createTestSource({ share: 0.5 });
  const takeAll = (kind: string, total: number) =>
    Array.from({ length: total }, () => source.takePlace(kind, total) ?? []).flat();
  const taken = takeAll("addresses", 100);
  expect(taken).toHaveLength(50);
  expect(takeAll("villages", 20)).toHaveLength(16);
  for (const giveBack of taken.slice(0, 3)) giveBack();
  expect(takeAll("addresses", 100)).toHaveLength(3);
});

test("the work of a busy source runs in order over several turns, and others do not wait for it", async () => {
  const [busy, quiet] = [createTestSource().source, createTestSource().source];
  const numbers = Array.from({ length: 20 }, (_, index) => index);
  const done: (number | string)[] = [];
  for (const number of numbers) busy.inTurn(() => done.push(number));
  quiet.inTurn(() => done.push("quiet"));
  expect(done).toEqual([]);
  await new Promise<void>(busy.inTurn);
  expect(done).toEqual([...numbers.slice(0, 16), "quiet", ...numbers.slice(16)]);
});

test("slow work ends the turn of its source", async () => {
  const { source, time } = createTestSource();
  const slowWork = (): void => {
    time.ms += 10;
  };
  source.inTurn(slowWork);
  source.inTurn(slowWork);
  await nextTurn();
  expect(time.ms).toBe(10);
  await nextTurn();
  expect(time.ms).toBe(20);
});
