/**
 * Prepares the list of neighbours for display. Living friends are always listed, even if the user's nara has
 * forgotten them or they live in another village.
 */

import { absentNeighbour, isPersonalityKnown } from "../../app/view/absent-neighbour.ts";
import type { FriendsView, FriendView, NeighbourView } from "../../app/view/view.ts";
import { browserBadge } from "./names.ts";

/** Returns the friends who can still be met. Of a deleted one, only the conversation remains. */
export const livingFriends = ({ all }: Pick<FriendsView, "all">): readonly FriendView[] =>
  all.filter(({ standing }) => standing !== "deleted");

/**
 * Converts a friend to a neighbour entry.
 *
 * @param named the matching neighbour, if any. It is used only if it has the friend's key, because
 *   a name can pass to another nara
 */
export function asNeighbour(friend: FriendView, named?: NeighbourView): NeighbourView {
  const { key: publicKey, name, id, aura, personality, nickname, elsewhere } = friend;
  const known = named?.publicKey === publicKey && elsewhere === null ? named : undefined;
  // A card gives a neighbour its face, but has no flair.
  if (known !== undefined && isPersonalityKnown(known) && (known.flair || known.version))
    return known.nickname === nickname ? known : { ...known, nickname };
  const appearance = { id, aura: { ...aura }, personality: { ...personality }, nickname };
  const awake = elsewhere === "awake" && { online: "ONLINE" as const };
  return {
    ...absentNeighbour,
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
  friends: Pick<FriendsView, "all">,
): readonly NeighbourView[] {
  const all = livingFriends(friends);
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
 * Sorts the online neighbours first, by their first start, oldest first. All others follow by when
 * they were last seen, most recent first.
 */
export const sortNeighbours = (neighbours: readonly NeighbourView[]): NeighbourView[] =>
  neighbours
    .map((nara) => {
      const isOnline = nara.online === "ONLINE";
      const seen = isOnline ? -nara.firstSeenAtMs || Number.MIN_SAFE_INTEGER : nara.lastSeenAtMs;
      return { nara, rank: isOnline ? 0 : 1, seen, name: nara.name };
    })
    .sort((a, b) => a.rank - b.rank || b.seen - a.seen || (a.name < b.name ? -1 : 1))
    .map(({ nara }) => nara);
