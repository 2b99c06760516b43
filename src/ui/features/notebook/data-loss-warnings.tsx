/** Warnings that an action would lose user data. */

import { Show } from "solid-js";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { wouldLoseText } from "./note-status.ts";

/**
 * Warns that the user's private note or its draft would be lost. Place it beside an action that
 * stops the nara or leaves the page.
 */
export const NoteLossWarning = () => {
  const page = usePage();
  const [draft] = page.noteDraft;
  const texts = useViewTexts("notebook");
  return (
    <Show when={wouldLoseText(page)}>
      <p class="notice">{draft() ? texts.draftWarning : texts.safety.notBackedUp}</p>
    </Show>
  );
};

/**
 * Warns that friends and other user data belong to the current nara, and are not transferred to its
 * replacement. Place it beside an action that replaces the nara. Renders nothing if there is no
 * user data.
 */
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

/**
 * Shows the unsaved draft of the note on screens where the notebook is unavailable, so that the
 * user can copy the text.
 */
export const UnsavedText = () => {
  const [draft] = usePage().noteDraft;
  const texts = useViewTexts("notebook");
  return (
    <Show when={draft()?.text}>
      {(text) => (
        <div class="splash-card">
          <label for="unsaved-text">{texts.unsavedText}</label>
          <textarea translate="no" id="unsaved-text" readonly rows="4" dir="auto" value={text()} />
        </div>
      )}
    </Show>
  );
};
