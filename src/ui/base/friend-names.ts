/**
 * A friend is identified by key, because a name can pass to another nara after it has expired. Events,
 * postcards and old links have only a name, which stands for the neighbour who has it (neighbour-list.ts).
 */
import { type Accessor, createMemo } from "solid-js";
import type { BlockedView } from "../../nara/services/friends/friends-view.ts";
import type { FriendView, NaraCard } from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { shortName } from "../../shared/short-name.ts";
import { isolated } from "./names.ts";
import { usePage } from "./page-context.ts";

type FriendsAndNeighbours = Pick<NaraView, "friends" | "neighbours">;

/** The subject of an address that identifies a friend: its key in base64url. */
export const subjectOf = ({ key }: Pick<NaraCard, "key">): string =>
  key.replaceAll("+", "-").replaceAll("/", "_").replace("=", "");

/** @param subject a key in base64 or base64url, or a name */
export function findFriend(view: FriendsAndNeighbours, subject: string): FriendView | undefined {
  const { all } = view.friends;
  const byKey = all.find((friend) => [friend.key, subjectOf(friend)].includes(subject));
  return byKey ?? all.find((friend) => hasName(view, friend, subject));
}

export const isBlockedName = (view: FriendsAndNeighbours, name: string | undefined): boolean =>
  view.friends.blocked.some((blocked) => hasName(view, blocked, name));

/** Decides what the user can do with a nara. `deleted` is a friend whose nara has been erased. */
export type Relation = "deleted" | "blocked" | "friend" | "stranger";

export function relationTo(view: Pick<NaraView, "friends">, key: string | undefined): Relation {
  const friend = view.friends.all.find((other) => other.key === key);
  if (friend?.lastSentState === "erased") return "deleted";
  if (findBlocked(view, key) !== undefined) return "blocked";
  return friend === undefined ? "stranger" : "friend";
}

export const findBlocked = ({ friends }: Pick<NaraView, "friends">, key: string | undefined) =>
  friends.blocked.find((blocked) => blocked.key === key);

/** What the user knew a blocked nara as. Its current nickname is hidden (neighbour-list.ts). */
export const blockedName = ({ name, card }: BlockedView): string =>
  card?.nickname ? `${isolated(card.nickname)} (${shortName(name)})` : shortName(name);

/** The name of the nara in an address. It stays the same when that friend is removed. */
export function useNameOf(subject: Accessor<string>): Accessor<string> {
  const { view } = usePage().client;
  const known = new Map<string, string>();
  return createMemo(() => {
    const friend = findFriend(view, subject());
    if (friend) known.set(subject(), friend.name);
    return known.get(subject()) ?? subject();
  });
}

/** Like `shownName`, but friends who share a name are told apart by the start of their keys. */
export function useFriendName(): (friend: NaraCard) => string {
  const { client, names } = usePage();
  return (friend) => {
    const blocked = findBlocked(client.view, friend.key);
    if (!hasNamesake(client.view, friend))
      return blocked ? blockedName(blocked) : names.shownName(friend.name);
    const tagged = `${friend.name} #${subjectOf(friend).slice(0, 4)}`;
    return friend.nickname ? `${isolated(friend.nickname)} (${tagged})` : tagged;
  };
}

export const hasNamesake = ({ friends }: FriendsAndNeighbours, { key, name }: NaraCard): boolean =>
  friends.all.some((other) => other.name === name && other.key !== key);

/** False if the name now belongs to a neighbour with another key. */
function hasName(
  view: FriendsAndNeighbours,
  nara: Pick<NaraCard, "key" | "name">,
  name: string | undefined,
): boolean {
  if (nara.name !== name) return false;
  const holderKey = view.neighbours.find((neighbour) => neighbour.name === name)?.publicKey;
  return !holderKey || holderKey === nara.key;
}
