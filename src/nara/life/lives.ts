/**
 * Tracks the life (online state, start time, restarts and uptime) of every known nara, including
 * this one. It collects each nara's evidence and reports (evidence.ts), from which `foldLife`
 * computes all values. See docs/explanation/trust-and-life.md.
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

import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { createTieredStore, isTrustedTier, type TierOf } from "../base/tiers.ts";
import { isReconnect, retainedRuns } from "../events/presence.ts";
import { embedsKey, type SyncEvent, type SyncEventOf, targetOf } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/appearance.ts";
import type { Ledger } from "../ledger/ledger.ts";
import {
  creditedMsOf,
  type Evidence,
  evidenceSpacingMs,
  firstSeenIn,
  isLivenessEvidence,
  joinStretches,
  type LifeReport,
  type LifeSummary,
  type LivenessEvidence,
  livenessTtlMs,
  type Stretch,
  unknownLife,
  withEvidence,
  withoutEarlyContacts,
  withoutRoutineBefore,
  witnessedStretches,
} from "./evidence.ts";
import {
  type FoldContext,
  type FoldedLife,
  foldLife,
  foldPrefix,
  isAbsent,
  type Uncertainty,
} from "./fold.ts";
import { firstHeartbeatWithinMs, isHeartbeatEvent, isRunningGoNara } from "./go-naras.ts";
import {
  earliest,
  isRefuted,
  isSignedBySubject,
  type StartClaims,
  startClaimsIn,
  toLifeReports,
  toStatusChange,
} from "./life-reports.ts";
import { isWithin, type OfflineTracker } from "./offline-tracker.ts";
import { byTime, mergeLifeReports, replacedUntilMs, rewindSummary } from "./replaced-past.ts";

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

export interface Lives {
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
   * Records a verified event. A recent event counts as liveness evidence for its author. An old
   * hey_there or chau makes its author known, and is at most a report.
   */
  recordEvent(event: SyncEvent): void;
  /**
   * Records a contact with a nara at `atMs` (Unix milliseconds). Ignores contacts older than five
   * minutes, and those that may have waited in a buffer while this nara was suspended.
   */
  recordContact(name: string, atMs: number): void;
  /**
   * Adopts a summary from the bootstrap peers, unless the local summary already covers a later
   * time.
   */
  adoptFromBootstrapPeers(name: string, summary: LifeSummary): void;
  /**
   * Returns whether this nara needs a summary from equal peers, because the ledgers have replaced
   * part of a nara's past. That is so for at most ten minutes after meeting the nara.
   */
  needsSummary(name: string): boolean;
  /**
   * Adopts a plausible summary from equal peers for the time before this nara's own evidence. Does
   * nothing unless `needsSummary` is true and the summary covers the replaced past.
   */
  adoptFromEqualPeers(name: string, summary: LifeSummary): void;
  /**
   * Records a nara's start time according to howdys, in Unix milliseconds. It is used only if no
   * report has a start time.
   */
  recordHowdyStart(name: string, startMs: number): void;
  /**
   * Restores a persisted life. Call this before any evidence about that nara arrives.
   *
   * @param stoppedByMs A time by which the nara is known to have stopped, in Unix milliseconds. If
   *   given, its next hey_there counts as a restart.
   */
  restore(name: string, summary: LifeSummary, stoppedByMs?: number): void;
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

export interface LivesDeps {
  /** The name of this nara. */
  readonly me: string;
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: Pick<Ledger, "about" | "isTrusted" | "onAdd" | "targeting" | "trustOf">;
  readonly offlineTracker: OfflineTracker;
  readonly tierOf: TierOf;
  /**
   * Returns whether this nara reconstructs missed periods from reports, instead of relying on
   * bootstrap peers (see `BootstrapPolicy` in trust/trust.ts).
   */
  reconstructsLives(): boolean;
  /**
   * Returns whether this nara can fetch reports. If it can, and no report has a peer's start time,
   * that peer must be new.
   */
  canFetchReports(): boolean;
  /** Returns how long the named nara may be silent before it times out. */
  timeoutMsFor(name: string): number;
}

