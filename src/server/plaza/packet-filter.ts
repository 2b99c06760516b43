/**
 * Checks every packet of a plaza client before a broker gets it. The rules are the same for the
 * plaza inside the server and for a remote plaza:
 *
 * | packet | rule |
 * |---|---|
 * | CONNECT | must come first, with MQTT 3.1 or 3.1.1 and an acceptable name. It is replaced by one with a clean session, without a will, and with a client id that nobody can guess |
 * | PUBLISH | to topics of nara, with QoS 0 or 1, never retained, and in the names of few naras; in a village only in the client's own name. Messages that stop Go naras are dropped (harmful-messages.ts) |
 * | PUBLISH to `chau` | only in a village, with QoS 0. The server keeps it (village-chaus.ts) |
 * | SUBSCRIBE | inside `nara/#`, with at most QoS 1, and only a limited number. Two filters must not match the same topic, because the broker would handle each message twice |
 * | UNSUBSCRIBE | its filters count like those of SUBSCRIBE, and must not be subscribed to again |
 * | PUBACK, PINGREQ, DISCONNECT | pass |
 * | anything else, too many or too large packets | the client is disconnected |
 */
import mqttPacket, { type IConnectPacket, type Packet } from "mqtt-packet";
import { newClientId } from "../../adapters/plaza/client-ids.ts";
import { keptChauTopic } from "../../adapters/plaza/village-connection.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { createTokenBucket } from "../entry/token-bucket.ts";
import type { PlazaClientLimits } from "../limits.ts";
import type { VillageRules } from "./client-connection.ts";
import { stopsGoNaras } from "./harmful-messages.ts";
import { headerBytes } from "./packet-splitter.ts";
import { isOnlyFrom, senderNamesOf } from "./sender-names.ts";
import { mayPublish, maySubscribe, overlap } from "./topics.ts";

export type PacketVerdict =
  | { readonly action: "forward"; readonly packet: Buffer }
  /** The packet goes back to the client. The broker does not get anything. */
  | { readonly action: "answer"; readonly packet: Buffer }
  /** The client with this name leaves a chau. The broker does not get anything. */
  | { readonly action: "keep-chau"; readonly name: string; readonly chau: Buffer }
  /** A message that would harm others. The client stays connected, and gets `packet`, if there is one. */
  | { readonly action: "drop"; readonly why: string; readonly packet?: Buffer }
  /** The client is disconnected. It gets `packet` first, if there is one. */
  | { readonly action: "cut"; readonly why: string; readonly packet?: Buffer };

export interface Credentials {
  readonly user?: string | undefined;
  readonly password?: string | undefined;
}

export interface PacketFilter {
  /** @param packet one whole MQTT packet; may be changed in place. */
  check(packet: Buffer): PacketVerdict;
  /**
   * The client id in the client's CONNECT, once that has passed. The broker gets a different one.
   */
  clientId(): string | undefined;
}

export interface PacketFilterParts {
  readonly limits: PlazaClientLimits;
  /** Replace the user and password in the client's CONNECT. */
  readonly credentials: Credentials;
  /** Monotonic milliseconds. */
  readonly nowMs: () => number;
  /** Creates a name for a client that sends an empty one, as MQTT allows (§3.1.3.1). */
  readonly createClientName: () => string;
  /** Counts a packet for the client's source. False if its connections together send too many. */
  readonly countPacketOfSource: () => boolean;
  /** The same for the size of a packet. */
  readonly countBytesOfSource: (bytes: number) => boolean;
  /** Whether the names of the client are not limited. */
  readonly mayUseAnyName: boolean;
  /** Only for the reader of a village. */
  readonly village?: Pick<VillageRules, "claimName"> | undefined;
  /** Whether the client's source may use this name (sender-names.ts). */
  readonly mayUseName: (name: string) => boolean;
  /** Whether the client's source may request events from the nara with this name. */
  readonly mayRequestEvents: (name: string) => boolean;
}

/** Control packet types, MQTT 3.1.1 §2.2.1. */
const type = {
  publish: 3,
  puback: 4,
  subscribe: 8,
  unsubscribe: 10,
  pingreq: 12,
  disconnect: 14,
} as const;

/** CONNACK return codes, §3.2.2.3. */
const wrongVersion = 1;
const nameRefused = 2;
/** SUBACK return code for failure, §3.9.3. */
const subscriptionRefused = 0x80;

