/** The page about my nara, its notebook, its moves, and the help. */

/** The page about my nara. */
export const me = {
  moodAndUptime: (mood: string, uptime: string) => `${mood}, awake ${uptime}`,
  aboutBarrio: "Its neighbourhood follows from how fast its neighbours answer, so it may change.",
  itsLife: "Its life",
  belongings: "What it keeps",
  album: "Album",
  albumContents: "postcards, stamps, games, checkpoints",
  clout: "Clout",
  checkpoints: "Checkpoints",
  voting: "vote in progress",
  notebook: "Notebook",
  noteInDanger: "not safe now",
  noteKeptBy: (confidants: number) => `kept by ${confidants}`,
  memories: "All memories",
  settings: "Settings",
  backup: "Backup",
  backupContents: "secret key",
  name: "Name",
  devices: "Devices",
  manners: "Behaviour",
  connection: "Connection",
  memory: "Memory",
  language: "Language",
  languageNotStored:
    "This browser does not let the page store your choice. Change the language of the browser instead.",
};

/** The note and the friends that keep it. */
export const notebook = {
  title: "Notebook",
  introduction:
    "Your friends keep this note for you. It is encrypted with your soul, so they cannot read it. It is not stored in this browser. With your soul you can read it anywhere. It is lost if all these friends stop while your nara is away, for example when their server restarts.",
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
    unreachable:
      "Your nara cannot reach its friends. Leave the page open, in case they have lost your note.",
    notKept:
      "No friend keeps your note at the moment. Leave the page open until one does, or the note will be lost.",
    keptByFew: (count: number, wanted: number) =>
      `${count} of ${wanted} friends ${count === 1 ? "keeps" : "keep"} your note. Looking for more.`,
    safe: "Your note is safe as long as one of these friends stays online.",
  },
  unsavedText: "Unsaved text of your notebook",
  beforeLoss: {
    draft: "Your notebook has unsaved text. Copy it first, or it may be lost.",
    earlier: "Your notebook shows an earlier note. Copy it first, or it may be lost.",
    onlyCopy:
      "Your nara may have the only copy of your note. Copy the text from the notebook first, or it may be lost.",
  },
  earlierFound: "An earlier note was found",
  earlierIsNotKept: "Use it or copy it. Otherwise it may be lost when you close the page.",
  useEarlier: "Use this note",
  friendsTitle: "Friends who keep it",
  friendsCount: (count: number, wanted: number) => `${count} of ${wanted}`,
  friendsList: "Friends who keep the note",
  noFriends: "None at the moment.",
  confirmed: (ago: string) => `confirmed ${ago}`,
  keptForOthers: (owners: number, room: number) => {
    if (owners === 0) return `Your nara keeps no notes of others. It has room for ${room}.`;
    const notes = owners === 1 ? "the note of 1 other" : `the notes of ${owners} others`;
    return `Your nara keeps ${notes}, which only the owner can read. It has room for ${room}.`;
  },
};

