import { expect, test } from "vitest";
import type { SyncEvent } from "../events/sync-event.ts";
import { changeAt, checkpointAt, restartAt, saidAt } from "../testing/reports-about-bob.ts";
import { type LifeSummary, unknownLife } from "./fold.ts";
import { pastFromReports } from "./past.ts";

/** The past until the second 10,000, in which bob was heard in the middle of a run. */
const pastOf = (events: readonly SyncEvent[], known = unknownLife, isStillRunning = true) =>
  pastFromReports({ name: "bob", known, untilMs: 10_000_000, isStillRunning }, events);

const watched: LifeSummary = {
  ...{ online: "ONLINE", startMs: 7000, restarts: 2, lastRestartMs: 9000 },
  ...{ uptimeMs: 500_000, lastSeenMs: 1_000_000 },
};

test("at the first meeting, reports supply the start, the restarts and the uptime", () => {
  const events = [changeAt(100, "ONLINE"), changeAt(400, "OFFLINE"), changeAt(9000, "ONLINE")];
  expect(pastOf([...events, restartAt(9000, 1)])).toEqual({
    ...{ online: "ONLINE", startMs: 100_000, restarts: 1, lastRestartMs: 9_000_000 },
    ...{ uptimeMs: 1_300_000, lastSeenMs: 10_000_000 },
  });
});

test("a checkpoint replaces the reports before it", () => {
  const events = [changeAt(100, "ONLINE"), checkpointAt(5000, 70, 3), changeAt(9000, "ONLINE")];
  expect(pastOf(events)).toMatchObject({ startMs: 50_000, restarts: 3, uptimeMs: 1_070_000 });
});

test("after a gap, a known start stays and restarts do not fall", () => {
  expect(pastOf([restartAt(2000, 1)], watched)).toMatchObject({ startMs: 7000, restarts: 2 });
});

test("reports about the time that was watched change nothing", () => {
  expect(pastOf([changeAt(800, "OFFLINE"), restartAt(900, 9)], watched)).toEqual(
    pastOf([], watched),
  );
});

test("a hey_there after a chau in the gap is a restart, also if nobody has reported it", () => {
  const past = pastOf([saidAt(2000, "chau"), saidAt(3000, "hey-there")], watched);
  expect(past).toMatchObject({ restarts: 3, lastRestartMs: 3_000_000 });
});

test("nobody knows whether a nara is online that was last heard of long ago", () => {
  expect(pastOf([saidAt(100, "hey-there")], unknownLife, false).online).toBe("");
  expect(pastOf([saidAt(100, "chau")], unknownLife, false).online).toBe("OFFLINE");
});

test("of unsigned numbers the median counts, because Go naras often count a restart twice", () => {
  const unsigned = [1, 2, 9].map((n) => ({ ...restartAt(2000, n, `gopher-${n}`), emitter: "" }));
  expect(pastOf(unsigned).restarts).toBe(2);
});

test("unsigned numbers do not change the restarts of a nara that is known", () => {
  const unsigned = { ...restartAt(2000, 9, "gopher"), emitter: "" };
  expect(pastOf([unsigned], watched).restarts).toBe(watched.restarts);
});

test("the uptime ends with the summary, so the fold does not count the rest of the gap twice", () => {
  expect(pastOf([changeAt(10_000, "OFFLINE")], watched, false)).toEqual(watched);
});
