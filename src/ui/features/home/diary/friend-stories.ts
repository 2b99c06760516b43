/** What friends and readers have done, as rows of the diary. It is private, so it is not in the timeline. */
import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { FriendsView, FriendView, MomentView } from "../../../../nara/view/view.ts";
import { subjectOf } from "../../../base/friend-names.ts";
import { withJoke } from "../../../components/with-joke.ts";
import { dayOf, type Story } from "./stories.ts";

export interface FriendStory extends Story {
  /** The person has not seen it yet. */
  readonly isUnread: boolean;
  /** It waits until the person opens a letter or chooses a hand. */
  readonly isWaiting: boolean;
}

type FriendLine = Pick<Story, "id" | "text" | "detail"> &
  Partial<Pick<FriendStory, "link" | "isWaiting">>;

export const letterStoryId = (friendKey: string): string => `letter ${friendKey}`;

export function friendStoriesOf(
  catalogue: Catalogue,
  { all, news, pats }: Pick<FriendsView, "all" | "news" | "pats">,
  myName: string,
): readonly FriendStory[] {
  const shared = { isAboutMe: true, isByPerson: true, isWaiting: false };
  const ofFriends = news.flatMap((moment): FriendStory | [] => {
    const friend = all.find(({ key }) => key === moment.key);
    const line = friend && lineOf(catalogue, moment, friend);
    if (friend === undefined || line === undefined) return [];
    const { atMs, type, state } = moment;
    const link = { view: "nara", subject: subjectOf(friend) } as const;
    const isUnread = state === "unread" && type !== "letter";
    return { ...shared, atMs, naras: [friend.name], link, isUnread, ...line };
  });
  const ofReaders = pats.map(({ atMs }): FriendStory => {
    const ofDay = pats.filter((one) => dayOf(one.atMs) === dayOf(atMs));
    return {
      ...shared,
      ...catalogue.friendNews.pats(ofDay.reduce((sum, { count }) => sum + count, 0)),
      id: `pats ${dayOf(atMs)}`,
      atMs,
      naras: [myName],
      link: { view: "me" },
      isUnread: ofDay.some(({ isRead }) => !isRead),
    };
  });
  // Of stories with the same id, the latest one stays.
  return [...new Map([...ofFriends, ...ofReaders].map((story) => [story.id, story])).values()];
}

/** Undefined for a move in an earlier game, and while a game waits for the friend. */
function lineOf(
  { friendNews: texts, diary, letters, jokes }: Catalogue,
  { id, type, text, atMs }: MomentView,
  { key, name, game: latest, lastResult, unreadLetters }: FriendView,
): FriendLine | undefined {
  if (type === "accept") return { id: `accept ${key}`, ...texts.accepted(name) };
  if (type === "wave") {
    const waves = diary.byOther.wave(name, null);
    return { id: `friend waves ${key} ${dayOf(atMs)}`, text: waves, detail: texts.wave };
  }
  if (type === "tease") {
    const joke = withJoke(jokes, { action: "tease", detail: text });
    return { id, text: diary.byOther.tease(name, null), detail: diary.quoted(joke) };
  }
  if (type === "letter") {
    return {
      id: letterStoryId(key),
      text: texts.letter(name),
      detail: unreadLetters > 0 ? letters.sealed : texts.read,
      link: { view: "letters", subject: subjectOf({ key }) },
      isWaiting: unreadLetters > 0,
    };
  }
  const game = [latest, lastResult].find((one) => one?.id === text);
  if (!game) return undefined;
  const row = { id: game.id, link: { view: "game", subject: subjectOf({ key }) } } as const;
  if (game.is === "my turn") return { ...row, ...texts.myTurn(name), isWaiting: true };
  if (game.is !== "over") return undefined;
  const { detail } = diary.game(name, game.mine, game.theirs, game.outcome);
  return { ...row, text: diary.gameWith(name), detail };
}
