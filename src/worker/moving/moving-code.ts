/**
 * The code that moves a nara to another device. One device creates and shows it, as text and as a QR
 * code, and the other one reads it (docs/explanation/one-device.md).
 */

/** Without I, L, O and U, which people confuse with others. Each character has five bits. */
const characters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** 100 bits. The server knows the place, so it could find out a much shorter code by trying all. */
const codeLength = 20;

/** Twenty characters in groups of four, for people who type them. */
export const newMovingCode = (): string =>
  inGroups(
    [...crypto.getRandomValues(new Uint8Array(codeLength))]
      .map((byte) => characters[byte % characters.length])
      .join(""),
  );

/** Whether the text is a code as {@link newMovingCode} writes it. A space is added, so that each group ends with one. */
export const isMovingCode = (text: string): boolean =>
  new RegExp(`^([${characters}]{4} ){${codeLength / 4}}$`).test(`${text} `);

/**
 * Finds the code in what somebody typed, pasted or scanned. It may be the end of a link.
 *
 * @returns undefined if there is none
 */
export function readMovingCode(text: string): string | undefined {
  const code = text
    .slice(text.lastIndexOf("#") + 1)
    .replace(/[\s-]/g, "")
    .toUpperCase()
    .replaceAll("O", "0")
    .replace(/[IL]/g, "1");
  const isComplete =
    code.length === codeLength && [...code].every((one) => characters.includes(one));
  return isComplete ? inGroups(code) : undefined;
}

const inGroups = (code: string): string => code.replace(/(.{4})(?=.)/g, "$1 ");
