/** Indicators for unread letters: a count, a badge on the app icon, and a card on the Home page. */
import { createEffect, onCleanup, Show } from "solid-js";
import type { FriendsView, FriendView } from "../../../../app/view/view.ts";
import { Prose } from "../../../components/nara-name.tsx";
import { subjectOf, useFriendName } from "../../../contacts/friend-names.ts";
import { useTexts } from "../../../context/display-context.ts";
import { usePage } from "../../../context/page-context.ts";
import { Link } from "../../../navigation/navigation.tsx";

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

/**
 * Shows the count as a badge on the app icon. Errors are ignored, because many browsers lack the
 * Badging API or allow it only for installed apps.
 */
export function showOnAppIcon(count: () => number): void {
  const show = (shown: number) => void navigator.setAppBadge?.(shown).catch(() => {});
  createEffect(() => show(count()));
  onCleanup(() => show(0));
}

/**
 * Sorts friends by the time of the latest letter, newest first. Without letters, the start of the
 * friendship is used.
 */
export const byLatestLetter = (friends: readonly FriendView[]): readonly FriendView[] => {
  const latestMs = ({ lastLetter, sinceMs }: FriendView): number => lastLetter?.atMs ?? sinceMs;
  return friends.toSorted((a, b) => latestMs(b) - latestMs(a));
};

/**
 * Returns the friend whose unread letters the card on the Home page announces. Unread letters from
 * other friends are listed in the diary.
 */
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
              <Prose text={texts.from(friendName(friend()), friend().unreadLetters)} boldNames />
            </b>{" "}
            <i>{texts.sealed}</i>
          </p>{" "}
          <span class="button primary">{texts.open}</span>
        </Link>
      )}
    </Show>
  );
};
