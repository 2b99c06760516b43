/**
 * Go naras pass on unsigned reports from anybody. So a nara with standing may vouch for what a stranger has
 * invented. Once this nara has watched a neighbour for a while, it believes its own record more than such
 * hearsay (docs/decisions/standing.md, Hearsay).
 */
import { newForMs } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { isSigned, type SyncEventOf } from "../../events/sync-event.ts";
import type { PresenceState } from "./state.ts";

/** Voters tolerate the same difference (docs/protocol/mesh-runtime-checkpoints.md §5). */
const maxStartDifferenceS = 60;

/**
 * Whether the report is unsigned, and has another start time or more restarts than this nara knows. A lower
 * number contradicts only if the report is dated after the last known restart.
 */
export function contradictsOwnRecord(
  { nara, neighbourhood, own }: PresenceState,
  report: SyncEventOf<"observation">,
): boolean {
  const { subject, type, start_time, restart_num } = report.payload;
  const life = subject === nara.me.name ? own.life() : neighbourhood.get(subject)?.life;
  const nowMs = nara.clock.monotonicMs();
  const knownForMs = nowMs - (nara.keyring.pinnedAtMs(subject) ?? nowMs);
  if (isSigned(report) || !life?.startTimeS || knownForMs < newForMs) return false;
  if (start_time > 0n && Math.abs(Number(start_time) - life.startTimeS) > maxStartDifferenceS)
    return true;
  if (restart_num > life.restarts) return true;
  return (
    type === "restart" && restart_num < life.restarts && secondsOf(report.tsNs) > life.lastRestartS
  );
}
