/** What the worker and the page both know about neighbours that have not described themselves. */

import { type Appearance, appearanceIn } from "../../nara/base/appearance.ts";
import { browserBadge } from "../../nara/identity/nara-kind.ts";
import type { FriendProfile } from "../services/friends/current-card.ts";
import type { NaraAppearance, NeighbourView } from "./view.ts";

/** The default values for a nara that is not among the nara's neighbours. */
export const absentNeighbour: Omit<
  NeighbourView,
  keyof Appearance | "name" | "publicKey" | "kind" | "nickname" | "flair"
> = {
  online: "OFFLINE",
  barrio: { name: "", emoji: "" },
  trend: "",
  trendEmoji: "",
  buzz: 0,
  chattiness: 0,
  version: "",
  memoryMode: "",
  lastSeenAtMs: 0,
  firstSeenAtMs: 0,
  lastRestartAtMs: 0,
  restarts: 0,
  greetedMe: false,
  supports: { games: "unknown", friends: "supported" },
  userMayTeaseAtMs: 0,
  isBootstrapPeer: false,
  keyConflicts: 0,
};

/**
 * Returns whether the nara's newspaper with its personality has been received. Until then, all of
 * its personality traits are 0.
 */
export const isPersonalityKnown = ({ personality }: Pick<NaraAppearance, "personality">): boolean =>
  personality.agreeableness + personality.sociability + personality.chill > 0;

/** Converts a friend to an entry of the list. `listed` adds to it only if it is the same nara. */
export function asNeighbour(friend: FriendProfile, listed?: NeighbourView): NeighbourView {
  const { key: publicKey, name, nickname, elsewhere } = friend;
  const known = listed?.publicKey === publicKey && elsewhere === null ? listed : undefined;
  // A card has no flair, and most friends are people.
  const { kind, flair } =
    known && known.kind !== "unknown" ? known : ({ kind: "person", flair: browserBadge } as const);
  const online = elsewhere === "awake" ? "ONLINE" : "OFFLINE";
  const profile = { name, publicKey, ...appearanceIn(friend), nickname, kind, flair };
  return { ...absentNeighbour, online, ...friend.hat, ...known, ...profile };
}

/** Returns the entry for a name, from the village's entry and the friends who have that name. */
export function withFriends(
  listed: NeighbourView | undefined,
  friends: readonly FriendProfile[],
): NeighbourView | undefined {
  const friend = friends.find(({ key }) => key === listed?.publicKey) ?? friends.at(-1);
  if (friend === undefined) return listed;
  // Events identify a nara only by name, so a nickname could attribute one to the wrong friend.
  return asNeighbour(friends.length > 1 ? { ...friend, nickname: "" } : friend, listed);
}
