/** Warns while closing the page may lose the note: no friend keeps it, or no friend can be reached. */
import { createEffect, createMemo, onCleanup, Show } from "solid-js";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { isCutOff } from "../shown-online.ts";
import { notebookTexts } from "../texts/en/notebook.ts";

/** Friends need a moment to confirm a new note. */
const savingMs = 3000;

export const NoteNotice = () => {
  const { client, now } = usePage();
  const { safety } = useTexts(notebookTexts);
  const { stash } = client.view;
  const hasNote = (): boolean => stash.savedAtMs > 0 && now() - stash.savedAtMs > savingMs;
  const isOnlyCopy = createMemo(() => hasNote() && stash.confidants.length === 0);

  // On a short screen, the notice is out of sight.
  createEffect(() => {
    if (!isOnlyCopy()) return;
    const askBeforeClosing = (event: Event): void => event.preventDefault();
    window.addEventListener("beforeunload", askBeforeClosing);
    onCleanup(() => window.removeEventListener("beforeunload", askBeforeClosing));
  });

  return (
    <Show when={isOnlyCopy() || (hasNote() && isCutOff(client.view))}>
      <Notice icon="📓">{isOnlyCopy() ? safety.notKept : safety.unreachable}</Notice>
    </Show>
  );
};
