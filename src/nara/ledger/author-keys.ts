/**
 * Remembers which key has signed the stored events in each name, because the keyring may forget a key
 * long before the ledger forgets these events. Ingestion admits only one key for a name.
 */
import { carriedKeyOf, type SyncEvent } from "../events/sync-event.ts";

/** @param pinnedKeyOf returns the key with which a nara's new events are verified */
export function createAuthorKeys(pinnedKeyOf: (name: string) => string | undefined) {
  const authors = new Map<string, { publicKey: string | undefined; count: number }>();
  return {
    add(event: SyncEvent): void {
      const { emitter } = event;
      const author = authors.get(emitter) ?? { publicKey: undefined, count: 0 };
      author.publicKey ??= carriedKeyOf(event) ?? pinnedKeyOf(emitter);
      if (author.count++ === 0) authors.set(emitter, author);
    },
    remove({ emitter }: SyncEvent): void {
      const author = authors.get(emitter);
      if (author !== undefined && --author.count === 0) authors.delete(emitter);
    },
    keyOf: (name: string): string | undefined => authors.get(name)?.publicKey,
  };
}
