/**
 * Decides who lives in the village. Neighbours, the ladder and the hill all use this, so they agree.
 *
 * A person lives here if their nara is awake, if they are a regular (app/gate/regulars.ts), or if they
 * are a friend from this village. Any other person who has left is a passer-by. Residents and other
 * programs are neither.
 */
import { type Role, roleOf } from "../../app/gate/precedence.ts";
import type { FriendView, NeighbourView } from "../../app/view/view.ts";
import { hasUser, type NaraNames } from "./names.ts";
import { sortNeighbours } from "./neighbour-list.ts";

/** The other people of a village. Sleepers and passers-by are listed most recently seen first. */
export interface People {
  readonly awake: readonly NeighbourView[];
  readonly sleepers: readonly NeighbourView[];
  readonly passersBy: readonly NeighbourView[];
}

export interface PeopleSource {
  readonly neighbours: readonly NeighbourView[];
  readonly friends?: { readonly all: readonly Pick<FriendView, "key" | "elsewhere">[] };
}

/** Returns a lookup of the neighbours' roles, which decide their order on every screen. */
export function rolesIn(
  { friends }: PeopleSource,
  kindOf: NaraNames["kindOf"],
): (nara: NeighbourView) => Role {
  const friendKeys = new Set(friends?.all.map(({ key }) => key));
  return (nara) =>
    roleOf({
      hasUser: hasUser(kindOf(nara.name)),
      isAwake: nara.online === "ONLINE",
      isFriend: friendKeys.has(nara.publicKey),
      stay: nara,
    });
}

export function listPeople(source: PeopleSource, kindOf: NaraNames["kindOf"]): People {
  const role = rolesIn(source, kindOf);
  const elsewhere = new Set(source.friends?.all.flatMap((one) => (one.elsewhere ? one.key : [])));
  const groupOf = (nara: NeighbourView): keyof People | undefined => {
    if (role(nara) === "passerBy") return "passersBy";
    if (kindOf(nara.name) !== "person" || elsewhere.has(nara.publicKey)) return undefined;
    return nara.online === "ONLINE" ? "awake" : "sleepers";
  };
  const people: Record<keyof People, NeighbourView[]> = { awake: [], sleepers: [], passersBy: [] };
  for (const nara of sortNeighbours(source.neighbours)) {
    const group = groupOf(nara);
    if (group !== undefined) people[group].push(nara);
  }
  return people;
}

/** Answers for one row of a list what would otherwise take a search through the whole list. */
export interface KeyIndex {
  friendWith(key: string | undefined): FriendView | undefined;
  /** Returns whether another friend, or a neighbour that has succeeded a deleted one, has the name. */
  hasNamesake(nara: Pick<FriendView, "key" | "name">): boolean;
  /** Returns the part of the view that has a name. */
  named(name: string): KnownNaras;
}

export interface KnownNaras {
  readonly friends: { readonly all: readonly FriendView[] };
  readonly neighbours: readonly NeighbourView[];
}

export function indexKeys(
  friends: readonly FriendView[],
  neighbours: readonly NeighbourView[],
): KeyIndex {
  const byKey = new Map<string | undefined, FriendView>(friends.map((one) => [one.key, one]));
  const [friendsByName, neighboursByName] = [groupByName(friends), groupByName(neighbours)];
  const named = (name: string): KnownNaras => ({
    friends: { all: friendsByName.get(name) ?? [] },
    neighbours: neighboursByName.get(name) ?? [],
  });
  return {
    friendWith: (key) => byKey.get(key),
    hasNamesake: ({ key, name }) =>
      named(name).friends.all.some((other) => other.key !== key) ||
      named(name).neighbours.some(({ publicKey }) => publicKey && publicKey !== key),
    named,
  };
}

function groupByName<Nara extends { readonly name: string }>(naras: readonly Nara[]) {
  const groups = new Map<string, readonly Nara[]>();
  for (const nara of naras) groups.set(nara.name, [...(groups.get(nara.name) ?? []), nara]);
  return groups;
}

/** Counts the people who live in the village, including the user. */
export const countPeople = ({ awake, sleepers }: People): number =>
  1 + awake.length + sleepers.length;
