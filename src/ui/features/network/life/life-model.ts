/**
 * Derives the timeline of a nara's life from the evidence that is still remembered. Each piece of
 * evidence is a signal at one instant, and two consecutive signals decide the time between them:
 *
 * | from | to | state |
 * |---|---|---|
 * | online | anything within the timeout | online |
 * | online | a later start | unknown, because the stop is not remembered |
 * | online | anything else | presumed online |
 * | absent | an arrival, another absence, or anything within the timeout | offline |
 * | absent | later activity | unknown, because the arrival is not remembered |
 *
 * Whole runs may have been forgotten between two signals. Presumed and offline periods therefore
 * become unknown if they contradict the total uptime, which does not depend on old events. Unknown
 * time before the latest checkpoint is "summarised": its total is attested, but not its course.
 *
 * The fold (nara/life/fold.ts) cannot supply this timeline, because it compacts old evidence into
 * totals while the ledger still has the events.
 */
import type { EventActivity } from "../../../../app/activity/activity.ts";
import type { UptimeEvidence } from "../../../../app/services/recall/uptime-evidence.ts";
import type { CheckpointView } from "../../../../app/view/view.ts";

export const periodStates = ["online", "presumed", "offline", "summarised", "unknown"] as const;
export type PeriodState = (typeof periodStates)[number];

/** Unix milliseconds. */
export interface TimeRange {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Period extends TimeRange {
  readonly state: PeriodState;
}

export interface Milestone {
  readonly id: string;
  readonly type: "firstSeen" | "restart" | "arrival" | "departure" | "checkpoint";
  readonly atMs: number;
  /** The events that show the change. Empty for a checkpoint, and if only a summary records it. */
  readonly events: readonly EventActivity[];
  readonly checkpoint?: CheckpointView;
}

interface Signal {
  /** `active` and `absent` only confirm a state. The other types announce a change. */
  readonly type: Exclude<Milestone["type"], "checkpoint"> | "active" | "absent";
  readonly atMs: number;
  readonly event?: EventActivity;
}

/** Returns consecutive periods from the first evidence to the present, oldest first. */
export function periodsOf(evidence: UptimeEvidence, checkpointAtMs = 0): readonly Period[] {
  const { life, nowMs, timeoutMs } = evidence;
  const signals = signalsOf(evidence);
  const periods = signals.map((signal, index): Period => {
    const next = signals[index + 1];
    const state = next === undefined ? "unknown" : stateBetween(signal, next, timeoutMs);
    return { state, fromMs: signal.atMs, toMs: next?.atMs ?? nowMs };
  });
  const upMs = uptimeIn(periods);
  const maxUpMs = upMs + durationIn(periods, "unknown");
  const isContradicted = (state: PeriodState): boolean =>
    (state === "presumed" && upMs > life.uptimeMs + timeoutMs) ||
    (state === "offline" && maxUpMs < life.uptimeMs - timeoutMs);
  const merged: Period[] = [];
  for (const period of periods.filter(({ fromMs, toMs }) => toMs > fromMs)) {
    const state = isContradicted(period.state) ? "unknown" : period.state;
    const continued = merged.at(-1)?.state === state ? merged.pop() : undefined;
    merged.push({ state, fromMs: (continued ?? period).fromMs, toMs: period.toMs });
  }
  return merged.flatMap((period) =>
    period.state === "unknown"
      ? [
          ...clipPeriods([{ ...period, state: "summarised" }], { fromMs: 0, toMs: checkpointAtMs }),
          ...clipPeriods([period], { fromMs: checkpointAtMs, toMs: nowMs }),
        ]
      : period,
  );
}

/** Returns the changes and checkpoints, newest first. Reports of the same change are grouped. */
export function milestonesOf(
  evidence: UptimeEvidence,
  chain: readonly CheckpointView[],
): readonly Milestone[] {
  const changes: Milestone[] = [];
  for (const { type, atMs, event } of signalsOf(evidence)) {
    if (type === "active" || type === "absent") continue;
    const events = event ? [event] : [];
    const last = changes.at(-1);
    const isSameChange =
      last !== undefined &&
      atMs - last.atMs <= evidence.timeoutMs &&
      isAbsence(last) === isAbsence({ type }) &&
      !(last.type === "firstSeen" && type === "restart");
    if (isSameChange) {
      changes[changes.length - 1] = {
        ...last,
        type: last.type === "arrival" ? type : last.type,
        events: [...last.events, ...events],
      };
    } else changes.push({ id: `${type}-${atMs}`, type, atMs, events });
  }
  const checkpoints = chain.map(
    (checkpoint): Milestone => ({
      id: checkpoint.id,
      type: "checkpoint",
      atMs: checkpoint.asOfMs,
      events: [],
      checkpoint,
    }),
  );
  const citeCheckpoint = (change: Milestone): Milestone => {
    if (change.type !== "firstSeen" || change.events.length > 0) return change;
    const checkpoint = chain.find(
      ({ stats }) => Math.abs(stats.firstSeenAtMs - change.atMs) <= evidence.timeoutMs,
    );
    return checkpoint ? { ...change, checkpoint } : change;
  };
  return [...changes.map(citeCheckpoint), ...checkpoints].sort((a, b) => b.atMs - a.atMs);
}

/** Returns the parts of the periods that lie within a range. */
export const clipPeriods = (periods: readonly Period[], range: TimeRange): readonly Period[] =>
  periods
    .map(({ state, fromMs, toMs }) => ({
      state,
      fromMs: Math.max(fromMs, range.fromMs),
      toMs: Math.min(toMs, range.toMs),
    }))
    .filter(({ fromMs, toMs }) => toMs > fromMs);

export const durationIn = (periods: readonly Period[], state: PeriodState): number =>
  periods.reduce(
    (sum, period) => sum + (period.state === state ? period.toMs - period.fromMs : 0),
    0,
  );

/** Returns the time for which the periods show the nara as online, or presume that. */
export const uptimeIn = (periods: readonly Period[]): number =>
  durationIn(periods, "online") + durationIn(periods, "presumed");

/** Returns up to seven local days that end with the last period, oldest first. */
export function lastDaysOf(periods: readonly Period[]): readonly TimeRange[] {
  const today = new Date(periods.at(-1)?.toMs ?? 0);
  const startOf = (daysAgo: number): number =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() - daysAgo).getTime();
  return [6, 5, 4, 3, 2, 1, 0]
    .map((daysAgo) => ({ fromMs: startOf(daysAgo), toMs: startOf(daysAgo - 1) }))
    .filter((day) => clipPeriods(periods, day).length > 0);
}

