import type { Duplex } from "node:stream";

/**
 * Gets the bytes of a connection before its present listeners for `data`. They get only what `intercept`
 * passes on. The function that was installed last comes first.
 *
 * The earlier listeners cannot remove themselves afterwards. `ws` tries this when a WebSocket closes, and
 * ignores the bytes that it still gets.
 */
export function interceptData(
  connection: Duplex,
  intercept: (bytes: Buffer, passOn: (bytes: Buffer) => void) => void,
): void {
  const listeners = connection.listeners("data");
  const passOn = (bytes: Buffer): void => {
    for (const listener of listeners) listener.call(connection, bytes);
  };
  connection.removeAllListeners("data");
  connection.on("data", (bytes: Buffer) => intercept(bytes, passOn));
  // Otherwise `ws` would read what still waits in a paused connection.
  connection.prependListener("close", readWaitingBytes);
}

function readWaitingBytes(this: Duplex): void {
  if (this.readableLength > 0) this.read(this.readableLength);
}
