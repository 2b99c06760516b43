/**
 * Splits the byte stream from a broker into complete MQTT packets of bounded size.
 *
 * This protects against a malicious broker: on its own, mqtt.js would buffer up to 256 MB of an
 * incomplete packet, and an unlimited number of QoS 2 messages. It also throws, where no caller can
 * catch it, if it has to acknowledge a packet without an identifier. Section numbers refer to the
 * OASIS MQTT 3.1.1 standard.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";

/**
 * Consumes a chunk of any size, and returns the packets that it completes. After an error, the
 * caller must close the connection.
 */
export type SplitIntoPackets = (chunk: Uint8Array) => Result<readonly Uint8Array[]>;

/** The Remaining Length field is a variable-length integer of up to four bytes (§2.2.3). */
const maxLengthBytes = 4;
/**
 * Longer packet bodies are truncated to this length: the longest topic (§1.5.3), a packet id, and
 * one byte more than a nara's payload limit. The extra byte makes the nara drop a truncated message
 * as too large. An oversized packet must not close the connection, because one publisher could then
 * disconnect every subscriber.
 */
const maxBodyBytes = 2 + 0xffff + 2 + maxFrameBytes + 1;
/** `maxBodyBytes`, encoded as a Remaining Length field (§2.2.3). */
const encodedMaxBodyLength: readonly number[] = [
  0x80 | (maxBodyBytes & 0x7f),
  0x80 | ((maxBodyBytes >> 7) & 0x7f),
  maxBodyBytes >> 14,
];

/** The first bytes of CONNACK, PUBACK, SUBACK and PINGRESP (§2.2). */
const responseFirstBytes: readonly number[] = [0x20, 0x40, 0x90, 0xd0];
/**
 * Matches the first byte of a PUBLISH at QoS 0 or 1 (§3.3.1). Naras subscribe at QoS 0, so a
 * compliant broker never sends QoS 2.
 */
const isMessage = (first: number): boolean => (first & 0xf4) === 0x30;

export function createPacketSplitter(): SplitIntoPackets {
  const buffered = createByteQueue();
  /** The number of bytes still to discard from a truncated packet. */
  let surplusBytes = 0;

  const takeTruncatedPacket = (first: number): Uint8Array => {
    const packet = new Uint8Array(1 + encodedMaxBodyLength.length + maxBodyBytes);
    packet.set([first, ...encodedMaxBodyLength]);
    packet.set(buffered.take(maxBodyBytes), 1 + encodedMaxBodyLength.length);
    return packet;
  };

  return (chunk) => {
    const skippedBytes = Math.min(surplusBytes, chunk.length);
    surplusBytes -= skippedBytes;
    buffered.push(chunk.subarray(skippedBytes));
    const packets: Uint8Array[] = [];
    for (;;) {
      const first = buffered.at(0);
      if (first === undefined) break;
      if (!isMessage(first) && !responseFirstBytes.includes(first)) {
        return err(`unexpected packet 0x${first.toString(16)}`);
      }
      const header = readPacketHeader(buffered.at);
      if (header === "malformed") return err("malformed packet length");
      if (header === "unfinished") break;
      const { headerBytes, bodyBytes } = header;
      if (buffered.length() < headerBytes + Math.min(bodyBytes, maxBodyBytes)) break;
      const topicBytes =
        256 * (buffered.at(headerBytes) ?? 0) + (buffered.at(headerBytes + 1) ?? 0);
      const needsId = isMessage(first) && (first & 0x02) !== 0;
      if (needsId && bodyBytes < 2 + topicBytes + 2) return err("missing packet identifier");
      if (bodyBytes <= maxBodyBytes) {
        packets.push(buffered.take(headerBytes + bodyBytes));
      } else {
        buffered.take(headerBytes);
        packets.push(takeTruncatedPacket(first));
        surplusBytes = bodyBytes - maxBodyBytes;
        surplusBytes -= buffered.take(surplusBytes).length;
      }
    }
    // Copy the remaining bytes, because a view of them would keep the whole chunk in memory.
    if (packets.length > 0) buffered.push(buffered.take(buffered.length()));
    return ok(packets);
  };
}

/**
 * Parses the fixed header of a packet. The body length is a little-endian base-128 varint (§2.2.3).
 *
 * @param byteAt returns the packet's byte at an index, or undefined if that byte has not arrived
 *   yet
 */
export function readPacketHeader(
  byteAt: (index: number) => number | undefined,
): { readonly bodyBytes: number; readonly headerBytes: number } | "unfinished" | "malformed" {
  let bodyBytes = 0;
  for (let count = 0; count < maxLengthBytes; count += 1) {
    const byte = byteAt(1 + count);
    if (byte === undefined) return "unfinished";
    bodyBytes |= (byte & 0x7f) << (7 * count);
    if (byte < 0x80) return { bodyBytes, headerBytes: 2 + count };
  }
  return "malformed";
}
