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
import type { ForgetReason, Ledger } from "../../ledger/ledger.ts";
import { builtInService, type ReaderDeps } from "../../runtime/service.ts";
import { command, query, shortText } from "../../runtime/service-api.ts";
import { coordinatesService } from "../coordinates/coordinates.ts";
import { ownCloutService } from "../own-clout/own-clout.ts";
import { acquaintance, distances, lifeViewOf } from "./details.ts";
import { descriptionOf, entryOf, jokeKeyOfEvent } from "./event-entries.ts";
import { explainBeliefs, explainEvent } from "./explanations.ts";

const textList = (maxLength: number): v.GenericSchema<readonly string[]> =>
  v.pipe(v.array(shortText), v.maxLength(maxLength));

/** A search in the memory. */
export type MemoryQuery = Readonly<v.InferOutput<typeof memoryQuery>>;

const memoryQuery = v.object({
  /** Names of kinds. An empty list means all. */
  kinds: textList(32),
  /** A part of the name of the actor, the target or the emitter; "" for all naras. */
  name: shortText,
  /** A part of the text of the event, in any case; "" for all texts. */
  words: shortText,
  /** The keys of the page's jokes that contain `words`. The nara does not have the texts of jokes. */
  jokeKeys: v.optional(textList(256)),
  /** The cursor of the page before; "" for the first page. */
  cursor: shortText,
  /** Largest number of lines. */
  limit: wholeNumber(1),
});

export const recallService = builtInService({
  name: "recall",
  needs: { coordinates: coordinatesService, ownClout: ownCloutService },
  viewIntervalMs: 500,
  setup(nara, { coordinates, ownClout }) {
    nara.ledger.onAdd(nara.viewChanged);
    nara.ledger.onForget(nara.viewChanged);
    nara.settings.onMemoryChange(nara.viewChanged);
    return {
      views: { memory: () => memoryView(nara.ledger, nara.settings.memory.mode) },
      commands: {
        recallEvents: query([memoryQuery], (wanted: MemoryQuery) => memoryPage(wanted, nara)),
        /** Null if the nara does not remember the event. */
        explainEvent: query([shortText], (id: string) => explainEvent(id, nara) ?? null),
        explainBeliefs: query([shortText, wholeNumber(0)], (name: string, agoMs: number) =>
          explainBeliefs(name, agoMs, nara),
        ),
        listDistances: query([], () => distances(coordinates.place(), nara.neighbours())),
        describeAcquaintance: command({
          takes: [shortText],
          sends: false,
          run: async (name: string) =>
            accept(acquaintance(name, await ownClout.opinionOf(name), nara)),
        }),
        describeLife: query([shortText], (name: string) =>
          lifeViewOf(name, ownClout.order(), nara),
        ),
      },
    };
  },
});

export type MemoryView = ReturnType<typeof memoryView>;
export type MemoryOfKind = MemoryView["kinds"][number];

/** How many events the nara remembers, and how many it has forgotten since its start. */
export const memoryView = (ledger: Ledger, mode: MemoryMode) => ({
  mode,
  /** Largest number of events. */
  capacity: ledger.capacity,
  held: ledger.count(),
  /** Number of events that their author has not signed. Other naras vouch for them. */
  hearsay: ledger.vouchedCount(),
  /** Kinds with remembered or forgotten events, in alphabetical order. */
  kinds: kindsIn(ledger),
});

/** Nothing is lost if a newer or better proven event says the same. */
export type LossReason = Exclude<ForgetReason, "ping_retention" | "replaced">;

const isLoss = (reason: string): boolean => reason !== "ping_retention" && reason !== "replaced";

function kindsIn(ledger: Ledger) {
  const held = ledger.countsByKind();
  return Object.entries(ledger.forgotten())
    .map(([kind, reasons]) => ({
      kind: kind as EventKindName,
      held: held.get(kind as EventKindName) ?? 0,
      /** Reasons with a count of 0 are missing. */
      forgotten: Object.fromEntries(
        Object.entries(reasons).filter(([reason, count]) => count > 0 && isLoss(reason)),
      ) as { readonly [Reason in LossReason]?: number },
    }))
    .filter((of) => of.held > 0 || Object.keys(of.forgotten).length > 0)
    .sort((one, other) => (one.kind < other.kind ? -1 : 1));
}

export type MemoryPage = ReturnType<typeof memoryPage>;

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
  nara: ReaderDeps<"ledger" | "texts">,
) {
  const { ledger, texts } = nara;
  const start = readCursor(cursor);
  const found = words === "" ? undefined : idsWith(words, jokeKeys, ledger, texts());
  const fits = (event: SyncEvent): boolean =>
    (kinds.length === 0 || kinds.includes(event.kind)) &&
    (found === undefined || found.has(event.id));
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
    /** The newest first, by the time in the events. */
    entries: sent.map((event) => entryOf(event, nara)),
    /** The cursor for the next page; "" if there are no older events. */
    cursor: rest.length > lines ? cursorAfter(sent, start) : "",
    /** Number of matching events on all pages. */
    total,
  };
}

/** The ids of the events whose text contains these words, or that have one of these jokes. */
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

function countOf(ledger: Ledger, kinds: readonly string[]): number {
  if (kinds.length === 0) return ledger.count();
  const held: ReadonlyMap<string, number> = ledger.countsByKind();
  return [...new Set(kinds)].reduce((sum, kind) => sum + (held.get(kind) ?? 0), 0);
}
