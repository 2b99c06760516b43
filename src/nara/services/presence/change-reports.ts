/** Reports that a neighbour came or left. Uptimes are computed from these status changes (docs/explanation/reports.md). */
import { setNewest } from "../../base/bounded-map.ts";
import { nsOfS, nsPerS, secondsOf } from "../../base/nanoseconds.ts";
import { oldestFirst } from "../../events/time-order.ts";
import type { OnlineState } from "../../identity/looks.ts";
import { isOwnGuide } from "../../mesh/is-own-guide.ts";
import type { LifeRecord } from "../../neighbours/life-record.ts";
import { maxNeighbours, type Neighbour } from "../../neighbours/neighbourhood.ts";
import { missingAfterNs } from "../../projections/online-status.ts";
import { isBackdated } from "./backdated.ts";
import { emitObservation, eventsEmittedBy } from "./observations.ts";
import { lastChangeBefore, latestEventNs, type PresenceState } from "./state.ts";

export interface ChangeReports {
  /** Reports that a nara came or left at this time, unless the limit of reports is reached. */
  reportChange(name: string, presence: OnlineState, atNs: bigint): void;
  reportIfItCameOrLeft(neighbour: Neighbour): void;
  reportMissedAbsences(name: string, life: LifeRecord): void;
  updateSeenAbsent(neighbour: Neighbour): void;
  endUptimeIfGone(name: string): void;
  reportSelfOnline(): void;
}

export interface ChangeReportsParts {
  /** See `Listening.sinceS`. */
  listensSinceS(): number;
  /** Whether the ledger may still receive reports about naras that were here before this one. */
  mayLearnMore(): boolean;
  /** When a nara started, Unix seconds; 0 if unknown. */
  firstEventS(name: string): number;
}

/** The longest time until a nara hears that a neighbour is back. */
const lateNewsNs = 600_000_000_000n;
/** In a new network, all naras start within this time. */
export const startTogetherNs = 60_000_000_000n;
/** Others notice a restart at most this long after its hey_there. */
const restartNoticedWithinS = 60;

