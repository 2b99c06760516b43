/** Protects the note and its draft on every view, also while the notebook is closed. */
import { createEffect, createMemo, on, onCleanup } from "solid-js";
import type { PageContext } from "../../base/page-context.ts";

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
