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
  whyBackup: "Keep your backup file private: whoever has it can be your nara.",
  saveBackup: "Save a backup",
  startOver: "Start over",
};

/** The encrypted copy on the server. */
export const sync = {
  title: "Sync",
  toggle: { label: "Back up and sync", meaning: "End-to-end encrypted" },
  synced: (ago: string) => `Backed up ${ago}`,
  states: {
    empty: "Nothing to back up yet",
    syncing: "Backing up…",
    offline: "Can't back up right now. Your nara will keep trying.",
    quota:
      "Your backup on the server is full, so recent changes are only on this device. New letters still arrive, but friends won't see them as delivered until there is space or you turn sync off.",
    off: "Sync is off. Everything stays on this device.",
    unsupported: "This site doesn't offer sync. Everything stays on this device.",
  },
  deleting: "Sync is off. The server's copy will be deleted as soon as the server can be reached.",
  turnOffWarning:
    "This deletes the server's copy and stops sync on all your devices. Each letter will arrive on only one device. Your passkey, your recovery link and automatic recovery will stop working. Nothing is deleted from this device.",
  turnOff: "Turn off and delete",
};

/** A new name, and the way back to replaced naras. */
export const name = {
  tooLong: (most: number) => `Use ${most} characters or fewer.`,
  badName: {
    empty: "Enter a name.",
    capitals: "Use lowercase letters, numbers and hyphens.",
    spaces: "Use hyphens (-) instead of spaces.",
    hyphenFirst: "Start with a letter or a number.",
    otherCharacters: "Use only a–z, 0–9 and hyphens (-).",
  },
  whatChanges:
    "A new name gives your nara a new body and a new personality, so nobody will recognise it.",
  whatStays: "Your other devices, passkey and recovery link stay with your old nara.",
  newName: "New name",
  newNameHint: "Use lowercase letters, numbers and hyphens, like noisy-bear-189.",
  preview: "Preview",
  startOverAs: (name: string) => `Start over as ${name}`,
  undoHint:
    "You have a day to undo this, but its memories will be gone. Your settings and a copy of your album come with you.",
  replacedNaras: "Replaced naras",
  aboutReplaced:
    "You have a day to bring back a nara you replaced here, without its memories. If it's open on another device, it'll close there.",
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
  onlySoul: "Your friends, letters, note and album could not be read, so they are not in it.",
  friendsStay:
    "Your friends, letters, note and album belong to your current nara. Save its backup to keep them.",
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
