/**
 * Speaks MQTT 3.1 and 3.1.1 with one client of a plaza. Naras need only a small part of it:
 *
 * | packet | rule |
 * |---|---|
 * | CONNECT | comes first, with the name of a nara or none. The session is clean, and a will is ignored. Two clients may have the same name |
 * | PUBLISH | to topics of nara, with QoS 0 or 1. It is never retained. The plaza may drop it (plaza.ts) |
 * | PUBLISH to `chau` | the server keeps it for the case that the client disappears (kept-chaus.ts) |
 * | SUBSCRIBE | inside `nara/#`. Messages are delivered with QoS 0 |
 * | UNSUBSCRIBE, PINGREQ, DISCONNECT | as usual |
 * | anything else | the client is disconnected |
 */
import mqttPacket, { type IConnectPacket, type IPublishPacket, type Packet } from "mqtt-packet";
import { noBrokerCode } from "../../adapters/plaza/reasons.ts";
import { keptChauTopic } from "../../adapters/plaza/village-connection.ts";
import type { PlazaQos } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { limits } from "../base/limits.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import { type Broker, type Membership, messageOn } from "./broker.ts";
import { createPacketReader } from "./packet-reader.ts";
import { mayPublish, maySubscribe } from "./topics.ts";

/** What the plaza does for this client. */
export interface SessionHost extends Pick<Broker, "join"> {
  /** Why the plaza cannot be used now; "" if it can. */
  trouble(): string;
  /** @param name "" if the client has given none */
  onConnected(name: string): void;
  publish(topic: string, payload: Buffer, qos: PlazaQos): void;
  keepChau(chau: Buffer): void;
  /** Messages that the client gets when it subscribes with exactly this filter. */
  recentMessagesOn(filter: string): readonly string[];
  warn(text: string): void;
}

/** Return codes of CONNACK (§3.2.2.3) and SUBACK (§3.9.3). */
const connackCode = { accepted: 0, wrongVersion: 1, nameRefused: 2, unavailable: 3 };
const subackCode = { qos0: 0, refused: 0x80 };

export function startClientSession(connection: Connection, host: SessionHost): void {
  const reader = createPacketReader();
  /** Undefined until the CONNECT has come. */
  let session: { readonly membership: Membership; readonly silenceMs: number } | undefined;

  const send = (packet: Packet): void => connection.send(mqttPacket.generate(packet));
  const cutOff = (why: string): void => connection.close(closeCode.policy, why);

  const connect = ({ protocolVersion, clientId, keepalive = 0 }: IConnectPacket) => {
    const answer = (returnCode: number): void =>
      send({ cmd: "connack", returnCode, sessionPresent: false });
    if (protocolVersion !== 3 && protocolVersion !== 4) {
      answer(connackCode.wrongVersion);
      return cutOff("only MQTT 3.1 and 3.1.1 are supported");
    }
    if (clientId !== "" && !isValidPeerName(clientId)) {
      answer(connackCode.nameRefused);
      return cutOff("the client id is no nara's name");
    }
    if (host.trouble() !== "") {
      answer(connackCode.unavailable);
      return connection.close(noBrokerCode, host.trouble());
    }
    const membership = host.join({
      // A reader that is behind misses messages, so that a flood of others cannot disconnect it.
      deliver: ({ packet }) => connection.hasRoom() && connection.send(packet),
      close: connection.close,
    });
    connection.onClose(membership.leave);
    // §3.1.2.10
    session = { membership, silenceMs: 1500 * keepalive };
    host.onConnected(clientId);
    answer(connackCode.accepted);
  };

  const publish = ({ topic, payload, qos, messageId = 0 }: IPublishPacket) => {
    if (qos === 2) return cutOff("nothing is published at QoS 2 here");
    const bytes = typeof payload === "string" ? Buffer.from(payload) : payload;
    if (topic === keptChauTopic) host.keepChau(bytes);
    else if (mayPublish(topic)) host.publish(topic, bytes, qos);
    else return cutOff("published to a topic that is not nara's");
    if (qos === 1) send({ cmd: "puback", messageId });
  };

  const subscribe = (membership: Membership, filters: readonly string[], messageId = 0) => {
    if (filters.length === 0) return cutOff("what came is not MQTT");
    const accepted = filters.filter((one) => maySubscribe(one) && membership.subscribe(one));
    const granted = filters.map((one) => subackCode[accepted.includes(one) ? "qos0" : "refused"]);
    send({ cmd: "suback", messageId, granted });
    for (const filter of new Set(accepted)) {
      for (const text of host.recentMessagesOn(filter))
        connection.send(messageOn(filter, utf8(text)).packet);
    }
  };

  const receive = (packet: Packet | "too large") => {
    if (session === undefined) {
      const isConnect = packet !== "too large" && packet.cmd === "connect";
      return isConnect ? connect(packet) : cutOff("the first packet is no CONNECT");
    }
    if (packet === "too large") return host.warn("a message that is too large");
    switch (packet.cmd) {
      case "publish":
        return publish(packet);
      case "subscribe": {
        const filters = packet.subscriptions.map(({ topic }) => topic);
        return subscribe(session.membership, filters, packet.messageId);
      }
      case "unsubscribe":
        for (const filter of packet.unsubscriptions) session.membership.unsubscribe(filter);
        return send({ cmd: "unsuback", messageId: packet.messageId ?? 0, granted: [] });
      case "pingreq":
        return send({ cmd: "pingresp" });
      case "disconnect":
        return connection.close(closeCode.normal, "");
      default:
        return cutOff("a packet type that clients may not send");
    }
  };

  connection.setDeadline(limits.connection.deadlineMs, "no CONNECT came");
  connection.onMessage = (bytes) => {
    let hasProgressed = reader.unfinishedBytes() === 0;
    reader.push(bytes);
    while (connection.isOpen()) {
      const next = reader.next();
      if (!next.ok) return cutOff(next.refusal);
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
