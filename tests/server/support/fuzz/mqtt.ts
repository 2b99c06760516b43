/** Conversations in MQTT 3.1, 3.1.1 and 5. */
import mqttPacket, { type Packet } from "mqtt-packet";
import { closeCode } from "../../../../src/relay/admission/connection.ts";
import { reasonCode } from "../../../../src/relay/plaza/mqtt-packets.ts";
import { chatTopic, openLink } from "../plaza-client.ts";
import { plazaMessage } from "./messages.ts";
import { type Mutator, mutate } from "./mutator.ts";
import { type Attempt, responseTimeoutMs, type SendInput, within } from "./target.ts";

/** @param routes WebSocket paths, or "tcp" */
export const sendMqtt =
  (...routes: readonly string[]): SendInput =>
  async (attempt) => {
    const { at, version, framed, bytes, splitAt } = mutate(attempt.input, (m) => {
      const [at, version] = [m.pick(routes), m.pick([3, 4, 5, 5])];
      const packets = packetsOf(m, attempt, version).map((packet) => encode(m, packet, version));
      const framed = [...packets, mqttPacket.generate({ cmd: "pingreq" })];
      const bytes = m.bytes(Buffer.concat(m.sequence(framed)));
      return { at, version, framed, bytes, splitAt: m.pick([0, 1, 2, 30, 100]) };
    });
    const received: Packet[] = [];
    // A mutation may select another version, whose responses this parser cannot read.
    const parser = mqttPacket.parser({ protocolVersion: version }).on("error", () => {});
    const ponged = new Promise<void>((resolve) =>
      parser.on("packet", (packet) => {
        received.push(packet);
        if (packet.cmd === "pingresp") resolve();
      }),
    );
    const link = await openLink(attempt.relay.server, { at, from: attempt.from }, (data) =>
      parser.parse(data),
    );
    link.send(bytes.subarray(0, splitAt));
    link.send(bytes.subarray(splitAt));
    await within(
      responseTimeoutMs(bytes.equals(Buffer.concat(framed))),
      Promise.race([ponged, link.closed]),
    );
    link.terminate();
    const { code } = await link.closed;
    const isOverQuota = received.some(
      (packet) => "reasonCode" in packet && packet.reasonCode === reasonCode.quotaExceeded,
    );
    if (code === closeCode.tryLater || isOverQuota) return "limited";
    if (received.some(({ cmd }) => cmd === "pingresp")) return "accepted";
    return received.length > 0 || code === closeCode.policy ? "rejected" : "unanswered";
  };

function packetsOf(m: Mutator, attempt: Attempt, protocolVersion: 3 | 4 | 5): readonly Packet[] {
  const userProperties = { key: "value" };
  const topic = m.pick(["#", "nara/plaza/hey_there", "nara/newspaper/+"]);
  const connect: Packet = {
    cmd: "connect",
    protocolId: protocolVersion === 3 ? "MQIsdp" : "MQTT",
    protocolVersion,
    clientId: m.text(attempt.me.name) || "-",
    clean: true,
    keepalive: 60,
    ...m.pick([
      {},
      {
        username: "user",
        password: Buffer.from("secret"),
        will: { topic: "chau", payload: Buffer.from("bye") },
      },
      {
        properties: {
          maximumPacketSize: 4096,
          sessionExpiryInterval: 60,
          receiveMaximum: 10,
          userProperties,
        },
      },
    ]),
  };
  const publish = (): Packet => ({
    cmd: "publish",
    messageId: 2,
    qos: m.pick([0, 1, 1]),
    retain: false,
    dup: false,
    properties: m.pick([{}, { contentType: "text", messageExpiryInterval: 60, userProperties }]),
    // A plain message has no sites, which leaves more mutations for the packets.
    ...(m.pick([true, false]) ? plazaMessage(m, attempt) : { topic: chatTopic, payload: "hi" }),
  });
  const subscribe = (): Packet => ({
    cmd: "subscribe",
    messageId: 1,
    subscriptions: [{ topic: m.text(topic), qos: 1 }],
  });
  const unsubscribe = (): Packet => ({
    cmd: "unsubscribe",
    messageId: 3,
    unsubscriptions: [topic],
  });
  const other = (): Packet =>
    m.pick<Packet>([
      { cmd: "disconnect" },
      { cmd: "puback", messageId: 1 },
      { cmd: "pubrel", messageId: 1 },
    ]);
  const steps = m.pick([
    [publish],
    [subscribe, publish],
    [subscribe, unsubscribe],
    [publish, other],
  ]);
  return [connect, ...steps.map((step) => step())];
}

/** Mutates a packet without its Remaining Length, and then states the true length (§2.2.3). */
function encode(m: Mutator, packet: Packet, protocolVersion: number): Buffer {
  const valid = mqttPacket.generate(packet, { protocolVersion });
  const bodyOffset = 1 + valid.findIndex((byte, index) => index > 0 && byte < 128);
  const mutated = m.bytes(Buffer.concat([valid.subarray(0, 1), valid.subarray(bodyOffset)]));
  const body = mutated.subarray(1);
  return Buffer.concat([Buffer.from([mutated[0] ?? 0, ...variableInteger(body.length)]), body]);
}

const variableInteger = (value: number): readonly number[] =>
  value < 128 ? [value] : [128 | (value % 128), ...variableInteger(value >> 7)];
