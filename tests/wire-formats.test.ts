/**
 * Fails when a format that a nara and its server share changes, so that nobody forgets the version
 * (docs/reference/tunnel.md §7). It sees names, schemas and encoded samples. It cannot see a change
 * of meaning, what a schema's function checks, or the fields of a Go list's items.
 */
import { expect, test } from "vitest";
import { sha256Hex } from "#sha256";
import { createNobleCrypto } from "../src/adapters/crypto/noble-crypto.ts";
import { apiErrors, apiMethods } from "../src/app/base/server-api.ts";
import { newSyncEvent } from "../src/nara/events/sync-event.ts";
import { meshRequests } from "../src/nara/mesh/wire/protocol.ts";
import {
  feedParts,
  feedRequest,
  feedResponse,
  lookupRequest,
  lookupResponse,
} from "../src/nara/sync/changes.ts";
import { createPacker } from "../src/nara/sync/packed-events.ts";
import { cancelReasons, encodeFrame, maxFrameBytes } from "../src/tunnel/frames.ts";
import { encodeChallenge, encodeWelcome, respondToChallenge } from "../src/tunnel/handshake.ts";
import {
  apiRequestHead,
  createApiCipher,
  directoryTarget,
  encodeDirectory,
  lastWillPath,
  mailNotificationHead,
  ownersTarget,
  removalsNotificationHead,
} from "../src/tunnel/relay-requests.ts";
import { tunnelVersion } from "../src/tunnel/version.ts";

const recorded = {
  version: 6,
  handshake: "ab8c78abb575",
  frames: "eb1e9be8f9ed",
  relayRequests: "b5395aa53141",
  serverApi: "952542d652f9",
  meshPaths: "3ea495de09ce",
  changesFeed: "5008ab75a22d",
};

const bytes = new Uint8Array(32).fill(7);
const peer = { name: "bob", publicKey: "key", meshIp: "bob@relay.example" };

test("the wire formats are those that were recorded for this version", () => {
  const advice =
    "Increment tunnelVersion, unless the previous release works with this change in both directions. Then record the new values";
  expect(
    {
      version: tunnelVersion,
      handshake: digestOf(sampleHandshake()),
      frames: digestOf([maxFrameBytes, sampleFrames()]),
      relayRequests: digestOf([
        [directoryTarget("bob"), ownersTarget(["bob", "carol"]), encodeDirectory([peer])],
        [lastWillPath, apiRequestHead(1), mailNotificationHead, removalsNotificationHead],
        createApiCipher(bytes).encryptResponse(bytes, "response"),
      ]),
      serverApi: digestOf([apiMethods, apiErrors]),
      meshPaths: digestOf(meshRequests),
      changesFeed: digestOf(sampleFeed()),
    },
    advice,
  ).toEqual(recorded);
});

function sampleHandshake() {
  const identity = { name: "alice", id: "A1ice", keyPair: createNobleCrypto().keyPair(bytes) };
  const challenge = encodeChallenge({ nonce: bytes, host: "relay.example", timeMs: 1 });
  const preference = { village: 2, near: "bob" };
  return [
    challenge,
    respondToChallenge(challenge, { ...identity, nextNames: [] }, "relay.example", 1, preference),
    encodeWelcome({
      address: "alice@relay.example",
      relay: { mesh: "public", outbound: "ok", inbound: "unknown" },
      village: 2,
      bootstrapPeers: [peer],
      hints: [peer],
      sessionKey: bytes,
    }),
  ];
}

function sampleFrames() {
  const message = { id: 1, body: bytes, chunkedBytes: 2 };
  return [
    encodeFrame({ ...message, type: "request", head: mailNotificationHead }),
    encodeFrame({ ...message, type: "response", head: { status: 200, fields: [["a", "b"]] } }),
    encodeFrame({ type: "chunk", id: 1, body: bytes }),
    encodeFrame({ type: "ping", id: 1 }),
    encodeFrame({ type: "ack", id: 1 }),
    cancelReasons.map((reason) => [reason, encodeFrame({ type: "cancel", id: 1, reason })]),
  ];
}

function sampleFeed() {
  const { packed, add } = createPacker(() => undefined);
  for (const tsNs of [5n, 7n]) add(newSyncEvent("chau", tsNs, { From: "bob", PublicKey: "key" }));
  const codecs = [feedRequest, feedResponse, lookupRequest, lookupResponse];
  return [feedParts, codecs.map((codec) => codec.zero()), packed];
}

/** Of a valibot schema, only these properties describe the format. */
const schemaKeys = "type entries item wrapped options pipe key literal requirement".split(" ");

function digestOf(format: unknown): string {
  const text = JSON.stringify(format, (_, value: unknown) => {
    if (typeof value === "bigint" || value instanceof RegExp) return String(value);
    if (!(value instanceof Object && "reference" in value)) return value;
    return schemaKeys.map((key) => Reflect.get(value, key));
  });
  return sha256Hex(text).slice(0, 12);
}
