/**
 * Parses the MQTT packets of a client, and defines which MQTT 5 features the broker supports.
 * Section numbers refer to MQTT 5.0 unless stated otherwise.
 */
import type { IConnackPacket, IConnectPacket, Packet } from "mqtt-packet";
import { mqttPacket } from "../../adapters/commonjs.ts";
import { readPacketHeader } from "../../adapters/plaza/packet-splitter.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { limits } from "../base/limits.ts";

/**
 * The size limit for all packets except PUBLISH. It allows a CONNECT with a client id, user name
 * and password of 1 KB each, or a SUBSCRIBE with all filters of a nara.
 */
const maxOtherBytes = 4 * 1024;
/** The first byte of a PUBLISH, without its flags (MQTT 3.1.1 §3.3.1). */
const publishByte = 0x30;

/**
 * Creates a streaming parser for one connection. The `mqtt-packet` library would buffer up to 256
 * MB for one packet, so this wrapper checks the declared length first and passes on only complete
 * packets.
 */
export function createPacketReader() {
  const buffered = createByteQueue();
  const parser = mqttPacket.parser();
  let bytesToSkip = 0;
  let parsed: Result<Packet, MqttError> | undefined;
  parser.on("packet", (packet) => {
    parsed = hasInvalidId(packet) ? malformed("Invalid packet identifier") : ok(packet);
  });
  parser.on("error", (error) => {
    parsed = malformed(errorMessage(error));
  });

  const parse = ({ buffer, byteOffset, length }: Uint8Array): Result<Packet, MqttError> => {
    try {
      parser.parse(Buffer.from(buffer, byteOffset, length));
    } catch {
      // The library throws when it reads past the end of truncated MQTT 5 properties.
      parsed = undefined;
    }
    const result = parsed ?? malformed("Packet too short");
    parsed = undefined;
    return result;
  };

  return {
    /** Returns the number of buffered bytes that have not been parsed yet. */
    unfinishedBytes: buffered.length,
    push(bytes: Uint8Array) {
      const skipped = Math.min(bytesToSkip, bytes.length);
      bytesToSkip -= skipped;
      buffered.push(bytes.subarray(skipped));
    },
    /**
     * Returns the next packet, or undefined if it is still incomplete. After an error, the caller
     * must close the connection.
     *
     * An oversized PUBLISH with QoS 0 is not an error: it is skipped, and reported as "too large".
     * Otherwise an attacker could get a nara disconnected by requesting a large response, because
     * the reference implementation does not limit the size of its responses.
     */
    next(): Result<Packet | "too large" | undefined, MqttError> {
      const header = readPacketHeader(buffered.at);
      if (header === "malformed") return malformed("Invalid length");
      if (header === "unfinished") return ok(undefined);
      const length = header.headerBytes + header.bodyBytes;
      const first = buffered.at(0) ?? 0;
      const maxBytes =
        (first & 0xf0) === publishByte ? limits.connection.packetBytes : maxOtherBytes;
      if (length > maxBytes) {
        const isQos0Publish = (first & 0xf6) === publishByte;
        const reason = `a packet of ${length} bytes; ${maxBytes} are allowed`;
        if (!isQos0Publish) return err({ code: "packetTooLarge", reason });
        bytesToSkip = length - buffered.take(length).length;
        return ok("too large");
      }
      if (buffered.length() < length) return ok(undefined);
      return parse(buffered.take(length));
    },
  };
}

/**
 * A packet identifier must not be 0 (§2.2.1). The library does not check that, and reports a missing
 * one as −1.
 */
const hasInvalidId = ({ messageId }: Packet): boolean => messageId !== undefined && messageId < 1;

const malformed = (detail: string) =>
  err<MqttError>({ code: "malformedPacket", reason: `malformed MQTT packet (${detail})` });

/** The MQTT 5 reason codes in use (§2.4). */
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

/** The reason why a packet is rejected. */
export interface MqttError {
  readonly code: keyof typeof reasonCode;
  /**
   * The text for the log and the client. It is also used as a metric label, so it must not contain
   * client input.
   */
  readonly reason: string;
}

/**
 * Returns the CONNACK properties that announce the broker's limits (§3.2.2.3). Topic aliases are
 * disabled by omission.
 */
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

/**
 * Returns an error if an MQTT 5 packet uses a feature that the broker does not support. The caller
 * then closes the connection.
 */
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
