/** What a plaza supports of MQTT 5, and how it tells clients so. Sections refer to the MQTT 5.0 specification. */
import type { IConnackPacket, IConnectPacket, Packet } from "mqtt-packet";
import { limits } from "../base/limits.ts";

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
