/** Warns beside an action that ends or restarts the nara, if text of its notebook could be lost. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { isNoteInDanger, wouldLoseText } from "./guard-note.ts";

export const NoteLossWarning = () => {
  const page = usePage();
  const { beforeLoss } = useTexts("notebook");
  const [draft] = page.noteDraft;
  const warning = (): string => {
    if (draft() !== undefined) return beforeLoss.draft;
    return isNoteInDanger(page.client.view.stash) ? beforeLoss.onlyCopy : beforeLoss.earlier;
  };
  return (
    <Show when={wouldLoseText(page)}>
      <p class="notice">{warning()}</p>
    </Show>
  );
};
