/**
 * Go naras believe unsigned reports from anybody. They pass them on, and sign the figures in their votes. So
 * a nara with standing may vouch or vote for what a stranger has invented. Once this nara has watched a
 * neighbour for a while, it believes its own record more (docs/decisions/standing.md, Hearsay).
 */
import { setNewest } from "../../base/bounded-map.ts";
import { newForMs } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { type CheckpointPayload, voterTolerance } from "../../events/checkpoint.ts";
import { isSigned, type SyncEventOf } from "../../events/sync-event.ts";
import type { LifeRecord } from "../../neighbours/life-record.ts";
import { maxNeighbours } from "../../neighbours/neighbourhood.ts";
import type { Listening } from "./listening.ts";
import type { PresenceState } from "./state.ts";

export interface OwnRecord {
  /** Whether the report is unsigned, and has another start time or number of restarts than this nara knows. */
  refusesReport(report: SyncEventOf<"observation">): boolean;
  /**
   * Whether the figures differ from the record by more than voters tolerate, and no guide has voted for them.
   * Guides refuse hearsay too, and may have watched for longer.
   */
  refusesCheckpoint(checkpoint: CheckpointPayload): boolean;
}

/** Values that claims cannot change, unlike those of the record. Otherwise many small lies would add up. */
interface Baseline {
  startTimeS: number;
  /** Restarts that only checkpoints have counted. */
  toleratedRestarts: number;
  /** The last time for which this nara has missed messages, and its record when it first compared a claim then. */
  gap?: { readonly sinceNs: bigint; readonly life: LifeRecord };
}

/** What others say about the life of a nara. */
interface Claim {
  readonly subject: string;
  /** 0 if it says nothing about the start. */
  readonly startTimeS: number;
  readonly restarts: number;
  /** When the number of restarts was valid, Unix seconds; 0 if it may be older than the last restart. */
  readonly countedAtS: number;
  readonly restartTolerance: number;
}

const isNearStart = (oneS: number, otherS: number): boolean =>
  Math.abs(oneS - otherS) <= voterTolerance.startTimeS;

export function createOwnRecord(
  { nara, neighbourhood, own }: PresenceState,
  listening: Pick<Listening, "missedSinceNs">,
): OwnRecord {
  const { clock, keyring, ledger, standing } = nara;
  const baselines = new Map<string, Baseline>();

  /** Undefined while this nara must still learn the past of the subject from others. */
  const watchedLifeOf = (subject: string): LifeRecord | undefined => {
    const life = subject === nara.me.name ? own.life() : neighbourhood.get(subject)?.life;
    const nowMs = clock.monotonicMs();
    const knownForMs = nowMs - (keyring.pinnedAtMs(subject) ?? nowMs);
    return life?.startTimeS && knownForMs >= newForMs ? life : undefined;
  };

  const baselineOf = (subject: string, { startTimeS }: LifeRecord): Baseline => {
    const baseline = baselines.get(subject) ?? { startTimeS, toleratedRestarts: 0 };
    // Only signed events can move the start time further than the tolerance.
    if (!isNearStart(baseline.startTimeS, startTimeS)) baseline.startTimeS = startTimeS;
    setNewest(baselines, subject, baseline, maxNeighbours);
    return baseline;
  };

  /** The known restarts, and those that the subject has signed while this nara missed messages. */
  const possibleRestarts = (subject: string, life: LifeRecord, baseline: Baseline): number => {
    const sinceNs = listening.missedSinceNs();
    if (sinceNs === undefined) return life.restarts;
    if (baseline.gap?.sinceNs !== sinceNs) baseline.gap = { sinceNs, life };
    const { restarts, lastRestartS } = baseline.gap.life;
    const countNew = (kind: "chau" | "hey-there"): number =>
      ledger
        .targeting(kind, subject)
        .filter(({ tsNs }) => tsNs > sinceNs && secondsOf(tsNs) > lastRestartS).length;
    // A hey_there alone is no restart, because a nara also sends one when it reconnects.
    return Math.max(life.restarts, restarts + Math.min(countNew("chau"), countNew("hey-there")));
  };

  /** If the claim is accepted with too many restarts, later claims get less tolerance. */
  const isRefused = (claim: Claim): boolean => {
    const { subject, startTimeS, restarts, countedAtS, restartTolerance } = claim;
    const life = watchedLifeOf(subject);
    if (life === undefined) return false;
    const baseline = baselineOf(subject, life);
    if (startTimeS > 0 && !isNearStart(startTimeS, baseline.startTimeS)) return true;
    const extra = restarts - possibleRestarts(subject, life, baseline);
    if (extra <= 0) {
      return restarts + restartTolerance < life.restarts && countedAtS > life.lastRestartS;
    }
    if (baseline.toleratedRestarts + extra > restartTolerance) return true;
    baseline.toleratedRestarts += extra;
    return false;
  };

  /** The gate has verified the votes of all guides. */
  const hasVoteOfGuide = ({ voter_ids, subject_id }: CheckpointPayload): boolean =>
    (voter_ids ?? []).some(
      (id) => id !== subject_id && standing.isGuide(keyring.keyOfId(id) ?? ""),
    );

  return {
    refusesReport(report) {
      const { subject, type, start_time, restart_num } = report.payload;
      return (
        !isSigned(report) &&
        isRefused({
          subject,
          startTimeS: Number(start_time),
          restarts: Number(restart_num),
          countedAtS: type === "restart" ? secondsOf(report.tsNs) : 0,
          restartTolerance: 0,
        })
      );
    },
    refusesCheckpoint(checkpoint) {
      if (hasVoteOfGuide(checkpoint)) return false;
      const { subject, as_of_time, observation } = checkpoint;
      const ageS = Number(as_of_time) - (watchedLifeOf(subject)?.startTimeS ?? 0);
      const toleranceS = voterTolerance.startTimeS + voterTolerance.totalUptimeS;
      return (
        observation.total_uptime - toleranceS > ageS ||
        isRefused({
          subject,
          startTimeS: Number(observation.start_time),
          restarts: Number(observation.restarts),
          countedAtS: Number(as_of_time),
          restartTolerance: Number(voterTolerance.restarts),
        })
      );
    },
  };
}
