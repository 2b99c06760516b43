/** Finds the unreadable values that a browser stores beside the user data. Caches are not among them. */
import * as v from "valibot";
import { outboxKey, storedOutbox } from "../../app/device/stored-postcards.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { identityOf } from "../../nara/identity/identity.ts";
import { areValidSettings } from "./settings.ts";
import { archiveEntries, replacedSoul, replacedSoulsKey, settingsKey } from "./soul-store.ts";
import type { HostStorage } from "./storage.ts";

const copyPrefix = "unreadable ";

/** The values that the next change overwrites whole, each with the check that its reader applies. */
const overwrittenValues = [
  [settingsKey, areValidSettings],
  [outboxKey, (stored: unknown) => v.is(storedOutbox, stored)],
] as const;

/**
 * Copies each unreadable value that could be overwritten, and returns the names of all unreadable
 * values. Call it before the nara starts. It rejects if the storage cannot be read.
 */
export async function keepUnreadableValues(storage: HostStorage): Promise<string[]> {
  await Promise.all(
    overwrittenValues.map(async ([key, isValid]) => {
      const stored = await storage.get(key);
      if (stored !== undefined && !isValid(stored))
        await storage.set(`${copyPrefix}${key} ${sha256Hex(JSON.stringify(stored))}`, stored);
    }),
  );
  const copies = Array.from(await storage.list(copyPrefix), ([key]) =>
    key.slice(copyPrefix.length),
  );
  const souls = archiveEntries(await storage.get(replacedSoulsKey)).filter(
    (entry) => !(v.is(replacedSoul, entry) && identityOf(entry).ok),
  );
  return [...copies, ...souls.map((_, index) => `${replacedSoulsKey} ${index + 1}`)];
}
