/** Made-up answers to commands about memories, for the gallery. */
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type {
  Belief,
  BeliefView,
  EventView,
  MemoryPage,
  MemoryQuery,
  ReasonView,
  TimelineEntry,
} from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import type { CommandInputs, CommandName, CommandResults } from "../../worker/protocol.ts";

export type FakeCommands = {
  readonly [Name in CommandName]?: (...args: CommandInputs[Name]) => Outcome<CommandResults[Name]>;
};

const newestAtMs = 1_795_000_000_000;

export const memoryAnswers = (view: NaraView) =>
  ({
    recallEvents: (query) => accept(samplePage(query, view)),
    explainEvent: (id) => {
      const entry = view.timeline.find((one) => one.id === id);
      return accept(entry === undefined ? null : sampleEvent(entry));
    },
    explainBeliefs: (name) => accept(sampleBeliefs(name)),
    exportEvents: () => accept({ dump: new Blob(["{}\n"]), events: 1 }),
    importEvents: () =>
      accept({
        lines: 1210,
        events: 1207,
        bad: { malformed: 3 },
        firstBad: [{ line: 17, reason: "malformed" }],
        remembered: 1090,
        refused: { duplicate: 96, invalid_signature: 21 },
      }),
  }) satisfies FakeCommands;

const sampleEvent = (entry: TimelineEntry): EventView => ({
  ...entry,
  author: entry.signed ? entry.about : "",
  vouchers: entry.signed ? [] : ["velvet-fern-386", "brave-panda-238"],
  arrival: { path: "zine", from: "velvet-fern-386" },
  effects: [
    { about: entry.about, belief: "online", value: 1 },
    { about: entry.about, belief: "restarts", value: undefined },
  ],
  source:
    '{"id":"0f2ab94c1de83b6f5a7c9e2d4b6f8a01","ts":1795000000123456789,"svc":"social","emitter":"velvet-fern-386","sig":"r8uXyMiSrvEVD/ZQYBG8lbNOzwk9FQ+5X9emkjTVRCQ=","social":{"type":"tease","reason":"comeback"}}',
});

const samplePage = (query: MemoryQuery, view: NaraView): MemoryPage => {
  const { kinds, cursor, limit } = query;
  const name = query.name || query.words;
  const names = view.neighbours.map((one) => one.name);
  const isAll = kinds.length === 0 && name === "";
  const everything = Array.from({ length: view.memory.held }, (_, at) => at);
  const all = everything.filter((at) => {
    const [kind, actor] = isAll ? ["", ""] : sampleAt(at, names);
    return isAll || ((kinds.length === 0 || kinds.includes(kind)) && actor.includes(name));
  });
  const from = Number(cursor || 0);
  const entries = all.slice(from, from + limit).map((at) => {
    const [kind, about, icon, text, detail] = sampleAt(at, names);
    const atMs = newestAtMs - at * 31_000;
    const line = { id: `m${at}`, kind, icon, text, detail, about, atMs };
    return { ...line, signed: at % 9 !== 4, isEvent: true, isMine: false };
  });
  const next = from + limit;
  return { entries, cursor: next < all.length ? String(next) : "", total: all.length };
};

const sampleAt = (at: number, names: readonly string[]) => {
  const one = names[at % names.length] ?? "nobody";
  const other = names[(at * 7 + 3) % names.length] ?? "nobody";
  const kinds = [
    ["social", "😈", `${one} teases ${other}`, "back again? we kept your chair warm"],
    ["ping", "🏓", `${one} pinged ${other}`, "23.4 ms, a stone's throw"],
    ["observation", "🔄", `${one} woke up again`, "for the 4th time"],
    ["hey-there", "👋", `${one} says hey there`, "one more chair"],
    ["seen", "👀", `${one} came across ${other}`, "between the lines of a zine"],
    ["chau", "👋", `${one} says chau`, "see you later"],
    ["checkpoint", "📸", `5 naras agreed on ${one}'s uptime`, "7 restarts, 12 h awake"],
  ] as const;
  const [kind, icon, text, detail] = kinds[(at * 5 + (at >> 3)) % kinds.length] ?? kinds[0];
  return [kind, one, icon, text, detail] as const;
};

const sampleBeliefs = (name: string): readonly BeliefView[] => {
  const said = (belief: Belief, values: readonly (number | undefined)[]): BeliefView => ({
    belief,
    value: values[0] ?? 0,
    summary:
      belief === "clout"
        ? undefined
        : { source: "guides", value: values.at(-2) ?? 0, untilMs: 1_800_000_000_000 },
    online: belief === "online" ? "ONLINE" : "",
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
    said("online", [1, 0, undefined]),
    said("start-time", [startS, undefined]),
    said("restarts", [4, 3, undefined]),
    said("last-restart", [startS + 100_000, undefined]),
    said("uptime", [93_000, undefined]),
    said("clout", []),
  ];
};
