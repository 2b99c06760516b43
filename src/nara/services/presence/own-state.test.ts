import { expect, test } from "vitest";
import { isBooting } from "./own-state.ts";

test("a nara is booting until it announces itself at least two minutes after its start", () => {
  expect(isBooting({ lastSeenS: 1_000_119, lastRestartS: 1_000_000 })).toBe(true);
  expect(isBooting({ lastSeenS: 1_000_120, lastRestartS: 1_000_000 })).toBe(false);
});

test("a nara that has never announced itself is booting, regardless of its uptime", () => {
  expect(isBooting({ lastSeenS: 0, lastRestartS: 1_000_000 })).toBe(true);
});
