/** Fake handlers for the commands that inspect the ledger, for the development gallery. */

import type { MemorySeries, MemoryStats } from "../../app/services/memory/memory.ts";
import { matchesFilter, type RecalledEvent } from "../../app/services/recall/event-filter.ts";
import type { UptimeEvidence } from "../../app/services/recall/uptime-evidence.ts";
import type {
  Belief,
  BeliefView,
  EventQuery,
  EventView,
  RecalledPage,
} from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { ok, type Result } from "../../nara/base/result.ts";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";
import { sampleEvent } from "./sample-event.ts";

export type FakeCommands = {
  readonly [Name in CommandName]?: (
    ...args: CommandInputs[Name]
  ) => Result<CommandResults[Name], Failure>;
};

const newestAtMs = 1_795_000_000_000;

export const memoryHandlers = (view: NaraView) =>
  ({
    recallEvents: (query) => ok(samplePage(query, view)),
    explainEvent: (id) => ok(sampleExplanation(recalledAt(Number.parseInt(id, 16), view))),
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

const recalledAt = (at: number, { neighbours }: NaraView): RecalledEvent => ({
  ...sampleEvent(at, neighbours[at % neighbours.length]?.name ?? "", newestAtMs - at * 31_000),
  arrival: { path: "zine", from: "velvet-fern-386" },
});

const sampleExplanation = (entry: RecalledEvent): EventView => ({
  ...entry,
  isStored: true,
  cloutHalfLifeS: 86_400,
  objection: undefined,
  author: entry.isHearsay ? undefined : entry.actor,
  vouchers: entry.isHearsay ? ["velvet-fern-386", "brave-panda-238"] : [],
  effects: [
    { about: entry.actor, belief: "online", value: 1 },
    { about: entry.actor, belief: "restarts", value: undefined },
  ],
  source:
    '{"id":"0f2ab94c1de83b6f5a7c9e2d4b6f8a01","ts":1795000000123456789,"svc":"social","emitter":"velvet-fern-386","sig":"r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=","social":{"type":"tease","reason":"comeback"}}',
});

const samplePage = (query: EventQuery, view: NaraView): RecalledPage => {
  const from = Number(query.cursor ?? 0);
  const to = Math.min(from + query.limit, view.memory.held);
  const entries = Array.from({ length: to - from }, (_, offset) => recalledAt(from + offset, view));
  return {
    entries: entries.filter((entry) => matchesFilter(entry, query)),
    cursor: to < view.memory.held ? String(to) : undefined,
  };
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
    reasons: values.map((value, at) => ({
      ...sampleEvent(at, name, newestAtMs - at * hourMs),
      value,
    })),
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
    changes: [80, 62, 55, 30, 20].map((hours, at) => sampleEvent(at % 2, name, ago(hours))),
    activeAtMs: Array.from({ length: 200 }, (_, at) => nowMs - at * 250_000),
  };
};
