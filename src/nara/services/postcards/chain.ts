/**
 * The chain of hops of a postcard. Each nara that carries it signs the message and all earlier hops
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2; docs/reference/protocol/identity.md §11, 2). The signature
 * of a hop covers neither its own stamp nor its own time. The next hop covers them, so nothing
 * covers those of the last one.
 */
import { createGrowingHash, sha256 } from "#sha256";
import type { Crypto, KeyPair, SignatureClaim } from "../../base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { base64ErrorIndex } from "../../codec/base64-error.ts";
import { goString } from "../../codec/go-json.ts";
import { encodeGo, list, struct, text, type ValueOf } from "../../codec/go-types.ts";
import { stamps } from "../../events/stamps.ts";
import { type Postcard, postcardHop } from "../../mesh/wire/postcard.ts";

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

export const hopDigest = (card: Postcard, previous: readonly Hop[], nara: string): Uint8Array =>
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
