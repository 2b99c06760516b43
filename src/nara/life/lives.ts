/**
 * Tracks the life (online state, start time, restarts and uptime) of every known nara, including
 * this one. It collects each nara's evidence and reports (evidence.ts), from which `foldLife`
 * computes all values. See docs/explanation/trust-and-life.md.
 *
 * life-store.ts owns the data, and three modules supply it: evidence-recorder.ts with what this nara
 * has seen, report-selection.ts with what others have reported, and summary-adopter.ts with summaries.
 *
 * Who may fill a gap depends on whether this nara has bootstrap peers, which are residents of its
 * server that it trusts by configuration:
 *
 * | | without bootstrap peers | with them, or as one of them |
 * |---|---|---|
 * | reports fill | any gap, whenever they arrive | only the time before the first meeting, for ten minutes |
 * | the start time | can always become earlier | is settled after those ten minutes |
 * | a summary from peers | fills an incomplete history (incomplete-history.ts), once | replaces the life at any time |
 * | evidence is retained for | a day | ten minutes |
 *
 * A Go nara runs the reference implementation, and sends no heartbeats (go-naras.ts).
 */

import type { OnlineState } from "../base/appearance.ts";
import { msOf } from "../base/nanoseconds.ts";
import { embedsKey, type SyncEvent, targetOf } from "../events/sync-event.ts";
import {
  creditedMsOf,
  type Evidence,
  type Implementation,
  isRunning,
  joinPeriods,
  type LifeSummary,
  unknownLife,
  type WitnessedPeriod,
  witnessedPeriods,
} from "./evidence.ts";
import { createEvidenceRecorder, type EvidenceRecorder } from "./evidence-recorder.ts";
import { type FoldContext, type FoldedLife, foldLife } from "./fold.ts";
import { isRunningGoNara } from "./go-naras.ts";
import { createLifeStore, implementationIn, type LivesDeps } from "./life-store.ts";
import { createReportSelector } from "./report-selection.ts";
import { createSummaryAdopter, type SummaryAdopter } from "./summary-adopter.ts";

/**
 * A nara's start, restarts and uptime. Times are Unix seconds, and 0 means unknown or never.
 *
 * @category Services
 */
export interface Life {
  readonly online: OnlineState | undefined;
  readonly startTimeS: number;
  readonly restarts: number;
  readonly lastRestartS: number;
  readonly lastSeenS: number;
  readonly totalUptimeS: number;
}

/** The arguments of `foldLife`. */
export interface LifeInput {
  readonly summary: LifeSummary;
  readonly evidence: readonly Evidence[];
  readonly context: FoldContext;
}

export interface Lives extends EvidenceRecorder, SummaryAdopter {
  /** Returns a nara's current life. All numbers are 0 for an unknown nara. */
  lifeOf(name: string): Life;
  /** Returns a nara's current life in the form in which it is stored and sent. */
  summaryOf(name: string): LifeSummary;
  /** Returns the input from which a nara's current life is computed. */
  inputOf(name: string): LifeInput;
  /** Returns the latest periods in which this nara has witnessed another, oldest first. */
  witnessedPeriodsOf(name: string): readonly WitnessedPeriod[];
  /**
   * Returns a nara's credited uptime (`creditedMsOf`) in whole minutes, as of the last change to its
   * life. This reads a cached value, so it is much faster than `lifeOf`.
   */
  onlineMinutesOf(name: string): number;
  /**
   * Returns the days from a nara's start to its last sighting, or to `atS` if that is earlier. It
   * reads the same cache.
   */
  daysKnownOf(name: string, atS?: number): number;
  /**
   * Returns the time of the latest proven checkpoint about a nara in Unix seconds, even if the
   * ledger has evicted it. 0 means never.
   */
  lastCheckpointSOf(name: string): number;
  has(name: string): boolean;
  /** Returns whether a nara has been absent for so long that its key and events may be deleted. */
  hasExpired(name: string): boolean;
  /**
   * Returns whether a nara is presumed to be a Go nara, because neither a heartbeat nor a signed
   * report from it has arrived. That includes unknown naras, and most of ours in their first 35 s.
   */
  mayBeGoNara(name: string): boolean;
  /**
   * Returns the presumed Go naras that are not known to be absent. A nara is listed only after a
   * minute of uptime, because by then any other nara would have sent a heartbeat.
   */
  runningGoNaras(): readonly string[];
  /** Returns what a nara is known to run. Unlike `mayBeGoNara`, it presumes nothing. */
  implementationOf(name: string): Implementation | undefined;
  /** Records that a nara has signed a Status which does not look like one of ours. */
  recordGoStatus(name: string): void;
  /** Returns whether a nara that is known to be a Go nara is running, or was within the last hour. */
  isAmongGoNaras(): boolean;
  /** Returns the names of all tracked naras, in the order in which they became known. */
  names(): readonly string[];
  /**
   * Returns a nara's own events, and the events about that nara that trusted naras have signed or
   * vouched for.
   */
  trustedEventsAbout(name: string): readonly SyncEvent[];
  /**
   * Records a nara's start time according to howdys, in Unix milliseconds. It is used only if no
   * report has a start time.
   */
  recordHowdyStart(name: string, startMs: number): void;
  forget(name: string): void;
  /**
   * Reads new reports, detects timeouts, and folds old evidence into the summaries. Call this
   * every few seconds.
   */
  update(): void;
  /**
   * Returns and clears the names of the lives that were added, removed or changed since the last
   * call. Uptime that merely grows with time does not count as a change.
   */
  drainChanged(): readonly string[];
}

/**
 * The maximum number of tracked naras: more than any current network has, and few enough for a
 * phone's memory.
 */
