/** The first line of a backup is the soul, and the second has its belongings. The name of the nara is in the name of the file. */

/** Tens of thousands of long letters fit. */
export const largestSoulFileBytes = 64 * 2 ** 20;

export const soulFileName = (name: string): string => `${name}.soul.txt`;

/** Returns the soul, its belongings and the name in the file's name; "" for each that is missing. */
export const readSoulFile = (
  fileName: string,
  text: string,
): { readonly soul: string; readonly name: string; readonly belongings: string } => ({
  soul: text.trim().split(/\s/, 1)[0] ?? "",
  belongings: text.trim().replace(/^\S*\s*/, ""),
  // Browsers add " (1)" to a second download.
  name: /^([a-z0-9][a-z0-9-]{0,62})\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "",
});
