/** Finds the events behind an opinion, and says which of them count. */
import { compareTimes } from "../events/time-order.ts";
import { type Checkpoint, type Opinions, restartsFrom, startTimeFrom } from "./opinion.ts";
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
  const { startTimeS, mean } = startTimeFrom(reports, checkpoint);
  const reasons = reasonsFrom(reports, (statement, by) => {
    const value = statement.startTimeS;
    const isInMean = mean !== undefined && statement === by.startTimeStatement;
    return { value, status: isInMean ? statusWithin(mean, value) : "superseded" };
  });
  if (checkpoint === undefined || mean !== undefined) return reasons;
  return [{ id: checkpoint.id, status: "kept", reporter: "", value: startTimeS }, ...reasons];
}

function whyRestarts(
  reports: SubjectReports,
  checkpoint: Checkpoint | undefined,
): readonly Reason[] {
  const { restarts, confirmed, mean, outdated, laterStarts } = restartsFrom(reports, checkpoint);
  if (checkpoint === undefined) {
    return reasonsFrom(reports, (statement, by) => {
      const value = statement.restarts;
      if (mean === undefined) return { value, status: value === restarts ? "kept" : "superseded" };
      const isLatest = statement === by.restartsStatement && !outdated?.has(by);
      return { value, status: isLatest ? statusWithin(mean, value) : "superseded" };
    });
  }
  const { observation } = checkpoint.payload;
  const reasons = reasonsFrom(reports, (statement, by) => {
    const value = statement.restarts;
    if (laterStarts?.has(statement.startTimeS)) return { value, status: "kept" };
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
    .sort((left, right) => compareTimes(right.statement.tsNs, left.statement.tsNs))
    .map(({ statement, by }) => ({
      id: statement.id,
      reporter: by.name,
      ...assess(statement, by),
      ...(!trusted.has(by) && { status: "untrusted" as const }),
    }))
    .filter(({ value }) => value > 0);
}
