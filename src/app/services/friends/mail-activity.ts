/** Describes the news from friends as activities. */
import type { Activity } from "../../activity/activity.ts";
import type { FriendMessageView, FriendsView, FriendView } from "./friends-view.ts";

export const listMailActivities = (
  { all, news, pats }: Pick<FriendsView, "all" | "news" | "pats">,
  myName: string,
): readonly Activity[] => [
  ...news.flatMap((message) => {
    const friend = all.find(({ key }) => key === message.key);
    return (friend && fromMail(message, friend, myName)) ?? [];
  }),
  ...pats.map(({ id, atMs, count, isRead, site }): Activity => {
    const base = { id, atMs, actor: myName, isMine: true };
    return { ...base, type: "pats", count, site, isUnread: !isRead };
  }),
];

/**
 * Converts a message from a friend to an activity. Returns undefined for a move in an older game,
 * and for a game in which it is the friend's turn.
 */
function fromMail(
  message: FriendMessageView,
  friend: FriendView,
  myName: string,
): Activity | undefined {
  const { id, atMs, type, text } = message;
  const mail = { friendKey: friend.key, id, isUnread: message.state === "unread" };
  const base = { id, atMs, actor: friend.name, target: myName, isMine: true, mail };
  if (type === "letter") return { ...base, type, isSealed: friend.unreadLetters > 0 };
  if (type === "wave") return { ...base, type };
  if (type === "tease") return { ...base, type, reason: "random", isOwnIdea: false };
  if (type === "accept") return { ...base, type: "new-friend" };
  const game = [friend.game, friend.lastResult].find((candidate) => candidate?.id === text);
  if (game?.state === "my turn") return { ...base, id: game.id, type: "my-turn" };
  if (game?.state !== "over") return undefined;
  const { mine, theirs, outcome } = game;
  const result = { name: friend.name, mine, theirs, outcome };
  return { ...base, id: game.id, type: "game", game: result, isPlayedByUser: true };
}
