import { expect, test } from "vitest";
import { heartbeatPayload } from "../../events/social.ts";
import { livenessTtlMs } from "../../life/evidence.ts";
import { heartbeatDelayMs } from "./heartbeats.ts";

test("if one heartbeat is lost, the next arrives before the nara becomes MISSING", () => {
  for (const fraction of [0, 0.25, 0.5, 0.75, 0.999_999]) {
    const delayMs = heartbeatDelayMs(fraction);
    expect(delayMs).toBeGreaterThanOrEqual(115_000);
    expect(2 * delayMs).toBeLessThanOrEqual(livenessTtlMs - 30_000);
  }
});

test("a heartbeat names no other nara", () => {
  const payload = heartbeatPayload("alice");
  expect(payload).toMatchObject({ type: "observation", actor: "alice", target: "alice" });
});

test("the reason of a heartbeat has no meaning for filters or clout", () => {
  const meaningful = [
    "online",
    "offline",
    "journey-pass",
    "journey-complete",
    "journey-timeout",
    "random",
    "comeback",
    "high-restarts",
    "trend-abandon",
    "nice-number",
    "stash-stored",
  ];
  expect(meaningful).not.toContain(heartbeatPayload("alice").reason);
});
