/** Warns beside an action that replaces the nara, if it has user data. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../base/page-context.ts";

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
