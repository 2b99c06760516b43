/**
 * Finds out how far the client of a WebSocket has read. Node does not know this, because up to 2 MB wait
 * in the buffers of the system and of proxies. But a client answers a ping only when it has read everything
 * before it. Browsers do so without the page. A client that answers too early only harms itself.
 */
import type { WebSocket } from "ws";

/** Calls `onRead` when the client has read everything that was sent to it until now. */
export type AskForReceipt = (onRead: () => void) => void;

/** Ask for a receipt after this many bytes. It costs about 12 bytes in each direction. */
export const bytesPerReceipt = 16 * 1024;

export function createReadReceipts(socket: Pick<WebSocket, "on" | "ping">): AskForReceipt {
  const waiting: (() => void)[] = [];
  let asked = 0;
  socket.on("pong", (answer: Buffer) => {
    const [, number] = /^read (\d+)$/.exec(answer.toString()) ?? [];
    // A client may answer only the latest of several pings (RFC 6455 §5.5.3).
    const answered = Number(number ?? 0) - (asked - waiting.length);
    for (const onRead of waiting.splice(0, answered)) onRead();
  });
  return (onRead) => {
    waiting.push(onRead);
    asked += 1;
    socket.ping(`read ${asked}`);
  };
}
