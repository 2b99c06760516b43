import { expect, test } from "vitest";
import { secondsOf } from "../base/nanoseconds.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { changeAt, checkpointAt, restartAt } from "../testing/reports-about-bob.ts";
import { foldLife, provenOnlineMs, type SignOfLife, unknownLife } from "./fold.ts";
import {
  missingChange,
  missingRestart,
  missingStart,
  reportedUptime,
  reportsAbout,
  uptimeAt,
} from "./reports.ts";

const sign = (atS: number, kind: SignOfLife["kind"]): SignOfLife => ({
  ...{ kind, atMs: atS * 1000, patienceMs: provenOnlineMs, id: "" },
});
const time = { nowMs: 1_300_000, gaps: [], patienceMs: provenOnlineMs };
/** Bob starts, leaves, comes back and falls silent, and is then heard again. */
const life = foldLife(
  unknownLife,
  [sign(100, "hey-there"), sign(200, "chau"), sign(300, "hey-there"), sign(1200, "event")],
  time,
);
const about = (...events: readonly SyncEvent[]) => reportsAbout("bob", events);

/** Adds status changes until none is missing. */
function completed(events: readonly SyncEvent[], of = life, isGuide = false): readonly SyncEvent[] {
  const missing = missingChange(of, about(...events), isGuide);
  if (missing === undefined) return events;
  const change = changeAt(0, missing.fields.online_state ?? "");
  return completed([...events, { ...change, tsNs: missing.atNs }], of, isGuide);
}

const uptimeForGoMs = (events: readonly SyncEvent[]): number =>
  uptimeAt(reportedUptime(about(...events)), time.nowMs);

test("each change is reported with its own time, so that Go naras count the same uptime", () => {
  const events = completed([]);
  expect(events.map(({ tsNs }) => secondsOf(tsNs))).toEqual([100, 200, 300, 600, 1200]);
  expect(uptimeForGoMs(events)).toBe(life.uptimeMs);
});

test("a guide reports the downtime of its plaza, and other naras do not report their own sleep", () => {
  const gaps = [{ fromMs: 150_000, toMs: 1_190_000 }];
  const paused = foldLife(unknownLife, [sign(100, "hey-there"), sign(1200, "event")], {
    ...time,
    gaps,
  });
  expect(uptimeForGoMs(completed([], paused, true))).toBe(paused.uptimeMs);
  expect(completed([], paused, false)).toHaveLength(1);
});

test("a change that another nara has reported is not reported again", () => {
  const events = completed([changeAt(100, "ONLINE"), changeAt(200, "OFFLINE")]);
  expect(events).toHaveLength(5);
});

test("the count goes on after a checkpoint, and after a false report", () => {
  expect(uptimeForGoMs(completed([checkpointAt(1250, 450, 1)]))).toBe(life.uptimeMs - 1000);
  const lie = changeAt(1210, "MISSING");
  const heardLater = { ...life, summary: { ...life.summary, lastSeenMs: 1_290_000 } };
  expect(missingChange(heardLater, about(...completed([]), lie), false)).toMatchObject({
    atNs: lie.tsNs + 1_000_000_000n,
    fields: { online_state: "ONLINE" },
  });
});

test("one report answers several false ones, but none from a time in which the observer was offline", () => {
  const lies = about(...completed([]), changeAt(1210, "MISSING"), changeAt(1218, "MISSING"));
  const heardLater = { ...life, summary: { ...life.summary, lastSeenMs: 1_290_000 } };
  expect(secondsOf(missingChange(heardLater, lies, false)!.atNs)).toBe(1219);
  const offline = [{ fromMs: 1_205_000, toMs: 1_280_000 }];
  expect(secondsOf(missingChange(heardLater, lies, false, offline)!.atNs)).toBe(1281);
});

test("a restart is reported until the ledger has a signed report of it", () => {
  const report = restartAt(300, 1);
  expect(missingRestart(life, about({ ...report, emitter: "" }))).toMatchObject({
    atNs: report.tsNs,
    fields: { restart_num: 1n, start_time: 100n, last_restart: 300n },
  });
  expect(missingRestart(life, about(report))).toBeUndefined();
});

test("a restart that the observer was only told is not reported", () => {
  expect(missingRestart(foldLife(life.summary, [], time), about())).toBeUndefined();
});

test("a start is reported if it is known and no report names one", () => {
  expect(missingStart(life, about())?.fields).toMatchObject({
    type: "first-seen",
    start_time: 100n,
  });
  expect(missingStart(life, about(restartAt(300, 1)))).toBeUndefined();
  expect(missingStart(foldLife(unknownLife, [sign(1200, "event")], time), about())).toBeUndefined();
});
