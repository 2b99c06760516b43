/**
 * The challenge-response handshake that opens a tunnel (docs/reference/tunnel.md §2). A tunnel is a
 * nara's WebSocket to a relay, the server component that forwards mesh requests. The handshake
 * authenticates the nara, and consists of three JSON text messages: the relay's challenge, the
 * nara's response, and the relay's welcome.
 *
 * The response signs every field of the challenge, so it cannot be replayed at another relay, on
 * another connection or at a later time.
 */

import * as v from "valibot";
import {
  type BootstrapPeer,
  type KeyPair,
  type MeshHint,
  maxBootstrapPeers,
  type RelayStatus,
  type SignatureClaim,
} from "../nara/base/ports.ts";
import { err, ok, type Result } from "../nara/base/result.ts";
import { keySchema, parseJsonAs, wholeNumber } from "../nara/base/schemas.ts";
import { decodeBase64, encodeBase64 } from "../nara/codec/base64.ts";
import { utf8 } from "../nara/codec/utf8.ts";
import { findVersionMismatch, tunnelVersion, versionParameter } from "./version.ts";

/** The WebSocket subprotocol. */
export const tunnelProtocol = "nara-tunnel";
/** The close reason when the same key has opened a newer tunnel. */
export const displacedReason = "opened again elsewhere";
/** The close reason when the nara's data has been erased from the server. */
export const erasedReason = "this nara has been erased";
/** The close reason when a relay that shuts down publishes the nara's last will. */
export const signedOffReason = "the server has stopped";
/** The close reason when the nara lives in another village from now on. */
export const movedReason = "this nara has moved to another village, and must start again";
/** The close reason when a private server does not know the nara. */
export const privateReason =
  "this server is private, and admits only naras with its village's link";
/** The close reason when a nara insists on a closed village that does not admit it. */
export const deadLinkReason = "the village's link no longer works, or the village is full";

/** The close reason when the server's store fails during a handshake. */
export const storeFailureReason = "the server's storage is unavailable";
/**
 * The same tolerance as for signed mesh requests
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export const maxClockSkewMs = 30_000;
/** The maximum time between a challenge and its response. */
export const handshakeTimeoutMs = 10_000;
/** How long a nara may take to reopen its tunnel, before the relay publishes its last will. */
export const tunnelGraceMs = 30_000;
/**
 * The size limit of a handshake message. It leaves ample space for a name of 63 four-byte code
 * points and a host of 255 characters.
 */
export const maxHandshakeBytes = 4 * 1024;
const nonceBytes = 32;
/**
 * The number of the default village. Go naras always join it, and other naras join it until it is
 * full.
 */
export const firstVillage = 1;

/**
 * Why a server does not grant a name.
 *
 * | refusal | meaning |
 * |---|---|
 * | taken | another key owns the name |
 * | full | the server has reached its capacity in users |
 * | quota | the client IP has reserved too many names today |
 * | failed | the server's store has failed |
 */
export type NameRefusal = (typeof nameRefusals)[number];
const nameRefusals = ["taken", "full", "quota", "failed"] as const;

/** Returns the close reason of a refusal. Naras parse it, so it is part of the protocol. */
export const nameRefusalReason = (refusal: NameRefusal, name: string): string =>
  ({
    taken: `the name ${name} belongs to another key here`,
    full: "this server is full, and accepts no new naras",
    quota: "too many new naras from your address",
    failed: storeFailureReason,
  })[refusal];

/** Bounds the look-ups that one handshake can cause. All fallback names of a seed fit. */
const maxNextNames = 8;

/** Returns the close reason for a taken name if the nara's key owns one of its next names. */
export const renamedReason = (ownedName: string): string => `this nara is now called ${ownedName}`;

/** Returns the name in a {@link renamedReason}. A relay cannot impose a name of its own choice. */
export const parseOwnedName = (
  reason: string | undefined,
  { nextNames }: TunnelIdentity,
): string | undefined => nextNames?.find((name) => renamedReason(name) === reason);

export function parseNameRefusal(
  reason: string | undefined,
  identity: TunnelIdentity,
): NameRefusal | undefined {
  if (parseOwnedName(reason, identity) !== undefined) return "taken";
  return nameRefusals.find((refusal) => nameRefusalReason(refusal, identity.name) === reason);
}

/**
 * The village that a nara would like to join. The relay considers it only if the nara has no
 * village assignment yet.
 */
export interface VillagePreference {
  /** The village that the nara has been in since it started, or 0 if it has not joined one. */
  readonly village: number;
  /** The name of the friend who invited the nara and whose village it wants to join, or "". */
  readonly near: string;
  /** The code of a closed village (village-code.ts). A private server considers it for any nara. */
  readonly link?: string | undefined;
  /** Whether to follow `link` from any village, and to be refused rather than live elsewhere. */
  readonly insists?: boolean | undefined;
  /** Asks a private server that does not admit the nara to erase it, for which it has no other way. */
  readonly erases?: boolean | undefined;
}

