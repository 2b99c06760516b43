/** Warns beside an action that ends the nara or the page, if text of the notebook would be lost. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { wouldLoseText } from "./guard-note.ts";

export const NoteLossWarning = () => {
  const page = usePage();
  const [draft] = page.noteDraft;
  const texts = useTexts("notebook");
  return (
    <Show when={wouldLoseText(page)}>
      <p class="notice">{draft() ? texts.draftWarning : texts.safety.notKept}</p>
    </Show>
  );
};
