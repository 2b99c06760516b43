/**
 * Speaks MQTT 3.1, 3.1.1 and 5 with one client of a plaza. Naras need only a small part of it:
 *
 * | packet | rule |
 * |---|---|
 * | CONNECT | comes first. The session is clean, and a will is ignored. Two clients may have the same id |
 * | PUBLISH | to topics of nara, with QoS 0 or 1. It is never retained, and loses its properties. The plaza may drop it (plaza.ts) |
 * | PUBLISH to `chau` | the server keeps it for the case that the client disappears (kept-chaus.ts) |
 * | SUBSCRIBE | receives only topics inside `nara/#`, with QoS 0 |
 * | UNSUBSCRIBE, PINGREQ, DISCONNECT | as usual |
 * | anything else | the client is disconnected |
 */
import type {
  IConnectPacket,
  IPublishPacket,
  ISubscribePacket,
  ISubscription,
  Packet,
} from "mqtt-packet";
import mqttPacket from "mqtt-packet";
import { noBrokerCode } from "../../adapters/plaza/mqtt-plaza.ts";
import { keptChauTopic } from "../../adapters/server-connection.ts";
import type { PlazaQos } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { limits } from "../base/limits.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import {
  type Broker,
  type Membership,
  mayPublish,
  maySubscribe,
  messageOn,
  mqtt5PacketOf,
  type PlazaMessage,
} from "./broker.ts";
import {
  connackProperties,
  createPacketReader,
  findUnsupportedFeature,
  type MqttError,
  reasonCode,
} from "./mqtt-packets.ts";

/** What the plaza does for this client. */
export interface SessionHost extends Pick<Broker, "join"> {
  /** Why the plaza cannot be used now; "" if it can. */
  trouble(): string;
  /** @param name "" unless the client id is a valid name of a nara */
  onConnected(name: string): void;
  /** Returns why the message was dropped, if it was. */
  publish(topic: string, payload: Buffer, qos: PlazaQos): MqttError | undefined;
  keepChau(chau: Buffer): void;
  /** Messages that the client gets when it subscribes with exactly this filter. */
  recentMessagesOn(filter: string): readonly string[];
  /** Reports a refusal. The plaza learns the reason of a disconnection from the connection instead. */
  onRefused(action: string, reason: string): void;
}

/** Return codes of CONNACK and SUBACK (MQTT 3.1.1 §3.2.2.3, §3.9.3). */
const mqtt3Code = { accepted: 0, unavailable: 3, subscriptionRefused: 0x80 };

/** For connections that a limit, the blocklist or a shutdown closes. */
const reasonsOfCloseCodes: Readonly<Record<number, MqttError["code"]>> = {
  [closeCode.goingAway]: "serverShuttingDown",
  [closeCode.tryLater]: "quotaExceeded",
  [noBrokerCode]: "serverUnavailable",
};

