/** Deterministic sample data for the view of a nara, for tests and the development gallery. */

import { listSeenCards } from "../../app/activity/journeys.ts";
import { createIdleNara } from "../../app/testing/idle-nara.ts";
import type {
  CheckpointsView,
  CheckpointView,
  MemoryView,
  NaraAppearance,
  NeighbourView,
  OnlineState,
  PostcardsView,
} from "../../app/view/view.ts";
import { createAvatarRandom } from "../../shared/creature/silhouette.ts";
import { oklchToHex } from "../../shared/oklch.ts";
import type { PageView, Settings } from "../../worker/protocol.ts";
import { sampleEvent } from "./sample-event.ts";

const adjectives = [
  "mystic",
  "quirky",
  "neon",
  "fuzzy",
  "bouncy",
  "mellow",
  "noisy",
  "brave",
  "dizzy",
  "velvet",
];
const nouns = [
  "waffle",
  "otter",
  "comet",
  "fern",
  "bear",
  "ghost",
  "moss",
  "donut",
  "panda",
  "moon",
];
const charms = ["🍀", "🌸", "🍕", "🍔", "🍦", "🍩", "🧁", "🍭", "🍬", "🍫", "🍿", "🧂"];
const gems = ["💎", "🔮", "🌈", "🧿", "⛵️", "🧊", "🏮", "🐚", "🪙", "🧧", "🪬"];
const barrios = [
  "🍸 martini",
  "🌊 ocean",
  "🌿 basil",
  "🍉 watermelon",
  "🧙 wizard",
  "🍕 pizza",
  "🛸 ufo",
];
const alphabet = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

export const sampleAppearance = (seed: number): NaraAppearance => {
  const draw = createAvatarRandom(seed * 7919 + 11);
  const pick = (words: readonly string[]): string => words[Math.floor(draw() * words.length)] ?? "";
  const [emoji = "", name = ""] = pick(barrios).split(" ");
  const trait = (): number => Math.floor(draw() * 100);
  const personality = { agreeableness: trait(), sociability: trait(), chill: trait() };
  const hue = draw() * 360;
  const c = 0.06 + (0.22 * personality.sociability) / 100;
  const l = 0.52 + (0.18 * personality.chill) / 100;
  const appearance = {
    name: `${pick(adjectives)}-${pick(nouns)}-${String(trait() * 10 + (seed % 10)).padStart(3, "0")}`,
    id: Array.from({ length: 44 }, () => alphabet[Math.floor(draw() * 58)]).join(""),
    aura: {
      primary: oklchToHex({ l, c, h: hue }).toUpperCase(),
      secondary: oklchToHex({ l, c, h: hue + 28 + 120 * Math.floor(draw() * 2) }).toUpperCase(),
    },
    personality,
    flair: `${pick(gems)}${pick(charms)}${pick(charms)}👶`,
    barrio: { name, emoji },
    trend: draw() > 0.7 ? `${pick(adjectives)}-${pick(nouns)}-style` : "",
    buzz: Math.floor(draw() * 120),
    chattiness: 50,
  };
  return { ...appearance, trendEmoji: appearance.trend === "" ? "" : "🌈" };
};

export const sampleNeighbour = (seed: number, nowMs: number): NeighbourView => {
  const states: readonly (OnlineState | undefined)[] = [
    "ONLINE",
    "ONLINE",
    "ONLINE",
    "OFFLINE",
    "MISSING",
    "ONLINE",
    undefined,
  ];
  const isPerson = [2, 3, 5].includes(seed);
  const online = states[seed % states.length];
  return {
    ...sampleAppearance(seed + 1),
    nickname: { 2: "Ben", 3: "Ana" }[seed] ?? "",
    kind: isPerson ? "person" : "resident",
    ...(isPerson && { flair: "💎🪟" }),
    publicKey: "b7mpkEBtaCYqdAUUSPhFjVCiYsR6CDcfAzYBdtpV08U=",
    online,
    lastSeenAtMs: online === undefined ? 0 : nowMs - seed * 47_000,
    firstSeenAtMs: nowMs - 86_400_000 * (seed + 1),
    lastRestartAtMs: nowMs - 7_200_000,
    restarts: seed * 3,
    version: "0.2.0",
    memoryMode: "short",
    greetedMe: seed < 4,
    supports: { games: "supported", friends: "supported" },
    userMayTeaseAtMs: 0,
    isBootstrapPeer: !isPerson,
    keyConflicts: seed === 3 ? 2 : 0,
  };
};

