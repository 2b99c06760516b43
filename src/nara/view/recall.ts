/**
 * Answers a page's questions about the memory of a nara: all remembered events, page by page; what
 * happened while the person was away; and how much it remembers and has forgotten.
 */

import { nsOfMs } from "../base/nanoseconds.ts";
import type { EventKindName } from "../events/event-kinds.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { MemoryMode } from "../identity/memory-mode.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import type { Texts } from "../texts/texts.ts";
import type { Details, DetailsParts } from "./details.ts";
import { descriptionOf, entryOf } from "./event-entries.ts";
import type {
  AwayLine,
  AwayQuery,
  MemoryOfKind,
  MemoryPage,
  MemoryQuery,
  MemoryView,
} from "./view.ts";

export interface Recall {
  page(query: MemoryQuery): MemoryPage;
  /** What happened between two visits of a person, in a few lines. Its code is loaded on first use. */
  whileAway(query: AwayQuery): Promise<readonly AwayLine[]>;
  /** Their code is loaded on first use, because a nara does not need it to start. */
  details(): Promise<Details>;
  memory(mode: MemoryMode): MemoryView;
}

export type RecallParts = DetailsParts & { readonly ledger: Remembered };

type Remembered = Pick<
  Ledger,
  "capacity" | "count" | "countNaming" | "countsByKind" | "forgotten" | "newest" | "vouchedCount"
>;

/** Largest number of lines in one page. It is limited, because a page is sent in one message. */
const maxLines = 500;
/** The newest events of the time in which a person was away. Older ones are not summed up. */
const maxEventsWhileAway = 5000;
/**
 * The newest events whose texts are searched: all of a short memory. The nara does nothing else
 * meanwhile. A search in 50 000 events took 0.7 s on a busy machine with two cores.
 */
const maxSearched = 20_000;

export function createRecall(parts: RecallParts): Recall {
  const { clock, ledger, projections, ignoredTeases, texts } = parts;
  return {
    page({ kinds, name, words, cursor, limit }) {
      const start = readCursor(cursor);
      const isWanted = ofKinds(kinds);
      const found = words === "" ? undefined : idsWith(words, ledger, texts());
      const fits = (event: SyncEvent): boolean =>
        isWanted(event) && (found === undefined || found.has(event.id));
      const named = name === "" ? undefined : (other: string) => other.includes(name);
      const total =
        named === undefined && found === undefined
          ? countOf(ledger, kinds)
          : ledger.countNaming(named ?? (() => true), fits);
      const lines = Math.max(1, Math.min(limit, maxLines));
      const skipped = start?.sent ?? 0;
      const most = Math.min(skipped + lines + 1, total);
      const rest = ledger.newest(most, fits, { upToNs: start?.tsNs, named }).slice(skipped);
      const sent = rest.slice(0, lines);
      return {
        entries: sent.map((event) => entryOf(event, parts)),
        cursor: rest.length > lines ? cursorAfter(sent, start) : "",
        total,
      };
    },
    async whileAway({ fromMs, toMs, ...query }) {
      const { whileAway } = await import("./while-away.ts");
      const fromNs = nsOfMs(fromMs);
      const upToNs = nsOfMs(toMs);
      const remembered = ledger.newest(
        maxEventsWhileAway,
        ({ kind, tsNs }) => kind !== "ping" && tsNs > fromNs,
        { upToNs },
      );
      const ignored = ignoredTeases.all().filter(({ tsNs }) => tsNs > fromNs && tsNs <= upToNs);
      const events = [...remembered, ...ignored].sort((one, other) =>
        Number(other.tsNs - one.tsNs),
      );
      const isOnline = (name: string): boolean =>
        projections.online.statusOf(name, clock.nowNs()) === "ONLINE";
      return whileAway({ ...query, events, isOnline }, texts());
    },
    details: async () => (await import("./details.ts")).createDetails(parts),
    memory: (mode) => ({
      mode,
      capacity: ledger.capacity,
      held: ledger.count(),
      hearsay: ledger.vouchedCount(),
      kinds: kindsIn(ledger),
    }),
  };
}

/** The ids of the events whose text contains these words. */
function idsWith(words: string, ledger: Remembered, texts: Texts): ReadonlySet<string> {
  const wanted = words.toLowerCase();
  return new Set(
    ledger
      .newest(maxSearched)
      .filter((event) => {
        const { text, detail } = descriptionOf(event, texts);
        return `${text} ${detail}`.toLowerCase().includes(wanted);
      })
      .map(({ id }) => id),
  );
}

/**
 * The end of a page: the time of its last event, and how many matching events with this time were
 * sent already.
 */
interface Cursor {
  readonly tsNs: bigint;
  readonly sent: number;
}

function readCursor(text: string): Cursor | undefined {
  const parts = /^(-?\d{1,19})\+(\d{1,9})$/.exec(text);
  if (parts === null) return undefined;
  return { tsNs: BigInt(parts[1] ?? 0), sent: Number(parts[2]) };
}

function cursorAfter(sent: readonly SyncEvent[], start: Cursor | undefined): string {
  const tsNs = sent.at(-1)?.tsNs ?? 0n;
  const withSameTime = sent.filter((event) => event.tsNs === tsNs).length;
  const before = start?.tsNs === tsNs ? start.sent : 0;
  return `${tsNs}+${before + withSameTime}`;
}

function ofKinds(kinds: readonly string[]): (event: SyncEvent) => boolean {
  const wanted = new Set(kinds);
  return wanted.size === 0 ? () => true : ({ kind }) => wanted.has(kind);
}

function countOf(ledger: Remembered, kinds: readonly string[]): number {
  if (kinds.length === 0) return ledger.count();
  const held: ReadonlyMap<string, number> = ledger.countsByKind();
  return [...new Set(kinds)].reduce((sum, kind) => sum + (held.get(kind) ?? 0), 0);
}

/** Nothing is lost if a newer or better proven event says the same. */
const isReplaced = (reason: string): boolean =>
  reason === "ping_retention" || reason === "replaced";

function kindsIn(ledger: Remembered): readonly MemoryOfKind[] {
  const held = ledger.countsByKind();
  return Object.entries(ledger.forgotten())
    .map(([kind, reasons]) => ({
      kind: kind as EventKindName,
      held: held.get(kind as EventKindName) ?? 0,
      forgotten: Object.fromEntries(
        Object.entries(reasons).filter(([reason, count]) => count > 0 && !isReplaced(reason)),
      ) as MemoryOfKind["forgotten"],
    }))
    .filter((of) => of.held > 0 || Object.keys(of.forgotten).length > 0)
    .sort((one, other) => (one.kind < other.kind ? -1 : 1));
}
