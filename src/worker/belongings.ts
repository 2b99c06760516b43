/** What belongs to a person besides the soul: note, friends and letters. It goes into backups, and moves with the nara. */
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Texts } from "../nara/base/texts.ts";
import type { HostedNara } from "./hosted-nara.ts";

const belongings = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ sealedNote: v.string(), friends: v.string() }),
);

/** One line of text. */
export async function packBelongings(nara: HostedNara): Promise<Outcome<string>> {
  const friends = await nara.packFriends();
  const sealedNote = nara.stash.exportSealed();
  return friends.ok ? accept(JSON.stringify({ sealedNote, friends: friends.value })) : friends;
}

/** Adds them to what the nara has. "" adds nothing. */
export async function unpackBelongings(
  nara: Outcome<HostedNara>,
  packed: string,
  texts: Texts,
): Promise<Outcome<void>> {
  if (packed === "") return accept(undefined);
  if (!nara.ok) return nara;
  const read = v.safeParse(belongings, packed);
  if (!read.success) return refuse(texts.friends.damagedFriends);
  nara.value.stash.importSealed(read.output.sealedNote);
  return nara.value.unpackFriends(read.output.friends);
}
