/**
 * Opens the WebSockets of one load-test visitor. They connect from the visitor's own
 * loopback address, and count the bytes that they receive.
 */
import type { Socket } from "node:net";
import { WebSocket as NodeWebSocket } from "ws";
import type { ClientSocket } from "../../src/adapters/client-socket.ts";

export interface ReceivedBytes {
  readonly plaza: number;
  readonly tunnel: number;
}

export interface VisitorSockets {
  openSocket(url: string, protocols: string | string[]): ClientSocket;
  /** Returns the bytes read at the TCP level, summed over all connections so far. */
  received(): ReceivedBytes;
  /** Discards incoming plaza messages before they are parsed, whenever `isWanted` returns false. */
  filterMessages(isWanted: () => boolean): void;
}

/** The first byte of a PUBLISH with QoS 0. The server sends one packet per WebSocket message. */
const publishHeader = 0x30;

/** @param index the zero-based number of the visitor, which determines its IP address */
export function createVisitorSockets(index: number): VisitorSockets {
  const localAddress = `127.2.${Math.floor(index / 250)}.${1 + (index % 250)}`;
  const sockets = { plaza: [] as Socket[], tunnel: [] as Socket[] };
  let wantsMessages = () => true;
  class VisitorSocket extends NodeWebSocket {
    constructor(url: string, protocols: string | string[]) {
      super(url, protocols, { localAddress });
      const ofKind = new URL(url).pathname === "/tunnel" ? sockets.tunnel : sockets.plaza;
      this.once("upgrade", ({ socket }) => ofKind.push(socket));
    }

    override emit(event: string | symbol, ...args: unknown[]): boolean {
      const [data] = args;
      const isPublish =
        this.protocol === "mqtt" &&
        data instanceof ArrayBuffer &&
        new Uint8Array(data)[0] === publishHeader;
      return (!isPublish || wantsMessages()) && super.emit(event, ...args);
    }
  }
  const bytesOf = (all: readonly Socket[]) =>
    all.reduce((sum, socket) => sum + socket.bytesRead, 0);
  return {
    openSocket: (url, protocols) => new VisitorSocket(url, protocols),
    filterMessages(isWanted) {
      wantsMessages = isWanted;
    },
    received: () => ({ plaza: bytesOf(sockets.plaza), tunnel: bytesOf(sockets.tunnel) }),
  };
}
