/** Letters, and what friends and readers have done. */
import type { MailState } from "../../nara/view/view.ts";
import { common } from "./common.ts";

/** The state of a letter that the person has written. */
export type OwnLetterState = Exclude<MailState, "unread" | "read">;

/** The conversation with a friend, the list in Post, and the card on Home. */
export const letters = {
  title: "Letters",
  titleWith: (name: string) => `Letters with ${name}`,
  noFriends: "Letters are for friends. They are sealed, and they wait until your friend is back.",
  invite: "Invite a friend",
  writeFirst: "Write the first letter",
  notOpened: "not opened yet",
  noLetters: (name: string) => `You and ${name} are friends. Write the first letter!`,
  elsewhere: {
    awake: (name: string) => `${name} lives in another village, and is awake now.`,
    asleep: (name: string) => `${name} lives in another village, and is asleep now.`,
    unknown: (name: string) => `${name} lives in another village.`,
  },
  notAFriend: (name: string) => `${name} is not your friend. Only friends can write to each other.`,
  visit: (name: string) => `Visit ${name}`,
  unread: (count: number) => (count === 1 ? "1 unread letter" : `${count} unread letters`),
  from: (name: string, count: number) =>
    `${count === 1 ? "A letter" : `${count} letters`} from ${name}`,
  sealed: "sealed, only you can read it",
  open: "Open",
  you: "You",
  showEarlier: "Show earlier letters",
  field: "Your letter",
  placeholder: (name: string) => `Dear ${name},`,
  onlyFor: (name: string) => `Sealed. Only ${name} can read it.`,
  send: "Send letter",
  states: {
    pending: "Waiting here",
    sent: "At the post office",
    delivered: "Delivered",
    full: "Not sent: the mailbox is full",
    "no-mailbox": "Waiting here",
    rejected: "Refused",
  } satisfies Readonly<Record<OwnLetterState, string>>,
  /** What happens next with a letter that is not delivered. */
  next: {
    pending: (_name: string): string =>
      "Your nara takes it to the post office as soon as it can, while this page is open.",
    sent: (name: string) => `It waits there for ${name}. You can close this page.`,
    full: (_name: string): string => "Your letter is kept here, and your nara tries again.",
    "no-mailbox": (name: string) =>
      `${name} has no mailbox on this server. The letter arrives only while you are both here.`,
    rejected: (name: string) => `${name} takes no letters from you now. Your letter is kept here.`,
  },
  noPostOffice: (name: string) =>
    `There is no post office here. A letter arrives only while you and ${name} are both online.`,
};

/** Rows of the diary about friends and readers. */
export const friendNews = {
  accepted: (name: string) => ({ text: `${name} has accepted`, detail: "you are friends now" }),
  letter: (name: string) => `${name} has written to you`,
  read: "read it again, or answer",
  wave: "and thinks of you",
  myTurn: (name: string) => ({ text: `${name} has chosen a hand`, detail: "your turn" }),
  pats: (count: number) => ({
    text:
      count === 1
        ? "A reader patted you"
        : `${common.countInWords(count).replace(/^./, (first) => first.toUpperCase())} readers patted you`,
    detail: "on a website that shows your nara",
  }),
};
