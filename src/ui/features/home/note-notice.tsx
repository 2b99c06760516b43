/** Warns while closing the page may lose the note: no friend keeps it, or no friend can be reached. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { isNoteInDanger } from "../notebook/guard-note.ts";

/** Friends need a moment to confirm a new note. */
const savingMs = 3000;

export const NoteNotice = () => {
  const { client, now } = usePage();
  const { safety } = useTexts("notebook");
  const { stash } = client.view;
  return (
    <Show when={isNoteInDanger(stash) && now() - stash.savedAtMs > savingMs}>
      <p class="notice">{stash.confidants.length === 0 ? safety.notKept : safety.unreachable}</p>
    </Show>
  );
};
