import { expect, test } from "vitest";
import type { UptimeEvidence } from "../../../../app/services/recall/uptime-evidence.ts";
import { sampleEvent } from "../../../testing/sample-event.ts";
import { clipPeriods, lastDaysOf, milestonesOf, periodsOf } from "./life-model.ts";

const min = 60_000;
const event = (minute: number, type: "arrival" | "goodbye" | "online" | "offline" | "restart") =>
  ({
    ...sampleEvent(type === "arrival" ? 0 : 3, "bob", minute * min),
    type,
    observer: "ann",
    restarts: 1,
  }) as ReturnType<typeof sampleEvent>;

/** By default, bob has been online from minute 10 until now, which is minute 100. */
const evidence = (
  life: Partial<UptimeEvidence["life"]>,
  rest: Partial<UptimeEvidence> = {},
): UptimeEvidence => ({
  nara: "ana",
  hasTimeline: true,
  nowMs: 100 * min,
  watchedUntilMs: 100 * min,
  timeoutMs: 5 * min,
  presumedMs: 0,
  changes: [],
  activeAtMs: [],
  life: {
    online: "ONLINE",
    startMs: 10 * min,
    restarts: 0,
    lastRestartMs: 0,
    uptimeMs: 90 * min,
    claimedMs: 0,
    lastSeenMs: 100 * min,
    ...life,
  },
  ...rest,
});
const periods = (...args: Parameters<typeof evidence>): string =>
  periodsOf(evidence(...args))
    .map(({ state, fromMs }) => `${fromMs / min} ${state}`)
    .join(", ");
const restarted = { restarts: 1, lastRestartMs: 96 * min, uptimeMs: 8 * min };
const changes = [event(14, "goodbye"), event(96, "arrival")];

test("time between heartbeats is online, and the rest of a run is only presumed", () => {
  expect(periods({}, { activeAtMs: [92 * min, 96 * min] })).toBe("10 presumed, 92 online");
});

test("a nara is offline between a chau and a hey_there", () => {
  expect(periods(restarted, { changes })).toBe("10 online, 14 offline, 96 online");
});

test("time is unknown if the departure or the return is not remembered", () => {
  expect(periods(restarted)).toBe("10 unknown, 96 online");
  expect(periods({ uptimeMs: 8 * min }, { changes: [event(14, "goodbye")] })).toBe(
    "10 online, 14 unknown",
  );
});

test("time is unknown if the remembered events contradict the total uptime", () => {
  expect(periods({ uptimeMs: 20 * min })).toBe("10 unknown");
  expect(periods({ ...restarted, uptimeMs: 60 * min }, { changes })).toBe(
    "10 online, 14 unknown, 96 online",
  );
});

test.each([
  ["ONLINE", "10 online, 19 unknown"],
  ["OFFLINE", "10 online, 14 offline, 50 unknown"],
  ["MISSING", "10 online, 19 offline, 50 unknown"],
] as const)("the state %s does not extend into the observer's outage", (online, expected) => {
  expect(
    periods({ online, lastSeenMs: 14 * min, uptimeMs: 4 * min }, { watchedUntilMs: 50 * min }),
  ).toBe(expected);
});

test("an unknown nara has no timeline", () => {
  expect(periods({ online: undefined, startMs: 0, lastSeenMs: 0, uptimeMs: 0 })).toBe("");
});

test("reports of one change are one milestone, and an unsigned report makes no restart", () => {
  const reports = [
    event(15, "offline"),
    { ...event(50, "restart"), isHearsay: true },
    event(97, "restart"),
  ];
  const milestones = milestonesOf(evidence(restarted, { changes: [...changes, ...reports] }), []);
  expect(milestones.map(({ type, events }) => `${type} ${events.length}`)).toEqual([
    "restart 2",
    "departure 2",
    "firstSeen 0",
  ]);
});

test("an earlier restart is found even if a report of it arrived first", () => {
  const earlier = [event(11, "goodbye"), event(12, "online"), event(12, "arrival")];
  const life = evidence({ ...restarted, restarts: 2 }, { changes: [...earlier, ...changes] });
  expect(milestonesOf(life, []).filter(({ type }) => type === "restart")).toHaveLength(2);
});

test("periods are split at local midnight, for at most a week", () => {
  const at = (day: number, hours: number): number => new Date(2026, 5, day, hours).getTime();
  const night = { state: "online", fromMs: at(9, 18), toMs: at(10, 6) } as const;
  expect(lastDaysOf([night]).flatMap((day) => clipPeriods([night], day))).toEqual([
    { ...night, toMs: at(10, 0) },
    { ...night, fromMs: at(10, 0) },
  ]);
  expect(lastDaysOf([{ ...night, fromMs: at(1, 0) }])).toHaveLength(7);
});

test("a checkpoint covers the unknown time before it", () => {
  expect(periodsOf(evidence(restarted), 50 * min)).toMatchObject([
    { state: "summarised", toMs: 50 * min },
    { state: "unknown" },
    { state: "online" },
  ]);
});
