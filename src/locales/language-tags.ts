/**
 * Language negotiation by BCP 47 tags such as "es-AR". This module imports no texts, so that small
 * bundles can use it.
 */

/**
 * Returns the first preferred language that is supported, or English if there is none. Region
 * subtags are ignored.
 *
 * @param supported an object with a key for each supported language
 * @param preferred language tags in order of preference
 */
export const firstLanguageIn = <Code extends string>(
  supported: Readonly<Record<Code, unknown>>,
  preferred: readonly string[],
): Code | "en" =>
  preferred
    .map((tag) => tag.toLowerCase().split("-")[0] ?? "")
    .find((code): code is Code => Object.hasOwn(supported, code)) ?? "en";
