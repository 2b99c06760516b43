/**
 * What a nara wrote before the user blocked it, so that the user can still report that. Letters are
 * user data anyway. Postcards and events are only in memory, so the latest are stored with the block.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { cleanText } from "../../nara/codec/written-text.ts";
import { hasQuips } from "../../nara/events/quips.ts";
import { encodeSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import type { ServiceContext } from "../../nara/runtime/service.ts";
import type { CarriedPostcard } from "../../nara/services/postcards/postcards-view.ts";
import type { AppPorts } from "../base/app-ports.ts";
import { timeSchema } from "../base/schemas.ts";
import { collection } from "../user-data/records.ts";
import { changedAtMs, type UserData } from "../user-data/user-data.ts";
import { blockedNaras, findFriend, isBlocked } from "./friends/contacts.ts";
import { messageRecordId, messages } from "./friends/conversations.ts";
import { keptTextOf } from "./kept-postcards/post-events.ts";

const keptSchema = v.object({
  id: v.string(),
  atMs: timeSchema,
  text: v.string(),
  signed: v.variant("type", [
    v.object({ type: v.literal("postcard"), signedCard: v.string() }),
    v.object({ type: v.literal("event"), signedEvent: v.string() }),
  ]),
});
type Kept = v.InferOutput<typeof keptSchema>;
/** By the blocked nara's public key. */
const keptEvidence = collection("block-evidence", v.array(keptSchema));

/** Five items of this length fit into a record, in any script. */
const limits = { items: 5, itemLength: 4000, letters: 20 };

export interface Evidence extends Omit<Kept, "signed"> {
  readonly type: "letter" | "postcard" | "event";
}

type Context = ServiceContext & AppPorts & { readonly userData: UserData };

/** Stores the evidence with each block, and deletes it with the block. Call it in `setup`. */
export function keepEvidence(nara: Context, listCards: () => readonly CarriedPostcard[]): void {
  const { userData, ledger, keyring } = nara;
  const collect = (key: string, name: string): Kept[] => {
    // The user has never seen a hidden stranger's text.
    if (nara.strangerPolicy.current() === "hidden" && !findFriend(userData, key)) return [];
    const cards = listCards()
      .filter(({ from }) => from.key === key && from.role === "author")
      .map(
        ({ id, atMs, message: text, signedCard }): Kept => ({
          id,
          atMs,
          text,
          signed: { type: "postcard", signedCard },
        }),
      );
    const held =
      keyring.keyOf(name) === key ? [...ledger.about(name), ...nara.ignoredEvents.all()] : [];
    const events = held.flatMap((event): Kept[] => {
      const text = event.emitter === name ? freeTextOf(event) : undefined;
      if (text === undefined || cards.some((card) => card.text === text)) return [];
      const signed = { type: "event", signedEvent: encodeSyncEvent(event) } as const;
      return [{ id: event.id, atMs: msOf(event.tsNs), text: cleanText(text), signed }];
    });
    const blockedAtMs = changedAtMs(userData, blockedNaras, key) ?? 0;
    return newestFirst([...cards, ...events])
      .filter((item) => item.text !== "" && item.atMs <= blockedAtMs)
      .filter((item) => JSON.stringify(item).length <= limits.itemLength)
      .slice(0, limits.items);
  };

  userData.watch(blockedNaras, (keys) =>
    userData.update((transaction) => {
      for (const key of keys) {
        const name = userData.get(blockedNaras, key);
        if (name === undefined) transaction.delete(keptEvidence, key);
        const found =
          name === undefined || userData.get(keptEvidence, key) ? [] : collect(key, name);
        if (found.length > 0) transaction.set(keptEvidence, key, found);
      }
    }),
  );
}

function freeTextOf(event: SyncEvent): string | undefined {
  if (event.kind !== "social") return keptTextOf(event);
  const { type, reason } = event.payload;
  return (type === "tease" || type === "gossip") && !hasQuips(reason) ? reason : undefined;
}

export function listEvidence(userData: UserData, key: string): readonly Evidence[] {
  if (!isBlocked(userData, key)) return [];
  const prefix = messageRecordId(key, "");
  const letters = userData
    .entries(messages)
    .flatMap(([id, { content, isMine, atMs }]): Evidence[] =>
      id.startsWith(prefix) && content.type === "letter" && !isMine
        ? [{ type: "letter", id: id.slice(prefix.length), atMs, text: content.text }]
        : [],
    );
  const kept = (userData.get(keptEvidence, key) ?? []).map(({ signed, ...item }) => ({
    ...item,
    type: signed.type,
  }));
  return newestFirst([...newestFirst(letters).slice(0, limits.letters), ...kept]);
}

export const findEvidence = (
  userData: UserData,
  key: string,
  id: string,
): Kept["signed"] | undefined =>
  userData.get(keptEvidence, key)?.find((item) => item.id === id)?.signed;

const newestFirst = <Item extends { readonly atMs: number }>(items: Item[]): Item[] =>
  items.sort((a, b) => b.atMs - a.atMs);
