/**
 * With this handshake, a nara proves its key to a relay before the first frame (docs/reference/tunnel.md §2).
 * It has three text messages of JSON: challenge, answer, welcome. The answer signs all parts of the
 * challenge, so it is not valid at another relay, in another connection or later.
 */

import * as v from "valibot";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { type Guide, type KeyPair, maxGuides, type SignatureClaim } from "../nara/base/ports.ts";
import { parseJsonAs, wholeNumber } from "../nara/base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../nara/codec/base64.ts";
import { utf8 } from "../nara/codec/utf8.ts";

/** The WebSocket subprotocol. */
export const tunnelProtocol = "nara-tunnel";
/** The close reason of a tunnel whose key has opened another one. */
export const displacedReason = "opened again elsewhere";
/** The close reason of a tunnel whose key has been erased. */
export const erasedReason = "this nara has been erased";
/** The frames of docs/reference/tunnel.md §3. */
const tunnelVersion = 2;
/** The same as for signed requests of the mesh (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const maxClockSkewMs = 30_000;
/** Longest time between a challenge and its answer. */
export const handshakeTimeoutMs = 10_000;
/** How long the relay keeps a nara's address after its tunnel has ended. */
export const addressKeptMs = 30_000;
/** A name of 63 code points with 4 bytes each and a host of 255 characters fit easily. */
export const maxHandshakeBytes = 4 * 1024;
const nonceBytes = 32;
/** Why a nara does not answer the challenge of a relay from another release. */
export const otherVersionReason = "the relay speaks another version";
/** The close reason of a server that offers no tunnels. */
export const noMeshReason = "this server has no mesh";
/** Go naras live there, and all naras of a server that has few. */
export const firstVillage = 1;

/** Where a nara wants to live. Only a nara that is new to the server has a say. */
export interface VillageWish {
  /** The village in which it has lived since its start; 0 for none. */
  readonly village: number;
  /** The name of the friend who has invited it; "" for none. */
  readonly near: string;
}

export interface Challenge {
  /** 32 random bytes for this challenge only. */
  readonly nonce: Uint8Array;
  /** The relay's address as the nara called it, `host:port`. */
  readonly host: string;
  /** The relay's time, Unix milliseconds. */
  readonly timeMs: number;
}

export interface ChallengeAnswer {
  readonly name: string;
  readonly id: string;
  readonly publicKey: Uint8Array;
  /** The signature. Verify it before you believe anything in the answer. */
  readonly claim: SignatureClaim;
  /** Undefined if the nara does not use the plaza of this server, or knows no villages. */
  readonly wish: VillageWish | undefined;
}

export interface Welcome {
  /** The address at which others call the nara. The nara announces it as its mesh address. */
  readonly address: string;
  readonly village: number;
  /** The residents of that village. */
  readonly guides: readonly Guide[];
  /** The ephemeral X25519 key for the server API (relay-requests.ts). */
  readonly sessionKey?: Uint8Array | undefined;
}

/** The nara that answers a challenge. */
export interface TunnelIdentity {
  readonly name: string;
  readonly id: string;
  readonly keyPair: KeyPair;
}

export const base64Of = (byteCount: number) =>
  v.pipe(
    v.string(),
    v.check((text) => decodeBase64(text)?.length === byteCount),
  );
/** A list whose invalid entries are left out. */
export const lenientList = <Entry>(entry: v.GenericSchema<unknown, Entry>, maxLength: number) =>
  v.pipe(
    v.fallback(v.array(v.unknown()), []),
    v.transform((list) =>
      list.slice(0, maxLength).filter((item): item is Entry => v.is(entry, item)),
    ),
  );
/** The signed text has one line for each field. */
const singleLine = v.regex(/^[^\n\r]*$/);

const challengeSchema = v.object({
  versions: v.array(v.unknown()),
  nonce: base64Of(nonceBytes),
  host: v.string(),
  time: wholeNumber(1),
});
const versionSchema = v.object({ version: v.literal(tunnelVersion) });
const answerSchema = v.object({
  name: v.pipe(v.string(), singleLine),
  /** Base58. */
  id: v.pipe(v.string(), v.regex(/^[1-9A-HJ-NP-Za-km-z]{1,64}$/)),
  key: v.pipe(v.string(), singleLine),
  signature: v.string(),
});
const wishSchema = v.object({ village: wholeNumber(0), near: v.string() });
const welcomeSchema = v.object({
  ...versionSchema.entries,
  address: v.pipe(v.string(), v.maxLength(255)),
  village: v.fallback(wholeNumber(1), firstVillage),
  guides: v.optional(lenientList(v.object({ name: v.string(), key: base64Of(32) }), maxGuides), []),
  session: v.optional(v.string()),
});

