/** Counts why events of an imported file were not remembered. */

import type { DropReason } from "../../../nara/base/drops.ts";
import type { RestoreReport } from "../../../nara/sync/dump.ts";
import type { DropCount } from "../../../nara/view/view.ts";

/** The most frequent reason first. Includes lines that are not events. */
export function importRefusals({ bad, refused }: RestoreReport): readonly DropCount[] {
  const counts = new Map<DropReason, number>();
  for (const [reason, count] of [...Object.entries(bad), ...Object.entries(refused)]) {
    counts.set(reason as DropReason, (counts.get(reason as DropReason) ?? 0) + count);
  }
  return [...counts]
    .map(([reason, count]) => ({ reason, count }))
    .sort((one, other) => other.count - one.count || (one.reason < other.reason ? -1 : 1));
}
