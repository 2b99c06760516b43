/**
 * Keeps the contacts in step with the server's removals. A friend's deletion is user data, so that
 * it reaches all devices, and outlasts the server's tombstone. The conversation is not touched.
 */

import type { ApiOf } from "../../../nara/runtime/service.ts";
import { amend } from "../../user-data/user-data.ts";
import type { NaraCache } from "../nara-cache.ts";
import type { removalsService } from "../removals.ts";
import {
  blockedCards,
  blockedNaras,
  deletedFriends,
  type FriendsContext,
  friendRequests,
  friendships,
  listFriends,
  listRequests,
  profiles,
} from "./contacts.ts";

interface DeletedFriendsDeps {
  readonly cache: NaraCache;
  readonly removals: Pick<ApiOf<typeof removalsService>, "addSource">;
}

/** Call it in a service's `setup`. */
export function followDeletedFriends(
  nara: FriendsContext,
  { cache, removals }: DeletedFriendsDeps,
) {
  const { userData } = nara;
  const listContacts = () => [
    ...listFriends(userData).map(({ card }) => card),
    ...listRequests(userData).map(({ from }) => from),
    ...userData.entries(blockedNaras).map(([key, name]) => ({ key, name })),
  ];

  /** Marks a deleted nara, and removes its nickname from every stored card. It is idempotent. */
  const applyDeletion = (key: string): void => {
    const isMarked = (): boolean => userData.get(deletedFriends, key) !== undefined;
    if (!isMarked() && cache.removalOf({ key }) !== "deleted") return;
    void userData.update((transaction) => {
      const friend = userData.get(friendships, key);
      if (friend && !isMarked()) transaction.set(deletedFriends, key, true);
      if (friend?.card.nickname)
        amend(userData, transaction, friendships, key, {
          ...friend,
          card: { ...friend.card, nickname: "" },
        });
      for (const cards of [profiles, blockedCards]) {
        const card = userData.get(cards, key);
        if (card?.nickname) amend(userData, transaction, cards, key, { ...card, nickname: "" });
      }
    });
  };

  const onContactsChange = removals.addSource(listContacts);
  // The mark may also come from another device, or from mail that has bounced.
  for (const contacts of [friendships, profiles, blockedNaras, friendRequests, deletedFriends])
    userData.watch(contacts, (keys) => {
      onContactsChange();
      keys.forEach(applyDeletion);
    });
  cache.onRemoval(({ key }) => key !== undefined && applyDeletion(key));

  return {
    /** A deleted nara can return with its soul once the tombstone has expired. */
    heardFrom(key: string): void {
      if (userData.get(deletedFriends, key) && !cache.removalOf({ key }))
        void userData.update((transaction) => transaction.delete(deletedFriends, key));
    },
  };
}
