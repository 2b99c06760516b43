/**
 * Go naras believe unsigned reports from anybody. They pass them on, and sign the figures in their votes. So
 * a nara with standing may vouch or vote for what a stranger has invented. A stranger may also have standing
 * itself, because it was there when this nara started. Once this nara or one of its guides has watched a
 * neighbour, it believes that record more than either (docs/explanation/hearsay.md).
 */
import { setNewest } from "../../base/bounded-map.ts";
import { newForMs } from "../../base/limits.ts";
import { msOf, nsOfS, secondsOf } from "../../base/nanoseconds.ts";
import { type SignedFigures, voterTolerance } from "../../events/checkpoint.ts";
import { isSigned, type SyncEvent, type SyncEventOf } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import { maxNeighbours } from "../../neighbours/neighbourhood.ts";
import type { LifeFacts } from "../../projections/opinion.ts";
import { uptimePeriods } from "../../projections/uptime-periods.ts";
import type { IntakeSource } from "../../trust/judgement.ts";
import type { Listening } from "./listening.ts";
import { latestEventNs, nowS, type PresenceState } from "./state.ts";

export interface OwnRecord {
  /**
   * Whether an old status change comes from a sender that is unknown or has no standing. This sender could
   * leave out the changes between two visits, and the absence would count as uptime.
   */
  isOldChangeFromStranger(report: SyncEventOf<"observation">, source: IntakeSource): boolean;
  /**
   * False if a guide has signed the report. Otherwise true in these cases:
   * - It is unsigned, and says that this nara restarted more than `maxStartDelayS` after its real start.
   * - It contradicts the record.
   * - It is a signed status change that contradicts the presence that this nara sees.
   * - It is unsigned and not imported, there is no record, and the guides have not answered yet.
   */
  refusesReport(report: SyncEventOf<"observation">, source: IntakeSource): boolean;
  /**
   * False if a guide sent the checkpoint. Otherwise true in these cases:
   * - Its start time is before 2001.
   * - Neither the subject nor this nara has signed it, and this nara has guides or a record.
   * - This nara has guides, and the checkpoint has been withheld, or is old and comes from a stranger.
   * - It contradicts the record.
   */
  refusesCheckpoint(checkpoint: SignedFigures, source?: IntakeSource): boolean;
}

/** Values that hearsay cannot change, unlike those of the record. Otherwise many small lies could move a start time. */
interface Baseline {
  readonly startTimeS: number;
  /** The restarts in the record at the first check, and the time until which they are counted, Unix seconds. */
  readonly firstCount: { readonly restarts: number; readonly untilS: number };
  /** The start of the latest gap in listening, and the record at the first check after it. */
  gap?: { readonly sinceNs: bigint; readonly life: LifeFacts };
}

/** What others say about the life of a nara. */
interface LifeClaim {
  readonly subject: string;
  /** 0 if it says nothing about the start. */
  readonly startTimeS: number;
  readonly restarts: number;
  /** When the number of restarts was valid, Unix seconds; 0 if the number may be too low. */
  readonly countedAtS: number;
  readonly restartTolerance: number;
  /** The number includes no restart after this time, Unix seconds. */
  readonly countsRestartsUntilS: number;
  readonly isSignedReport?: boolean;
}

/** After this time, a nara has fetched the earlier reports about a new neighbour. */
const historyFetchedAfterMs = 120_000;
/**
 * This nara may have counted too much uptime or absence, because it notices a crash only after five minutes,
 * and may hear late of a return.
 */
const reliableShareOfOwnCount = 0.8;
const uptimeToleranceS = Number(voterTolerance.startTimeS + voterTolerance.totalUptimeS);

/** Two chaus within this time end the same run. Go naras say it twice. */
const repeatedChauNs = 15_000_000_000n;

/** Others take the first hey_there of a nara for its start. It can come this much later. */
const maxStartDelayS = 120;

/**
 * A time in 2001, long before the first nara. A Go nara that knows nothing of a proposer takes 0 for its start,
 * and signs any time near that.
 */
const earliestStartS = 1e9;