const parseMessage = <Value>(schema: v.GenericSchema<unknown, Value>, text: string) =>
  text.length > maxHandshakeBytes ? undefined : parseJsonAs(schema, text);

export const challengeText = ({ nonce, host, timeMs }: Challenge): string =>
  JSON.stringify({ versions: [tunnelVersion], nonce: encodeBase64(nonce), host, time: timeMs });

export const welcomeText = ({ address, village, guides, sessionKey }: Welcome): string =>
  JSON.stringify({
    version: tunnelVersion,
    address,
    village,
    guides: guides.slice(0, maxGuides).map(({ name, publicKey }) => ({ name, key: publicKey })),
    session: sessionKey && encodeBase64(sessionKey),
  });

/**
 * Answers a challenge, or refuses one that must not be answered.
 *
 * @param calledHost the host that the nara called. If a relay forwards the challenge of another
 * relay, the hosts differ.
 * @param nowMs the nara's own time, Unix milliseconds.
 */
export function answerChallenge(
  text: string,
  identity: TunnelIdentity,
  calledHost: string,
  nowMs: number,
  wish?: VillageWish,
): Outcome<string> {
  const challenge = parseMessage(challengeSchema, text);
  if (challenge === undefined) return refuse("the server at this address is not a relay");
  const { versions, nonce, host, time } = challenge;
  if (!versions.includes(tunnelVersion)) return refuse(otherVersionReason);
  if (host !== calledHost) return refuse("the relay's challenge is meant for another host");
  const skewMs = nowMs - time;
  if (Math.abs(skewMs) > maxClockSkewMs) {
    const ahead = skewMs > 0 ? "ahead of" : "behind";
    return refuse(`this clock is ${Math.round(Math.abs(skewMs) / 1000)} s ${ahead} the relay's`);
  }
  const key = encodeBase64(identity.keyPair.publicKey);
  const { name, id } = identity;
  const signature = encodeBase64(
    identity.keyPair.sign(utf8(signedText({ nonce, host, time, name, id, key }))),
  );
  return accept(JSON.stringify({ version: tunnelVersion, name, id, key, signature, ...wish }));
}

/**
 * Reads the answer to a challenge. The signature is not verified here.
 *
 * @param nowMs the relay's time, Unix milliseconds.
 */
export function readAnswer(
  text: string,
  challenge: Challenge,
  nowMs: number,
): Outcome<ChallengeAnswer> {
  if (!parseMessage(versionSchema, text))
    return refuse(`this relay speaks version ${tunnelVersion}`);
  const answer = parseMessage(answerSchema, text);
  if (answer === undefined) return refuse("not an answer");
  const { name, id, key, signature } = answer;
  if (Math.abs(nowMs - challenge.timeMs) > maxClockSkewMs) return refuse("an answer too late");
  const publicKey = decodeBase64(key);
  const signatureBytes = decodeBase64(signature);
  if (publicKey?.length !== 32 || signatureBytes?.length !== 64) return refuse("not an answer");
  const message = utf8(
    signedText({
      nonce: encodeBase64(challenge.nonce),
      host: challenge.host,
      time: challenge.timeMs,
      name,
      id,
      key,
    }),
  );
  const wish = parseMessage(wishSchema, text);
  return accept({
    name,
    id,
    publicKey,
    wish,
    claim: { publicKey, message, signature: signatureBytes },
  });
}

export function readWelcome(text: string): Outcome<Welcome> {
  const welcome = parseMessage(welcomeSchema, text);
  if (welcome === undefined) return refuse("the relay sent an invalid welcome");
  const { address, village, guides, session } = welcome;
  return accept({
    address,
    village,
    guides: guides.map(({ name, key }) => ({ name, publicKey: key })),
    sessionKey: session === undefined ? undefined : decodeBase64(session),
  });
}

interface SignedFields {
  readonly nonce: string;
  readonly host: string;
  readonly time: number;
  readonly name: string;
  readonly id: string;
  readonly key: string;
}

/** No other signed text of a nara begins like this, because names have no spaces. */
const signedText = ({ nonce, host, time, name, id, key }: SignedFields): string =>
  ["nara tunnel v1", nonce, host, time, name, id, key].join("\n");
