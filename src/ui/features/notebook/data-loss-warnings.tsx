/** Warnings about user data that an action would lose. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { wouldLoseText } from "./note-status.ts";

/** Warns beside an action that ends the nara or the page, if text of the notebook would be lost. */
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

/** Warns beside an action that replaces the nara, if it has user data. */
export const FriendsStayWarning = () => {
  const { client } = usePage();
  const texts = useTexts("backup");
  const hasUserData = (): boolean => {
    const { friends, album, stash } = client.view;
    return friends.all.length > 0 || stash.savedAtMs > 0 || album.revision > 0;
  };
  return (
    <Show when={client.host().status === "running" && hasUserData()}>
      <p class="notice">{texts.friendsStay}</p>
    </Show>
  );
};

/** Shows the draft of the note while the notebook cannot be opened, so that the person can copy it. */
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
