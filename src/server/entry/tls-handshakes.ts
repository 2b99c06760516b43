/**
 * Limits the unfinished TLS handshakes of each source. A handshake takes up to 5 ms, in which the server does
 * nothing else. Clients choose when this work comes: a thousand connections can send their part at the same
 * moment. So further connections of a source wait until one of its handshakes ends.
 */
import type { Server, Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import { httpRequestTimeoutMs, maxUnfinishedHandshakes } from "../limits.ts";
import { type SourceOf, widestNetworkOf } from "./sources.ts";

export interface TlsHandshakes {
  /** Call it with the TLS connection when its handshake is finished. */
  finish(connection: TLSSocket): void;
  /** Closes all connections whose handshake is not finished. */
  closeAll(): void;
}

interface Source {
  unfinished: number;
  /** In the order of their arrival. */
  readonly waiting: Set<Socket>;
}

/** Node has no documented property for the TCP connection that a TLS connection uses. */
interface WithTcpConnection {
  readonly _parent?: Socket | null;
}

/** The TCP connection that a TLS connection uses. Undefined if it is a TCP connection itself. */
export const tcpConnectionOf = (connection: Duplex & WithTcpConnection): Socket | undefined =>
  connection._parent ?? undefined;

/** Delays the listeners that the server has now for the event `connection`. They begin the handshake. */
export function limitTlsHandshakes(server: Server, sourceOf: SourceOf): TlsHandshakes {
  const listeners = server.listeners("connection");
  server.removeAllListeners("connection");
  const sources = new Map<string, Source>();
  /** What to call when the handshake of a connection ends. */
  const unfinished = new Map<Socket, () => void>();

  const beginNext = (source: Source): void => {
    const [socket] = source.waiting;
    if (socket === undefined || source.unfinished >= maxUnfinishedHandshakes) return;
    source.waiting.delete(socket);
    source.unfinished += 1;
    for (const listener of listeners) listener.call(server, socket);
  };
  server.on("connection", (socket: Socket) => {
    // A limit of connections has closed it: there are too many, or it has no address (connections.ts).
    if (socket.destroyed) return;
    // Without a listener, a client that disconnects while it waits would end the process.
    socket.on("error", () => {});
    const key = widestNetworkOf(sourceOf({ socket }));
    const source = sources.get(key) ?? { unfinished: 0, waiting: new Set() };
    sources.set(key, source);
    const deadline = setTimeout(() => socket.destroy(), httpRequestTimeoutMs);
    const end = (): void => {
      if (!unfinished.delete(socket)) return;
      clearTimeout(deadline);
      if (!source.waiting.delete(socket)) source.unfinished -= 1;
      if (source.unfinished + source.waiting.size === 0) sources.delete(key);
      beginNext(source);
    };
    unfinished.set(socket, end);
    socket.once("close", end);
    source.waiting.add(socket);
    beginNext(source);
  });
  return {
    finish: (connection) => {
      const tcpConnection = tcpConnectionOf(connection);
      if (tcpConnection !== undefined) unfinished.get(tcpConnection)?.();
    },
    closeAll: () => {
      for (const socket of unfinished.keys()) socket.destroy();
    },
  };
}
