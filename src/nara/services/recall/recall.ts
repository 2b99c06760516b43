/**
 * What a nara tells its owner about its memory: how much it holds, single events, and the reasons for its
 * beliefs. The details are too large for the view, so they are commands.
 */

import * as v from "valibot";
import { accept } from "../../base/outcome.ts";
import { wholeNumber } from "../../base/schemas.ts";
import type { Texts } from "../../base/texts.ts";
import { hasWords } from "../../codec/written-text.ts";
import type { EventKindName, SyncEvent } from "../../events/sync-event.ts";
import type { MemoryMode } from "../../identity/host.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import { isOnline } from "../../neighbours/neighbour.ts";
import { builtInService } from "../../runtime/service.ts";
import { command, type SchemasOf, shortText } from "../../runtime/service-api.ts";
import { coordinatesService } from "../coordinates/coordinates.ts";
import { ownCloutService } from "../own-clout/own-clout.ts";
import { cloutLadder, createGuideOpinions } from "./clout-ladder.ts";
import { acquaintance, chainOf, distances, lifeViewOf } from "./details.ts";
import { descriptionOf, type EntryParts, entryOf, jokeKeyOfEvent } from "./event-entries.ts";
import { createExplanations } from "./explanations.ts";
import type { MemoryOfKind, MemoryPage, MemoryQuery, MemoryView } from "./recall-view.ts";

const textList = (maxLength: number): v.GenericSchema<readonly string[]> =>
  v.pipe(v.array(shortText), v.maxLength(maxLength));

const querySchema = v.object({
  kinds: textList(32),
  name: shortText,
  words: shortText,
  jokeKeys: v.optional(textList(256)),
  cursor: shortText,
  limit: wholeNumber(1),
});

export const recallService = builtInService({
  name: "recall",
  needs: { coordinates: coordinatesService, ownClout: ownCloutService },
  viewIntervalMs: 500,
  setup(nara, { coordinates, ownClout }) {
    const deps = {
      ...nara,
      clock: { ...nara.clock, after: nara.after },
      myName: nara.me.name,
      giver: nara.identity,
      cloutOrder: ownClout.order,
    };
    const explanations = createExplanations(deps);
    const askGuidesAmong = createGuideOpinions(deps);

    const describeAcquaintance = async (name: string) =>
      acquaintance(name, deps, await askGuidesAmong([name]));
    const describeClout = async () => {
      const online = nara.neighbours().filter(isOnline);
      return cloutLadder(deps, nara.texts(), await askGuidesAmong(online.map(({ name }) => name)));
    };

    nara.ledger.onAdd(nara.viewChanged);
    nara.ledger.onForget(nara.viewChanged);
    return {
      views: { memory: () => memoryView(nara.ledger, nara.settings.memory.mode) },
      commands: {
        /** Remembered events, page by page. */
        recallEvents: query([querySchema], (wanted: MemoryQuery) => memoryPage(wanted, deps)),
        /** Null if the nara does not remember the event. */
        explainEvent: query([shortText], (id: string) => explanations.event(id) ?? null),
        /** The beliefs about a nara, now (`agoMs` 0) or earlier, and the events behind them. */
        explainBeliefs: query([shortText, wholeNumber(0)], explanations.beliefs),
        /** The proven checkpoints about a nara, the latest first. */
        listCheckpoints: query([shortText], (name: string) => chainOf(nara, name)),
        /** How far away the online neighbours are, the nearest first. */
        listDistances: query([], () => distances(coordinates.place(), nara.neighbours())),
        /** What this nara and another one have done together. */
        describeAcquaintance: query([shortText], describeAcquaintance),
        describeLife: query([shortText], (name: string) => lifeViewOf(name, deps)),
        /** How popular all naras are, in the view of this one and of its neighbours. */
        describeClout: query([], describeClout),
      },
    };
  },
});

/** A command that only reads, and cannot be refused. */
const query = <Args extends readonly unknown[], Result>(
  takes: SchemasOf<Args>,
  read: (...args: Args) => Result | Promise<Result>,
) =>
  command<Args, Result>({
    takes,
    sends: false,
    run: async (...args) => accept(await read(...args)),
  });

type Remembered = Pick<
  Ledger,
  "capacity" | "count" | "countNaming" | "countsByKind" | "forgotten" | "vouchedCount"
>;

export const memoryView = (ledger: Remembered, mode: MemoryMode): MemoryView => ({
  mode,
  capacity: ledger.capacity,
  held: ledger.count(),
  hearsay: ledger.vouchedCount(),
  kinds: kindsIn(ledger),
});

/** Whether a newer or better proven event says the same (see `LossReason`). */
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

export interface MemoryPageParts extends EntryParts {
  readonly ledger: SearchedLedger;
}

type SearchedLedger = Pick<Ledger, "count" | "countNaming" | "countsByKind" | "newest" | "trustOf">;

/** Largest number of lines in one page. It is limited, because a page is sent in one message. */
const maxLines = 500;
/**
 * Only this many of the newest events are searched, because a search blocks the nara.
 * A search in 50 000 events took 0.7 s on a busy machine with two cores.
 */
const maxSearched = 20_000;

/** All events that a nara remembers, page by page, with filters and a search. */
export function memoryPage(
  { kinds, name, words, jokeKeys = [], cursor, limit }: MemoryQuery,
  parts: MemoryPageParts,
): MemoryPage {
  const { ledger, texts } = parts;
  const start = readCursor(cursor);
  const isWanted = ofKinds(kinds);
  const found = words === "" ? undefined : idsWith(words, jokeKeys, ledger, texts());
  const fits = (event: SyncEvent): boolean =>
    isWanted(event) && (found === undefined || found.has(event.id));
  const named = name === "" ? undefined : (other: string) => other.includes(name);
  const total =
    named === undefined && found === undefined
      ? countOf(ledger, kinds)
      : ledger.countNaming(named ?? (() => true), fits);
  const lines = Math.max(1, Math.min(limit, maxLines));
  const skipped = start?.sent ?? 0;
  const maxToRead = Math.min(skipped + lines + 1, total);
  const rest = ledger.newest(maxToRead, fits, { upToNs: start?.tsNs, named }).slice(skipped);
  const sent = rest.slice(0, lines);
  return {
    entries: sent.map((event) => entryOf(event, parts)),
    cursor: rest.length > lines ? cursorAfter(sent, start) : "",
    total,
  };
}

/** The ids of the events whose text contains these words, or that have one of these jokes. */
function idsWith(
  words: string,
  jokeKeys: readonly string[],
  ledger: SearchedLedger,
  texts: Texts,
): ReadonlySet<string> {
  return new Set(
    ledger
      .newest(maxSearched)
      .filter((event) => {
        const { text, detail } = descriptionOf(event, texts);
        const searchedText = jokeKeyOfEvent(event) ? text : `${text} ${detail}`;
        return (
          (event.kind === "social" && jokeKeys.includes(detail)) || hasWords(searchedText, words)
        );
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

function countOf(ledger: SearchedLedger, kinds: readonly string[]): number {
  if (kinds.length === 0) return ledger.count();
  const held: ReadonlyMap<string, number> = ledger.countsByKind();
  return [...new Set(kinds)].reduce((sum, kind) => sum + (held.get(kind) ?? 0), 0);
}
