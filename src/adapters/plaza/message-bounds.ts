/** Options of ws that bound one WebSocket message, in bytes and in pieces. */

/**
 * The largest number of pieces of a message: fragments, or reads from the socket. ws keeps a list of them
 * until the message is complete, and each takes about 200 bytes. Honest programs send one fragment, and
 * TCP segments usually have at least 536 bytes (RFC 9293 §3.7.1). Half of that leaves room for segments
 * that a proxy has split.
 */
const maxMessagePieces = (maxMessageBytes: number): number => Math.ceil(maxMessageBytes / 256);

export const messageBounds = (maxMessageBytes: number) => ({
  maxPayload: maxMessageBytes,
  maxFragments: maxMessagePieces(maxMessageBytes),
  maxBufferedChunks: maxMessagePieces(maxMessageBytes),
});
