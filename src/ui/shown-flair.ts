/** The badges that the page shows. The flair that naras send follows the reference. */

/** A nara without rivals gets both badges of a pair, the oldest and the youngest. */
const opposites = [
  ["🧓", "🐤"],
  ["👑", "🐦"],
] as const;
/** All naras get it as long as none has restarted. */
const mostRestarts = "🔁";

/** The flair without the ranks that mean nothing. */
export const shownFlair = (nara: { readonly flair: string; readonly restarts: number }): string =>
  [
    ...opposites.filter((pair) => pair.every((mark) => nara.flair.includes(mark))).flat(),
    ...(nara.restarts > 0 ? [] : [mostRestarts]),
  ].reduce((flair, mark) => flair.replaceAll(mark, ""), nara.flair);

/** The first emojis of a flair. */
export const firstMarks = (flair: string, count: number): readonly string[] =>
  [...new Intl.Segmenter().segment(flair)].slice(0, count).map(({ segment }) => segment);
