/** Shows the draft of the note while the notebook cannot be opened, so that the person can copy it. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";

export const UnsavedText = () => {
  const [draft] = usePage().noteDraft;
  const texts = useTexts("notebook");
  return (
    <Show when={draft()?.text}>
      {(text) => (
        <div class="leaf">
          <label for="unsaved-text">{texts.unsavedText}</label>
          <textarea translate="no" id="unsaved-text" readonly rows="4" dir="auto" value={text()} />
        </div>
      )}
    </Show>
  );
};
