/**
 * The server side of one MQTT connection to a plaza. It supports the subset of MQTT 3.1, 3.1.1 and
 * 5 that naras need:
 *
 * | packet | rule |
 * |---|---|
 * | CONNECT | Must come first. Sessions are always clean, MQTT wills are ignored, and client ids need not be unique |
 * | PUBLISH | Only to the topics of naras, with QoS 0 or 1. Messages are never retained, lose their properties, and may be dropped (plaza.ts) |
 * | PUBLISH to the topic `chau` | Sets the client's last will: a signed chau that the server publishes if the client disappears (last-wills.ts) |
 * | SUBSCRIBE | Delivers only topics inside `nara/#`, with QoS 0 |
 * | UNSUBSCRIBE, PINGREQ, DISCONNECT | As in the standard |
 * | anything else | Disconnects the client |
 */
import type {
  IConnectPacket,
  IPublishPacket,
  ISubscribePacket,
  ISubscription,
  Packet,
} from "mqtt-packet";
import { mqttPacket } from "../../adapters/commonjs.ts";
import {
  immediateWillTopic,
  lastWillTopic,
  noBrokerCode,
} from "../../adapters/plaza/mqtt-plaza.ts";
import type { PlazaQos } from "../../nara/base/ports.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { type Connection, closeCode } from "../admission/connection.ts";
import { limits } from "../base/limits.ts";
import {
  type Broker,
  createPlazaMessage,
  type Membership,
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
import { mayPublish, maySubscribe } from "./topics.ts";

export type PublishResult = MqttError | undefined;

/** The operations that a session needs from its plaza. */
export interface SessionHost extends Pick<Broker, "join"> {
  /** Returns why the plaza is unavailable, or undefined if it is available. */
  outageReason(): string | undefined;
  /**
   * Called on CONNECT.
   * @param name the client id if it is a valid nara name, otherwise undefined
   */
  onConnected(name: string | undefined): void;
  /** Publishes a message, in the order of the calls. The result is an error if it was dropped. */
  publish(topic: string, payload: Buffer, qos: PlazaQos): PublishResult | Promise<PublishResult>;
  setLastWill(chau: Buffer, isImmediate: boolean): void;
  /** Returns the messages to replay to a client that has subscribed to exactly this filter. */
  onSubscribed(filter: string): readonly Pick<PlazaMessage, "topic" | "payload">[];
  /**
   * Reports a rejected packet. Errors that close the connection are reported through its close
   * reason instead.
   */
  onRejected(action: string, reason: string): void;
}

/** Return codes of CONNACK and SUBACK (MQTT 3.1.1 §3.2.2.3, §3.9.3). */
const mqtt3Code = { accepted: 0, unavailable: 3, subscriptionRejected: 0x80 };

/**
 * Maps WebSocket close codes to MQTT 5 reason codes, for connections that are closed outside this
 * session, for example by a rate limit or a shutdown.
 */
const reasonByCloseCode: Readonly<Record<number, MqttError["code"]>> = {
  [closeCode.goingAway]: "serverShuttingDown",
  [closeCode.tryLater]: "quotaExceeded",
  [noBrokerCode]: "serverUnavailable",
};

export function startClientSession(connection: Connection, host: SessionHost): void {
  const reader = createPacketReader();
  /** Undefined until the CONNECT is accepted. */
  let session: { readonly membership: Membership; readonly idleTimeoutMs: number } | undefined;
  let isMqtt5 = false;
  /** The Maximum Packet Size that an MQTT 5 client has requested. By default, there is no limit. */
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
    if (!isMqtt5 || reasonString === undefined) return undefined;
    const error = reasonCode[fatalError?.code ?? reasonByCloseCode[code] ?? "unspecifiedError"];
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
    const outageReason = host.outageReason();
    if (outageReason !== undefined) {
      if (!isMqtt5) send({ ...connack, returnCode: mqtt3Code.unavailable });
      host.onRejected("a connection", "the plaza is unavailable");
      return connection.close(noBrokerCode, outageReason);
    }
    host.onConnected(isValidPeerName(clientId) ? clientId : undefined);
    if (!connection.isOpen()) return;
    const membership = host.join({
      // Backpressure: skip the message if the client's send queue is filling up. Otherwise a flood
      // from other clients would overflow the queue and disconnect this client.
      deliver: (message) => connection.hasCapacity() && connection.contain(() => deliver(message)),
      close: connection.close,
    });
    connection.onClose(membership.leave);
    // The idle timeout is 1.5 times the keep-alive interval (MQTT 3.1.1 §3.1.2.10).
    session = { membership, idleTimeoutMs: 1500 * keepalive };
    if (isMqtt5)
      send({ ...connack, reasonCode: reasonCode.success, properties: connackProperties(packet) });
    else send({ ...connack, returnCode: mqtt3Code.accepted });
  };

  const publish = ({ topic, payload, qos, messageId = 0 }: IPublishPacket) => {
    if (qos === 2) return disconnect({ code: "qosNotSupported", reason: "QoS 2 is not supported" });
    const bytes = typeof payload === "string" ? Buffer.from(payload) : payload;
    let result: PublishResult | Promise<PublishResult>;
    if (topic === lastWillTopic || topic === immediateWillTopic)
      host.setLastWill(bytes, topic === immediateWillTopic);
    else if (mayPublish(topic)) result = host.publish(topic, bytes, qos);
    else {
      result = { code: "notAuthorized", reason: "topic not allowed" };
      // Only an MQTT 5 PUBACK can carry an error. In all other cases, disconnect so that the client
      // notices its mistake.
      if (!isMqtt5 || qos === 0)
        return disconnect({ ...result, reason: `topic not allowed: ${quote(topic)}` });
    }
    const acknowledge = (error: PublishResult): void => {
      if (error !== undefined) host.onRejected(`a message to ${quote(topic)}`, error.reason);
      if (qos === 1)
        send({ cmd: "puback", messageId, reasonCode: reasonCode[error?.code ?? "success"] });
    };
    if (result instanceof Promise) connection.contain(() => result.then(acknowledge));
    else acknowledge(result);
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
      host.onRejected(`a subscription to ${quote(subscription.topic)}`, error.reason);
      return isMqtt5 ? reasonCode[error.code] : mqtt3Code.subscriptionRejected;
    });
    send({ cmd: "suback", messageId, granted });
    for (const filter of accepted)
      for (const { topic, payload } of host.onSubscribed(filter))
        if (connection.hasCapacity()) deliver(createPlazaMessage(topic, payload));
  };

  const receive = (packet: Packet | "too large") => {
    if (packet === "too large") {
      if (session === undefined) return disconnect(noConnect);
      return host.onRejected(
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
        return connection.close(closeCode.normal);
      default:
        return disconnect({
          code: "protocolError",
          reason: `unexpected ${packet.cmd.toUpperCase()} packet`,
        });
    }
  };

  connection.setDeadline(limits.connection.deadlineMs, "timeout waiting for CONNECT");
  connection.onMessage = (bytes) => {
    let hasProgressed = reader.unfinishedBytes() === 0;
    reader.push(bytes);
    while (connection.isOpen()) {
      const next = reader.next();
      if (!next.ok) return disconnect(next.error);
      if (next.value === undefined) break;
      hasProgressed = true;
      receive(next.value);
    }
    connection.setRetainedBytes(reader.unfinishedBytes());
    if (session === undefined || !hasProgressed) return;
    if (reader.unfinishedBytes() === 0)
      connection.setDeadline(session.idleTimeoutMs, "keep-alive timeout");
    else
      connection.setDeadline(
        limits.connection.heartbeatMs,
        "timeout waiting for the rest of a packet",
      );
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
  // The No Local option (do not echo a client's own messages) cannot be supported. Messages may
  // travel through the cluster or an external broker, and then no longer identify their publisher.
  if (nl) return { code: "implementationSpecificError", reason: "No Local is not supported" };
  if (!maySubscribe(topic))
    return {
      code: "notAuthorized",
      reason: "the filter is invalid, or matches no topic in nara/#",
    };
  if (membership.subscribe(topic)) return undefined;
  return {
    code: "quotaExceeded",
    reason: `limit of ${limits.plaza.filters} topic filters reached`,
  };
}

/** Replaces backticks, with which a client could pass its text off as advice (process/advice.ts). */
const quote = (topic: string): string => JSON.stringify(topic.slice(0, 60).replaceAll("`", "'"));
