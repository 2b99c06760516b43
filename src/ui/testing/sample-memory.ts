/** Fake handlers for the commands that inspect the ledger, for the development gallery. */

import type { MemorySeries, MemoryStats } from "../../app/services/memory/memory.ts";
import { matchesFilter, type RecalledEvent } from "../../app/services/recall/event-filter.ts";
import type { UptimeEvidence } from "../../app/services/recall/uptime-evidence.ts";
import type {
  Belief,
  BeliefView,
  EventQuery,
  EventView,
  ReasonView,
  RecalledPage,
  TimelineEntry,
} from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { ok, type Result } from "../../nara/base/result.ts";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";

export type FakeCommands = {
  readonly [Name in CommandName]?: (
    ...args: CommandInputs[Name]
  ) => Result<CommandResults[Name], Failure>;
};

const newestAtMs = 1_795_000_000_000;

export const memoryHandlers = (view: NaraView) =>
  ({
    recallEvents: (query) => ok(samplePage(query, view)),
    explainEvent: (id) => {
      const entry = view.timeline.find((candidate) => candidate.id === id);
      return ok(entry === undefined ? null : sampleEvent(entry));
    },
    explainBeliefs: (name) => ok(sampleBeliefs(name)),
    describeMemory: () => ok(sampleStats(view.memory.held, Date.now())),
    describeUptime: (name) => ok(sampleUptime(name, Date.now())),
    exportEvents: () => ok({ dump: new Blob(["{}\n"]), events: 1 }),
    importEvents: () =>
      ok({
        lines: 1210,
        events: 1207,
        bad: { malformed: 3 },
        firstBad: [{ line: 17, reason: "malformed" }],
        stored: 1090,
        dropped: { duplicate: 96, invalid_signature: 21 },
      }),
  }) satisfies FakeCommands;

const sampleEvent = (entry: TimelineEntry): EventView => ({
  ...entry,
  isStored: true,
  cloutHalfLifeS: 86_400,
  author: entry.signed ? entry.about : undefined,
  vouchers: entry.signed ? [] : ["velvet-fern-386", "brave-panda-238"],
  arrival: { path: "zine", from: "velvet-fern-386" },
  effects:
    entry.about === undefined
      ? []
      : [
          { about: entry.about, belief: "online", value: 1 },
          { about: entry.about, belief: "restarts", value: undefined },
        ],
  source:
    '{"id":"0f2ab94c1de83b6f5a7c9e2d4b6f8a01","ts":1795000000123456789,"svc":"social","emitter":"velvet-fern-386","sig":"r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=","social":{"type":"tease","reason":"comeback"}}',
});

const samplePage = (query: EventQuery, view: NaraView): RecalledPage => {
  const names = view.neighbours.map((nara) => nara.name);
  const from = Number(query.cursor ?? 0);
  const to = Math.min(from + query.limit, view.memory.held);
  const entries = Array.from({ length: to - from }, (_, offset): RecalledEvent => {
    const at = from + offset;
    const [kind, about, icon, text, detail] = sampleAt(at, names);
    const atMs = newestAtMs - at * 31_000;
    const line = { id: `m${at}`, kind, icon, text, detail, about, actor: about, atMs };
    return { ...line, signed: at % 9 !== 4, isEvent: true, isMine: false, arrival: undefined };
  });
  return {
    entries: entries.filter((entry) => matchesFilter(entry, query)),
    cursor: to < view.memory.held ? String(to) : undefined,
  };
};

const sampleAt = (at: number, names: readonly string[]) => {
  const actor = names[at % names.length] ?? "nobody";
  const target = names[(at * 7 + 3) % names.length] ?? "nobody";
  const kinds = [
    ["social", "😈", `${actor} teases ${target}`, "back again? we kept your chair warm"],
    ["ping", "🏓", `${actor} pinged ${target}`, "23.4 ms, a stone's throw"],
    ["observation", "🔄", `${actor} woke up again`, "for the 4th time"],
    ["hey-there", "👋", `${actor} says hey there`, "one more chair"],
    ["seen", "👀", `${actor} came across ${target}`, "between the lines of a zine"],
    ["chau", "👋", `${actor} says chau`, "see you later"],
    ["checkpoint", "📸", `5 naras agreed on ${actor}'s uptime`, "7 restarts, 12 h awake"],
  ] as const;
  const [kind, icon, text, detail] = kinds[(at * 5 + (at >> 3)) % kinds.length] ?? kinds[0];
  return [kind, actor, icon, text, detail] as const;
};