/**
 * Returns the query in which a nara states its version, and the `host:port` that it has dialled. The
 * relay needs that for the challenge, and a proxy may rewrite the headers.
 */
export const tunnelQuery = (host: string): string =>
  `?host=${host}&${versionParameter}=${tunnelVersion}`;

export interface Challenge {
  /** 32 random bytes for this challenge only. */
  readonly nonce: Uint8Array;
  /** The relay's address as the nara dialled it, as `host:port`. */
  readonly host: string;
  /** The relay's time, Unix milliseconds. */
  readonly timeMs: number;
}

export interface ChallengeResponse {
  readonly name: string;
  /** Not verified, because only the soul's owner can compute it. */
  readonly id: string;
  readonly publicKey: Uint8Array;
  /** The signature that the caller must verify. The other fields are untrusted until then. */
  readonly claim: SignatureClaim;
  readonly nextNames: readonly string[];
  /** Undefined if the nara does not use this server's plaza. */
  readonly villagePreference: VillagePreference | undefined;
}

/** The part of the welcome that can change. The relay then sends it again, as a text message. */
export interface TunnelStatus {
  /** The nara's mesh address. The nara announces it, unless it is private. */
  readonly address: string;
  readonly relay: RelayStatus;
}

export interface Welcome extends TunnelStatus {
  readonly village: number;
  /** Admits the nara to the plaza of a closed village, for as long as it is a member. */
  readonly pass?: string | undefined;
  /**
   * Residents of the nara's village, which the nara trusts by configuration. `guides` on the wire.
   */
  readonly bootstrapPeers: readonly BootstrapPeer[];
  /** The addresses of the bootstrap peers that are connected to this relay. */
  readonly hints?: readonly MeshHint[];
  /** The ephemeral X25519 key for the server API (relay-requests.ts), if the relay has that API. */
  readonly sessionKey: Uint8Array | undefined;
}

/** The identity with which a nara responds to a challenge. */
export interface TunnelIdentity {
  readonly name: string;
  readonly id: string;
  readonly keyPair: KeyPair;
  /** The names that the nara may have taken on another device, in place of `name`. */
  readonly nextNames?: readonly string[];
}

/** Returns a schema for base64 text that decodes to exactly `byteCount` bytes. */
const base64Of = (byteCount: number) =>
  v.pipe(
    v.string(),
    v.check((text) => decodeBase64(text)?.length === byteCount),
  );
/** Signed fields must not contain line breaks, which are the separators in the signed text. */
const singleLine = v.regex(/^[^\n\r]*$/);

export const challengeSchema = v.object({
  versions: v.array(v.number()),
  nonce: base64Of(nonceBytes),
  host: v.string(),
  time: wholeNumber(1),
});
const versionSchema = v.object({ version: v.literal(tunnelVersion) });
const responseSchema = v.object({
  name: v.pipe(v.string(), singleLine),
  /** Base58. */
  id: v.pipe(v.string(), v.regex(/^[1-9A-HJ-NP-Za-km-z]{1,64}$/)),
  key: v.pipe(v.string(), singleLine),
  signature: v.string(),
  next: v.optional(v.pipe(v.array(v.string()), v.maxLength(maxNextNames)), []),
});
const villagePreferenceSchema = v.object({
  village: wholeNumber(0),
  near: v.string(),
  link: v.optional(v.string()),
  insists: v.optional(v.boolean()),
  erases: v.optional(v.boolean()),
});
const addressSchema = v.pipe(v.string(), v.maxLength(255));
const healthSchema = v.picklist(["unknown", "ok", "failing"]);
export const relayStatusSchema = v.object({
  mesh: v.picklist(["private", "public", "withdrawn"]),
  broker: v.optional(healthSchema),
  outbound: healthSchema,
  inbound: healthSchema,
  isSigningOff: v.optional(v.boolean()),
  isPlazaShared: v.optional(v.boolean()),
});
const statusSchema = v.object({ address: addressSchema, relay: relayStatusSchema });
const welcomeSchema = v.object({
  ...versionSchema.entries,
  ...statusSchema.entries,
  village: wholeNumber(1),
  pass: v.optional(v.pipe(v.string(), v.maxLength(255))),
  guides: v.pipe(
    v.array(v.object({ name: v.string(), key: keySchema, address: v.optional(addressSchema) })),
    v.maxLength(maxBootstrapPeers),
  ),
  session: v.nullable(v.pipe(base64Of(32), v.transform(decodeBase64), v.instance(Uint8Array))),
});

const parseMessage = <Value>(schema: v.GenericSchema<unknown, Value>, text: string) =>
  text.length > maxHandshakeBytes ? undefined : parseJsonAs(schema, text);

