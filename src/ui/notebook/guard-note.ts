/** Protects the note and its draft on every view, also while the notebook is closed. */
import { createEffect, createMemo, on, onCleanup } from "solid-js";
import type { PageContext } from "../page-context.ts";

/** Whether this nara may have the only copy. No confidant has confirmed the note since the last lost connection. */
export const isNoteInDanger = (view: PageContext["client"]["view"]): boolean =>
  view.stash.savedAtMs > 0 && view.stash.confidants.every(({ keptAtMs }) => keptAtMs === 0);

type NotePage = Pick<PageContext, "client" | "noteDraft">;

const isRunning = (client: NotePage["client"]): boolean => client.host().status === "running";

/** Whether text would be lost if this page and its nara stopped now. */
export const wouldLoseText = ({ client, noteDraft: [draft] }: NotePage): boolean =>
  draft() !== undefined || (isRunning(client) && isNoteInDanger(client.view));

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
    if (!wouldLoseText(page)) return;
    window.addEventListener("beforeunload", askBeforeClosing);
    onCleanup(() => window.removeEventListener("beforeunload", askBeforeClosing));
  });
}
