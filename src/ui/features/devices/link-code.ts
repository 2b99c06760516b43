/**
 * The code that links another device to a nara. One device creates and shows it, as text and as a QR
 * code, and the other one reads it (docs/explanation/devices.md).
 */

/** Without I, L, O and U, which people confuse with others. Each character has five bits. */
const characters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/** 100 bits. The server knows its hash, so it could brute-force a much shorter code. */
const randomLength = 20;

/** The random characters and a check character, in groups of three for people who type them. */
export function newLinkCode(): string {
  const values = [...crypto.getRandomValues(new Uint8Array(randomLength))].map(
    (byte) => byte % characters.length,
  );
  return inGroups([...values, checksumOf(values)].map((value) => characters[value]).join(""));
}

/**
 * Finds the code in what somebody typed, pasted or scanned. It may be the end of a link.
 *
 * @returns undefined if there is none, or if it is mistyped
 */
export function parseLinkCode(text: string): string | undefined {
  const code = text
    .slice(text.lastIndexOf("#") + 1)
    .replace(/[\s-]/g, "")
    .toUpperCase()
    .replaceAll("O", "0")
    .replace(/[IL]/g, "1");
  const values = [...code].map((character) => characters.indexOf(character));
  const isComplete = values.length === randomLength + 1 && values.every((value) => value >= 0);
  return isComplete && checksumOf(values.slice(0, -1)) === values.at(-1)
    ? inGroups(code)
    : undefined;
}

/** A polynomial checksum in GF(32), modulo x⁵ + x² + 1. It detects any one wrong character, and any swap of two. */
const checksumOf = (values: readonly number[]): number =>
  values.reduce((sum, value) => {
    const shifted = (sum ^ value) << 1;
    return shifted < 32 ? shifted : shifted ^ 0b100101;
  }, 0);

const inGroups = (code: string): string => code.replace(/(.{3})(?=.)/g, "$1 ");
