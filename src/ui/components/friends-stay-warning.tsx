/** Warns beside an action that replaces the nara, if it has friends. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../base/page-context.ts";

export const FriendsStayWarning = () => {
  const { client } = usePage();
  const texts = useTexts("backup");
  return (
    <Show when={client.host().status === "running" && client.view.friends.all.length > 0}>
      <p class="notice">{texts.friendsStay}</p>
    </Show>
  );
};
