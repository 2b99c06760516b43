/** The HTTP or HTTPS server: it serves the page, and accepts WebSockets to the plaza and tunnels. */
import type { EventEmitter } from "node:events";
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type Server,
  type ServerResponse,
} from "node:http";
import { createServer as createHttpsServer, type Server as HttpsServer } from "node:https";
import type { Duplex } from "node:stream";
import { getRequestListener } from "@hono/node-server";
import type { Hono } from "hono";
import { WebSocketServer } from "ws";
import { createSystemClock } from "../../adapters/clock.ts";
import { messageBounds } from "../../adapters/plaza/message-bounds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import { maxFrameBytes } from "../../tunnel/frames.ts";
import { tunnelProtocol } from "../../tunnel/handshake.ts";
import { createCards } from "../cards/cards.ts";
import type { Certificate } from "../entry/certificate.ts";
import { closeWebSocket, maxReasonBytes } from "../entry/close-web-socket.ts";
import { closeWaitingAnswers, endUnreadAnswer, endWithStatus } from "../entry/end-connection.ts";
import type { EntryRefusal, EntryRules } from "../entry/entry-rules.ts";
import { limitTlsConnections } from "../entry/https-server.ts";
import {
  answerReadTimeoutMs,
  httpIdleTimeoutMs,
  httpRequestTimeoutMs,
  maxWebSocketMessageBytes,
  pageRequests,
  readAheadOfPausedBytes,
  requestsCheckedEveryMs,
  webSocketCloseTimeoutMs,
} from "../limits.ts";
import { type ClientConnection, closeCode, webSocketClient } from "../plaza/client-connection.ts";
import type { RelayMesh } from "../relay/relay-mesh.ts";
import type { EmbeddedNara } from "../residents/embedded-naras.ts";
import { createEmbedNews, nameInNewsPath } from "./embed-news.ts";
import { createMeetingPlaces } from "./meeting-places.ts";
import { isForEmbeds } from "./static-pages.ts";

/** `/mqtt` is the plaza, and `/mqtt/NAME` that of a village (src/worker/plaza-choice.ts). */
const plazaPath = /^\/mqtt(?:\/([^/]+))?$/;
/** The path at which naras open tunnels (docs/reference/tunnel.md §1). */
const tunnelPath = "/tunnel";
/** The name in MQTT 3.1.1 §6, and the one that MQTT 3.1 clients request. */
const subprotocols = ["mqtt", "mqttv3.1"];

export interface WebServerParts {
  readonly pages: Hono;
  readonly entries: EntryRules;
  /** With it, the server uses HTTPS. */
  readonly certificate?: Certificate | undefined;
  /** @param village "" for the plaza of this server */
  admit(client: ClientConnection, village: string): void;
  /** What the residents know about a nara, for other websites. */
  findNara?(name: string): EmbeddedNara | undefined;
  /** Undefined: this server has no tunnels. */
  readonly admitTunnel?: RelayMesh["admit"] | undefined;
  /** The text of `/metrics`. Undefined: the path does not exist. */
  readonly metrics?: (() => string) | undefined;
}

