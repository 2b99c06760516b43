/**
 * Indicators for what waits for the user, which is unread letters and challenges to a game: a count,
 * a badge on the app icon, and cards on the Home page.
 */
import { createEffect, createMemo, onCleanup, Show } from "solid-js";
import type { FriendsView, FriendView } from "../../../../app/view/view.ts";
import { Prose } from "../../../components/nara-name.tsx";
import { subjectOf, useFriendName } from "../../../contacts/friend-names.ts";
import { useTexts } from "../../../context/display-context.ts";
import { usePage } from "../../../context/page-context.ts";
import { Link } from "../../../navigation/navigation.tsx";

/** Returns whether a friend has started a game, and waits for the user's move. */
export const hasChallenge = ({ game, standing }: FriendView): boolean =>
  game?.state === "my turn" && standing !== "deleted";

export function countWaiting(friends: readonly FriendView[]) {
  const letters = friends.reduce((sum, one) => sum + one.unreadLetters, 0);
  const challenges = friends.filter(hasChallenge).length;
  return { letters, challenges, total: letters + challenges };
}

export const UnreadCount = (props: { readonly friends: readonly FriendView[] }) => {
  const texts = useTexts("letters");
  const waiting = createMemo(() => countWaiting(props.friends));
  const description = ({ letters, challenges } = waiting()): string =>
    [letters > 0 && texts.unread(letters), challenges > 0 && texts.challenges(challenges)]
      .filter(Boolean)
      .join(", ");
  return (
    <Show when={waiting().total > 0}>
      <span class="unread-count" aria-hidden="true">
        {waiting().total}
      </span>
      <span class="hidden">{description()}</span>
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
 * Sorts friends by the time of the latest letter or open challenge, newest first. Without either,
 * the start of the friendship is used.
 */
export const byLatestLetter = (friends: readonly FriendView[]): readonly FriendView[] => {
  const latestMs = ({ lastLetter, sinceMs, game }: FriendView): number =>
    Math.max(lastLetter?.atMs ?? sinceMs, game?.state === "my turn" ? game.atMs : 0);
  return friends
    .map((friend) => ({ friend, atMs: latestMs(friend) }))
    .sort((a, b) => b.atMs - a.atMs)
    .map(({ friend }) => friend);
};

/**
 * Returns the friend whose unread letters the card on the Home page announces. Unread letters from
 * other friends are listed in the diary.
 */
export const writerOnCard = ({ all }: FriendsView): FriendView | undefined =>
  byLatestLetter(all.filter(({ unreadLetters }) => unreadLetters > 0))[0];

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

/** Returns the friend whose challenge has a card on the Home page. The diary lists the others. */
export const challengerOnCard = ({ all }: FriendsView): FriendView | undefined =>
  byLatestLetter(all.filter(hasChallenge))[0];

export const ChallengeCard = () => {
  const { view } = usePage().client;
  const friendName = useFriendName();
  const texts = useTexts("letters");
  return (
    <Show when={challengerOnCard(view.friends)}>
      {(friend) => (
        <Link view="game" subject={subjectOf(friend())} class="airmail letter-card">
          <p>
            <b>
              <Prose text={texts.challengeFrom(friendName(friend()))} boldNames />
            </b>{" "}
            <i>{texts.yourTurn}</i>
          </p>{" "}
          <span class="button primary">{useTexts("games").play}</span>
        </Link>
      )}
    </Show>
  );
};
