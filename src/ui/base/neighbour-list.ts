/**
 * The list of neighbours as the page shows it.
 *
 * Friends are always among the neighbours, also if my nara has forgotten them or they live in another village.
 * Blocked naras and hidden strangers have no nickname, except the name of a character.
 */
import type { FriendsView, FriendView, NeighbourView } from "../../nara/view/view.ts";
import { isCharacterKnown } from "./known-looks.ts";
import { browserBadge } from "./names.ts";

const asleep: Omit<
  NeighbourView,
  "name" | "publicKey" | "id" | "aura" | "personality" | "nickname"
> = {
  ...{ online: "OFFLINE", flair: browserBadge, barrio: { name: "", emoji: "" } },
  ...{ trend: "", trendEmoji: "", buzz: 0, chattiness: 0, version: "", memoryMode: "" },
  ...{ lastSeenAtMs: 0, firstSeenAtMs: 0, lastRestartAtMs: 0, restarts: 0 },
  ...{ greetedMe: false, ownerMayTeaseAtMs: 0, isGuide: false, keyConflicts: 0 },
};

/** A friend is known by key. If another nara has its name now, the friend is shown instead. */
export function asNeighbour(friend: FriendView, named?: NeighbourView): NeighbourView {
  const { key: publicKey, name, id, aura, personality, nickname, elsewhere } = friend;
  const known = named?.publicKey === publicKey && elsewhere === null ? named : undefined;
  if (known !== undefined && isCharacterKnown(known)) return known;
  const looks = { id, aura: { ...aura }, personality: { ...personality }, nickname };
  const awake = elsewhere === "awake" && { online: "ONLINE" as const };
  return {
    ...asleep,
    ...awake,
    ...friend.hat,
    ...known,
    name,
    publicKey,
    flair: browserBadge,
    ...looks,
  };
}

export function withFriends(
  neighbours: readonly NeighbourView[],
  { all }: Pick<FriendsView, "all">,
): readonly NeighbourView[] {
  const byName = new Map(neighbours.map((one) => [one.name, one]));
  // Of friends who share a name, the one who is a neighbour comes last, and so keeps the name.
  const present = new Map(neighbours.map((nara) => [nara.publicKey, nara]));
  for (const friend of all.toSorted(
    (a, b) => Number(present.has(a.key)) - Number(present.has(b.key)),
  ))
    byName.set(friend.name, asNeighbour(friend, present.get(friend.key)));
  // Sentences identify a nara by name, so a nickname could attribute them to the wrong friend.
  const isShared = (name: string): boolean =>
    all.filter((friend) => friend.name === name).length > 1;
  return [...byName.values()].map((nara) =>
    isShared(nara.name) ? { ...nara, nickname: "" } : nara,
  );
}

/** The host sends no nicknames of hidden strangers, but this browser may remember them (known-looks.ts). */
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
 * Online neighbours first, then missing, not seen yet, offline. Online ones are sorted by their start,
 * earliest first. Of the others, the last seen comes first.
 */
export const sortNeighbours = (neighbours: readonly NeighbourView[]): NeighbourView[] => {
  const rank = { ONLINE: 0, MISSING: 1, "": 2, OFFLINE: 3 };
  // Rounded to ten minutes, so that a newspaper does not change the order.
  const seen = ({ online, lastSeenAtMs, firstSeenAtMs }: NeighbourView): number =>
    online === "ONLINE"
      ? -firstSeenAtMs || Number.MIN_SAFE_INTEGER
      : Math.floor(lastSeenAtMs / 600_000);
  return neighbours
    .map((one) => ({ one, rank: rank[one.online], seen: seen(one), name: one.name }))
    .sort((a, b) => a.rank - b.rank || b.seen - a.seen || (a.name < b.name ? -1 : 1))
    .map(({ one }) => one);
};
