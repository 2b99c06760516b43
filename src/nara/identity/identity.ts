/** The unchangeable properties of a nara, which follow from its soul and its name. */

import { personalFlair } from "./flair.ts";
import { gemstoneOf } from "./gemstone.ts";
import type { Personality } from "./looks.ts";
import { isGenericName, isValidOwnName, isValidPeerName, nameFromSeed } from "./names.ts";
import { personalityOf } from "./personality.ts";
import { formatSoul, isBoundTo, mintSoulWithGeneratedName, naraId, type Soul } from "./soul.ts";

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
