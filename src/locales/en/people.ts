/** Invitations, and the page of a friend. */

import type { Score } from "../../nara/view/view.ts";

/** How two people become friends. */
export const inviting = {
  invite: "Invite a friend",
  introduction:
    "Send the link, or let your friend scan the code. You don't have to be online at the same time.",
  bothOnline: "On this site, invitations, letters and games only arrive while you're both online.",
  nicknameHint: "Optional, so your friend knows it's you.",
  yourName: "Your name",
  making: "Creating an invitation…",
  makeNew: "Create an invitation",
  qrCode: "Invitation QR code",
  send: "Share link",
  message: (name: string) => `${name} wants to be your friend on nara.`,
  link: "Invitation link",
  validUntil: (time: string) => `Anyone with this link can accept until ${time}.`,
  accepted: (count: number) =>
    count === 1 ? "1 person has accepted." : `${count} people have accepted.`,
  withdraw: "Withdraw",
  withdrawn: "Invitation withdrawn. Anyone who already accepted is still your friend.",
  earlier: "Earlier invitations",
  haveOne: "I have an invitation",
  invitation: "Invitation",
  paste: "Paste the link, or the whole message it came in.",
  opening: "Opening the invitation…",
  wantsToBeFriends: <Part>(name: Part) => [name, " wants to be your friend."],
  whatIsThis: "A nara is a little creature that lives in a web page, and now you have one too.",
  whatFriendsDo: "Friends can send each other sealed letters, even while one of them is away.",
  haveNaraElsewhere:
    "Already have a nara in the app or another browser? Copy this link and paste it there, under Invite a friend › I have an invitation.",
  accept: "Accept",
  connecting: "Waiting for a connection…",
  accepting: "Letting your friend know…",
  decline: "Decline",
};

/** What friends do, and what they have done. */
export const friendship = {
  friends: { title: "Friends", help: "You can write to them even while they're asleep." },
  isFriend: "Your friend.",
  isInvited: "Your friend, though they haven't heard yet that you accepted.",
  ask: "Ask to be friends",
  asked: "Request sent.",
  askedWhileAway: (name: string) => `Request sent. It'll be waiting when ${name}'s back.`,
  withdrawRequest: "Cancel request",
  pat: "Pat",
  patted: (name: string) => `${name} will find out that someone stopped by.`,
  writeLetter: "Write a letter",
  unread: (count: number) => `${count} unread`,
  isAsleep: "They're asleep right now.",
  since: (date: string) => `Friends since ${date}.`,
  counts: {
    letter: (mine: number, theirs: number) => `Letters: ${mine} sent, ${theirs} received.`,
    wave: (mine: number, theirs: number) => `Waves: ${mine} sent, ${theirs} received.`,
    tease: (mine: number, theirs: number) => `Teases: ${mine} sent, ${theirs} received.`,
  },
  score: ({ won, lost, drawn }: Score) => `Games: ${won} won, ${lost} lost, ${drawn} drawn.`,
  troubles: {
    serverFull: (name: string) =>
      `The server is full, so mail from ${name} may not reach you yet. Your nara will keep trying.`,
    none: (name: string) => `On this site, mail only reaches ${name} while you're both online.`,
    unreachable: (name: string) =>
      `Can't reach the server. Your mail to ${name} will be sent when you're back online.`,
    "no-mailbox": (name: string) =>
      `${name} has no mailbox on this server, so your mail will only arrive while you're both online.`,
    full: (name: string) => `${name}'s mailbox is full. Your mail will be sent when there's room.`,
    erased: (name: string) =>
      `${name} has been deleted and can't receive mail any more. You can still read your letters.`,
    refused: (name: string) =>
      `${name} isn't accepting your mail. They may have blocked you, or removed you as a friend.`,
  },
  relations: { blocked: "Blocked", deleted: "Deleted" },
  block: "Block",
  unblock: "Unblock",
  blocked: "Blocked naras",
  isBlocked: "Blocked. You won't get their letters, postcards or friend requests.",
  remove: "Remove friend",
  removeWarning: (name: string) =>
    `This deletes all your letters with ${name} on all your devices, and ${name} won't be able to write to you. It can't be undone.`,
  confirmRemove: "Remove and delete letters",
  removed: "You're no longer friends.",
};

/** Blocking, reporting, and the operator. */
export const moderation = {
  blockOrReport: "Block or report",
  blockHelp:
    "Blocking stops their letters, postcards and friend requests. They aren't notified, but a friend who writes to you will see “Not delivered”. You can unblock them in Settings.",
  report: "Report",
  titles: {
    letter: "Report this letter",
    postcard: "Report this postcard",
    profile: "Report this profile",
  },
  disclosures: {
    letter:
      "Whoever runs this site will see this letter, who wrote it, and your nara's name. Your other letters stay private. The sender isn't notified.",
    postcard:
      "Whoever runs this site will see this postcard, who sent it, and your nara's name. The sender isn't notified.",
    profile:
      "Whoever runs this site will see this nara's name and nickname, and your nara's name. Its owner isn't notified.",
  },
  onlyForwarded:
    "This nara passed the postcard on, but may not have written it. The author is unknown.",
  comment: "What's wrong? (optional)",
  send: "Send report",
  sending: "Sending…",
  sent: "Thanks. Your report has been sent.",
  gone: "This item can no longer be reported.",
  operator: "Who runs this site?",
  contact: "Contact:",
  terms: "Terms of use",
};

/** Pats that my nara gets on its profile and on other websites. */
export const readerPats = {
  none: "Visitors can pat your nara, even while it's asleep. You'll see the count here.",
  total: (count: number) =>
    `Visitors have patted your nara ${count === 1 ? "once" : `${count} times`}.`,
};