export const encodeChallenge = ({ nonce, host, timeMs }: Challenge): string =>
  JSON.stringify({ versions: [tunnelVersion], nonce: encodeBase64(nonce), host, time: timeMs });

export const encodeTunnelStatus = (status: TunnelStatus): string => JSON.stringify(status);

export const parseTunnelStatus = (text: string): TunnelStatus | undefined =>
  parseMessage(statusSchema, text);

export const encodeWelcome = ({
  address,
  relay,
  village,
  pass,
  bootstrapPeers,
  hints,
  sessionKey,
}: Welcome): string =>
  JSON.stringify({
    version: tunnelVersion,
    address,
    relay,
    village,
    pass,
    guides: bootstrapPeers.slice(0, maxBootstrapPeers).map(({ name, publicKey }) => ({
      name,
      key: publicKey,
      address: hints?.find((hint) => hint.publicKey === publicKey)?.meshIp,
    })),
    session: sessionKey ? encodeBase64(sessionKey) : null,
  });

/** Returns why this release cannot work with the relay that has sent a challenge, if it cannot. */
export const findMismatchWith = ({ versions }: v.InferOutput<typeof challengeSchema>) =>
  findVersionMismatch({ nara: tunnelVersion, server: Math.max(...versions) });

/**
 * Validates a challenge, and returns the signed response as JSON. Returns an error if the challenge
 * is malformed, or has the wrong version, host or time.
 *
 * @param dialledHost the host to which the nara connected. It differs from the challenge's host if
 *   a malicious relay forwards the challenge of another relay
 * @param nowMs the nara's time in Unix milliseconds
 */
export function respondToChallenge(
  text: string,
  identity: TunnelIdentity,
  dialledHost: string,
  nowMs: number,
  villagePreference?: VillagePreference,
): Result<string> {
  const challenge = parseMessage(challengeSchema, text);
  if (challenge === undefined) return err("the server at this address is not a relay");
  const { nonce, host, time } = challenge;
  const mismatch = findMismatchWith(challenge);
  if (mismatch !== undefined) return err(mismatch);
  if (host !== dialledHost) return err("host mismatch in the relay's challenge");
  const skewMs = nowMs - time;
  if (Math.abs(skewMs) > maxClockSkewMs) {
    const ahead = skewMs > 0 ? "ahead of" : "behind";
    return err(`this clock is ${Math.round(Math.abs(skewMs) / 1000)} s ${ahead} the relay's`);
  }
  const key = encodeBase64(identity.keyPair.publicKey);
  const { name, id, nextNames: next } = identity;
  const signature = encodeBase64(
    identity.keyPair.sign(utf8(signedText({ nonce, host, time, name, id, key }))),
  );
  return ok(
    JSON.stringify({
      version: tunnelVersion,
      name,
      id,
      key,
      signature,
      next,
      ...villagePreference,
    }),
  );
}

/**
 * Parses the response to a challenge. The caller must verify the signature in the returned `claim`.
 *
 * @param nowMs the relay's time in Unix milliseconds
 */
export function parseChallengeResponse(
  text: string,
  challenge: Challenge,
  nowMs: number,
): Result<ChallengeResponse> {
  if (!parseMessage(versionSchema, text)) return err(`this relay speaks version ${tunnelVersion}`);
  const response = parseMessage(responseSchema, text);
  if (response === undefined) return err("malformed challenge response");
  const { name, id, key, signature } = response;
  if (Math.abs(nowMs - challenge.timeMs) > maxClockSkewMs) return err("challenge expired");
  const publicKey = decodeBase64(key);
  const signatureBytes = decodeBase64(signature);
  if (publicKey?.length !== 32 || signatureBytes?.length !== 64)
    return err("malformed challenge response");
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
  const villagePreference = parseMessage(villagePreferenceSchema, text);
  return ok({
    name,
    id,
    publicKey,
    villagePreference,
    nextNames: response.next,
    claim: { publicKey, message, signature: signatureBytes },
  });
}

export function parseWelcome(text: string): Result<Welcome> {
  const welcome = parseMessage(welcomeSchema, text);
  if (welcome === undefined) return err("the relay sent an invalid welcome");
  const { address, relay, village, pass, guides, session } = welcome;
  return ok({
    address,
    relay,
    village,
    pass,
    bootstrapPeers: guides.map(({ name, key }) => ({ name, publicKey: key })),
    hints: guides.flatMap(({ name, key, address: meshIp }) =>
      meshIp ? { name, publicKey: key, meshIp } : [],
    ),
    sessionKey: session ?? undefined,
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

/**
 * Returns the text that the response signs. The first line provides domain separation from all
 * other texts that a nara signs.
 */
const signedText = ({ nonce, host, time, name, id, key }: SignedFields): string =>
  ["nara tunnel v1", nonce, host, time, name, id, key].join("\n");
