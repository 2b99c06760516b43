/**
 * Helpers for the views that send mail to a friend: the friend's profile, and the game with a
 * friend.
 */

import { type Accessor, createEffect, Show } from "solid-js";
import type { FriendView } from "../../app/view/view.ts";
import { isServerBusy } from "../connection/connection-status.ts";
import { useFriendName } from "../contacts/friend-names.ts";
import { useTexts } from "../context/display-context.ts";
import { usePage } from "../context/page-context.ts";

/**
 * Explains why mail for this friend cannot be stored in the server's mailbox. Renders nothing if
 * mail is working.
 */
export const MailErrorNotice = (props: { readonly friend: FriendView }) => {
  const { client } = usePage();
  const friendName = useFriendName();
  const { mailErrors } = useTexts("friendship");
  const errorKey = (): keyof typeof mailErrors | undefined => {
    const { mailbox } = client.view.friends;
    const state = props.friend.lastSentState;
    if (state === "rejected") return "rejected";
    if (state === "no-mailbox" || state === "full" || state === "erased") return state;
    if (mailbox === "full") return "serverFull";
    if (isServerBusy(client.view)) return "busy";
    return mailbox === "open" ? undefined : mailbox;
  };
  return (
    <Show when={errorKey()}>
      {(found) => (
        <p class="notice" role="status">
          {mailErrors[found()](friendName(props.friend))}
        </p>
      )}
    </Show>
  );
};

/**
 * Marks the friend's waves, teases and game moves (all mail except letters) as read while the
 * calling component is mounted.
 */
export function markNonLettersRead(friend: Accessor<FriendView>): void {
  const { client } = usePage();
  createEffect(() => {
    const ids = client.view.friends.news
      .filter(
        ({ key, type, state }) => key === friend().key && type !== "letter" && state === "unread",
      )
      .map(({ id }) => id);
    if (ids.length > 0) void client.request("markRead", [friend().key, ids]);
  });
}
