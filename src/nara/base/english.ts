/**
 * The words of the protocol: descriptions of events and quips. A host may replace
 * them with a translation (docs/how-to/translating.md).
 */

/** Descriptions of events. Each event kind selects its text in its `describe` function. */
export const events = {
  /** The words that a nara speaks when it sends these events. */
  said: { "hey-there": "hey there", chau: "chau" },
  heyThere: (name: string) => ({ text: `${name} says hey there`, detail: "one more chair" }),
  chau: (name: string) => ({
    text: `${name} says chau`,
    detail: "see you later",
  }),
  checkpoint: (name: string, voters: number, restarts: bigint, hours: bigint) => ({
    text: `${voters} naras agreed on ${name}'s uptime`,
    detail: `${restarts} ${restarts === 1n ? "restart" : "restarts"}, ${hours || "under 1"} h awake`,
  }),
  restart: (name: string, count: bigint) => ({
    text: `${name} woke up again`,
    detail: count > 1n ? `for the ${ordinal(count)} time` : "there's a first time for everything",
  }),
  backfill: (name: string) => ({ text: `someone remembers ${name}`, detail: "from way back" }),
  firstSeen: (name: string) => ({
    text: `${name} is new around here`,
    detail: "a fresh face",
  }),
  state: {
    ONLINE: (name: string) => ({ text: `${name} is here`, detail: "the lamp is lit again" }),
    OFFLINE: (name: string) => ({ text: `${name} is away`, detail: "the shutters are closed" }),
    MISSING: (name: string) => ({ text: `${name} has gone quiet`, detail: "not a peep" }),
  },
  stillHere: (name: string) => ({ text: `${name} is still here`, detail: "a light in the window" }),
  /** Describes a ping. `distance` is a latency class from 0 (nearest) to 4 (farthest). */
  ping: (actor: string, target: string, ms: string, distance: number) => ({
    text: `${actor} pinged ${target}`,
    detail: `${ms} ms, ${distances[distance]}`,
  }),
  seen: (actor: string, target: string, via: string) => ({
    text: `${actor} came across ${target}`,
    detail: channels.get(via) ?? `via ${via}`,
  }),
  /** Descriptions of social events, keyed by action. */
  social: {
    tease: (actor: string, target: string) => `${actor} teases ${target}`,
    wave: (actor: string, target: string) => `${actor} waves at ${target}`,
    stamp: (actor: string, target: string) => `${actor} answers ${target}'s postcard`,
    online: (_: string, target: string) => `${target} is here`,
    offline: (_: string, target: string) => `${target} has left`,
    // These texts name the target as the postcard's destination, not as its author, because the
    // reporting nara may not have verified the author.
    "journey-pass": (actor: string, target: string) =>
      `${actor} passed on a postcard for ${target}`,
    "journey-complete": (_: string, target: string) => `A postcard came home to ${target}`,
    "journey-timeout": (_: string, target: string) => `A postcard for ${target} got lost`,
    "stash-stored": (actor: string, target: string) => `${actor} is looking after ${target}'s note`,
    other: (actor: string, target: string) => `${actor} talks about ${target}`,
  },
  noticed: (actor: string) => `spotted by ${actor}`,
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
  ["sync", "in someone's memories"],
]);

function ordinal(count: bigint): string {
  const lastTwo = count % 100n;
  if (lastTwo >= 11n && lastTwo <= 13n) return `${count}th`;
  return `${count}${{ 1: "st", 2: "nd", 3: "rd" }[Number(count % 10n)] ?? "th"}`;
}

type Four = readonly [string, string, string, string];

/**
 * Jokes for teases, keyed by the reason for the tease. `{}` is a placeholder for the name of the
 * teased nara.
 */
export const quips = {
  "high-restarts": [
    "{} turns itself off and on again like a lighthouse",
    "{} has woken up more often than the neighbourhood rooster",
    "another nap, {}? your pillow must know you by name",
    "they say {} keeps a calendar of its own reboots",
  ],
  "nice-number": [
    "that's a number worth lighting a candle for",
    "{} counted all the way there without losing a finger",
    "someone bake a cake, {} hit a round number",
    "even the moon looked twice at that number of yours, {}",
  ],
  comeback: [
    "look who found their way home: {}",
    "{} returns, with muddy boots and no explanation",
    "we nearly gave your chair away, {}",
    "put the kettle on, {} is back from the fog",
  ],
  "trend-abandon": [
    "{} left the parade just as the drums got good",
    "so {} is too cool for that now",
    "{} changed coats before the season did",
    "the fashion will miss you, {}, for a minute or two",
  ],
  random: [
    "i found your marbles. i'm keeping them",
    "you still blush",
    "a small pebble, thrown with affection",
    "the snail beat you. it was asleep",
  ],
} satisfies Readonly<Record<string, Four>>;

/** Names a trend after its founder. `founder` is undefined if the user's nara started the trend. */
const styleOf = (founder: string | undefined): string =>
  founder ? `${founder}'s style` : "your own style";

/** Timeline entries that do not correspond to an event in the ledger. */
export const timeline = {
  plazaOpen: { text: "you step onto the plaza", detail: "" },
  noteRecovered: { text: "your note is back", detail: "a neighbour looked after it" },
  plazaLost: { text: "the plaza is out of reach", detail: "" },
  met: (name: string) => ({ text: `you see ${name}`, detail: "" }),
  howdySent: (name: string) => ({ text: `you say howdy to ${name}`, detail: "" }),
  howdy: (name: string, friends: number) => ({
    text: `${name} says howdy`,
    detail:
      ["and waves", "and mentions a neighbour"][friends] ?? `and mentions ${friends} neighbours`,
  }),
  keyConflict: (name: string) => ({
    text: `someone else claims to be ${name}`,
    detail: "its key doesn't match, so your nara ignores it",
  }),
  trend: {
    join: (founder: string | undefined) => ({
      text: `you copy ${styleOf(founder)}`,
      detail: "it's all the rage",
    }),
    start: () => ({ text: "you start a style of your own", detail: "someone has to go first" }),
    leave: (founder: string | undefined) => ({
      text: `you give up ${styleOf(founder)}`,
      detail: "fun while it lasted",
    }),
  },
};

/** Rock-paper-scissors with a neighbour. */
export const rockPaperScissors = {
  /** Describes a game. `theirs` is undefined if the opponent never revealed its hand. */
  played: (
    name: string,
    mine: "rock" | "paper" | "scissors",
    theirs: "rock" | "paper" | "scissors" | undefined,
    outcome: keyof typeof ends,
  ) => ({
    text: `your nara and ${name} played rock-paper-scissors`,
    detail: `${mine} against ${theirs ?? "nothing"}: ${ends[outcome]}`,
  }),
};

const ends = { won: "a win", lost: "a loss", drawn: "a draw", forfeited: "it gave up" };