export function createPacketFilter(parts: PacketFilterParts): PacketFilter {
  const { limits, nowMs } = parts;
  const packets = createTokenBucket(limits.packetsPerSecond, limits.packetBurst, nowMs);
  const bytes = createTokenBucket(limits.bytesPerSecond, limits.byteBurst, nowMs);
  let clientId: string | undefined;
  let filters = 0;
  let filterBytes = 0;
  let subscribed = new Set<string>();
  const unsubscribed = new Set<string>();
  const usedNames = new Set<string>();

  const checkConnect = (packet: Buffer): PacketVerdict => {
    const connect = parseConnect(packet);
    if (connect === undefined) return disconnect("a CONNECT that is not MQTT");
    const version = connect.protocolVersion;
    if (version !== 3 && version !== 4) {
      return disconnect("only MQTT 3.1 and 3.1.1 are supported", connack(wrongVersion));
    }
    const newId = connect.clientId === "" ? parts.createClientName() : connect.clientId;
    if (!isValidPeerName(newId)) {
      return disconnect("the client id is no nara's name", connack(nameRefused));
    }
    clientId = newId;
    return forward(
      mqttPacket.generate({
        cmd: "connect",
        protocolId: version === 3 ? "MQIsdp" : "MQTT",
        protocolVersion: version,
        clean: true,
        clientId: newClientId(newId),
        keepalive: connect.keepalive ?? 0,
        ...(parts.credentials.user === undefined ? {} : { username: parts.credentials.user }),
        ...(parts.credentials.password === undefined
          ? {}
          : { password: Buffer.from(parts.credentials.password) }),
      }),
    );
  };

  const checkPublish = (packet: Buffer, sender: string): PacketVerdict => {
    const flags = packet[0] ?? 0;
    if (((flags >> 1) & 0x03) > 1) return disconnect("nothing is published at QoS 2 here");
    const topic = readText(packet, headerBytes(packet));
    if (parts.village?.claimName(sender) === false) {
      return disconnect("too many readers from one source, or another source uses this name");
    }
    if (parts.village && topic?.text === keptChauTopic && (flags & 0x06) === 0) {
      const chau = packet.subarray(headerBytes(packet) + 2 + topic.bytes);
      return { action: "keep-chau", name: sender, chau };
    }
    if (topic === undefined || topic.bytes > limits.maxTopicBytes || !mayPublish(topic.text)) {
      return disconnect("published to a topic that is not nara's");
    }
    const messageIdBytes = (flags & 0x06) === 0 ? 0 : 2;
    const payloadAt = headerBytes(packet) + 2 + topic.bytes + messageIdBytes;
    if (payloadAt > packet.length) return disconnect("a PUBLISH that is not MQTT");
    const payload = packet.subarray(payloadAt);
    if (parts.village && !isOnlyFrom(sender, topic.text, payload)) {
      return disconnect("spoke in the name of another nara");
    }
    const names = parts.mayUseAnyName || parts.village ? [] : senderNamesOf(topic.text, payload);
    for (const name of names) {
      if (usedNames.has(name)) continue;
      if (usedNames.size >= limits.senderNames.maxNamesPerClient) {
        return disconnect("spoke in too many names");
      }
      if (!parts.mayUseName(name)) return disconnect("too many new names from one source");
      usedNames.add(name);
    }
    const why = whyDropped(topic.text, payload);
    if (why !== undefined) {
      if (messageIdBytes === 0) return drop(why);
      const messageId = packet.readUInt16BE(payloadAt - messageIdBytes);
      return drop(why, mqttPacket.generate({ cmd: "puback", messageId }));
    }
    packet[0] = flags & 0xfe;
    return forward(packet);
  };

  const whyDropped = (topic: string, payload: Buffer): string | undefined => {
    if (stopsGoNaras(topic, payload)) return "a message that stops Go naras";
    const [, asked] = /^nara\/ledger\/(.+)\/request$/.exec(topic) ?? [];
    if (asked === undefined || parts.mayRequestEvents(asked)) return undefined;
    return "too many requests for events";
  };

  const checkSubscribe = (packet: Buffer): PacketVerdict => {
    const start = headerBytes(packet);
    const codes: number[] = [];
    const wanted = new Set(subscribed);
    let allowed = true;
    for (let at = start + 2; at < packet.length; ) {
      const filter = readText(packet, at);
      const qosAt = at + 2 + (filter?.bytes ?? 0);
      const qos = packet[qosAt];
      if (filter === undefined || qos === undefined) {
        return disconnect("a SUBSCRIBE that is not MQTT");
      }
      packet[qosAt] = Math.min(qos, 1);
      filters += 1;
      filterBytes += filter.bytes;
      if (filters > limits.maxFilters || filterBytes > limits.maxFilterBytes) {
        return disconnect("too many subscriptions");
      }
      // The broker removes a subscription a little later. If the client has subscribed again by then,
      // the broker forgets the new subscription too, but handles messages for it for ever.
      if (unsubscribed.has(filter.text)) {
        return disconnect("subscribed again after it had unsubscribed");
      }
      allowed &&=
        filter.bytes <= limits.maxTopicBytes &&
        maySubscribe(filter.text) &&
        [...wanted].every((other) => other === filter.text || !overlap(other, filter.text));
      wanted.add(filter.text);
      codes.push(subscriptionRefused);
      at = qosAt + 1;
    }
    if (codes.length === 0) return disconnect("a SUBSCRIBE that is not MQTT");
    if (allowed) {
      subscribed = wanted;
      return forward(packet);
    }
    const messageId = packet.readUInt16BE(start);
    return {
      action: "answer",
      packet: mqttPacket.generate({ cmd: "suback", messageId, granted: codes }),
    };
  };

  const checkUnsubscribe = (packet: Buffer): PacketVerdict => {
    let at = headerBytes(packet) + 2;
    do {
      const filter = readText(packet, at);
      if (filter === undefined) return disconnect("an UNSUBSCRIBE that is not MQTT");
      filters += 1;
      if (filters > limits.maxFilters) return disconnect("too many subscriptions");
      if (subscribed.delete(filter.text)) unsubscribed.add(filter.text);
      at += 2 + filter.bytes;
    } while (at < packet.length);
    return forward(packet);
  };

  return {
    clientId: () => clientId,
    check: (packet) => {
      if (!packets.take(1)) return disconnect("too many messages");
      if (!parts.countPacketOfSource()) return disconnect("too many messages from one source");
      if (!bytes.take(packet.length)) return disconnect("too many bytes");
      if (!parts.countBytesOfSource(packet.length)) {
        return disconnect("too many bytes from one source");
      }
      const kind = (packet[0] ?? 0) >> 4;
      if (clientId === undefined) return checkConnect(packet);
      switch (kind) {
        case type.publish:
          return checkPublish(packet, clientId);
        case type.subscribe:
          return checkSubscribe(packet);
        case type.unsubscribe:
          return checkUnsubscribe(packet);
        case type.puback:
        case type.pingreq:
        case type.disconnect:
          return forward(packet);
        default:
          return disconnect("a packet type that clients may not send");
      }
    },
  };
}

