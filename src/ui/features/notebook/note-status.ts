/**
 * The status of the user's private note, which the nara stashes with confidants: how well it is
 * replicated, and whether it fits the size limit. Also protects unsaved text against loss.
 */

import { createEffect, createMemo, on } from "solid-js";
import type { StashView } from "../../../app/view/view.ts";
import type { ViewTexts } from "../../../locales/catalogue.ts";
import { listen } from "../../base/scoped.ts";
import type { NoteDraft, PageContext } from "../../context/page-context.ts";

type NoteState = Pick<StashView, "savedAtMs" | "isSearching" | "confidants" | "wanted">;

/** Returns a sentence that says where the note is stored, and by how many confidants. */
export function noteSafety(
  { safety }: ViewTexts["notebook"],
  { savedAtMs, isSearching, confidants, wanted }: NoteState,
  { isOffline, isOnDevice }: { readonly isOffline: boolean; readonly isOnDevice: boolean },
): string {
  const count = confidants.length;
  if (savedAtMs === 0) {
    if (isOffline) return safety.offline;
    return isSearching ? safety.searching : safety.noNote;
  }
  if (count === 0) return isOnDevice ? safety.onlyHere : safety.notBackedUp;
  return count < wanted ? safety.tooFewCopies(count, wanted) : safety.safe;
}

/** Like `noteSafety`, for a deployment without a mesh, on which a nara has no confidants. */
export function localNoteSafety(
  { safety }: ViewTexts["notebook"],
  { savedAtMs }: NoteState,
  isOnDevice: boolean,
): string {
  if (savedAtMs === 0) return safety.noLocalNote;
  return isOnDevice ? safety.onDevice : safety.onlyInPage;
}

/** Returns by how many UTF-8 bytes the text exceeds the limit, or 0 if it fits. */
export const excessBytes = (text: string, maxBytes: number): number =>
  Math.max(0, new TextEncoder().encode(text).length - maxBytes);

/**
 * Merges the saved note into the draft. Returns the new draft, or undefined if there are no unsaved
 * changes.
 *
 * A note can arrive from confidants or from another tab while the user is typing. Such a note is
 * prepended to the draft, because saving would otherwise overwrite text that the user has never
 * seen.
 *
 * @param sentText the text that was last saved from this editor, if any
 */
export function updatedDraft(
  draft: NoteDraft | undefined,
  savedText: string,
  sentText: string | undefined,
): NoteDraft | undefined {
  if (draft === undefined || draft.text === savedText) return undefined;
  const isSeen = ["", draft.basedOn, sentText].includes(savedText);
  return { text: isSeen ? draft.text : `${savedText}\n\n${draft.text}`, basedOn: savedText };
}

type NotePage = Pick<PageContext, "client" | "noteDraft">;

const isRunning = (client: NotePage["client"]): boolean => client.host().status === "running";

/**
 * Returns whether the note exists only in memory, because neither the device, the server nor a
 * confidant has stored it.
 */
export const isNoteInDanger = ({ storage, view }: NotePage["client"]): boolean =>
  storage() !== "working" &&
  view.sync.state !== "synced" &&
  view.stash.savedAtMs > 0 &&
  view.stash.confidants.length === 0;

/** Returns whether text would be lost if this page and its nara stopped now. */
export const wouldLoseText = ({ client, noteDraft: [draft] }: NotePage): boolean =>
  draft() !== undefined || (isRunning(client) && isNoteInDanger(client));

/**
 * Asks for confirmation before the page unloads if the note or its draft would be lost. Also
 * discards the draft when the nara is replaced. Both work even while the note editor is closed.
 */
export function guardNote(page: NotePage): void {
  const { client } = page;
  const [, setDraft] = page.noteDraft;

  // Discard the draft when the nara changes, so that it cannot overwrite the note of the new nara.
  const ownerId = createMemo<string | undefined>((lastId) =>
    isRunning(client) ? client.view.me.id : lastId,
  );
  createEffect(on(ownerId, () => setDraft(undefined)));

  createEffect(() => {
    // Also ask if the browser has cleared its storage, because the soul then exists only in memory.
    if (!wouldLoseText(page) && client.storage() !== "cleared") return;
    listen(window, "beforeunload", (event) => event.preventDefault());
  });
}
