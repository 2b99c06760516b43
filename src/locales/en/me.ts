/** The page about my nara, its notebook, and the help. */

/** The page about my nara. */
export const me = {
  character: (traits: readonly string[], mood: string) => `${traits.join(", ")}; now ${mood}`,
  places: {
    nara: { label: "Its life", meaning: "Its days and its friends" },
    album: { label: "Album", meaning: "Postcards, stamps and games" },
    settings: { label: "Settings", meaning: "Nickname, language, backup" },
    about: { label: "Help", meaning: "What is a nara?" },
    hood: { label: "Under the hood", meaning: "Events, connection, notebook" },
  },
};

/** The note and the friends that keep it. */
export const notebook = {
  title: "Notebook",
  open: "Open notebook",
  introduction: "Friends of your nara keep this note for you. Only you can read it.",
  note: "Your note",
  tooLong: (bytes: number) => `The note is ${bytes === 1 ? "1 byte" : `${bytes} bytes`} too long.`,
  notSaved: "Not saved yet.",
  discard: "Discard changes",
  saving: "Saving…",
  saved: "Saved.",
  safety: {
    offline: "No connection. Your nara asks your friends for your note when it is back.",
    searching: "Asking your friends for your note…",
    noNote: "No friend keeps a note for you.",
    onlyHere: "Your note is saved on this device. Friends get it when your nara meets them.",
    notKept:
      "No friend keeps your note at the moment. Leave the page open until one does, or the note will be lost.",
    keptByFew: (count: number, wanted: number) =>
      `${count} of ${wanted} friends ${count === 1 ? "keeps" : "keep"} your note. Looking for more.`,
    safe: "Your note is safe with these friends.",
  },
  unsavedText: "Unsaved text of your notebook",
  draftWarning: "Your notebook has unsaved text. Copy it first, or it may be lost.",
  earlierFound: "An earlier note was found",
  earlierIsNotKept: "Use it or copy it. It is removed when you save.",
  useEarlier: "Use this note",
  friendsTitle: "Friends who keep the note",
  howSafe: "Your note is also saved on your devices and in your backups.",
  keptForOthers: (owners: number) =>
    owners === 0
      ? ""
      : `Your nara keeps ${owners === 1 ? "a note" : `${owners} notes`} for others, too.`,
};

/** The help. It explains nara to somebody who has never heard of it. */
export const about = {
  whatItIs:
    "A nara is a small creature that lives in this page. Nobody else has this one. It meets other naras, teases them, carries their postcards, and remembers what it hears, hazily.",
  questions: [
    {
      question: "What do I have to do?",
      answer:
        "Nothing. It has ideas of its own, and it cannot starve. Touch it, give it a nickname, wave at a neighbour, or send a postcard.",
    },
    {
      question: "Are the neighbours people?",
      answer:
        "Some are the naras of people like you. Their names stand on a filled label, and they come first. The others are residents. Residents are programs: no person is behind what they say.",
    },
    {
      question: "What if I close the page?",
      answer:
        "Your nara sleeps until you come back. Then the neighbours tell it what it has missed. Settings shows whether it is backed up.",
    },
    {
      question: "Who can read my letters?",
      answer:
        "You and your friend. The server stores them only in encrypted form. With sync on, a cookie restores your nara if the browser deletes it. The secret in that cookie passes through the server, so you have to trust whoever runs this site.",
    },
  ],
  cannotInstall:
    "This page cannot be installed as an app, because its address does not begin with https. Ask its operator for such an address.",
};
