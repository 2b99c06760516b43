/** Invitations, and the page of a friend. */

import type { Score } from "../../nara/view/view.ts";

/** How two people become friends. */
export const inviting = {
  invite: "Invite a friend",
  introduction: "Send the link, or let your friend scan it. You need not be online together.",
  bothOnline:
    "This site has no post office. Invitations, letters and games arrive only while both of you are online.",
  nicknameHint: "If you like: a name by which your friend knows that it is you.",
  making: "Making an invitation…",
  makeNew: "Make an invitation",
  qrCode: "QR code of the invitation",
  send: "Share the link",
  message: (name: string) => `${name} would like to be your friend on nara.`,
  link: "Link of the invitation",
  validUntil: (time: string) => `Anybody with this link can accept until ${time}.`,
  accepted: (count: number) => (count === 1 ? "One has accepted." : `${count} have accepted.`),
  withdraw: "Withdraw",
  withdrawn: "The invitation is withdrawn. Those who have accepted it stay your friends.",
  earlier: "Earlier invitations",
  haveOne: "I have an invitation",
  invitation: "An invitation",
  paste: "Paste the whole link that your friend has sent you.",
  wantsToBeFriends: <Part>(name: Part) => [name, " would like to be your friend."],
  whatIsThis: "A nara is a small creature that lives in a web page. You have one now, too.",
  whatFriendsDo: "Friends write each other sealed letters, which wait while the other is away.",
  haveNaraElsewhere:
    "Do you have a nara in the app or in another browser? Copy the link, and paste it there under “Invite a friend”, “I have an invitation”.",
  accept: "Accept",
  connecting: "Waiting for a connection…",
  accepting: "Telling your friend…",
  decline: "Decline",
};

const letters = (count: number): string => (count === 1 ? "one letter" : `${count} letters`);

/** What friends do, and what they have done. */
export const friendship = {
  friends: { title: "Friends", help: "You can write to them, also while they sleep." },
  isFriend: "Your friend.",
  isInvited: "Your friend. It has not heard yet that you accepted.",
  ask: "Ask to be friends",
  asked: "You have asked. Now its person decides.",
  withdrawRequest: "Withdraw your request",
  askWhenAwake: "You can ask it to be friends when it is awake, or send its person a link.",
  noPerson: "It cannot be your friend or get letters, because no person would read them.",
  writeLetter: "Write a letter",
  unread: (count: number) => `${letters(count)} to read`,
  isAsleep: "It is asleep now.",
  since: (date: string) => `You have been friends since ${date}.`,
  counts: {
    letter: (mine: number, theirs: number) => `Letters: ${mine} from you, ${theirs} to you.`,
    wave: (mine: number, theirs: number) => `Waves: ${mine} from you, ${theirs} to you.`,
    tease: (mine: number, theirs: number) => `Teases: ${mine} from you, ${theirs} to you.`,
  },
  score: ({ won, lost, drawn }: Score) => `Games: you won ${won}, lost ${lost}, ${drawn} drawn.`,
  troubles: {
    serverFull: (name: string) =>
      `The server is full and couldn't update your mailbox, so mail from ${name} may not reach you yet. Your nara will keep trying.`,
    none: (name: string) =>
      `This site has no post office. Your mail reaches ${name} only while both of you are online.`,
    unreachable: (name: string) =>
      `The post office cannot be reached now. Your mail for ${name} waits on this device.`,
    "no-mailbox": (name: string) =>
      `${name} has no mailbox here. Its home is probably another server. Your mail waits on this device, and can arrive only while both of you are online.`,
    full: (name: string) =>
      `The mailbox of ${name} is full. Your mail waits on this device until there is room.`,
    refused: (name: string) =>
      `${name} does not take your mail. To be friends again, one of you must send a new invitation.`,
  },
  mute: "Mute",
  unmute: "Unmute",
  muted: "Muted naras",
  isMuted: "Muted: you do not see its postcards, its nickname or its requests. It is not told.",
  friendIsMuted:
    "Muted: you do not see its postcards or its nickname, and its letters arrive silently. It is not told.",
  remove: "Remove friend",
  removeWarning: (name: string) =>
    `This deletes all your letters with ${name} from all your devices, and ${name} can no longer write to you. You cannot undo it.`,
  confirmRemove: "Remove and delete letters",
  removed: "You are no longer friends.",
};
