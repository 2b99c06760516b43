/** What the page of a friend and the game with a friend have in common. */
import { type Accessor, createEffect, createMemo, on, Show } from "solid-js";
import type { FriendView } from "../../nara/view/view.ts";
import { askNara } from "../base/ask-nara.ts";
import { usePage, useTexts } from "../base/page-context.ts";

/** Says why mail does not wait for this friend at the post office. Shows nothing if it does. */
export const MailTrouble = (props: { readonly friend: FriendView }) => {
  const { client, names } = usePage();
  const { troubles } = useTexts("friendship");
  const history = askNara("historyWith", () => [props.friend.key] as [string], {
    again: () => props.friend.revision,
  }).value;
  const trouble = () => {
    const { postOffice } = client.view.friends;
    const state = history()?.findLast(({ isMine }) => isMine)?.state;
    if (state === "rejected") return "refused";
    if (state === "no-mailbox" || state === "full") return state;
    return postOffice === "open" ? undefined : postOffice;
  };
  return (
    <Show when={trouble()}>
      {(found) => (
        <p class="notice" role="status">
          {troubles[found()](names.shownName(props.friend.name))}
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
