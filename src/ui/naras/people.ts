/**
 * Decides who lives in the village. Neighbours, the ladder and the hill all use this, so they agree.
 *
 * A person lives here if their nara is awake, if they are a regular (app/gate/regulars.ts), or if they
 * are a friend from this village. Any other person who has left is a passer-by. Residents and other
 * programs are neither.
 */
import { isRegular } from "../../app/gate/regulars.ts";
import type { FriendView, NeighbourView } from "../../app/view/view.ts";
import type { NaraNames } from "./names.ts";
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

export function listPeople(
  { neighbours, friends }: PeopleSource,
  kindOf: NaraNames["kindOf"],
): People {
  const friendsByKey = new Map(friends?.all.map((friend) => [friend.key, friend]));
  const groupOf = (nara: NeighbourView): keyof People | undefined => {
    const [kind, friend] = [kindOf(nara.name), friendsByKey.get(nara.publicKey)];
    // A nara that has left before its first newspaper was a page that somebody closed at once.
    if (kind === "unknown" && nara.online !== "ONLINE") return "passersBy";
    if (kind !== "person" || friend?.elsewhere) return undefined;
    if (nara.online === "ONLINE") return "awake";
    return friend !== undefined || isRegular(nara) ? "sleepers" : "passersBy";
  };
  const people: Record<keyof People, NeighbourView[]> = { awake: [], sleepers: [], passersBy: [] };
  for (const nara of sortNeighbours(neighbours)) {
    const group = groupOf(nara);
    if (group !== undefined) people[group].push(nara);
  }
  return people;
}

/** Counts the people who live in the village, including the user. */
export const countPeople = ({ awake, sleepers }: People): number =>
  1 + awake.length + sleepers.length;
