import fc from "fast-check";
import mqttPacket, { type Packet } from "mqtt-packet";
import { expect, test } from "vitest";
import { maxFrameBytes } from "../../nara/base/limits.ts";
import { createPacketSplitter } from "./packet-splitter.ts";

const message = (payload: Uint8Array): Buffer =>
  mqttPacket.generate({
    cmd: "publish",
    topic: "nara/plaza/howdy",
    payload: Buffer.from(payload),
    qos: 0,
    retain: false,
    dup: false,
  });

/**
 * Feeds the bytes to a splitter in chunks, cycling through the given sizes, and returns the
 * packets.
 */
function split(bytes: Uint8Array, chunkSizes: readonly number[]): readonly Uint8Array[] {
  const splitChunk = createPacketSplitter();
  const packets: Uint8Array[] = [];
  for (let offset = 0, index = 0; offset < bytes.length; index += 1) {
    const end = offset + (chunkSizes[index % chunkSizes.length] ?? 1);
    const result = splitChunk(Uint8Array.from(bytes.subarray(offset, end)));
    if (!result.ok) throw new Error(result.error);
    packets.push(...result.value);
    offset = end;
  }
  return packets;
}

test("packets are reassembled regardless of chunk boundaries", () => {
  const id = fc.integer({ min: 1, max: 0xffff });
  const acknowledgement: fc.Arbitrary<Packet> = fc.oneof(
    id.map((messageId): Packet => ({ cmd: "puback", messageId })),
    id.map((messageId): Packet => ({ cmd: "suback", messageId, granted: [0] })),
    fc.constant<Packet>({ cmd: "connack", returnCode: 0, sessionPresent: false }),
    fc.constant<Packet>({ cmd: "pingresp" }),
  );
  /** Payload sizes around the boundaries at which the length field grows by a byte. */
  const payloadBytes = fc.oneof(
    fc.integer({ min: 0, max: 300 }),
    fc.integer({ min: 16_000, max: 17_000 }),
  );
  const packet = fc.oneof(
    acknowledgement.map((fields) => mqttPacket.generate(fields)),
    payloadBytes.map((length) => message(new Uint8Array(length).fill(length))),
  );
  const sizes = fc.array(fc.integer({ min: 1, max: 5_000 }), { minLength: 1, maxLength: 8 });
  fc.assert(
    fc.property(fc.array(packet, { maxLength: 6 }), sizes, (packets, chunkSizes) => {
      const found = split(Buffer.concat(packets), chunkSizes).map((bytes) => Buffer.from(bytes));
      expect(found.length).toBe(packets.length);
      for (const [index, actual] of found.entries())
        expect(actual.equals(packets[index]!)).toBe(true);
    }),
  );
});

test("a packet is emitted exactly when its last byte arrives", () => {
  const splitChunk = createPacketSplitter();
  const counts = [...message(Uint8Array.of(1, 2, 3))].map((byte) => {
    const result = splitChunk(Uint8Array.of(byte));
    return result.ok ? result.value.length : -1;
  });
  expect(counts.slice(0, -1).every((count) => count === 0)).toBe(true);
  expect(counts.at(-1)).toBe(1);
});

test.each([1_000, 64 * 1024, 1024 * 1024, 30 * 1024 * 1024])(
  "an oversized message is truncated, in chunks of %i bytes",
  (chunkSizes) => {
    const long = message(new Uint8Array(20 * 1024 * 1024).fill(7));
    const short = message(Uint8Array.of(1, 2, 3));
    const packets = split(Buffer.concat([long, short]), [chunkSizes]);
    const read: Packet[] = [];
    const parser = mqttPacket.parser({ protocolVersion: 4 });
    parser.on("packet", (packet) => read.push(packet));
    for (const packet of packets) parser.parse(Buffer.from(packet));
    const payloads = read.map((packet) => (packet.cmd === "publish" ? packet.payload : ""));
    expect(payloads.length).toBe(2);
    expect(payloads[0]!.length).toBeGreaterThan(maxFrameBytes);
    expect(payloads[0]!.length).toBeLessThan(2 * maxFrameBytes);
    expect(payloads[1]).toEqual(Buffer.of(1, 2, 3));
  },
);

test.each([
  ["a length of five bytes", [0x30, 0x80, 0x80, 0x80, 0x80, 0x01]],
  ["a packet of a type that brokers do not send", [0x10, 0x00]],
  ["a type that does not exist", [0xf0, 0x00]],
  ["reserved flags", [0x21, 0x02, 0x00, 0x00]],
  ["a message of QoS 2", [0x34, 0x05, 0x00, 0x01, 0x61, 0x00, 0x01]],
  ["a message of QoS 3", [0x36, 0x05, 0x00, 0x01, 0x61, 0x00, 0x01]],
])("%s is rejected", (_, bytes) => {
  expect(createPacketSplitter()(Uint8Array.from(bytes)).ok).toBe(false);
});
