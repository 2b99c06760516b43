import { expect, test } from "vitest";
import { isBooting } from "./own-state.ts";

test("a nara boots until it sends something more than two minutes after its start", () => {
  expect(isBooting({ lastSeenS: 1_000_119, lastRestartS: 1_000_000 })).toBe(true);
  expect(isBooting({ lastSeenS: 1_000_120, lastRestartS: 1_000_000 })).toBe(false);
});

test("a nara that never sent anything is booting, however long it runs", () => {
  expect(isBooting({ lastSeenS: 0, lastRestartS: 1_000_000 })).toBe(true);
});
