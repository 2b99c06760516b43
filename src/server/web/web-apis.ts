/**
 * Serves each resident's web API, including its stream of server-sent events, on a separate port
 * (docs/reference/protocol/ui-and-api.md §b; docs/reference/server.md, Web API).
 */
import type { IncomingMessage } from "node:http";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import { maxListeners, streamPath, type WebApi } from "../../nara/web-api/web-api.ts";
import { type ClientIps, limitMessages } from "../../relay/admission/client-ips.ts";
import { openEventStream } from "../../relay/admission/connection.ts";
import type { RequestRules } from "../../relay/admission/host-and-origin.ts";
import {
  createHttpServer,
  dataOnlyHeaders,
  type HttpExchange,
  holdUntilClosed,
  hostAndPort,
  type ReservedPort,
  rejectRequest,
} from "../../relay/admission/http-server.ts";
import type { Boundary } from "../../relay/base/boundary.ts";
import { fromFieldText, toFieldText } from "../../tunnel/frames.ts";

export interface WebApisDeps {
  readonly clientIps: ClientIps;
  readonly boundary: Boundary;
  readonly rules: RequestRules;
  readonly host: string;
  /** One port per resident. */
  readonly ports: readonly ReservedPort[];
  /**
   * One promise per resident, which resolves when the resident has started. Requests wait until
   * then.
   */
  readonly apis: readonly Promise<WebApi>[];
}

/** Starts one HTTP server per resident, and returns their URLs in order. */
export function startWebApis({ clientIps, boundary, rules, host, ports, apis }: WebApisDeps) {
  const servers = apis.map((api) =>
    createHttpServer({
      clientIps,
      boundary,
      maxBodyBytes: () => maxBatchBytes,
      validate: ({ headers }) => rules.validate(headers),
      handle: (exchange) => api.then((joined) => handleRequest(joined, exchange)),
    }),
  );
  for (const [index, server] of servers.entries()) ports[index]?.serve(server);
  return {
    urls: ports.map(({ port }) => `http://${hostAndPort(host, port)}/`),
    stop(): void {
      for (const server of servers) server.close().closeAllConnections();
    },
  };
}

async function handleRequest(api: WebApi, exchange: HttpExchange): Promise<void> {
  const { request, response, clientIp, body } = exchange;
  if (request.socket.destroyed) return;
  for (const [name, value] of Object.entries(dataOnlyHeaders)) response.setHeader(name, value);
  // Reflecting the origin is safe, because the request rules have already rejected origins that are
  // not allowed.
  const { origin } = request.headers;
  response.setHeader("vary", "origin");
  if (origin !== undefined) response.setHeader("access-control-allow-origin", origin);
  const { method = "", url: target = "" } = request;
  if (method === "GET" && target.split("?")[0] === streamPath) return sendEvents(api, exchange);

  const headers = new Map([...headersOf(request), [clientIpHeader, clientIp.code]]);
  const result = await api.handle({ method, target, headers, body });
  if (!holdUntilClosed(clientIp, response)(result.body.length))
    return rejectRequest(response, 503, limitMessages.memory);
  for (const [name, value] of result.headers) response.setHeader(name, toFieldText(value));
  response.writeHead(result.status, { "content-length": result.body.length }).end(result.body);
}

/** Streams events as they happen. A slow client misses events, as in the Go implementation. */
function sendEvents(api: WebApi, exchange: HttpExchange) {
  const { response, clientIp } = exchange;
  const releaseSlot = clientIp.acquireSlot("event streams", maxListeners);
  if (releaseSlot === undefined) return rejectRequest(response, 503, limitMessages.slots);
  response.once("close", releaseSlot).setHeader("cache-control", "no-cache");
  // Open the stream on the first event. `subscribe` sends one immediately, unless it rejects the
  // listener.
  let stream: ReturnType<typeof openEventStream> | undefined;
  const unsubscribe = api.subscribe((text) => {
    stream ??= openEventStream(exchange);
    if (stream.hasCapacity()) stream.send(text);
  });
  if (unsubscribe === undefined)
    rejectRequest(response, 503, "Too many clients are subscribed to the event stream.");
  else response.once("close", unsubscribe);
}

const headersOf = ({ headers }: IncomingMessage): readonly [string, string][] =>
  Object.entries(headers).map(([name, value = ""]) => [
    name,
    fromFieldText([value].flat().join(", ")),
  ]);
