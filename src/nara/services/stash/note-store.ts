/** The sealed copy of the note on the device. Only the soul that has sealed it can read it. */
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { nonceLength } from "../../identity/seal.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type Note, notePlaintext, type OwnNotes, readNote } from "./note.ts";

type NoteOwner = Pick<ServiceContext, "me" | "seal" | "open">;

/** One line for each note: its nonce and ciphertext in base64. */
export const sealNotes = ({ note, earlier }: OwnNotes, owner: NoteOwner): string =>
  [note, earlier]
    .filter((one) => one !== undefined)
    .map((one) => owner.seal(notePlaintext(one, owner.me.id)))
    .map(({ nonce, ciphertext }) => encodeBase64(Uint8Array.from([...nonce, ...ciphertext])))
    .join("\n");

/** Leaves out what is damaged, or belongs to another nara. */
export const unsealNotes = (sealed: string, owner: NoteOwner): readonly Note[] =>
  sealed.split("\n").flatMap((line) => {
    const bytes = decodeBase64(line) ?? new Uint8Array();
    const [nonce, ciphertext] = [bytes.subarray(0, nonceLength), bytes.subarray(nonceLength)];
    const opened = owner.open({ nonce, ciphertext });
    const read = opened.ok ? readNote(opened.value, owner.me.id, 0) : opened;
    return read.ok ? read.value : [];
  });
