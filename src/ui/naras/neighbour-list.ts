/**
 * Prepares the list of neighbours for display.
 *
 * Invariants:
 *
 * - Friends are always listed, even if the user's nara has forgotten them or they live in another
 *   village.
 * - The nicknames of blocked naras are hidden. If the server sets `hidesStrangers`, so are the
 *   nicknames of all naras that are not friends.
 * - A resident with a character (a persona that the server assigns) always keeps its nickname.
 */
import type { FriendsView, FriendView, NeighbourView } from "../../app/view/view.ts";
import { isPersonalityKnown } from "./appearance-cache.ts";
import { browserBadge } from "./names.ts";

/** Default values for a friend that is not among the neighbours. */
const asleep: Omit<
  NeighbourView,
  "name" | "publicKey" | "id" | "aura" | "personality" | "nickname"
> = {
  online: "OFFLINE",
  flair: browserBadge,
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
 * Converts a friend to a neighbour entry.
 *
 * @param named the matching neighbour, if any. It is used only if it has the friend's key, because
 *   a name can pass to another nara
 */
export function asNeighbour(friend: FriendView, named?: NeighbourView): NeighbourView {
  const { key: publicKey, name, id, aura, personality, nickname, elsewhere } = friend;
  const known = named?.publicKey === publicKey && elsewhere === null ? named : undefined;
  if (known !== undefined && isPersonalityKnown(known)) return known;
  const appearance = { id, aura: { ...aura }, personality: { ...personality }, nickname };
  const awake = elsewhere === "awake" && { online: "ONLINE" as const };
  return {
    ...asleep,
    ...awake,
    ...friend.hat,
    ...known,
    name,
    publicKey,
    flair: browserBadge,
    ...appearance,
  };
}

/**
 * Merges the friends into the list of neighbours. The result has one entry for each name, and a
 * friend replaces a stranger with the same name.
 */
export function withFriends(
  neighbours: readonly NeighbourView[],
  { all }: Pick<FriendsView, "all">,
): readonly NeighbourView[] {
  const byName = new Map(neighbours.map((nara) => [nara.name, nara]));
  // If several friends share a name, prefer the one who is a neighbour, by inserting that friend
  // last.
  const present = new Map(neighbours.map((nara) => [nara.publicKey, nara]));
  for (const friend of all.toSorted(
    (a, b) => Number(present.has(a.key)) - Number(present.has(b.key)),
  ))
    byName.set(friend.name, asNeighbour(friend, present.get(friend.key)));
  // Events identify a nara only by name. If friends share a name, clear the nickname, which could
  // attribute an event to the wrong friend.
  const isShared = (name: string): boolean =>
    all.filter((friend) => friend.name === name).length > 1;
  return [...byName.values()].map((nara) =>
    isShared(nara.name) ? { ...nara, nickname: "" } : nara,
  );
}

/**
 * Clears the nicknames of blocked naras and hidden strangers. The host already omits the nicknames
 * of hidden strangers, but the appearance cache may have restored them.
 */
export const withoutHiddenNicknames = (
  neighbours: readonly NeighbourView[],
  { all, blocked, hidesStrangers }: Pick<FriendsView, "all" | "blocked" | "hidesStrangers">,
): readonly NeighbourView[] =>
  neighbours.map((nara) => {
    const hasKey = ({ key }: { readonly key: string }): boolean => key === nara.publicKey;
    const isHidden = blocked.some(hasKey) || (hidesStrangers && !all.some(hasKey));
    return isHidden && nara.character === undefined ? { ...nara, nickname: "" } : nara;
  });

/**
 * Sorts neighbours by state: online, missing, not seen yet, offline. Online neighbours are ordered
 * by their first start, oldest first. All others are ordered by when they were last seen, most
 * recent first.
 */
export const sortNeighbours = (neighbours: readonly NeighbourView[]): NeighbourView[] => {
  const rank = { ONLINE: 0, MISSING: 1, NOT_SEEN: 2, OFFLINE: 3 };
  // The last-seen time is rounded to ten minutes, so that a newspaper does not change the order.
  const seen = ({ online, lastSeenAtMs, firstSeenAtMs }: NeighbourView): number =>
    online === "ONLINE"
      ? -firstSeenAtMs || Number.MIN_SAFE_INTEGER
      : Math.floor(lastSeenAtMs / 600_000);
  return neighbours
    .map((nara) => ({
      nara,
      rank: rank[nara.online ?? "NOT_SEEN"],
      seen: seen(nara),
      name: nara.name,
    }))
    .sort((a, b) => a.rank - b.rank || b.seen - a.seen || (a.name < b.name ? -1 : 1))
    .map(({ nara }) => nara);
};
