/**
 * The code that links another device to a nara. One device creates and shows it, as text and as a QR
 * code, and the other one reads it (docs/explanation/devices.md).
 */

/** Without I, L, O and U, which people confuse with others. Each character has five bits. */
const characters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** 100 bits. The server knows its hash, so it could brute-force a much shorter code. */
const codeLength = 20;

/** Twenty characters in groups of four, for people who type them. */
export const newLinkCode = (): string =>
  inGroups(
    [...crypto.getRandomValues(new Uint8Array(codeLength))]
      .map((byte) => characters[byte % characters.length])
      .join(""),
  );

/**
 * Finds the code in what somebody typed, pasted or scanned. It may be the end of a link.
 *
 * @returns undefined if there is none
 */
export function parseLinkCode(text: string): string | undefined {
  const code = text
    .slice(text.lastIndexOf("#") + 1)
    .replace(/[\s-]/g, "")
    .toUpperCase()
    .replaceAll("O", "0")
    .replace(/[IL]/g, "1");
  const isComplete =
    code.length === codeLength && [...code].every((character) => characters.includes(character));
  return isComplete ? inGroups(code) : undefined;
}

const inGroups = (code: string): string => code.replace(/(.{4})(?=.)/g, "$1 ");
