/** What the page of a friend and the game with a friend have in common. */
import { type Accessor, createEffect, createMemo, on, Show } from "solid-js";
import type { FriendView } from "../../nara/view/view.ts";
import { useFriendName } from "../base/friend-names.ts";
import { usePage, useTexts } from "../base/page-context.ts";

/** Says why mail does not wait for this friend at the post office. Shows nothing if it does. */
export const MailTrouble = (props: { readonly friend: FriendView }) => {
  const { client } = usePage();
  const friendName = useFriendName();
  const { troubles } = useTexts("friendship");
  const trouble = (): keyof typeof troubles | undefined => {
    const { postOffice } = client.view.friends;
    const state = props.friend.lastSentState;
    if (state === "rejected") return "refused";
    if (state === "no-mailbox" || state === "full" || state === "erased") return state;
    if (postOffice === "full") return "serverFull";
    return postOffice === "open" ? undefined : postOffice;
  };
  return (
    <Show when={trouble()}>
      {(found) => (
        <p class="notice" role="status">
          {troubles[found()](friendName(props.friend))}
        </p>
      )}
    </Show>
  );
};

/** While the calling component is shown, the waves, teases and moves of the friend count as seen. */
export function markOthersRead(friend: Accessor<FriendView>): void {
  const { client } = usePage();
  const revision = createMemo(() => `${friend().key} ${friend().revision}`);
  createEffect(on(revision, () => void client.ask("markRead", [friend().key, "others"])));
}
