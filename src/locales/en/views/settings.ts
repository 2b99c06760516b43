/** Texts for the Me page, the settings, the notebook, the About sheet and the embed dialog. */

/** The Me page, which shows the user's nara and links to the other pages. */
export const me = {
  links: {
    nara: { label: "Profile", meaning: "Personality and latest news" },
    village: { label: "Village", meaning: "Where you live, and who with" },
    album: { label: "Album", meaning: "Dreams and keepsakes" },
    notebook: { label: "Notebook", meaning: "A private note" },
    devices: { label: "Devices", meaning: "Where your nara is signed in" },
    settings: { label: "Settings", meaning: "Name, language, backup" },
  },
};

/** The notebook: the user's private note, and the confidants that store encrypted copies of it. */
export const notebook = {
  title: "Notebook",
  introduction: "A private note. Your neighbours store encrypted copies that only you can read.",
  introductionWithoutMesh: "A private note that stays on this device.",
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
    noLocalNote: "No note on this device yet.",
    onDevice: "Saved on this device.",
    onlyInPage: "Your browser can't save your note. Copy it before you close this page.",
    notBackedUp:
      "Your note isn't backed up. Keep this page open until a neighbour has a copy, or you'll lose it.",
    tooFewCopies: (count: number, wanted: number) =>
      `${count} of ${wanted} copies stored. Looking for more neighbours…`,
    safe: "Your note is safe with these neighbours.",
  },
  unsavedText: "Your unfinished text",
  draftWarning:
    "You have an unfinished note, letter or postcard. Copy it first so you don't lose it.",
  otherVersion: "Another version of your note",
  otherVersionStays: "Both versions are kept until you delete one.",
  useOther: "Use this note",
  deleteOther: "Delete this version",
  deleteWarning: "This deletes that version on all your devices. It can't be undone.",
  confirmDelete: "Delete",
  confidantsTitle: "Confidants",
  storedForOthers: (owners: number) =>
    `Your nara is looking after ${owners === 1 ? "a note" : `${owners} notes`} for others.`,
};

/** The help page. It is written for users who have never heard of naras. */
export const about = {
  whatItIs:
    "A nara is a little creature that lives in this page, and yours is one of a kind. It teases the neighbours, carries their postcards and remembers it all, hazily.",
  whatItIsWithoutMesh:
    "A nara is a little creature that lives in this page, and yours is one of a kind. It teases the neighbours, follows their trends and remembers it all, hazily.",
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
  ],
  origin: {
    question: "What is nara, really?",
    answer:
      "A distributed system with a hazy memory. Each creature is a node, and yours runs in this browser. Naras pass on what they see, forget some of it and form their own opinions, so none of them knows the whole story.",
    licences: "Credits and licences",
    credit: <Part>(original: Part) => [
      "The idea and the protocol come from the original, ",
      original,
      ".",
    ],
  },
  neighbours: {
    question: "Are the neighbours real people?",
    answer: "The ones with a coloured name tag are.",
    residents:
      "Residents are characters who live in the village. Get to know them and they'll tell you their stories, and bring you the odd present.",
    programs: "Any others are programs that run on their own.",
  },
  privacy: {
    question: "Who can read my letters?",
    answer: "Only you and your friend.",
    answerWithReports: "You and your friend, unless one of you reports a letter.",
    mailboxes: "The server only stores them encrypted.",
    withSync:
      "With sync on and HTTPS, a cookie brings your nara back if the browser deletes it. That cookie's secret passes through the server, so you do have to trust whoever runs this site.",
    withoutSync:
      "This site keeps no backup of your nara. It does supply the app, so you have to trust whoever runs it.",
  },
  memory: {
    question: "Is everything forgotten?",
    answer:
      "Your nara keeps the events that it sees in memory only, but other naras remember what it does in public.",
    residents:
      "Residents also save their events on the server, unless whoever runs it has turned that off. Unless this village is shared with other servers, it forgets after a day when you came and went.",
    link: "What the server knows about you",
  },
  cannotInstall:
    "This site doesn't use https, so it can't be installed as an app. Ask whoever runs it to turn https on.",
};

/** The dialog that previews an embed and offers its HTML snippet. */
export const embedding = {
  choice: "What to show on your website",
  myNara: "My nara",
  thisNara: "This nara",
  village: "Village",
  badge: "Badge",
  look: "Look",
  looks: { landscape: "Landscape", bare: "Bare", corner: "Corner" },
  preview: "Preview",
  grounds: { light: "Preview on a light page", dark: "Preview on a dark page" },
  searching: "Looking for this nara…",
  unknown: "This nara can't be found right now, so it can't be embedded.",
  pasteMarkdown: "Markdown, for a README",
  aboutBadge: "The badge shows the nara's clout: its reputation among the village's residents.",
  aboutHost: "The nara sits in the middle on the websites that its owner has listed.",
  aboutOwnHost: "Add your site below, or your nara won't be in its village.",
  offline: "The preview needs a connection.",
  paste: "Paste this into your website",
  noNicknames:
    "Only the owner's listed sites can show a nickname, because nobody checks what people type.",
  sleepsWhileClosed: "On other sites, the nara sleeps while its page is closed.",
  noPats: "Visitors can pat it even then, and you'll see the count here.",
  pats: (count: number) =>
    `Visitors have patted your nara ${count === 1 ? "once" : `${count} times`}.`,
  aboutVillage:
    "Everyone reading your website appears as a nara that can wave, tease and play. There are no nicknames and no typing, so there's nothing to moderate.",
  villageLink: "Meet the naras",
  notOffered: "This site doesn't offer embeds.",
  notAName: "This link doesn't name a nara.",
};

export const settings = {
  title: "Settings",
  nickname: "Your nara's nickname",
  nicknameHint: "Neighbours and friends know you by it. Anyone can see it.",
  saved: "Saved.",
  notSaved: "Couldn't save this. It only applies until you close the page.",
  preferences: "Behaviour",
  teasesOthers: { label: "Tease the neighbours" },
  followsTrends: { label: "Follow trends" },
  quietHours: {
    label: "Quiet hours",
    meaning: "No teasing, new trends or notifications",
    meaningWithoutPush: "No teasing or new trends",
  },
  fromMinute: "From",
  toMinute: "To",
  sameTimes: "Choose different start and end times.",
  thisDevice: "On this device",
  language: "Language",
  languageNotStored: "Couldn't save your choice. Change your browser's language instead.",
  "without-eyes": { label: "No eyes", meaning: "Like the very first naras" },
  sound: { label: "Sounds" },
  vibration: { label: "Vibration" },
  network: "Network and memory",
  soul: {
    title: "Soul (private key)",
    show: "Show",
    hide: "Hide",
    warning: "Anyone who has it can impersonate your nara.",
  },
  backupAndDevices: "Backup and devices",
  backupWarning: "Keep your backup private. Anyone who has it can use your nara.",
  saveBackup: "Save a backup",
  startOver: "Start over",
};
