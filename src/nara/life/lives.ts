/**
 * Tracks the life (online state, start time, restarts and uptime) of every known nara, including
 * this one. It collects each nara's evidence and reports (evidence.ts), from which `foldLife`
 * computes all values. See docs/explanation/trust-and-life.md.
 *
 * Three parts write to the entries of life-store.ts: evidence-recorder.ts adds what this nara has
 * seen, report-reader.ts what others have reported, and summary-adopter.ts whole summaries.
 *
 * Who may fill a gap depends on whether this nara has bootstrap peers, which are residents of its
 * server that it trusts by configuration:
 *
 * | | without bootstrap peers | with them, or as one of them |
 * |---|---|---|
 * | reports fill | any gap, whenever they arrive | only the time before the first meeting, for ten minutes |
 * | the start time | can always become earlier | is settled after those ten minutes |
 * | a summary from peers | covers a replaced past (replaced-past.ts), once | replaces the life at any time |
 * | evidence is retained for | a day | ten minutes |
 *
 * A Go nara runs the reference implementation, and sends no heartbeats (go-naras.ts).
 */

import { maxFutureNs } from "../base/limits.ts";
import { msOf } from "../base/nanoseconds.ts";
import { embedsKey, type SyncEvent, targetOf } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/appearance.ts";
import {
  creditedMsOf,
  type Evidence,
  evidenceSpacingMs,
  joinStretches,
  type LifeSummary,
  livenessTtlMs,
  type Stretch,
  unknownLife,
  witnessedStretches,
} from "./evidence.ts";
import { createEvidenceRecorder, type EvidenceRecorder } from "./evidence-recorder.ts";
import { type FoldContext, type FoldedLife, foldLife } from "./fold.ts";
import { isRunningGoNara } from "./go-naras.ts";
import { createLifeStore, type LivesDeps } from "./life-store.ts";
import { createReportReader } from "./report-reader.ts";
import { createSummaryAdopter, type SummaryAdopter } from "./summary-adopter.ts";

/**
 * A life in the protocol's units. Times are Unix seconds, and 0 means unknown or never.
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
  stretchesOf(name: string): readonly Stretch[];
  /**
   * Returns a nara's credited uptime (`creditedMsOf`) in whole minutes, as of the last change to its
   * life. This reads a cached value, so it is much faster than `lifeOf`.
   */
  onlineMinutesOf(name: string): number;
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
   * report from it has arrived. That is also true of an unknown nara, and of most in their first 35 s.
   */
  mayBeGoNara(name: string): boolean;
  /**
   * Returns the presumed Go naras that are not known to be absent. A nara is listed only after a
   * minute of uptime, because by then any other nara would have sent a heartbeat.
   */
  runningGoNaras(): readonly string[];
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

export function createLives(deps: LivesDeps): Lives {
  const { clock, ledger } = deps;
  const store = createLifeStore(deps, maxLives);
  const { tracked, changed, dirty, entryOf, contextFor, foldNow, refold } = store;
  const { witnessOwnRun, ...recorder } = createEvidenceRecorder(deps, store);
  const reportReader = createReportReader(deps, store);

  const inputOf = (name: string): LifeInput => {
    const entry = entryOf(name);
    return { summary: entry.summary, evidence: entry.evidence, context: contextFor(name, entry) };
  };

  ledger.onAdd(({ event }) => {
    const name = targetOf(event);
    const isAboutLife =
      embedsKey(event) || event.kind === "observation" || event.kind === "checkpoint";
    if (isAboutLife && tracked.get(name) !== undefined) dirty.add(name);
  });

  /** After a fast clock has been corrected, its times would outrank all new evidence. */
  const applyClockSetback = (): void => {
    const setback = deps.offlineTracker.takeSetback();
    if (setback === undefined) return;
    for (const [name, entry] of [...tracked.entries()]) {
      store.moveBack(name, entry, setback);
      dirty.add(name);
    }
    ledger.removeReplaceableAfter(clock.nowNs() + maxFutureNs);
  };

  return {
    ...createSummaryAdopter(deps, store),
    recordEvent(event) {
      applyClockSetback();
      recorder.recordEvent(event);
    },
    recordContact(name, atMs) {
      applyClockSetback();
      recorder.recordContact(name, atMs);
    },
    inputOf,
    stretchesOf(name) {
      const { pastStretches, summary, evidence } = entryOf(name);
      return joinStretches(pastStretches, witnessedStretches(summary, evidence));
    },
    trustedEventsAbout: reportReader.trustedEventsAbout,
    lifeOf: (name) => lifeFrom(foldNow(name, entryOf(name))),
    summaryOf: (name) => foldNow(name, entryOf(name)).summary,
    onlineMinutesOf: (name) =>
      Math.floor(creditedMsOf(tracked.get(name)?.folded ?? unknownLife) / 60_000),
    lastCheckpointSOf: (name) => entryOf(name).lastCheckpointS,
    has: (name) => tracked.get(name) !== undefined,
    hasExpired(name) {
      const entry = tracked.get(name);
      const nowS = msOf(clock.nowNs()) / 1000;
      // The cached fold rules out nearly every nara.
      if (entry === undefined || nowS - entry.folded.lastSeenMs / 1000 <= weekS) return false;
      const life = lifeFrom(foldNow(name, entry));
      // A life ignores backdated events, so a nara that is known only from history was never seen.
      const lastSeenS = ledger
        .about(name)
        .filter(({ emitter }) => emitter === name || life.lastSeenS === 0)
        .reduce((latestS, { tsNs }) => Math.max(latestS, msOf(tsNs) / 1000), life.lastSeenS);
      return isForgettable({ ...life, lastSeenS }, nowS);
    },
    mayBeGoNara: (name) => entryOf(name).goNaraSinceMs !== undefined,
    runningGoNaras: () =>
      [...tracked.entries()].flatMap(([name, { goNaraSinceMs, folded }]) =>
        isRunningGoNara(goNaraSinceMs, folded) ? name : [],
      ),
    names: () => Array.from(tracked.entries(), ([name]) => name),
    recordHowdyStart(name, startMs) {
      const entry = tracked.get(name);
      if (entry === undefined) return;
      entry.howdyStartMs = startMs;
      dirty.add(name);
    },
    forget(name) {
      if (tracked.get(name) === undefined) return;
      tracked.delete(name);
      changed.add(name);
    },
    update() {
      applyClockSetback();
      const atMs = store.nowMs();
      witnessOwnRun();
      for (const [name, entry] of tracked.entries()) {
        if (dirty.has(name)) {
          reportReader.read(name, entry);
          refold(name, entry);
        }
        if (Math.abs(atMs - entry.compactedAtMs) >= evidenceSpacingMs)
          store.compactIfDue(name, entry);
        const { online, lastSeenMs } = entry.folded;
        const isSilent =
          (online === "ONLINE" || online === undefined) && atMs - lastSeenMs > livenessTtlMs;
        if (isSilent) refold(name, entry);
      }
      dirty.clear();
    },
    drainChanged() {
      const names = [...changed];
      changed.clear();
      return names;
    },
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
 * Returns whether a nara has been absent for too long to remain a neighbour. The limit is a day, or
 * a week if the nara is at least two days old. There is no limit if it is at least 30 days old.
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
