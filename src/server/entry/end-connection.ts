/** Ends connections, also when the other end does not read or close. */
import { type Server, type ServerResponse, STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { dataOnlyHeaderLines } from "./data-only.ts";
import { limitSmallPieces } from "./small-pieces.ts";
import { tcpConnectionOf } from "./tls-handshakes.ts";

/** How long the other end may take to read the last bytes and to close. */
const closingTimeoutMs = 500;

/** Sends the last bytes, if any, and closes the connection. */
export function endConnection(connection: Duplex, lastBytes = ""): void {
  // Node removes its own error listener when a request asks for an upgrade. Without any listener, a
  // caller that resets the connection would end the process.
  connection.on("error", () => {});
  connection.end(lastBytes);
  // If bytes from the other end stay unread, its system discards our last bytes. The listener of the
  // HTTP parser is removed first, because it throws if it gets bytes while it is paused.
  connection.removeAllListeners("data");
  limitSmallPieces(connection);
  connection.resume();
  const timer = setTimeout(() => connection.destroy(), closingTimeoutMs);
  connection.once("close", () => clearTimeout(timer));
}

/**
 * Closes the connection of a client that does not read. After `destroy`, the system would keep for minutes
 * what the client has not read.
 */
export function resetConnection(connection: Duplex): void {
  const socket = tcpConnectionOf(connection) ?? (connection as Socket);
  // Node cannot reset a connection while it is closing its end, and would never close it then.
  if (connection.writableEnded) connection.destroy();
  else socket.resetAndDestroy();
}

/** Refuses a request for which Node has no `ServerResponse`. */
export function endWithStatus(connection: Duplex, status: number): void {
  const line = `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? ""}`;
  const headers = `Connection: close\r\nContent-Length: 0\r\n${dataOnlyHeaderLines}`;
  endConnection(connection, `${line}\r\n${headers}\r\n`);
}

/**
 * Closes the connection of an answer, also while the answer waits behind another one. `destroy` would do
 * nothing until it is sent.
 */
export const closeConnectionOf = ({ req }: ServerResponse): void => void req.socket.destroy();

/** Closes the connection if the answer is not fully read within `timeoutMs`. */
export function endUnreadAnswer(answer: ServerResponse, timeoutMs: number): void {
  const timer = setTimeout(() => closeConnectionOf(answer), timeoutMs);
  answer.once("close", () => clearTimeout(timer));
}

/**
 * Closes all answers of a connection when it closes. Node only closes the one that it is sending.
 * Those that wait behind it (pipelining, RFC 9112 §9.3.2) would never get a `close` event, and would
 * keep their timers, streams and memory.
 */
export function closeWaitingAnswers(server: Server): void {
  const openAnswers = new WeakMap<Socket, Set<ServerResponse>>();
  server.on("request", ({ socket }, answer) => {
    const answers = openAnswers.get(socket) ?? watchAnswersOf(socket);
    openAnswers.set(socket, answers);
    addOpenAnswer(answers, answer);
  });
}

function addOpenAnswer(answers: Set<ServerResponse>, answer: ServerResponse): void {
  answers.add(answer);
  answer.on("close", () => answers.delete(answer));
}

function watchAnswersOf(socket: Socket): Set<ServerResponse> {
  const answers = new Set<ServerResponse>();
  socket.on("close", () => {
    for (const answer of answers) if (answer.socket === null) answer.destroy().emit("close");
  });
  return answers;
}
