/** Texts for sync, names and backups. */
import type { ShownName } from "../../shared/display-name.ts";

/** Sync, which stores an encrypted copy of the user's data on the server. */
export const sync = {
  title: "Sync",
  toggle: { label: "Back up and sync", meaning: "End-to-end encrypted" },
  synced: (ago: string) => `Backed up ${ago}`,
  states: {
    empty: "Nothing to back up yet",
    syncing: "Backing up…",
    waiting: "The server is busy. Your backup will continue automatically.",
    incomplete:
      "Part of your online backup can't be read, so some things may be missing here. To repair it, open your nara on a device you've used before. If you have none, turn sync off and on to replace the backup with what's on this device.",
    offline: "Can't back up right now. Your nara will keep trying.",
    quota:
      "This site has no more space for your online backup, so recent changes are only on this device. Either the site or your share of it is full. Letters you receive won't show as delivered until there is space or you turn off sync.",
    off: "Sync is off. Everything stays on this device.",
    unsupported: "This site doesn't offer sync. Everything stays on this device.",
  },
  /** Without a connection, the nara cannot tell whether the backup is gone already. */
  deleting:
    "Sync is off. Anything that is left of your online backup will be deleted once the server is reachable.",
  turnOffWarning:
    "This deletes your online backup and turns off sync on all your devices. Each letter will reach only one of them, and your passkey, recovery link and automatic recovery will stop working. Nothing is deleted from this device.",
  turnOff: "Turn off and delete",
};

/** Starting over under a new name, and restoring a nara that was replaced. */
export const name = {
  tooLong: (max: number) => `Use ${max} characters or fewer.`,
  blank: "Use at least one visible character.",
  badName: {
    empty: "Enter a name.",
    capitals: "Use lowercase letters, numbers and hyphens.",
    spaces: "Use hyphens (-) instead of spaces.",
    hyphenFirst: "Start with a letter or a number.",
    otherCharacters: "Use only a–z, 0–9 and hyphens (-).",
  },
  whatChanges:
    "A new name gives your nara a new body and a new personality, so nobody will recognise it.",
  whatStays:
    "Unless you delete it, your old nara stays on the server with its nickname, and friends can still write to it. Your other devices, passkey and recovery link stay with it.",
  whatStaysWithoutSync:
    "Unless you delete it, your old nara stays on this device. Your other devices stay with it.",
  deleteEverywhere: "Delete everywhere",
  comesAlong: "Your settings and a copy of your album come with you.",
  newName: "New name",
  newNameHint: "Use lowercase letters, numbers and hyphens, like noisy-bear-189.",
  preview: "Preview",
  startOverAs: (name: string) => `Start over as ${name}`,
  undoHint: "You can undo this in Settings, but its memories will be gone.",
  replacedNaras: "Replaced naras",
  aboutReplaced:
    "A nara you replace stays on this device until you remove it. You can bring it back with its friends and letters, but without its memories. If it's open on another device, it'll close there.",
  bringBack: (name: ShownName) => `Bring back ${name}`,
  remove: "Remove",
  removeWarning: (name: ShownName) =>
    `This may be the only copy of ${name} and its friends, letters, note and album. Removing it can't be undone, and doesn't delete it from the server or other devices.`,
  friendCount: (count: number) => `${count} ${count === 1 ? "friend" : "friends"}`,
  replacedWhen: (ago: string) => `replaced ${ago}`,
};

/** Saving and restoring a backup. */
export const backup = {
  downloaded: (file: string) => `Download started. Check that you have ${file}.`,
  file: "Backup file",
  pasted: "Or paste its contents",
  nameNeeded: "This backup doesn't say which nara it holds. Enter its network name to continue.",
  name: "Network name",
  nameHint:
    "The name that you chose, like quiet-fern. If you never chose one, check the backup for typos.",
  wrongName:
    "That name doesn't match this backup. Check both for typos. With another name, your nara will look different and others may not recognise it.",
  useNameAnyway: "Use this name anyway",
  chooseAnother: "Choose another backup",
  damage: (entries: number | "unknown") =>
    entries === "unknown"
      ? "Part of this backup is missing or was changed. Use the original file if you have it."
      : `${entries === 1 ? "1 entry in this backup was" : `${entries} entries in this backup were`} changed, for instance by an editor's text encoding, and will be left out. Use the original file if you have it.`,
  restIsIntact: "You can still restore the rest.",
  soulIsIntact:
    "You can still continue with your nara alone. Your friends, letters, note and album will only come back if they were synced.",
  unreadable: "Couldn't open that file. Choose it again.",
  check: "Check",
  tooLarge: "That file is too big to be a backup. Choose another one.",
  nothingChosen: "Choose a backup file or paste its contents.",
  brokenBond: "It used to have a different name, so others may not recognise it.",
  onlySoul:
    "Your friends, letters, note and album couldn't be read, so this backup doesn't include them.",
  friendsStay:
    "Your friends, letters, note and album stay with your current nara. Back it up to keep them.",
  savePresent: (name: ShownName) => `Save a backup of ${name}`,
};

/** The screen that is shown when the stored nara cannot be read. */
export const unreadable = {
  title: "Couldn't read your saved nara",
  nothingChanges: "Nothing will change until you sign in or create a new nara.",
  stored: "Saved data",
  createTitle: "Or create a new nara",
  warning: "This overwrites the saved data. Copy it first in case you need it.",
  confirm: "Overwrite and create",
};
