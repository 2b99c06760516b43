/**
 * A nara needs time and memory for each value in a message. So a short message with thousands of empty
 * objects costs as much as a long one.
 */
import { headerBytes } from "./packet-splitter.ts";

/** The messages of naras have more bytes than this for each object and each value. */
const bytesPerObject = 100;
const bytesPerValue = 10;

const byteOf = (character: string): number => character.charCodeAt(0);
const quote = byteOf('"');
const backslash = byteOf("\\");
const comma = byteOf(",");
const startOfObject = byteOf("{");
/** A nara reads `null` as an object with empty fields. */
const startOfNull = byteOf("n");

/**
 * The length of a usual packet that takes as long to read as this one. At least its own length.
 *
 * @param packet an MQTT PUBLISH with JSON
 */
export function readingCostBytes(packet: Buffer): number {
  let objects = 0;
  let values = 0;
  let isInText = false;
  for (let at = payloadStart(packet); at < packet.length; at++) {
    const byte = packet[at];
    if (byte === quote) isInText = !isInText;
    else if (isInText) at += byte === backslash ? 1 : 0;
    else if (byte === startOfObject || byte === startOfNull) objects++;
    else if (byte === comma) values++;
  }
  return Math.max(packet.length, bytesPerObject * objects, bytesPerValue * values);
}

/** The payload follows the topic, and a message id if the QoS is above 0 (MQTT 3.1.1 §3.3.2). */
function payloadStart(packet: Buffer): number {
  const topicAt = headerBytes(packet) + 2;
  if (topicAt > packet.length) return packet.length;
  const messageIdBytes = ((packet[0] ?? 0) & 0x06) === 0 ? 0 : 2;
  return topicAt + packet.readUInt16BE(topicAt - 2) + messageIdBytes;
}
