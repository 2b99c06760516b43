/** Pure functions that describe the mesh and imports in the network settings. */
import type { DropCount, MeshView } from "../../../app/view/view.ts";
import type { ViewTexts } from "../../../locales/catalogue.ts";
import type { DropReason } from "../../../nara/base/drops.ts";
import type { RestoreStats } from "../../../nara/sync/dump.ts";
import { narasPath } from "../../../shared/server-contract.ts";

/**
 * Describes the progress of fetching missed events, or the last result. Returns "" if no fetch has
 * run yet.
 */
export function recoveryText(
  texts: ViewTexts["recovery"],
  { recoveryProgress, lastRecovery }: Pick<MeshView, "recoveryProgress" | "lastRecovery">,
): string {
  if (recoveryProgress !== null) return texts.progress(recoveryProgress.eventCount);
  if (lastRecovery === null) return "";
  const { eventCount, sources } = lastRecovery;
  return texts.fetched(eventCount, sources.length);
}

/**
 * Returns the entry URL of a nara's web API, which dashboards read (docs/reference/server.md, Web
 * API).
 *
 * @param address the nara's mesh address, `LABEL@HOST`
 * @param origin the origin of its server
 */
export const webApiUrl = (address: string, origin: string): string =>
  `${origin}/${narasPath}/${address.split("@", 1)[0]}/narae.json`;

/**
 * Counts the invalid lines and rejected events of an import by reason, the most frequent reason
 * first.
 */
export function countImportRejections({ bad, dropped }: RestoreStats): readonly DropCount[] {
  const counts = new Map<DropReason, number>();
  for (const [reason, count] of [...Object.entries(bad), ...Object.entries(dropped)]) {
    counts.set(reason as DropReason, (counts.get(reason as DropReason) ?? 0) + count);
  }
  return [...counts]
    .map(([reason, count]) => ({ reason, count }))
    .sort((a, b) => b.count - a.count || (a.reason < b.reason ? -1 : 1));
}
