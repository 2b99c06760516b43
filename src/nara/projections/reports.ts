/**
 * What other naras report about the life of one nara.
 *
 * A reporter is the observer that signed an observation, or the peer that vouches for an unsigned one.
 * Each reporter counts once, however many observations it sends: on each question its latest statement
 * counts. Its signed statements come before those that it only vouches for (docs/reference/differences.md,
 * Projections and Trust). Only reporters with standing count (docs/explanation/standing.md).
 */

import type { Mutable } from "../base/mutable.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { compareTimes } from "../events/time-order.ts";
import { plausibleRestarts, plausibleTimeS } from "./plausible.ts";
import { indexIn, insert, type Ordering } from "./sorted-list.ts";

/** What one observation says about its subject; 0 where it says nothing or something impossible. */
export interface Statement {
  readonly id: string;
  readonly tsNs: bigint;
  /** Signed by the observer. Otherwise a peer vouches for it. */
  readonly isSigned: boolean;
  readonly isRestart: boolean;
  /** Unix seconds. */
  readonly startTimeS: number;
  readonly restarts: number;
  /** Unix seconds. */
  readonly lastRestartS: number;
}

/** One reporter, and the values that count for it. */
export interface Reporter {
  readonly name: string;
  /** Unix seconds; 0 if it reported none. */
  readonly startTimeS: number;
  /** The statement that contains `startTimeS`. */
  readonly startTimeStatement: Statement | undefined;
  /** Number of restarts; 0 if it reported none. */
  readonly restarts: number;
  /** The statement that contains `restarts`. */
  readonly restartsStatement: Statement | undefined;
  /** The highest number of restarts in all its statements. */
  readonly mostRestarts: number;
  /** The latest restart in all its statements, Unix seconds. */
  readonly lastRestartS: number;
}

/** Tells whose reports about others count (trust/standing.ts). */
export interface TrustedReporters {
  has(name: string): boolean;
  /** Changes whenever `has` may return something else. */
  version(): number;
}

export const allReportersCount: TrustedReporters = { has: () => true, version: () => 0 };

/** All reports about one nara. */
export interface SubjectReports {
  add(report: ObservationReport): void;
  remove(report: ObservationReport): void;
  /** Those that count. */
  reporters(): readonly Reporter[];
  allReporters(): readonly Reporter[];
  /** All statements of a reporter, the most important one last. Callers must not keep the list. */
  statementsOf(reporter: string): readonly Statement[];
  /** Number of reporters. */
  readonly size: number;
}

export interface ObservationReport {
  readonly subject: string;
  /** Name of the reporter. */
  readonly reporter: string;
  readonly statement: Statement;
}

/** @param voucher the peer that vouches for an unsigned event; undefined for signed events */
export function reportFrom(
  event: SyncEvent,
  voucher: string | undefined,
): ObservationReport | undefined {
  if (event.kind !== "observation") return undefined;
  const { id, tsNs, payload } = event;
  const isRestart = payload.type === "restart";
  if (!isRestart && payload.type !== "first-seen") return undefined;
  return {
    subject: payload.subject,
    reporter: voucher ?? payload.observer,
    statement: {
      id,
      tsNs,
      isSigned: voucher === undefined,
      isRestart,
      startTimeS: plausibleTimeS(payload.start_time, tsNs),
      restarts: plausibleRestarts(payload),
      lastRestartS: plausibleTimeS(payload.last_restart, tsNs),
    },
  };
}

/** A reporter with its statements. One object holds both, because they are read often and together. */
interface ReporterRecord extends Mutable<Reporter> {
  /** In ascending order of importance. A plain list needs the least memory for few statements. */
  readonly statements: Statement[];
  /** The values must be computed again. */
  isStale: boolean;
}

export function createSubjectReports(trusted: TrustedReporters): SubjectReports {
  const records = new Map<string, ReporterRecord>();

  const allReporters = (): readonly Reporter[] => {
    const reporters: Reporter[] = [];
    for (const record of records.values()) {
      if (record.isStale) recompute(record);
      reporters.push(record);
    }
    return reporters;
  };

  return {
    allReporters,
    add({ reporter, statement }) {
      const record = records.get(reporter) ?? newRecord(reporter);
      records.set(reporter, record);
      insert(record.statements, statement, byImportance);
      if (record.statements.at(-1) === statement) applyStatement(record, statement);
      else record.isStale = true;
    },
    remove({ reporter, statement }) {
      const record = records.get(reporter);
      if (record === undefined) return;
      const index = indexIn(record.statements, statement, byImportance);
      if (index >= 0) record.statements.splice(index, 1);
      record.isStale = true;
      if (record.statements.length === 0) records.delete(reporter);
    },
    reporters: () => allReporters().filter(({ name }) => trusted.has(name)),
    statementsOf: (reporter) => records.get(reporter)?.statements ?? [],
    get size() {
      return records.size;
    },
  };
}

/** Signed statements are more important than others, then newer ones, then those that came first. */
const byImportance: Ordering<Statement> = {
  compare(left, right) {
    if (left.isSigned !== right.isSigned) return left.isSigned ? 1 : -1;
    return compareTimes(left.tsNs, right.tsNs);
  },
  isSame: (left, right) => left.id === right.id,
  insertEquals: "before",
};

const newRecord = (name: string): ReporterRecord => ({
  name,
  ...noStatements,
  statements: [],
  isStale: false,
});

const noStatements = {
  startTimeS: 0,
  startTimeStatement: undefined,
  restarts: 0,
  restartsStatement: undefined,
  mostRestarts: 0,
  lastRestartS: 0,
};

function recompute(record: ReporterRecord): void {
  Object.assign(record, noStatements);
  for (const statement of record.statements) applyStatement(record, statement);
  record.isStale = false;
}

/** Updates the values of a reporter with its most important statement. */
function applyStatement(record: ReporterRecord, statement: Statement): void {
  const { startTimeS, isSigned, isRestart, restarts, lastRestartS } = statement;
  // A Go nara that has restarted may see an old nara for the first time, and report that as its start.
  const isLaterUnsignedFirstSeen =
    !isSigned && !isRestart && record.startTimeS > 0 && startTimeS > record.startTimeS;
  if (startTimeS > 0 && !isLaterUnsignedFirstSeen) {
    record.startTimeS = startTimeS;
    record.startTimeStatement = statement;
  }
  if (isRestart && restarts > 0) {
    record.restarts = restarts;
    record.restartsStatement = statement;
  }
  record.mostRestarts = Math.max(record.mostRestarts, restarts);
  record.lastRestartS = Math.max(record.lastRestartS, lastRestartS);
}
