/** Warns while closing the page may lose the note: no friend keeps it, or no friend can be reached. */
import { Show } from "solid-js";
import { isNoteInDanger } from "../notebook/guard-note.ts";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { notebookTexts } from "../texts/en/notebook.ts";

/** Friends need a moment to confirm a new note. */
const savingMs = 3000;

export const NoteNotice = () => {
  const { client, now } = usePage();
  const { safety } = useTexts(notebookTexts);
  const { stash } = client.view;
  return (
    <Show when={isNoteInDanger(stash) && now() - stash.savedAtMs > savingMs}>
      <Notice icon="📓">
        {stash.confidants.length === 0 ? safety.notKept : safety.unreachable}
      </Notice>
    </Show>
  );
};
