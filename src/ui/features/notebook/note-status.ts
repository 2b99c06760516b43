/** Whether the note is safe and fits, and the protection of text that is not saved yet. */

import { createEffect, createMemo, on } from "solid-js";
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { StashView } from "../../../nara/view/view.ts";
import type { NoteDraft, PageContext } from "../../base/page-context.ts";
import { listen } from "../../base/scoped.ts";

type NoteState = Pick<StashView, "savedAtMs" | "isSearching" | "confidants" | "wanted">;

/** How safe the note is. */
export function noteSafety(
  { safety }: Catalogue["notebook"],
  { savedAtMs, isSearching, confidants, wanted }: NoteState,
  { isOffline, isOnDevice }: { readonly isOffline: boolean; readonly isOnDevice: boolean },
): string {
  const count = confidants.length;
  if (savedAtMs === 0) {
    if (isOffline) return safety.offline;
    return isSearching ? safety.searching : safety.noNote;
  }
  if (count === 0) return isOnDevice ? safety.onlyHere : safety.notKept;
  return count < wanted ? safety.keptByFew(count, wanted) : safety.safe;
}

/** How many UTF-8 bytes the text is too long; 0 if it fits. */
export const excessBytes = (text: string, most: number): number =>
  Math.max(0, new TextEncoder().encode(text).length - most);

/**
 * The draft after the saved text was read again. A note can come back from friends, or from another tab, while
 * the person types. It is put above the draft, because saving would otherwise replace a text that nobody has seen.
 *
 * @param sentText what this notebook has saved last
 */
export function updatedDraft(
  draft: NoteDraft | undefined,
  savedText: string,
  sentText: string,
): NoteDraft | undefined {
  if (draft === undefined || draft.text === savedText) return undefined;
  const isSeen = ["", draft.basedOn, sentText].includes(savedText);
  return { text: isSeen ? draft.text : `${savedText}\n\n${draft.text}`, basedOn: savedText };
}

type NotePage = Pick<PageContext, "client" | "noteDraft">;

const isRunning = (client: NotePage["client"]): boolean => client.host().status === "running";

/** The note is only in memory: neither the device, the server nor a confidant has it. */
export const isNoteInDanger = ({ storage, view }: NotePage["client"]): boolean =>
  storage() !== "working" &&
  view.sync.state !== "synced" &&
  view.stash.savedAtMs > 0 &&
  view.stash.confidants.length === 0;

/** Whether text would be lost if this page and its nara stopped now. */
export const wouldLoseText = ({ client, noteDraft: [draft] }: NotePage): boolean =>
  draft() !== undefined || (isRunning(client) && isNoteInDanger(client));

/** Protects the note and its draft on every view, also while the notebook is closed. */
export function guardNote(page: NotePage): void {
  const { client } = page;
  const [, setDraft] = page.noteDraft;

  // The draft of one nara must not replace the note of the next one.
  const ownerId = createMemo<string>(
    (lastId) => (isRunning(client) ? client.view.me.id : lastId),
    "",
  );
  createEffect(on(ownerId, () => setDraft(undefined)));

  createEffect(() => {
    // A soul that was deleted from the storage would be lost in the same way.
    if (!wouldLoseText(page) && client.storage() !== "cleared") return;
    listen(window, "beforeunload", (event) => event.preventDefault());
  });
}
