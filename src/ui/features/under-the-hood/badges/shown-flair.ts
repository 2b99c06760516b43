/** The badges that the page shows. The flair that naras send follows the reference. */
import type { OnlineState } from "../../../../nara/view/view.ts";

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
/** Quiet hours, the oldest and the youngest. A card has no room for all marks, so they come first. */
const importantMarks = ["🌙", "🧓", "🐤"];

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

/** The shown flair, with the important marks at its beginning. */
export function flairForCard(nara: NaraWithFlair): string {
  const flair = shownFlair(nara);
  const important = importantMarks.filter((mark) => flair.includes(mark));
  return important.join("") + important.reduce((rest, mark) => rest.replace(mark, ""), flair);
}

/** The first emojis of a flair. */
export const firstMarks = (flair: string, count: number): readonly string[] =>
  [...new Intl.Segmenter().segment(flair)].slice(0, count).map(({ segment }) => segment);
