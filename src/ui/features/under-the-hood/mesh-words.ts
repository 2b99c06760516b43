/** What the inspector says about the mesh. */
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { MeshView } from "../../../nara/view/view.ts";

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
