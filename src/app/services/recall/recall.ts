/**
 * Lets pages inspect the ledger: a paginated search, single events, and the events behind
 * each belief (a value that the nara derives from events). All of this is too large for the view,
 * and is fetched with commands.
 */

import * as v from "valibot";
import { ok } from "../../../nara/base/result.ts";
import { wholeNumber } from "../../../nara/base/schemas.ts";
import type { Texts } from "../../../nara/base/texts.ts";
import { hasWords } from "../../../nara/codec/written-text.ts";
import type { SyncEvent } from "../../../nara/events/sync-event.ts";
import type { Ledger } from "../../../nara/ledger/ledger.ts";
import { builtInService, type ReaderDeps } from "../../../nara/runtime/service.ts";
import { command, query, shortText } from "../../../nara/runtime/service-api.ts";
import { coordinatesService } from "../../../nara/services/coordinates/coordinates.ts";
import { ownCloutService } from "../own-clout/own-clout.ts";
import { describeRelationship, distances, lifeViewOf } from "./details.ts";
import { descriptionOf, entryOf, jokeKeyOfEvent } from "./event-entries.ts";
import { explainBeliefs, explainEvent } from "./explanations.ts";
import { describeUptime } from "./uptime-evidence.ts";

const textList = (maxLength: number): v.GenericSchema<readonly string[]> =>
  v.pipe(v.array(shortText), v.maxLength(maxLength));

/** A search query over the ledger. */
export type MemoryQuery = Readonly<v.InferOutput<typeof memoryQuery>>;

const memoryQuery = v.object({
  /** The event kinds to include. An empty list includes all kinds. */
  kinds: textList(32),
  /** A substring of the actor's, target's or emitter's name, or "" for any nara. */
  name: shortText,
  /** A case-insensitive substring of the event's text, or "" for any text. */
  words: shortText,
  /**
   * The translation keys of the tease jokes that contain `words`. The page supplies them, because
   * only the page has the joke texts.
   */
  jokeKeys: v.optional(textList(256)),
  /** The cursor returned with the previous page. Absent for the first page. */
  cursor: v.optional(shortText),
  /** The maximum number of entries to return. */
  limit: wholeNumber(1),
});

export const recallService = builtInService({
  name: "recall",
  needs: { coordinates: coordinatesService, ownClout: ownCloutService },
  setup(nara, { coordinates, ownClout }) {
    return {
      commands: {
        recallEvents: query([memoryQuery], (wanted: MemoryQuery) => memoryPage(wanted, nara)),
        /** Returns null if the event is unknown. */
        explainEvent: query([shortText], (id: string) => explainEvent(id, nara) ?? null),
        explainBeliefs: query([shortText, wholeNumber(0)], (name: string, agoMs: number) =>
          explainBeliefs(name, agoMs, nara),
        ),
        listDistances: query([], () => distances(coordinates.place(), nara.neighbours())),
        describeRelationship: command({
          takes: [shortText],
          sends: false,
          run: async (name: string) =>
            ok(describeRelationship(name, await ownClout.opinionOf(name), nara)),
        }),
        describeUptime: query([shortText], (name: string) => describeUptime(name, nara)),
        describeLife: query([shortText], (name: string) =>
          lifeViewOf(name, ownClout.order(), nara),
        ),
      },
    };
  },
});

export type MemoryPage = ReturnType<typeof memoryPage>;

/** The maximum page size, because a page of results is sent as a single message. */
const maxPageSize = 500;
/**
 * Text search covers only this many of the newest events, because it blocks the event loop.
 * Searching 50 000 events took 0.7 s on a busy two-core machine.
 */
const maxSearched = 20_000;

/** Returns one page of the events that match a query. */
export function memoryPage(
  { kinds, name, words, jokeKeys = [], cursor, limit }: MemoryQuery,
  nara: ReaderDeps<"ledger" | "texts">,
) {
  const { ledger, texts } = nara;
  const start = cursor === undefined ? undefined : parseCursor(cursor);
  const found = words === "" ? undefined : idsWith(words, jokeKeys, ledger, texts());
  const matches = (event: SyncEvent): boolean =>
    (kinds.length === 0 || kinds.includes(event.kind)) &&
    (found === undefined || found.has(event.id));
  const named = name === "" ? undefined : (other: string) => other.includes(name);
  const total =
    named === undefined && found === undefined
      ? countOf(ledger, kinds)
      : ledger.countNaming(named ?? (() => true), matches);
  const pageSize = Math.max(1, Math.min(limit, maxPageSize));
  const skipped = start?.sent ?? 0;
  const maxToRead = Math.min(skipped + pageSize + 1, total);
  const rest = ledger.newest(maxToRead, matches, { upToNs: start?.tsNs, named }).slice(skipped);
  const sent = rest.slice(0, pageSize);
  return {
    /** The entries, newest first by event timestamp. */
    entries: sent.map((event) => entryOf(event, nara)),
    /** The cursor for the next page. Undefined on the last page. */
    cursor: rest.length > pageSize ? cursorAfter(sent, start) : undefined,
    /** The number of matching events across all pages. */
    total,
  };
}

/** Returns the ids of the events whose text contains `words`, or whose joke is in `jokeKeys`. */
function idsWith(
  words: string,
  jokeKeys: readonly string[],
  ledger: Ledger,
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
 * A pagination cursor: the timestamp of the last event returned, and how many matching events with
 * that timestamp have been returned so far.
 */
interface Cursor {
  readonly tsNs: bigint;
  readonly sent: number;
}

function parseCursor(text: string): Cursor | undefined {
  const match = /^(-?\d{1,19})\+(\d{1,9})$/.exec(text);
  if (match === null) return undefined;
  return { tsNs: BigInt(match[1] ?? 0), sent: Number(match[2]) };
}

function cursorAfter(sent: readonly SyncEvent[], start: Cursor | undefined): string {
  const tsNs = sent.at(-1)?.tsNs ?? 0n;
  const withSameTime = sent.filter((event) => event.tsNs === tsNs).length;
  const before = start?.tsNs === tsNs ? start.sent : 0;
  return `${tsNs}+${before + withSameTime}`;
}

function countOf(ledger: Ledger, kinds: readonly string[]): number {
  if (kinds.length === 0) return ledger.count();
  const held: ReadonlyMap<string, number> = ledger.countsByKind();
  return [...new Set(kinds)].reduce((sum, kind) => sum + (held.get(kind) ?? 0), 0);
}
