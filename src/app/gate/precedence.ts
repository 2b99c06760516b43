/**
 * The one order in which screens and dreams prefer naras: people come before residents.
 *
 * | role | who |
 * |---|---|
 * | `friend` | a friend of the user, awake or not |
 * | `awake` | any other person who is here now |
 * | `sleeper` | a regular who is away (regulars.ts) |
 * | `program` | a resident or another nara without a user, or one that is here and has not said what it is |
 * | `passerBy` | a person who has only looked in, and has left |
 */
import { isRegular, type Stay } from "./regulars.ts";

export const roles = ["friend", "awake", "sleeper", "program", "passerBy"] as const;
export type Role = (typeof roles)[number];

export interface RoleFacts {
  /** Whether a user runs the nara. Undefined until it has described itself. */
  readonly hasUser: boolean | undefined;
  readonly isAwake: boolean;
  readonly isFriend?: boolean;
  readonly stay?: Stay;
}

export function roleOf({ hasUser, isAwake, isFriend, stay }: RoleFacts): Role {
  if (isFriend) return "friend";
  if (hasUser === false) return "program";
  if (isAwake) return hasUser ? "awake" : "program";
  // A nara that has left before its first newspaper was a page that somebody closed at once.
  return hasUser && stay && isRegular(stay) ? "sleeper" : "passerBy";
}

/** The sort is stable, so the given order holds within each role. */
export const sortByRole = <Item>(items: readonly Item[], role: (item: Item) => Role): Item[] =>
  items
    .map((item) => ({ item, rank: roles.indexOf(role(item)) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
