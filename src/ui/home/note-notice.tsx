/** Warns while no friend keeps the note, because closing the page would lose it. */
import { Show } from "solid-js";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { noticesTexts } from "../texts/en/notices.ts";

/** Friends need a moment to confirm a new note. */
const savingMs = 3000;

export const NoteNotice = () => {
  const { client, now } = usePage();
  const texts = useTexts(noticesTexts);
  const isInDanger = (): boolean => {
    const { savedAtMs, confidants } = client.view.stash;
    return savedAtMs > 0 && confidants.length === 0 && now() - savedAtMs > savingMs;
  };
  return (
    <Show when={isInDanger()}>
      <Notice icon="📓">{texts.noteInDanger}</Notice>
    </Show>
  );
};
