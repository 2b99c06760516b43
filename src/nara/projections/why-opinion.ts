/** Finds the events behind an opinion, and says which of them count. */
import {
  type Checkpoint,
  checkpointStartS,
  confirmedRestarts,
  isOnlyReporter,
  meanRestarts,
  meanStartTime,
  mostRestartsOf,
  type Opinions,
  startTimesAfter,
} from "./opinion.ts";
import type { Reason, ReasonStatus } from "./reasons.ts";
import type { Reporter, Statement, SubjectReports } from "./reports.ts";
import type { TrimmedMean } from "./trimmed-mean.ts";

/** The events behind a belief: the checkpoint first, then the reports, the newest first. */
export function whyOpinion(
  opinions: Pick<Opinions, "sourcesOf" | "opinionOf">,
  name: string,
  belief: "start-time" | "restarts" | "last-restart",
): readonly Reason[] {
  const [reports, checkpoint] = opinions.sourcesOf(name);
  if (belief === "start-time") return whyStartTime(reports, checkpoint);
  if (belief === "restarts") return whyRestarts(reports, checkpoint);
  // Only the uptime depends on the time, so any time will do.
  return whyLastRestart(reports, opinions.opinionOf(name, 0).lastRestartS);
}

/** Finds the value in a statement, and whether it counts. */
type Assess = (statement: Statement, by: Reporter) => { value: number; status: ReasonStatus };

function whyStartTime(
  reports: SubjectReports,
  checkpoint: Checkpoint | undefined,
): readonly Reason[] {
  const checkpointS = checkpointStartS(checkpoint);
  const mean = meanStartTime(reports.reporters());
  const reasons = reasonsFrom(reports, (statement, by) => {
    const value = statement.startTimeS;
    const isLatest = checkpointS === 0 && statement === by.startTimeStatement;
    return { value, status: isLatest ? statusWithin(mean, value) : "superseded" };
  });
  if (checkpoint === undefined || checkpointS === 0) return reasons;
  return [{ id: checkpoint.id, status: "kept", reporter: "", value: checkpointS }, ...reasons];
}

function whyRestarts(
  reports: SubjectReports,
  checkpoint: Checkpoint | undefined,
): readonly Reason[] {
  const reporters = reports.reporters();
  const mean = meanRestarts(reporters);
  if (checkpoint === undefined) {
    const highest = isOnlyReporter(reporters) ? mostRestartsOf(reporters) : undefined;
    return reasonsFrom(reports, (statement, by) => {
      const value = statement.restarts;
      if (highest !== undefined) {
        return { value, status: value === highest ? "kept" : "superseded" };
      }
      const isLatest = statement === by.restartsStatement;
      return { value, status: isLatest ? statusWithin(mean, value) : "superseded" };
    });
  }
  const { as_of_time, observation } = checkpoint.payload;
  const confirmed = confirmedRestarts(reporters, mean);
  const starts = startTimesAfter(reports, Number(as_of_time));
  const reasons = reasonsFrom(reports, (statement, by) => {
    const value = statement.restarts;
    if (starts.has(statement.startTimeS)) return { value, status: "kept" };
    const isLatest = confirmed > observation.restarts && statement === by.restartsStatement;
    if (!isLatest || value < confirmed) return { value, status: "superseded" };
    return { value, status: value === confirmed ? "kept" : "outlier" };
  });
  const value = Number(observation.restarts);
  return [{ id: checkpoint.id, status: "kept", reporter: "", value }, ...reasons];
}

const whyLastRestart = (reports: SubjectReports, latestS: number): readonly Reason[] =>
  reasonsFrom(reports, ({ lastRestartS: value }) => ({
    value,
    status: value === latestS ? "kept" : "superseded",
  }));

const statusWithin = ({ lowest, highest }: TrimmedMean, value: number): ReasonStatus =>
  value >= lowest && value <= highest ? "kept" : "outlier";

/** All statements that contain a value, the newest first. */
function reasonsFrom(reports: SubjectReports, assess: Assess): readonly Reason[] {
  const trusted = new Set(reports.reporters());
  return reports
    .allReporters()
    .flatMap((by) => reports.statementsOf(by.name).map((statement) => ({ statement, by })))
    .sort((left, right) => Number(right.statement.tsNs - left.statement.tsNs))
    .map(({ statement, by }) => ({
      id: statement.id,
      reporter: by.name,
      ...assess(statement, by),
      ...(!trusted.has(by) && { status: "untrusted" as const }),
    }))
    .filter(({ value }) => value > 0);
}
