/**
 * The life of a nara: whether it is online, when it started, how often it restarted, and how long it
 * was up. A summary supplies the past, and evidence the present (docs/explanation/trust-and-life.md).
 *
 * - The time between two pieces of evidence is uptime, unless the silence times out. A chau ends a run.
 * - After a timeout, a grace period of five minutes counts. It ends early if anybody reports the nara as absent,
 *   because Go naras stop counting then.
 * - A nara is MISSING if the observer has listened until the timeout. A gap in listening is unknown time, not an absence.
 * - A hey_there after a chau or a timeout is a restart.
 *
 * Invariant: the result is the same if any first part of the evidence is folded into the summary before.
 */
import type { OnlineState } from "../identity/looks.ts";

/** A life until its last evidence. Times are Unix milliseconds; 0 means unknown or never. */
export interface LifeSummary {
  /** "" if it was last heard of long ago, and nobody knows what has happened since. */
  readonly online: OnlineState;
  /** When any nara saw it for the first time. */
  readonly startMs: number;
  readonly restarts: number;
  readonly lastRestartMs: number;
  /** Until `lastSeenMs`. If it is MISSING, the grace period is included. */
  readonly uptimeMs: number;
  readonly lastSeenMs: number;
}

export const unknownLife: LifeSummary = {
  online: "",
  startMs: 0,
  restarts: 0,
  lastRestartMs: 0,
  uptimeMs: 0,
  lastSeenMs: 0,
};

/** Something that shows that a nara was online. */
export interface SignOfLife {
  /**
   * `event`: any other event that it has signed. `contact`: it has no date of its own, such as a
   * newspaper or the answer to a ping, so it may be older than a chau that arrived before it.
   */
  readonly kind: "hey-there" | "chau" | "event" | "contact";
  readonly atMs: number;
  /** The longest silence before it that still counts as online. */
  readonly patienceMs: number;
  /** The id of its event; "" for a contact. */
  readonly id: string;
  /** How far its date was in the future when it arrived. */
  readonly aheadMs?: number;
  /** The uptime that a checkpoint of this time states. It replaces the observer's count, so errors do not accumulate. */
  readonly agreedUptimeMs?: number;
}

/** What a witness says about the time until `atMs`. It replaces all earlier evidence. */
export interface WitnessedPast {
  readonly kind: "guides" | "reports";
  readonly atMs: number;
  readonly summary: LifeSummary;
}

export type Evidence = SignOfLife | WitnessedPast;

/** A time in which the observer could not receive messages, Unix ms. The ends may be infinite. */
export interface ListeningGap {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface FoldTime {
  readonly nowMs: number;
  /** The oldest first. */
  readonly gaps: readonly ListeningGap[];
  /** The longest silence until now that still counts as online. */
  readonly patienceMs: number;
  /** When anybody, trusted or not, has reported the nara as absent. Unix ms, the oldest first. */
  readonly reportedAbsencesMs?: readonly number[];
  /**
   * Since when the observer knows it as a Go nara, Unix ms. Those stay online for each other without the plaza, so
   * one that is online before and after a gap is presumed to have been online during it, unless it was reported absent.
   */
  readonly goNaraSinceMs?: number | undefined;
}

/** A nara came or left. */
export interface LifeChange {
  /** "" if its last evidence ran out during a gap in listening. */
  readonly online: OnlineState;
  readonly atMs: number;
  /** The number of this restart; 0 if it is none. */
  readonly restart: number;
}

export interface FoldedLife {
  /** To be used instead of the summary and the evidence from which it was made. */
  readonly summary: LifeSummary;
  /** Until now. */
  readonly uptimeMs: number;
  /** The oldest first. The first one is the state in the summary. */
  readonly changes: readonly LifeChange[];
}

/** How long evidence shows a nara online (docs/reference/protocol/presence-and-life.md §5). */
export const provenOnlineMs = 300_000;
/**
 * Time between two pieces of evidence. One may be lost, and 30 s are left for slow timers and
 * networks.
 */
export const evidencePeriodMs = 125_000;
/** A running nara sends heartbeats up to 5 s before a hey_there. An observer that connected since has missed them. */
const listenedBeforeRestartMs = 10_000;

/** @param evidence the oldest first, and none of it before the summary's last */
export function foldLife(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  time: FoldTime,
): FoldedLife {
  const changes: LifeChange[] = [];
  let life = unknownLife;
  const become = (next: LifeSummary, restart = 0): void => {
    const { online, lastSeenMs } = next;
    const atMs = online === "MISSING" ? graceEndMs(next, time) : lastSeenMs;
    if (online !== "" && online !== changes.at(-1)?.online) changes.push({ online, atMs, restart });
    life = next;
  };

  become(summary);
  for (const item of evidence) {
    if ("summary" in item) {
      become(item.summary);
      continue;
    }
    become(afterSilence(life, item.atMs, { ...time, patienceMs: item.patienceMs }));
    const isPresumedOnline = isKnownGoNara(life, time) && nextAbsenceMs(life, time) > item.atMs;
    const hasTimedOut = isSilent(life, item.atMs, item.patienceMs) && !isPresumedOnline;
    if (hasTimedOut) changes.push({ online: "", atMs: graceEndMs(life, time), restart: 0 });
    const next = afterSign(life, item, hasTimedOut, time);
    become(next, next.restarts > life.restarts ? next.restarts : 0);
  }
  become(afterSilence(life, time.nowMs, time));
  const hasTimedOut = isSilent(life, time.nowMs, time.patienceMs);
  const uptimeMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, time) : time.nowMs);
  return { summary: life, uptimeMs, changes };
}

