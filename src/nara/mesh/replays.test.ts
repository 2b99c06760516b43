import { expect, test } from "vitest";
import { utf8 } from "../codec/utf8.ts";
import { createReplayGuard } from "./router.ts";

const signedAt = (atMs: bigint) => ({ name: "alice", atMs, signature: "" });

test("requests are forgotten when their signatures are too old to be used", () => {
  let nowMs = 0;
  const replays = createReplayGuard({ monotonicMs: () => nowMs });
  const note = (atMs: bigint) => replays.recordUse(signedAt(atMs), "POST /dm", utf8("{}"));
  expect([note(1n), note(1n), note(2n)]).toEqual(["first", "refused", "first"]);
  nowMs = 60_000;
  expect(note(1n)).toBe("refused");
  nowMs = 60_001;
  expect(note(3n)).toBe("first");
  expect(replays.size).toBe(1);
});

test("one signature is valid for sixteen requests, and only the first one counts as first", () => {
  const replays = createReplayGuard({ monotonicMs: () => 0 });
  const wanted = ["first", ...Array(15).fill("again"), "refused", "refused"];
  const reads = wanted.map(() => replays.recordUse(signedAt(1n), "POST /events/sync", undefined));
  const zines = wanted.map((_, count) =>
    replays.recordUse(signedAt(1n), "POST /gossip/zine", utf8(`${count}`)),
  );
  expect(reads).toEqual(wanted);
  expect(zines).toEqual(wanted);
});

test("the number of remembered signatures is limited", () => {
  const replays = createReplayGuard({ monotonicMs: () => 0 });
  for (let atMs = 0n; atMs < 21_000n; atMs++) {
    replays.recordUse(signedAt(atMs), "POST /dm", utf8(""));
  }
  expect(replays.size).toBeLessThanOrEqual(20_001);
});

test("long bodies are compared by their length and their ends", () => {
  const replays = createReplayGuard({ monotonicMs: () => 0 });
  const note = (length: number, last: number) => {
    const bytes = new Uint8Array(length);
    bytes[length - 1] = last;
    return replays.recordUse(signedAt(1n), "POST /gossip/zine", bytes);
  };
  expect(note(10_000_000, 1)).toBe("first");
  expect(note(10_000_000, 1)).toBe("refused");
  expect(note(10_000_000, 2)).toBe("again");
  expect(note(9_999_999, 1)).toBe("again");
});
