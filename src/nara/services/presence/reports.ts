/**
 * What this nara reports to the network about others: new naras, restarts, and who came or left
 * (docs/reference/protocol/presence-and-life.md §5; docs/explanation/reports.md).
 */
import { nsOfMs } from "../../base/nanoseconds.ts";
import { isOwnGuide } from "../../mesh/is-own-guide.ts";
import {
  type ChangeReports,
  type ChangeReportsParts,
  createChangeReports,
  startTogetherNs,
} from "./change-reports.ts";
import type { PresenceReport } from "./mark-online.ts";
import { scheduleRestartReport } from "./restart-reports.ts";
import { createStartReports, type StartReportsParts, zinesArrivedMs } from "./start-reports.ts";
import type { PresenceState } from "./state.ts";

export interface Reports extends Pick<ChangeReports, "reportChange"> {
  /** Emits a report after a delay, if it is still needed then. */
  schedule(report: PresenceReport): void;
  /**
   * Reports neighbours whose state is missing in the ledger: those that came or left, and those
   * whose start nobody has reported. To be called every few seconds.
   */
  check(): void;
}

export type ReportsParts = StartReportsParts & Pick<ChangeReportsParts, "listensSinceS">;

/** The search for missed absences reads much of the ledger, so only some checks do it. */
const checksPerSearch = 3;

export function createReports(state: PresenceState, parts: ReportsParts): Reports {
  const { hasJustReturned, listensSinceS } = parts;
  const { nara, neighbourhood, own } = state;
  const { clock, keyring, ledger, me } = nara;
  const startedNs = clock.nowNs();
  let checks = 0;

  const mayLearnMore = (): boolean =>
    hasJustReturned() || clock.nowNs() - startedNs < nsOfMs(zinesArrivedMs);

  /**
   * Whether the whole network has started with this nara, because no nara with standing has told it anything older.
   * Then others cannot know more about the neighbours.
   */
  const isNetworkNew = (): boolean => {
    const [oldest] = ledger.since(0n, 1, ({ id }) => ledger.isTrusted(id));
    return oldest !== undefined && oldest.tsNs > startedNs - startTogetherNs;
  };

  const starts = createStartReports(state, parts);
  const changes = createChangeReports(state, {
    listensSinceS,
    mayLearnMore,
    firstEventS: starts.firstEventS,
  });

  return {
    reportChange: changes.reportChange,
    check() {
      const nobodyKnowsMore = isOwnGuide(nara) || isNetworkNew();
      const searchesAbsences = ++checks % checksPerSearch === 0 && !mayLearnMore();
      if (searchesAbsences) {
        changes.reportMissedAbsences(me.name, own.life());
        for (const name of nara.projections.uptimes.names()) changes.endUptimeIfGone(name);
      }
      changes.reportSelfOnline();
      for (const neighbour of neighbourhood.all()) {
        if (!neighbour.isMet) continue;
        changes.updateSeenAbsent(neighbour);
        // A name that is known only from newspapers may get another owner, who would inherit the reports.
        if (!keyring.isProven(neighbour.name)) continue;
        if (searchesAbsences) changes.reportMissedAbsences(neighbour.name, neighbour.life);
        changes.reportIfItCameOrLeft(neighbour);
        starts.reportStartIfUnknown(neighbour, nobodyKnowsMore);
      }
    },
    schedule(report) {
      // Others were here and have reported it already. This nara fetches their reports now.
      if (hasJustReturned()) return;
      if (report.type === "first-seen") starts.scheduleFirstSeen(report.subject, report.startTimeS);
      else scheduleRestartReport(state, report);
    },
  };
}
