import { expect, test } from "vitest";
import { type LivenessEvidence, unknownLife } from "./evidence.ts";
import { type FoldContext, foldLife } from "./fold.ts";
import type { OfflineInterval } from "./own-offline-intervals.ts";

const minuteMs = 60_000;
const timeoutMs = 5.5 * minuteMs;

type Timeline = readonly (readonly [minute: number, kind: LivenessEvidence["kind"]])[];

/**
 * Folds evidence, and returns the life at `minute`. All times are in minutes.
 *
 * @param offline An offline interval of the observer.
 */
function lifeAt(
  minute: number,
  timeline: Timeline,
  offline?: readonly [number, number],
  overrides: Partial<FoldContext> = {},
) {
  const evidence = timeline.map(([at, kind]) => ({ kind, atMs: at * minuteMs, timeoutMs }));
  const offlineIntervals: OfflineInterval[] = offline
    ? [{ fromMs: offline[0] * minuteMs, toMs: offline[1] * minuteMs }]
    : [];
  const context = { nowMs: minute * minuteMs, offlineIntervals, timeoutMs, ...overrides };
  const { summary, uptimeMs, changes } = foldLife(unknownLife, evidence, context);
  return {
    online: summary.online,
    start: summary.startMs / minuteMs,
    restarts: summary.restarts,
    uptime: uptimeMs / minuteMs,
    changes: changes.map(({ online, atMs }) => `${online} ${atMs / minuteMs}`),
  };
}

const born = [1, "hey-there"] as const;

test("a life starts with its first hey_there, and continues while evidence arrives before the timeout", () => {
  const life = lifeAt(12, [born, [6, "event"], [10, "contact"]]);
  expect(life).toEqual({
    online: "ONLINE",
    start: 1,
    restarts: 0,
    uptime: 11,
    changes: ["ONLINE 1"],
  });
});

test("evidence other than a hey_there does not set the start time", () => {
  expect(lifeAt(2, [[1, "event"]])).toMatchObject({ online: "ONLINE", start: 0 });
});

test("a silent nara becomes MISSING, with a grace period of five minutes after its last evidence", () => {
  expect(lifeAt(6.5, [born]).online).toBe("ONLINE");
  expect(lifeAt(60, [born])).toMatchObject({ uptime: 5, changes: ["ONLINE 1", "MISSING 6"] });
});

test("a hey_there after a chau or a timeout counts as a restart", () => {
  expect(lifeAt(4, [born, [2, "chau"], [3, "hey-there"]])).toMatchObject({
    restarts: 1,
    uptime: 2,
  });
  expect(lifeAt(21, [born, [20, "hey-there"]])).toMatchObject({ restarts: 1, uptime: 6, start: 1 });
});

test("a hey_there from an online nara counts as a reconnect, not as a restart", () => {
  expect(lifeAt(4, [born, [3, "hey-there"]])).toMatchObject({ restarts: 0, uptime: 3 });
});

test("a nara that returns with other evidence before its hey_there has not restarted", () => {
  const life = lifeAt(21, [born, [20, "event"], [20.5, "hey-there"]]);
  expect(life).toMatchObject({ online: "ONLINE", restarts: 0, uptime: 6 });
});

test("after a chau, a signed event brings a nara back online, but a contact does not", () => {
  expect(lifeAt(4, [born, [2, "chau"], [3, "contact"]]).online).toBe("OFFLINE");
  expect(lifeAt(4, [born, [2, "chau"], [3, "event"]])).toMatchObject({
    online: "ONLINE",
    restarts: 0,
  });
});

test("silence during an offline interval proves neither an absence nor a restart", () => {
  expect(lifeAt(62, [born], [2, 60]).online).toBe("ONLINE");
  expect(lifeAt(62, [born, [61.45, "event"], [61.5, "hey-there"]], [2, 60]).restarts).toBe(0);
  expect(lifeAt(66, [born], [2, 60]).online).toBe("MISSING");
});

test("after an offline interval, a hey_there that begins a run counts as a restart", () => {
  expect(lifeAt(62, [born, [60.8, "hey-there"]], [2, 60]).restarts).toBe(1);
});

test("a Go nara that is online before and after an offline interval is presumed online throughout", () => {
  const goNara = { isGoNara: true, presumedOnlineSinceMs: 0 };
  const returned = lifeAt(62, [born, [60.5, "hey-there"]], [2, 60], goNara);
  expect(returned).toMatchObject({ restarts: 0, uptime: 62 - born[0] });
  const reported = { ...goNara, reportedAbsencesMs: [40 * minuteMs] };
  const crashed = lifeAt(62, [born, [61, "hey-there"]], [2, 60], reported);
  expect(crashed).toMatchObject({ restarts: 1, uptime: 41 - born[0] });
  expect(lifeAt(70, [born], [2, 60], goNara)).toMatchObject({ online: "MISSING", uptime: 5 });
});

test("a reported absence ends the grace period, but not a run that later evidence confirms", () => {
  const reported = { reportedAbsencesMs: [(born[0] + 2) * minuteMs] };
  expect(lifeAt(20, [born], undefined, reported)).toMatchObject({ online: "MISSING", uptime: 2 });
  expect(lifeAt(born[0] + 5, [born, [born[0] + 4, "event"]], undefined, reported).uptime).toBe(5);
});

test("a witness summary replaces earlier evidence, and later evidence is applied to it", () => {
  const summary = {
    ...unknownLife,
    online: "OFFLINE",
    startMs: 1,
    restarts: 7,
    lastSeenMs: 2000,
  } as const;
  const heyThere = (atMs: number) => ({ kind: "hey-there", atMs, timeoutMs }) as const;
  const evidence = [
    heyThere(1000),
    { kind: "bootstrapPeers", atMs: 2000, summary } as const,
    heyThere(3000),
  ];
  const life = foldLife(unknownLife, evidence, { nowMs: 4000, offlineIntervals: [], timeoutMs });
  expect(life).toMatchObject({ summary: { startMs: 1, restarts: 8 }, uptimeMs: 1000 });
});

test("the grace period counts only once, even if a witness missed the last evidence", () => {
  const witnessed = {
    ...unknownLife,
    online: "MISSING",
    lastSeenMs: 10 * minuteMs,
    uptimeMs: 14 * minuteMs,
  } as const;
  const missed = { kind: "event", atMs: 11 * minuteMs, timeoutMs } as const;
  const { uptimeMs } = foldLife(witnessed, [missed], {
    nowMs: 60 * minuteMs,
    offlineIntervals: [],
    timeoutMs,
  });
  expect(uptimeMs).toBe(15 * minuteMs);
});
