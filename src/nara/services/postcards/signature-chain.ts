/**
 * The signature chain of a postcard (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/identity.md §11, 2).
 * Each nara that carries a postcard appends a hop, which signs the message and all earlier hops. A
 * hop also has a stamp (an emoji) and a timestamp. Only the next hop signs these two fields, so
 * they are unauthenticated in the last hop.
 * In the protocol, the originator (the author) does not sign a new postcard, so anyone can forge
 * one. This implementation therefore appends the author's signature to the postcard's id. Naras of
 * the Go reference implementation forward the id unchanged, whereas they would drop an extra JSON
 * field (docs/reference/differences.md, Postcards and places).
 */

import { createGrowingHash, sha256 } from "#sha256";
import type { NaraName } from "../../base/authorship.ts";
import type { Crypto, KeyPair, SignatureClaim } from "../../base/ports.ts";
import { base64ErrorIndex, decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { goString } from "../../codec/go-format.ts";
import { encodeGo, list, struct, text, type ValueOf } from "../../codec/go-types.ts";
import { utf8 } from "../../codec/utf8.ts";
import { stamps } from "../../events/gestures.ts";
import { type Postcard, postcardHop } from "../../mesh/wire/protocol.ts";

export type Hop = ValueOf<typeof postcardHop>;

/** The number of digest bytes in a postcard id (§2). */
const idBytes = 16;

const signedType = struct({
  id: text,
  message: text,
  originator: text,
  previous_hops: list(postcardHop),
  current_nara: text,
});

/** Creates a postcard without hops. `tsNs` is in Unix nanoseconds. */
export function newPostcard(originator: string, message: string, tsNs: bigint): Postcard {
  const digest = sha256(`${originator}:${message}:${tsNs}`);
  return { id: encodeBase64(digest.subarray(0, idBytes)), message, originator, hops: [] };
}

/** Replaces the beginning of an id. It is valid base64, and the author's signature covers it. */
const scriptedPrefix = "scripted";

/**
 * Marks a new postcard as part of a resident's script. Its journey causes no events, and so no clout.
 *
 * @param addressee the visitor whom the message names. The id has the name's offset and length, as
 *   two hexadecimal digits each, because carriers preserve no other field
 */
export function asScripted(card: Postcard, addressee = ""): Postcard {
  const digits = [card.message.indexOf(addressee), addressee.length].map((number) =>
    number.toString(16).padStart(2, "0"),
  );
  const prefix = `${scriptedPrefix}to${digits.join("")}`;
  return { ...card, id: prefix + card.id.slice(prefix.length) };
}

/** Returns the name of the visitor whom a scripted postcard welcomes. */
export function addresseeOf({ id, message }: Postcard): string | undefined {
  const [, offset = "0", length = "0"] = /^scriptedto([\da-f]{2})([\da-f]{2})/.exec(id) ?? [];
  return (
    message.slice(Number.parseInt(offset, 16)).slice(0, Number.parseInt(length, 16)) || undefined
  );
}

export const isScripted = ({ id }: Postcard): boolean => id.startsWith(scriptedPrefix);

/** Replaces the beginning of an id, and is followed by Unix seconds as eight hexadecimal digits. */
const datedPrefix = "sent";

/** Writes the time into a new postcard's id, so that a replay of the signed postcard can be detected. */
export const withDate = (card: Postcard, sentAtS: number): Postcard => {
  const prefix = datedPrefix + sentAtS.toString(16).padStart(8, "0");
  return { ...card, id: prefix + card.id.slice(prefix.length) };
};

/** Returns when a postcard was sent, in Unix seconds, or undefined if its id has no date. */
export function dateOf({ id }: Postcard): number | undefined {
  const digits = id.startsWith(datedPrefix) && /^.{4}([\da-f]{8})/.exec(id)?.[1];
  return digits ? Number.parseInt(digits, 16) : undefined;
}

/** Returns a postcard's hops. Some naras encode an empty list as `null`, or omit it. */
export const hopsOf = (card: Postcard): readonly Hop[] => card.hops ?? [];

/** Returns the JSON text whose SHA-256 hash `nara` signs when it appends its hop. */
export const hopText = (card: Postcard, previous: readonly Hop[], nara: string): string =>
  encodeGo(signedType, {
    id: card.id,
    message: card.message,
    originator: card.originator,
    previous_hops: previous,
    current_nara: nara,
  });

const hopDigest = (card: Postcard, previous: readonly Hop[], nara: string): Uint8Array =>
  sha256(hopText(card, previous, nara));

/** Returns the stamp for the hop that follows `hopsBefore` earlier hops. */
export const stampAfter = (hopsBefore: number): string => stamps[hopsBefore % stamps.length] ?? "";

/** Returns a copy of the postcard with a signed hop appended. `atS` is in Unix seconds. */
export function withHop(
  card: Postcard,
  nara: string,
  keyPair: Pick<KeyPair, "sign">,
  atS: bigint,
): Postcard {
  const previous = hopsOf(card);
  const signature = encodeBase64(keyPair.sign(hopDigest(card, previous, nara)));
  const hop = { nara, timestamp: atS, signature, stamp: stampAfter(previous.length) };
  return { ...card, hops: [...previous, hop] };
}

/** Returns whether the postcard is back at its originator, who has signed the last hop. */
export const isComplete = (card: Postcard): boolean =>
  hopsOf(card).at(-1)?.nara === card.originator;

export const hasVisited = (card: Postcard, nara: string): boolean =>
  hopsOf(card).some((hop) => hop.nara === nara);

/**
 * Verifies all hops. Returns an error for the first invalid hop, worded as in the Go reference
 * implementation, or undefined if the chain is valid.
 *
 * @param keyOf Returns the pinned key for a name, or undefined if it is unknown.
 */
export async function validateChain(
  card: Postcard,
  keyOf: (name: string) => Uint8Array | undefined,
  verify: Crypto["verify"],
): Promise<string | undefined> {
  const hops = hopsOf(card);
  const claims: SignatureClaim[] = [];
  let decodeError: string | undefined;
  // Each hop's signed text shares a prefix with the next one. Hashing that prefix incrementally
  // keeps verification linear in the number of hops.
  const digestWith = createGrowingHash();
  let newText = hopText(card, [], "").slice(0, -endOfText("").length);
  for (const [index, hop] of hops.entries()) {
    const publicKey = keyOf(hop.nara);
    const signature = decodeBase64(hop.signature);
    if (publicKey === undefined) decodeError = `unknown public key for ${hop.nara}`;
    else if (signature === undefined) decodeError = badEncoding(hop);
    else claims.push({ publicKey, message: digestWith(newText, endOfText(hop.nara)), signature });
    if (decodeError !== undefined) break;
    newText = (index === 0 ? "" : ",") + encodeGo(postcardHop, hop);
  }
  const invalidIndex = (await verify(claims)).indexOf(false);
  const invalidHop = hops[invalidIndex];
  if (invalidHop === undefined) return decodeError;
  return `invalid signature from ${invalidHop.nara} at hop ${invalidIndex}`;
}

/** Returns the digest that the hop at `index` must have signed. */
export function digestAt(card: Postcard, index: number): Uint8Array {
  const hops = hopsOf(card);
  return hopDigest(card, hops.slice(0, index), hops[index]?.nara ?? "");
}

/** Returns the suffix that follows the earlier hops in {@link hopText}. */
const endOfText = (nara: string): string => `],"current_nara":${goString(nara)}}`;

const badEncoding = ({ nara, signature }: Hop): string =>
  `invalid signature encoding for ${nara}: ` +
  `illegal base64 data at input byte ${base64ErrorIndex(signature) ?? 0}`;

/**
 * Matches an id with an author signature: the protocol's id followed by an Ed25519 signature, both
 * in base64.
 */
const signedId = /^(?<baseId>[A-Za-z0-9+/]{22}==)(?<signature>[A-Za-z0-9+/]{86}==)$/;

/** Appends the author's signature to the id of a new postcard without hops. */
export const signAsAuthor = (card: Postcard, keyPair: Pick<KeyPair, "sign">): Postcard => ({
  ...card,
  id: card.id + encodeBase64(keyPair.sign(signedBytes(card))),
});

/**
 * The nara that is provably responsible for a postcard. Pages show this name, and never an
 * unverified originator.
 *
 * @category View
 */
export interface PostcardSigner {
  readonly name: NaraName;
  /** The public key that verified the name, in base64. */
  readonly key: string;
  /**
   * `forwarder` means that the author is unverified, and that the named nara signed the first hop.
   */
  readonly role: "author" | "forwarder";
}

export interface AuthorshipDeps {
  readonly verify: Crypto["verify"];
  /** Returns the pinned key for a name, in base64. */
  keyOf(name: string): string | undefined;
  /** Returns whether `name` may be a Go nara, which does not add an author signature. */
  looksLikeGoNara(name: string): boolean;
}

/**
 * Returns the verified author of a postcard, or else the signer of its first hop, or else
 * undefined.
 * Go naras add no author signature, so a Go nara counts as the author if it signed the HTTP request
 * that delivered the postcard. This weak proof is accepted only for Go naras: a request's signature
 * does not cover its body, so any recipient can replay the headers with another postcard.
 * @param card The postcard as received. Its hops must be verified before the result is used.
 * @param caller The nara that signed the request, or undefined if the headers were replayed.
 */
export async function findSigner(
  card: Postcard,
  caller: string | undefined,
  { verify, keyOf, looksLikeGoNara }: AuthorshipDeps,
): Promise<PostcardSigner | undefined> {
  const { originator } = card;
  const [firstHop] = hopsOf(card);
  const key = keyOf(originator);
  if (key !== undefined) {
    const author = { name: originator, key, role: "author" } as const;
    if (await isSignedBy(card, author, verify)) return author;
    if (firstHop === undefined && caller === originator && looksLikeGoNara(originator))
      return author;
  }
  const signerKey = firstHop && keyOf(firstHop.nara);
  if (firstHop === undefined || signerKey === undefined) return undefined;
  return { name: firstHop.nara, key: signerKey, role: "forwarder" };
}

/**
 * Returns whether a signature in the postcard itself proves the role of `accountable`. False for an
 * author that was identified only by its request headers.
 */
export async function isSignedBy(
  card: Postcard,
  accountable: PostcardSigner,
  verify: Crypto["verify"],
): Promise<boolean> {
  const claim = findClaim(card, accountable);
  return claim !== undefined && (await verify([claim]))[0] === true;
}

function findClaim(
  card: Postcard,
  { name, key, role }: PostcardSigner,
): SignatureClaim | undefined {
  const claim = (message: Uint8Array, encoded: string) => {
    const [publicKey, signature] = [decodeBase64(key), decodeBase64(encoded)];
    return publicKey && signature && { publicKey, message, signature };
  };
  if (role === "forwarder") {
    const [hop] = hopsOf(card);
    return hop?.nara === name ? claim(digestAt(card, 0), hop.signature) : undefined;
  }
  const { baseId, signature } = signedId.exec(card.id)?.groups ?? {};
  if (baseId === undefined || signature === undefined || card.originator !== name) return undefined;
  return claim(signedBytes({ ...card, id: baseId }), signature);
}

/** Returns the bytes that the author signs. The first element provides domain separation. */
const signedBytes = ({ id, originator, message }: Postcard): Uint8Array =>
  utf8(JSON.stringify(["nara:postcard:v1", id, originator, message]));

/**
 * The points that the Go reference implementation awards for a completed postcard. Only the web API
 * shows these points. They do not affect clout, which is computed from events (§2).
 */
const originatorReward = 10;
const carrierReward = 2;

/** Returns each nara's reward by name. Empty until the postcard has returned to its originator. */
export function rewardsOf(card: Postcard): ReadonlyMap<string, number> {
  if (!isComplete(card)) return new Map();
  const carriers = hopsOf(card).filter((hop) => hop.nara !== card.originator);
  return new Map([
    [card.originator, originatorReward],
    ...carriers.map((hop): [string, number] => [hop.nara, carrierReward]),
  ]);
}
