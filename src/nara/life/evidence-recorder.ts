/** Turns the events and contacts that this nara receives into liveness evidence (evidence.ts). */

import { msOf } from "../base/nanoseconds.ts";
import { isReconnect } from "../events/presence.ts";
import { embedsKey, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";
import {
  evidenceSpacingMs,
  isLivenessEvidence,
  type LivenessEvidence,
  livenessTtlMs,
  withEvidence,
  withoutEarlyEvidence,
} from "./evidence.ts";
import { isHeartbeatEvent } from "./go-naras.ts";
import { isSignedBySubject, toLifeReports } from "./life-reports.ts";
import { isEvidentGoNara, type LifeStore, type LivesDeps, maxEvidence } from "./life-store.ts";
import { byTime } from "./replaced-past.ts";

export interface EvidenceRecorder {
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
}

/** For this long after an offline interval, a message may still date from before it. */
const bufferedMs = 1000;

export function createEvidenceRecorder(
  deps: LivesDeps,
  store: LifeStore,
): EvidenceRecorder & { witnessOwnRun(): void } {
  const { me, offlineTracker, timeoutMsFor } = deps;
  const { tracked, dirty, nowMs, wasOfflineAt, entryOf, refold, compact } = store;
  const isRecent = (atMs: number): boolean => nowMs() - atMs <= livenessTtlMs;
  let hasSaidHeyThere = false;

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
    // their order.
    const clockAheadMs = id === undefined ? 0 : clockAheadMsIn(liveness);
    const atMs = Math.min(datedMs - clockAheadMs, nowMs());
    const isKnown = id !== undefined && liveness.some((item) => item.id === id);
    if (isKnown || atMs <= entry.summary.lastSeenMs) return;
    // The shift is only an estimate, so it must not move an event past its author's chau.
    if (kind === "event" && !isHeartbeat && predatesChau(liveness, datedMs, atMs)) return;
    if (liveness.length === 0 || atMs - entry.folded.lastSeenMs > livenessTtlMs) dirty.add(name);
    const item = { ...dated, atMs, timeoutMs: timeoutMsFor(name) };
    const aheadMs = datedMs - (kind === "chau" ? atMs : nowMs());
    entry.evidence = withEvidence(entry.evidence, aheadMs > 0 ? { ...item, aheadMs } : item);
    // A Go nara's hey_there may be a mere reconnect.
    if (entry.goNaraSinceMs === undefined) entry.evidence = withoutEarlyEvidence(entry.evidence);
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

  /**
   * Returns whether this nara is a bootstrap peer, and was offline at the time of a Go nara's
   * event. Go naras start and stop even while the plaza is down. The hey_theres and chaus from that
   * time therefore count as evidence, however old they are.
   */
  const wasMissedAsBootstrapPeer = (name: string, atMs: number): boolean =>
    deps.tierOf(me) === "bootstrap" &&
    atMs >= (entryOf(name).goNaraSinceMs ?? Infinity) &&
    wasOfflineAt(atMs);

  /** Without bootstrap peers, a nara is a witness of its own run, even while it is disconnected. */
  const witnessOwnRun = (): void => {
    const last = tracked.get(me)?.evidence.at(-1);
    if (last === undefined || last.kind === "chau" || !deps.reconstructsLives()) return;
    if (nowMs() - last.atMs >= evidenceSpacingMs)
      addEvidence(me, { kind: "contact", atMs: nowMs() });
  };

  return {
    witnessOwnRun,
    recordEvent(event) {
      const { kind, emitter: name, id, tsNs } = event;
      // An observation does not show that its author is online now, because it is dated at the time
      // of the reported change. But it has an author only if it is signed, which no Go nara's is.
      if (kind === "observation") return recordAsOurs(name);
      if (kind === "checkpoint") return recordCheckpoint(event);
      // This nara's run begins with its first hey_there. If it reported an earlier time, others would
      // take that hey_there for a restart.
      hasSaidHeyThere ||= name === me && kind === "hey-there";
      if (name === me && !hasSaidHeyThere) return;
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
  };
}

/**
 * Returns how far a nara's clock is ahead. Chaus are not used to measure the skew, because a last
 * will (a chau that the server publishes on a nara's behalf) is deliberately dated in the future.
 */
const clockAheadMsIn = (liveness: readonly LivenessEvidence[]): number =>
  Math.max(0, ...liveness.map((item) => (item.kind === "chau" ? 0 : (item.aheadMs ?? 0))));

/** Returns whether an event that is shifted to `atMs` would follow a chau that its author dated later. */
function predatesChau(
  liveness: readonly LivenessEvidence[],
  datedMs: number,
  atMs: number,
): boolean {
  const chau = liveness.findLast((item) => item.kind === "chau" && item.atMs <= atMs);
  return chau !== undefined && datedMs <= chau.atMs + (chau.aheadMs ?? 0);
}
