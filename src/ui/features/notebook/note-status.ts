/**
 * The status of the user's private note, which the nara stashes with confidants: how well it is
 * replicated, and whether it fits the size limit. Also protects unsaved text against loss.
 */

import { createEffect } from "solid-js";
import * as v from "valibot";
import type { StashView } from "../../../app/view/view.ts";
import type { ViewTexts } from "../../../locales/catalogue.ts";
import { parseJsonAs } from "../../../nara/base/schemas.ts";
import { listen } from "../../base/scoped.ts";
import type { Drafts } from "../../browser/drafts.ts";
import type { PageContext } from "../../context/page-context.ts";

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

const noteDraftSchema = v.object({
  text: v.string(),
  /** The `savedAtMs` of the version that the user is editing, if there was one. */
  basedOnMs: v.optional(v.number()),
});
export type NoteDraft = v.InferOutput<typeof noteDraftSchema>;

/** Opens the unsaved text of the notebook. */
export function openNoteDraft(drafts: Drafts) {
  const draft = drafts.open({ kind: "note" });
  return {
    value: (): NoteDraft | undefined => parseJsonAs(noteDraftSchema, draft.text()),
    set: (value: NoteDraft): void => draft.set(JSON.stringify(value)),
    end: (): void => draft.set(undefined),
  };
}

/** Returns the unsaved notes, letters and postcards of all tabs. */
export const listUnsavedTexts = (drafts: Drafts): readonly string[] => [
  ...drafts.listAll("note").flatMap((json) => parseJsonAs(noteDraftSchema, json)?.text || []),
  ...drafts.listAll("letter"),
  ...drafts.listAll("postcard"),
];

type NotePage = Pick<PageContext, "client" | "drafts">;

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

export const isOnlyInMemory = (client: NotePage["client"]): boolean =>
  isRunning(client) && isNoteInDanger(client);

/** Asks for confirmation before the page unloads, while the note or a draft exists only in memory. */
export function guardUnstoredText({ client, drafts }: NotePage): void {
  createEffect(() => {
    if (client.host().status === "signed-out") return;
    // Also ask if the browser has cleared its storage, because the soul then exists only in memory.
    if (drafts.isVolatile() || isOnlyInMemory(client) || client.storage() === "cleared")
      listen(window, "beforeunload", (event) => event.preventDefault());
  });
}
