/** The page about my nara, its notebook, and the help. */

/** The page about my nara. */
export const me = {
  character: (traits: readonly string[], mood: string) => `${traits.join(", ")} · ${mood}`,
  places: {
    nara: { label: "Profile", meaning: "How the neighbours see you" },
    album: { label: "Album", meaning: "Dreams, presents and postcards" },
    settings: { label: "Settings", meaning: "Name, language, backup" },
    about: { label: "Help", meaning: "What's a nara?" },
    hood: { label: "Under the hood", meaning: "Events, connection, notebook" },
  },
};

/** The private note and the confidants that store it. */
export const notebook = {
  title: "Notebook",
  open: "Open notebook",
  introduction: "A private note. Your neighbours store encrypted copies that only you can read.",
  note: "Your note",
  tooLong: (bytes: number) => `Your note is ${bytes === 1 ? "1 byte" : `${bytes} bytes`} too long.`,
  notSaved: "Unsaved changes",
  discard: "Discard changes",
  saving: "Saving…",
  saved: "Saved.",
  safety: {
    offline: "You're offline. Your nara will look for your note once you're back online.",
    searching: "Asking the neighbours for your note…",
    noNote: "No saved note found.",
    onlyHere: "Saved on this device. The neighbours will get a copy when they're around.",
    notKept:
      "Your note isn't backed up. Keep this page open until a neighbour has a copy, or you'll lose it.",
    keptByFew: (count: number, wanted: number) =>
      `${count} of ${wanted} copies stored. Looking for more neighbours…`,
    safe: "Your note is safe with these neighbours.",
  },
  unsavedText: "Unsaved text from your notebook",
  draftWarning: "Your notebook has unsaved text. Copy it first so you don't lose it.",
  earlierFound: "Earlier note found",
  earlierIsNotKept: "Saving will delete it, so use it or copy it first.",
  useEarlier: "Use this note",
  friendsTitle: "Confidants",
  keptForOthers: (owners: number) =>
    owners === 0
      ? ""
      : `Your nara is looking after ${owners === 1 ? "a note" : `${owners} notes`} for others.`,
};

/** The help. It explains nara to somebody who has never heard of it. */
export const about = {
  whatItIs:
    "A nara is a little creature that lives in this page, and yours is one of a kind. It teases the neighbours, carries their postcards and remembers it all, hazily.",
  questions: [
    {
      question: "What do I have to do?",
      answer:
        "Nothing. It never goes hungry, and it has ideas of its own. Give it a pat, wave at a neighbour, or invite a friend and write to each other.",
    },
    {
      question: "What happens when I close the page?",
      answer:
        "Your nara goes to sleep and dreams about its day. Each day you come back, there's a new dream for your album. Stay away as long as you like: you won't miss anything.",
    },
    {
      question: "Are the neighbours real people?",
      answer:
        "The ones with a coloured name tag are. The rest are residents, characters who live in the village. Get to know them and they'll tell you their stories, and bring you the odd present.",
    },
    {
      question: "Who can read my letters?",
      answer:
        "You and your friend, unless one of you reports a letter. The server only stores them encrypted. With sync on, a cookie brings your nara back if the browser deletes it. That cookie's secret passes through the server, so you do have to trust whoever runs this site.",
    },
  ],
  cannotInstall:
    "This site doesn't use https, so it can't be installed as an app. Ask whoever runs it to turn https on.",
};
