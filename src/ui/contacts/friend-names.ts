/**
 * Looks up friends and blocked naras, and formats their names.
 *
 * A friend is identified by its public key, because the name of a long-absent nara expires, and
 * another nara can then take it. Events, postcards and old links contain only a name, which
 * resolves to the neighbour that currently holds the name (app/view/page-neighbours.ts).
 */

import { type Accessor, createMemo } from "solid-js";
import type { BlockedView } from "../../app/services/friends/friends-view.ts";
import type { FriendView, NaraCard } from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import { retypedName } from "../../shared/addresses.ts";
import type { ShownName } from "../../shared/display-name.ts";
import { usePage } from "../context/page-context.ts";
import type { NaraNames } from "../naras/names.ts";
import type { KnownNaras } from "../naras/people.ts";

type FriendsAndNeighbours = Pick<NaraView, "friends" | "neighbours">;

/** Returns the route parameter that identifies a friend: its key in base64url. */
export const subjectOf = ({ key }: Pick<NaraCard, "key">): string =>
  key.replaceAll("+", "-").replaceAll("/", "_").replace("=", "");

/**
 * Finds a friend by key, or else by name.
 * @param subject a key in base64 or base64url, or a name
 */
export const findFriend = (view: KnownNaras, subject: string): FriendView | undefined =>
  findBySubject(view, view.friends.all, subject);

/**
 * The user's relation to a nara, which determines the available actions. `deleted` is a friend
 * whose nara has been erased.
 */
export type Relation = "deleted" | "friend" | "stranger";

export function relationTo(friend: FriendView | undefined): Relation {
  if (friend === undefined) return "stranger";
  return friend.standing === "deleted" ? "deleted" : "friend";
}

/** Finds an entry in the list of blocks, which is the only part of the view that has the nara. */
export const findBlocked = (view: FriendsAndNeighbours, subject: string | undefined) =>
  findBySubject(view, view.friends.blocked, subject);

/** Returns the label in the list of blocks: a resident's character, or the nickname stored with the block, and the name. */
export function blockedName(names: NaraNames, { name, card, character }: BlockedView): ShownName {
  if (character !== undefined) return names.bareName({ name, character });
  const shown = names.withoutNicknames().shownName(name);
  return card?.nickname ? qualified(names.bareName(card), shown) : shown;
}

const qualified = (nickname: ShownName, name: ShownName) => `${nickname} (${name})` as ShownName;

/** A route parameter, with the name and, for a friend or a blocked nara, the key that it stands for. */
interface ResolvedSubject {
  readonly subject: string;
  readonly name: string;
  readonly key?: string;
}

/**
 * Resolves a route parameter: a friend's key, or a name, which may be retyped. Once it has led to a friend, it follows
 * that key, whoever holds the name later. The name remains after the friend has been removed.
 */
export function resolveSubject(
  view: FriendsAndNeighbours & Partial<Pick<NaraView, "me">>,
  subject: string,
  before?: ResolvedSubject,
): ResolvedSubject {
  const known = before?.subject === subject ? before : undefined;
  const find = (wanted: string) => findFriend(view, wanted) ?? findBlocked(view, wanted);
  const isExact = [view.me, ...view.neighbours].some((nara) => nara?.name === subject);
  const name = isExact ? subject : retypedName(subject);
  const nara = known?.key === undefined ? (find(subject) ?? find(name)) : find(known.key);
  if (nara === undefined) return known?.key === undefined ? { subject, name } : known;
  return { subject, name: nara.name, key: nara.key };
}

/** Tracks the nara that a sheet is about (see {@link resolveSubject}). */
export function useSubject(subject: Accessor<string>) {
  const { client, keys } = usePage();
  const { view } = client;
  const resolved = createMemo<ResolvedSubject>((before) => resolveSubject(view, subject(), before));
  return {
    name: createMemo(() => resolved().name),
    key: () => resolved().key,
    friend: () => keys().friendWith(resolved().key),
    blocked: () => findBlocked(view, resolved().key),
  };
}

/**
 * Returns a function that formats a friend's display name. Friends who share a name are
 * distinguished by a prefix of their keys.
 */
export function useFriendName(): (friend: NaraCard) => ShownName {
  const { keys, names } = usePage();
  return (friend) => {
    if (!keys().hasNamesake(friend)) return names.shownName(friend.name);
    const tagged = `${friend.name} #${subjectOf(friend).slice(0, 4)}` as ShownName;
    return friend.nickname ? qualified(names.bareName(friend), tagged) : tagged;
  };
}

/** Finds a nara by key, or else by name, unless that has passed to a neighbour with another key. */
function findBySubject<Nara extends Pick<NaraCard, "key" | "name">>(
  { neighbours }: Pick<KnownNaras, "neighbours">,
  naras: readonly Nara[],
  subject: string | undefined,
): Nara | undefined {
  const holdsName = ({ key, name }: Nara): boolean =>
    name === subject && (neighbours.find((nara) => nara.name === name)?.publicKey || key) === key;
  const decoded = `${subject?.replaceAll("-", "+").replaceAll("_", "/")}=`;
  const byKey = naras.find(({ key }) => key === subject || key === decoded);
  return byKey ?? naras.find(holdsName);
}
