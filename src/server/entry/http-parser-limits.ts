/**
 * Stops Node's HTTP parser when a connection sends too many requests before their answers (pipelining,
 * RFC 9112 §9.3.2), or a head that is refused (request-head.ts).
 *
 * Node reads 64 KB in one step. That can be 2,500 requests or 11,000 chunks. The parser delivers
 * all of them before Node does anything else, also after the connection was destroyed. That takes
 * up to 40 ms for each connection, and megabytes of memory if the client does not read the answers.
 * So the parser itself must stop, and Node has no option for that.
 * `tests/attacks/server/entries.test.ts` notices if a new version of Node works differently.
 */
import type { IncomingMessage, Server } from "node:http";
import type { Socket } from "node:net";
import { maxRequestHeaders, maxUnansweredRequests } from "../limits.ts";
import { endWithStatus } from "./end-connection.ts";
import { requestConnectionEvent } from "./https-server.ts";
import { createNextRequestDeadlines } from "./next-request-deadline.ts";
import { refusalOfHead } from "./request-head.ts";

/** Node's parser, as `lib/_http_server.js` uses it. */
interface RequestParser {
  /** Node calls it for each request head. The result says what the parser does next. */
  onIncoming?: ((request: IncomingMessage, keepAlive: boolean) => number) | null;
}

/** The parser treats the following bytes as another protocol, and does not read them. */
const stopParsing = 2;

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
  // With a limit, Node would answer further requests by itself, without the event `request`.
  server.maxRequestsPerSocket = 0;
  const deadlines = createNextRequestDeadlines();
  const unanswered = new WeakMap<Socket, number>();
  const countOf = (socket: Socket): number => unanswered.get(socket) ?? 0;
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
      deadlines.cancel(socket);
      if (countOf(socket) >= maxUnansweredRequests) {
        socket.destroy();
        return refuse("too many requests at once");
      }
      const refusal = refusalOfHead(request);
      if (refusal !== undefined) {
        endWithStatus(socket, refusal.status);
        return refuse(refusal.reason);
      }
      // An upgrade counts until the end of the connection. Its listener sets its own deadlines.
      unanswered.set(socket, countOf(socket) + placesFor(isForStream?.(request)));
      return deliver(request, keepAlive);
    };
  });
  server.on("request", (request, response) => {
    const { socket } = request;
    const places = placesFor(isForStream?.(request));
    response.on("close", () => {
      unanswered.set(socket, countOf(socket) - places);
      if (countOf(socket) > 0) return;
      deadlines.start(socket, server.keepAliveTimeout + server.headersTimeout);
    });
  });
}
