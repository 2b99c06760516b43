/** What a nara and its host say. The worker, the server and the library contain only this file. */
import type { Hand } from "../../nara/base/hands.ts";

/** The name of each kind of event for people. Only the page uses them, so they are not in the worker. */
export const kindNames = {
  chau: "Goodbyes",
  checkpoint: "Checkpoints",
  "hey-there": "Arrivals",
  observation: "Who is awake",
  ping: "Distances",
  seen: "Sightings",
  social: "Teases, waves and post",
};

/** What the events say. Each kind of event chooses its text in `describe`. */
export const events = {
  /** What a nara itself says with these events. */
  said: { "hey-there": "hey there", chau: "chau" },
  heyThere: (name: string) => ({ text: `${name} says hey there`, detail: "one more chair" }),
  chau: (name: string) => ({
    text: `${name} says chau`,
    detail: "see you later",
  }),
  checkpoint: (name: string, voters: number, restarts: bigint, hours: bigint) => ({
    text: `${voters} naras agreed how long ${name} has been awake`,
    detail: `${restarts} restarts, ${hours || "under 1"} h awake`,
  }),
  restart: (name: string, count: bigint) => ({
    text: `${name} woke up again`,
    detail: count > 1n ? `for the ${ordinal(count)} time` : "a first time for everything",
  }),
  backfill: (name: string) => ({ text: `somebody remembers ${name}`, detail: "from earlier" }),
  firstSeen: (name: string) => ({
    text: `${name} is new around here`,
    detail: "never seen before",
  }),
  state: {
    ONLINE: (name: string) => ({ text: `${name} is here`, detail: "the lamp is lit again" }),
    OFFLINE: (name: string) => ({ text: `${name} is away`, detail: "the shutters are closed" }),
    MISSING: (name: string) => ({ text: `${name} is missing`, detail: "nobody has heard a step" }),
  },
  stillHere: (name: string) => ({ text: `${name} is still here`, detail: "a light in the window" }),
  /** @param distance from 0 for the nearest to 4 */
  ping: (actor: string, target: string, ms: string, distance: number) => ({
    text: `${actor} measured the distance to ${target}`,
    detail: `${ms} ms, ${distances[distance]}`,
  }),
  seen: (actor: string, target: string, via: string) => ({
    text: `${actor} came across ${target}`,
    detail: channels.get(via) ?? `by way of ${via}`,
  }),
  /** By the action of a social event. */
  social: {
    tease: (actor: string, target: string) => `${actor} teases ${target}`,
    wave: (actor: string, target: string) => `${actor} waves at ${target}`,
    stamp: (actor: string, target: string) => `${actor} answers the postcard of ${target}`,
    online: (_: string, target: string) => `${target} is here`,
    offline: (_: string, target: string) => `${target} has left`,
    "journey-pass": (actor: string, target: string) => `${actor} passed on a postcard of ${target}`,
    "journey-complete": (_: string, target: string) => `a postcard of ${target} has returned`,
    "journey-timeout": (_: string, target: string) => `a postcard of ${target} was not seen again`,
    "stash-stored": (actor: string, target: string) => `${actor} keeps a note of ${target}`,
    other: (actor: string, target: string) => `${actor} talks about ${target}`,
  },
  noticed: (actor: string) => `${actor} noticed it`,
};

const distances = [
  "close enough to share a coat",
  "a stone's throw",
  "the next village over",
  "beyond the hills",
  "somewhere across the sea",
];

const channels: ReadonlyMap<string, string> = new Map([
  ["zine", "between the lines of a zine"],
  ["mesh", "in person"],
  ["ping", "by its echo"],
  ["sync", "in somebody's memories"],
]);

function ordinal(count: bigint): string {
  const lastTwo = count % 100n;
  if (lastTwo >= 11n && lastTwo <= 13n) return `${count}th`;
  return `${count}${{ 1: "st", 2: "nd", 3: "rd" }[Number(count % 10n)] ?? "th"}`;
}

type Four = readonly [string, string, string, string];

