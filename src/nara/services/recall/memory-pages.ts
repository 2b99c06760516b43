/** All events that a nara remembers, page by page, with filters and a search. */

import type { Texts } from "../../base/texts.ts";
import { hasWords } from "../../codec/written-text.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import { descriptionOf, type EntryParts, entryOf, jokeKeyOfEvent } from "./event-entries.ts";
import type { MemoryPage, MemoryQuery } from "./recall-view.ts";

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
