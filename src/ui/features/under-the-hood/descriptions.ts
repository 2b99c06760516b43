/** The inspector's descriptions of an event's origin, the state of the mesh, and the errors of an import. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { DropReason } from "../../../nara/base/drops.ts";
import type { RestoreReport } from "../../../nara/sync/dump.ts";
import type { DropCount, EventView, MeshView, ShownArrival } from "../../../nara/view/view.ts";

/** Names the author of the event or the naras that passed it on, and says whether it is signed. */
export const proofText = (
  texts: Catalogue["event"],
  { signed, author, vouchers }: EventView,
): string => {
  if (signed) return author === "" ? texts.signedBySeveral : texts.signedBy(author);
  return vouchers.length === 0 ? texts.notSigned : texts.toldBy(vouchers);
};

/** How the event came to my nara. */
export const arrivalText = (
  texts: Catalogue["event"],
  arrival: ShownArrival | undefined,
): string => {
  if (arrival === undefined) return texts.arrival.forgotten;
  return arrival.path === "zine" || arrival.path === "sync"
    ? texts.arrival[arrival.path](arrival.from)
    : texts.arrival[arrival.path];
};

/** The progress of fetching missed events, or its last result; "" before the first time. */
export function recoveryText(
  texts: Catalogue["recovery"],
  { recoveryProgress, lastRecovery }: Pick<MeshView, "recoveryProgress" | "lastRecovery">,
): string {
  if (recoveryProgress !== null) return texts.progress(recoveryProgress.eventCount);
  if (lastRecovery === null) return "";
  const { eventCount, sources } = lastRecovery;
  return sources.length === 0 ? texts.nothingMissed : texts.fetched(eventCount, sources.length);
}

/** Port of addresses without a port (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const meshPort = 7433;

/** The URL that dashboards read first (docs/reference/server.md, Web API). @param address the mesh address. */
export const webApiUrl = (address: string): string =>
  `http://${address.includes(":") ? address : `${address}:${meshPort}`}/narae.json`;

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
