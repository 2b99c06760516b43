/**
 * The one rule for how a friend looks, in views and notifications alike. Only the nickname and the
 * aura of a key can change.
 *
 * 1. A friend speaks through the card in its mail, and through the village. The directory ranks the
 *    village's sources, and the nara cache stores and dates its answer.
 * 2. The later of the two counts. Mail can be delayed, and can come from another village, so no rank
 *    could decide between them.
 * 3. The server reports the aura of a friend in another village as it is now, so that is the latest.
 */
import type { CachedNara } from "../cached-naras.ts";
import { type Conversations, latestOf } from "./conversations.ts";
import type { NaraCard } from "./mail.ts";
import type { RemoteFriend } from "./remote-friends.ts";

export interface FriendProfile extends NaraCard {
  readonly elsewhere: "awake" | "asleep" | null;
  readonly hat?: RemoteFriend["hat"] | undefined;
}

export function currentCard(
  card: NaraCard,
  conversations: Conversations,
  record: CachedNara | undefined,
  remote?: RemoteFriend,
): FriendProfile {
  const [lastReceived] = latestOf(Object.values(conversations.with(card.key).theirs), 1);
  // A record without an aura is of a nara that left before it described itself.
  const isDescribed = record?.publicKey === card.key && record.aura.primary !== "";
  const latest = isDescribed && record.lastSeenAtMs > (lastReceived?.atMs ?? 0) ? record : card;
  return {
    ...card,
    nickname: latest.nickname,
    aura: remote?.aura ?? latest.aura,
    elsewhere: remote === undefined ? null : remote.isOnline ? "awake" : "asleep",
    ...(remote?.hat && { hat: remote.hat }),
  };
}