/** By the reason of a tease. `{}` stands for the name of the teased nara. */
export const quips = {
  "high-restarts": [
    "{} turns itself off and on again like a lighthouse",
    "{} has woken up more often than the neighbourhood rooster",
    "another nap, {}? your pillow must know you by name",
    "they say {} keeps a calendar of its own reboots",
  ],
  "nice-number": [
    "that is a number worth lighting a candle for",
    "{} counted all the way there without losing a finger",
    "somebody bake a cake, {} reached a round one",
    "even the moon looked twice at that number of yours, {}",
  ],
  comeback: [
    "look who found the way home: {}",
    "{} returns, with dust on the boots and no explanation",
    "we had almost given your chair away, {}",
    "put the kettle on, {} is back from the fog",
  ],
  "trend-abandon": [
    "{} left the parade just as the drums got good",
    "so {} is too cool for that by now",
    "{} changed coats before the season did",
    "the fashion will miss you, {}, for a minute or two",
  ],
  newcomer: [
    "welcome, {}! you are standing on my flowers",
    "{} is so new that the label is still on",
    "careful, {} is still warm from the oven",
    "who ordered one {}?",
  ],
  random: [
    "i found your marbles. i am keeping them",
    "you still blush",
    "a small pebble, thrown with affection",
    "the snail beat you. it was asleep",
  ],
} satisfies Readonly<Record<string, Four>>;

/** @param founder "" if this nara has started the style */
const styleOf = (founder: string): string => (founder ? `${founder}'s style` : "your own style");

/** Lines of the timeline that are not events. */
export const timeline = {
  plazaOpen: { text: "you step onto the plaza", detail: "" },
  plazaLost: { text: "the plaza is out of reach", detail: "" },
  met: (name: string) => ({ text: `you see ${name}`, detail: "" }),
  howdySent: (name: string) => ({ text: `you say howdy to ${name}`, detail: "" }),
  howdy: (name: string, friends: number) => ({
    text: `${name} says howdy`,
    detail: ["and waves", "and tells of a friend"][friends] ?? `and tells of ${friends} friends`,
  }),
  keyConflict: (name: string) => ({
    text: `somebody else calls itself ${name}`,
    detail: "it has a different key, so your nara ignores it",
  }),
  trend: {
    join: (founder: string) => ({
      text: `you copy ${styleOf(founder)}`,
      detail: "others wear it",
    }),
    start: () => ({ text: "you start a style of your own", detail: "somebody has to begin" }),
    leave: (founder: string) => ({
      text: `you give up ${styleOf(founder)}`,
      detail: "it was fun",
    }),
  },
  /** @param theirs undefined if it was not shown */
  game: (name: string, mine: Hand, theirs: Hand | undefined, outcome: keyof typeof ends) => ({
    text: `your nara and ${name} played rock-paper-scissors`,
    detail: `${mine} against ${theirs ?? "nothing"}: ${ends[outcome]}`,
  }),
};

const ends = { won: "a win", lost: "a loss", drawn: "a draw", forfeited: "it gave up" };

