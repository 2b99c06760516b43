/** Linking devices, signing in and out, and recovery. */
export const devices = {
  code: {
    label: "Code",
    invalid: "Check the code for typos. It has 21 letters and digits.",
    enterInstead: "Enter a code instead",
    showInstead: "Show a code instead",
    scan: "Scan",
    camera: "Camera",
    noCamera: "The camera cannot be used. Type the code instead.",
    picture: "QR code for the other device",
  },
  add: {
    title: "Add a device",
    onlyThisComputer: <Part>(host: string, command: Part) => [
      `A phone cannot open this page at ${host}, because this address works on this computer only. The server must run with `,
      command,
      ". On the phone, open the address that it prints.",
    ],
    scanThere: "Scan this code with the other device to use your nara there too.",
    preparing: "Preparing…",
    newCode: "Show a new code",
    typeThere: (isSecondWay: boolean) =>
      `${isSecondWay ? "Or open" : "Open"} this page on the other device, choose “I already have a nara”, and type this code:`,
    warning:
      "The code works once, for five minutes. Don't share it: anyone who has it gets your nara.",
    enterCode:
      "If the other device shows a code, scan or enter it here. Never enter a code from a message or a website: its sender would get your nara.",
    send: "Send",
    sending: "Sending your nara…",
    sent: "Sent. Continue on the other device.",
    notSynced:
      "Your latest changes are not backed up on the server, so they will be missing on the other device for now.",
    noSync:
      "Sync is off, so your friends, letters and album will not follow. To take them along, save a backup and restore it on the other device.",
  },
  signIn: {
    title: "I already have a nara",
    passkey: "Sign in with a passkey",
    link: "Use a recovery link",
    device: "Use another device",
    file: "Use a backup file",
    pasteLink: "Paste your recovery link",
    openThere: "On the other device, open Me › Settings › Add a device.",
    enterThere: "Choose “Enter a code instead” there, then scan or type this code:",
    enterHere: "Then scan or type its code here.",
    stillInSafari:
      "Is your nara in Safari? Open it there, choose Me › Settings › Add a device, and copy the code. Then paste it here.",
    continue: "Continue",
    looking: "Looking for your nara…",
  },
  found: {
    title: "Nara found",
    ready: (name: string) =>
      `This is ${name}. Continue only if it is yours. If somebody sent you this link or code, they could read everything you write.`,
    replaces: (name: string) =>
      `It replaces ${name} on this device. For a day, you can undo this in Settings.`,
    accept: (name: string) => `Continue as ${name}`,
    cancel: "Cancel",
  },
  /** Instead of the texts above, if the nara comes from a website. */
  kept: {
    title: "Keep this creature",
    nothingThere: "The creature did not arrive. Choose “Keep this creature” on the website again.",
    ready: (name: string) =>
      `${name} can live on this page from now on. Keep it only if you chose “Keep this creature” on a website yourself. It keeps its name, so that website can still recognise it.`,
    accept: (name: string) => `Keep ${name}`,
  },
  offer: {
    why: "Make sure you can get your nara back if you lose this device.",
    setUp: "Set up recovery",
    saveBackup: "Save a backup",
    decline: "No, thanks",
  },
  recovery: {
    withPasskey:
      "A passkey or a recovery link brings back your nara on any device, with its friends and letters.",
    withLink: "A recovery link brings back your nara on any device, with its friends and letters.",
    needsSync: "Passkeys and recovery links work only while sync is on. Save a backup instead.",
    passkeys: (count: number) =>
      `You have created ${count === 1 ? "a passkey" : `${count} passkeys`}.`,
    addPasskey: "Create a passkey",
    passkeyAdded:
      "Your passkey is ready. Keep the recovery link too, in case you lose the passkey.",
    showLink: "Show recovery link",
    keepLink:
      "Keep this link somewhere safe, such as a password manager. Anyone who has it can use your nara and read your letters.",
  },
  signOut: {
    title: "Sign out",
    anyway: "Sign out anyway",
    explanation:
      "This removes your nara and all its data from this device. Your other devices stay signed in.",
    syncing: "Backing up…",
    risks: {
      none: "Everything is backed up. You will need your passkey or recovery link to sign in again.",
      onlyCopy:
        "This may be the only copy of your nara. Without a backup, you will lose it for good.",
      unsynced:
        "Your latest changes are only on this device. Without a backup, you will lose them.",
      onlyLink: "Save this link first. You will need it to sign in again.",
      noWayBack:
        "You have no passkey or recovery link. Unless you have another device or a backup, you will not be able to sign in again.",
      unknown:
        "Any changes that this device has not synced will be lost. To check, choose “Use here” first.",
    },
    alsoReplaced: "Naras that you replaced on this device are removed too.",
  },
  noNara: {
    reasons: {
      requested:
        "A nara is a small creature that lives in your browser. While this page is open, it meets others.",
      unavailable:
        "The server cannot be reached. If you had a nara in this browser, please wait: it will return when the connection does.",
      "not-found":
        "This browser had a nara, but the server could not find its copy. Try again later, or sign in another way.",
    },
    startAnew: "Start with a new nara",
  },
  otherDevice: {
    title: "Your nara is open on another device",
    explanation: (name: string) => `${name} runs on one device at a time.`,
    syncOff: "Sync is off. Each letter arrives on only one device.",
    useHere: "Use here",
  },
  otherTab: {
    title: (name: string) => `${name} runs in another tab`,
    explanation:
      "Your nara can run in one tab only. It continues here when you close the other tab.",
  },
  errors: {
    noConnection: "The server cannot be reached. Check the connection, and try again.",
    busy: "The server is busy. Try again in a few minutes.",
    codeUsed: "This code has already been used. Get a new one.",
    unknownCode: (host: string) =>
      `This code is wrong, used or expired. Get a new one, and check that ${host} is open on both devices.`,
    badLink: "This link is incomplete. Check that you copied all of it.",
    notFound:
      "The server has no copy of this nara. Sync may have been turned off. Use another device or a backup file.",
    passkeyCancelled:
      "The passkey request was cancelled or failed. Try again, or use a recovery link.",
    passkeyUnsupported:
      "This passkey provider does not work with nara. Use a recovery link instead.",
  },
};
