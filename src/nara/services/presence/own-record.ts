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
  contradictsReport(report: SyncEventOf<"observation">): boolean;
  /**
   * Whether the figures differ from the record by more than voters tolerate, and no guide has voted for them.
   * Guides refuse hearsay too, and may have watched for longer.
   */
  contradictsCheckpoint(checkpoint: CheckpointPayload): boolean;
}

/** Values that stay fixed while hearsay changes the record. Otherwise many small lies would add up. */
interface FixedValues {
  readonly startTimeS: number;
  /** The number before this nara missed messages. */
  readonly restarts: number;
  /** See `Listening`. */
  readonly missedSinceNs: bigint | undefined;
}

/** What others say about the life of a nara. */
interface Claim {
  readonly subject: string;
  /** 0 if it says nothing about the start. */
  readonly startTimeS: bigint;
  readonly restarts: bigint;
  /** When the number of restarts was valid, Unix seconds; 0 if it may be older than the last restart. */
  readonly countedAtS: number;
  readonly restartTolerance: bigint;
}

const isNearStart = (oneS: number, otherS: number): boolean =>
  Math.abs(oneS - otherS) <= voterTolerance.startTimeS;

export function createOwnRecord(
  { nara, neighbourhood, own }: PresenceState,
  listening: Pick<Listening, "missedSinceNs">,
): OwnRecord {
  const { clock, keyring, ledger, standing } = nara;
  const fixedValues = new Map<string, FixedValues>();

  /** Undefined while this nara must still learn the past of the subject from others. */
  const watchedLifeOf = (subject: string): LifeRecord | undefined => {
    const life = subject === nara.me.name ? own.life() : neighbourhood.get(subject)?.life;
    const nowMs = clock.monotonicMs();
    const knownForMs = nowMs - (keyring.pinnedAtMs(subject) ?? nowMs);
    return life?.startTimeS && knownForMs >= newForMs ? life : undefined;
  };

  const contradicts = (claim: Claim): boolean => {
    const { subject, startTimeS, restarts, countedAtS, restartTolerance } = claim;
    const life = watchedLifeOf(subject);
    if (life === undefined) return false;
    const fixed = fixValues(subject, life);
    const maxRestarts = Math.max(life.restarts, fixed.restarts + missedStarts(subject));
    return (
      (startTimeS > 0n && !isNearStart(Number(startTimeS), fixed.startTimeS)) ||
      restarts - restartTolerance > maxRestarts ||
      (restarts + restartTolerance < life.restarts && countedAtS > life.lastRestartS)
    );
  };

  const fixValues = (subject: string, life: LifeRecord): FixedValues => {
    const missedSinceNs = listening.missedSinceNs();
    const before = fixedValues.get(subject) ?? { ...life, missedSinceNs };
    const isSameGap = missedSinceNs !== undefined && missedSinceNs === before.missedSinceNs;
    // Only signed events can move the start time further than the tolerance.
    const { startTimeS } = isNearStart(before.startTimeS, life.startTimeS) ? before : life;
    const fixed = { startTimeS, restarts: (isSameGap ? before : life).restarts, missedSinceNs };
    setNewest(fixedValues, subject, fixed, maxNeighbours);
    return fixed;
  };

  /** How often the subject may have started while this nara missed messages. Each start has a hey_there. */
  const missedStarts = (subject: string): number => {
    const sinceNs = listening.missedSinceNs();
    if (sinceNs === undefined) return 0;
    return ledger.targeting("hey-there", subject).filter(({ tsNs }) => tsNs > sinceNs).length;
  };

  /** The gate has verified the votes of all guides. */
  const hasVoteOfGuide = ({ voter_ids, subject_id }: CheckpointPayload): boolean =>
    (voter_ids ?? []).some(
      (id) => id !== subject_id && standing.isGuide(keyring.keyOfId(id) ?? ""),
    );

  return {
    contradictsReport(report) {
      const { subject, type, start_time, restart_num } = report.payload;
      return (
        !isSigned(report) &&
        contradicts({
          subject,
          startTimeS: start_time,
          restarts: restart_num,
          countedAtS: type === "restart" ? secondsOf(report.tsNs) : 0,
          restartTolerance: 0n,
        })
      );
    },
    contradictsCheckpoint(checkpoint) {
      if (hasVoteOfGuide(checkpoint)) return false;
      const { subject, as_of_time, observation } = checkpoint;
      const ageS = Number(as_of_time) - (watchedLifeOf(subject)?.startTimeS ?? 0);
      const toleranceS = voterTolerance.startTimeS + voterTolerance.totalUptimeS;
      return (
        observation.total_uptime - toleranceS > ageS ||
        contradicts({
          subject,
          startTimeS: observation.start_time,
          restarts: observation.restarts,
          countedAtS: Number(as_of_time),
          restartTolerance: voterTolerance.restarts,
        })
      );
    },
  };
}
