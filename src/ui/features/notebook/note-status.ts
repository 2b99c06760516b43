/** Whether the note is safe, whether it fits, and what becomes of text that is not saved yet. */
import type { Catalogue } from "../../../locales/catalogue.ts";
import type { StashView } from "../../../nara/view/view.ts";
import type { NoteDraft } from "../../base/page-context.ts";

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
