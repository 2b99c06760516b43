/** Decides which actions the map offers. */
import type { CommandResults } from "../../../../worker/protocol.ts";
import { isCutOff } from "../../../connection/connection-status.ts";
import type { NetworkSource } from "../base/source.ts";

const actionNames = ["postcard", "checkpoint", "stash"] as const;
export type ActionName = (typeof actionNames)[number];

/**
 * Returns the actions that can start now.
 *
 * @param readiness undefined until the nara has responded
 */
export function listAvailableActions(
  view: NetworkSource["view"],
  readiness: CommandResults["describeCheckpointReadiness"] | undefined,
): readonly ActionName[] {
  if (isCutOff(view) || !view.neighbours.some(({ online }) => online === "ONLINE")) return [];
  const hasMesh = view.mesh.error === undefined;
  const isAvailable = {
    postcard: hasMesh,
    checkpoint: view.plaza.state === "open" && readiness !== undefined && !readiness.obstacle,
    stash: hasMesh && view.stash.exists && !view.stash.isSearching,
  };
  return actionNames.filter((action) => isAvailable[action]);
}
