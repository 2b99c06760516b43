/** Whether the note is safe, and whether it fits. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { StashView } from "../../../../nara/view/view.ts";

type NoteState = Pick<StashView, "savedAtMs" | "search" | "confidants" | "wanted">;

/** How safe the note is. @param isOffline the connection is lost, or no friend has answered since it is back */
export function noteSafety(
  { safety }: Catalogue["notebook"],
  { savedAtMs, search, confidants, wanted }: NoteState,
  isOffline: boolean,
): string {
  const count = confidants.length;
  if (savedAtMs === 0) {
    if (isOffline) return safety.offline;
    return search === "searching" ? safety.searching : safety.noNote;
  }
  if (count === 0) return safety.notKept;
  if (isOffline) return safety.unreachable;
  return count < wanted ? safety.keptByFew(count, wanted) : safety.safe;
}

/** How many UTF-8 bytes the text is too long; 0 if it fits. */
export const excessBytes = (text: string, most: number): number =>
  Math.max(0, new TextEncoder().encode(text).length - most);