/** Moving a nara between devices, and the pages that are shown while it is somewhere else. */
export const moving = {
  introduction: <Part>(name: Part) => [
    name,
    " lives on one device at a time: the one where you opened it last. When it moves, its memories and souvenirs move too.",
  ],
  moveAway: "Move to another device",
  bringHere: "Bring a nara here",
  code: {
    label: "Code",
    invalid: "A code has 20 letters and digits.",
    scan: "Scan",
    camera: "Camera",
    noCamera: "The camera cannot be used. Type the code instead.",
    picture: "QR code for the other device",
  },
  away: {
    onlyThisComputer: <Part>(host: string, command: Part) => [
      `A phone cannot open this page at ${host}, because this address works on this computer only. The server must run with `,
      command,
      ". On the phone, open the address that it prints.",
    ],
    scanThere: "Scan this code with the camera of the other device.",
    packing: "Packing…",
    newCode: "Show a new code",
    typeThere: <Part>(italic: (words: string) => Part, isSecondWay: boolean) => [
      `${isSecondWay ? "Or open" : "Open"} this page on the other device, choose `,
      italic("Me"),
      ", ",
      italic("Devices"),
      ", ",
      italic("Bring a nara here"),
      ", and type this code:",
    ],
    warning:
      "The code works once, for five minutes. Show it to nobody else, because anybody who has it gets your nara.",
    enterCode:
      "If the other device shows a code, scan or enter it here. Never enter a code from a message or a website: its sender would get your nara.",
    send: "Send",
    sending: "Sending your nara…",
    sent: "Sent. Go on at the other device.",
  },
  here: {
    title: "Bring your nara here",
    scanThere: <Part>(italic: (words: string) => Part) => [
      "On the other device, open ",
      italic("Me"),
      ", ",
      italic("Devices"),
      ", ",
      italic("Move to another device"),
      ", and scan this code there.",
    ],
    typeThere: "Or type this code there:",
    enterCode: "If the other device shows a code, scan or enter it here.",
    fetch: "Fetch",
    looking: "Looking for your nara…",
    nothingThere: (host: string) =>
      `There is no nara for this code at ${host}. Take a new code, and open the same address on both devices.`,
  },
  arrived: {
    title: "Arriving nara",
    ready: <Part>(name: Part) => [
      name,
      " is ready to move here. Accept it only if you started this move yourself, on your other device.",
    ],
    plaza: <Part>(url: Part) => ["It meets others on the plaza ", url, "."],
    replaces: <Part>(italic: (words: string) => Part, name: Part) => [
      "It replaces ",
      name,
      ". You can undo this for a day (",
      italic("Me"),
      ", ",
      italic("Name"),
      ").",
    ],
    accept: <Part>(name: Part) => ["Bring ", name, " here"],
    done: <Part>(name: Part) => [name, " lives here now. Its memories and souvenirs came with it."],
    close: "OK",
    souvenirsNotStored: "Its souvenirs could not be stored here. They are still there.",
  },
  /** Instead of the same texts above, if the nara comes from a website. */
  kept: {
    title: "Keep this creature",
    nothingThere: "The creature did not arrive. Choose “Keep this creature” on the website again.",
    ready: <Part>(name: Part) => [
      name,
      " can live on this page from now on. Keep it only if you chose “Keep this creature” on a website yourself. It keeps its name, so that website can still recognise it.",
    ],
    accept: <Part>(name: Part) => ["Keep ", name],
  },
  startAnew: "Start with a new nara",
  noNara: {
    introduction:
      "A nara is a small creature that lives in your browser. While this page is open, it meets others.",
    noneYet: "I have no nara yet",
    stillInSafari: <Part>(italic: (words: string) => Part) => [
      "Your nara is still in Safari. Open it there, choose ",
      italic("Me"),
      ", ",
      italic("Devices"),
      ", ",
      italic("Move to another device"),
      ", and copy the code below the QR code. Then paste it here.",
    ],
  },
  otherDevice: {
    title: "Your nara is on another device now",
    explanation: <Part>(name: Part) => [
      name,
      " lives on the device where you opened it last. When you bring it back, it stops there.",
    ],
    withMemories: "Bring it back with its memories",
    withoutMemories: "Bring it back without new memories",
  },
  otherTab: {
    title: <Part>(name: Part) => [name, " runs in another tab"],
    explanation:
      "Your nara can run in one tab only. It continues here when you close the other tab.",
  },
};

/** Why the server did not pass on a nara. */
export const meetingPlace = {
  noConnection: "The server cannot be reached. Check the connection, and try again.",
  notSupported:
    "The server of this page cannot pass on naras. Save the secret key (soul) of your nara as a file, and import it on the other device (Me, Backup).",
  codeUsed: "This code was used already. Take a new one.",
  tooManyFromNetwork: "Too many naras moved from this network. Try again in a few minutes.",
  tooManyNow: "Too many naras are moving at the moment. Try again in a few minutes.",
};

/** Explains nara to somebody who has never heard of it. */
export const about = {
  whatItIs: <Part>(nara: Part) => [
    "This is a ",
    nara,
    ", a small creature with a soul of its own. It lives in this page, and nobody else has this one. It goes to the plaza, says howdy, meets naras on other machines, and remembers what it hears, hazily.",
  ],
  howItLives: <Part>(chau: Part) => [
    "You need not do anything. It lives while the page is open. When you close the page, it says ",
    chau,
    ", keeps its soul, and forgets the rest until the others tell it again.",
  ],
  bringNara: "I already have a nara",
};
