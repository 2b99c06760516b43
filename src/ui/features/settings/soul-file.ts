/** Soul files contain the text of a soul. The name of the nara is in the name of the file. */

/** A soul has about 54 characters (docs/reference/protocol/identity.md §1), so larger files are no soul files. */
export const largestSoulFileBytes = 4096;

export const soulFileName = (name: string): string => `${name}.soul.txt`;

/** Returns the soul and the name in the file's name; "" if there is none. */
export const readSoulFile = (
  fileName: string,
  text: string,
): { readonly soul: string; readonly name: string } => ({
  soul: text.trim(),
  // Browsers add " (1)" to a second download.
  name: /^([a-z0-9][a-z0-9-]{0,62})\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "",
});
