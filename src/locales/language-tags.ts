/** Finds a language by tags such as "es-AR". It imports no texts, so that small scripts can use it. */

/**
 * @param known has an entry for each language
 * @param wishes language tags, the most wanted first
 * @returns English if no wish is known
 */
export const firstLanguageIn = <Code extends string>(
  known: Readonly<Record<Code, unknown>>,
  wishes: readonly string[],
): Code | "en" =>
  wishes
    .map((tag) => tag.toLowerCase().split("-")[0] ?? "")
    .find((code): code is Code => Object.hasOwn(known, code)) ?? "en";
