/** Protects the note and its draft on every view, also while the notebook is closed. */
import { createEffect, createMemo, on, onCleanup } from "solid-js";
import type { PageContext } from "../../base/page-context.ts";

type NoteCopies = Pick<
  PageContext["client"]["view"]["stash"],
  "savedAtMs" | "confidants" | "hasEarlier"
>;

/** No confidant has confirmed the note since the last lost connection. */
export const isNoteInDanger = (stash: NoteCopies): boolean =>
  stash.savedAtMs > 0 && stash.confidants.every(({ keptAtMs }) => keptAtMs === 0);

/** Confidants keep only the latest note, not an earlier one. */
export const mayHaveOnlyCopy = (stash: NoteCopies): boolean =>
  isNoteInDanger(stash) || stash.hasEarlier;

type NotePage = Pick<PageContext, "client" | "noteDraft">;

const isRunning = (client: NotePage["client"]): boolean => client.host().status === "running";

/** Whether text would be lost if this page and its nara stopped now. */
export const wouldLoseText = ({ client, noteDraft: [draft] }: NotePage): boolean =>
  draft() !== undefined || (isRunning(client) && mayHaveOnlyCopy(client.view.stash));

export function guardNote(page: NotePage): void {
  const { client } = page;
  const [, setDraft] = page.noteDraft;

  // The draft of one nara must not replace the note of the next one.
  const ownerId = createMemo<string>(
    (lastId) => (isRunning(client) ? client.view.me.id : lastId),
    "",
  );
  createEffect(on(ownerId, () => setDraft(undefined)));

  const askBeforeClosing = (event: Event): void => event.preventDefault();
  createEffect(() => {
    // A soul that was deleted from the storage would be lost in the same way.
    if (!wouldLoseText(page) && client.storage() !== "cleared") return;
    window.addEventListener("beforeunload", askBeforeClosing);
    onCleanup(() => window.removeEventListener("beforeunload", askBeforeClosing));
  });
}
