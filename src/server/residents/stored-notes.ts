/**
 * Persists the encrypted notes that a resident holds as a confidant. A visitor's confidants are
 * usually all residents, so one crash would otherwise destroy every copy.
 *
 * The table `stashes` has one entry for each resident and owner: `RESIDENT_KEY HASH_OF_OWNER_NAME`.
 */
import * as v from "valibot";
import { sha256Hex } from "#sha256";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import type { NoteArchive, StoredNote } from "../../nara/services/stash/confidant.ts";
import type { Keyring } from "../../nara/trust/keyring.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { decodeJson, encodeJson, type Table } from "../store/store.ts";

interface NoteArchiveDeps {
  readonly table: Table;
  readonly clock: Pick<Clock, "nowNs">;
  /** The resident's public key. */
  readonly publicKey: string;
  readonly keyring: Pick<Keyring, "keyOf">;
  onDamaged(): void;
}

const bytes = v.pipe(
  v.string(),
  v.transform((text): Uint8Array => new Uint8Array(Buffer.from(text, "base64"))),
);
const entrySchema = v.object({
  name: v.string(),
  id: v.string(),
  publicKey: v.string(),
  nonce: bytes,
  ciphertext: bytes,
  ts: v.number(),
  storedAtS: v.number(),
});

/**
 * Reads a resident's notes. Restore its keyring first, because a note is skipped if its owner's name
 * has passed to another key.
 *
 * @throws {StoreError}
 */
export async function openNoteArchive(deps: NoteArchiveDeps): Promise<NoteArchive> {
  const { table, clock, keyring } = deps;
  const prefix = `${deps.publicKey} `;
  const keyOf = (ownerName: string): string => prefix + sha256Hex(ownerName);
  const writtenAtMs = new WeakMap<StoredNote, number>();

  const notes: StoredNote[] = [];
  for (const key of await table.list(prefix)) {
    const stored = await table.get(key);
    const entry = stored && decodeJson(entrySchema, stored);
    if (entry === undefined) {
      if (stored !== undefined) deps.onDamaged();
      continue;
    }
    const { name, id, publicKey, ...note } = entry;
    if ((keyring.keyOf(name) ?? publicKey) === publicKey)
      notes.push({ ...note, owner: { name, id } });
  }

  return {
    takeNotes: () => notes.splice(0),
    async save(note) {
      const nowMs = msOf(clock.nowNs());
      if (nowMs - (writtenAtMs.get(note) ?? 0) < dayMs) return true;
      const { owner, nonce, ciphertext, ts, storedAtS } = note;
      const value = encodeJson({
        name: owner.name,
        id: owner.id,
        publicKey: keyring.keyOf(owner.name) ?? "",
        nonce: encodeBase64(nonce),
        ciphertext: encodeBase64(ciphertext),
        ts,
        storedAtS,
      });
      if ((await table.put(keyOf(owner.name), value)) !== "stored") return false;
      writtenAtMs.set(note, nowMs);
      return true;
    },
    // After a failure, the entry expires, or the sweep deletes it if its owner was erased.
    delete: (ownerName) => void table.delete(keyOf(ownerName)).catch(ignoreStoreError),
  };
}