const sampleBeliefs = (name: string): readonly BeliefView[] => {
  const sampleBelief = (belief: Belief, values: readonly (number | undefined)[]): BeliefView => ({
    belief,
    value: values[0] ?? 0,
    summary:
      belief === "clout"
        ? undefined
        : { source: "bootstrapPeers", value: values.at(-2) ?? 0, untilMs: 1_800_000_000_000 },
    online: belief === "online" ? "ONLINE" : undefined,
    total: values.length,
    reasons: values.map(
      (value, at): ReasonView => ({
        id: `${belief}${at}`,
        kind: "observation",
        icon: "🔄",
        text: `${name} woke up again`,
        detail: "for the 4th time",
        about: "velvet-otter-204",
        atMs: newestAtMs - at * 3_600_000,
        signed: at !== 2,
        isEvent: true,
        isMine: false,
        value,
      }),
    ),
  });
  const startS = newestAtMs / 1000 - 400_000;
  return [
    sampleBelief("online", [1, 0, undefined]),
    sampleBelief("start-time", [startS, undefined]),
    sampleBelief("restarts", [4, 3, undefined]),
    sampleBelief("last-restart", [startS + 100_000, undefined]),
    sampleBelief("uptime", [93_000, undefined]),
    sampleBelief("clout", []),
  ];
};

const hourMs = 3_600_000;

const sampleStats = (held: number, atMs: number): MemoryStats => {
  const series = (
    kind: MemorySeries["kind"],
    fate: MemorySeries["fate"],
    share: number,
    [from, to]: readonly [hoursAgo: number, hoursAgo: number],
  ): MemorySeries => ({
    kind,
    fate,
    buckets: [
      { fromMs: atMs - from * hourMs, toMs: atMs - to * hourMs, count: Math.ceil(held * share) },
    ],
  });
  return {
    atMs,
    isPartial: false,
    series: [
      series("checkpoint", "remembered", 0.001, [40, 0]),
      series("hey-there", "remembered", 0.049, [24, 0]),
      series("observation", "remembered", 0.3, [12, 0]),
      series("observation", "compaction", 0.1, [40, 8]),
      series("social", "remembered", 0.6, [4, 0]),
      series("social", "capacity", 0.5, [24, 4]),
      series("ping", "remembered", 0.05, [0.3, 0]),
      series("ping", "ping_retention", 0.4, [12, 0.3]),
    ],
  };
};

const sampleUptime = (name: string, nowMs: number): UptimeEvidence => {
  const ago = (hours: number): number => (Math.floor(nowMs / hourMs) - hours) * hourMs;
  const change = (kind: "hey-there" | "chau", hours: number): TimelineEntry => ({
    id: `${kind}${hours}`,
    kind,
    atMs: ago(hours),
    icon: "👋",
    text: `${name} says ${kind}`,
    detail: "",
    about: name,
    actor: name,
    signed: true,
    isEvent: true,
    isMine: false,
  });
  return {
    nowMs,
    watchedUntilMs: nowMs,
    timeoutMs: 330_000,
    presumedMs: 0,
    life: {
      online: "ONLINE",
      startMs: ago(100),
      restarts: 3,
      lastRestartMs: ago(20),
      uptimeMs: 70 * hourMs,
      lastSeenMs: nowMs,
    },
    changes: [80, 62, 55, 30, 20].map((hours, at) => change(at % 2 ? "chau" : "hey-there", hours)),
    activeAtMs: Array.from({ length: 200 }, (_, at) => nowMs - at * 250_000),
  };
};