/** Why a nara does not do what its owner wants. */
export const refusals = {
  readOnly: "Your nara only listens. You can change this in Me › Under the hood › Connection.",
  notConnected: "Your nara is not connected. Try again in a minute.",
  saidSame: "Your nara has just said the same. Try again later.",
  notSent: "Your nara could not send it. Try again later.",
  cannotReach: (name: string) => `Your nara cannot reach ${name}. Try again in a minute.`,
  notMet: (name: string) => `Your nara has not met ${name} yet. Try again when it is online.`,
  teasesItself: "Your nara cannot tease itself. Choose a neighbour.",
  justTeased: (name: string, minutes: number) =>
    `Your nara has teased ${name}. Try again in ${minutes} min.`,
  tooManyTeases: "Your nara has teased too often. Try again in a minute.",
  tooManyWaves: "Your nara has sent too many greetings. Try again in a minute.",
  nobodyKeepsNote: "Your note is not safe yet. Leave this page open until friends keep it.",

  emptyPostcard: "The postcard is empty. Write a message first.",
  longPostcard: (most: number, over: number) =>
    `A postcard holds ${most} characters. Shorten your message by ${over}.`,
  noWayHome: "The postcard could not return to your nara now. Try again in a minute.",
  noCarrier: "No neighbour can carry a postcard now. Try again in a minute.",
  notTaken: (name: string) => `${name} did not take the postcard. Try again in a minute.`,
  forgottenPostcard: "Your nara has forgotten this postcard. Choose another one.",

  unknownPlayer: (name: string) => `Wait until your nara has met ${name}.`,
  stillPlaying: (name: string) => `Finish your present game with ${name} first.`,
  tooManyGames: "Too many games. Wait for a minute.",
  silentPlayer: (name: string) => `${name} does not answer. Play with another neighbour.`,
  unreachablePlayer: (name: string) => `${name} cannot be reached. Try again in a minute.`,
  unwillingPlayer: (name: string) => `${name} does not want to play now. Try again later.`,
  stopped: "Your nara has stopped. Load the page again.",

  stillVoting: "There is a vote about your nara already. Wait for its result.",
  justStarted: "Your nara has just started. Try again in a few minutes.",
  notReportedYet:
    "Your nara does not know yet when its neighbours first saw it. Try again in a few minutes.",
  wasDisconnected: "Your nara was disconnected. Try again in a few minutes.",
  hasCheckpoint: "Your nara has a new checkpoint already. Try again in ten minutes.",
  tooFewOnline: (needed: number, online: number) =>
    `A vote needs ${needed} neighbours, but ${online} are online. Try again later.`,
  // These follow "There is no new checkpoint:".
  voteCutOff: "the connection to the plaza was lost during the vote",
  noVotes: "no trusted neighbour voted. Perhaps the neighbours do not know your nara yet",
  tooFewVotes: (votes: number, needed: number) =>
    `only ${votes} neighbours voted, but ${needed} are needed`,
  noAgreement: (votes: number, needed: number) =>
    `fewer than ${needed} of ${votes} votes were valid and the same, twice`,
  invalidResult: "the agreed result is not valid",
};

/** Why a nara does not do something with a friend. */
export const friends = {
  noFriend: "This nara is not your friend. Invite it first.",
  tooManyFriends: (most: number) =>
    `You have ${most} friends, and there is no room for more. Remove one first.`,
  tooManyInvitations: (most: number) => `You have ${most} open invitations. Withdraw one first.`,
  tooManyMuted: (most: number) => `You have muted ${most} naras. Unmute one first.`,
  tooManyRequests: (name: string) =>
    `${name} has too many friend requests waiting. Try again later, or send an invitation link.`,
  unknownInvitation:
    "This invitation has expired or was withdrawn, or the link is incomplete. Ask your friend for a new one.",
  noPerson: (name: string) =>
    `${name} lives on a server, and cannot be asked. If it has a person, send an invitation.`,
  damagedInvitation: "This invitation is incomplete. Ask your friend to send the whole link again.",
  ownInvitation: "This is your own invitation. Send it to a friend.",
  falseInvitation: (name: string) =>
    `This invitation is not from the ${name} who lives here. Ask for a new one.`,
  unknownInviter: (name: string) =>
    `There's no ${name} here. Ask your friend to open their nara, then try again.`,
  expiredInvitation: "This invitation has expired. Ask your friend for a new one.",
  withdrawnInvitation: "This invitation was withdrawn. Ask your friend for a new one.",
  emptyLetter: "The letter is empty. Write something first.",
  longLetter: (most: number, over: number) =>
    `A letter holds ${most} characters. Shorten yours by ${over}.`,
  stillOnItsWay: "The last one is still on its way. Try again when it has arrived.",
  theirTurn: "It is your friend's turn. Wait for the answer.",
  serverFull: "The server has no space for new friends right now. Try again tomorrow.",
};

export const userData = {
  readFailed:
    "Your data can't be read on this device right now. Nothing was deleted. Reload the page.",
  writeFailed:
    "This couldn't be saved on your device. Check that it has free space, and try again.",
  notStored: "Sync is off and this device has no storage, so your changes aren't saved anywhere.",
  tooLarge: "This is too large to save. Make it shorter.",
  quota:
    "Your backup on the server is full, so recent changes are only on this device. Save a backup file.",
  damagedBackup: "This backup is damaged. Try another one.",
  foreignBackup: "This backup belongs to a different nara. Try another one.",
};

