/**
 * Cuts messages into pieces that fit into NATS, and joins them again. A piece has the id of its message
 * (16 bytes), the length of the message (4), its own offset (4), and then its part of the message.
 */
import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import { limits } from "../base/limits.ts";
import { maxBusMessageBytes } from "./bus.ts";

const idBytes = 16;
const headBytes = idBytes + 8;

export function* cutIntoPieces(message: Uint8Array, maxPieceBytes: number): Iterable<Uint8Array> {
  const head = Buffer.alloc(headBytes, randomUUID().replaceAll("-", ""), "hex");
  head.writeUInt32BE(message.length, idBytes);
  const step = Math.max(1, maxPieceBytes - headBytes);
  for (let offset = 0; offset === 0 || offset < message.length; offset += step) {
    head.writeUInt32BE(offset, idBytes + 4);
    yield Buffer.concat([head, message.subarray(offset, offset + step)]);
  }
}

/**
 * @returns a function that gives the message with its last piece. A missing piece loses the message.
 *   `receiver` separates subscriptions that get the same pieces.
 */
export function createPieceJoiner(): (
  receiver: number,
  piece: Uint8Array,
) => Uint8Array | undefined {
  const unfinished = new LRUCache<string, { bytes: Uint8Array; filled: number }>({
    max: limits.server.remembered,
    maxSize: limits.server.backlogBytes,
    ttl: limits.connection.heartbeatMs,
    ttlAutopurge: true,
  });
  return (receiver, piece) => {
    if (piece.length < headBytes) return undefined;
    const head = Buffer.from(piece.subarray(0, headBytes));
    const length = head.readUInt32BE(idBytes);
    const offset = head.readUInt32BE(idBytes + 4);
    const filled = offset + piece.length - headBytes;
    if (length > maxBusMessageBytes) return undefined;
    if (offset === 0 && filled === length) return new Uint8Array(piece.subarray(headBytes));
    const key = `${receiver} ${head.toString("hex", 0, idBytes)}`;
    const message =
      offset === 0 ? { bytes: new Uint8Array(length), filled: 0 } : unfinished.get(key);
    unfinished.delete(key);
    if (message?.filled !== offset || filled > message.bytes.length) return undefined;
    const { bytes } = message;
    bytes.set(piece.subarray(headBytes), offset);
    if (filled === bytes.length) return bytes;
    unfinished.set(key, { bytes, filled }, { size: bytes.length });
    return undefined;
  };
}
