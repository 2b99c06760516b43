/**
 * Generates and validates the names of naras. "§" refers to docs/reference/protocol/identity.md.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import { maxNameCodePoints } from "../base/limits.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import { createGoRand } from "./go-rand.ts";
import { adjectives, nouns, pick } from "./words.ts";

/**
 * Substrings of default host names (§1). The Go implementation also lists `Mac`, which is omitted
 * here: names are lower-cased before the comparison, so it could never match.
 */
const genericParts = [
  "localhost",
  "raspberrypi",
  "raspberry",
  "debian",
  "ubuntu",
  "nixos",
  "nara",
] as const;

/** The name that the protocol specifies for an empty id (§3). */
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

/**
 * Returns whether the name has the form of a generated name, and therefore contains no user-chosen
 * words.
 */
export function isGeneratedName(name: string): boolean {
  const [, adjective = "", noun = ""] = /^([^-]+)-([^-]+)-\d{3}$/.exec(name) ?? [];
  return isOneOf(adjective, adjectives) && isOneOf(noun, nouns);
}

/**
 * Removes the number from a generated name. In a village that is embedded in a website, residents
 * have names without a number, and visitors have names with one. Clients can therefore tell them
 * apart by name alone.
 */
export const villageResidentName = (generatedName: string): string =>
  generatedName.slice(0, -"-000".length);

/** Returns whether the name has the form that {@link villageResidentName} produces. */
export const isVillageResidentName = (name: string): boolean => isGeneratedName(`${name}-000`);

const isOneOf = (word: string, words: readonly string[]): boolean => words.includes(word);

/** Generates a name from a soul's seed, using the seed in lower-case hex as the id (§3). */
export function nameFromSeed(seed: Uint8Array): string {
  return generateName(bytesToHex(seed));
}

/** The number of names that a seed can fall back to. A tunnel handshake accepts no more. */
const fallbackCount = 8;

/**
 * Returns the names that a nara tries in order if its name is taken. They derive from the seed, so
 * all of a user's devices choose the same one.
 */
export const fallbackNames = (seed: Uint8Array): readonly string[] =>
  Array.from({ length: fallbackCount }, (_, index) => generateName(`${bytesToHex(seed)} ${index}`));

/**
 * Returns whether the name looks like a default host name, or like a container id (twelve or more
 * hex digits). Many machines share such names, so they are always replaced by a generated name
 * (§1).
 */
export function isGenericName(name: string): boolean {
  // Go lower-cases "İ" to a plain "i", whereas JavaScript would add a combining dot.
  const lower = name.replaceAll("İ", "i").toLowerCase();
  return genericParts.some((part) => lower.includes(part)) || /^[0-9a-f]{12,}$/.test(lower);
}

/**
 * Returns whether this implementation allows the name for its own naras. Such names are safe in
 * MQTT topics, host names and signed texts.
 */
export function isValidOwnName(name: string): boolean {
  return /^[a-z0-9][a-z0-9-]{0,62}$/.test(name);
}

/**
 * Returns whether the name is acceptable for a peer: at most 63 code points in NFC, consisting of
 * letters and digits of any script, `.`, `_` and `-` (docs/reference/differences.md, Presence).
 */
export function isValidPeerName(name: string): boolean {
  if (/^[A-Za-z0-9._-]{1,63}$/.test(name)) return true;
  const isShort = name.length <= 2 * maxNameCodePoints && [...name].length <= maxNameCodePoints;
  return isShort && /^[\p{L}\p{Nd}._-]+$/u.test(name) && name === name.normalize("NFC");
}
