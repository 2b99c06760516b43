/**
 * The note as user data. Each version is its own record, so when two devices edit the note
 * concurrently, both texts survive until the user saves again (note.ts).
 */
import * as v from "valibot";
import type { Outcome } from "../../base/outcome.ts";
import { decodeBase64 } from "../../codec/base64.ts";
import { nonceLength } from "../../identity/seal.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { collection } from "../../user-data/records.ts";
import type { Migration, UserData } from "../../user-data/user-data.ts";
import { type Note, type OwnNotes, readNote } from "./note.ts";

/** The id is `savedAtMs`. */
export const noteVersions = collection<Note>(
  "notes",
  v.object({
    text: v.string(),
    savedAtMs: v.number(),
    replaces: v.exactOptional(v.array(v.number())),
  }),
);

/** Stores the current versions, and deletes those that the user has replaced. */
export const storeNotes = (userData: UserData, current: () => OwnNotes): Promise<Outcome<void>> =>
  userData.update((transaction) => {
    const { note, earlier } = current();
    for (const version of [note, earlier])
      if (version) transaction.set(noteVersions, String(version.savedAtMs), version);
    for (const savedAtMs of note?.replaces ?? [])
      transaction.delete(noteVersions, String(savedAtMs));
  });

/** Version 0.2 stored one line for each version: its nonce and ciphertext in base64. */
export const migrateNotes =
  (owner: Pick<ServiceContext, "me" | "open">): Migration =>
  (document, transaction) => {
    const notes = document.split("\n").flatMap((line) => {
      const bytes = decodeBase64(line) ?? new Uint8Array();
      const [nonce, ciphertext] = [bytes.subarray(0, nonceLength), bytes.subarray(nonceLength)];
      const opened = owner.open({ nonce, ciphertext });
      const read = opened.ok ? readNote(opened.value, owner.me.id, 0) : opened;
      return read.ok ? read.value : [];
    });
    for (const note of notes) transaction.set(noteVersions, String(note.savedAtMs), note, 0);
    return notes.length > 0;
  };
