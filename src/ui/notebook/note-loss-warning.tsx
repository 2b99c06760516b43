/** Warns beside an action that ends or restarts the nara, if text of its notebook could be lost. */
import { Show } from "solid-js";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { notebookTexts } from "../texts/en/notebook.ts";
import { isNoteInDanger, wouldLoseText } from "./guard-note.ts";

export const NoteLossWarning = () => {
  const page = usePage();
  const { beforeLoss } = useTexts(notebookTexts);
  const [draft] = page.noteDraft;
  const warning = (): string => {
    if (draft() !== undefined) return beforeLoss.draft;
    return isNoteInDanger(page.client.view.stash) ? beforeLoss.onlyCopy : beforeLoss.earlier;
  };
  return (
    <Show when={wouldLoseText(page)}>
      <Notice icon="⚠">{warning()}</Notice>
    </Show>
  );
};