export const sampleSettings: Settings = {
  plazaUrl: "",
  memory: { mode: "auto", maxEvents: 20_000 },
  transport: "auto",
  publicWebApi: false,
};

const sampleMemory = (count: number): MemoryView => ({
  mode: "short",
  capacity: 20_000,
  held: count * 1550,
  hearsay: count * 20,
});

const greetings: readonly string[] = [
  "greetings from the hill! the sunset has three colours tonight.",
  "who of you has my umbrella?",
  "say hello to the sea from me 🌊",
  "small card, big hug.\nlove, me",
  "I was here. then I was there. now I am a postcard, and I have seen more of the village than my own door; tell the ones at the end of the street that I said so.",
  "testing, testing",
];
const stamps = ["🌟", "🎉", "🚀", "💫", "✨", "🌈", "🎊", "💖", "🌸", "🔥"];

const samplePostcards = (
  neighbours: readonly NeighbourView[],
  mine: number,
  nowMs: number,
): PostcardsView => {
  const me = sampleAppearance(mine).name;
  const names = neighbours.map(({ name }) => name);
  if (names.length === 0) return { underWay: [], home: [], carried: 0, carriedCards: [] };
  return {
    underWay: [
      {
        id: "p1",
        message: "is anybody up on the north hill?",
        sentAtMs: nowMs - 42_000,
        takenBy: names[0],
        seenBy: names.slice(0, 2),
        isLost: false,
      },
      {
        id: "p0",
        message: "hello out there",
        sentAtMs: nowMs - 912_000,
        takenBy: names[1],
        seenBy: [],
        isLost: true,
      },
    ],
    home: greetings.map((message, at) => {
      const sentAtMs = nowMs - (at + 1) * 4_000_000;
      const carriers = [...names.slice(at % 3, (at % 3) + 2 + ((at * 3) % 9)), me];
      return {
        id: `h${at}`,
        message,
        sentAtMs,
        homeAtMs: sentAtMs + carriers.length * 1000,
        hops: carriers.map((nara, hop) => ({
          nara,
          stamp: stamps[hop % stamps.length] ?? "",
          atMs: sentAtMs + hop * 1000,
          signature: "r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=",
        })),
      };
    }),
    carried: 7,
    carriedCards: neighbours.slice(0, 3).map(({ name, publicKey: key }, at) => ({
      id: `c${at}`,
      from: { name, key, role: at === 2 ? "forwarder" : "author" },
      signedCard: "",
      message: at === 2 ? "" : (greetings[at + 1] ?? ""),
      ...(at === 2 && { foldedMessage: "who has my umbrella?" }),
      atMs: nowMs - 90_000 - at * 2_000_000,
      answer: at === 1 ? "🌸" : undefined,
      hops: [],
    })),
  };
};

const sampleStatistics = (restarts: number, nowMs: number) => ({
  restarts,
  uptimeS: 1_893_600,
  firstSeenAtMs: nowMs - 86_400_000 * 40,
});

