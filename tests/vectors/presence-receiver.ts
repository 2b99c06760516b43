/**
 * Sends a recorded message through the real receive pipeline of a nara, at the time of the
 * recording.
 */

import { hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createLogger, type Log, noMesh } from "../../src/nara/base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import type { LifeSummary } from "../../src/nara/life/evidence.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import {
  type AnyBehaviour,
  type Behaviour,
  createRegistry,
  type EventBehaviour,
  type Message,
} from "../../src/nara/runtime/behaviour.ts";
import { createPendingRequests } from "../../src/nara/runtime/emitter.ts";
import { newspaperTopic } from "../../src/nara/runtime/greeting-topics.ts";
import { createNetworkState } from "../../src/nara/runtime/network-state.ts";
import { createReceiver } from "../../src/nara/runtime/receiver.ts";
import { createSettings } from "../../src/nara/runtime/settings.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import type { Directory } from "../../src/nara/trust/directory.ts";
import type { IngestedEvent } from "../../src/nara/trust/ingestion.ts";
import { createVirtualClock } from "../../src/simulation/virtual-clock.ts";
import { createNetwork } from "../support/network.ts";
import type { SeededSigner } from "./signers.ts";
import { vectors } from "./support.ts";

interface Cast {
  readonly people?: readonly SeededSigner[];
  readonly markOnline?: readonly { readonly now: number }[];
  readonly howdyIn?: readonly { readonly me: string }[];
}

const cast = vectors<Cast>("presence.json");
export const people = cast.people ?? [];
/** The frozen time of the recordings, in Unix seconds. */
export const nowS = cast.markOnline?.[0]?.now ?? 0;
/** The name of the receiver for cases that do not specify one. */
export const listenerName = cast.howdyIn?.[0]?.me ?? "";

export const crypto = createNobleCrypto();
export const testIdentityNamed = (name: string): SeededSigner | undefined =>
  people.find((signer) => signer.name === name);
export const keyPairOf = (signer: SeededSigner) => crypto.keyPair(hexToBytes(signer.seedHex));
/** The base64 public key of a nara that appears in no recording. */
export const keyOfNobody = encodeBase64(crypto.keyPair(new Uint8Array(32).fill(2)).publicKey);
export const verifies = async (
  keyText: string,
  message: Uint8Array,
  signatureText: string,
): Promise<boolean> => {
  const publicKey = decodeBase64(keyText);
  const signature = decodeBase64(signatureText);
  if (publicKey === undefined || signature === undefined) return false;
  return (await crypto.verify([{ publicKey, message, signature }]))[0] ?? false;
};
export const signText = (signer: SeededSigner, text: string): string =>
  encodeBase64(keyPairOf(signer).sign(utf8(text)));

export interface TestReceiver {
  readonly directory: Directory;
  /** Delivers a message, and resolves with it if it was accepted. */
  deliver<Payload>(
    behaviour: Behaviour<Payload>,
    topic: string,
    text: string,
  ): Promise<Message<Payload> | undefined>;
  /** Delivers an event, and resolves with it if it was added to the ledger. */
  deliverEvent(behaviour: EventBehaviour, text: string): Promise<IngestedEvent | undefined>;
}

/**
 * Creates the receive pipeline of a nara, without any services.
 *
 * @param name a recorded nara, whose id is then used, or any other name.
 */
export function createTestReceiver(name: string): TestReceiver {
  const keyPair = crypto.keyPair(new Uint8Array(32).fill(1));
  const me = {
    name,
    id: testIdentityNamed(name)?.id ?? "id-of-the-listener",
    publicKey: encodeBase64(keyPair.publicKey),
  };
  const clock = createVirtualClock({ startNs: BigInt(nowS) * 1_000_000_000n });
  const ports = { clock, crypto, mesh: noMesh };
  const personality = { agreeableness: 50, sociability: 50, chill: 50 };
  const identity = { soulText: "", personality };
  const log: Log = ({ text }) => expect.fail(text);
  const settings = createSettings({}, { isNewborn: false }, { mesh: noMesh, log });
  const state = createNetworkState({ me, ports, identity, settings }, createLogger(log, "test"));
  const registry = createRegistry([]);
  const receiver = createReceiver({
    me,
    ports,
    personality,
    networkState: state,
    registry,
    requests: createPendingRequests(clock),
    log: createLogger(log, "test"),
  });

  const receive = async (behaviour: AnyBehaviour, topic: string, text: string) => {
    const result: { message?: Message; ingested?: IngestedEvent } = {};
    registry.add(behaviour);
    receiver.on(behaviour, (...args) => {
      if (args.length === 1) result.message = args[0];
      else result.ingested = { event: args[0], ...args[1] };
    });
    receiver.receiveFrame({ topic, payload: utf8(text), retained: false });
    await receiver.settled();
    return result;
  };
  return {
    directory: state.directory,
    deliver: async (kind, topic, text) => (await receive(kind, topic, text)).message as never,
    deliverEvent: async (kind, text) =>
      (await receive(kind, kind.plaza?.filter ?? "", text)).ingested,
  };
}

/** A neighbour that the nara already knows when the recorded message arrives. */
export interface EarlierNeighbour {
  readonly name: string;
  readonly publicKey: string;
  readonly life: LifeSummary;
  /** Whether the neighbour has published a newspaper, which shows that it is not a browser nara. */
  readonly hasSentStatus?: boolean;
}

/**
 * How long the receiver has been connected: long enough to know that the author of a
 * five-minute-old hey_there was silent before it.
 */
const connectedS = 400;
/**
 * How long ago the greeter started. That suffices, because a nara sends its hey_there within five
 * seconds of its start.
 */
const greetedAgoS = 10;

/**
 * Starts a complete nara, lets it stay connected for some minutes, and then delivers a recorded
 * message to it.
 *
 * @param greeter a nara that has sent a hey_there shortly before the message. It may be the
 *   receiver itself.
 */
export async function naraAfterReceiving(
  name: string,
  { topic, wire }: { readonly topic: string; readonly wire: string },
  neighbours: readonly EarlierNeighbour[] = [],
  greeter?: string,
) {
  const earlyS = greeter === name ? greetedAgoS : connectedS;
  const network = createNetwork({ startNs: BigInt(nowS - earlyS) * 1_000_000_000n });
  const nara = network.join(name);
  await network.clock.pass({ seconds: earlyS - greetedAgoS });
  if (greeter !== undefined && greeter !== name) network.join(greeter);
  await network.clock.pass({ seconds: greetedAgoS - 2 });
  for (const { name, publicKey, life, hasSentStatus } of neighbours) {
    nara.runtime.directory.pin(name, undefined, publicKey);
    nara.runtime.lives.restore(name, life);
    const signer = hasSentStatus ? testIdentityNamed(name) : undefined;
    if (signer !== undefined) network.broker.inject(newspaperTopic(name), newspaperOf(signer));
  }
  await network.clock.pass({ seconds: 2 });
  network.broker.inject(topic, utf8(wire));
  await network.clock.pass({ ms: 0 });
  expect(network.errors).toEqual([]);
  return { nara, clock: network.clock };
}

function newspaperOf(signer: SeededSigner): Uint8Array {
  const statusText = newspaperStatusText({
    ...zeroStatus,
    version: "1",
    publicKey: signer.publicKey,
  });
  const signature = encodeBase64(keyPairOf(signer).sign(utf8(statusText)));
  return utf8(encodeNewspaper({ from: signer.name, statusText, signature }));
}
