/** The first line of a backup is the soul, and the second has the user data. The name of the nara is in the name of the file. */

/** Tens of thousands of long letters fit. */
export const largestSoulFileBytes = 64 * 2 ** 20;

export const soulFileName = (name: string): string => `${name}.soul.txt`;

export interface Backup {
  readonly soul: string;
  /** "" stands for the name that the soul generates. */
  readonly name: string;
  readonly userData?: string | undefined;
}

export const readSoulFile = (fileName: string, text: string): Backup => ({
  soul: text.trim().split(/\s/, 1)[0] ?? "",
  userData: text.trim().replace(/^\S*\s*/, "") || undefined,
  // Browsers add " (1)" to a second download.
  name: /^([a-z0-9][a-z0-9-]{0,62})\.soul(?: ?\(\d+\))?\.txt$/.exec(fileName)?.[1] ?? "",
});
