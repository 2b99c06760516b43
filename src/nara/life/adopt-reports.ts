/**
 * Uses reports from third parties to reconstruct what another nara did while this nara was not
 * watching.
 *
 * Terms:
 * - The "observer" is this nara, and the "subject" is the nara that it tracks.
 * - A "life" is a nara's online state, start time, restarts and uptime. A "run" lasts from a start
 *   to the next stop.
 * - "Evidence" is an event or message that shows whether the subject was online at a certain time.
 * - "Reports" are observations and checkpoints. To "adopt" them is to apply them to the life.
 *
 * The missed period is the observer's latest offline interval, or all time before it first met the
 * subject. The period ends with the next evidence. Reports about the period are condensed into a
 * "summary" (a snapshot of the life), which is inserted into the list of evidence: `[earlier
 * evidence] [summary] [later evidence]`.
 *
 * Adoption can be repeated whenever more reports arrive, because the new summary replaces the
 * previous summary. Times are Unix milliseconds. See docs/explanation/trust-and-life.md, The past.
 */

import { msOf } from "../base/nanoseconds.ts";
import { isSigned, type SyncEvent } from "../events/sync-event.ts";
import {
  type Evidence,
  type FoldContext,
  foldLife,
  isLivenessEvidence,
  type LifeSummary,
  type LivenessEvidence,
} from "./fold.ts";
import { type MissedPeriod, pastFromReports } from "./past.ts";
import { reportedRestarts, reportsAbout } from "./reports.ts";

export interface AdoptionInput {
  /** The name of the observer. */
  readonly me: string;
  /** The name of the subject, which may be the observer itself. */
  readonly name: string;
  /** The subject's life up to the first item of `evidence`. */
  readonly summary: LifeSummary;
  /** The buffered evidence about the subject, oldest first. */
  readonly evidence: readonly Evidence[];
  readonly context: FoldContext;
  /** The subject's own events, and the trusted reports about it. */
  readonly events: readonly SyncEvent[];
  /** When the observer first met the subject. */
  readonly metAtMs: number;
  /** The subject's start time according to howdys, or 0 if unknown. */
  readonly howdyStartMs: number;
  /** Whether the observer trusts the subject. */
  readonly isTrusted: boolean;
  /**
   * Whether the observer must reconstruct missed periods by itself. False if it can rely on
   * bootstrap peers (trusted residents of its server) instead.
   */
  readonly reconstructsLives: boolean;
  /**
   * The start of the observer's offline interval. If undefined, the missed period is all time
   * before the observer first met the subject.
   */
  readonly offlineFromMs: number | undefined;
}

/** A nara that reconnects sends its hey_there within this time after its first heartbeat. */
const rejoinMs = 60_000;

/** Returns the subject's evidence, with a summary of the reports in place of the missed period. */
export function withAdoptedReports(input: AdoptionInput): readonly Evidence[] {
  const { before, after, period } = splitAtMissedPeriod(input);
  const events = input.events.filter((event) => isAdmissible(event, period, input));
  const past = pastFromReports(period, events);

  // For the start time, reports take precedence over howdys, and howdys over hey_theres.
  const heyThereStartMs = findStartInHeyTheres(events, period, input);
  const startMs = past.startMs || input.howdyStartMs || (heyThereStartMs ?? 0);
  const online = hasOwnEarlierRun(events, past, period, input) ? "OFFLINE" : past.online;
  const summary = withSignedRestarts({ ...past, online, startMs }, events, after, input);

  // The summary must sort after the evidence in `before`, and not after the evidence in `after`.
  const { offlineFromMs } = input;
  const earliestMs = offlineFromMs === undefined ? summary.lastSeenMs : offlineFromMs + 1;
  const atMs = Math.min(Math.max(summary.lastSeenMs, earliestMs), period.untilMs);
  const adopted: Evidence[] = [{ kind: "reports", atMs, summary }];

  // If no report has the subject's start time yet, the observer will report `startMs`. The
  // reference counts uptime only from a report that the subject is ONLINE. A second summary at
  // `startMs` makes the observer send that report too.
  const isFirstToReport =
    heyThereStartMs !== undefined &&
    past.startMs === 0 &&
    past.online === "ONLINE" &&
    input.isTrusted;
  if (isFirstToReport) {
    const atStart = { ...summary, lastSeenMs: startMs, uptimeMs: 0 };
    adopted.unshift({ kind: "reports", atMs: startMs, summary: atStart });
  }
  return [...before, ...adopted, ...after];
}