export function createChangeReports(
  state: PresenceState,
  { listensSinceS, mayLearnMore, firstEventS }: ChangeReportsParts,
): ChangeReports {
  const { nara, neighbourhood } = state;
  const { clock, ledger, me } = nara;
  const { online, uptimes } = nara.projections;
  const startedNs = clock.nowNs();
  /** The time in the last report that somebody came or left. */
  const reportedNs = new Map<string, bigint>();
  /** The time of the last chau whose absence is reported, by this nara or by others. */
  const reportedChauNs = new Map<string, bigint>();
  /** The last time at which this nara was listening, and a neighbour was absent or not met yet; 0 for never. */
  const seenAbsentNs = new Map<string, bigint>();

  const checkpointNsOf = (name: string): bigint =>
    nsOfS(uptimes.checkpointOf(name)?.payload.as_of_time ?? 0n);

  /**
   * The time of the first hey_there after a nara's last chau, if that is after the last reported change. The
   * report of its absence may have arrived minutes after its return. Without any reported change, only a
   * hey_there since the start of this nara counts, unless it is backdated.
   */
  const firstHeyThereAfter = (name: string, changedNs: bigint | undefined): bigint | undefined => {
    const leftNs = latestEventNs(state, "chau", name);
    return oldestFirst(ledger.targeting("hey-there", name)).find(
      (event) =>
        event.tsNs > (changedNs ?? startedNs) &&
        event.tsNs > leftNs &&
        (changedNs || !isBackdated(nara, event)),
    )?.tsNs;
  };

  /**
   * The start of the present run of a nara that was here first: its latest hey_there, or the second after its
   * checkpoint. It is used if nobody has reported a change. Undefined if the ledger lacks this start.
   */
  const runningSinceNs = (name: string, { lastRestartS }: LifeRecord): bigint | undefined => {
    const greetedNs = latestEventNs(state, "hey-there", name);
    const firstS = firstEventS(name);
    const isStartOfRun =
      firstS > 0 &&
      secondsOf(greetedNs) >= Math.max(firstS, lastRestartS - restartNoticedWithinS) &&
      greetedNs > latestEventNs(state, "chau", name);
    if (!isStartOfRun) return undefined;
    // A checkpoint contains the whole second of its time.
    const checkpointNs = checkpointNsOf(name);
    return secondsOf(greetedNs) > secondsOf(checkpointNs) ? greetedNs : checkpointNs + nsPerS;
  };

  /**
   * Whether a return at this time would turn an absence that this nara has watched into uptime. With guides, a return
   * from before this nara listened is too early as well: either they have reported it, or their server was down.
   */
  const isReturnTooEarly = (name: string, returnedNs: bigint): boolean => {
    const heardByNs = returnedNs + lateNewsNs;
    const hasGuides = nara.mesh.guides().length > 0;
    return (
      heardByNs < (seenAbsentNs.get(name) ?? 0n) ||
      (hasGuides && secondsOf(heardByNs) < listensSinceS())
    );
  };

  const emitChange = (name: string, presence: OnlineState, atNs: bigint): void => {
    setNewest(reportedNs, name, atNs, maxNeighbours);
    emitObservation(
      state,
      { subject: name, type: "status-change", importance: 2n, online_state: presence },
      { atNs },
    );
  };

  const reportChange = (name: string, presence: OnlineState, atNs: bigint): void => {
    // A report that the ledger has refused is not repeated.
    if (reportedNs.get(name) !== atNs && state.takeReport(name)) emitChange(name, presence, atNs);
  };

  /**
   * Nobody may have seen an absence of a nara that is back, for example if all naras of a server were down
   * together. Zines do not carry old reports, so each nara also reports its own absences.
   */
  const reportMissedAbsences = (name: string, { lastRestartS }: LifeRecord): void => {
    if (lastRestartS === 0) return;
    // A relay can publish a chau for a page that is still online, and the ledger may lack the evidence after
    // it. So usually only the latest chau counts, and only if the return was after the start of this nara.
    // Residents leave no chau with a relay. So a resident believes all chaus of itself and of its guides.
    const leavesNoChauWithRelay = nara.mesh.leaveChau === undefined;
    const isEveryChauReal =
      leavesNoChauWithRelay && (name === me.name || nara.standing.isGuide(name));
    const lastChauNs = latestEventNs(state, "chau", name);
    const doneUntilNs = reportedChauNs.get(name) ?? 0n;
    if (lastChauNs <= doneUntilNs || lastChauNs < checkpointNsOf(name)) return;
    const events = eventsEmittedBy(state, name);
    for (const [at, { kind, tsNs: leftNs }] of events.entries()) {
      const next = events[at + 1];
      if (kind !== "chau" || next?.kind !== "hey-there" || leftNs <= doneUntilNs) continue;
      const isLatest = leftNs === lastChauNs && next.tsNs > startedNs - startTogetherNs;
      const isCredible = isLatest && next.tsNs > leftNs && !isReturnTooEarly(name, next.tsNs);
      if (!isCredible && !isEveryChauReal) continue;
      const lastChange = lastChangeBefore(state, name, next.tsNs);
      const isReported = lastChange !== undefined && lastChange.tsNs >= leftNs;
      if (!isReported) {
        // A report that it was online before its chau may still arrive, so the search is repeated later.
        if (lastChange?.payload.online_state !== "ONLINE") continue;
        // The two reports count as one, so that the limit cannot leave the nara offline.
        if (!state.takeReport(name)) return;
        emitChange(name, "OFFLINE", leftNs);
        emitChange(name, "ONLINE", next.tsNs);
      }
      // The absence is now reported, by this nara or by another one.
      setNewest(reportedChauNs, name, leftNs, maxNeighbours);
    }
  };

  /** A new neighbour counts as absent until this nara first sees it, because a new key can backdate its hey_there. */
  const updateSeenAbsent = ({ name, life }: Neighbour): void => {
    const beforeNs = seenAbsentNs.get(name);
    const isFirstSight = beforeNs === undefined;
    const wasAbsent = (isFirstSight || life.online !== "ONLINE") && !mayLearnMore();
    setNewest(seenAbsentNs, name, wasAbsent ? clock.nowNs() : (beforeNs ?? 0n), maxNeighbours);
  };

  const reportIfItCameOrLeft = ({ name, life }: Neighbour): void => {
    const presence = life.online;
    const latest = online.latestPresenceOf(name);
    // The missing detector reports naras that are missing.
    if (presence === "MISSING" || latest?.state !== presence) return;
    if (uptimes.isUp(name) === (presence === "ONLINE")) return;
    const checkpointNs = checkpointNsOf(name);
    // A nara is online when it asks for a checkpoint. The reference only counts changes after it.
    const changedNs = uptimes.lastChangeNs(name);
    const isSinceCheckpoint =
      checkpointNs > startedNs &&
      checkpointNs > latestEventNs(state, "chau", name) &&
      changedNs === undefined;
    const returnedNs = presence === "ONLINE" ? firstHeyThereAfter(name, changedNs) : undefined;
    // A hey_there shows that a nara has just started. Others may have been here for long.
    const hasJustStarted = latest.kind === "hey-there" || (returnedNs ?? 0n) > startedNs;
    const isNews = presence === "OFFLINE" || hasJustStarted || isSinceCheckpoint;
    if (!isNews && mayLearnMore()) return;
    // An old event does not prove that the neighbour has been online since then. It may have crashed.
    const isOld = clock.nowNs() - latest.tsNs > missingAfterNs;
    if (presence === "ONLINE" && isOld && !isSinceCheckpoint) return;
    const sinceNs =
      returnedNs ?? (changedNs === undefined ? runningSinceNs(name, life) : undefined);
    // A hey_there may be dated ahead. The time in `latest` is never later than the arrival.
    const eventNs = sinceNs !== undefined && sinceNs < latest.tsNs ? sinceNs : latest.tsNs;
    const atNs = isSinceCheckpoint ? checkpointNs + nsPerS : eventNs;
    reportChange(name, presence, isReturnTooEarly(name, atNs) ? latest.tsNs : atNs);
  };

  /**
   * Ends an uptime that no other report has ended. The nara may have lost its place as a neighbour, or its dates
   * may contradict each other.
   */
  const endUptimeIfGone = (name: string): void => {
    const isHere = name === me.name || neighbourhood.get(name)?.life.online === "ONLINE";
    if (isHere || !uptimes.isUp(name)) return;
    const latest = online.latestPresenceOf(name);
    if (latest === undefined || secondsOf(latest.tsNs) < listensSinceS()) return;
    const isOnlySilent = latest.state === "ONLINE";
    if (isOnlySilent && clock.nowNs() - latest.tsNs < lateNewsNs) return;
    const goneNs = isOnlySilent ? latest.tsNs + missingAfterNs : latest.tsNs;
    const changedNs = uptimes.lastChangeNs(name) ?? 0n;
    const atNs = goneNs > changedNs ? goneNs : changedNs + 1n;
    reportChange(name, isOnlySilent ? "MISSING" : latest.state, atNs);
  };

  /**
   * After a checkpoint, the reports of others would take minutes to reach this nara. A guide also reports its own
   * start, because no other nara with standing may have seen it.
   */
  const reportSelfOnline = (): void => {
    if (uptimes.isUp(me.name)) return;
    const checkpointNs = checkpointNsOf(me.name);
    const greetedNs = latestEventNs(state, "hey-there", me.name);
    const isUnreported =
      greetedNs >= startedNs && greetedNs > (uptimes.lastChangeNs(me.name) ?? 0n);
    if (checkpointNs > startedNs) reportChange(me.name, "ONLINE", checkpointNs + nsPerS);
    else if (isOwnGuide(nara) && isUnreported) reportChange(me.name, "ONLINE", greetedNs);
  };

  return {
    reportChange,
    reportIfItCameOrLeft,
    reportMissedAbsences,
    updateSeenAbsent,
    endUptimeIfGone,
    reportSelfOnline,
  };
}
