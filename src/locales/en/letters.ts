/** Letters, and what friends and readers have done. */
import type { MailState } from "../../nara/view/view.ts";
import { common, dates } from "./common.ts";

/** The state of a letter that the user has written. */
type DeliveryState = Exclude<MailState, "unread" | "read"> | "offline" | "waiting";

const pastDay = (atMs: number, daysAgo: number): string =>
  daysAgo < 7 ? dates.longWeekday(atMs) : dates.date(atMs);

/** The conversation with a friend, the inbox in Post, and the card on Home. */
export const letters = {
  title: "Letters",
  noFriends: "Write to a friend, even while they're away. Only the two of you can read it.",
  invite: "Invite a friend",
  writeFirst: "Write the first letter",
  unopened: (count: number) => (count === 1 ? "A sealed letter" : `${count} sealed letters`),
  unread: (count: number) => (count === 1 ? "1 unread letter" : `${count} unread letters`),
  from: (name: string, count: number) =>
    `${count === 1 ? "A letter" : `${count} letters`} from ${name}`,
  sealed: "sealed, only you can read it",
  open: "Open",
  conversation: "Conversation",
  presence: {
    awake: "awake",
    asleep: "asleep",
    asleepSince: (atMs: number, daysAgo: number) =>
      `asleep since ${[dates.time(atMs), "yesterday"][daysAgo] ?? pastDay(atMs, daysAgo)}`,
    elsewhere: "in another village",
  },
  notAFriend: (name: string) => `You can write to ${name} once you're friends.`,
  noLetters: (name: string) => `Say hello! Only you and ${name} can read these letters.`,
  showEarlier: "Show earlier letters",
  day: (atMs: number, daysAgo: number) => ["Today", "Yesterday"][daysAgo] ?? pastDay(atMs, daysAgo),
  you: "You",
  tapToOpen: (count: number) => (count === 1 ? "Tap to open" : `Tap to open ${count} letters`),
  field: "Your letter",
  placeholder: (name: string) => `Dear ${name},`,
  remaining: (count: number) => (count === 1 ? "1 character left" : `${count} characters left`),
  send: "Send",
  sendLetter: "Send letter",
  status: {
    pending: () => "Sending…",
    offline: () => "Waiting for a connection",
    sent: () => "Sent",
    waiting: (name) => `Sent. It'll arrive when ${name}'s back.`,
    delivered: () => "Delivered",
    "no-mailbox": (name) => `It'll arrive when you and ${name} are both online.`,
    full: (name) => `Not sent yet: ${name}'s mailbox is full. Your nara will keep trying.`,
    rejected: (name) => `Not delivered: ${name} isn't accepting your letters.`,
    erased: (name) => `Not delivered: ${name} has been deleted.`,
  } as Readonly<Record<DeliveryState, (name: string) => string>>,
};

/** Rows of the diary about friends and readers. */
export const friendNews = {
  accepted: (name: string) => ({ text: `${name} said yes`, detail: "you're friends now" }),
  letter: (name: string) => `${name} wrote to you`,
  sealed: "still sealed",
  read: "read it again, or reply",
  wave: "thinking of you",
  myTurn: (name: string) => ({ text: `${name} made a move`, detail: "your turn" }),
  pats: (count: number) => ({
    text:
      count === 1
        ? "A visitor patted you"
        : `${common.countInWords(count).replace(/^./, (first) => first.toUpperCase())} visitors patted you`,
    detail: "just passing by",
  }),
};
