/**
 * A nara needs time and memory for each value in a message. So a short message with thousands of empty
 * objects costs as much as a long one. The messages of naras are less dense than these numbers.
 */
const bytesPerObject = 100;
const bytesPerValue = 10;

const openingBrace = "{".charCodeAt(0);
const comma = ",".charCodeAt(0);

/** The length of a usual message that takes as long to read as this one. At least its own length. */
export function readingCostBytes(packet: Buffer): number {
  let objects = 0;
  let values = 0;
  for (let at = 0; at < packet.length; at++) {
    if (packet[at] === openingBrace) objects++;
    else if (packet[at] === comma) values++;
  }
  return Math.max(packet.length, bytesPerObject * objects, bytesPerValue * values);
}
