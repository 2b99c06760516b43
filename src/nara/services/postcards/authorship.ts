/**
 * Proves who wrote a postcard (docs/reference/differences.md, Postcards and places).
 *
 * The protocol has no signature of the originator, so anybody can write any name on a card. Our naras
 * append one to the card's id. Go naras treat the id as opaque and forward it unchanged, whereas they
 * would drop an extra JSON field.
 */
import type { Crypto, KeyPair, SignatureClaim } from "../../base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { utf8 } from "../../codec/utf8.ts";
import type { Postcard } from "../../mesh/wire/postcard.ts";
import { digestAt, hopsOf } from "./chain.ts";
import type { Accountable } from "./postcards-view.ts";

/** The reference's id, followed by an Ed25519 signature. Both are base64. */
const signedId = /^(?<baseId>[A-Za-z0-9+/]{22}==)(?<signature>[A-Za-z0-9+/]{86}==)$/;

/** @param card a new postcard without hops */
export const signAsAuthor = (card: Postcard, keyPair: Pick<KeyPair, "sign">): Postcard => ({
  ...card,
  id: card.id + encodeBase64(keyPair.sign(signedBytes(card))),
});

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
