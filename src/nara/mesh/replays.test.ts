import { expect, test } from "vitest";
import { utf8 } from "../codec/utf8.ts";
import { createReplayGuard } from "./router.ts";

const signedAt = (atMs: bigint) => ({ name: "alice", atMs, signature: "" });

test("a request is evicted once its signature has expired", () => {
  let nowMs = 0;
  const replays = createReplayGuard({ monotonicMs: () => nowMs });
  const record = (atMs: bigint) => replays.recordUse(signedAt(atMs), "POST /dm", utf8("{}"));
  expect([record(1n), record(1n), record(2n)]).toEqual(["first", "rejected", "first"]);
  nowMs = 60_000;
  expect(record(1n)).toBe("rejected");
  nowMs = 60_001;
  expect(record(3n)).toBe("first");
  expect(replays.size).toBe(1);
});

test("one signature is valid for sixteen requests, and all but the first count as replays", () => {
  const replays = createReplayGuard({ monotonicMs: () => 0 });
  const expected = ["first", ...Array(15).fill("again"), "rejected", "rejected"];
  const reads = expected.map(() => replays.recordUse(signedAt(1n), "POST /events/sync", undefined));
  const zines = expected.map((_, count) =>
    replays.recordUse(signedAt(1n), "POST /gossip/zine", utf8(`${count}`)),
  );
  expect(reads).toEqual(expected);
  expect(zines).toEqual(expected);
});

test("the replay cache is bounded", () => {
  const replays = createReplayGuard({ monotonicMs: () => 0 });
  for (let atMs = 0n; atMs < 21_000n; atMs++) {
    replays.recordUse(signedAt(atMs), "POST /dm", utf8(""));
  }
  expect(replays.size).toBeLessThanOrEqual(20_001);
});

test("long bodies are compared by their length and their ends", () => {
  const replays = createReplayGuard({ monotonicMs: () => 0 });
  const record = (length: number, last: number) => {
    const bytes = new Uint8Array(length);
    bytes[length - 1] = last;
    return replays.recordUse(signedAt(1n), "POST /gossip/zine", bytes);
  };
  expect(record(10_000_000, 1)).toBe("first");
  expect(record(10_000_000, 1)).toBe("rejected");
  expect(record(10_000_000, 2)).toBe("again");
  expect(record(9_999_999, 1)).toBe("again");
});
