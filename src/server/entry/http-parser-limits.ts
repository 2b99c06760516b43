/**
 * Limits what Node's HTTP parser delivers in one step: requests before their answers (pipelining,
 * RFC 9112 §9.3.2), and chunks of bodies (§7.1). Naras send every body with its `Content-Length`,
 * and browsers do, too. So bodies in chunks are refused.
 *
 * Node drops the headers after `maxHeadersCount` without notice, also those that a proxy adds and those
 * that this file checks. So requests with that many headers are refused.
 *
 * A URL parser needs 10 ms for a long host name that is not ASCII. So `Host` must be short and plain
 * ASCII, and the target of a request must be a path, which names no host (RFC 9112 §3.2.2).
 *
 * Node reads 64 KB in one step. That can be 2,500 requests or 11,000 chunks. The parser delivers
 * all of them before Node does anything else, also after the connection was destroyed. That takes
 * up to 40 ms for each connection, and megabytes of memory if the client does not read the answers.
 * So the parser itself must stop, and Node has no option for that.
 * `tests/attacks/server/entries.test.ts` notices if a new version of Node works differently.
 */
import type { IncomingMessage, Server } from "node:http";
import type { Socket } from "node:net";
import { maxRequestHeaders, maxTargetLength, maxUnansweredRequests } from "../limits.ts";
import { endWithStatus } from "./end-connection.ts";
import { requestConnectionEvent } from "./https-server.ts";

/** Node's parser, as `lib/_http_server.js` uses it. */
interface RequestParser {
  /** Node calls it for each request head. The result says what the parser does next. */
  onIncoming?: ((request: IncomingMessage, keepAlive: boolean) => number) | null;
}

/** The parser treats the following bytes as another protocol, and does not read them. */
const stopParsing = 2;

/** A name has at most 253 characters (RFC 1035 §2.3.4). Go naras may add two ports to it. */
const plainHost = /^[\w.:[\]-]{0,265}$/;

const unanswered = new WeakMap<Socket, number>();
const countOf = (socket: Socket): number => unanswered.get(socket) ?? 0;
const placesFor = (isStream = false): number => (isStream ? maxUnansweredRequests : 1);

/**
 * @param onRefused called when a connection is closed.
 * @param isForStream whether the answer to a request has no end. Other answers would wait behind it for
 *   ever, so the connection may send no further request.
 */
export function limitParser(
  server: Server,
  onRefused: (reason: string) => void,
  isForStream?: (request: IncomingMessage) => boolean,
): void {
  server.maxHeadersCount = maxRequestHeaders;
  type RequestSocket = Socket & { readonly parser?: RequestParser | null };
  server.on(requestConnectionEvent(server), (socket: RequestSocket) => {
    const { parser } = socket;
    const deliver = parser?.onIncoming;
    if (!parser || !deliver) return;
    let isRefused = false;
    const refuse = (reason: string): number => {
      isRefused = true;
      onRefused(reason);
      return stopParsing;
    };
    parser.onIncoming = (request, keepAlive) => {
      // The parser starts again with the next bytes that arrive.
      if (isRefused) return stopParsing;
      cancelDeadline.call(socket);
      if (countOf(socket) >= maxUnansweredRequests) {
        socket.destroy();
        return refuse("too many requests at once");
      }
      // Names and values are separate entries.
      if (request.rawHeaders.length >= 2 * maxRequestHeaders) {
        endWithStatus(socket, 431);
        return refuse("too many request headers");
      }
      if (request.headers["transfer-encoding"] !== undefined) {
        endWithStatus(socket, 411);
        return refuse("request body without a length");
      }
      if (!plainHost.test(request.headers.host ?? "") || !request.url?.startsWith("/")) {
        endWithStatus(socket, 400);
        return refuse("request without a plain host and path");
      }
      if (isTooLong(request.url)) {
        endWithStatus(socket, 414);
        return refuse("request target too long");
      }
      // Node answers some faulty requests itself, without an event. They count until the end of the
      // connection.
      unanswered.set(socket, countOf(socket) + placesFor(isForStream?.(request)));
      return deliver(request, keepAlive);
    };
  });
  server.on("request", (request, response) => {
    const { socket } = request;
    const places = placesFor(isForStream?.(request));
    response.on("close", () => {
      unanswered.set(socket, countOf(socket) - places);
      if (countOf(socket) === 0)
        setDeadline(socket, server.keepAliveTimeout + server.headersTimeout);
    });
  });
}

/** Deadlines for the headers of the next request. Node's own timer restarts with every empty line. */
const deadlines = new WeakMap<Socket, NodeJS.Timeout>();

function setDeadline(socket: Socket, timeoutMs: number): void {
  if (socket.destroyed) return;
  deadlines.set(
    socket,
    setTimeout(() => socket.destroy(), timeoutMs),
  );
  socket.on("close", cancelDeadline);
}

function cancelDeadline(this: Socket): void {
  clearTimeout(deadlines.get(this));
  if (deadlines.delete(this)) this.off("close", cancelDeadline);
}

function isTooLong(target: string): boolean {
  if (target.length <= maxTargetLength.withBrokenEscapes) return false;
  try {
    decodeURIComponent(target);
    return target.length > maxTargetLength.valid;
  } catch {
    return true;
  }
}
