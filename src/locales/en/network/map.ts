/** Texts for the map, its table and its actions. */

import type { ZineCounts } from "../../../app/view/view.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { common } from "../common.ts";
import { checkpointDefinition, checkpointStats, counted, statuses } from "./phrases.ts";

export const map = {
  title: "Map",
  modes: { map: "Map", table: "Table" },
  plaza: {
    open: "plaza",
    connecting: "plaza · connecting",
    waiting: "plaza · waiting",
    offline: "plaza · offline",
  },
  mesh: (peers: number) => `mesh · ${counted(peers, "peer")}`,
  noMesh: "no mesh",
  principle: {
    general: "There is no central history: naras know only what they tell each other.",
    zines: ({ sent, received }: ZineCounts) =>
      `Naras swap bundles of events, called zines. This one has sent ${common.count(sent)} and received ${common.count(received)}.`,
  },
  naras: "Naras on the map",
  you: "you",
  milliseconds: (ms: number) => `${Number(ms.toFixed(ms < 10 ? 1 : 0))} ms`,
  notMeasured: "not measured",
  statuses,
  legend: {
    traffic: "ripple: plaza broadcast · comet: direct mesh message",
    select: "Select a nara for details.",
    toScale: "rings: round-trip time from the centre (≈ estimated)",
    notToScale: "spread out to fit, not to scale",
    noDistances: "no latency measured, so positions are arbitrary",
    dashed: "dashed: not measured",
    alone: "No neighbours yet.",
    omitted: (count: number) => `${common.count(count)} more in the table`,
  },
  /** By the kind of a message, or its first word. Other kinds keep their protocol name. */
  messages: {
    "hey-there": "hey there",
    newspaper: "status",
    social: "social event",
    observation: "observation",
    zine: "zine",
    sync: "sync",
    ledger: "sync",
    postcard: "postcard",
    journey: "postcard is home",
    stash: "stash (encrypted note)",
    chau: "chau (goodbye)",
    "checkpoint:propose": "proposal",
    "checkpoint:vote": "vote",
    coordinates: "coordinates",
    peer: "peer lookup",
    acquaintances: "known naras",
    clout: "opinion poll",
    unknown: "message",
  },
  withEvents: (message: string, count: number) => `${message} · ${counted(count, "event")}`,
  remarks: {
    tease: (name: ShownName) => `teases ${name}`,
    wave: (name: ShownName) => `waves at ${name}`,
  },
  table: {
    title: "Table of neighbours",
    empty: "No neighbours to show.",
    name: "Name",
    status: "Status",
    roundTrip: "Round trip",
    lastMessage: "Last message",
    lastSeen: "Last seen",
    firstSeen: "First seen",
    restarts: "Restarts",
    buzz: "Buzz (activity)",
    barrio: "Barrio (neighbourhood)",
    unknown: "unknown",
    sent: (message: string) => `sent: ${message}`,
    received: (message: string) => `received: ${message}`,
  },
  invitation: "Try it, and watch the messages travel.",
  starting: "Sending…",
  details: "Details",
  postcard: {
    start: "Send a postcard",
    explanation: "A postcard travels from nara to nara and back home. Each one signs it.",
    message: "Hello from the map!",
    underWay: "Your postcard is on its way. Its route appears when it's home.",
    unconfirmed: "No neighbour has confirmed your postcard yet.",
    lost: "Your postcard hasn't come back, and may be lost.",
    home: (stamps: number) =>
      `Your postcard came home with ${counted(stamps, "stamp")}, the last one yours.`,
    carrier: "carried it",
    stop: (number: number) => `stop ${number}`,
  },
  checkpoint: {
    start: "Propose a checkpoint",
    explanation: checkpointDefinition,
    stats: checkpointStats,
    proposed: (stats: string) => `Your nara proposed: ${stats}.`,
    firstRound: (votes: number, expected: number) => `Votes: ${votes} of ${expected}.`,
    secondRound: (votes: number, expected: number) =>
      `Round 2, on the average of round 1. Votes: ${votes} of ${expected}.`,
    agreed: (count: number) =>
      `Checkpoint recorded: ${counted(count, "nara")} agreed on your nara's uptime, counting itself.`,
    agreedOtherwise: (count: number) =>
      `Checkpoint recorded: ${counted(count, "nara")} agreed on their own figures for your nara.`,
    failed: (reason: string) => `Checkpoint failed: ${reason}.`,
    verdicts: { agrees: "agrees", disagrees: "disagrees", notCounted: "not counted" },
  },
  stash: {
    start: "Check the stash",
    explanation:
      "The stash is your private note, encrypted and held by three neighbours, its confidants.",
    held: (count: number, wanted: number) =>
      `${count} of ${wanted} confidants ${count === 1 ? "holds" : "hold"} your stash, an encrypted copy of your note.`,
    unconfirmed: "Waiting for a neighbour to confirm a copy…",
    confidant: "confidant",
  },
};