interface TrackedLife {
  /** The life before the first item of `evidence`. */
  summary: LifeSummary;
  /** The uncertainty of the summary's uptime. It is neither stored nor sent. */
  summaryUncertainty?: Uncertainty;
  /** Oldest first. */
  evidence: readonly Evidence[];
  /** The reports about the time after the summary, oldest first. */
  reports: readonly LifeReport[];
  /** The latest greetings of a presumed Go nara that came too late to be evidence, oldest first. */
  goGreetings: readonly LifeReport[];
  /** The latest witnessed stretches whose evidence has been folded into the summary. */
  pastStretches: readonly Stretch[];
  /** The end of the replaced past when the reports were last read, or 0 if there is none. */
  replacedUntilMs: number;
  /** The cached result of the latest fold. */
  folded: LifeSummary;
  /**
   * Memoizes the fold up to the last evidence, which saves `lifeOf` most of its work. It is valid
   * only for the offline intervals with which it was computed.
   */
  atLastEvidence?:
    | { readonly folded: FoldedLife; readonly offlineIntervals: FoldContext["offlineIntervals"] }
    | undefined;
  /** When this nara first met the other, in Unix milliseconds. */
  readonly metAtMs: number;
  /** The start time according to howdys, or 0 if unknown. */
  howdyStartMs: number;
  /** The start time according to all sources but the summary, or 0 if unknown. */
  reportedStartMs: number;
  lastCheckpointS: number;
  compactedAtMs: number;
  reportedAbsencesMs: readonly number[];
  /** Since when the nara has been presumed a Go nara. Undefined once it is known to be ours. */
  goNaraSinceMs: number | undefined;
}

/**
 * The maximum number of tracked naras: more than any current network has, and few enough for a
 * phone's memory.
 */
export const maxLives = 2_000;
/**
 * After this time, no more evidence arrives about a moment, and a nara's start time is settled: if
 * nobody has reported one, it is presumed to be the first evidence.
 */
export const settleMs = 600_000;
/** How long reports can still fill a gap, without bootstrap peers. */
export const retentionMs = 86_400_000;
/** For this long after an offline interval, a message may still date from before it. */
const bufferedMs = 1000;
/** Bounds the evidence of a flapping nara. The excess is folded into the summary early. */
const maxEvidence = 64;

