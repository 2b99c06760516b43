/** Reports that a neighbour has restarted (docs/explanation/reports.md). */
import { nsOfS } from "../../base/nanoseconds.ts";
import {
  type HeardRestart,
  type PresenceReport,
  restartReportDelayMs,
  worthReporting,
} from "./mark-online.ts";
import { emitObservation } from "./observations.ts";
import { nowS, type PresenceState } from "./state.ts";

/** Emits the report after a random delay, if it is still needed then. */
export function scheduleRestartReport(
  state: PresenceState,
  report: Extract<PresenceReport, { type: "restart" }>,
): void {
  const { nara, neighbourhood } = state;
  const { clock, me, random } = nara;
  const { online } = nara.projections;
  const { subject, startTimeS } = report;
  const lastRestartS = BigInt(neighbourhood.get(subject)?.life.lastRestartS ?? nowS(state));
  const delayMs = restartReportDelayMs(random.fraction());
  // The id does not contain the observer. Keep fractions of a millisecond, so that the report of
  // each observer gets its own id.
  const atNs = nsOfS(lastRestartS) + BigInt(Math.round(delayMs * 1_000_000));
  nara.after(delayMs, () => {
    // Others take a restart as proof that the nara is online.
    if (online.latestPresenceOf(subject)?.state !== "ONLINE") return;
    if (!worthReporting(report, restartsInLedger(state, subject), me.name, clock.nowNs())) return;
    if (!state.takeReport(subject)) return;
    emitObservation(
      state,
      {
        subject,
        type: "restart",
        importance: 3n,
        start_time: BigInt(startTimeS),
        restart_num: BigInt(report.restartNum),
        last_restart: lastRestartS,
      },
      { atNs },
    );
  });
}

/** Only trusted reports count, because others could invent restarts in advance. */
const restartsInLedger = (
  { nara: { ledger } }: PresenceState,
  subject: string,
): readonly HeardRestart[] =>
  ledger
    .about(subject)
    .filter(({ id }) => ledger.isTrusted(id))
    .flatMap(({ kind, payload, tsNs }) =>
      kind === "observation" && payload.type === "restart"
        ? [
            {
              observer: payload.observer,
              tsNs,
              startTimeS: Number(payload.start_time),
              restartNum: Number(payload.restart_num),
            },
          ]
        : [],
    );