/** Why the host of a nara does not carry out a command of a page. */
export const host = {
  error: "An error occurred. The browser's console has the details. Please try again.",
  invalidInput: "This is not valid, or too large. Change it and try again.",
  starting: "Your nara is starting. Please wait.",
  noNara: "There is no nara yet. Import a soul or create a new nara first.",
  useOtherTab: (name: string) => `${name} runs in another tab. Use that tab, or close it.`,
  closeOtherTab: (name: string) => `${name} runs in another tab. Close that tab first.`,
  onOtherDevice: (name: string) => `${name} is open on another device. Choose “Use here” first.`,
  storedMeanwhile: "Another tab has stored a soul in the meantime, so nothing was changed here.",

  emptySoul: "This is not a soul, because it is empty.",
  soulLength: (length: number) =>
    `This is not a soul. It has ${length} characters, but a soul has about 55.`,
  soulCharacter: (character: string) =>
    `This is not a soul. A soul cannot contain “${character}” (base58).`,
  badName: (name: string) =>
    `“${name}” cannot be a name. Use 1 to 63 small letters, digits and hyphens, and do not begin with a hyphen.`,
  genericName: (name: string) => `“${name}” is a name that many machines have. Choose another one.`,
  takenName: (name: string) => `One of your neighbours is called ${name}. Choose another name.`,
  hiddenName: (name: string) =>
    `Readers of websites only see generated names, so nobody would see ${name}.`,
  tooLate: "It is too late. The old nara was deleted. Import its soul if you saved it.",
  tooManyReplaced: (most: number) =>
    `This browser keeps ${most} replaced naras already, each for a day. Bring one of them back, or try again later.`,
  signOutOffline:
    "Signing out needs a connection, or your nara could come back by itself. Try again when you are online, or clear this site's data and cookies in your browser.",
  signOutFailed:
    "Your nara could not be removed from this device. Clear this site's data in your browser.",
  badWrappedSoul: "The server sent a nara that cannot be read. Reload the page and try again.",

  cannotRead: "The storage of this browser cannot be read. Load the page again.",
  notASoul: "The stored value is not a soul with a name.",
  importStopped: "The import stopped before the end of the file. Please try again.",
  outboxFull: (most: number) =>
    `${most} postcards have not come back yet. Wait for them, or delete one.`,

  badAddress: "This is not the address of a plaza. Enter one like wss://plaza.example:9001/mqtt.",
  hashInAddress: (address: string) =>
    `The address "${address}" must not contain "#". Remove that part.`,
  insecureAddress: (address: string) =>
    `This page uses https, so the address "${address}" must begin with wss://.`,
};

/** Why a nara is not connected to the plaza or to the mesh. Only the inspector and logs show these. */
export const unreachable = {
  offPlaza: "you chose not to use the plaza",
  /** @param code CONNACK return code of MQTT 3.1.1 (§3.2.2.3) */
  refused: (code: number): string =>
    connackReasons[code] ?? `the plaza refused the connection (code ${code})`,
  noBroker: (untranslatedDetail: string): string =>
    untranslatedDetail === "" ? connackReasons[3] : `${connackReasons[3]}: ${untranslatedDetail}`,
  nobodyAnswers: (address: string) => `nobody answers at ${address}`,
  timeout: (address: string) => `no answer in time from ${address}`,
  silentPlaza: "the plaza stopped answering",
  goingAway: "the plaza's server is going away",
  restarting: (untranslatedDetail: string) =>
    untranslatedDetail || "the plaza's server is restarting",
  closedByPlaza: (untranslatedDetail: string) => untranslatedDetail,
  lost: (untranslatedDetail: string) =>
    `the connection to the plaza was lost${untranslatedDetail && ` (${untranslatedDetail})`}`,
  noMesh: (untranslatedDetail: string) => untranslatedDetail,
};

const connackReasons = [
  undefined,
  "the plaza does not speak MQTT 3.1.1",
  "the plaza does not accept this name",
  "the server cannot reach its broker",
  "wrong user or password",
  "the plaza does not let us in: user or password missing or wrong",
] as const;
