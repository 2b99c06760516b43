/**
 * Closes a connection if the head of its next request does not arrive in time. Node has a timer for
 * this, but every empty line restarts it.
 */
import type { Socket } from "node:net";

export interface NextRequestDeadlines {
  /** Call it when all requests of the connection are answered. */
  start(socket: Socket, timeoutMs: number): void;
  /** Call it when a head has arrived. */
  cancel(socket: Socket): void;
}

export function createNextRequestDeadlines(): NextRequestDeadlines {
  const cancels = new WeakMap<Socket, () => void>();
  return {
    start(socket, timeoutMs) {
      if (socket.destroyed) return;
      const timer = setTimeout(() => socket.destroy(), timeoutMs);
      const cancel = (): void => {
        clearTimeout(timer);
        socket.off("close", cancel);
        cancels.delete(socket);
      };
      socket.on("close", cancel);
      cancels.set(socket, cancel);
    },
    cancel: (socket) => cancels.get(socket)?.(),
  };
}