export function startClientSession(connection: Connection, host: SessionHost): void {
  const reader = createPacketReader();
  /** Undefined until the CONNECT is accepted. */
  let session: { readonly membership: Membership; readonly silenceMs: number } | undefined;
  let isMqtt5 = false;
  /** An MQTT 5 client may ask not to be sent larger packets. */
  let maxPacketBytes = Number.POSITIVE_INFINITY;
  let fatalError: MqttError | undefined;

  const encode = (packet: Packet): Buffer =>
    mqttPacket.generate(packet, { protocolVersion: isMqtt5 ? 5 : 4 });
  const send = (packet: Packet): void => connection.send(encode(packet));
  const deliver = (message: PlazaMessage): void => {
    const packet = isMqtt5 ? mqtt5PacketOf(message) : message.packet;
    if (packet.length <= maxPacketBytes) connection.send(packet);
  };
  const disconnect = (error: MqttError): void => {
    fatalError = error;
    connection.close(closeCode.policy, error.reason);
  };

  connection.finalMessage = (code, reasonString) => {
    if (!isMqtt5 || reasonString === "") return undefined;
    const error = reasonCode[fatalError?.code ?? reasonsOfCloseCodes[code] ?? "unspecifiedError"];
    const cmd = session === undefined ? "connack" : "disconnect";
    const packet = encode({
      cmd,
      reasonCode: error,
      sessionPresent: false,
      properties: { reasonString },
    });
    return packet.length <= maxPacketBytes ? packet : undefined;
  };

  const connect = (packet: IConnectPacket) => {
    const { clientId, keepalive = 0 } = packet;
    const connack = { cmd: "connack", sessionPresent: false } as const;
    if (host.trouble() !== "") {
      if (!isMqtt5) send({ ...connack, returnCode: mqtt3Code.unavailable });
      host.onRefused("a connection", "the plaza is unavailable");
      return connection.close(noBrokerCode, host.trouble());
    }
    host.onConnected(isValidPeerName(clientId) ? clientId : "");
    if (!connection.isOpen()) return;
    const membership = host.join({
      // A reader that is behind misses messages, so that a flood of others cannot disconnect it.
      deliver: (message) => connection.hasRoom() && deliver(message),
      close: connection.close,
    });
    connection.onClose(membership.leave);
    // §3.1.2.10
    session = { membership, silenceMs: 1500 * keepalive };
    if (isMqtt5)
      send({ ...connack, reasonCode: reasonCode.success, properties: connackProperties(packet) });
    else send({ ...connack, returnCode: mqtt3Code.accepted });
  };

  const publish = ({ topic, payload, qos, messageId = 0 }: IPublishPacket) => {
    if (qos === 2) return disconnect({ code: "qosNotSupported", reason: "QoS 2 is not supported" });
    const bytes = typeof payload === "string" ? Buffer.from(payload) : payload;
    let error: MqttError | undefined;
    if (topic === keptChauTopic) host.keepChau(bytes);
    else if (mayPublish(topic)) error = host.publish(topic, bytes, qos);
    else {
      error = { code: "notAuthorized", reason: "naras do not use this topic" };
      // Only the PUBACK of MQTT 5 can report an error. Other clients would not notice their mistake.
      if (!isMqtt5 || qos === 0)
        return disconnect({ ...error, reason: `naras do not use the topic ${quote(topic)}` });
    }
    if (error !== undefined) host.onRefused(`a message to ${quote(topic)}`, error.reason);
    if (qos === 1)
      send({ cmd: "puback", messageId, reasonCode: reasonCode[error?.code ?? "success"] });
  };

  const subscribe = (
    membership: Membership,
    { subscriptions, messageId = 0 }: ISubscribePacket,
  ) => {
    if (subscriptions.length === 0) return disconnect(noFilters);
    const accepted = new Set<string>();
    const granted = subscriptions.map((subscription) => {
      const error = addSubscription(membership, subscription);
      if (error === undefined) {
        accepted.add(subscription.topic);
        return reasonCode.success;
      }
      host.onRefused(`a subscription to ${quote(subscription.topic)}`, error.reason);
      return isMqtt5 ? reasonCode[error.code] : mqtt3Code.subscriptionRefused;
    });
    send({ cmd: "suback", messageId, granted });
    for (const filter of accepted)
      for (const text of host.recentMessagesOn(filter)) deliver(messageOn(filter, utf8(text)));
  };

  const receive = (packet: Packet | "too large") => {
    if (packet === "too large") {
      if (session === undefined) return disconnect(noConnect);
      return host.onRefused(
        "a message",
        `it is larger than ${limits.connection.packetBytes} bytes`,
      );
    }
    if (session === undefined && packet.cmd === "connect") {
      isMqtt5 = packet.protocolVersion === 5;
      maxPacketBytes = packet.properties?.maximumPacketSize ?? maxPacketBytes;
    }
    const unsupported = isMqtt5 ? findUnsupportedFeature(packet) : undefined;
    if (unsupported !== undefined) return disconnect(unsupported);
    if (session === undefined)
      return packet.cmd === "connect" ? connect(packet) : disconnect(noConnect);
    const { membership } = session;
    switch (packet.cmd) {
      case "publish":
        return publish(packet);
      case "subscribe":
        return subscribe(membership, packet);
      case "unsubscribe": {
        if (packet.unsubscriptions.length === 0) return disconnect(noFilters);
        const granted = packet.unsubscriptions.map(
          (filter) =>
            reasonCode[membership.unsubscribe(filter) ? "success" : "noSubscriptionExisted"],
        );
        return send({ cmd: "unsuback", messageId: packet.messageId ?? 0, granted });
      }
      case "pingreq":
        return send({ cmd: "pingresp" });
      case "disconnect":
        return connection.close(closeCode.normal, "");
      default:
        return disconnect({
          code: "protocolError",
          reason: `unexpected ${packet.cmd.toUpperCase()} packet`,
        });
    }
  };

  connection.setDeadline(limits.connection.deadlineMs, "no CONNECT came");
  connection.onMessage = (bytes) => {
    let hasProgressed = reader.unfinishedBytes() === 0;
    reader.push(bytes);
    while (connection.isOpen()) {
      const next = reader.next();
      if (!next.ok) return disconnect(next.refusal);
      if (next.value === undefined) break;
      hasProgressed = true;
      receive(next.value);
    }
    connection.keep(reader.unfinishedBytes());
    if (session === undefined || !hasProgressed) return;
    if (reader.unfinishedBytes() === 0)
      connection.setDeadline(session.silenceMs, "silent too long");
    else connection.setDeadline(limits.connection.heartbeatMs, "too slow a packet");
  };
}

const noConnect: MqttError = { code: "protocolError", reason: "the first packet is not a CONNECT" };
const noFilters: MqttError = { code: "protocolError", reason: "the packet has no topic filter" };

function addSubscription(
  membership: Membership,
  { topic, nl }: ISubscription,
): MqttError | undefined {
  if (topic.startsWith("$share/"))
    return {
      code: "sharedSubscriptionsNotSupported",
      reason: "shared subscriptions are not supported",
    };
  // A message that returns from the bus or from another broker does not say who sent it.
  if (nl) return { code: "implementationSpecificError", reason: "No Local is not supported" };
  if (!maySubscribe(topic))
    return {
      code: "notAuthorized",
      reason: "the filter is invalid, or matches no topic in nara/#",
    };
  if (membership.subscribe(topic)) return undefined;
  return { code: "quotaExceeded", reason: `a client may have ${limits.plaza.filters} filters` };
}

const quote = (topic: string): string => JSON.stringify(topic.slice(0, 60));
