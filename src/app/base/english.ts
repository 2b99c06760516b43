/**
 * Texts that the app's services and their host produce, together with those of the protocol. A host
 * may replace them with a translation (docs/how-to/translating.md).
 */
import type { Hand } from "./hands.ts";

export * from "../../nara/base/english.ts";

/** Rock-paper-scissors with a neighbour. */
export const rockPaperScissors = {
  /** Describes a game. `theirs` is undefined if the opponent never revealed its hand. */
  played: (name: string, mine: Hand, theirs: Hand | undefined, outcome: keyof typeof ends) => ({
    text: `your nara and ${name} played rock-paper-scissors`,
    detail: `${mine} against ${theirs ?? "nothing"}: ${ends[outcome]}`,
  }),
  unknownPlayer: (name: string) => `You can play once you've met ${name}.`,
  notAPlayer: (name: string) => `${name} doesn't play games.`,
  stillPlaying: (name: string) => `Finish your game with ${name} first.`,
  tooManyGames: "Too many games. Try again in a minute.",
  silentPlayer: (name: string) => `${name} isn't answering. Try another neighbour.`,
  unreachablePlayer: (name: string) => `Can't reach ${name}. Try again in a minute.`,
  unwillingPlayer: (name: string) => `${name} doesn't feel like playing. Try again later.`,
};

const ends = { won: "a win", lost: "a loss", drawn: "a draw", forfeited: "it gave up" };

/** Errors of the commands for friends, invitations, letters and abuse reports. */
export const friends = {
  noFriend: "You're not friends yet. Send an invitation first.",
  tooManyFriends: (max: number) => `You've reached the limit of ${max} friends. Remove one first.`,
  tooManyInvitations: (max: number) => `You have ${max} pending invitations. Withdraw one first.`,
  tooManyBlocked: (max: number) => `You've blocked ${max} naras. Unblock one first.`,
  isBlocked: "You've blocked this nara. Unblock them first.",
  reportErrors: {
    unavailable: "Can't reach the server, so your report wasn't sent. Try again in a moment.",
    quota: "The server can't take any more reports today. Try again tomorrow.",
    unsupported: "This site doesn't take reports.",
    invalid: "This item can no longer be reported.",
  },
  erasedRecipient: (name: string) => `${name} has been deleted.`,
  tooManyRequests: (name: string) =>
    `${name} has too many friend requests waiting. Try again later, or send an invitation link.`,
  unknownInvitation:
    "This invitation has expired or was withdrawn, or the link is incomplete. Ask your friend for a new one.",
  requestsAreOff:
    "Friend requests are turned off on this server. Share an invitation link instead.",
  notAUser: (name: string) => `${name} can't take friend requests.`,
  damagedInvitation: "This invitation is incomplete. Ask your friend to send the whole link again.",
  ownInvitation: "This is your own invitation. Send it to a friend.",
  falseInvitation: (name: string) =>
    `This invitation isn't from the ${name} who lives here. Ask for a new one.`,
  unknownInviter: (name: string) =>
    `There's no ${name} here. Ask your friend to open their nara, then try again.`,
  expiredInvitation: "This invitation has expired. Ask your friend for a new one.",
  withdrawnInvitation: "This invitation was withdrawn. Ask your friend for a new one.",
  emptyLetter: "Your letter is empty. Write something first.",
  longLetter: (max: number, over: number) =>
    `A letter fits ${max} characters. Shorten yours by ${over}.`,
  stillOnItsWay: "Your last one is still on its way. Try again once it's delivered.",
  theirTurn: "It's your friend's turn.",
  serverFull: "The server has no space for new friendships right now. Try again another day.",
};

export const userData = {
  readFailed: "Can't read your data right now. Nothing was deleted. Reload the page.",
  writeFailed: "Couldn't save that. Check that your device has free space and try again.",
  onlyOnDevice: "Sync is off or unavailable here, so your changes are only on this device.",
  notStored: "Sync is off and this device has no storage, so your changes aren't saved anywhere.",
  tooLarge: "That's too long to save. Try shortening it.",
  quota:
    "This site has no more space for your online backup, so recent changes are only on this device. Save a backup file.",
  damagedBackup: "This backup is damaged or in an unsupported format. Try another one.",
  foreignBackup: "This backup belongs to a different nara. Try another one.",
};

/** Errors that the host, the worker that runs the nara, returns for a page's commands. */
export const host = {
  error: "Something went wrong. Try again, or check the browser console for details.",
  starting: "Your nara is still waking up. Try again in a moment.",
  noNara: "You don't have a nara yet. Create one or restore a backup.",
  useOtherTab: (name: string) => `${name} is open in another tab. Switch to that tab or close it.`,
  closeOtherTab: (name: string) => `${name} is open in another tab. Close that tab first.`,
  onOtherDevice: (name: string) => `${name} is open on another device. Choose “Use here” first.`,
  storedMeanwhile: "Another tab has just saved a nara, so nothing was changed here.",

  takenName: (name: string) => `A neighbour is already called ${name}. Choose another name.`,
  hiddenName: (name: string) =>
    `Websites only show naras with generated names, so no one would see ${name}.`,
  alreadyRemoved: "That nara has already been deleted. If you have a backup, restore it instead.",
  removeFailed: "Couldn't remove that nara. Reload the page and try again.",
  signOutOffline:
    "You need to be online to sign out. Try again later, or clear this site's data and cookies in your browser.",
  eraseOffline: "Can't reach the server. Check your connection and try again.",
  eraseUnconfirmed: "The server hasn't confirmed the deletion. Try again in a moment.",
  eraseBlocked:
    "The operator of this server has blocked you, so you can't delete your nara here. Ask them to delete it.",
  operatorContact: "Contact:",
  eraseQuota:
    "The server can't delete any more naras today. Nothing was deleted. Try again tomorrow.",
  signOutFailed:
    "Couldn't remove your nara from this device. Clear this site's data in your browser.",
  badWrappedSoul: "Couldn't read the nara that the server sent. Reload the page and try again.",

  cannotRead: "Can't read this browser's storage. Reload the page.",
  notASoul: "The saved data isn't a valid nara.",
  importStopped: "The import didn't finish. Try again.",
  outboxFull: (max: number) =>
    `You already have ${max} postcards out. Wait for one to come back, or delete one.`,

  badAddress: "That isn't a valid plaza URL. Enter one like wss://plaza.example:9001/mqtt.",
  hashInAddress: (address: string) =>
    `The address "${address}" can't contain "#". Remove that part.`,
  insecureAddress: (address: string) =>
    `This page uses https, so the address "${address}" must start with wss://.`,
};
