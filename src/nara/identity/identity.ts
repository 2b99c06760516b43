/**
 * The immutable identity of a nara, derived from its soul and its name, and validation of the souls
 * and names that users enter.
 */

import { sha256 } from "#sha256";
import type { Personality } from "../base/appearance.ts";
import type { Random } from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import { personalFlair } from "./flair.ts";
import {
  fallbackNames,
  isGenericName,
  isValidOwnName,
  isValidPeerName,
  nameFromSeed,
} from "./names.ts";
import { personalityOf } from "./personality.ts";
import {
  bindSoul,
  findNonBase58,
  formatSoul,
  isBoundTo,
  mintSoulWithGeneratedName,
  naraId,
  parseSoul,
  type Soul,
  type SoulError,
} from "./soul.ts";
import { gemstones, pick } from "./words.ts";

export interface Identity {
  readonly name: string;
  /** Secret. `crypto.keyPair(soul.seed)` gives the signing keys. */
  readonly soul: Soul;
  /** The soul in base58. Secret. */
  readonly soulText: string;
  readonly id: string;
  /**
   * Whether the soul is bound to this name. An invalid bond only causes a warning
   * (docs/reference/protocol/identity.md §1).
   */
  readonly bondValid: boolean;
  readonly personality: Personality;
  readonly gemstone: string;
  readonly personalFlair: string;
  /** Whether the soul was created just now, in which case no peer can know this nara yet. */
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
 * Creates the identity of a new nara, with a name generated from its soul.
 *
 * @param fingerprint 32 random bytes
 */
export function mintIdentity(fingerprint: Uint8Array): Identity {
  const soul = mintSoulWithGeneratedName(fingerprint);
  return { ...createIdentity(soul, nameFromSeed(soul.seed)), isNewborn: true };
}

/** Creates a new nara whose personality `suits`. A personality cannot be set, so this tries souls. */
export function mintSuitableIdentity(
  random: Pick<Random, "bytes">,
  suits: (personality: Personality) => boolean,
): Identity {
  const identity = mintIdentity(random.bytes(32));
  return suits(identity.personality) ? identity : mintSuitableIdentity(random, suits);
}

/**
 * Returns the identity for a soul and a user-supplied name, or undefined if the name is not
 * allowed. An empty name or a generic host name such as "localhost" is replaced by a generated name
 * (docs/reference/protocol/identity.md §1, Resolution), or by the fallback name that the soul is
 * bound to.
 *
 * A name that passes the strict {@link isValidOwnName} is allowed with any soul. A name that passes
 * only the more lenient `isValidPeerName` is allowed if the soul is bound to it.
 */
export function identityNamed(soul: Soul, givenName: string): Identity | undefined {
  if (givenName === "" || isGenericName(givenName)) {
    const fallback = fallbackNames(soul.seed).find((name) => isBoundTo(soul, name));
    return createIdentity(soul, fallback ?? nameFromSeed(soul.seed));
  }
  const isName =
    isValidOwnName(givenName) || (isValidPeerName(givenName) && isBoundTo(soul, givenName));
  return isName ? createIdentity(soul, givenName) : undefined;
}

export type IdentityError =
  | { readonly code: "empty-soul" }
  | { readonly code: "soul-length"; readonly length: number }
  | { readonly code: "soul-character"; readonly character: string }
  | { readonly code: "invalid-name" | "generic-name"; readonly name: string };

/**
 * Parses a soul and a name into an identity. The error never contains the soul, because the soul
 * is secret.
 */
export function identityOf(given: {
  readonly soul: string;
  readonly name: string;
}): Result<Identity, IdentityError> {
  const parsed = parseSoul(given.soul);
  if (!parsed.ok) return err(soulError(given.soul, parsed.error));
  const identity = identityNamed(parsed.value, given.name);
  return identity === undefined ? err(nameError(given.name)) : ok(identity);
}

/**
 * Returns the identity that a nara gets when it is renamed, or an error if the name is not allowed.
 * The seed changes, so that the old and the new nara do not share a key. The seed is XORed with the
 * hashes of both names, so returning to an earlier name restores the earlier key.
 */
export function renamedIdentity(current: Identity, name: string): Result<Identity, IdentityError> {
  if (!isValidOwnName(name)) return err(nameError(name));
  if (isGenericName(name)) return err({ code: "generic-name", name });
  let { seed } = current.soul;
  for (const hash of [sha256(current.name), sha256(name)])
    seed = seed.map((byte, index) => byte ^ (hash[index] ?? 0));
  return ok(createIdentity(bindSoul(seed, name), name));
}

/** Returns the fallback names that the nara has not tried yet, in order. */
export function nextNamesOf({ soul, name }: Pick<Identity, "soul" | "name">): readonly string[] {
  const names = fallbackNames(soul.seed);
  return names.slice(names.lastIndexOf(name) + 1);
}

/**
 * Returns the identity to use if the nara's name is taken, or undefined if no fallback name is left.
 * The key stays the same, and with it the user data, the friends and the mailbox.
 *
 * @param ownedName the fallback name that the key already owns, if any
 */
export function withNextName(identity: Identity, ownedName?: string): Identity | undefined {
  const { seed } = identity.soul;
  const next = ownedName ?? nextNamesOf(identity)[0];
  return next === undefined ? undefined : createIdentity(bindSoul(seed, next), next);
}

/**
 * Like `withNextName`. A new name changes the soul, and with it the personality, so this skips the
 * names that do not suit.
 */
export function withNextSuitableName(
  identity: Identity,
  ownedName: string | undefined,
  suits: (personality: Personality) => boolean,
): Identity | undefined {
  return (ownedName === undefined ? nextNamesOf(identity) : [ownedName])
    .flatMap((name) => withNextName(identity, name) ?? [])
    .find(({ personality }) => suits(personality));
}

function soulError(text: string, error: SoulError): IdentityError {
  if (text === "") return { code: "empty-soul" };
  if (error === "not 40 bytes") return { code: "soul-length", length: text.length };
  return { code: "soul-character", character: findNonBase58(text) ?? "" };
}

const nameError = (name: string): IdentityError => ({
  code: "invalid-name",
  name: name.slice(0, 80),
});

/**
 * Returns a nara's gemstone: the first of its emoji badges, shown only if its bond is valid
 * (docs/reference/protocol/identity.md §3).
 */
export function gemstoneOf(name: string, soulText: string): string {
  const index = hash64(utf8(name), utf8(soulText)) % BigInt(gemstones.length);
  return pick(gemstones, Number(index));
}
