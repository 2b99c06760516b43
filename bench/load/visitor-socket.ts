/** The WebSockets of one visitor. They come from its own loopback address, and count what it receives. */
import type { Socket } from "node:net";
import { WebSocket as NodeWebSocket } from "ws";

export interface ReceivedBytes {
  readonly plaza: number;
  readonly tunnel: number;
}

export interface VisitorSockets {
  readonly WebSocket: typeof WebSocket;
  /** As they came over TCP, in all connections so far. */
  received(): ReceivedBytes;
}

/** @param index of the visitor, from 0 */
export function createVisitorSockets(index: number): VisitorSockets {
  const localAddress = `127.2.${Math.floor(index / 250)}.${1 + (index % 250)}`;
  const sockets = { plaza: [] as Socket[], tunnel: [] as Socket[] };
  class VisitorSocket extends NodeWebSocket {
    constructor(url: string, protocols: string | string[]) {
      super(url, protocols, { localAddress });
      const ofKind = new URL(url).pathname === "/tunnel" ? sockets.tunnel : sockets.plaza;
      this.once("upgrade", ({ socket }) => ofKind.push(socket));
    }
  }
  const bytesOf = (all: readonly Socket[]) => all.reduce((sum, one) => sum + one.bytesRead, 0);
  return {
    // That of `ws` has all that a nara uses.
    WebSocket: VisitorSocket as unknown as typeof WebSocket,
    received: () => ({ plaza: bytesOf(sockets.plaza), tunnel: bytesOf(sockets.tunnel) }),
  };
}
