/** Texts for the panel about the selected nara. */

import type { CheckpointStatsView } from "../../../app/view/view.ts";
import { common, dates } from "../common.ts";

const events = (count: number): string =>
  count === 1 ? "1 event" : `${common.count(count)} events`;

export const life = {
  deselect: "Show all naras",
  status: "Status",
  noEvidence: "Your nara remembers nothing about when this nara was online.",
  unsigned: "Unsigned event, author not proven",
  reportedBy: <Part>(name: Part) => ["reported by ", name],
  byDay: "Uptime by day",
  timeline: {
    span: "Time range",
    spans: { hour: "Hour", day: "Day", week: "Week", all: "All" },
    ago: (ms: number) => `${common.duration(ms)} ago`,
    now: "now",
    states: {
      online: "online",
      presumed: "presumed online",
      offline: "offline",
      summarised: "covered by a checkpoint",
      unknown: "unknown",
    },
    list: "Timeline, newest first",
    milestones: {
      firstSeen: "First seen",
      restart: "Restarted",
      arrival: "Seen online",
      departure: "Went offline",
      checkpoint: "Checkpoint",
    },
    basis: (count: number) => (count === 0 ? "no event" : events(count)),
    signatures: (count: number) => (count === 1 ? "1 signature" : `${count} signatures`),
    noEvents:
      "Your nara holds no event for this. It knows it from a summary, or from a long silence.",
    showAll: (count: number) => `Show all ${count}`,
    showFewer: "Show fewer",
  },
  beliefs: {
    title: "What your nara believes",
    moment: "As of",
    moments: {
      now: "now",
      hour: "an hour ago",
      sixHours: "6 hours ago",
      day: "a day ago",
      week: "a week ago",
    },
    summary: {
      own: (time: string, value: string) => `Your nara's summary up to ${time}: ${value}.`,
      bootstrapPeers: (time: string, value: string) =>
        `Residents' summary up to ${time}: ${value}.`,
      reports: (time: string, value: string) => `Peer reports up to ${time}: ${value}.`,
    },
    since: (value: string) => `Including later events: ${value}.`,
    inSummary: "in the summary",
    noReasons: "No related events.",
    unlisted: (count: number) => `${events(count)} not shown.`,
    names: {
      online: "Online status",
      "start-time": "First seen",
      restarts: "Restarts",
      "last-restart": "Last restart",
      uptime: "Uptime",
      clout: "Clout",
    },
    unknown: "unknown",
    never: "never",
    online: "online",
    statuses: {
      ONLINE: "online",
      OFFLINE: "offline",
      MISSING: "missing",
      UNKNOWN: "was online",
      NOT_SEEN: "not seen yet",
    },
    notOnline: "offline",
  },
  checkpoints: {
    title: "Checkpoints",
    introduction:
      "A checkpoint records a nara's restarts and uptime, signed by at least five others.",
    /**
     * Formats a checkpoint's statistics: "7 restarts, 21 days of uptime, first seen on 4 March 2026".
     */
    stats: ({ restarts, uptimeS, firstSeenAtMs }: CheckpointStatsView) =>
      [
        restarts === 1 ? "1 restart" : `${common.count(restarts)} restarts`,
        uptimeS === 0 ? "uptime unknown" : `${common.duration(uptimeS * 1000)} of uptime`,
        firstSeenAtMs === 0
          ? "first-seen date unknown"
          : `first seen on ${dates.date(firstSeenAtMs)}`,
      ].join(", "),
    ownVoteFor: (ago: string, round: number, stats: string) =>
      `${ago}, round ${round}: your nara agreed: ${stats}`,
    ownVoteAgainst: (ago: string, round: number, stats: string) =>
      `${ago}, round ${round}: your nara disagreed: ${stats}`,
    noCheckpoints: "No checkpoints yet.",
    chainList: "Checkpoints, newest first",
    signedBy: (count: number) => `Verified signatures from trusted peers: ${common.count(count)}`,
    isFirst: "First checkpoint",
    previousUnknown: "Previous checkpoint unknown",
    previous: (atMs: number) => `Previous checkpoint: ${dates.dateAndTime(atMs)}`,
    signerList: "Signers",
    unknownSigner: "Unknown nara",
    signerIsSubject: "the nara itself",
    signerVerified: "verified",
  },
  facts: {
    character: "Personality",
    traits: {
      agreeableness: "Agreeableness",
      sociability: "Sociability",
      chill: "Chill",
      chattiness: "Chattiness",
    },
    keys: "Identity",
    publicKey: "Public key",
    id: "ID",
    version: "Version",
    keyConflicts: "Key conflicts",
    name: "Protocol name",
    memoryMode: "Memory",
    barrio: "Barrio",
    unknown: "unknown",
  },
  /** What each emoji in a flair means (docs/reference/protocol/identity.md §4). */
  flair: {
    title: "Badges",
    marks: {
      "🧑‍🚀": "named after its machine",
      "🍓": "lives on a Raspberry Pi",
      "❄️": "lives on NixOS",
      "🐳": "lives in a container cluster",
      "🪟": "lives in a browser",
      "📱": "lives on a phone or tablet",
      "🧓": "the oldest one here",
      "👑": "thinks it's the oldest in its barrio",
      "🐤": "the youngest one here",
      "🐦": "thinks it's the youngest in its barrio",
      "🔁": "has the most restarts",
      "🤔": "doesn't know its age yet",
      "💬": "feeling chatty",
      "📈": "its machine is busy",
      "🆒": "its machine is idle",
      "👶": "awake for less than six hours",
      "📡": "woke up less than two minutes ago",
      "🌙": "in quiet hours",
      "👤": "its soul is bonded to another name",
    },
    gemstone: "its soul is bonded to its name",
    liking: "favourite things",
  },
};
