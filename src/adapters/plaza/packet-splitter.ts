/**
 * Splits the bytes of a broker into MQTT 3.1.1 packets, so that mqtt.js gets one whole packet at a time.
 * Without this, mqtt.js would keep up to 256 MB of an unfinished packet, and any number of messages of
 * QoS 2. Section numbers are those of the OASIS standard of MQTT 3.1.1.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";

/** Takes bytes in pieces of any size. After a refusal, close the connection. */
export type SplitIntoPackets = (piece: Uint8Array) => Outcome<readonly Uint8Array[]>;

/** §2.2.3: the length of a packet's body takes up to four bytes of seven bits each. */
const maxLengthBytes = 4;
/**
 * Longer bodies are cut to this length. It has room for the longest topic (§1.5.3), a packet id, and a
 * payload that is one byte too long for a nara. The nara then drops the message as too large and counts
 * it. If it closed the connection instead, one client of the plaza could disconnect all others.
 */
const maxBodyBytes = 2 + 0xffff + 2 + maxFrameBytes + 1;
/** §2.2.3: this length as it is written in a header. */
const maxBodyLength: readonly number[] = [
  0x80 | (maxBodyBytes & 0x7f),
  0x80 | ((maxBodyBytes >> 7) & 0x7f),
  maxBodyBytes >> 14,
];

/** §2.2: the first bytes of CONNACK, PUBACK, SUBACK and PINGRESP. */
const firstBytesOfAnswers: readonly number[] = [0x20, 0x40, 0x90, 0xd0];
/** §3.3.1: PUBLISH at QoS 0 or 1. We subscribe at QoS 0, so an honest broker never sends QoS 2. */
const isMessage = (first: number): boolean => (first & 0xf4) === 0x30;

export function createPacketSplitter(): SplitIntoPackets {
  const waiting = createByteQueue();
  /** How many bytes of a packet that was cut short have not arrived yet. */
  let surplusBytes = 0;

  const takeBeginning = (first: number): Uint8Array => {
    const beginning = new Uint8Array(1 + maxBodyLength.length + maxBodyBytes);
    beginning.set([first, ...maxBodyLength]);
    beginning.set(waiting.take(maxBodyBytes), 1 + maxBodyLength.length);
    return beginning;
  };

  return (piece) => {
    const skippedBytes = Math.min(surplusBytes, piece.length);
    surplusBytes -= skippedBytes;
    waiting.push(piece.subarray(skippedBytes));
    const packets: Uint8Array[] = [];
    for (;;) {
      const first = waiting.at(0);
      if (first === undefined) break;
      if (!isMessage(first) && !firstBytesOfAnswers.includes(first)) {
        return refuse(`unexpected packet 0x${first.toString(16)}`);
      }
      const header = readPacketHeader(waiting.at);
      if (header === "malformed") return refuse("malformed packet length");
      if (header === "unfinished") break;
      const { headerBytes, bodyBytes } = header;
      if (waiting.length() < headerBytes + Math.min(bodyBytes, maxBodyBytes)) break;
      if (bodyBytes <= maxBodyBytes) {
        packets.push(waiting.take(headerBytes + bodyBytes));
      } else {
        waiting.take(headerBytes);
        packets.push(takeBeginning(first));
        surplusBytes = bodyBytes - maxBodyBytes;
        surplusBytes -= waiting.take(surplusBytes).length;
      }
    }
    // Copies a small rest, which would otherwise keep the whole piece in memory.
    if (packets.length > 0) waiting.push(waiting.take(waiting.length()));
    return accept(packets);
  };
}

/**
 * Reads the length of a packet. It is written with seven bits a byte, the least significant ones
 * first (§2.2.3).
 *
 * @param at returns the byte at an index of the packet; undefined if it has not arrived
 */
export function readPacketHeader(
  at: (index: number) => number | undefined,
): { readonly bodyBytes: number; readonly headerBytes: number } | "unfinished" | "malformed" {
  let bodyBytes = 0;
  for (let count = 0; count < maxLengthBytes; count += 1) {
    const byte = at(1 + count);
    if (byte === undefined) return "unfinished";
    bodyBytes |= (byte & 0x7f) << (7 * count);
    if (byte < 0x80) return { bodyBytes, headerBytes: 2 + count };
  }
  return "malformed";
}
