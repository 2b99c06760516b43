/** Addresses, postcards and events know a nara by name. These functions find what the person has decided about it. */
import type { FriendsView, FriendView } from "../../nara/view/view.ts";

/** If two friends have the same name, it is the one among the neighbours (with-friends.ts). */
export const friendWithName = ({ all }: FriendsView, name: string): FriendView | undefined =>
  all.findLast((one) => one.name === name);

export const isMutedName = ({ muted }: FriendsView, name: string | undefined): boolean =>
  muted.some((one) => one.name === name);
