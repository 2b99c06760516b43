/**
 * Decides which nickname of a friend is current. A card arrives with mail, and the nara cache stores
 * what the friend has last said in the village. The later of the two counts.
 */
import type { CachedNara } from "../cached-naras.ts";
import { type Conversations, latestOf } from "./conversations.ts";
import type { NaraCard } from "./mail.ts";

export function isCardLater(
  card: NaraCard,
  conversations: Conversations,
  record: CachedNara | undefined,
): boolean {
  // A record without an aura is of a nara that left before it described itself.
  if (record?.publicKey !== card.key || record.aura.primary === "") return true;
  const [lastReceived] = latestOf(Object.values(conversations.with(card.key).theirs), 1);
  return record.lastSeenAtMs <= (lastReceived?.atMs ?? 0);
}

export const currentCard = (
  card: NaraCard,
  conversations: Conversations,
  record: CachedNara | undefined,
): NaraCard =>
  record === undefined || isCardLater(card, conversations, record)
    ? card
    : { ...card, nickname: record.nickname };
