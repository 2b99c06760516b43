/** Texts for linking devices, signing in and out, and account recovery. */

import type { ShownName } from "../../../shared/display-name.ts";
import { hasNara } from "../devices.ts";

export const devices = {
  code: {
    label: "Code",
    orLink: "Code or recovery link",
    invalid: "That code doesn't look right. Check all 21 characters for typos.",
    enterInstead: "Enter a code instead",
    showInstead: "Show a code instead",
    scan: "Scan",
    camera: "Camera",
    noCamera: "Couldn't use the camera. Type the code instead.",
    picture: "QR code for the other device",
  },
  add: {
    title: "Add a device",
    onlyThisComputer: (host: string) => `${host} only works on this computer.`,
    useLan: <Part>(command: Part) => [
      "To use a phone, add ",
      command,
      " to the server's command and open the address it prints.",
    ],
    trust:
      "Only add a device you trust. You can sign it out later, but whoever has copied your nara from it keeps it.",
    scanThere: "Scan this code with your other device to use your nara there too.",
    preparing: "Getting a code…",
    spent: "The code has been used or has expired.",
    newCode: "Get a new code",
    typeThere: <Part>(address: Part) => [
      "To type the code, open ",
      address,
      " on your other device:",
    ],
    openHere: (host: string) => `Open ${host} on this device`,
    warning:
      "The code works once and expires in five minutes. Don't share it: anyone who has it can take your nara.",
    enterCode:
      "Scan or enter the code shown on your other device. Never use a code from a message or a website: whoever sent it would get your nara.",
    send: "Send",
    sending: "Sending your nara…",
    sent: "Sent. Continue on your other device.",
    notSynced:
      "Your latest changes haven't been backed up, so they won't be on your other device yet.",
    noSync:
      "Sync is off, so your friends, letters and album won't come along. To bring them, save a backup and restore it on your other device.",
  },
  mainDomain: {
    title: "Main address",
    address: <Part>(origin: Part) => ["This site's main address is ", origin, "."],
    withSync:
      "To use your nara there, choose “Add a device”. You'll need to set up passkeys and notifications again.",
    withoutSync:
      "To use your nara there, save a backup, follow that link and choose “Use a backup file”.",
  },
  signIn: {
    title: hasNara,
    passkey: "Sign in with a passkey",
    file: "Use a backup file",
    openThere: "On your other device, go to Me › Settings › Add a device.",
    enterThere: "Choose “Enter a code instead” there, then scan or type this code:",
    stillInSafari:
      "Is your nara in Safari? Open it there, go to Me › Settings › Add a device, then copy the code and paste it here.",
    linkOpened: "This link works once. Use it in the browser where you want your nara.",
    useLink: "Add this device",
    continue: "Continue",
    looking: "Looking for your nara…",
  },
  found: {
    title: "Nara found",
    caution:
      "Only continue if this link, code or file is your own. If someone sent it to you, they could read everything you write, even if the name looks right.",
    same: "You're already using this nara here.",
    replaces: (name: ShownName) =>
      `This is a different nara from ${name}, the one you use here. It will replace ${name}, which you can bring back in Settings with its friends and letters.`,
    accept: (name: ShownName) => `Continue as ${name}`,
    cancel: "Cancel",
  },
  list: {
    kind: (browser: string | undefined, system: string | undefined) =>
      browser && system ? `${browser} on ${system}` : (browser ?? system ?? "Unknown device"),
    confirm: "Sign it out",
    working: "Signing it out…",
    notYet: "Not signed out yet: waiting for the server",
    thisDevice: "This device",
    lastUsed: (ago: string) => `Last used ${ago}`,
    warning:
      "The next time that device connects, it deletes your nara and its data. Its notifications stop at once. Anything it hasn't backed up yet is lost.",
    limits:
      "Signing a device out can't take back a copy: whoever has copied your soul or a backup file is still your nara. A device that stays offline keeps what it has.",
    done: "That device is signed out. If it had your recovery link or a passkey, replace or remove them below.",
    otherWays: "Other ways back in",
    backup: "A backup file always signs in again, whatever you remove here.",
    needsSync: "Your devices can only be listed and signed out with sync on.",
  },
  recovery: {
    withPasskey:
      "Use a passkey or recovery link to get your nara back on any device, friends and letters included.",
    withLink:
      "Use a recovery link to get your nara back on any device, friends and letters included.",
    notOffered: "This site doesn't offer passkeys or recovery links. Save a backup instead.",
    needsSync: "Passkeys and recovery links only work with sync on. Save a backup instead.",
    link: "Recovery link",
    passkey: (domain: string | undefined) => (domain ? `Passkey for ${domain}` : "Passkey"),
    created: (date: string) => `Created on ${date}`,
    replace: "Replace",
    remove: "Remove",
    warnings: {
      link: "This link will stop working, wherever it's saved. Your devices stay signed in, and a backup file still works.",
      passkey:
        "This passkey will stop working. Your devices stay signed in, and a backup file still works.",
    },
    removed: "It no longer works.",
    addPasskey: "Create a passkey",
    passkeyAdded:
      "Your passkey is ready. It only works at this address, so save the recovery link too.",
    showLink: "Show recovery link",
    keepLink:
      "Keep this link somewhere safe, such as a password manager. Anyone who has it can use your nara and read your letters.",
  },
  signOut: {
    title: "Sign out",
    anyway: "Sign out anyway",
    explanation:
      "This removes your nara and all its data from this device. Your other devices stay signed in.",
    otherAddresses:
      "If you've used your nara at another address of this site, sign out there too. A passkey only works at the address where you created it.",
    syncing: "Backing up…",
    risks: {
      none: "Everything's backed up. You'll need your passkey or recovery link to sign back in.",
      onlyCopy:
        "This may be the only copy of your nara. Without a backup, you'll lose it for good.",
      unsynced: "Your latest changes are only on this device. Without a backup, you'll lose them.",
      onlyLink: "Save this link first. You'll need it to sign back in.",
      noWayBack:
        "We couldn't find a recovery link, or a passkey for this address. Without another device or a backup, you may not be able to sign back in.",
      unknown:
        "You'll lose any changes this device hasn't synced. To check, choose “Use here” first.",
    },
    alsoReplaced:
      "This also removes the naras you replaced on this device, so save their data in Settings first:",
  },
  erase: {
    title: "Delete my nara",
    everywhere: (name: ShownName) =>
      `This deletes ${name} from the server and this device, along with your friends list, letters, album and note. It will stop working on your other devices too.`,
    onlyHere: (name: ShownName) =>
      `This deletes ${name} from this device, along with your friends list, letters, album and note. This site stores no copy, so other devices and backup files aren't affected.`,
    untilRestart: (name: ShownName) =>
      `This deletes ${name} from the server and this device, along with your friends list, letters, album and note. This site keeps no lasting records, so another device or a backup file may bring it back later.`,
    unknownScope: (name: ShownName) =>
      `This deletes ${name} from the server and this device, along with your friends list, letters, album and note. It may be permanent, even if you have a backup, but this site hasn't confirmed that.`,
    final: "This can't be undone, not even with a backup, a passkey or a recovery link.",
    others: "Friends keep your letters, and still get those that you've sent.",
    othersHere: "Friends keep the letters they've already received.",
    alsoReplaced:
      "This also deletes the naras you replaced on this device, in the same way. To spare one, save its data and remove it under “Replaced naras” first:",
    confirm: "I understand that my nara will be gone for good",
    confirmHere: "I understand that this may be the only copy of my nara",
    button: (name: ShownName) => `Delete ${name}`,
    deleting: "Deleting…",
  },
  erased: {
    title: (name: ShownName) => `${name} has been deleted`,
    explanation:
      "This nara was deleted on another device or by whoever runs this site. It can't be used here again, even from a backup.",
    stillHere:
      "Any letters, note and album on this device may be the last copy. You can save them to a file.",
    save: "Save its data",
    remove: "Remove from this device",
  },
  noNara: {
    reasons: {
      unavailable:
        "Can't reach the server. If you had a nara in this browser, it'll be back as soon as the connection is.",
      "not-found":
        "You had a nara in this browser, but its backup couldn't be found. Try again later, or sign in another way.",
      erased: "Your nara has been deleted.",
      "by-other-device":
        "This device was signed out from another one, so the nara and its data have been removed from it.",
    },
    newHere: "New here? A nara is a little creature that lives in your browser.",
    startAnew: "Start with a new nara",
  },
  otherDevice: {
    title: "Your nara is open on another device",
    explanation: (name: ShownName) => `${name} can only be awake on one device at a time.`,
    linkedTitle: "Device added",
    linked: (name: ShownName) =>
      `${name} is now signed in on your other device too. It's awake on one device at a time: the one you opened last.`,
    unsent: {
      changes:
        "Your latest changes are only on this device so far. Keep this page open, and they'll be sent as soon as it's connected.",
      mail: "Your latest letters haven't been sent yet. Keep this page open, and they'll be sent as soon as it's connected.",
      quota: "Your latest changes are only on this device, because your online backup is full.",
    },
    syncOff:
      "Sync is off, so each letter reaches only one device. Your changes and unsent postcards stay on this one.",
    useHere: "Use here",
  },
  otherTab: {
    title: (name: ShownName) => `${name} is open in another tab`,
    explanation: "Close the other tab to continue here.",
  },
};
