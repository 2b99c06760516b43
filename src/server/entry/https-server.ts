/**
 * Gives an HTTPS server the same limits as our HTTP servers. Its connections begin as TCP
 * connections (event `connection`), and can send requests after the TLS handshake (event
 * `secureConnection`).
 */
import type { Server as HttpServer } from "node:http";
import type { Server } from "node:https";
import type { Duplex } from "node:stream";
import { type TLSSocket, Server as TlsServer } from "node:tls";
import { readAheadOfPausedBytes } from "../limits.ts";
import { limitSmallPieces, type SmallPieceLimit } from "./small-pieces.ts";
import type { SourceOf } from "./sources.ts";
import { limitTlsHandshakes } from "./tls-handshakes.ts";

/** The event for a new connection that can send HTTP requests. */
export const requestConnectionEvent = (server: HttpServer): "connection" | "secureConnection" =>
  server instanceof TlsServer ? "secureConnection" : "connection";

/** The part of a stream in which Node keeps `highWaterMark`. Only the constructor can set it. */
interface WithReadableState {
  readonly _readableState: { highWaterMark: number };
}

/** Does for TLS connections what Node does only for TCP connections. */
export function limitTlsConnections(server: Server, sourceOf: SourceOf): void {
  const handshakes = limitTlsHandshakes(server, sourceOf);
  server.prependListener("secureConnection", (socket: TLSSocket & WithReadableState) => {
    handshakes.finish(socket);
    // Node uses the server's `highWaterMark` only for the TCP connection.
    socket._readableState.highWaterMark = readAheadOfPausedBytes;
  });
  limitPiecesOfRequests(server);
  const closeRequestConnections = server.closeAllConnections.bind(server);
  server.closeAllConnections = () => {
    closeRequestConnections();
    // Otherwise a client that never finishes its handshake would delay the end of the server.
    handshakes.closeAll();
  };
}

function limitPiecesOfRequests(server: Server): void {
  const limits = new WeakMap<Duplex, SmallPieceLimit>();
  server.on("secureConnection", (socket) => limits.set(socket, limitSmallPieces(socket)));
  server.on("request", ({ socket }) => limits.get(socket)?.reset());
  // WebSockets have limits of their own (web-socket-frames.ts).
  server.prependListener("upgrade", (_, socket: Duplex) => limits.get(socket)?.stop());
}
