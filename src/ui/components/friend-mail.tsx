/**
 * Helpers for the views that send mail to a friend: the friend's profile, and the game with a
 * friend.
 */

import { Show } from "solid-js";
import { isOverLimit } from "../../app/base/mail-limits.ts";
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
    if (props.friend.standing === "rejected") return "rejected";
    if (state === "no-mailbox" || isOverLimit(state) || state === "erased") return state;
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
