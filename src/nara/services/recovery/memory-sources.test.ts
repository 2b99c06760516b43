import { expect, test } from "vitest";
import type { DropReason } from "../../base/drops.ts";
import { createMemorySources, isMostlyForged } from "./memory-sources.ts";

function stage(names: readonly string[], max = Number.POSITIVE_INFINITY) {
  const now = { ms: 0, names };
  const sources = createMemorySources({
    candidates: () => now.names,
    max,
    monotonicMs: () => now.ms,
  });
  const all = (): string[] => {
    const asked: string[] = [];
    for (let name = sources.next(); name !== undefined; name = sources.next()) asked.push(name);
    return asked;
  };
  return { now, sources, all };
}

test("each neighbour gets one request at a time, until it has sent everything", () => {
  const { sources, all } = stage(["alice", "bob"]);
  expect(all()).toEqual(["alice", "bob"]);
  sources.markAnswered("bob", false);
  sources.markAnswered("alice", false);
  expect(all()).toEqual(["alice", "bob"]);
  sources.markAnswered("alice", true);
  sources.markAnswered("bob", false);
  expect(all()).toEqual(["bob"]);
  expect(sources.senders()).toEqual(["alice", "bob"]);
});

test("only the first neighbours are asked, and the next one replaces one that was given up", () => {
  const { sources, all } = stage(["alice", "bob", "carol", "dave"], 2);
  expect(all()).toEqual(["alice", "bob"]);
  sources.markLied("alice");
  sources.markAnswered("bob", true);
  expect(all()).toEqual(["carol"]);
  expect(sources.givenUp()).toEqual(["alice"]);
  expect(sources.isLiar("alice")).toBe(true);
});

test("a neighbour without an answer is asked again after half a minute, and given up the third time", () => {
  const { now, sources, all } = stage(["alice"]);
  for (const failure of ["unreachable", "timeout"] as const) {
    expect(all()).toEqual(["alice"]);
    sources.markFailed("alice", { type: failure });
    expect(all()).toEqual([]);
    expect(sources.remainingPauseMs()).toBe(30_000);
    now.ms += 30_000;
  }
  expect(all()).toEqual(["alice"]);
  sources.markFailed("alice", { type: "refused", status: 503 });
  expect(sources.remainingPauseMs()).toBeUndefined();
  expect(sources.givenUp()).toEqual(["alice"]);
  sources.retrySilent();
  expect(all()).toEqual(["alice"]);
});

test("a neighbour that refuses or sends forged events is given up immediately, and a liar for ever", () => {
  const { sources, all } = stage(["alice", "bob"]);
  all();
  sources.markFailed("alice", { type: "untrusted" });
  sources.markFailed("bob", { type: "refused", status: 403 });
  sources.retrySilent();
  expect(all()).toEqual([]);
  expect(sources.givenUp()).toEqual(["alice", "bob"]);
});

test("a neighbour that could not be asked is asked again", () => {
  const { sources, all } = stage(["alice"]);
  all();
  sources.release("alice");
  expect(all()).toEqual(["alice"]);
});

test("a neighbour that has left is not asked", () => {
  const { now, sources, all } = stage(["alice", "bob"]);
  all();
  sources.markAnswered("alice", false);
  sources.markAnswered("bob", false);
  now.names = ["bob"];
  expect(all()).toEqual(["bob"]);
});

test("many forged events, and more than valid ones, count as a lie", () => {
  const taken = (added: number, ...dropped: readonly [DropReason, number][]) => ({
    added,
    dropped: new Map(dropped),
  });
  expect(isMostlyForged(taken(5, ["id_mismatch", 6], ["invalid_signature", 4]))).toBe(true);
  expect(isMostlyForged(taken(0, ["id_mismatch", 9]))).toBe(false);
  expect(isMostlyForged(taken(10, ["id_mismatch", 10]))).toBe(false);
  expect(isMostlyForged(taken(0, ["duplicate", 500], ["unknown_sender", 500]))).toBe(false);
});
