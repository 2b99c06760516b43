/** Warns beside an action that ends or restarts the nara, if text of its notebook could be lost. */
import { Show } from "solid-js";
import { Notice } from "../notice.tsx";
import { usePage, useTexts } from "../page-context.ts";
import { notebookTexts } from "../texts/en/notebook.ts";
import { wouldLoseText } from "./guard-note.ts";

export const NoteLossWarning = () => {
  const page = usePage();
  const { beforeLoss } = useTexts(notebookTexts);
  const [draft] = page.noteDraft;
  return (
    <Show when={wouldLoseText(page)}>
      <Notice icon="⚠">{draft() === undefined ? beforeLoss.onlyCopy : beforeLoss.draft}</Notice>
    </Show>
  );
};
