import { expect, test } from "vitest";
import { evidencePayload } from "../../events/social.ts";
import { provenOnlineMs } from "../../life/fold.ts";
import { evidenceDelayMs } from "./announcer.ts";

test("if one piece of evidence is lost, the next one comes before the nara is MISSING", () => {
  for (const fraction of [0, 0.25, 0.5, 0.75, 0.999_999]) {
    const delayMs = evidenceDelayMs(fraction);
    expect(delayMs).toBeGreaterThanOrEqual(115_000);
    expect(2 * delayMs).toBeLessThanOrEqual(provenOnlineMs - 30_000);
  }
});

test("evidence names no other nara", () => {
  const payload = evidencePayload("alice");
  expect(payload).toMatchObject({ type: "observation", actor: "alice", target: "alice" });
});

test("the reason has no meaning for filters and clout", () => {
  const meaningful = [
    ...["online", "offline", "journey-pass", "journey-complete", "journey-timeout"],
    ...["random", "comeback", "high-restarts", "trend-abandon", "nice-number", "stash-stored"],
  ];
  expect(meaningful).not.toContain(evidencePayload("alice").reason);
});
