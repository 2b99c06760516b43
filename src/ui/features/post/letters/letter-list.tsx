/** The beginning of Post: one row for each friend, or an offer to invite one. */
import { Show } from "solid-js";
import type { FriendView } from "../../../../nara/view/view.ts";
import { subjectOf, useFriendName } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Face } from "../../../components/creature/creature.tsx";
import { Rows } from "../../../components/part.tsx";
import { whereaboutsOf } from "./letter-state.ts";
import { byLatestLetter, UnreadCount } from "./unread-letters.tsx";
import "./letters.css";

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
        <Rows each={byLatestLetter(view.friends.all)}>{(one) => <PenFriend friend={one} />}</Rows>
      </ul>
    </Show>
  );
};

const PenFriend = (props: { readonly friend: FriendView }) => {
  const { client, now } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("letters");
  const { timeAgo } = useTexts("common");
  const unread = (): number => (props.friend.isMuted ? 0 : props.friend.unreadLetters);
  const whereabouts = () => {
    const { lastLetter, name } = props.friend;
    const { postOffice } = client.view.friends;
    return lastLetter ? whereaboutsOf(texts, lastLetter.state, postOffice, name) : undefined;
  };
  const summary = (): string => {
    const { lastLetter, unreadLetters } = props.friend;
    if (unreadLetters > 0) return texts.notOpened;
    return whereabouts()?.label ?? lastLetter?.text ?? texts.writeFirst;
  };
  return (
    <li>
      <Link view="letters" subject={subjectOf(props.friend)} class={unread() > 0 ? "airmail" : ""}>
        <Face name={props.friend.name} looks={props.friend} size={44} />
        <p>
          <b translate="no">{friendName(props.friend)}</b>{" "}
          <i dir="auto" classList={{ trouble: whereabouts()?.isRefusal }}>
            {summary()}
          </i>
        </p>{" "}
        <Show when={props.friend.lastLetter}>
          {(letter) => <small>{timeAgo(now(), Math.min(now(), letter().atMs))}</small>}
        </Show>{" "}
        <UnreadCount count={unread()} />
      </Link>
    </li>
  );
};
