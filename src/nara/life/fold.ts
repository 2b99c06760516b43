/**
 * The life of a nara: whether it is online, when it started, how often it restarted, and how long it
 * was up. A summary supplies the past, and evidence the present (docs/explanation/trust-and-life.md).
 *
 * - Evidence proves five minutes online, or the time until the next evidence if that comes in time. A
 *   chau ends them.
 * - A nara is MISSING if the observer has listened through its silence. A gap in listening proves nothing.
 * - A hey_there after a chau, or of a nara that is MISSING, is a restart.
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
  /** Until `lastSeenMs`. If it is MISSING, the five minutes after that are included. */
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
/** A nara that wakes sends evidence before its hey_there. An observer that woke with it may have missed that. */
const listenedBeforeRestartMs = 60_000;

/** @param evidence the oldest first, and none of it before the summary's last */
export function foldLife(
  summary: LifeSummary,
  evidence: readonly Evidence[],
  { nowMs, gaps, patienceMs }: FoldTime,
): FoldedLife {
  const changes: LifeChange[] = [];
  let life = unknownLife;
  const become = (next: LifeSummary, restart = 0): void => {
    const { online, lastSeenMs } = next;
    const atMs = online === "MISSING" ? lastSeenMs + provenOnlineMs : lastSeenMs;
    if (online !== "" && online !== changes.at(-1)?.online) changes.push({ online, atMs, restart });
    life = next;
  };

  become(summary);
  for (const item of evidence) {
    if ("summary" in item) {
      become(item.summary);
      continue;
    }
    become(afterSilence(life, item.atMs, item.patienceMs, gaps));
    const next = afterSign(life, item, gaps);
    const hasRunOut = life.online === "ONLINE" && item.atMs - life.lastSeenMs > item.patienceMs;
    if (hasRunOut) changes.push({ online: "", atMs: life.lastSeenMs + provenOnlineMs, restart: 0 });
    become(next, next.restarts > life.restarts ? next.restarts : 0);
  }
  become(afterSilence(life, nowMs, patienceMs, gaps));
  return { summary: life, uptimeMs: uptimeUntil(life, nowMs, patienceMs), changes };
}

/** The same life for a nara that is known to have stopped, so that its next hey_there is a restart. */
export const stoppedLife = (life: LifeSummary): LifeSummary =>
  life.lastSeenMs === 0 ? life : { ...life, online: "OFFLINE" };

function afterSilence(
  life: LifeSummary,
  untilMs: number,
  patienceMs: number,
  gaps: readonly ListeningGap[],
): LifeSummary {
  if (isAbsent(life) || life.lastSeenMs === 0) return life;
  if (longestListeningMs(gaps, life.lastSeenMs, untilMs) <= patienceMs) return life;
  return { ...life, online: "MISSING", uptimeMs: uptimeUntil(life, untilMs, patienceMs) };
}

function afterSign(
  life: LifeSummary,
  { kind, atMs, patienceMs }: SignOfLife,
  gaps: readonly ListeningGap[],
): LifeSummary {
  const hasJustListened = (): boolean =>
    !gaps.some(({ fromMs, toMs }) => fromMs < atMs && toMs > atMs - listenedBeforeRestartMs);
  // A witness may have missed this sign, and has then counted five minutes that reach beyond it.
  const aheadMs =
    life.online === "MISSING" ? Math.max(0, life.lastSeenMs + provenOnlineMs - atMs) : 0;
  const uptimeMs = Math.max(0, uptimeUntil(life, atMs, patienceMs) - aheadMs);
  const seen = { ...life, lastSeenMs: atMs, uptimeMs };
  if (kind === "chau") return { ...seen, online: "OFFLINE" };
  const online = { ...seen, online: "ONLINE" } as const;
  const restarted = { ...online, restarts: life.restarts + 1, lastRestartMs: atMs };
  switch (life.online) {
    case "OFFLINE":
      if (kind === "hey-there") return restarted;
      // A relay may have published the chau of a nara that had only lost its tunnel.
      return kind === "event" ? online : life;
    case "MISSING":
      return kind === "hey-there" && hasJustListened() ? restarted : online;
    default:
      return kind === "hey-there" && life.lastSeenMs === 0
        ? { ...online, startMs: life.startMs || atMs }
        : online;
  }
}

function uptimeUntil(life: LifeSummary, untilMs: number, patienceMs: number): number {
  if (life.online !== "ONLINE") return life.uptimeMs;
  const silenceMs = Math.max(0, untilMs - life.lastSeenMs);
  return life.uptimeMs + (silenceMs <= patienceMs ? silenceMs : provenOnlineMs);
}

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
