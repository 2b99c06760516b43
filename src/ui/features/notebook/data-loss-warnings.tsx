/** Warnings that an action would lose user data. */

import { Show } from "solid-js";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { isOnlyInMemory, listUnsavedTexts } from "./note-status.ts";

/**
 * Warns that the user's private note or a draft would be lost. Place it beside an action that
 * stops the nara or leaves the page.
 */
export const NoteLossWarning = () => {
  const { client, drafts } = usePage();
  const hasDraft = (): boolean => listUnsavedTexts(drafts).length > 0;
  const texts = useViewTexts("notebook");
  return (
    <Show when={hasDraft() || isOnlyInMemory(client)}>
      <p class="notice">{hasDraft() ? texts.draftWarning : texts.safety.notBackedUp}</p>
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
 * Shows the drafts on screens where their fields are unavailable, so that the user can copy them.
 */
export const UnsavedText = () => {
  const { drafts } = usePage();
  const texts = useViewTexts("notebook");
  return (
    <Show when={listUnsavedTexts(drafts).join("\n\n")}>
      {(text) => (
        <div class="splash-card">
          <label for="unsaved-text">{texts.unsavedText}</label>
          <textarea translate="no" id="unsaved-text" readonly rows="4" dir="auto" value={text()} />
        </div>
      )}
    </Show>
  );
};
