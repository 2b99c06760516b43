/**
 * Tracks the life (online state, start time, restarts and uptime) of every known nara, including
 * this one. Each nara has a summary (a snapshot of its life at an earlier time) and a buffer of
 * recent evidence, and all values are computed from these by `foldLife`. See
 * docs/explanation/trust-and-life.md.
 *
 * Terms:
 * - Liveness evidence is an event that a nara signed in the last five minutes, or a contact: a
 *   message without a timestamp, such as a ping response.
 * - Reports are observations and checkpoints about a nara.
 * - Bootstrap peers are residents of this nara's server, which it trusts by configuration.
 * - A Go nara runs the reference implementation, and sends no heartbeats (go-naras.ts).
 *
 * Invariants:
 * - Evidence is folded into the summary before it leaves the buffer.
 * - Reports can supply a nara's past only for ten minutes after the first meeting. Without
 *   bootstrap peers, they can also fill an offline interval, for ten minutes after its end.
 * - A summary from the bootstrap peers can correct a life at any time.
 */

import { msOf } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import { createTieredStore, type TierOf } from "../base/tiers.ts";
import { embedsKey, type SyncEvent, type SyncEventOf, targetOf } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/appearance.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { withAdoptedReports } from "./adopt-reports.ts";
import {
  type Evidence,
  type FoldContext,
  type FoldedLife,
  foldLife,
  isAbsent,
  isLivenessEvidence,
  isWithin,
  type LifeSummary,
  type LivenessEvidence,
  livenessTtlMs,
  unknownLife,
} from "./fold.ts";
import {
  isHeartbeatEvent,
  isRunningGoNara,
  outlivesOurOutages,
  uptimeAfterGoCheckpoint,
} from "./go-naras.ts";
import type { OfflineTracker } from "./offline-tracker.ts";
import { absencesIn } from "./reports.ts";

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
  /**
   * Returns a nara's uptime in whole minutes, as of the last change to its life. This reads a
   * cached value, so it is much faster than `lifeOf`.
   */
  onlineMinutesOf(name: string): number;
  has(name: string): boolean;
  /**
   * Returns whether a nara is presumed to be a Go nara, because no heartbeat from it has arrived so
   * far. The result is also true for an unknown nara, and for any nara in its first 35 s.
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
   * hey_there or chau only makes its author known.
   */
  recordEvent(event: SyncEvent): void;
  /**
   * Records a contact with a nara at `atMs` (Unix milliseconds). Ignores contacts older than five
   * minutes.
   */
  recordContact(name: string, atMs: number): void;
  /**
   * Adopts a summary from the bootstrap peers, unless the local summary already covers a later
   * time.
   */
  adoptFromBootstrapPeers(name: string, summary: LifeSummary): void;
  /**
   * Records a nara's start time according to howdys, in Unix milliseconds. It is used only while
   * reports can still be adopted, and only if no report has a start time.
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
   * Adopts new reports, detects timeouts, and folds old evidence into the summaries. Call this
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
  /** The buffered evidence, oldest first. */
  evidence: readonly Evidence[];
  /** The cached result of the latest fold. */
  folded: LifeSummary;
  /**
   * Memoizes the fold up to the last evidence, which saves `lifeOf` most of its work. It is valid
   * only for the offline intervals with which it was computed.
   */
  atLastEvidence?:
    | { readonly summary: LifeSummary; readonly offlineIntervals: FoldContext["offlineIntervals"] }
    | undefined;
  /** When this nara first met the other, in Unix milliseconds. */
  readonly metAtMs: number;
  /** The start time according to howdys, or 0 if unknown. */
  howdyStartMs: number;
  reportedAbsencesMs: readonly number[];
  /** Since when the nara has been presumed a Go nara. Undefined once it has sent a heartbeat. */
  goNaraSinceMs: number | undefined;
}

/**
 * The maximum number of tracked naras: more than any current network has, and few enough for a
 * phone's memory.
 */
export const maxLives = 2_000;
/**
 * How long evidence stays in the buffer. Until it is folded into the summary, late evidence and
 * reports can still change its effect.
 */
