/** What mail that has arrived does to the circle. Only friends can write, and only an invitation makes a friend. */
import {
  addEntry,
  type Circle,
  type Friend,
  friendIn,
  type HistoryEntry,
  isMutedIn,
  isNameTaken,
} from "./circle.ts";
import { moveIn } from "./games.ts";
import { maxFriends, maxRequests } from "./limits.ts";
import type { Mail } from "./mail.ts";

export interface MailArrival {
  /** At the post office, or else at this nara. Unix ms. */
  readonly atMs: number;
  newToken(): string;
}

/** @param mail its signature is verified. @returns whether it deserves a receipt, also if it is a copy */
export function takeMail(circle: Circle, mail: Mail, arrival: MailArrival): boolean {
  const { id, from, content } = mail;
  if (content.type === "ask") {
    if (isMutedIn(circle, from.key) || isNameTaken(circle, from)) return false;
    const others = circle.requests.filter((one) => one.from.key !== from.key);
    const { secret, expiresAtMs } = content;
    circle.requests = [...others, { from, secret, expiresAtMs }].slice(-maxRequests);
    return false;
  }
  const friend = friendIn(circle, from.key) ?? admit(circle, mail, arrival.atMs);
  if (friend === undefined) return false;
  friend.card = { ...from, name: friend.card.name };
  friend.secret = "";
  if (content.type === "receipt") {
    for (const entry of friend.history)
      if (entry.isMine && content.ids.includes(entry.id)) entry.state = "delivered";
    return false;
  }
  // A player cannot change a move by sending another one.
  const isSameMove = ({ isMine, deed }: HistoryEntry): boolean =>
    !isMine &&
    deed.type === content.type &&
    "game" in deed &&
    "game" in content &&
    deed.game === content.game;
  if (friend.history.some(isSameMove)) return true;
  const atMs = Math.min(mail.atMs, arrival.atMs);
  addEntry(friend, { id, atMs, isMine: false, deed: content, state: "unread" });
  if (content.type === "answer") reveal(friend, content.game, arrival);
  return true;
}

function admit(circle: Circle, { from, secret }: Mail, atMs: number): Friend | undefined {
  const invitation = circle.invitations.find((one) => one.secret === secret);
  if (invitation === undefined || circle.friends.length >= maxFriends) return undefined;
  if (isNameTaken(circle, from)) return undefined;
  const { expiresAtMs, askedKey, usedBy } = invitation;
  if (atMs > expiresAtMs || usedBy.includes(from.key) || !["", from.key].includes(askedKey))
    return undefined;
  usedBy.push(from.key);
  const friend = { card: from, sinceMs: atMs, secret: "", history: [] };
  circle.friends.push(friend);
  circle.requests = circle.requests.filter((one) => one.from.key !== from.key);
  circle.invitations = circle.invitations.filter((one) => one.askedKey !== from.key);
  return friend;
}

function reveal(friend: Friend, game: string, { atMs, newToken }: MailArrival): void {
  const challenge = friend.history.find(({ id }) => id === game);
  if (challenge?.hidden === undefined || moveIn(friend, challenge, "reveal") !== undefined) return;
  const deed = { type: "reveal", game, ...challenge.hidden } as const;
  addEntry(friend, { id: newToken(), atMs, isMine: true, deed, state: "waiting" });
}
