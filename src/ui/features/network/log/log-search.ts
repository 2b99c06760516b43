/**
 * Filters and searches the log.
 *
 * A search lists a row exactly if the row shows all of its words: in its time, its sentence, its quote
 * or its note. A group that does not show them gives way to the rows of its events that do. Nothing
 * that takes a tap counts, and neither does a name that is not shown. The digits of a time count only
 * for a search such as "21:28", so that "7 residents" does not find every 7 o'clock.
 */

import { isWholeDay } from "../../../../app/gate/days.ts";
import { type LogFilter, matchesFilter } from "../../../../app/services/recall/event-filter.ts";
import { hasWords } from "../../../../nara/codec/written-text.ts";
import { eventCategories } from "../../../../worker/protocol.ts";
import type { Group } from "./log-groups.ts";
import { type LogItem, messagesKind } from "./log-items.ts";
import { describeRow, describeTime, type LogWording } from "./log-wording.ts";

export type Row = LogItem | Group;

/** Returns the words of a search. Keyboards lack the typographic quotes of the page. */
export const parseSearch = (text: string): string => text.replace(/[\s'’"“”«»]+/g, " ").trim();

/** Returns a test of whether a row shows all words. It judges each item only once. */
export function createRowTest(words: string, wording: LogWording): (row: Row) => boolean {
  const hasTime = /\d:\d/.test(words);
  const results = new WeakMap<Row, boolean>();
  const shownText = (row: Row): string => {
    const { sentence, quote = "", note } = describeRow(row, wording);
    const time = hasTime || isWholeDay(row.atMs) ? describeTime(row.atMs, wording) : "";
    return `${time} ${sentence} ${quote} ${note}`;
  };
  return (row) => {
    const result = results.get(row) ?? hasWords(shownText(row), words);
    results.set(row, result);
    return result;
  };
}

/** @param rows with all groups closed */
export const searchRows = (rows: readonly Row[], isFound: (row: Row) => boolean): readonly Row[] =>
  rows
    .flatMap((row): readonly Row[] => {
      if (isFound(row)) return [row];
      return "items" in row ? row.items.filter(isFound) : [];
    })
    .sort((a, b) => b.atMs - a.atMs);

/** Returns whether an item passes the filter. */
export function matchesItem(item: LogItem, filter: LogFilter): boolean {
  if (item.atMs > (filter.untilMs ?? Infinity)) return false;
  if (item.outcome === "stored") return matchesFilter(item.event, filter);
  const wantsMessages = filter.categories?.includes(messagesKind);
  if (!("reason" in item) && !wantsMessages) return false;
  // The default filter must not hide a forged ping.
  const { categories = item.outcome === "rejected" ? eventCategories : undefined } = filter;
  if (item.event !== undefined) return matchesFilter(item.event, { ...filter, categories });
  const { kind, peer } = item.message;
  return (
    (wantsMessages || (filter.categories?.includes(kind) ?? true)) &&
    (filter.nara === undefined || filter.nara === peer)
  );
}