/** The server does not listen yet. */
export function createWebServer(parts: WebServerParts): Server {
  const { admitTunnel, entries, certificate, findNara = () => undefined } = parts;
  const clock = createSystemClock();
  const meetingPlaces = createMeetingPlaces(clock);
  const cards = createCards({ clock, findNara });
  const embedNews = createEmbedNews({ clock, findNara });
  const mayRequest = entries.limitRequests(pageRequests);
  const answer = getRequestListener(
    async (request, { incoming, outgoing }) => {
      // Health checks may use any host name. They only learn that the server runs.
      if (pathOf(incoming) === "/healthz") {
        // Pages take the time from this answer, so no cache may keep it.
        return new Response("ok\n", { headers: { "cache-control": "no-store" } });
      }
      // Frames on other websites have no origin, and may load everything that is for embeds.
      const { origin, ...headers } = incoming.headers;
      const refusalOf =
        pathOf(incoming) === "/metrics" ? entries.refusalOf : entries.refusalOfPageRequest;
      const refusal = refusalOf(isForEmbeds(pathOf(incoming)) ? headers : incoming.headers);
      if (refusal !== undefined) return refuseRequest(refusal.status, refusal.sentence);
      const source = entries.sourceOf(incoming);
      const newsOf = request.method === "GET" ? nameInNewsPath(pathOf(incoming)) : undefined;
      if (newsOf !== undefined) {
        return embedNews.answer(newsOf, outgoing as ServerResponse, source);
      }
      return (
        metricsOf(incoming, parts.metrics) ??
        (await meetingPlaces.answer(request, outgoing as ServerResponse, source)) ??
        (await cards.answer(request, source)) ??
        parts.pages.fetch(request)
      );
    },
    // Health checks over HTTP/1.0 send no `Host`.
    { hostname: "localhost" },
  );
  const onRequest: RequestListener = (incoming, outgoing) => {
    // The limit comes first, because the adapter of Hono answers some faulty requests itself.
    if (!mayRequest(incoming)) return refuseTooMany(outgoing);
    entries.answerInTurn(entries.sourceOf(incoming), () => {
      if (!incoming.socket.destroyed) void answer(incoming, outgoing);
    });
  };
  const options = {
    connectionsCheckingInterval: requestsCheckedEveryMs,
    highWaterMark: readAheadOfPausedBytes,
  };
  const server: Server =
    certificate === undefined
      ? createServer(options, onRequest)
      : createHttpsServer({ ...options, ...certificate.secureContext }, onRequest);
  if (certificate !== undefined) limitTlsConnections(server as HttpsServer, entries.sourceOf);
  server.headersTimeout = httpRequestTimeoutMs;
  server.requestTimeout = httpRequestTimeoutMs;
  server.timeout = httpIdleTimeoutMs;
  closeWaitingAnswers(server);
  server.on("request", (request, response) => {
    if (!isForNews(request)) endUnreadAnswer(response, answerReadTimeoutMs);
  });
  entries.limitParser(server, isForNews);
  const plazaSockets = new WebSocketServer({
    ...webSocketOptions(maxWebSocketMessageBytes),
    handleProtocols: (offered) => subprotocols.find((protocol) => offered.has(protocol)) ?? false,
  });
  const tunnelSockets = new WebSocketServer({
    ...webSocketOptions(maxFrameBytes),
    handleProtocols: (offered) => (offered.has(tunnelProtocol) ? tunnelProtocol : false),
  });
  // A listener that is created in this function keeps the request in memory until the connection closes.
  server.on("upgrade", (request, connection, head) => {
    ignoreErrors(connection);
    const cancelDeadline = limitHandshakeTime(connection);
    const isTunnel = pathOf(request) === tunnelPath && admitTunnel !== undefined;
    const [isPlaza, village = ""] = plazaPath.exec(pathOf(request)) ?? [];
    if (!isTunnel && isPlaza === undefined) return endWithStatus(connection, 404);
    if (!mayRequest(request)) return endWithStatus(connection, 429);
    const refusal = entries.refusalOf(request.headers);
    (isTunnel ? tunnelSockets : plazaSockets).handleUpgrade(request, connection, head, (socket) => {
      cancelDeadline();
      ignoreErrors(socket);
      entries.limitFrames(socket, request);
      if (refusal !== undefined) {
        return closeWebSocket(socket, closeCode.policy, reasonFor(refusal));
      }
      if (isTunnel) return admitTunnel(socket, request);
      const client = webSocketClient(socket, connection, entries.sourceOf(request));
      parts.admit(client, copyText(village));
    });
  });
  return server;
}

const ignore = (): void => {};
const ignoreErrors = (emitter: EventEmitter): void => void emitter.on("error", ignore);

/** The HTTP server's timeouts do not apply to a connection that asks for an upgrade. */
function limitHandshakeTime(connection: Duplex): Cancel {
  const deadline = setTimeout(() => connection.destroy(), httpRequestTimeoutMs);
  const cancel = (): void => {
    clearTimeout(deadline);
    connection.off("close", cancel);
  };
  connection.on("close", cancel);
  return cancel;
}

function metricsOf(request: Incoming, metrics: WebServerParts["metrics"]): Response | undefined {
  if (pathOf(request) !== "/metrics" || metrics === undefined) return undefined;
  return new Response(metrics(), {
    headers: { "Content-Type": "text/plain; version=0.0.4; charset=utf-8" },
  });
}

type Incoming = Pick<IncomingMessage, "url">;
const pathOf = (request: Incoming): string => (request.url ?? "").split("?")[0] ?? "";

const isForNews = (request: Incoming): boolean => nameInNewsPath(pathOf(request)) !== undefined;

/** The connection is closed, so that a client cannot go on asking at no cost. */
const refusalHeaders = {
  Connection: "close",
  "Content-Type": "text/plain; charset=utf-8",
  "X-Content-Type-Options": "nosniff",
};

const refuseRequest = (status: number, sentence: string): Response =>
  new Response(`${sentence}\n`, { status, headers: refusalHeaders });

function refuseTooMany(outgoing: ServerResponse): void {
  outgoing.writeHead(429, { ...refusalHeaders, "Retry-After": "60" });
  outgoing.end("Too many requests came from this address. Try again in a minute.\n");
}

/** Browsers show pages the reason of a close frame, but not the body of a refused handshake. */
const reasonFor = ({ sentence }: EntryRefusal): string =>
  Buffer.byteLength(sentence) <= maxReasonBytes
    ? sentence
    : "This server does not accept this page. Its log says which option is missing.";

const webSocketOptions = (maxMessageBytes: number) => ({
  noServer: true,
  perMessageDeflate: false,
  ...messageBounds(maxMessageBytes),
  // Each pong that waits keeps all bytes in memory that were read with its ping.
  maxPendingAutoPongs: 4,
  closeTimeout: webSocketCloseTimeoutMs,
});
