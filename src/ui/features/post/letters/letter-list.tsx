/** The inbox at the top of Post: each friend with a preview of the last letter, or an offer to invite one. */
import { Show } from "solid-js";
import { cutText, type TextLimit } from "../../../../nara/codec/written-text.ts";
import type { FriendView } from "../../../../nara/view/view.ts";
import { relationTo, subjectOf, useFriendName } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Face } from "../../../components/creature/creature.tsx";
import { Rows } from "../../../components/part.tsx";
import { isDeliveryError } from "./delivery-status.ts";
import { byLatestLetter, UnreadCount } from "./unread-letters.tsx";
import "./letters.css";

/** More than fits into a row. Screen readers say all of it, as part of the link. */
const previewLimit: TextLimit = { characters: 100, bytes: 800 };

export const LetterList = () => {
  const { view } = usePage().client;
  const texts = useTexts("letters");
  return (
    <Show
      when={view.friends.all.length > 0}
      fallback={
        <div class="airmail no-letters">
          <p>{texts.noFriends}</p>
          <Link view="invite" class="button primary">
            {texts.invite}
          </Link>
        </div>
      }
    >
      <ul class="pen-friends">
        <Rows each={byLatestLetter(view.friends.all)}>
          {(friend) => <PenFriend friend={friend} />}
        </Rows>
      </ul>
    </Show>
  );
};

const PenFriend = (props: { readonly friend: FriendView }) => {
  const { now } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("letters");
  const { timeAgo } = useTexts("common");
  const { view } = usePage().client;
  const { relations } = useTexts("friendship");
  const unread = (): number => (props.friend.isBlocked ? 0 : props.friend.unreadLetters);
  const error = (): string | undefined => {
    const state = props.friend.lastLetter?.state;
    return isDeliveryError(state) ? texts.status[state](friendName(props.friend)) : undefined;
  };
  /** Stands in for the preview. An unopened letter has none, because it is still sealed. */
  const note = (): string | undefined => {
    const { lastLetter, unreadLetters } = props.friend;
    const relation = relationTo(view, props.friend.key);
    if (relation === "blocked" || relation === "deleted") return relations[relation];
    if (unreadLetters > 0) return texts.unopened(unreadLetters);
    return lastLetter === null ? texts.writeFirst : error();
  };
  return (
    <li>
      <Link view="letters" subject={subjectOf(props.friend)} class={unread() > 0 ? "airmail" : ""}>
        <Face name={props.friend.name} looks={props.friend} size={44} />
        <p>
          <b translate="no">{friendName(props.friend)}</b>{" "}
          <Show
            when={note() === undefined && props.friend.lastLetter}
            fallback={<i classList={{ trouble: note() === error() }}>{note()}</i>}
          >
            {(letter) => (
              <span class="preview">
                {letter().isMine && `${texts.you}: `}
                <span dir="auto" translate="no">
                  {cutText(letter().text, previewLimit)}
                </span>
              </span>
            )}
          </Show>
        </p>{" "}
        <Show when={props.friend.lastLetter}>
          {(letter) => <small>{timeAgo(now(), Math.min(now(), letter().atMs))}</small>}
        </Show>{" "}
        <UnreadCount count={unread()} />
      </Link>
    </li>
  );
};