/** Finds the missed period, and the evidence on either side. Summaries after its start are dropped. */
function splitAtMissedPeriod(input: AdoptionInput) {
  const { name, summary, evidence, context, metAtMs, offlineFromMs } = input;
  const before =
    offlineFromMs === undefined || metAtMs >= offlineFromMs
      ? []
      : evidence.filter(({ atMs }) => atMs <= offlineFromMs);
  const after = evidence.slice(before.length).filter(isLivenessEvidence);
  const known =
    offlineFromMs === undefined
      ? summary
      : foldLife(summary, before, { ...context, nowMs: offlineFromMs }).summary;
  const untilMs = after[0]?.atMs ?? context.nowMs;
  // A nara sends a hey_there when it connects. A hey_there at the end of the period therefore shows
  // that the subject had been disconnected, so its run may have ended earlier.
  const rejoinedByMs = untilMs + (known.lastSeenMs > 0 ? rejoinMs : 0);
  const hasRejoined = after.some(({ kind, atMs }) => kind === "hey-there" && atMs <= rejoinedByMs);
  const isStillRunning = after.length > 0 && !hasRejoined;
  const period: MissedPeriod = { name, known, untilMs, isStillRunning };
  return { before, after, period };
}

/** Returns whether an event may be used to reconstruct the missed period. */
function isAdmissible(
  { emitter, kind, tsNs }: SyncEvent,
  { untilMs }: MissedPeriod,
  { me, name, reconstructsLives }: AdoptionInput,
): boolean {
  // The observer derives its own later reports from the result of this adoption. Adopting those
  // reports would form a feedback loop.
  if (kind === "observation") return emitter !== me || msOf(tsNs) < untilMs;
  // The subject could backdate its own events to gain uptime. An observer with bootstrap peers
  // learns of real arrivals from those peers, so it ignores the subject's own events. Chaus are the
  // exception, because they only end a run.
  return reconstructsLives || emitter !== name || name === me || kind === "chau";
}

/**
 * Returns the time of the subject's earliest hey_there, or undefined if that cannot serve as its
 * start time. A nara also sends a hey_there after each reconnect, so a hey_there from after the
 * first meeting does not qualify.
 */
function findStartInHeyTheres(
  events: readonly SyncEvent[],
  { untilMs }: MissedPeriod,
  { name, metAtMs, reconstructsLives }: AdoptionInput,
): number | undefined {
  if (!reconstructsLives) return undefined;
  const heyTheres = events.filter(({ kind, emitter }) => kind === "hey-there" && emitter === name);
  const firstMs = Math.min(...heyTheres.map(({ tsNs }) => msOf(tsNs)));
  return firstMs < untilMs && firstMs <= metAtMs ? firstMs : undefined;
}

/**
 * Returns whether the subject is the observer itself, and signed events in an earlier run. That run
 * has certainly ended, even if no other nara saw it end.
 */
const hasOwnEarlierRun = (
  events: readonly SyncEvent[],
  past: LifeSummary,
  { known, untilMs }: MissedPeriod,
  { me, name }: AdoptionInput,
): boolean =>
  name === me &&
  known.lastSeenMs === 0 &&
  past.lastSeenMs > 0 &&
  events.some(
    ({ emitter, kind, tsNs }) => emitter === me && kind !== "observation" && msOf(tsNs) < untilMs,
  );

/**
 * Raises the summary's restart count to the highest count in any signed report, because other naras
 * may have seen restarts that the observer missed. Restarts that the observer detects in `after`
 * are subtracted first, because they are added to the summary later.
 */
function withSignedRestarts(
  summary: LifeSummary,
  events: readonly SyncEvent[],
  after: readonly LivenessEvidence[],
  { name, context }: AdoptionInput,
): LifeSummary {
  const detected = foldLife(summary, after, context).summary.restarts - summary.restarts;
  const { restarts } = reportedRestarts(reportsAbout(name, events.filter(isSigned)));
  return { ...summary, restarts: Math.max(summary.restarts, restarts - detected) };
}
