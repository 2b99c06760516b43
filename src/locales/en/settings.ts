/** The everyday settings. */

/** The page of settings. With its folds closed, it has at most 200 words. */
export const settings = {
  title: "Settings",
  nickname: "Nickname",
  nicknameHint: "Everybody sees it before the name.",
  saved: "Saved.",
  notSaved: "Changed, but not saved. It lasts until you close this page.",
  manners: "What it does by itself",
  teasesOthers: { label: "Tease others" },
  followsTrends: { label: "Follow trends" },
  quietHours: { label: "Quiet hours", meaning: "No teases, new trends or notifications" },
  fromMinute: "From",
  toMinute: "To",
  sameTimes: "Choose two different times.",
  thisDevice: "On this device",
  language: "Language",
  languageNotStored: "This browser cannot store your choice. Change its own language instead.",
  "without-eyes": { label: "Without eyes", meaning: "Like the very first naras" },
  sound: { label: "Soft sounds" },
  vibration: { label: "Vibration" },
  keeping: "Keep your nara",
  whyBackup:
    "It lives only in this browser, so save a backup. Show the file to nobody: whoever has it can be your nara.",
  saveBackup: "Save a backup",
  restore: "Restore a backup",
  moveAway: "Move to another device",
  bringHere: "Bring a nara here",
  startOver: "Start over",
};

/** A new name, and the way back to replaced naras. */
export const name = {
  tooLong: (most: number) => `Use at most ${most} characters.`,
  badName: {
    empty: "Enter a name.",
    capitals: "Use small letters, digits and hyphens.",
    spaces: "Use hyphens (-) instead of spaces.",
    hyphenFirst: "Begin with a letter or a digit.",
    otherCharacters: "Use only a–z, 0–9 and hyphens (-).",
  },
  whatChanges:
    "With a new name, your nara gets a new body and a new character. The others meet it as a stranger, and nobody can read its note any more.",
  newName: "New name",
  newNameHint: "Use small letters, digits and hyphens, like noisy-bear-189.",
  preview: "Preview",
  startOverAs: (name: string) => `Start over as ${name}`,
  undoHint: "You can undo this for a day, but the memories are lost. The album stays.",
  replacedNaras: "Replaced naras",
  aboutReplaced:
    "For a day, you can bring back a nara that was replaced here, but without its memories. If it lives on another device now, it stops there.",
  bringBack: (name: string) => `Bring back ${name}`,
  replacedWhen: (ago: string) => `replaced ${ago}`,
};

/** Saving and restoring a backup. */
export const backup = {
  downloaded: (file: string) => `${file} is in your downloads.`,
  file: "Backup file",
  pasted: "Or its text",
  name: "Name",
  nameHint: "Leave this empty for the name that it was born with.",
  check: "Check",
  tooLarge: "This file is too large for a backup. Choose another one.",
  nothingChosen: "Choose the file of a backup, or paste its text.",
  whose: (name: string) => `This is ${name}.`,
  brokenBond: "It had another name before, so others may not recognise it.",
  same: "This is your present nara. There is nothing to restore.",
  replaces: (name: string) =>
    `This replaces ${name}. You can bring it back for a day, but without its memories. After that, only its backup can.`,
  onlySoul: "Your note, friends and letters could not be read, so they are not in it.",
  friendsStay:
    "Your friends and letters stay with your present nara. Save its backup to keep them.",
  savePresent: (name: string) => `Save a backup of ${name}`,
  confirm: (name: string) => `Restore ${name}`,
};

/** The screen for a stored nara that cannot be read. */
export const unreadable = {
  title: "Your stored nara cannot be read",
  nothingChanges: "Nothing changes until you restore a backup or create a new nara.",
  stored: "Stored text",
  importTitle: "Restore a backup",
  createTitle: "Or create a new nara",
  warning: "This overwrites the stored text. Copy it first if you may need it.",
  confirm: "Overwrite and create",
};
