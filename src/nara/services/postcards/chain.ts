/**
 * The signatures on a postcard (docs/reference/protocol/mesh-runtime-checkpoints.md §2;
 * docs/reference/protocol/identity.md §11, 2).
 *
 * Each nara that carries a card adds a hop, in which it signs the message and all earlier hops. A hop's
 * own stamp and time are covered only by the next hop, so nothing covers those of the last one.
 *
 * The protocol has no signature of the originator, so anybody can write any name on a card. Our naras
 * append one to the card's id. Go naras treat the id as opaque and forward it unchanged, whereas they
 * would drop an extra JSON field (docs/reference/differences.md, Postcards and places).
 */
import { createGrowingHash, sha256 } from "#sha256";
import type { Crypto, KeyPair, SignatureClaim } from "../../base/ports.ts";
import { base64ErrorIndex, decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { goString } from "../../codec/go-format.ts";
import { encodeGo, list, struct, text, type ValueOf } from "../../codec/go-types.ts";
import { utf8 } from "../../codec/utf8.ts";
import { stamps } from "../../events/gestures.ts";
import { type Postcard, postcardHop } from "../../mesh/wire/protocol.ts";

export type Hop = ValueOf<typeof postcardHop>;

/** Bytes of the digest that are used for the id (§2). */
const idBytes = 16;

const signedType = struct({
  id: text,
  message: text,
  originator: text,
  previous_hops: list(postcardHop),
  current_nara: text,
});

/** A new postcard without hops. @param tsNs Unix nanoseconds */
export function newPostcard(originator: string, message: string, tsNs: bigint): Postcard {
  const digest = sha256(`${originator}:${message}:${tsNs}`);
  return { id: encodeBase64(digest.subarray(0, idBytes)), message, originator, hops: [] };
}

/** The hops so far. Some naras write `null` for an empty list, or leave it out. */
export const hopsOf = (card: Postcard): readonly Hop[] => card.hops ?? [];

/** The JSON text whose SHA-256 hash the next nara signs. */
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

/** The stamp for a number of earlier hops. */
export const stampAfter = (hopsBefore: number): string => stamps[hopsBefore % stamps.length] ?? "";

/** Adds a hop to a postcard. @param atS Unix seconds */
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

/** Whether the last hop shows that the postcard has come home. */
export const isComplete = (card: Postcard): boolean =>
  hopsOf(card).at(-1)?.nara === card.originator;

export const hasVisited = (card: Postcard, nara: string): boolean =>
  hopsOf(card).some((hop) => hop.nara === nara);

/**
 * Finds the first invalid hop, and describes it in the reference's words. Undefined if all hops are
 * valid.
 *
 * @param keyOf finds the pinned key for a name; undefined if it is unknown
 */
export async function chainFault(
  card: Postcard,
  keyOf: (name: string) => Uint8Array | undefined,
  verify: Crypto["verify"],
): Promise<string | undefined> {
  const hops = hopsOf(card);
  const claims: SignatureClaim[] = [];
  let unreadable: string | undefined;
  // The signed texts begin alike. So each hop is printed and hashed once, not for each later hop again.
  const digestWith = createGrowingHash();
  let newText = hopText(card, [], "").slice(0, -endOfText("").length);
  for (const [index, hop] of hops.entries()) {
    const publicKey = keyOf(hop.nara);
    const signature = decodeBase64(hop.signature);
    if (publicKey === undefined) unreadable = `unknown public key for ${hop.nara}`;
    else if (signature === undefined) unreadable = badEncoding(hop);
    else claims.push({ publicKey, message: digestWith(newText, endOfText(hop.nara)), signature });
    if (unreadable !== undefined) break;
    newText = (index === 0 ? "" : ",") + encodeGo(postcardHop, hop);
  }
  const invalidIndex = (await verify(claims)).indexOf(false);
  const invalidHop = hops[invalidIndex];
  if (invalidHop === undefined) return unreadable;
  return `invalid signature from ${invalidHop.nara} at hop ${invalidIndex}`;
}

/** The digest that the hop at `index` must have signed. */
export function digestAt(card: Postcard, index: number): Uint8Array {
  const hops = hopsOf(card);
  return hopDigest(card, hops.slice(0, index), hops[index]?.nara ?? "");
}

/** What follows the earlier hops in {@link hopText}. */
const endOfText = (nara: string): string => `],"current_nara":${goString(nara)}}`;

const badEncoding = ({ nara, signature }: Hop): string =>
  `invalid signature encoding for ${nara}: ` +
  `illegal base64 data at input byte ${base64ErrorIndex(signature) ?? 0}`;

/** The reference's id, followed by an Ed25519 signature. Both are base64. */
const signedId = /^(?<baseId>[A-Za-z0-9+/]{22}==)(?<signature>[A-Za-z0-9+/]{86}==)$/;

/** @param card a new postcard without hops */
export const signAsAuthor = (card: Postcard, keyPair: Pick<KeyPair, "sign">): Postcard => ({
  ...card,
  id: card.id + encodeBase64(keyPair.sign(signedBytes(card))),
});

/** The nara that answers for a postcard. The name on the card is never shown unless it is proven. */
export interface Accountable {
  readonly name: string;
  /** The public key that proved it, in base64. */
  readonly key: string;
  /** `forwarder`: the author is unproven, and this nara was the first to sign the card. */
  readonly role: "author" | "forwarder";
}

export interface AuthorshipDeps {
  readonly verify: Crypto["verify"];
  /** The pinned key for a name, in base64. */
  keyOf(name: string): string | undefined;
  /** Whether this nara may be a Go nara, which cannot sign its postcards. */
  mayBeGoNara(name: string): boolean;
}

/**
 * Finds the proven author of a postcard, or else its first signer. Undefined if there is neither.
 *
 * A request's signature does not cover its body, so whoever gets a call can replay its headers with
 * another card. A call by the originator therefore counts as proof only for naras that have no better one.
 *
 * @param card as it was received. Its hops must be verified before the result is used
 * @param caller the nara that signed the request; undefined if its headers were used before
 */
export async function findAccountable(
  card: Postcard,
  caller: string | undefined,
  { verify, keyOf, mayBeGoNara }: AuthorshipDeps,
): Promise<Accountable | undefined> {
  const { originator } = card;
  const [firstHop] = hopsOf(card);
  const key = keyOf(originator);
  if (key !== undefined) {
    const author = { name: originator, key, role: "author" } as const;
    if (await isSignedBy(card, author, verify)) return author;
    if (firstHop === undefined && caller === originator && mayBeGoNara(originator)) return author;
  }
  const signerKey = firstHop && keyOf(firstHop.nara);
  if (firstHop === undefined || signerKey === undefined) return undefined;
  return { name: firstHop.nara, key: signerKey, role: "forwarder" };
}

/** Whether the card itself proves the role of this nara. It is false for an author whom only a call has proven. */
export async function isSignedBy(
  card: Postcard,
  accountable: Accountable,
  verify: Crypto["verify"],
): Promise<boolean> {
  const claim = findClaim(card, accountable);
  return claim !== undefined && (await verify([claim]))[0] === true;
}

function findClaim(card: Postcard, { name, key, role }: Accountable): SignatureClaim | undefined {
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

/** The first element separates these bytes from everything else that a nara signs. */
const signedBytes = ({ id, originator, message }: Postcard): Uint8Array =>
  utf8(JSON.stringify(["nara:postcard:v1", id, originator, message]));

/** The reference's rewards, which only the web API shows. Clout is computed from events instead (§2). */
const originatorReward = 10;
const carrierReward = 2;

/** The reward of each nara by name; empty until the postcard has come home. */
export function rewardsOf(card: Postcard): ReadonlyMap<string, number> {
  if (!isComplete(card)) return new Map();
  const carriers = hopsOf(card).filter((hop) => hop.nara !== card.originator);
  return new Map([
    [card.originator, originatorReward],
    ...carriers.map((hop): [string, number] => [hop.nara, carrierReward]),
  ]);
}
