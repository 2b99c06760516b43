/** The page about my nara, its notebook, its moves, and the help. */

/** The page about my nara. */
export const me = {
  character: (traits: readonly string[], mood: string) => `${traits.join(", ")}; now ${mood}`,
  places: {
    nara: { label: "Its life", meaning: "Its days and its friends" },
    album: { label: "Album", meaning: "Postcards, stamps and games" },
    notebook: { label: "Notebook", meaning: "A secret that friends keep for you" },
    settings: { label: "Settings", meaning: "Nickname, language, backup" },
    about: { label: "Help", meaning: "What is a nara?" },
    hood: { label: "Under the hood", meaning: "For the curious" },
  },
};

/** The note and the friends that keep it. */
export const notebook = {
  title: "Notebook",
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

/** Moving a nara between devices, and the pages that are shown while it is somewhere else. */
export const moving = {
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
    scanThere:
      "Scan this code with the other device. Your nara moves there with its memories and souvenirs.",
    packing: "Packing…",
    newCode: "Show a new code",
    typeThere: (isSecondWay: boolean) =>
      `${isSecondWay ? "Or open" : "Open"} this page on the other device, choose Me › Settings › Bring a nara here, and type this code:`,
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
    scanThere:
      "On the other device, open Me › Settings › Move to another device, and scan this code there.",
    typeThere: "Or type this code there:",
    enterCode: "If the other device shows a code, scan or enter it here.",
    fetch: "Fetch",
    looking: "Looking for your nara…",
    nothingThere: (host: string) =>
      `There is no nara for this code at ${host}. Take a new code, and open the same address on both devices.`,
  },
  arrived: {
    title: "Arriving nara",
    ready: (name: string) =>
      `${name} is ready to move here. Accept it only if you started this move yourself, on your other device.`,
    plaza: <Part>(url: Part) => ["It meets its neighbours at ", url, "."],
    replaces: (name: string) =>
      `It replaces ${name}. For a day, you can undo this in the settings.`,
    accept: (name: string) => `Bring ${name} here`,
    done: (name: string) => `${name} lives here now. Its memories and souvenirs came with it.`,
    close: "OK",
    souvenirsNotStored: "Its souvenirs could not be stored here. They are still there.",
  },
  /** Instead of the same texts above, if the nara comes from a website. */
  kept: {
    title: "Keep this creature",
    nothingThere: "The creature did not arrive. Choose “Keep this creature” on the website again.",
    ready: (name: string) =>
      `${name} can live on this page from now on. Keep it only if you chose “Keep this creature” on a website yourself. It keeps its name, so that website can still recognise it.`,
    accept: (name: string) => `Keep ${name}`,
  },
  startAnew: "Start with a new nara",
  noNara: {
    introduction:
      "A nara is a small creature that lives in your browser. While this page is open, it meets others.",
    noneYet: "I have no nara yet",
    stillInSafari:
      "Your nara is still in Safari. Open it there, choose Me › Settings › Move to another device, and copy the code below the QR code. Then paste it here.",
  },
  otherDevice: {
    title: "Your nara is on another device now",
    explanation: (name: string) =>
      `${name} lives on the device where you opened it last. When you bring it back, it stops there.`,
    withMemories: "Bring it back with its memories",
    withoutMemories: "Bring it back without new memories",
  },
  otherTab: {
    title: (name: string) => `${name} runs in another tab`,
    explanation:
      "Your nara can run in one tab only. It continues here when you close the other tab.",
  },
};

/** Why the server did not pass on a nara. */
export const meetingPlace = {
  noConnection: "The server cannot be reached. Check the connection, and try again.",
  notSupported:
    "The server of this page cannot pass on naras. Save a backup in the settings, and restore it on the other device.",
  codeUsed: "This code was used already. Take a new one.",
  tooManyFromNetwork: "Too many naras moved from this network. Try again in a few minutes.",
  tooManyNow: "Too many naras are moving at the moment. Try again in a few minutes.",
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
  ],
  cannotInstall:
    "This page cannot be installed as an app, because its address does not begin with https. Ask its operator for such an address.",
  bringNara: "I already have a nara",
};
