/** The port at which Go naras and tools reach the first village (`--plaza-tcp`). */
import { createServer, type Server } from "node:net";
import { type Connection, closeCode, tcpConnection } from "../entry/connection.ts";
import { overLimit } from "../entry/source.ts";
import type { Sources } from "../entry/sources.ts";

/** The server does not listen yet. */
export const createTcpServer = (sources: Sources, admit: (client: Connection) => void): Server =>
  createServer({ noDelay: true }, (socket) => {
    const source = sources.admit(socket);
    if (source === undefined) return;
    const connection = tcpConnection(socket, source);
    sources.measureReading(socket);
    if (source.mayStay()) admit(connection);
    else connection.close(closeCode.tryLater, overLimit.connections);
  });