/** Returns all signals, oldest first. */
function signalsOf({
  life,
  changes,
  activeAtMs,
  watchedUntilMs,
  nowMs,
  timeoutMs,
}: UptimeEvidence): readonly Signal[] {
  const signals: Signal[] = [
    { type: "firstSeen", atMs: life.startMs },
    ...changes.flatMap((event) => {
      const type = signalTypeOf(event);
      return type === undefined ? [] : { type, atMs: event.atMs, event };
    }),
    ...activeAtMs.map((atMs): Signal => ({ type: "active", atMs })),
    { type: life.online === "OFFLINE" ? "departure" : "active", atMs: life.lastSeenMs },
  ];
  if (life.restarts > 0) signals.push({ type: "restart", atMs: life.lastRestartMs });
  const timedOutMs = life.lastSeenMs && life.lastSeenMs + timeoutMs;
  if (life.online === "MISSING") signals.push({ type: "departure", atMs: timedOutMs });
  // The current state holds for as long as it was watched.
  if (life.online === "ONLINE")
    signals.push({ type: "active", atMs: Math.min(watchedUntilMs, timedOutMs) });
  else if (life.online !== undefined && watchedUntilMs > life.lastSeenMs)
    signals.push({ type: "absent", atMs: watchedUntilMs });
  return (
    signals
      // A nara can backdate its own events, so those from before its witnessed start are ignored.
      .filter(({ atMs }) => atMs > 0 && atMs >= life.startMs - timeoutMs)
      .map((signal) => ({ ...signal, atMs: Math.min(signal.atMs, nowMs) }))
      // A report has the same time as the hey_there that caused it, and must follow it.
      .sort((a, b) => a.atMs - b.atMs || Number(isReport(a)) - Number(isReport(b)))
      .map((signal, index, all) => {
        const previous = all[index - 1];
        const isReturn = signal.event?.kind === "hey-there" && previous && isAbsence(previous);
        return isReturn && signal.atMs <= life.lastRestartMs
          ? { ...signal, type: "restart" }
          : signal;
      })
  );
}

function signalTypeOf({ type, isHearsay }: EventActivity): Signal["type"] | undefined {
  if (type === "goodbye" || type === "offline" || type === "missing") return "departure";
  if (type === "arrival" || type === "online" || type === "first-seen") return "arrival";
  // Unsigned reports come from Go naras, which also report restarts that did not happen.
  return type === "restart" && !isHearsay ? "restart" : undefined;
}

const isReport = ({ event }: Signal): boolean => event?.kind === "observation";

const isAbsence = ({ type }: Pick<Signal | Milestone, "type">): boolean =>
  type === "departure" || type === "absent";

function stateBetween(from: Signal, to: Signal, timeoutMs: number): PeriodState {
  if (to.atMs - from.atMs <= timeoutMs) return isAbsence(from) ? "offline" : "online";
  if (isAbsence(from)) return to.type === "active" ? "unknown" : "offline";
  return to.type === "restart" || to.event?.kind === "hey-there" ? "unknown" : "presumed";
}
