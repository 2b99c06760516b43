import { expect, test } from "vitest";
import {
  type FoldTime,
  foldLife,
  type ListeningGap,
  type SignOfLife,
  unknownLife,
} from "./fold.ts";

const minuteMs = 60_000;
const patienceMs = 5.5 * minuteMs;

type Signs = readonly (readonly [minute: number, kind: SignOfLife["kind"]])[];

/** @param slept when the observer did not listen, in minutes */
function lifeAt(
  minute: number,
  signs: Signs,
  slept?: readonly [number, number],
  context: Partial<FoldTime> = {},
) {
  const evidence = signs.map(([at, kind]) => ({ kind, atMs: at * minuteMs, patienceMs, id: "" }));
  const gaps: ListeningGap[] = slept
    ? [{ fromMs: slept[0] * minuteMs, toMs: slept[1] * minuteMs }]
    : [];
  const time = { nowMs: minute * minuteMs, gaps, patienceMs, ...context };
  const { summary, uptimeMs, changes } = foldLife(unknownLife, evidence, time);
  return {
    online: summary.online,
    start: summary.startMs / minuteMs,
    restarts: summary.restarts,
    uptime: uptimeMs / minuteMs,
    changes: changes.map(({ online, atMs }) => `${online} ${atMs / minuteMs}`),
  };
}

const born = [1, "hey-there"] as const;

test("a life begins with its first hey_there, and goes on while evidence comes in time", () => {
  const life = lifeAt(12, [born, [6, "event"], [10, "contact"]]);
  expect(life).toEqual({
    online: "ONLINE",
    start: 1,
    restarts: 0,
    uptime: 11,
    changes: ["ONLINE 1"],
  });
});

test("other evidence does not say when a nara started", () => {
  expect(lifeAt(2, [[1, "event"]])).toMatchObject({ online: "ONLINE", start: 0 });
});

test("a silent nara is MISSING, and was up for five minutes after its last evidence", () => {
  expect(lifeAt(6.5, [born]).online).toBe("ONLINE");
  expect(lifeAt(60, [born])).toMatchObject({ uptime: 5, changes: ["ONLINE 1", "MISSING 6"] });
});

test("a hey_there after a chau or after a silence is a restart", () => {
  expect(lifeAt(4, [born, [2, "chau"], [3, "hey-there"]])).toMatchObject({
    restarts: 1,
    uptime: 2,
  });
  expect(lifeAt(21, [born, [20, "hey-there"]])).toMatchObject({ restarts: 1, uptime: 6, start: 1 });
});

test("the hey_there of a nara that is online is only a new connection", () => {
  expect(lifeAt(4, [born, [3, "hey-there"]])).toMatchObject({ restarts: 0, uptime: 3 });
});

test("a nara that comes back with other evidence has slept, and has not restarted", () => {
  const life = lifeAt(21, [born, [20, "event"], [20.5, "hey-there"]]);
  expect(life).toMatchObject({ online: "ONLINE", restarts: 0, uptime: 6 });
});

test("after a chau, a signed event brings a nara back, and a contact does not", () => {
  expect(lifeAt(4, [born, [2, "chau"], [3, "contact"]]).online).toBe("OFFLINE");
  expect(lifeAt(4, [born, [2, "chau"], [3, "event"]])).toMatchObject({
    online: "ONLINE",
    restarts: 0,
  });
});

test("a silence in which the observer slept proves neither an absence nor a restart", () => {
  expect(lifeAt(62, [born], [2, 60]).online).toBe("ONLINE");
  expect(lifeAt(62, [born, [61.45, "event"], [61.5, "hey-there"]], [2, 60]).restarts).toBe(0);
  expect(lifeAt(66, [born], [2, 60]).online).toBe("MISSING");
});

test("an observer that has just woken takes no hey_there of a MISSING nara for a restart", () => {
  expect(lifeAt(62, [born, [60.1, "hey-there"]], [20, 60]).restarts).toBe(0);
  expect(lifeAt(62, [born, [60.8, "hey-there"]], [20, 60]).restarts).toBe(1);
});

test("after a gap, a hey_there without a heartbeat before it is a restart", () => {
  expect(lifeAt(62, [born, [60.8, "hey-there"]], [2, 60]).restarts).toBe(1);
});

test("a Go nara that is online before and after a gap was online during it, and has not restarted", () => {
  const goNara = { goNaraSinceMs: 0 };
  const returned = lifeAt(62, [born, [60.5, "hey-there"]], [2, 60], goNara);
  expect(returned).toMatchObject({ restarts: 0, uptime: 62 - born[0] });
  const reported = { ...goNara, reportedAbsencesMs: [40 * minuteMs] };
  const crashed = lifeAt(62, [born, [61, "hey-there"]], [2, 60], reported);
  expect(crashed).toMatchObject({ restarts: 1, uptime: 41 - born[0] });
  expect(lifeAt(70, [born], [2, 60], goNara)).toMatchObject({ online: "MISSING", uptime: 5 });
});

test("a reported absence ends the grace period, but not a run that later evidence shows", () => {
  const reported = { reportedAbsencesMs: [(born[0] + 2) * minuteMs] };
  expect(lifeAt(20, [born], undefined, reported)).toMatchObject({ online: "MISSING", uptime: 2 });
  expect(lifeAt(born[0] + 5, [born, [born[0] + 4, "event"]], undefined, reported).uptime).toBe(5);
});

test("what a witness says replaces the earlier evidence, and later evidence continues it", () => {
  const summary = {
    ...unknownLife,
    online: "OFFLINE",
    startMs: 1,
    restarts: 7,
    lastSeenMs: 2000,
  } as const;
  const heyThere = (atMs: number) => ({ kind: "hey-there", atMs, patienceMs, id: "" }) as const;
  const evidence = [
    heyThere(1000),
    { kind: "guides", atMs: 2000, summary } as const,
    heyThere(3000),
  ];
  const life = foldLife(unknownLife, evidence, { nowMs: 4000, gaps: [], patienceMs });
  expect(life).toMatchObject({ summary: { startMs: 1, restarts: 8 }, uptimeMs: 1000 });
});

test("the five minutes after the last evidence count once, also if a witness has missed that evidence", () => {
  const told = {
    ...unknownLife,
    online: "MISSING",
    lastSeenMs: 10 * minuteMs,
    uptimeMs: 14 * minuteMs,
  } as const;
  const missed = { kind: "event", atMs: 11 * minuteMs, patienceMs, id: "" } as const;
  const { uptimeMs } = foldLife(told, [missed], { nowMs: 60 * minuteMs, gaps: [], patienceMs });
  expect(uptimeMs).toBe(15 * minuteMs);
});
