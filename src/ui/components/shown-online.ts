/** Whether a neighbour is shown as online. A nara that is cut off cannot know it. */
import type { FriendView, NeighbourView, OnlineState } from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";

/**
 * Whether the nara has lost the plaza and cannot be called over the mesh. Then it does not know who
 * is online. False while it connects for the first time.
 */
export const isCutOff = ({ plaza, mesh }: Pick<NaraView, "plaza" | "mesh">): boolean =>
  mesh.trouble !== "" &&
  (plaza.state === "offline" || (plaza.state === "connecting" && plaza.attempt > 1));

/** `UNKNOWN`: it was online when the nara was cut off. */
export type ShownOnline = OnlineState | "UNKNOWN";

export const shownOnline = (
  { online }: Pick<NeighbourView, "online">,
  view: Parameters<typeof isCutOff>[0],
): ShownOnline => (online === "ONLINE" && isCutOff(view) ? "UNKNOWN" : online);

export const isFriendAwake = (
  { neighbours }: Pick<NaraView, "neighbours">,
  { key, elsewhere }: FriendView,
): boolean =>
  elsewhere === "awake" ||
  neighbours.some(({ publicKey, online }) => publicKey === key && online === "ONLINE");
