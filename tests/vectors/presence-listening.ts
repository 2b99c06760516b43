/**
 * Sends one recorded message through the real receive stages of a nara, at the time of the
 * recording.
 */

import { hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createLogger, type Log, noMesh } from "../../src/nara/base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import type { LifeSummary } from "../../src/nara/life/fold.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import {
  type AnyBehaviour,
  type Behaviour,
  createRegistry,
  type EventBehaviour,
  type Message,
} from "../../src/nara/runtime/behaviour.ts";
import { createCalls } from "../../src/nara/runtime/emitter.ts";
import { createMemory } from "../../src/nara/runtime/memory.ts";
import { createReceiver } from "../../src/nara/runtime/receiver.ts";
import { createSettings } from "../../src/nara/runtime/settings.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
  newspaperTopic,
} from "../../src/nara/services/presence/newspaper.ts";
import { createVirtualClock } from "../../src/nara/testing/virtual-clock.ts";
import type { TakenEvent } from "../../src/nara/trust/intake.ts";
import type { Keyring } from "../../src/nara/trust/keyring.ts";
import { createNetwork } from "../support/network.ts";
import type { Person } from "./signers.ts";
import { vectors } from "./support.ts";

interface Cast {
  readonly people?: readonly Person[];
  readonly markOnline?: readonly { readonly now: number }[];
  readonly howdyIn?: readonly { readonly me: string }[];
}

const cast = vectors<Cast>("presence.json");
export const people = cast.people ?? [];
/** The fixed time of the recordings, Unix seconds. */
export const nowS = cast.markOnline?.[0]?.now ?? 0;
/** The receiver, if the recording has none. */
export const listenerName = cast.howdyIn?.[0]?.me ?? "";

export const crypto = createNobleCrypto();
export const personNamed = (name: string): Person | undefined =>
  people.find((person) => person.name === name);
export const keyPairOf = (person: Person) => crypto.keyPair(hexToBytes(person.seedHex));
/** Base64 public key of a nara that is in no recording. */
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
export const signText = (person: Person, text: string): string =>
  encodeBase64(keyPairOf(person).sign(utf8(text)));

export interface Listening {
  readonly keyring: Keyring;
  /** The message, if it was accepted. */
  hear<Payload>(
    behaviour: Behaviour<Payload>,
    topic: string,
    text: string,
  ): Promise<Message<Payload> | undefined>;
  /** The event, if it was added to the ledger. */
  hearEvent(behaviour: EventBehaviour, text: string): Promise<TakenEvent | undefined>;
}

/** @param name a recorded nara, or any other name, which gets its own key. */
export function listeningAs(name: string): Listening {
  const keyPair = crypto.keyPair(new Uint8Array(32).fill(1));
  const me = {
    name,
    id: personNamed(name)?.id ?? "id-of-the-listener",
    publicKey: encodeBase64(keyPair.publicKey),
  };
  const clock = createVirtualClock({ startNs: BigInt(nowS) * 1_000_000_000n });
  const ports = { clock, crypto, mesh: noMesh };
  const personality = { agreeableness: 50, sociability: 50, chill: 50 };
  const identity = { soulText: "", personality };
  const log: Log = ({ text }) => expect.fail(text);
  const settings = createSettings({}, { isNewborn: false }, { mesh: noMesh, log });
  const memory = createMemory({ me, ports, identity, settings }, createLogger(log, "test"));
  const registry = createRegistry([]);
  const receiver = createReceiver({
    me,
    ports,
    personality,
    memory,
    registry,
    calls: createCalls(clock),
    log: createLogger(log, "test"),
  });

  const receive = async (behaviour: AnyBehaviour, topic: string, text: string) => {
    const heard: { message?: Message; taken?: TakenEvent } = {};
    registry.add(behaviour);
    receiver.on(behaviour, (...args) => {
      if (args.length === 1) heard.message = args[0];
      else heard.taken = { event: args[0], ...args[1] };
    });
    receiver.receiveFrame({ topic, payload: utf8(text), retained: false });
    await receiver.settled();
    return heard;
  };
  return {
    keyring: memory.keyring,
    hear: async (kind, topic, text) => (await receive(kind, topic, text)).message as never,
    hearEvent: async (kind, text) => (await receive(kind, kind.plaza?.filter ?? "", text)).taken,
  };
}

/** A neighbour from before the recording. */
export interface EarlierNeighbour {
  readonly name: string;
  readonly publicKey: string;
  readonly life: LifeSummary;
  /** It has published a newspaper, which shows that it is not a browser nara. */
  readonly hasToldStatus?: boolean;
}

/** Long enough to know that a nara with a five minutes old hey_there was silent before it. */
const listenedS = 400;
/** A nara sends its hey_there within five seconds of its start. */
const greetedAgoS = 10;

/**
 * A whole nara that has listened for some minutes when a recorded message arrives, and then reads it.
 *
 * @param greeter a nara that has sent a hey_there just before. It may be the listener
 */
export async function naraAfterHearing(
  name: string,
  { topic, wire }: { readonly topic: string; readonly wire: string },
  neighbours: readonly EarlierNeighbour[] = [],
  greeter?: string,
) {
  const earlyS = greeter === name ? greetedAgoS : listenedS;
  const network = createNetwork({ startNs: BigInt(nowS - earlyS) * 1_000_000_000n });
  const nara = network.join(name);
  await network.clock.pass({ seconds: earlyS - greetedAgoS });
  if (greeter !== undefined && greeter !== name) network.join(greeter);
  await network.clock.pass({ seconds: greetedAgoS - 2 });
  for (const { name, publicKey, life, hasToldStatus } of neighbours) {
    nara.runtime.keyring.pin(name, "", publicKey);
    nara.runtime.lives.restore(name, life);
    const person = hasToldStatus ? personNamed(name) : undefined;
    if (person !== undefined) network.broker.inject(newspaperTopic(name), newspaperOf(person));
  }
  await network.clock.pass({ seconds: 2 });
  network.broker.inject(topic, utf8(wire));
  await network.clock.pass({ ms: 0 });
  expect(network.errors).toEqual([]);
  return { nara, clock: network.clock };
}

function newspaperOf(person: Person): Uint8Array {
  const statusText = newspaperStatusText({
    ...zeroStatus,
    version: "1",
    publicKey: person.publicKey,
  });
  const signature = encodeBase64(keyPairOf(person).sign(utf8(statusText)));
  return utf8(encodeNewspaper({ from: person.name, statusText, signature }));
}