const isNearStart = (oneS: number, otherS: number): boolean =>
  Math.abs(oneS - otherS) <= voterTolerance.startTimeS;

export function createOwnRecord(
  state: PresenceState,
  listening: Pick<Listening, "isPaused" | "missedSinceNs" | "sinceS">,
): OwnRecord {
  const { nara, neighbourhood, own } = state;
  const { clock, keyring, ledger, me, standing } = nara;
  const baselines = new Map<string, Baseline>();

  const lifeOf = (subject: string) =>
    subject === me.name ? own.life() : neighbourhood.get(subject)?.life;

  const knownForMsOf = (subject: string): number => {
    const nowMs = clock.monotonicMs();
    return nowMs - (keyring.pinnedAtMs(subject) ?? nowMs);
  };

  /** Undefined while this nara must still learn the past of the subject from anybody. */
  const recordOf = (subject: string): LifeFacts | undefined => {
    const life = lifeOf(subject);
    const knownForMs = knownForMsOf(subject);
    const stored = standing.storedLifeOf(subject);
    const ownOrStoredLife = life?.startTimeS && (stored || knownForMs >= newForMs) ? life : stored;
    const { life: byGuide, knownMinutes = 0 } = standing.reportWithLifeOf(subject) ?? {};
    const knowsItLongerThanGuide = stored !== undefined || knownForMs > knownMinutes * 60_000;
    if (byGuide === undefined || (ownOrStoredLife && knowsItLongerThanGuide))
      return ownOrStoredLife;
    // The answer of the guide may be older than the last restart.
    return life && life.restarts > byGuide.restarts
      ? { ...life, startTimeS: byGuide.startTimeS }
      : byGuide;
  };

  /**
   * Hearsay about a new neighbour is needed to learn its past, but not for restarts that this nara would
   * have seen. Go naras often count those twice. A report with another start time is not checked.
   */
  const recordOnceHistoryIsFetched = ({
    payload,
    tsNs,
  }: SyncEventOf<"observation">): LifeFacts | undefined => {
    const life = lifeOf(payload.subject);
    const knownAtReportMs = knownForMsOf(payload.subject) - msOf(clock.nowNs() - tsNs);
    const isSameLife = life?.startTimeS && isNearStart(life.startTimeS, Number(payload.start_time));
    return isSameLife && knownAtReportMs >= historyFetchedAfterMs ? life : undefined;
  };

  const baselineOf = (
    subject: string,
    { startTimeS, restarts, lastRestartS }: LifeFacts,
  ): Baseline => {
    const untilS = lastRestartS || (restarts === 0 ? startTimeS : nowS(state));
    const known = baselines.get(subject);
    // The start time moves further than the tolerance only if guides correct it, or if a new life begins.
    const isSameLife = known !== undefined && isNearStart(known.startTimeS, startTimeS);
    const baseline = isSameLife ? known : { startTimeS, firstCount: { restarts, untilS } };
    setNewest(baselines, subject, baseline, maxNeighbours);
    return baseline;
  };

  /** The known restarts, and those that the subject has signed while this nara missed messages. */
  const possibleRestarts = (
    { subject, countsRestartsUntilS }: LifeClaim,
    life: LifeFacts,
    baseline: Baseline,
  ): number => {
    const sinceNs = listening.missedSinceNs();
    if (sinceNs === undefined) return life.restarts;
    if (baseline.gap?.sinceNs !== sinceNs) baseline.gap = { sinceNs, life };
    const { restarts, lastRestartS } = baseline.gap.life;
    const countNew = (kind: "chau" | "hey-there"): number =>
      ledger
        .targeting(kind, subject)
        .filter(
          ({ tsNs }) =>
            tsNs > sinceNs &&
            secondsOf(tsNs) > lastRestartS &&
            secondsOf(tsNs) <= countsRestartsUntilS,
        ).length;
    // A hey_there alone is no restart, because a nara also sends one when it reconnects.
    return Math.max(life.restarts, restarts + Math.min(countNew("chau"), countNew("hey-there")));
  };

  /**
   * The first count, and one more for each return after a chau since then. This nara may have lost the
   * hey_there without notice. Then the next chau shows the return.
   */
  const restartsShownBySubject = (subject: string, { firstCount }: Baseline): number => {
    const events = oldestFirst<SyncEvent>([
      ...ledger.targeting("chau", subject),
      ...ledger.targeting("hey-there", subject),
    ]).filter(({ tsNs }) => secondsOf(tsNs) > firstCount.untilS);
    const returns = events.filter(({ kind, tsNs }, at) => {
      const before = events[at - 1];
      return before?.kind === "chau" && (kind !== "chau" || tsNs - before.tsNs > repeatedChauNs);
    });
    return firstCount.restarts + returns.length;
  };

  const contradicts = (claim: LifeClaim, life: LifeFacts): boolean => {
    const { subject, startTimeS, restarts, countedAtS, restartTolerance } = claim;
    const baseline = baselineOf(subject, life);
    const hasTooManyRestarts =
      restarts - restartTolerance > possibleRestarts(claim, life, baseline) &&
      !(claim.isSignedReport && restarts <= restartsShownBySubject(subject, baseline));
    return (
      (startTimeS > 0 && !isNearStart(startTimeS, baseline.startTimeS)) ||
      hasTooManyRestarts ||
      (restarts < life.restarts && countedAtS > life.lastRestartS)
    );
  };

  /**
   * The absences until `asOfS` that the last checkpoint and the reports after it show. A chau alone is no
   * absence, because a relay may have sent it by mistake. An absence that has not ended (`endS` 0) counts too.
   */
  const secondsAbsentUntil = (subject: string, asOfS: number): number =>
    uptimePeriods(
      subject,
      nara,
      asOfS,
      ({ kind, emitter }) => kind === "observation" && standing.has(emitter),
    )
      .periods.filter(({ startS, endS }) => endS <= asOfS && startS <= asOfS)
      .reduce((sum, { type, startS, endS, durationS }) => {
        if (type === "online") return sum;
        return sum + Number(type === "offline" ? durationS : endS - startS - durationS);
      }, 0);

  /** Whether the uptime exceeds the life without its absences, or is much shorter than the counted one. */
  const contradictsUptime = (checkpoint: SignedFigures, life: LifeFacts): boolean => {
    const asOfS = Number(checkpoint.as_of_time);
    const uptimeS = Number(checkpoint.observation.total_uptime);
    const untilNowS = nara.projections.uptimes.uptimeOf(checkpoint.subject, nowS(state));
    // Reports about this nara may not have reached it.
    const ownS = checkpoint.subject === me.name ? asOfS - listening.sinceS() : 0;
    const countedS = Math.max(ownS, untilNowS - (nowS(state) - asOfS));
    const longestS =
      asOfS -
      life.startTimeS -
      reliableShareOfOwnCount * secondsAbsentUntil(checkpoint.subject, asOfS);
    return (
      uptimeS - uptimeToleranceS > longestS ||
      uptimeS + uptimeToleranceS < reliableShareOfOwnCount * countedS
    );
  };

  /**
   * Whether this nara was listening at the time of a checkpoint, and has heard of a much later change or chau since.
   * Nobody would report that the subject was online after the checkpoint, so this uptime would be lost.
   */
  const wasWithheld = ({ subject, as_of_time }: SignedFigures): boolean =>
    as_of_time > listening.sinceS() &&
    [
      nara.projections.uptimes.lastChangeNs(subject) ?? 0n,
      latestEventNs(state, "chau", subject),
    ].some((changedNs) => secondsOf(changedNs) - uptimeToleranceS > as_of_time);

  /** Whether something is older than ten minutes, and its sender is unknown or has no standing. */
  const isOldAndFromStranger = (tsNs: bigint, source: IntakeSource): boolean =>
    msOf(clock.nowNs() - tsNs) > newForMs &&
    !("from" in source ? standing.has(source.from) : standing.trustsEverybody());

  /** Whether a checkpoint has fewer restarts than the one before it, beyond the tolerance of voters. */
  const erasesRestarts = ({ subject, as_of_time, observation }: SignedFigures): boolean => {
    const previous = nara.projections.uptimes.checkpointOf(subject)?.payload;
    return (
      previous !== undefined &&
      previous.as_of_time < as_of_time &&
      observation.restarts + voterTolerance.restarts < previous.observation.restarts
    );
  };

  /**
   * Whether a status change is old or from before the birth, or calls a nara absent although it is here.
   * This nara reports the true changes itself while it listens.
   */
  const contradictsPresence = (
    { payload, tsNs, emitter }: SyncEventOf<"observation">,
    life: LifeFacts,
  ): boolean => {
    const { subject, type, online_state } = payload;
    if (type !== "status-change") return false;
    if (life.startTimeS - secondsOf(tsNs) > voterTolerance.startTimeS) return true;
    const isOld = msOf(clock.nowNs() - tsNs) > newForMs;
    // After a restart of the server, old status changes are accepted only from naras with a stored life.
    if (isOld && standing.storedLifeOf(subject) && !standing.storedLifeOf(emitter)) return true;
    if (listening.isPaused() || knownForMsOf(subject) < newForMs) return false;
    return isOld || (online_state !== "ONLINE" && lifeOf(subject)?.online === "ONLINE");
  };

  return {
    isOldChangeFromStranger: ({ payload, tsNs }, source) =>
      payload.type === "status-change" && isOldAndFromStranger(tsNs, source),
    refusesReport(report, { path }) {
      const signer = isSigned(report) ? report.emitter : undefined;
      // Signers without standing are checked too, because their reports count once they have it.
      if (signer !== undefined && standing.isGuide(signer)) return false;
      const { subject, type, start_time, restart_num, last_restart } = report.payload;
      // Go naras may take the return of a frozen page for a restart. This nara knows its own start.
      const isAfterMyStart = last_restart > own.life().lastRestartS + maxStartDelayS;
      if (!signer && subject === me.name && isAfterMyStart) return true;
      const life = recordOf(subject) ?? (signer ? undefined : recordOnceHistoryIsFetched(report));
      // Memories that the owner imports may come before the guides have answered.
      if (life === undefined) return !signer && standing.waitsForGuides() && path !== "import";
      // A signer can backdate its report, so it is treated as made now.
      const reportedAtS = signer === undefined ? secondsOf(report.tsNs) : nowS(state);
      const claim = {
        subject,
        startTimeS: Number(start_time),
        restarts: Number(restart_num),
        countedAtS: type === "restart" ? reportedAtS : 0,
        restartTolerance: 0,
        isSignedReport: signer !== undefined,
        countsRestartsUntilS: Number(last_restart + voterTolerance.startTimeS),
      };
      return (
        contradicts(claim, life) || (signer !== undefined && contradictsPresence(report, life))
      );
    },
    refusesCheckpoint(checkpoint, source) {
      const { subject, subject_id, observation, voter_ids } = checkpoint;
      if (source && "from" in source && standing.isGuide(source.from)) return false;
      const startTimeS = Number(observation.start_time);
      if (startTimeS > 0 && startTimeS < earliestStartS) return true;
      // Anybody can make Go naras vote about another nara's id. The gate has verified the signatures of
      // the subject and of this nara.
      const isSignedBySubjectOrMe = voter_ids?.some((id) => id === subject_id || id === me.id);
      const hasGuides = nara.mesh.guides().length > 0;
      const mayBeWithheld = source && isOldAndFromStranger(nsOfS(checkpoint.as_of_time), source);
      if (hasGuides && (!isSignedBySubjectOrMe || mayBeWithheld || wasWithheld(checkpoint)))
        return true;
      const life = recordOf(subject);
      if (life === undefined) return false;
      if (!isSignedBySubjectOrMe) return true;
      const claim = {
        subject,
        startTimeS,
        restarts: Number(observation.restarts),
        // Voters add at most five restarts to the last checkpoint, so a true one can have too few.
        countedAtS: 0,
        restartTolerance: Number(voterTolerance.restarts),
        countsRestartsUntilS: Number(checkpoint.as_of_time),
      };
      return (
        contradicts(claim, life) ||
        contradictsUptime(checkpoint, life) ||
        erasesRestarts(checkpoint)
      );
    },
  };
}