export function createLives(deps: LivesDeps): Lives {
  const { me, clock, ledger, offlineTracker, timeoutMsFor } = deps;
  const changed = new Set<string>();
  const tracked = createTieredStore<TrackedLife>({
    max: maxLives,
    tierOf: (name) => (name === me ? "bootstrap" : deps.tierOf(name)),
    onlineMsOf: ({ folded }) => creditedMsOf(folded),
    onEvicted: (name) => changed.add(name),
  });
  /**
   * The naras that the next `update` must re-evaluate. A nara is added when a report about it
   * arrives, or when it reappears after a long silence.
   */
  const dirty = new Set<string>();
  const nowMs = (): number => msOf(clock.nowNs());
  const isRecent = (atMs: number): boolean => nowMs() - atMs <= livenessTtlMs;
  const contextFor = (name: string, entry: TrackedLife): FoldContext => ({
    nowMs: nowMs(),
    offlineIntervals: offlineTracker.intervals(),
    timeoutMs: timeoutMsFor(name),
    summaryUncertainty: entry.summaryUncertainty,
    metAtMs: entry.metAtMs,
    reports: entry.reports,
    reportedStartMs: entry.reportedStartMs,
    reportedAbsencesMs: entry.reportedAbsencesMs,
    // The naras of a village depend on its server, whereas Go naras and equal peers keep running
    // through an outage of this nara. If this nara has a gap in its own life, it was suspended.
    presumedOnlineSinceMs: deps.reconstructsLives() && name !== me ? 0 : entry.goNaraSinceMs,
    isGoNara: entry.goNaraSinceMs !== undefined,
  });

  /** Returns a nara's entry, or a new entry that is not stored until `refold` is called. */
  const entryOf = (name: string): TrackedLife =>
    tracked.get(name) ?? {
      summary: unknownLife,
      evidence: [],
      reports: [],
      goGreetings: [],
      pastStretches: [],
      replacedUntilMs: 0,
      folded: unknownLife,
      metAtMs: nowMs(),
      howdyStartMs: 0,
      reportedStartMs: 0,
      lastCheckpointS: 0,
      compactedAtMs: nowMs(),
      reportedAbsencesMs: [],
      goNaraSinceMs: name === me ? undefined : nowMs(),
    };

  const foldNow = (name: string, entry: TrackedLife): FoldedLife => {
    const context = contextFor(name, entry);
    const { offlineIntervals } = context;
    if (entry.atLastEvidence?.offlineIntervals !== offlineIntervals) {
      // Pass 0 as the current time, so that nothing is applied after the last evidence.
      const folded = foldLife(entry.summary, entry.evidence, { ...context, nowMs: 0 });
      entry.atLastEvidence = { folded, offlineIntervals };
    }
    const { summary, uncertainty } = entry.atLastEvidence.folded;
    return foldLife(summary, [], { ...context, summaryUncertainty: uncertainty });
  };

  /** Recomputes and stores an entry. Call this after every change to its summary or evidence. */
  const refold = (name: string, entry: TrackedLife): void => {
    const before = entry.folded;
    entry.atLastEvidence = undefined;
    entry.folded = foldNow(name, entry).summary;
    if (tracked.get(name) === entry && isSame(before, entry.folded)) return;
    tracked.set(name, entry);
    changed.add(name);
  };

  /** Folds the evidence and the reports from before `beforeMs` into the summary. */
  const compact = (name: string, entry: TrackedLife, beforeMs: number): void => {
    const { summary, evidence } = entry;
    const old = evidence.filter(({ atMs }) => atMs < beforeMs);
    const folded = foldPrefix(summary, evidence, contextFor(name, entry), beforeMs);
    const stretches = joinStretches(entry.pastStretches, witnessedStretches(summary, old));
    entry.pastStretches = stretches.slice(-retainedRuns);
    [entry.summary, entry.summaryUncertainty] = [folded.summary, folded.uncertainty];
    entry.evidence = evidence.slice(old.length);
    entry.goGreetings = entry.goGreetings.filter(({ atMs }) => atMs > entry.summary.lastSeenMs);
    entry.reports = entry.reports.filter(({ atMs }) => atMs > entry.summary.lastSeenMs);
  };

  /** Settles the start time, and keeps the evidence short. Does nothing in the first ten minutes. */
  const compactIfDue = (name: string, entry: TrackedLife): void => {
    const atMs = nowMs();
    entry.compactedAtMs = atMs;
    if (atMs - entry.metAtMs < settleMs) return;
    const { summary, evidence, reports } = entry;
    // A nara that cannot fetch reports knows nothing about the age of a Go nara.
    const mayPresume = deps.canFetchReports() || entry.goNaraSinceMs === undefined;
    const presumedMs = mayPresume ? firstSeenIn(summary, evidence) : 0;
    const startMs = summary.startMs || entry.folded.startMs || presumedMs;
    if (startMs !== summary.startMs) entry.summary = { ...summary, startMs };
    entry.evidence = withoutRoutineBefore(evidence, atMs - settleMs);
    const beforeMs = atMs - (deps.reconstructsLives() ? retentionMs : settleMs);
    const oldestMs = Math.min(evidence[0]?.atMs ?? atMs, reports[0]?.atMs ?? atMs);
    if (Math.max(oldestMs, entry.metAtMs) < beforeMs) compact(name, entry, beforeMs);
    if (entry.summary !== summary || entry.evidence.length < evidence.length) refold(name, entry);
  };

  /**
   * Adds liveness evidence about a nara, unless it is a duplicate or the summary already
   * covers its time.
   *
   * @param dated The evidence with its original timestamp. The author's clock may be ahead.
   * @param isHeartbeat A heartbeat refutes a last will even if it is dated earlier.
   */
  const addEvidence = (
    name: string,
    dated: Omit<LivenessEvidence, "timeoutMs">,
    isHeartbeat = false,
  ): void => {
    const { kind, id, atMs: datedMs } = dated;
    const entry = entryOf(name);
    const liveness = entry.evidence.filter(isLivenessEvidence);
    // If the author's clock is ahead, shift all its events by the same amount, so that they keep
    // their order. Chaus are not used to measure the skew, because a last will (a chau that the
    // server publishes on a nara's behalf) is deliberately dated in the future.
    const skewsMs = liveness.map((item) => (item.kind === "chau" ? 0 : (item.aheadMs ?? 0)));
    const clockAheadMs = id === undefined ? 0 : Math.max(0, ...skewsMs);
    const atMs = Math.min(datedMs - clockAheadMs, nowMs());
    const isKnown = id !== undefined && liveness.some((item) => item.id === id);
    if (isKnown || atMs <= entry.summary.lastSeenMs) return;
    // The shift is only an estimate, so it must not move an event past its author's chau.
    const chau = liveness.findLast((item) => item.kind === "chau" && item.atMs <= atMs);
    const predatesChau = chau !== undefined && datedMs <= chau.atMs + (chau.aheadMs ?? 0);
    if (predatesChau && kind === "event" && !isHeartbeat) return;
    if (liveness.length === 0 || atMs - entry.folded.lastSeenMs > livenessTtlMs) dirty.add(name);
    const item = { ...dated, atMs, timeoutMs: timeoutMsFor(name) };
    const aheadMs = datedMs - (kind === "chau" ? atMs : nowMs());
    entry.evidence = withEvidence(entry.evidence, aheadMs > 0 ? { ...item, aheadMs } : item);
    // A Go nara's hey_there may be a mere reconnect.
    if (entry.goNaraSinceMs === undefined) entry.evidence = withoutEarlyContacts(entry.evidence);
    const surplus = entry.evidence.at(-maxEvidence);
    if (surplus !== undefined) compact(name, entry, surplus.atMs + 1);
    const wasEvident = isEvidentGoNara(entry);
    refold(name, entry);
    if (!wasEvident && isEvidentGoNara(entry)) dirty.add(name);
  };

  /** Makes the author of an old greeting known, and notes a Go nara's before the ledger replaces it. */
  const recordOldGreeting = (event: SyncEvent): void => {
    const { emitter: name, tsNs } = event;
    const entry = entryOf(name);
    if (tracked.get(name) === undefined) refold(name, entry);
    if (entry.goNaraSinceMs === undefined || msOf(tsNs) <= entry.summary.lastSeenMs) return;
    if (entry.goGreetings.some(({ id }) => id === event.id)) return;
    const added = toLifeReports([event], { name, firstSeenMs: 0, believesHeyThere: () => true });
    entry.goGreetings = [...entry.goGreetings, ...added].sort(byTime).slice(-maxEvidence);
    dirty.add(name);
  };

  /** Records the agreed uptime of a recent checkpoint. An older one is a report. */
  const recordCheckpoint = (event: SyncEventOf<"checkpoint">): void => {
    const { subject, as_of_time, observation } = event.payload;
    const atMs = Number(as_of_time) * 1000;
    const entry = tracked.get(subject);
    if (entry === undefined) return;
    entry.lastCheckpointS = Math.max(entry.lastCheckpointS, Number(as_of_time));
    if (!isSignedBySubject(event) || !isRecent(atMs)) return;
    const agreedUptimeMs = Number(observation.total_uptime) * 1000;
    addEvidence(subject, { kind: "contact", atMs, id: event.id, agreedUptimeMs });
  };

  /** Records that a known nara is not a Go nara. */
  const recordAsOurs = (name: string): void => {
    const entry = tracked.get(name);
    if (entry?.goNaraSinceMs === undefined) return;
    entry.goNaraSinceMs = undefined;
    entry.goGreetings = [];
    dirty.add(name);
    refold(name, entry);
  };

  const wasOfflineAt = (atMs: number): boolean =>
    offlineTracker.intervals().some((interval) => isWithin(interval, atMs));

  /**
   * Returns whether this nara is a bootstrap peer, and was offline at the time of a Go nara's
   * event. Go naras start and stop even while the plaza is down. The hey_theres and chaus from that
   * time therefore count as evidence, however old they are.
   */
  const wasMissedAsBootstrapPeer = (name: string, atMs: number): boolean =>
    deps.tierOf(me) === "bootstrap" &&
    atMs >= (entryOf(name).goNaraSinceMs ?? Infinity) &&
    wasOfflineAt(atMs);

  const trustedEventsAbout = (name: string): readonly SyncEvent[] =>
    ledger
      .about(name)
      .filter((event) =>
        event.kind === "observation"
          ? event.payload.subject === name && ledger.isTrusted(event.id)
          : event.kind === "checkpoint"
            ? ledger.trustOf(event.id)?.proof === "proven"
            : event.emitter === name || ledger.isTrusted(event.id),
      );

  /** Reads the reports about a nara from the ledger, as far as they may still change its life. */
  const readReports = (name: string, entry: TrackedLife): void => {
    const { summary, evidence, metAtMs } = entry;
    const isStandalone = deps.reconstructsLives();
    const hasSummary = summary.lastSeenMs > 0 || !evidence.every(isLivenessEvidence);
    if (!isStandalone && (hasSummary || nowMs() - metAtMs >= settleMs)) return;
    const events = trustedEventsAbout(name);
    const firstSeenMs = summary.lastSeenMs > 0 ? 0 : (evidence[0]?.atMs ?? nowMs());
    // A nara could backdate a hey_there to gain uptime, and with it trust. So unless it is trusted, its
    // hey_there counts only in an offline interval since the first meeting.
    const believesHeyThere = (atMs: number): boolean =>
      name === me ||
      (isStandalone &&
        (isTrustedTier(deps.tierOf(name)) || (atMs > firstSeenMs && wasOfflineAt(atMs))));
    // An event that is evidence must not count again, under the date of a clock that is ahead.
    const seenIds = new Set(evidence.filter(isLivenessEvidence).map(({ id }) => id));
    const isOurs = entry.goNaraSinceMs === undefined;
    entry.replacedUntilMs = replacedUntilMs(events);
    const inLedger = toLifeReports(events, { name, firstSeenMs, isOurs, believesHeyThere });
    const isUsable = ({ id, atMs }: LifeReport): boolean =>
      !seenIds.has(id) && atMs > summary.lastSeenMs && (isStandalone || atMs < firstSeenMs);
    const greetings = replacedGreetings(entry, events).filter(
      ({ type, atMs }) => type === "chau" || believesHeyThere(atMs),
    );
    entry.reports = mergeLifeReports(entry.reports, [...inLedger, ...greetings], {
      untilMs: greetings.length > 0 ? 0 : entry.replacedUntilMs,
      maxOwnWords: evidence.length > 0 ? maxEvidence : 2,
      isUsable,
    });
    for (const { type, atMs } of entry.reports)
      if (type === "checkpoint")
        entry.lastCheckpointS = Math.max(entry.lastCheckpointS, Math.floor(atMs / 1000));
    readStart(entry, startClaimsIn(name, events), firstSeenMs);
  };

  const readStart = (entry: TrackedLife, claims: StartClaims, firstSeenMs: number): void => {
    const { summary, metAtMs } = entry;
    const isStandalone = deps.reconstructsLives();
    const heyThereMs = isStandalone ? claims.heyThereMs : 0;
    const agreedMs = claims.agreedMs || entry.howdyStartMs;
    if (!isStandalone || entry.goNaraSinceMs !== undefined) {
      // A vote on a Go nara needs the start time on which Go naras agree, even if it is too late.
      entry.reportedStartMs = agreedMs || (heyThereMs <= metAtMs ? heyThereMs : 0);
      return;
    }
    // Whoever has seen a nara first knows best when it started. But one observer alone cannot
    // outvote the others about a time at which neither it nor this nara was known to exist.
    const ownTimeMs = offlineTracker.intervals()[0]?.toMs ?? nowMs();
    const plausible = claims.sightings.filter(
      ({ observer, atMs }) => atMs >= earliest([ownTimeMs, entryOf(observer).folded.startMs]),
    );
    const claimedMs = earliest([
      summary.startMs > 0 ? claims.firstHandMs : agreedMs,
      heyThereMs,
      ...plausible.map(({ atMs }) => atMs),
    ]);
    if (claimedMs === 0) return;
    entry.reportedStartMs = earliest([claimedMs, firstSeenMs]);
    if (entry.reportedStartMs < summary.startMs)
      entry.summary = { ...summary, startMs: entry.reportedStartMs };
  };

  /** Returns when anybody has reported a nara as absent, unless a trusted report refutes that. */
  const absencesOf = (name: string, { reports }: TrackedLife): readonly number[] =>
    [
      ...ledger.targeting("observation", name).flatMap((event) => toStatusChange(event) ?? []),
      ...reports,
    ]
      .filter((report) => isAbsent(report) && !isRefuted(report, reports))
      .map(({ atMs }) => atMs)
      .sort((a, b) => a - b);

  /** Without bootstrap peers, a nara is a witness of its own run, even while it is disconnected. */
  const witnessOwnRun = (): void => {
    const last = tracked.get(me)?.evidence.at(-1);
    if (last === undefined || last.kind === "chau" || !deps.reconstructsLives()) return;
    if (nowMs() - last.atMs >= evidenceSpacingMs)
      addEvidence(me, { kind: "contact", atMs: nowMs() });
  };

  const inputOf = (name: string): LifeInput => {
    const entry = entryOf(name);
    return { summary: entry.summary, evidence: entry.evidence, context: contextFor(name, entry) };
  };

  const needsSummary = (name: string): boolean => {
    const { summary, replacedUntilMs, metAtMs } = entryOf(name);
    const isUncovered =
      summary.lastSeenMs === 0 && replacedUntilMs > 0 && replacedUntilMs < metAtMs;
    return isUncovered && nowMs() - metAtMs < settleMs && deps.reconstructsLives();
  };

  ledger.onAdd(({ event }) => {
    const name = targetOf(event);
    const isAboutLife =
      embedsKey(event) || event.kind === "observation" || event.kind === "checkpoint";
    if (isAboutLife && tracked.get(name) !== undefined) dirty.add(name);
  });

  return {
    inputOf,
    needsSummary,
    stretchesOf(name) {
      const { pastStretches, summary, evidence } = entryOf(name);
      return joinStretches(pastStretches, witnessedStretches(summary, evidence));
    },
    trustedEventsAbout,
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
    recordEvent(event) {
      const { kind, emitter: name, id, tsNs } = event;
      // An observation does not show that its author is online now, because it is dated at the time
      // of the reported change. But it has an author only if it is signed, which no Go nara's is.
      if (kind === "observation") return recordAsOurs(name);
      if (kind === "checkpoint") return recordCheckpoint(event);
      const atMs = msOf(tsNs);
      if (isRecent(atMs) || (embedsKey(event) && wasMissedAsBootstrapPeer(name, atMs))) {
        const isBoundary = kind === "chau" || (kind === "hey-there" && !isReconnect(tsNs));
        addEvidence(name, { kind: isBoundary ? kind : "event", atMs, id }, isHeartbeatEvent(event));
      } else if (embedsKey(event)) recordOldGreeting(event);
      if (isHeartbeatEvent(event)) recordAsOurs(name);
    },
    recordContact(name, atMs) {
      const mayBeBuffered =
        offlineTracker.wasOfflineWithin(bufferedMs) &&
        offlineTracker.lastInterval().toMs !== undefined;
      if (isRecent(atMs) && !mayBeBuffered) addEvidence(name, { kind: "contact", atMs });
    },
    adoptFromBootstrapPeers(name, summary) {
      const entry = entryOf(name);
      const atMs = summary.lastSeenMs;
      if (atMs < entry.summary.lastSeenMs || atMs > nowMs() + evidenceSpacingMs) return;
      // A contact has no timestamp, so it may be a replay. Discard contacts if the bootstrap peers
      // say that the nara is absent.
      const liveness = entry.evidence
        .filter(isLivenessEvidence)
        .filter(({ kind }) => kind !== "contact" || !isAbsent(summary));
      entry.reports = [];
      entry.evidence = [
        ...liveness.filter((item) => item.atMs <= atMs),
        { kind: "bootstrapPeers", atMs, summary },
        ...liveness.filter((item) => item.atMs > atMs),
      ];
      refold(name, entry);
    },
    adoptFromEqualPeers(name, offered) {
      const entry = entryOf(name);
      if (!needsSummary(name) || offered.lastSeenMs < entry.replacedUntilMs) return;
      const summary = rewindSummary(offered, entry.evidence, contextFor(name, entry));
      entry.summary = { ...summary, startMs: entry.folded.startMs };
      entry.summaryUncertainty = assumedUncertaintyOf(entry.summary);
      entry.evidence = entry.evidence.filter(({ atMs }) => atMs >= summary.lastSeenMs);
      entry.reports = entry.reports.filter(({ atMs }) => atMs > summary.lastSeenMs);
      refold(name, entry);
      changed.add(name);
    },
    recordHowdyStart(name, startMs) {
      const entry = tracked.get(name);
      if (entry === undefined) return;
      entry.howdyStartMs = startMs;
      dirty.add(name);
    },
    restore(name, summary, stoppedByMs) {
      const isStopping =
        stoppedByMs !== undefined && summary.lastSeenMs > 0 && summary.online !== "OFFLINE";
      // Record the stop as a synthetic chau. It is dated no later than the end of the grace period,
      // which is when other observers end the run after a crash.
      const atMs = Math.min(stoppedByMs ?? 0, summary.lastSeenMs + livenessTtlMs + 1);
      // Do not fold yet, because the timeout depends on mesh addresses that are still unknown.
      tracked.set(name, {
        ...entryOf(name),
        summary,
        summaryUncertainty: assumedUncertaintyOf(summary),
        evidence: isStopping ? [{ kind: "chau", atMs, timeoutMs: livenessTtlMs }] : [],
        folded: summary,
        atLastEvidence: undefined,
        goNaraSinceMs: name === me || stoppedByMs !== undefined ? undefined : summary.lastSeenMs,
      });
      changed.add(name);
    },
    forget(name) {
      if (tracked.get(name) === undefined) return;
      tracked.delete(name);
      changed.add(name);
    },
    update() {
      const atMs = nowMs();
      witnessOwnRun();
      for (const [name, entry] of tracked.entries()) {
        if (dirty.has(name)) {
          readReports(name, entry);
          entry.reportedAbsencesMs = absencesOf(name, entry);
          refold(name, entry);
        }
        if (Math.abs(atMs - entry.compactedAtMs) >= evidenceSpacingMs) compactIfDue(name, entry);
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

/** Returns whether a nara has been seen for too long without a heartbeat to be one of ours. */
const isEvidentGoNara = ({ goNaraSinceMs = Infinity, folded }: TrackedLife): boolean =>
  folded.lastSeenMs - goNaraSinceMs >= firstHeartbeatWithinMs;

/**
 * Returns the fetched greetings of a Go nara that the ledger's `events` lack. Go naras serve no
 * summaries, but replace nothing either, so these greetings complete the past.
 */
function replacedGreetings(entry: TrackedLife, events: readonly SyncEvent[]): LifeReport[] {
  if (!isEvidentGoNara(entry)) return [];
  const ids = new Set(events.filter(embedsKey).map(({ id }) => id));
  return entry.goGreetings.filter(({ id }) => !ids.has(id));
}

/** Uncertainty is neither stored nor sent, but observers may differ by a grace period after a gap. */
function assumedUncertaintyOf({ startMs, lastSeenMs, uptimeMs }: LifeSummary): Uncertainty {
  const downtimeMs = Math.max(0, lastSeenMs - startMs - uptimeMs);
  return { presumedMs: 0, unknownMs: Math.min(downtimeMs, livenessTtlMs), witnessedMs: 0 };
}

const isSame = (a: LifeSummary, b: LifeSummary): boolean =>
  a.online === b.online &&
  a.lastSeenMs === b.lastSeenMs &&
  a.startMs === b.startMs &&
  a.restarts === b.restarts &&
  a.lastRestartMs === b.lastRestartMs;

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
