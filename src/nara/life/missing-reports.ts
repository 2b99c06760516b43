/**
 * The reports that follow from a life, and that the ledger lacks. They are output only: no nara that has
 * watched a life reads them. Go naras need them, because they compute uptimes from status changes alone, and
 * send none themselves (docs/reference/protocol/events-and-ledger.md §5, Uptime).
 *
 * Go naras take each report except OFFLINE and MISSING as proof that the nara was online at its time. So a
 * report has the time of what it reports, and not the time at which it is made.
 */
import { nsOfMs } from "../base/nanoseconds.ts";
import type { ObservationPayload } from "../events/observation.ts";
import type { FoldedLife, LifeChange } from "./fold.ts";
import { type Reports, reportedStartS, reportedUptime } from "./reports.ts";

export interface MissingReport {
  readonly atNs: bigint;
  readonly fields: Partial<ObservationPayload>;
}

/** The last evidence may be a contact that was on its way while the nara left. This much earlier, it was online. */
const certainlyOnlineMs = 60_000;

/**
 * The oldest status change that is missing. Ask again when it is in the ledger.
 *
 * @param isGuide a guide's gap in listening is the downtime of its plaza, so nobody was online in it
 */
export function missingChange(
  { summary, changes }: FoldedLife,
  reports: Reports,
  isGuide: boolean,
): MissingReport | undefined {
  const countedFromMs = reportedUptime({ ...reports, backfillStartS: 0, observations: [] }).atMs;
  const unreported = changes.find(
    ({ online, atMs }) =>
      (online !== "" || isGuide) &&
      atMs > countedFromMs &&
      reportedUptime(reports, atMs).isUp !== (online === "ONLINE"),
  );
  if (unreported !== undefined) return statusChange(unreported);
  // A checkpoint, or a false report of another nara, has stopped the count during the present run.
  const { isUp, atMs } = reportedUptime(reports);
  const hasGoneOn = atMs === countedFromMs || atMs < summary.lastSeenMs;
  return summary.online === "ONLINE" && !isUp && hasGoneOn
    ? statusChange({ online: "ONLINE", atMs: atMs + 1 })
    : undefined;
}

const statusChange = ({ online, atMs }: Omit<LifeChange, "restart">): MissingReport => ({
  atNs: nsOfMs(atMs),
  fields: { type: "status-change", importance: 2n, online_state: online || "MISSING" },
});

/** Only restarts that the observer has seen. Its signature must not confirm a number that it was only told. */
export function missingRestart(
  { summary, changes }: FoldedLife,
  { observations }: Reports,
): MissingReport | undefined {
  const last = changes.findLast(({ restart }) => restart > 0);
  if (last === undefined || summary.startMs === 0) return undefined;
  const isReported = observations.some(
    ({ emitter, payload }) => emitter !== "" && payload.restart_num >= last.restart,
  );
  if (isReported) return undefined;
  const fields = {
    type: "restart",
    importance: 3n,
    start_time: wholeSeconds(summary.startMs),
    restart_num: BigInt(last.restart),
    last_restart: wholeSeconds(last.atMs),
  };
  return { atNs: nsOfMs(last.atMs), fields };
}

/** Undefined if the start is reported, or unknown. */
export function missingStart({ summary }: FoldedLife, reports: Reports): MissingReport | undefined {
  const { startMs, lastSeenMs, online } = summary;
  if (startMs === 0 || reportedStartS(reports) > 0) return undefined;
  // Go naras pass on only the events of the last five minutes.
  const atMs = online === "ONLINE" ? Math.max(startMs, lastSeenMs - certainlyOnlineMs) : startMs;
  const fields = { type: "first-seen", importance: 3n, start_time: wholeSeconds(startMs) };
  return { atNs: nsOfMs(atMs), fields };
}

const wholeSeconds = (ms: number): bigint => BigInt(Math.floor(ms / 1000));