const evidenceBufferMs = 600_000;
/** Bounds the buffer of a flapping nara. Excess evidence is folded into the summary early. */
const maxEvidence = 40;
/** Routine evidence is thinned out to about one item per interval of this length. */
const evidenceSpacingMs = 60_000;

export function createLives(deps: LivesDeps): Lives {
  const { me, clock, ledger, offlineTracker, timeoutMsFor } = deps;
  const changed = new Set<string>();
  const tracked = createTieredStore<TrackedLife>({
    max: maxLives,
    tierOf: (name) => (name === me ? "bootstrap" : deps.tierOf(name)),
    onlineMsOf: ({ folded }) => folded.uptimeMs,
    onEvicted: (name) => changed.add(name),
  });
  /**
   * The naras that the next `update` must re-evaluate. A nara is added when a report about it
   * arrives, or when it reappears after a long silence.
   */
  const dirty = new Set<string>();
  const nowMs = (): number => msOf(clock.nowNs());
  const isRecent = (atMs: number): boolean => nowMs() - atMs <= livenessTtlMs;
  const contextFor = (name: string, entry: TrackedLife, atMs = nowMs()): FoldContext => ({
    nowMs: atMs,
    offlineIntervals: offlineTracker.intervals(),
    timeoutMs: timeoutMsFor(name),
    reportedAbsencesMs: entry.reportedAbsencesMs,
    goNaraSinceMs: entry.goNaraSinceMs,
  });

  /** Returns a nara's entry, or a new entry that is not stored until `refold` is called. */
  const entryOf = (name: string): TrackedLife =>
    tracked.get(name) ?? {
      summary: unknownLife,
      evidence: [],
      folded: unknownLife,
      metAtMs: nowMs(),
      howdyStartMs: 0,
      reportedAbsencesMs: [],
      goNaraSinceMs: name === me ? undefined : nowMs(),
    };

  const foldNow = (name: string, entry: TrackedLife): FoldedLife => {
    const context = contextFor(name, entry);
    const { offlineIntervals } = context;
    if (entry.atLastEvidence?.offlineIntervals !== offlineIntervals) {
      // Pass 0 as the current time, so that no timeout is applied after the last evidence.
      const { summary } = foldLife(entry.summary, entry.evidence, { ...context, nowMs: 0 });
      entry.atLastEvidence = { summary, offlineIntervals };
    }
    return foldLife(entry.atLastEvidence.summary, [], context);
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

  /**
   * Moves the evidence from before `beforeMs` out of the buffer, by folding it into the summary.
   */
  const compact = (name: string, entry: TrackedLife, beforeMs: number): void => {
    const old = entry.evidence.filter(({ atMs }) => atMs < beforeMs);
    const { summary } = foldLife(entry.summary, old, contextFor(name, entry, beforeMs));
    // If nobody has reported a start time by now, assume that the nara started with its first
    // evidence.
    const firstSeenMs = deps.canFetchReports() ? (old.find(isLivenessEvidence)?.atMs ?? 0) : 0;
    entry.summary = { ...summary, startMs: summary.startMs || firstSeenMs };
    entry.evidence = entry.evidence.slice(old.length);
  };

  /**
   * Adds liveness evidence to a nara's buffer, unless it is a duplicate or the summary already
   * covers its time.
   *
   * @param dated The evidence with its original timestamp. The author's clock may be ahead.
   */
  const addEvidence = (name: string, dated: Omit<LivenessEvidence, "timeoutMs">): void => {
    const { kind, id, atMs: datedMs } = dated;
    const entry = entryOf(name);
    const liveness = entry.evidence.filter(isLivenessEvidence);
    // If the author's clock is ahead, shift all its events by the same amount, so that they keep
    // their order. Chaus are not used to measure the skew, because a last will (a chau that the
    // server publishes on a nara's behalf) is deliberately dated in the future.
    const clockAheadMs =
      id === undefined ? 0 : Math.max(0, ...liveness.map(({ aheadMs = 0 }) => aheadMs));
    const atMs = Math.min(datedMs - clockAheadMs, nowMs());
    const isKnown = id !== undefined && liveness.some((item) => item.id === id);
    if (isKnown || atMs <= entry.summary.lastSeenMs) return;
    if (atMs - entry.folded.lastSeenMs > livenessTtlMs) dirty.add(name);
    const item = { ...dated, atMs, timeoutMs: timeoutMsFor(name) };
    const aheadMs = kind === "chau" ? 0 : datedMs - nowMs();
    entry.evidence = withEvidence(entry.evidence, aheadMs > 0 ? { ...item, aheadMs } : item);
    const surplus = entry.evidence.at(-maxEvidence);
    if (surplus !== undefined) compact(name, entry, surplus.atMs + 1);
    refold(name, entry);
  };

  /**
   * Records the agreed uptime of a recent checkpoint. The subject must be among the signers.
   * Otherwise, anybody could assemble a checkpoint from two votes that disagreed with the subject's
   * proposal.
   */
  const recordCheckpoint = ({ id, payload }: SyncEventOf<"checkpoint">): void => {
    const { subject, subject_id, voter_ids, as_of_time, observation } = payload;
    const entry = tracked.get(subject);
    const atMs = Number(as_of_time) * 1000;
    if (!voter_ids?.includes(subject_id) || entry === undefined || !isRecent(atMs)) return;
    const signedMs = Number(observation.total_uptime) * 1000;
    const agreedUptimeMs =
      entry.goNaraSinceMs === undefined
        ? signedMs
        : uptimeAfterGoCheckpoint(signedMs, foldNow(subject, entry).uptimeMs - (nowMs() - atMs));
    addEvidence(subject, { kind: "contact", atMs, id, agreedUptimeMs });
  };

  /**
   * Returns whether this nara is a bootstrap peer, and was offline at the time of a Go nara's
   * event. Go naras start and stop even while the plaza is down. The hey_theres and chaus from that
   * time therefore count as evidence, however old they are.
   */
  const wasMissedAsBootstrapPeer = (name: string, atMs: number): boolean => {
    if (deps.tierOf(me) !== "bootstrap") return false;
    if (!outlivesOurOutages(entryOf(name).goNaraSinceMs, atMs)) return false;
    return offlineTracker.intervals().some((interval) => isWithin(interval, atMs));
  };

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

  /** Returns whether the ten minutes in which reports may change a life are still running. */
  const isInAdoptionWindow = ({ metAtMs }: TrackedLife, atMs: number): boolean => {
    const sinceMs = deps.reconstructsLives() ? offlineTracker.lastInterval().toMs : metAtMs;
    return sinceMs === undefined || atMs - Math.max(metAtMs, sinceMs) < evidenceBufferMs;
  };

  /** Fills the latest offline interval, or the time before the first meeting, from reports. */
  const adoptReports = (name: string, entry: TrackedLife): void => {
    const reconstructsLives = deps.reconstructsLives();
    // With bootstrap peers, reports are only a fallback for a nara that has no summary yet.
    const hasSummary =
      entry.summary.lastSeenMs > 0 || entry.evidence.some(({ kind }) => kind === "bootstrapPeers");
    if (!reconstructsLives && hasSummary) return;
    // A chau without an id was added by `restore`. It means that the other nara was stopped while
    // this nara was stopped, so there is no missed period to fill.
    if (entry.evidence.some((item) => item.kind === "chau" && item.id === undefined)) return;
    entry.evidence = withAdoptedReports({
      me,
      name,
      summary: entry.summary,
      evidence: entry.evidence,
      context: contextFor(name, entry),
      events: trustedEventsAbout(name),
      metAtMs: entry.metAtMs,
      howdyStartMs: entry.howdyStartMs,
      isTrusted: deps.tierOf(name) === "trusted",
      reconstructsLives,
      offlineFromMs: reconstructsLives ? offlineTracker.lastInterval().fromMs : undefined,
    });
    refold(name, entry);
  };

  const inputOf = (name: string): LifeInput => {
    const entry = entryOf(name);
    return { summary: entry.summary, evidence: entry.evidence, context: contextFor(name, entry) };
  };

  ledger.onAdd(({ event }) => {
    const name = targetOf(event);
    if (event.kind !== "social" && tracked.get(name) !== undefined) dirty.add(name);
  });

  return {
    inputOf,
    trustedEventsAbout,
    lifeOf: (name) => lifeFrom(foldNow(name, entryOf(name))),
    summaryOf: (name) => foldNow(name, entryOf(name)).summary,
    onlineMinutesOf: (name) => Math.floor((tracked.get(name)?.folded.uptimeMs ?? 0) / 60_000),
    has: (name) => tracked.get(name) !== undefined,
    mayBeGoNara: (name) => entryOf(name).goNaraSinceMs !== undefined,
    runningGoNaras: () =>
      [...tracked.entries()].flatMap(([name, { goNaraSinceMs, folded }]) =>
        isRunningGoNara(goNaraSinceMs, folded) ? name : [],
      ),
    names: () => Array.from(tracked.entries(), ([name]) => name),
    recordEvent(event) {
      const { kind, emitter: name, id, tsNs } = event;
      // An observation does not show that its author is online now, because it is dated at the time
      // of the reported change.
      if (kind === "observation") return;
      if (kind === "checkpoint") return recordCheckpoint(event);
      const atMs = msOf(tsNs);
      if (isRecent(atMs) || (embedsKey(event) && wasMissedAsBootstrapPeer(name, atMs))) {
        addEvidence(name, {
          kind: kind === "hey-there" || kind === "chau" ? kind : "event",
          atMs,
          id,
        });
      } else if (embedsKey(event) && tracked.get(name) === undefined) {
        refold(name, entryOf(name));
        dirty.add(name);
      }
      const entry = tracked.get(name);
      if (entry?.goNaraSinceMs === undefined || !isHeartbeatEvent(event)) return;
      entry.goNaraSinceMs = undefined;
      refold(name, entry);
    },
    recordContact(name, atMs) {
      if (isRecent(atMs)) addEvidence(name, { kind: "contact", atMs });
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
      entry.evidence = [
        ...liveness.filter((item) => item.atMs <= atMs),
        { kind: "bootstrapPeers", atMs, summary },
        ...liveness.filter((item) => item.atMs > atMs),
      ];
      refold(name, entry);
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
      for (const [name, entry] of tracked.entries()) {
        if (dirty.has(name)) {
          entry.reportedAbsencesMs = absencesIn(ledger.targeting("observation", name));
          refold(name, entry);
        }
        if (isInAdoptionWindow(entry, atMs)) {
          if (dirty.has(name)) adoptReports(name, entry);
        } else if (
          (entry.evidence[0]?.atMs ?? atMs) <
          atMs - evidenceBufferMs - evidenceSpacingMs
        ) {
          compact(name, entry, atMs - evidenceBufferMs);
          refold(name, entry);
        }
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

export const lifeFrom = ({ summary, uptimeMs }: Omit<FoldedLife, "changes">): Life => ({
  online: summary.online,
  startTimeS: Math.floor(summary.startMs / 1000),
  restarts: summary.restarts,
  lastRestartS: Math.floor(summary.lastRestartMs / 1000),
  lastSeenS: Math.floor(summary.lastSeenMs / 1000),
  totalUptimeS: Math.floor(uptimeMs / 1000),
});

const isSame = (a: LifeSummary, b: LifeSummary): boolean =>
  a.online === b.online &&
  a.lastSeenMs === b.lastSeenMs &&
  a.startMs === b.startMs &&
  a.restarts === b.restarts &&
  a.lastRestartMs === b.lastRestartMs;

/**
 * Inserts liveness evidence in order of time. To keep the buffer short, drops the preceding item if
 * it is redundant. An item is redundant if it is a routine event or contact, its two neighbours are
 * close in time, and the nara counts as online without it.
 */
function withEvidence(evidence: readonly Evidence[], item: LivenessEvidence): readonly Evidence[] {
  const index = evidence.findLastIndex(({ atMs }) => atMs <= item.atMs) + 1;
  const [first, middle] = [evidence[index - 2], evidence[index - 1]];
  const isOnlineAnyway =
    first?.kind === "event" || first?.kind === "hey-there" || first?.kind === middle?.kind;
  const isRedundant =
    first !== undefined &&
    (middle?.kind === "contact" || middle?.kind === "event") &&
    middle.agreedUptimeMs === undefined &&
    isOnlineAnyway &&
    item.atMs - first.atMs <= evidenceSpacingMs;
  return evidence.toSpliced(isRedundant ? index - 1 : index, isRedundant ? 1 : 0, item);
}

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
