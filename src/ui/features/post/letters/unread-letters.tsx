/** Shows that letters are unread: as a count, on the icon of the app, and as a card on Home. */
import { createEffect, onCleanup, Show } from "solid-js";
import type { FriendsView, FriendView } from "../../../../nara/view/view.ts";
import { hasNamesake, subjectOf, useFriendName } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { NamesIn } from "../../../components/nara-name.tsx";

export const UnreadCount = (props: { readonly count: number }) => {
  const texts = useTexts("letters");
  return (
    <Show when={props.count > 0}>
      <span class="unread-count" aria-hidden="true">
        {props.count}
      </span>
      <span class="hidden">{texts.unread(props.count)}</span>
    </Show>
  );
};

/** Many browsers have no badges, or refuse them to an app that is not installed. */
export function showOnAppIcon(count: () => number): void {
  const show = (shown: number) => void navigator.setAppBadge?.(shown).catch(() => {});
  createEffect(() => show(count()));
  onCleanup(() => show(0));
}

/** The one who has written last comes first. */
export const byLatestLetter = (friends: readonly FriendView[]): readonly FriendView[] => {
  const latestMs = ({ lastLetter, sinceMs }: FriendView): number => lastLetter?.atMs ?? sinceMs;
  return friends.toSorted((one, other) => latestMs(other) - latestMs(one));
};

/** The friend whose unread letter is on the card. The diary tells of the others. */
export const writerOnCard = ({ all }: FriendsView): FriendView | undefined =>
  byLatestLetter(all).find(({ unreadLetters, isBlocked }) => unreadLetters > 0 && !isBlocked);

export const LetterCard = () => {
  const { view } = usePage().client;
  const friendName = useFriendName();
  const texts = useTexts("letters");
  return (
    <Show when={writerOnCard(view.friends)}>
      {(friend) => (
        <Link view="letters" subject={subjectOf(friend())} class="airmail letter-card">
          <p>
            <b>
              <Show
                when={!hasNamesake(view, friend())}
                fallback={texts.from(friendName(friend()), friend().unreadLetters)}
              >
                <NamesIn
                  text={texts.from(friend().name, friend().unreadLetters)}
                  among={[friend().name]}
                />
              </Show>
            </b>{" "}
            <i>{texts.sealed}</i>
          </p>{" "}
          <span class="button primary">{texts.open}</span>
        </Link>
      )}
    </Show>
  );
};
