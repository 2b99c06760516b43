/** Base58 with the Bitcoin alphabet, for souls and ids (docs/reference/protocol/identity.md §1). */

const alphabet = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

/** Encodes `bytes`. Each leading zero byte becomes one `1`. */
export function encodeBase58(bytes: Uint8Array): string {
  let zeros = 0;
  while (zeros < bytes.length && bytes[zeros] === 0) zeros++;
  const digits: number[] = [];
  for (let index = zeros; index < bytes.length; index++)
    multiplyAndAdd(digits, 58, 256, bytes[index] ?? 0);
  return (
    "1".repeat(zeros) +
    digits
      .map((digit) => alphabet.charAt(digit))
      .reverse()
      .join("")
  );
}

/** Decodes `text`; undefined if it contains a character that is not in the alphabet. */
export function decodeBase58(text: string): Uint8Array<ArrayBuffer> | undefined {
  let zeros = 0;
  while (text.charAt(zeros) === "1") zeros++;
  const digits: number[] = [];
  for (let index = zeros; index < text.length; index++) {
    const digit = alphabet.indexOf(text.charAt(index));
    if (digit < 0) return undefined;
    multiplyAndAdd(digits, 256, 58, digit);
  }
  const bytes = new Uint8Array(zeros + digits.length);
  bytes.set(digits.reverse(), zeros);
  return bytes;
}

/**
 * Computes number · factor + addend in place. `digits` are the number's digits in `base`, lowest
 * first.
 */
function multiplyAndAdd(digits: number[], base: number, factor: number, addend: number): void {
  let carry = addend;
  for (let index = 0; index < digits.length; index++) {
    const sum = (digits[index] ?? 0) * factor + carry;
    digits[index] = sum % base;
    carry = Math.floor(sum / base);
  }
  for (; carry > 0; carry = Math.floor(carry / base)) digits.push(carry % base);
}
