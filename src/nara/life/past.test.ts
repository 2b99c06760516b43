import { expect, test } from "vitest";
import type { SyncEvent } from "../events/sync-event.ts";
import { changeAt, checkpointAt, restartAt, saidAt } from "../testing/reports-about-bob.ts";
import { type LifeSummary, unknownLife } from "./fold.ts";
import { pastFromReports } from "./past.ts";

/** Reconstructs bob's life until second 10,000. By default, he is still running at that time. */
const pastOf = (events: readonly SyncEvent[], known = unknownLife, isStillRunning = true) =>
  pastFromReports({ name: "bob", known, untilMs: 10_000_000, isStillRunning }, events);

const observed: LifeSummary = {
  online: "ONLINE",
  startMs: 7000,
  restarts: 2,
  lastRestartMs: 9000,
  uptimeMs: 500_000,
  lastSeenMs: 1_000_000,
};

test("at the first meeting, reports supply the start, the restarts and the uptime", () => {
  const events = [changeAt(100, "ONLINE"), changeAt(400, "OFFLINE"), changeAt(9000, "ONLINE")];
  expect(pastOf([...events, restartAt(9000, 1)])).toEqual({
    online: "ONLINE",
    startMs: 100_000,
    restarts: 1,
    lastRestartMs: 9_000_000,
    uptimeMs: 1_300_000,
    lastSeenMs: 10_000_000,
  });
});

test("a checkpoint supersedes earlier reports", () => {
  const events = [changeAt(100, "ONLINE"), checkpointAt(5000, 70, 3), changeAt(9000, "ONLINE")];
  expect(pastOf(events)).toMatchObject({ startMs: 50_000, restarts: 3, uptimeMs: 1_070_000 });
});

test("after an offline interval, a known start time is preserved and the restart count does not decrease", () => {
  expect(pastOf([restartAt(2000, 1)], observed)).toMatchObject({ startMs: 7000, restarts: 2 });
});

test("reports about a period that was observed directly change nothing", () => {
  expect(pastOf([changeAt(800, "OFFLINE"), restartAt(900, 9)], observed)).toEqual(
    pastOf([], observed),
  );
});

test("a hey_there after a chau in an offline interval counts as a restart, even if nobody reported it", () => {
  const past = pastOf([saidAt(2000, "chau"), saidAt(3000, "hey-there")], observed);
  expect(past).toMatchObject({ restarts: 3, lastRestartMs: 3_000_000 });
});

test("the state of a nara that was last seen online long ago is unknown", () => {
  expect(pastOf([saidAt(100, "hey-there")], unknownLife, false).online).toBeUndefined();
  expect(pastOf([saidAt(100, "chau")], unknownLife, false).online).toBe("OFFLINE");
});

test("unsigned restart counts contribute their median, because Go naras often count a restart twice", () => {
  const unsigned = [1, 2, 9].map((n) => ({ ...restartAt(2000, n, `gopher-${n}`), emitter: "" }));
  expect(pastOf(unsigned).restarts).toBe(2);
});

test("unsigned reports do not change the restart count of a known nara", () => {
  const unsigned = { ...restartAt(2000, 9, "gopher"), emitter: "" };
  expect(pastOf([unsigned], observed).restarts).toBe(observed.restarts);
});

test("the uptime ends with the summary, so that the fold does not count the rest of the interval twice", () => {
  expect(pastOf([changeAt(10_000, "OFFLINE")], observed, false)).toEqual(observed);
});
