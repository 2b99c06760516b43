/**
 * Where unsent postcards are stored. The outbox (postcard-outbox.ts) belongs to one device, so that
 * no two devices send the same postcard. Only a running nara can send one, so a device that yields
 * moves its waiting postcards to the user data, from which the running device takes them.
 */

import * as v from "valibot";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import type { KeyValueStore } from "../base/app-ports.ts";
import type { Sync } from "../services/user-data/device-sync.ts";
import { collection } from "../user-data/records.ts";
import type { UserData } from "../user-data/user-data.ts";

export const outboxKey = "unsent postcards";
export const storedOutbox = v.object({
  /** The id of the nara that queued the postcards. */
  naraId: v.string(),
  /** The texts of the postcards that are waiting to be sent. */
  messages: v.array(v.string()),
  /**
   * The texts of the postcards that were sent or have failed. After a restart, all of them count as
   * failed, because their return can no longer be tracked.
   */
  left: v.array(v.string()),
});

/** The record id is the hash of the text, so that a tombstone does not retain the text. */
const handedOver = collection(
  "handed-over-postcards",
  v.object({ message: v.string(), position: v.number() }),
);

/**
 * Moves this nara's waiting postcards from the outbox to the user data. The two writes are not
 * atomic, so the postcards count as failed in between. An interruption then neither loses nor
 * duplicates one.
 *
 * @returns false if the user data could not be written
 * @throws if the outbox cannot be read
 */
export async function handOverPostcards(
  values: KeyValueStore,
  userData: UserData,
  naraId: string,
): Promise<boolean> {
  const stored = await values.get(outboxKey);
  if (!v.is(storedOutbox, stored) || stored.naraId !== naraId) return true;
  const { messages, left } = stored;
  if (messages.length === 0) return true;
  await values.set(outboxKey, { ...stored, messages: [], left: [...left, ...messages] });
  const written = await userData.update(({ set }) => {
    for (const [position, message] of messages.entries())
      set(handedOver, sha256Hex(message), { message, position });
  });
  await values.set(outboxKey, written.ok ? { ...stored, messages: [] } : stored);
  return written.ok;
}

/** Gives the running nara access to the postcards that a device has handed over. */
export function openHandedOverPostcards(
  userData: UserData,
  sync: Pick<Sync, "hasPulled" | "flush">,
) {
  const remove = (message: string) =>
    userData.update((transaction) => transaction.delete(handedOver, sha256Hex(message)));
  return {
    list: (): string[] =>
      userData
        .entries(handedOver)
        .sort(([, a], [, b]) => a.position - b.position)
        .map(([, { message }]) => message),
    watch: (listener: () => void) => userData.watch(handedOver, listener),
    remove,
    /** Returns whether the list is current. If not, another device may have taken a postcard. */
    isCurrent: sync.hasPulled,
    /** Removes a postcard. Resolves with true if it is certain that no other device will send it. */
    async take(message: string): Promise<boolean> {
      if (!(await remove(message)).ok || !sync.hasPulled()) return false;
      return ["durable", "volatile"].includes(await sync.flush());
    },
  };
}
