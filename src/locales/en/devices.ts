/** The texts about devices that Home and website villages show. */
import type { ShownName } from "../../shared/display-name.ts";

export const hasNara: string = "I already have a nara";

export const linkErrors = {
  noConnection: "Can't reach the server. Check your connection and try again.",
  busy: "The server is busy. Try again in a few minutes.",
  codeUsed: "This code has already been used. Get a new one.",
  unknownCode: "This code is wrong, used, expired or from another site. Get a new one.",
  badLink: "This link is incomplete. Make sure you copied all of it.",
  notFound:
    "No online backup was found. If you typed the link, check it for typos. Otherwise, sync may have been turned off, so use another device or a backup file.",
  erased: "This nara has been deleted and can't be recovered.",
  passkeyCancelled:
    "The passkey request was cancelled or didn't work. Try again, or use a recovery link.",
  passkeyUnsupported: "This passkey provider isn't supported. Use a recovery link instead.",
};

/**
 * Replaces the sign-in texts when a visitor adopts a guest, the temporary nara that an embedding
 * website gave them.
 */
export const adoption = {
  title: "Keep this nara",
  nothingThere:
    "Your nara didn't arrive. Go back to the website and choose “Keep this nara” again.",
  caution:
    "Only continue if you chose “Keep this nara” on a website that you trust. Someone who fakes this link could read everything you write.",
  sameName: "The name stays the same, so that site can still recognise it.",
  backTo: <Part>(website: Part) => ["Back to ", website],
  befriendHost: <Part>(name: Part) => ["Ask its host, ", name, ", to be friends"],
  accept: (name: ShownName) => `Keep ${name}`,
};

export const signedIn = {
  as: (name: ShownName) => `You're signed in as ${name}.`,
  adopted: (name: ShownName) => `${name} has moved in, and is now your nara.`,
  restored: "Your backup has been restored.",
  data: {
    complete: "Everything from your online backup is here.",
    pending: "Waiting for your online backup…",
    partial: "Some things may be missing.",
    nothing:
      "No online backup was found here. If friends or letters are missing, use a backup file.",
  },
};

export const recoveryOffer = {
  reason: "Make sure you can get your nara back if you lose this device.",
  setUp: "Set up recovery",
  saveBackup: "Save a backup",
  decline: "No thanks",
  lostDevice: {
    question: "Did you lose the device you used before?",
    yes: "Yes, show my devices",
    no: "No",
  },
};
