/** Closes a WebSocket with a code and a reason for people. (docs/reference/tunnel.md §1) */
import type { WebSocket } from "ws";

/** How long the other end may take to answer the close frame. */
const closeTimeoutMs = 500;
/** A close frame has 125 bytes, and the code takes 2 (RFC 6455 §5.5.1). */
export const maxReasonBytes = 123;

export function closeWebSocket(socket: WebSocket, code: number, reason: string): void {
  const bytes = Buffer.from(reason).subarray(0, maxReasonBytes);
  socket.close(code, bytes.toString("utf8").replace(/\ufffd$/, ""));
  const timer = setTimeout(() => socket.terminate(), closeTimeoutMs);
  socket.once("close", () => clearTimeout(timer));
}