export const maxLives = 2_000;

/** A Go nara that restarts, or is upgraded, is back within this time. */
const goRestartMs = 3_600_000;

export function createLives(deps: LivesDeps): Lives {
  const { ledger } = deps;
  const store = createLifeStore(deps, maxLives);
  const { find, recordOf, foldNow, nowMs } = store;
  const { recorder, recordSelfContact } = createEvidenceRecorder(deps, store);
  const reportSelector = createReportSelector(deps, store);

  ledger.onAdd(({ event }) => {
    if (embedsKey(event) || event.kind === "observation" || event.kind === "checkpoint")
      store.scheduleRead(targetOf(event));
  });

  return {
    ...createSummaryAdopter(deps, store),
    ...recorder,
    inputOf(name) {
      const life = recordOf(name);
      const { summary, evidence } = life;
      return { summary, evidence, context: store.contextFor(name, life) };
    },
    witnessedPeriodsOf(name) {
      const { compactedPeriods, summary, evidence } = recordOf(name);
      return joinPeriods(compactedPeriods, witnessedPeriods(summary, evidence));
    },
    trustedEventsAbout: reportSelector.trustedEventsAbout,
    lifeOf: (name) => lifeFrom(foldNow(name)),
    summaryOf: (name) => foldNow(name).summary,
    onlineMinutesOf: (name) => Math.floor(creditedMsOf(find(name)?.folded ?? unknownLife) / 60_000),
    daysKnownOf(name, atS = Number.POSITIVE_INFINITY) {
      const { startMs, lastSeenMs } = find(name)?.folded ?? unknownLife;
      const untilMs = Math.min(lastSeenMs, atS * 1000);
      return startMs > 0 ? Math.max(0, (untilMs - startMs) / 1000 / dayS) : 0;
    },
    lastCheckpointSOf: (name) => recordOf(name).lastCheckpointS,
    has: (name) => find(name) !== undefined,
    hasExpired(name) {
      const cached = find(name)?.folded;
      const nowS = nowMs() / 1000;
      // Fast path: nearly every nara has been seen within a week.
      if (cached === undefined || nowS - cached.lastSeenMs / 1000 <= weekS) return false;
      const life = lifeFrom(foldNow(name));
      // `lastSeenS` ignores events that arrived late, and may even be 0. Consult the ledger too, but
      // not what others do to an absent nara.
      const lastSeenS = ledger
        .about(name)
        .filter(
          ({ kind, emitter }) => emitter === name || (life.lastSeenS === 0 && kind !== "social"),
        )
        .reduce((latestS, { tsNs }) => Math.max(latestS, msOf(tsNs) / 1000), life.lastSeenS);
      return isForgettable({ ...life, lastSeenS }, nowS);
    },
    mayBeGoNara: (name) => recordOf(name).goNaraSinceMs !== undefined,
    runningGoNaras: () =>
      store
        .all()
        .flatMap(([name, { goNaraSinceMs, folded }]) =>
          isRunningGoNara(goNaraSinceMs, folded) ? name : [],
        ),
    implementationOf: (name) => implementationIn(find(name)),
    recordGoStatus: store.recordGoStatus,
    isAmongGoNaras: () =>
      store
        .goNaras()
        .some(({ folded }) => isRunning(folded) || nowMs() - folded.lastSeenMs < goRestartMs),
    names: () => store.all().map(([name]) => name),
    recordHowdyStart: (name, howdyStartMs) => store.addForNextRead(name, { howdyStartMs }),
    forget: store.forget,
    update() {
      store.applyClockSetback();
      recordSelfContact();
      store.refresh(reportSelector.read);
    },
    drainChanged: store.drainChanged,
  };
}

export const foldInput = ({ summary, evidence, context }: LifeInput): FoldedLife =>
  foldLife(summary, evidence, context);

export const lifeFrom = ({
  summary,
  uptimeMs,
}: Pick<FoldedLife, "summary" | "uptimeMs">): Life => ({
  online: summary.online,
  startTimeS: Math.floor(summary.startMs / 1000),
  restarts: summary.restarts,
  lastRestartS: Math.floor(summary.lastRestartMs / 1000),
  lastSeenS: Math.floor(summary.lastSeenMs / 1000),
  totalUptimeS: Math.floor(uptimeMs / 1000),
});

// ── Retention of absent naras (docs/reference/protocol/presence-and-life.md §5, Prune) ─────────

type LastSeenLife = Pick<Life, "online" | "startTimeS" | "lastSeenS">;

const dayS = 86_400;
const weekS = 7 * dayS;

/**
 * Returns whether the reference would have pruned an absent nara: after a day, or after a week if the
 * nara is at least two days old, and never if it is at least 30 days old. A howdy must not introduce
 * such a nara again, and it is retained for less long.
 */
export function isLongGone({ online, startTimeS, lastSeenS }: LastSeenLife, nowS: number): boolean {
  if (online === "ONLINE") return false;
  const ageS = startTimeS > 0 ? nowS - startTimeS : 0;
  return nowS - lastSeenS > (ageS < 2 * dayS ? dayS : weekS) && ageS < 30 * dayS;
}

/**
 * Returns whether a nara's key, life and events may be deleted. They are retained for at least a
 * week, so that a returning nara still has its name and its clout. For a nara that is at least 30
 * days old, they are retained for 90 days. The reference retains such naras forever, but this
 * implementation has a capacity limit.
 */
export const isForgettable = (life: LastSeenLife, nowS: number): boolean =>
  nowS - life.lastSeenS > (isLongGone(life, nowS) ? weekS : 90 * dayS);
