/** Turns the events and contacts that this nara receives into liveness evidence (evidence.ts). */

import { msOf } from "../base/nanoseconds.ts";
import { isReconnect, mayBeLastWill } from "../events/presence.ts";
import { embedsKey, type SyncEvent, type SyncEventOf } from "../events/sync-event.ts";
import {
  byTime,
  evidenceSpacingMs,
  isLivenessEvidence,
  type LivenessEvidence,
  livenessTtlMs,
} from "./evidence.ts";
import { isHeartbeatEvent } from "./go-naras.ts";
import { type LifeStore, type LivesDeps, maxEvidence } from "./life-store.ts";
import { intervalAt } from "./own-offline-intervals.ts";
import { isSignedBySubject, toLifeReports } from "./report-parsing.ts";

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

export function createEvidenceRecorder(deps: LivesDeps, store: LifeStore) {
  const { me, offlineTracker, timeoutMsFor } = deps;
  const { find, recordOf, nowMs } = store;
  const isRecent = (atMs: number): boolean => nowMs() - atMs <= livenessTtlMs;
  let hasSaidHeyThere = false;

  /**
   * Adds liveness evidence about a nara, unless it is a duplicate or the summary already
   * covers its time.
   *
   * @param dated The evidence with its original timestamp. The author's clock may be ahead.
   * @param event The event that the evidence comes from, if the nara has signed it.
   */
  const addEvidence = (
    name: string,
    dated: Omit<LivenessEvidence, "timeoutMs">,
    event?: SyncEvent,
  ): void => {
    const { kind, id, atMs: datedMs } = dated;
    const { summary, evidence } = recordOf(name);
    const liveness = evidence.filter(isLivenessEvidence);
    // If the author's clock is ahead, shift all its events by the same amount, so that they keep
    // their order.
    const clockAheadMs = id === undefined ? 0 : clockAheadMsIn(liveness);
    const atMs = Math.min(datedMs - clockAheadMs, nowMs());
    const isKnown = id !== undefined && liveness.some((item) => item.id === id);
    if (isKnown || atMs <= summary.lastSeenMs) return;
    // The shift is only an estimate, so it must not move an event past its author's chau. A heartbeat
    // counts nevertheless, because it refutes a last will that was published too soon.
    const isHeartbeat = event !== undefined && isHeartbeatEvent(event);
    if (kind === "event" && !isHeartbeat && predatesChau(liveness, datedMs, atMs)) return;
    // A last will is deliberately dated in the future, so it says nothing about the clock.
    const aheadMs = event?.kind === "chau" && mayBeLastWill(event.tsNs) ? 0 : datedMs - nowMs();
    store.addEvidence(name, {
      ...dated,
      atMs,
      timeoutMs: timeoutMsFor(name),
      ...(aheadMs > 0 && { aheadMs }),
      ...(kind === "chau" && { datedMs }),
    });
  };

  /**
   * Tracks the author of an old hey_there or chau. If that may be a Go nara, the event is also
   * copied to its record, because the ledger retains only the latest few (report-selection.ts).
   */
  const recordOldGreeting = (event: SyncEvent): void => {
    const { emitter: name, tsNs } = event;
    if (find(name) === undefined) store.update(name);
    const { goNaraSinceMs, summary, goGreetings } = recordOf(name);
    if (goNaraSinceMs === undefined || msOf(tsNs) <= summary.lastSeenMs) return;
    if (goGreetings.some(({ id }) => id === event.id)) return;
    const added = toLifeReports([event], { name, firstSeenMs: 0, believesHeyThere: () => true });
    const latest = [...goGreetings, ...added].sort(byTime).slice(-maxEvidence);
    store.addForNextRead(name, { goGreetings: latest });
  };

  /** Records the agreed uptime of a recent checkpoint. An older one is a report. */
  const recordCheckpoint = (event: SyncEventOf<"checkpoint">): void => {
    const { subject, as_of_time, observation } = event.payload;
    const atMs = Number(as_of_time) * 1000;
    if (find(subject) === undefined) return;
    store.recordCheckpointTime(subject, Number(as_of_time));
    if (!isSignedBySubject(event) || !isRecent(atMs)) return;
    const agreedUptimeMs = Number(observation.total_uptime) * 1000;
    addEvidence(subject, { kind: "contact", atMs, id: event.id, agreedUptimeMs });
  };

  /** Records that a known nara is not a Go nara. */
  const recordAsOurs = (name: string): void => {
    if (find(name)?.goNaraSinceMs === undefined) return;
    store.update(name, { goNaraSinceMs: undefined, goGreetings: [] });
    store.scheduleRead(name);
  };

  /**
   * Returns whether this nara is a bootstrap peer, and was offline at the time of a Go nara's
   * event. Go naras start and stop even while the plaza is down. The hey_theres and chaus from that
   * time therefore count as evidence, however old they are.
   */
  const wasMissedAsBootstrapPeer = (name: string, atMs: number): boolean =>
    deps.tierOf(me) === "bootstrap" &&
    atMs >= (recordOf(name).goNaraSinceMs ?? Infinity) &&
    intervalAt(offlineTracker.intervals(), atMs) !== undefined;

  /** Without bootstrap peers, this nara counts its own uptime, even while it is disconnected. */
  const recordSelfContact = (): void => {
    const last = find(me)?.evidence.at(-1);
    if (last === undefined || last.kind === "chau" || !deps.reconstructsLives()) return;
    if (nowMs() - last.atMs >= evidenceSpacingMs)
      addEvidence(me, { kind: "contact", atMs: nowMs() });
  };

  const recorder: EvidenceRecorder = {
    recordEvent(event) {
      store.applyClockSetback();
      const { kind, emitter: name, id, tsNs } = event;
      // An observation is dated at the change that it reports, so it is no liveness evidence. It does
      // show that its author is one of ours, because Go naras leave theirs unsigned and anonymous.
      if (kind === "observation") return recordAsOurs(name);
      if (kind === "checkpoint") return recordCheckpoint(event);
      // Ignore this nara's own events until its first hey_there. Otherwise, it would report an earlier
      // start time, and others would count that hey_there as a restart.
      hasSaidHeyThere ||= name === me && kind === "hey-there";
      if (name === me && !hasSaidHeyThere) return;
      const atMs = msOf(tsNs);
      if (isRecent(atMs) || (embedsKey(event) && wasMissedAsBootstrapPeer(name, atMs))) {
        const isBoundary = kind === "chau" || (kind === "hey-there" && !isReconnect(tsNs));
        addEvidence(name, { kind: isBoundary ? kind : "event", atMs, id }, event);
      } else if (embedsKey(event)) recordOldGreeting(event);
      if (isHeartbeatEvent(event) || kind === "service") recordAsOurs(name);
    },
    recordContact(name, atMs) {
      store.applyClockSetback();
      const mayBeBuffered =
        offlineTracker.wasOfflineWithin(bufferedMs) &&
        offlineTracker.lastInterval().toMs !== undefined;
      if (isRecent(atMs) && !mayBeBuffered) addEvidence(name, { kind: "contact", atMs });
    },
  };
  return { recorder, recordSelfContact };
}

/** Returns how far a nara's clock is known to be ahead. */
const clockAheadMsIn = (liveness: readonly LivenessEvidence[]): number =>
  Math.max(0, ...liveness.map(({ aheadMs = 0 }) => aheadMs));

/** Returns whether an event that is shifted to `atMs` would follow a chau that its author dated later. */
function predatesChau(
  liveness: readonly LivenessEvidence[],
  datedMs: number,
  atMs: number,
): boolean {
  const chau = liveness.findLast((item) => item.kind === "chau" && item.atMs <= atMs);
  return chau?.datedMs !== undefined && datedMs <= chau.datedMs;
}