const sampleCheckpoints = (
  neighbours: readonly NeighbourView[],
  nowMs: number,
): CheckpointsView => ({
  ballot: {
    trigger: "user",
    round: 1,
    proposed: sampleStatistics(7, nowMs),
    expected: 9,
    outcome: null,
    endsAtMs: nowMs + 48_000,
    endedAtMs: null,
    votes: neighbours.slice(0, 4).map(({ name }, at) => ({
      name,
      agrees: at !== 2,
      signed: sampleStatistics(at === 2 ? 31 : 7, nowMs),
    })),
  },
  castVotes: neighbours.slice(0, 3).map(({ name }, at) => ({
    subject: name,
    atMs: nowMs - at * 4_000_000,
    round: 1 + (at % 2),
    agreed: at !== 1,
    signed: sampleStatistics(at * 3, nowMs),
  })),
});

/** Returns a chain of three checkpoints, one for each of the last three days. */
export const sampleChain = (names: readonly string[], nowMs: number): readonly CheckpointView[] =>
  [0, 1, 2].map((day) => ({
    id: `${day}`.repeat(32),
    nara: "lumi",
    asOfMs: nowMs - (day + 1) * 86_400_000,
    stats: { ...sampleStatistics(7 - day, nowMs), uptimeS: 1_893_600 - day * 80_000 },
    previousId: day === 2 ? undefined : `${day + 1}`.repeat(32),
    voters: names.slice(0, 8 - day).map((name, at) => ({
      name: at === 5 ? "" : name,
      id: sampleAppearance(at).id,
      isSubject: at === 0,
    })),
  }));

/** The view of a new nara, which supplies the defaults for all parts that have no sample. */
const firstView = createIdleNara().view();

export const sampleView = (count: number, nowMs: number, mine = 5): PageView => {
  const neighbours = Array.from({ length: count }, (_, at) => sampleNeighbour(at, nowMs));
  const events = neighbours
    .slice(0, 100)
    .map(({ name }, at) => sampleEvent(at, name, nowMs - (at + 1) * 21_000));
  const postcards = samplePostcards(neighbours, mine, nowMs);
  return {
    ...structuredClone(firstView),
    knownResidents: [],
    me: {
      ...sampleAppearance(mine),
      gemstone: "🔮",
      publicKey: "r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=",
      bondValid: true,
      bootstrapPeerCount: 7,
      booting: false,
      lastStartAtMs: nowMs - 260_000,
      restarts: 0,
    },
    neighbours,
    activities: [...events, ...listSeenCards(postcards, sampleAppearance(mine).name)].sort(
      (a, b) => a.atMs - b.atMs,
    ),
    plaza: { state: "open", address: "ws://localhost:8080/plaza", sinceMs: nowMs - 255_000 },
    mesh: {
      address: "alice@private-mesh.invalid",
      isAnnounced: false,
      error: undefined,
      isLost: false,
      chosen: "auto",
      mode: "hybrid",
      village: 1,
      missing: [],
      peers: neighbours.length,
      zines: {
        sent: 12,
        received: 9,
        lastSentAtMs: nowMs - 40_000,
        lastReceivedAtMs: nowMs - 25_000,
      },
      recoveryProgress: null,
      lastRecovery: {
        eventCount: 3200,
        sources: neighbours.slice(0, 4).map(({ name }) => name),
      },
    },
    outbox: [],
    ownName: { refusal: undefined, formerName: undefined },
    postcards,
    stash: {
      isSearching: false,
      exists: true,
      savedAtMs: nowMs - 90_000,
      hasEarlier: false,
      confidants: neighbours.slice(0, 3).map(({ name }) => name),
      wanted: 3,
      keeping: { owners: 2, bytes: 4100, capacity: 5 },
    },
    checkpoints: sampleCheckpoints(neighbours, nowMs),
    games: {
      won: 2,
      lost: 1,
      drawn: 1,
    },
    memory: sampleMemory(count),
    drops: [
      {
        reason: "invalid_signature",
        count: 4,
      },
      {
        reason: "future",
        count: 1,
      },
    ],
    clout: {
      points: 11.4,
      countedAtMs: nowMs,
      cause: "postcard",
      isCurrent: true,
    },
  };
};
