/** Finds the meaning of each emoji in a flair (docs/reference/protocol/identity.md §4; docs/reference/differences.md). */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { charactersOf } from "../../../nara/codec/written-text.ts";
import type { OnlineState } from "../../../nara/view/view.ts";

export interface FlairMark {
  readonly mark: string;
  readonly meaning: string;
}

/** The most emojis that are explained. The reference makes flairs of about twenty. */
const maxMarks = 32;

/** The emojis in order, each once. All that the nara likes share one line. */
export function legendOf(
  texts: Catalogue["flair"],
  common: Catalogue["common"],
  nara: {
    readonly name: string;
    readonly flair: string;
    readonly trend: string;
    readonly trendEmoji: string;
  },
): readonly FlairMark[] {
  const meanings = new Map(Object.entries(texts.marks));
  const marks = firstMarks(nara.flair, maxMarks);
  const legend = marks.map((mark, at) => ({ mark, meaning: meaningOf(mark, at) }));
  const distinct = legend.filter(({ mark }, at) => marks.indexOf(mark) === at);
  const likings = distinct.filter(({ meaning }) => meaning === texts.liking);
  const allLikings = { mark: likings.map(({ mark }) => mark).join(""), meaning: texts.liking };
  return distinct
    .filter((line) => likings.indexOf(line) < 1)
    .map((line) => (line === likings[0] ? allLikings : line));

  function meaningOf(mark: string, at: number): string {
    const known = meanings.get(mark);
    if (known !== undefined) return known;
    if (at === 0) return texts.gemstone;
    if (nara.trend !== "" && mark === nara.trendEmoji) return common.trend(nara.trend, nara.name);
    return texts.liking;
  }
}

/** A nara without rivals gets both badges of a pair, the oldest and the youngest. */
const opposites = [
  ["🧓", "🐤"],
  ["👑", "🐦"],
] as const;
/** All naras get it as long as none has restarted. */
const mostRestarts = "🔁";
/** It may stay in a flair for minutes after the age has become known. */
const unknownAge = "🤔";

/** These are only true while a nara is online. */
const marksWhileOnline = [unknownAge, "🧓", "👑", "🐤", "🐦", "💬", "📈", "🆒", "📡", "🌙"];

interface NaraWithFlair {
  readonly flair: string;
  readonly restarts: number;
  /** Undefined or 0 if the age of the nara is unknown. */
  readonly firstSeenAtMs?: number;
  /** Undefined for the nara of this page. */
  readonly online?: OnlineState;
}

/** The flair without the marks that mean nothing, or are out of date. */
export const shownFlair = (nara: NaraWithFlair): string =>
  [
    ...(nara.online === "OFFLINE" || nara.online === "MISSING" ? marksWhileOnline : []),
    ...opposites.filter((pair) => pair.every((mark) => nara.flair.includes(mark))).flat(),
    ...(nara.firstSeenAtMs ? [unknownAge] : []),
    ...(nara.restarts > 0 ? [] : [mostRestarts]),
  ].reduce((flair, mark) => flair.replaceAll(mark, ""), nara.flair);

/** The first emojis of a flair. */
const firstMarks = (flair: string, count: number): readonly string[] =>
  charactersOf(flair).slice(0, count);
