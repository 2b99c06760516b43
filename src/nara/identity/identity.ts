/**
 * The unchangeable properties of a nara, which follow from its soul and its name, and the validation of
 * souls and names that users enter.
 */

import { sha256 } from "#sha256";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import { english, type Texts } from "../base/texts.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import { personalFlair } from "./flair.ts";
import { createGoRand } from "./go-rand.ts";
import type { Personality } from "./looks.ts";
import { isGenericName, isValidOwnName, isValidPeerName, nameFromSeed } from "./names.ts";
import {
  bindSoul,
  findNonBase58,
  formatSoul,
  isBoundTo,
  mintSoulWithGeneratedName,
  naraId,
  parseSoul,
  type Soul,
  type SoulRefusal,
} from "./soul.ts";
import { gemstones, pick } from "./words.ts";

export interface Identity {
  readonly name: string;
  /** Secret. `crypto.keyPair(soul.seed)` gives the signing keys. */
  readonly soul: Soul;
  /** Secret. */
  readonly soulText: string;
  readonly id: string;
  /**
   * The soul was made for this name. An invalid bond only causes a warning
   * (docs/reference/protocol/identity.md §1).
   */
  readonly bondValid: boolean;
  readonly personality: Personality;
  readonly gemstone: string;
  readonly personalFlair: string;
  /** Its soul was created just now, so no other nara can know it. */
  readonly isNewborn: boolean;
}

export function createIdentity(soul: Soul, name: string): Identity {
  const soulText = formatSoul(soul);
  const personality = personalityOf(soulText);
  return {
    name,
    soul,
    soulText,
    id: naraId(soul, name),
    bondValid: isBoundTo(soul, name),
    personality,
    gemstone: gemstoneOf(name, soulText),
    personalFlair: personalFlair(name, personality.sociability),
    isNewborn: false,
  };
}

/**
 * Creates a new nara. Its name is generated from its soul.
 *
 * @param fingerprint 32 random bytes
 */
export function mintIdentity(fingerprint: Uint8Array): Identity {
  const soul = mintSoulWithGeneratedName(fingerprint);
  return { ...createIdentity(soul, nameFromSeed(soul.seed)), isNewborn: true };
}

/**
 * The nara with this soul and the name that a person gave it. If the name is empty or one that many
 * machines have, the soul generates another name (docs/reference/protocol/identity.md §1, Resolution).
 * Undefined if a nara cannot have the name. A broken bond is accepted.
 */
export function identityNamed(soul: Soul, givenName: string): Identity | undefined {
  if (givenName === "" || isGenericName(givenName)) {
    return createIdentity(soul, nameFromSeed(soul.seed));
  }
  const isName =
    isValidOwnName(givenName) || (isValidPeerName(givenName) && isBoundTo(soul, givenName));
  return isName ? createIdentity(soul, givenName) : undefined;
}

/** Reads a soul and its name. Refusals never contain the soul, because it is secret. */
export function identityOf(
  given: {
    readonly soul: string;
    readonly name: string;
  },
  texts: Texts = english,
): Outcome<Identity> {
  const parsed = parseSoul(given.soul);
  if (!parsed.ok) return refuse(soulError(given.soul, parsed.refusal, texts));
  const identity = identityNamed(parsed.value, given.name);
  return identity === undefined ? refuse(nameError(given.name, texts)) : accept(identity);
}

/**
 * Each name gets its own seed, so that the two naras do not share a key. The seed is mixed with the hashes
 * of both names by XOR, so a nara that takes an earlier name again gets its earlier key.
 */
export function renamedIdentity(present: Identity, name: string, texts: Texts): Outcome<Identity> {
  if (!isValidOwnName(name)) return refuse(nameError(name, texts));
  if (isGenericName(name)) return refuse(texts.host.genericName(name));
  let { seed } = present.soul;
  for (const hash of [sha256(present.name), sha256(name)])
    seed = seed.map((byte, at) => byte ^ (hash[at] ?? 0));
  return accept(createIdentity(bindSoul(seed, name), name));
}

function soulError(text: string, refusal: SoulRefusal, { host }: Texts): string {
  if (text === "") return host.emptySoul;
  if (refusal === "not 40 bytes") return host.soulLength(text.length);
  return host.soulCharacter(findNonBase58(text) ?? "");
}

const nameError = (name: string, { host }: Texts): string => host.badName(name.slice(0, 80));

/**
 * Computes the personality from the soul (docs/reference/protocol/identity.md §3).
 *
 * The order of the three random numbers is part of the protocol.
 */
export function personalityOf(soulText: string): Personality {
  const random = createGoRand(hash64(utf8(soulText)));
  const agreeableness = random.intn(100);
  const sociability = random.intn(100);
  const chill = random.intn(100);
  return { agreeableness, sociability, chill };
}

/** The gem in the flair of a nara whose bond is valid (docs/reference/protocol/identity.md §3). */
export function gemstoneOf(name: string, soulText: string): string {
  const index = hash64(utf8(name), utf8(soulText)) % BigInt(gemstones.length);
  return pick(gemstones, Number(index));
}
