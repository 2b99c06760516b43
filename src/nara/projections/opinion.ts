/**
 * What a nara believes about the life of another one: when it started, how often and when it
 * restarted, and how long it was up (docs/reference/protocol/events-and-ledger.md §8, Opinion).
 *
 * | value | without a checkpoint | with a checkpoint |
 * |---|---|---|
 * | start time | trimmed mean of the reporters (reports.ts) | the checkpoint's |
 * | restarts | trimmed mean of the reporters that are not outdated; the highest number if there is only one reporter | the checkpoint's and the restarts since then, or more if two reporters have counted more |
 * | last restart | the latest that anybody reported | the same |
 * | uptime | uptime.ts | the same |
 *
 * Checkpoints in the ledger are verified. Several naras agreed on them, so they count more than single
 * reporters (docs/reference/differences.md, Projections).
 */
import { voterTolerance } from "../events/checkpoint.ts";
import type { SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import { plausibleTimeS } from "./plausible.ts";
import {
  allReportersCount,
  createSubjectReports,
  type Reporter,
  reportFrom,
  type Statement,
  type SubjectReports,
  type TrustedReporters,
} from "./reports.ts";
import { type TrimmedMean, trimmedMean, trimmedMeanPositive } from "./trimmed-mean.ts";
import type { Uptimes } from "./uptime.ts";

/** Values are 0 while nothing is known. */
export interface Opinion {
  /** Unix seconds. */
  readonly startTimeS: number;
  readonly restarts: number;
  /** Unix seconds. */
  readonly lastRestartS: number;
  readonly totalUptimeS: number;
}

/** When a nara started, and how often and when it restarted; zeros if this is unknown. */
export type LifeFacts = Pick<Opinion, "startTimeS" | "restarts" | "lastRestartS">;

export interface Opinions {
  /** @param voucher the peer that vouches for an unsigned event; undefined for signed events */
  add(event: SyncEvent, voucher: string | undefined): void;
  /** Removes an event that was added with the same voucher. */
  remove(event: SyncEvent, voucher: string | undefined): void;
  /** @param nowS Unix seconds. */
  opinionOf(subject: string, nowS: number): Opinion;
  /**
   * The highest number of restarts that two reporters have confirmed. If only one has reported
   * anything about `subject`, its number counts.
   */
  confirmedRestartsOf(subject: string): number;
  /** Of the reporters that have signed their number of restarts, the one with the highest. */
  signerOfMostRestarts(subject: string): Reporter | undefined;
  /** The reports and the checkpoint from which the opinion about a nara follows (why-opinion.ts). */
  sourcesOf(subject: string): readonly [SubjectReports, Checkpoint | undefined];
}

/** The result of all reports about a nara, together with its checkpoint. */
interface CombinedReports {
  readonly startTimeS: number;
  readonly restarts: number;
  /** See `Opinions.confirmedRestartsOf`. */
  readonly confirmedRestarts: number;
  readonly topReporter: Reporter | undefined;
  readonly lastRestartS: number;
  /** Id of the checkpoint that was used, "" without one. */
  readonly checkpointId: string;
  /** See `TrustedReporters`. */
  readonly trustedVersion: number;
}

interface Subject {
  readonly reports: SubjectReports;
  /** Undefined after a report was added or removed. */
  combined: CombinedReports | undefined;
}

/** @param uptimes must contain the same events, without the unsigned ones */
export function createOpinions(
  uptimes: Uptimes,
  trusted: TrustedReporters = allReportersCount,
): Opinions {
  const subjects = new Map<string, Subject>();

  const combinedReportsOf = (name: string): CombinedReports => {
    const checkpoint = uptimes.checkpointOf(name);
    const checkpointId = checkpoint?.id ?? "";
    const trustedVersion = trusted.version();
    const subject = subjects.get(name);
    const known = subject?.combined;
    if (known?.checkpointId === checkpointId && known.trustedVersion === trustedVersion)
      return known;
    const reports = subject?.reports ?? createSubjectReports(trusted);
    const combined = combineReports(reports, checkpoint, trustedVersion);
    if (subject !== undefined) subject.combined = combined;
    return combined;
  };

  return {
    add(event, voucher) {
      const report = reportFrom(event, voucher);
      if (report === undefined) return;
      const subject = subjects.get(report.subject) ?? {
        reports: createSubjectReports(trusted),
        combined: undefined,
      };
      subjects.set(report.subject, subject);
      subject.reports.add(report);
      subject.combined = undefined;
    },
    remove(event, voucher) {
      const report = reportFrom(event, voucher);
      const subject = report === undefined ? undefined : subjects.get(report.subject);
      if (report === undefined || subject === undefined) return;
      subject.reports.remove(report);
      subject.combined = undefined;
      if (subject.reports.size === 0) subjects.delete(report.subject);
    },
    opinionOf(name, nowS) {
      const { startTimeS, restarts, lastRestartS, checkpointId } = combinedReportsOf(name);
      const isKnown = checkpointId !== "" || subjects.has(name);
      const totalUptimeS = isKnown ? uptimes.uptimeOf(name, nowS) : 0;
      return { startTimeS, restarts, lastRestartS, totalUptimeS };
    },
    confirmedRestartsOf: (name) => combinedReportsOf(name).confirmedRestarts,
    signerOfMostRestarts: (name) => combinedReportsOf(name).topReporter,
    sourcesOf: (name) => [
      subjects.get(name)?.reports ?? createSubjectReports(trusted),
      uptimes.checkpointOf(name),
    ],
  };
}

export type Checkpoint = SyncEventOf<"checkpoint">;

function combineReports(
  reports: SubjectReports,
  checkpoint: Checkpoint | undefined,
  trustedVersion: number,
): CombinedReports {
  const reporters = reports.reporters();
  const { restarts, confirmed } = restartsFrom(reports, checkpoint);
  return {
    startTimeS: startTimeFrom(reports, checkpoint).startTimeS,
    restarts,
    confirmedRestarts: checkpoint !== undefined || reporters.length === 1 ? restarts : confirmed,
    topReporter: reporters.reduce<Reporter | undefined>(
      (most, one) =>
        one.restartsStatement?.isSigned && one.restarts > (most?.restarts ?? 0) ? one : most,
      undefined,
    ),
    lastRestartS: reporters.reduce((latest, { lastRestartS }) => Math.max(latest, lastRestartS), 0),
    checkpointId: checkpoint?.id ?? "",
    trustedVersion,
  };
}

/** A start time, and how it was found. */
interface FoundStartTime {
  readonly startTimeS: number;
  /** Missing if the start time is that of the checkpoint. */
  readonly mean?: TrimmedMean;
}

/** The start time of the checkpoint counts, unless it is impossible. */
export function startTimeFrom(
  reports: SubjectReports,
  checkpoint: Checkpoint | undefined,
): FoundStartTime {
  const signedS =
    checkpoint && plausibleTimeS(checkpoint.payload.observation.start_time, checkpoint.tsNs);
  if (signedS) return { startTimeS: signedS };
  const mean = trimmedMeanPositive(reports.reporters().map(({ startTimeS }) => startTimeS));
  return { startTimeS: mean.mean, mean };
}

/** A number of restarts, and how it was found. Without `mean` and `laterStarts`, there is one reporter. */
interface FoundRestarts {
  readonly restarts: number;
  /** See `confirmedRestarts`. */
  readonly confirmed: number;
  /** Set if the number is the mean of the reporters. */
  readonly mean?: TrimmedMean;
  /** The reporters that `mean` leaves out. */
  readonly outdated?: ReadonlySet<Reporter>;
  /** Set if there is a checkpoint: the start times after it. */
  readonly laterStarts?: ReadonlySet<number>;
}

export function restartsFrom(
  reports: SubjectReports,
  checkpoint: Checkpoint | undefined,
): FoundRestarts {
  const reporters = reports.reporters();
  const mean = meanRestarts(reporters);
  const confirmed = confirmedRestarts(reporters, mean);
  if (checkpoint !== undefined) {
    // Every later start time is one more restart. If at least two reporters have counted more, their
    // number counts. They may have done so before the checkpoint, because voters also sign a number that
    // is a little too low.
    const { as_of_time, observation } = checkpoint.payload;
    const laterStarts = startTimesAfter(reports, Number(as_of_time));
    const restarts = Math.max(Number(observation.restarts) + laterStarts.size, confirmed);
    return { restarts, confirmed, laterStarts };
  }
  if (reporters.filter(({ restarts }) => restarts > 0).length > 1) {
    const outdated = outdatedReporters(reporters, confirmed);
    const currentMean =
      outdated.size === 0 ? mean : meanRestarts(reporters.filter((one) => !outdated.has(one)));
    return { restarts: currentMean.mean, confirmed, mean: currentMean, outdated };
  }
  // The highest number counts if there is only one reporter, because there is nothing to compare.
  const restarts = reporters.reduce((most, { mostRestarts }) => Math.max(most, mostRestarts), 0);
  return { restarts, confirmed };
}

const meanRestarts = (reporters: readonly Reporter[]): TrimmedMean =>
  trimmedMeanPositive(reporters.map(({ restarts }) => restarts));

/** Two reported times belong to the same restart if they differ by less than this. */
const sameRestartWithinS = 600;

/** Reporters whose last number is about an earlier restart, and far below the confirmed one. */
function outdatedReporters(
  reporters: readonly Reporter[],
  confirmed: number,
): ReadonlySet<Reporter> {
  const confirmedAtS = reporters
    .filter(
      ({ restarts, restartsStatement }) => restarts === confirmed && restartsStatement?.isSigned,
    )
    .reduce((latestS, { lastRestartS }) => Math.max(latestS, lastRestartS), 0);
  const earlierS = confirmedAtS - sameRestartWithinS;
  return new Set(
    reporters.filter(
      ({ restarts, lastRestartS }) =>
        lastRestartS > 0 &&
        lastRestartS < earlierS &&
        confirmed - restarts > voterTolerance.restarts,
    ),
  );
}

/**
 * The highest number that at least two reporters have reached; 0 if there are fewer. The number only
 * grows, so those that reported less have missed restarts. Outliers are ignored.
 */
function confirmedRestarts(reporters: readonly Reporter[], { highest }: TrimmedMean): number {
  let most = 0;
  let secondMost = 0;
  for (const { restarts } of reporters) {
    if (restarts > highest) continue;
    secondMost = Math.max(secondMost, Math.min(most, restarts));
    most = Math.max(most, restarts);
  }
  return secondMost;
}

/**
 * Start times after `asOfS`. Reporters with more than five times as many as the median are ignored,
 * because they may have invented them.
 */
function startTimesAfter(reports: SubjectReports, asOfS: number): ReadonlySet<number> {
  const startsByReporter = reports
    .reporters()
    .map(({ name }) => new Set(restartTimesAfter(reports.statementsOf(name), asOfS)))
    .filter(({ size }) => size > 0);
  const { lowest, highest } = trimmedMean(startsByReporter.map(({ size }) => size));
  const credible = startsByReporter.filter(({ size }) => size >= lowest && size <= highest);
  return new Set(credible.flatMap((starts) => [...starts]));
}

const restartTimesAfter = (statements: readonly Statement[], asOfS: number): readonly number[] =>
  statements
    .filter(({ isRestart, startTimeS }) => isRestart && startTimeS > asOfS)
    .map(({ startTimeS }) => startTimeS);
