/** Texts for letters and for news from friends. */

import type { MailState } from "../../app/view/view.ts";
import type { ShownName } from "../../shared/display-name.ts";
import { phrase, plain } from "../phrase.ts";
import { common, dates } from "./common.ts";

/** The delivery state of an outgoing letter. */
type DeliveryState = Exclude<MailState, "unread" | "read"> | "offline" | "waiting";

const pastDay = (atMs: number, daysAgo: number): string =>
  daysAgo < 7 ? dates.longWeekday(atMs) : dates.date(atMs);

/** Letters, as shown in a conversation, in the inbox, and on the Home page. */
export const letters = {
  title: "Letters",
  noFriendsOrMailbox:
    "Write to a friend while you're both online. Only the two of you can read it.",
  noFriends: "Write to a friend, even while they're away. Only the two of you can read it.",
  invite: "Invite a friend",
  writeFirst: "Write the first letter",
  unopened: (count: number) => (count === 1 ? "A sealed letter" : `${count} sealed letters`),
  unread: (count: number) => (count === 1 ? "1 unread letter" : `${count} unread letters`),
  from: (name: ShownName, count: number) =>
    phrase`${plain(count === 1 ? "A letter" : `${count} letters`)} from ${name}`,
  challengeFrom: (name: ShownName) => phrase`A challenge from ${name}`,
  yourTurn: "rock, paper, scissors: your turn",
  challenged: "A challenge: your turn",
  challenges: (count: number) => (count === 1 ? "1 challenge" : `${count} challenges`),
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
  notAFriend: (name: ShownName) => `You can write to ${name} once you're friends.`,
  noLetters: (name: ShownName) => `Say hello! Only you and ${name} can read these letters.`,
  showEarlier: "Show earlier letters",
  day: (atMs: number, daysAgo: number) => ["Today", "Yesterday"][daysAgo] ?? pastDay(atMs, daysAgo),
  you: "You",
  tapToOpen: (count: number) => (count === 1 ? "Tap to open" : `Tap to open ${count} letters`),
  field: "Your letter",
  placeholder: (name: ShownName) => `Dear ${name},`,
  remaining: (count: number) => (count === 1 ? "1 character left" : `${count} characters left`),
  unsent: "Your unsent letter",
  discard: "Discard",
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
    "too-many-friends": (name) =>
      `Not sent yet: ${name} has reached the limit of friends. Your nara will keep trying.`,
    quota: () =>
      "Not sent yet: your network has reached its daily limit for mail. Your nara will keep trying.",
    "server-full": () => "Not sent yet: the server is full. Your nara will keep trying.",
    rejected: (name) => `Not delivered: ${name} wasn't accepting your letters.`,
    unconfirmed: (name) =>
      `Delivery not confirmed: ${name} wasn't accepting your letters. It may still arrive.`,
    erased: (name) => `Delivery not confirmed: ${name} has been deleted.`,
  } as Readonly<Record<DeliveryState, (name: ShownName) => string>>,
};

/** Diary entries about friends, and about pats from visitors. */
export const friendNews = {
  accepted: (name: ShownName) => ({ text: phrase`${name} said yes`, detail: "you're friends now" }),
  letter: (name: ShownName) => phrase`${name} wrote to you`,
  sealed: "still sealed",
  read: "read it again, or reply",
  wave: "thinking of you",
  myTurn: (name: ShownName) => ({ text: phrase`${name} made a move`, detail: "your turn" }),
  pats: (count: number) => ({
    text:
      count === 1
        ? "A visitor patted you"
        : `${common.countInWords(count).replace(/^./, (first) => first.toUpperCase())} visitors patted you`,
    detail: "just passing by",
  }),
  readers: (count: number, site: string) =>
    `${count === 1 ? "A reader" : `${count} readers`} of ${site} said hello`,
};
