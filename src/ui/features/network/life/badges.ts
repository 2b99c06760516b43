/** Explains a flair: the emoji badges that a nara publishes. */

import type { OnlineState } from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import { describeTrend } from "../../../../locales/event-wording.ts";
import type { ShownText } from "../../../../locales/phrase.ts";
import { charactersOf } from "../../../../nara/codec/written-text.ts";
import type { NameResolver } from "../../../../shared/display-name.ts";
import type { NetworkTexts } from "../base/network-texts.ts";

export interface FlairMark {
  readonly mark: string;
  readonly meaning: ShownText;
}

/**
 * The maximum number of emojis that are explained. The reference implementation produces flairs of
 * about twenty.
 */
const maxMarks = 32;

/**
 * Returns the legend of a flair (docs/reference/protocol/identity.md §4). The legend lists each
 * emoji once, in order of appearance. Purely decorative emojis share one entry, which describes
 * them as things that the nara likes (`texts.liking`).
 */
export function legendOf(
  texts: NetworkTexts["life"]["flair"],
  common: Catalogue["common"],
  nara: {
    readonly name: string;
    readonly flair: string;
    readonly trend: string;
    readonly trendEmoji: string;
  },
  shownName: NameResolver,
): readonly FlairMark[] {
  const meanings = new Map(Object.entries(texts.marks));
  const marks = firstMarks(nara.flair, maxMarks);
  const legend = marks.map((mark, index) => ({ mark, meaning: meaningOf(mark, index) }));
  const distinct = legend.filter(({ mark }, index) => marks.indexOf(mark) === index);
  const likings = distinct.filter(({ meaning }) => meaning === texts.liking);
  const allLikings = { mark: likings.map(({ mark }) => mark).join(""), meaning: texts.liking };
  return distinct
    .filter((line) => likings.indexOf(line) < 1)
    .map((line) => (line === likings[0] ? allLikings : line));

  function meaningOf(mark: string, index: number): ShownText {
    const known = meanings.get(mark);
    if (known !== undefined) return known;
    if (index === 0) return texts.gemstone;
    if (nara.trend !== "" && mark === nara.trendEmoji)
      return describeTrend(common, nara, shownName);
    return texts.liking;
  }
}

/**
 * Pairs of badges for the oldest and the youngest nara. A flair can contain both badges of a pair.
 * That is contradictory, so both are then hidden.
 */
const opposites = [
  ["🧓", "🐤"],
  ["👑", "🐦"],
] as const;
/** The badge for the most restarts. As long as no nara has restarted, all naras tie and get it. */
const mostRestarts = "🔁";
/**
 * The badge for an unknown age. It may remain in a flair for minutes after the age has become
 * known.
 */
const unknownAge = "🤔";

/** The badges that apply only while a nara is online. */
const marksWhileOnline = [unknownAge, "🧓", "👑", "🐤", "🐦", "💬", "📈", "🆒", "📡", "🌙"];

interface NaraWithFlair {
  readonly flair: string;
  readonly restarts: number;
  /** Undefined or 0 if the age of the nara is unknown. */
  readonly firstSeenAtMs?: number;
  /** Undefined for the user's own nara. */
  readonly online?: OnlineState | undefined;
}

/** Returns the flair without its meaningless or outdated badges. */
export const shownFlair = (nara: NaraWithFlair): string =>
  [
    ...(nara.online === "OFFLINE" || nara.online === "MISSING" ? marksWhileOnline : []),
    ...opposites.filter((pair) => pair.every((mark) => nara.flair.includes(mark))).flat(),
    ...(nara.firstSeenAtMs ? [unknownAge] : []),
    ...(nara.restarts > 0 ? [] : [mostRestarts]),
  ].reduce((flair, mark) => flair.replaceAll(mark, ""), nara.flair);

/** Returns the first `count` emojis of a flair. */
const firstMarks = (flair: string, count: number): readonly string[] =>
  charactersOf(flair).slice(0, count);
