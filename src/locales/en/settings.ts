/** The everyday settings. */

/** The frame of the settings, and the tab with the badges. */
export const settings = {
  title: "Settings",
  tabs: {
    soul: "Backup",
    name: "Name",
    devices: "Devices",
    flair: "Badges",
    manners: "Behaviour",
    connection: "Connection",
    memory: "Memory",
  },
  cannotInstall:
    "Your browser cannot install this page as an app, because its address does not begin with https. Ask the operator of this server for such an address.",
  saved: "Saved.",
  aboutBadges: <Part>(strong: (words: string) => Part) => [
    "All neighbours see the ",
    strong("badges"),
    " of your nara. They change by themselves.",
  ],
  noBadges: "It has no badges yet.",
};

/** The nickname, a new name, and the way back to replaced naras. */
export const name = {
  nickname: "Nickname",
  nicknameHint: (most: number) =>
    `Others see it beside the name. Up to ${most} characters, or nothing.`,
  nicknameSaved: "Saved. Your neighbours see it in a few seconds.",
  tooLong: (most: number) => `Use at most ${most} characters.`,
  badName: {
    empty: "Enter a name.",
    capitals: "Use small letters, digits and hyphens.",
    spaces: "Use hyphens (-) instead of spaces.",
    hyphenFirst: "Begin with a letter or a digit.",
    otherCharacters: "Use only a–z, 0–9 and hyphens (-).",
  },
  startOver: "Start over under a new name",
  whatChanges:
    "The body and the character of a nara follow from its name. With a new name, yours gets a new body, a new character and a new key. The others meet it as a stranger, and nobody can read the note that its friends keep.",
  newName: "New name",
  newNameHint: "Use small letters, digits and hyphens, like noisy-bear-189.",
  preview: "Preview",
  startOverAs: <Part>(name: Part) => ["Start over as ", name],
  undoHint: "You can undo this for a day, but the memories are lost. The album stays.",
  before: "Now",
  after: "Then",
  replacedNaras: "Replaced naras",
  aboutReplaced:
    "For a day, you can bring back a nara that was replaced here, but without its memories. If it lives on another device now, it stops there.",
  bringBack: <Part>(name: Part) => ["Bring back ", name],
  replacedWhen: (ago: string) => `replaced ${ago}`,
};

/** The settings for how the nara behaves towards others. */
export const manners = {
  title: "Behaviour",
  switches: {
    readOnly: {
      label: "Only listen",
      meaning: "your nara says chau, then hears the others without saying anything",
    },
    stealth: {
      label: "Private",
      meaning:
        "others learn its name and looks, but nothing about its machine, mood, memory or place",
    },
    teasesOthers: {
      label: "Tease others",
      meaning: "without this, your nara teases only when you ask it to",
    },
    followsTrends: {
      label: "Follow trends",
      meaning: "without this, your nara neither starts nor joins a new trend",
    },
  },
  quietHours: {
    label: "Quiet hours",
    meaning: "no teases, no new trends, and as little news as possible",
  },
  from: "From",
  to: "To",
  sameTimes: "Choose two different times.",
  timesHint: "Every day, by the clock of this device.",
};

export const sound = {
  title: "On this device",
  sound: "Soft sounds",
  vibration: "Vibration",
  help: "When you touch your nara, and when a neighbour greets or teases it. Changes apply at once.",
};

/** Saving and importing the soul. */
export const soul = {
  introduction: <Part>(strong: (words: string) => Part, name: Part) => [
    "The ",
    strong("secret key (soul)"),
    " of ",
    name,
    " is stored in this browser only, so save a copy in a safe place. Show it to nobody, because anybody who has it can act as your nara.",
  ],
  saveAsFile: "Save as a file",
  copy: "Copy",
  show: "Show",
  hide: "Hide",
  publicKey: "Public key",
  id: "Id",
  bond: "Name and soul",
  validBond: "The soul was made for this name",
  brokenBond: "The soul was made for another name",
  importAnother: "Import another soul…",
  copied:
    "Copied. Paste it in a safe place, then copy something else, so that it is not left in the clipboard.",
  cannotCopy: "This browser does not allow copying. Show the soul and copy it yourself.",
  downloaded: (file: string) => `${file} is in your downloads.`,
  importing: {
    title: "Import a soul",
    file: "Soul file",
    pasted: "Or its text",
    name: "Name",
    nameHint: "Leave this empty to use the name that the soul was born with.",
    check: "Check",
    tooLarge: "This file is too large for a soul. Choose another one.",
    nothingChosen: "Choose the file of a soul, or paste its text.",
    found: "Soul to import",
    whose: <Part>(name: Part) => ["This is ", name],
    validBond: "The name and the soul belong together.",
    brokenBond: "This soul was made for another name, so others would see the badge 👤.",
    same: "This is your present nara. There is nothing to import.",
    replaces: <Part>(name: Part) => ["This replaces ", name, "."],
    wayBack:
      "You can bring it back for a day, but without its memories. Save its soul first if you may want it later.",
    savePresent: <Part>(name: Part) => ["Save the soul of ", name],
    confirm: <Part>(name: Part) => ["Import ", name],
  },
  unreadable: {
    title: "The secret key (soul) of your nara cannot be read",
    nothingChanges: "Nothing changes until you import a soul or create a new nara.",
    stored: "Stored text",
    importTitle: "Import a copy",
    createTitle: "Or create a new nara",
    warning: "This overwrites the stored text. Copy it first if you may need it.",
    create: "Create a new nara…",
    confirm: "Overwrite and create",
  },
};