/** CONNACK with a return code of MQTT 3.1.1 §3.2.2.3. */
export function connack(returnCode: number): Buffer {
  return mqttPacket.generate({ cmd: "connack", returnCode, sessionPresent: false });
}

const forward = (packet: Buffer): PacketVerdict => ({ action: "forward", packet });

const drop = (why: string, packet?: Buffer): PacketVerdict => ({
  action: "drop",
  why,
  ...(packet === undefined ? {} : { packet }),
});

const disconnect = (why: string, packet?: Buffer): PacketVerdict => ({
  action: "cut",
  why,
  ...(packet === undefined ? {} : { packet }),
});

function parseConnect(packet: Buffer): IConnectPacket | undefined {
  let parsed: Packet | undefined;
  const parser = mqttPacket.parser();
  parser.on("packet", (found) => {
    parsed = found;
  });
  parser.on("error", () => {});
  parser.parse(packet);
  return parsed?.cmd === "connect" ? parsed : undefined;
}

/** Reads a length-prefixed UTF-8 string (§1.5.3). Undefined when it is cut short or not UTF-8. */
function readText(
  packet: Buffer,
  at: number,
): { readonly text: string; readonly bytes: number } | undefined {
  if (at + 2 > packet.length) return undefined;
  const bytes = packet.readUInt16BE(at);
  if (at + 2 + bytes > packet.length) return undefined;
  try {
    const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    return { text: decoder.decode(packet.subarray(at + 2, at + 2 + bytes)), bytes };
  } catch {
    return undefined;
  }
}
