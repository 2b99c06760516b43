/**
 * Names of naras: how they are generated, and which ones are allowed (docs/reference/protocol/identity.md
 * §3).
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import { maxNameCodePoints } from "../base/limits.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import { createGoRand } from "./go-rand.ts";
import { adjectives, nouns, pick } from "./words.ts";

/** Parts of default names of machines (§1). `Mac` is listed there too, but can never match. */
const genericParts = [
  "localhost",
  "raspberrypi",
  "raspberry",
  "debian",
  "ubuntu",
  "nixos",
  "nara",
] as const;

/** The name that the reference gives to a nara without an id (§3). */
const nameWithoutId = "unnamed-nara";

/** Generates a name such as `mystic-pizza-042`. The same id always gives the same name (§3). */
export function generateName(id: string): string {
  if (id === "") {
    return nameWithoutId;
  }
  const random = createGoRand(hash64(utf8(id)));
  const adjective = pick(adjectives, random.intn(adjectives.length));
  const noun = pick(nouns, random.intn(nouns.length));
  const number = String(random.intn(1000)).padStart(3, "0");
  return `${adjective}-${noun}-${number}`;
}

/** Whether the name could be a generated one. Such names contain no words that a person chose. */
export function isGeneratedName(name: string): boolean {
  const [, adjective = "", noun = ""] = /^([^-]+)-([^-]+)-\d{3}$/.exec(name) ?? [];
  return isOneOf(adjective, adjectives) && isOneOf(noun, nouns);
}

/**
 * The name for a resident of a village: a generated one without its number. No reader has such a name, so
 * pages know at once who is a reader.
 */
export const villageResidentName = (generatedName: string): string =>
  generatedName.slice(0, -"-000".length);

/** Whether the name could be that of a resident of a village. */
export const isVillageResidentName = (name: string): boolean => isGeneratedName(`${name}-000`);

const isOneOf = (word: string, words: readonly string[]): boolean => words.includes(word);

/** The name that is generated from the seed of a soul, in lower-case hex (§3). */
export function nameFromSeed(seed: Uint8Array): string {
  return generateName(bytesToHex(seed));
}

/**
 * Whether many machines have this name. Then a name is generated instead, even if this one was
 * requested (§1). Twelve or more hexadecimal digits are probably the id of a container.
 */
export function isGenericName(name: string): boolean {
  // Go converts each character to one lower-case character: İ becomes i. JavaScript would add a
  // combining dot.
  const lower = name.replaceAll("İ", "i").toLowerCase();
  return genericParts.some((part) => lower.includes(part)) || /^[0-9a-f]{12,}$/.test(lower);
}

/**
 * Whether a nara of this project may have the name. Such names are safe in topics, host names and
 * signed texts.
 */
export function isValidOwnName(name: string): boolean {
  return /^[a-z0-9][a-z0-9-]{0,62}$/.test(name);
}

/**
 * Whether another nara may have the name: letters and digits of any script in NFC, `.`, `_` and
 * `-`, at most 63 code points (docs/reference/differences.md, Presence).
 */
export function isValidPeerName(name: string): boolean {
  if (/^[A-Za-z0-9._-]{1,63}$/.test(name)) return true;
  const isShort = name.length <= 2 * maxNameCodePoints && [...name].length <= maxNameCodePoints;
  return isShort && /^[\p{L}\p{Nd}._-]+$/u.test(name) && name === name.normalize("NFC");
}
