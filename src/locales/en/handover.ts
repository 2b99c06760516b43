/** Texts for moving a nara to the server's new domain. This module is loaded on demand. */
export const handover = {
  title: "We've moved",
  moving: (host: string) => `Taking you to ${host}…`,
  failed: (host: string) => `Your nara couldn't move to ${host}. Nothing has been lost.`,
  tryAgain: "Try again",
  continueAt: (host: string) => `Continue at ${host} for now`,
  iosApp: (host: string) =>
    `This app will stop working, and can't move by itself. Open ${host} in Safari and add it to your Home Screen.`,
  iosData:
    "Then save a backup in this app, under Me › Settings, and restore it in the new one. Don't delete this app until your nara is there.",
  twoNaras: "You have two naras",
  whichOne: (host: string) =>
    `We've moved to ${host}, where you already had a nara. Which one do you want to use? The other stays in Settings, where you can switch at any time.`,
  arrived: "From the old address",
  wasHere: "Already here",
  friends: (count: number) => ["No friends yet", "1 friend"][count] ?? `${count} friends`,
  use: (name: string) => `Continue as ${name}`,
  moved: (host: string) =>
    `Your nara has moved to ${host}. If you used a passkey, notifications or the installed app, set them up again here. If you saved a recovery link, save a new one.`,
};