function afterSilence(life: LifeSummary, untilMs: number, time: FoldTime): LifeSummary {
  if (!isRunning(life)) return life;
  if (longestListeningMs(time.gaps, life.lastSeenMs, untilMs) <= time.patienceMs) return life;
  return { ...life, online: "MISSING", uptimeMs: uptimeUntil(life, graceEndMs(life, time)) };
}

/** @param hasTimedOut the silence before the sign is too long, but the observer has not listened through it */
function afterSign(
  life: LifeSummary,
  { kind, atMs, agreedUptimeMs }: SignOfLife,
  hasTimedOut: boolean,
  time: FoldTime,
): LifeSummary {
  // A witness may have missed this sign, and has then counted a grace period that reaches beyond it.
  const aheadMs = life.online === "MISSING" ? Math.max(0, graceEndMs(life, time) - atMs) : 0;
  const countedMs = uptimeUntil(life, hasTimedOut ? graceEndMs(life, time) : atMs) - aheadMs;
  const seen = { ...life, lastSeenMs: atMs, uptimeMs: agreedUptimeMs ?? Math.max(0, countedMs) };
  if (kind === "chau") return { ...seen, online: "OFFLINE" };
  const online = { ...seen, online: "ONLINE" } as const;
  // A relay may have published the chau of a nara that had only lost its tunnel.
  if (kind !== "hey-there") return life.online === "OFFLINE" && kind !== "event" ? life : online;
  if (life.lastSeenMs === 0 && !isAbsent(life)) return { ...online, startMs: life.startMs || atMs };
  const hasJustListened = !time.gaps.some(
    ({ fromMs, toMs }) => fromMs < atMs && toMs > atMs - listenedBeforeRestartMs,
  );
  const isRestart =
    life.online === "OFFLINE" || ((life.online === "MISSING" || hasTimedOut) && hasJustListened);
  return isRestart ? { ...online, restarts: life.restarts + 1, lastRestartMs: atMs } : online;
}

const isSilent = (life: LifeSummary, untilMs: number, patienceMs: number): boolean =>
  isRunning(life) && untilMs - life.lastSeenMs > patienceMs;

const uptimeUntil = (life: LifeSummary, untilMs: number): number =>
  life.uptimeMs + (isRunning(life) ? Math.max(0, untilMs - life.lastSeenMs) : 0);

/** The presumed run of a Go nara lasts until the absence that others have reported during a gap. */
function graceEndMs(life: LifeSummary, time: FoldTime): number {
  const absenceMs = nextAbsenceMs(life, time);
  const isPresumed =
    isKnownGoNara(life, time) &&
    time.gaps.some(({ fromMs, toMs }) => fromMs < absenceMs && absenceMs < toMs);
  return isPresumed ? absenceMs : Math.min(life.lastSeenMs + provenOnlineMs, absenceMs);
}

const nextAbsenceMs = ({ lastSeenMs }: LifeSummary, time: FoldTime): number =>
  time.reportedAbsencesMs?.find((atMs) => atMs > lastSeenMs) ?? Infinity;

const isKnownGoNara = ({ lastSeenMs }: LifeSummary, time: FoldTime): boolean =>
  lastSeenMs >= (time.goNaraSinceMs ?? Infinity);

/** The longest time between `fromMs` and `toMs` without a gap. */
function longestListeningMs(gaps: readonly ListeningGap[], fromMs: number, toMs: number): number {
  let longestMs = 0;
  let sinceMs = fromMs;
  for (const gap of gaps) {
    longestMs = Math.max(longestMs, Math.min(gap.fromMs, toMs) - sinceMs);
    sinceMs = Math.max(sinceMs, gap.toMs);
  }
  return Math.max(longestMs, toMs - sinceMs);
}

export const isAbsent = ({ online }: { readonly online: OnlineState }): boolean =>
  online === "OFFLINE" || online === "MISSING";

/** It was online at its last evidence, and no absence is known since. */
export const isRunning = (life: LifeSummary): boolean => life.lastSeenMs > 0 && !isAbsent(life);
