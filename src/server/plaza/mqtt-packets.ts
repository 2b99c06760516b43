/** Reads the MQTT packets of a client, and says what a plaza supports of MQTT 5. Sections refer to MQTT 5.0. */
import type { IConnackPacket, IConnectPacket, Packet } from "mqtt-packet";
import mqttPacket from "mqtt-packet";
import { readPacketHeader } from "../../adapters/plaza/packet-splitter.ts";
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { limits } from "../base/limits.ts";

/** A CONNECT with a name, a user and a password of a kilobyte each, or the filters of a nara. */
const maxOtherBytes = 4 * 1024;
/** The first byte of a PUBLISH, without its flags (MQTT 3.1.1 §3.3.1). */
const publishByte = 0x30;

/**
 * Reads the MQTT packets of a client. `mqtt-packet` would collect up to 256 MB of one packet, so the length
 * is checked first, and it gets only whole packets.
 */
export function createPacketReader() {
  const waiting = createByteQueue();
  const parser = mqttPacket.parser();
  let bytesToSkip = 0;
  let parsed: Outcome<Packet, MqttError> | undefined;
  parser.on("packet", (packet) => {
    parsed = accept(packet);
  });
  parser.on("error", (error) => {
    parsed = malformed(errorMessage(error));
  });

  const parse = ({ buffer, byteOffset, length }: Uint8Array): Outcome<Packet, MqttError> => {
    try {
      parser.parse(Buffer.from(buffer, byteOffset, length));
    } catch {
      // The parser reads past the end of truncated MQTT 5 properties.
      parsed = undefined;
    }
    const result = parsed ?? malformed("Packet too short");
    parsed = undefined;
    return result;
  };

  return {
    /** Bytes that are kept until their packet is complete. */
    unfinishedBytes: waiting.length,
    push(bytes: Uint8Array) {
      const skipped = Math.min(bytesToSkip, bytes.length);
      bytesToSkip -= skipped;
      waiting.push(bytes.subarray(skipped));
    },
    /**
     * Undefined until a packet is complete. After a refusal, close the connection. A PUBLISH that is `too large`
     * is skipped instead, because others can make a Go nara publish long answers.
     */
    next(): Outcome<Packet | "too large" | undefined, MqttError> {
      const header = readPacketHeader(waiting.at);
      if (header === "malformed") return malformed("Invalid length");
      if (header === "unfinished") return accept(undefined);
      const length = header.headerBytes + header.bodyBytes;
      const first = waiting.at(0) ?? 0;
      const maxBytes =
        (first & 0xf0) === publishByte ? limits.connection.packetBytes : maxOtherBytes;
      if (length > maxBytes) {
        const needsNoAnswer = (first & 0xf6) === publishByte;
        const reason = `a packet of ${length} bytes; ${maxBytes} are allowed`;
        if (!needsNoAnswer) return refuse({ code: "packetTooLarge", reason });
        bytesToSkip = length - waiting.take(length).length;
        return accept("too large");
      }
      if (waiting.length() < length) return accept(undefined);
      return parse(waiting.take(length));
    },
  };
}

const malformed = (detail: string) =>
  refuse<MqttError>({ code: "malformedPacket", reason: `malformed MQTT packet (${detail})` });

/** §2.4 */
export const reasonCode = {
  success: 0x00,
  noSubscriptionExisted: 0x11,
  unspecifiedError: 0x80,
  malformedPacket: 0x81,
  protocolError: 0x82,
  implementationSpecificError: 0x83,
  notAuthorized: 0x87,
  serverUnavailable: 0x88,
  serverShuttingDown: 0x8b,
  badAuthenticationMethod: 0x8c,
  topicAliasInvalid: 0x94,
  packetTooLarge: 0x95,
  quotaExceeded: 0x97,
  payloadFormatInvalid: 0x99,
  retainNotSupported: 0x9a,
  qosNotSupported: 0x9b,
  sharedSubscriptionsNotSupported: 0x9e,
  subscriptionIdentifiersNotSupported: 0xa1,
} as const;

/** Why a packet is refused. Clients of MQTT 3 get the nearest thing that their version has. */
export interface MqttError {
  readonly code: keyof typeof reasonCode;
  /** For the log and the client. It is also a label of a metric, so it must not contain the client's data. */
  readonly reason: string;
}

/** §3.2.2.3. Topic aliases are unavailable by default. */
export function connackProperties({
  clientId,
  properties,
}: IConnectPacket): NonNullable<IConnackPacket["properties"]> {
  return {
    maximumQoS: 1,
    maximumPacketSize: limits.connection.packetBytes,
    retainAvailable: false,
    subscriptionIdentifiersAvailable: false,
    sharedSubscriptionAvailable: false,
    ...(properties?.sessionExpiryInterval ? { sessionExpiryInterval: 0 } : {}),
    ...(clientId === "" ? { assignedClientIdentifier: crypto.randomUUID() } : {}),
  };
}

/** Finds a feature that the CONNACK declares unavailable. Using one ends the connection. */
export function findUnsupportedFeature(packet: Packet): MqttError | undefined {
  const unsupported = (code: MqttError["code"], feature: string): MqttError => ({
    code,
    reason: `${feature} not supported`,
  });
  const message =
    packet.cmd === "connect" ? packet.will : packet.cmd === "publish" ? packet : undefined;
  if (message?.qos === 2) return unsupported("qosNotSupported", "QoS 2 is");
  if (message?.retain) return unsupported("retainNotSupported", "retained messages are");
  if (packet.cmd === "connect" && packet.properties?.authenticationMethod !== undefined)
    return unsupported("badAuthenticationMethod", "enhanced authentication is");
  if (packet.cmd === "publish" && packet.properties?.topicAlias !== undefined)
    return unsupported("topicAliasInvalid", "topic aliases are");
  if (packet.cmd === "subscribe" && packet.properties?.subscriptionIdentifier !== undefined)
    return unsupported("subscriptionIdentifiersNotSupported", "subscription identifiers are");
  return undefined;
}
