/**
 * Serves the web API of each resident on a port of its own, with a stream of events
 * (docs/reference/protocol/ui-and-api.md §b; docs/reference/server.md, Web API).
 */
import type { IncomingMessage, Server } from "node:http";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { sourceHeader } from "../../nara/mesh/wire/http.ts";
import { maxListeners, streamPath, type WebApi } from "../../nara/web-api/web-api.ts";
import { fromFieldText, toFieldText } from "../../tunnel/frames.ts";
import { eventStream } from "../entry/connection.ts";
import {
  createHttpServer,
  dataOnlyHeaders,
  type HttpCall,
  holdUntilClosed,
  hostAndPort,
  listenOn,
  refuseRequest,
} from "../entry/http-server.ts";
import type { RequestRules } from "../entry/request-rules.ts";
import { overLimit, type Sources } from "../entry/sources.ts";

export interface WebApisDeps {
  readonly sources: Sources;
  readonly rules: RequestRules;
  readonly host: string;
  /** Of the first resident. The others get the next ones. 0 takes any free ports. */
  readonly port: number;
  /** Each resolves when its resident has joined. Requests wait for that. */
  readonly apis: readonly Promise<WebApi>[];
}

const highestPort = 65_535;

/** Starts all servers or none, and returns their URLs in order. A refusal says which option to change. */
export async function startWebApis(deps: WebApisDeps) {
  const { sources, rules, host, port, apis } = deps;
  if (port + apis.length - 1 > highestPort)
    return refuse(`--api ${port} leaves no ports for ${apis.length} residents: choose a lower one`);
  const servers: Server[] = [];
  const urls: string[] = [];
  const stop = (): void => {
    for (const server of servers) server.close().closeAllConnections();
  };
  for (const [index, api] of apis.entries()) {
    const server = createHttpServer({
      sources,
      maxBodyBytes: maxBatchBytes,
      refusalOf: ({ headers }) => rules.refusalOf(headers),
      answer: (call) => void api.then((joined) => answer(joined, call)),
    });
    servers.push(server);
    const opened = await listenOn(server, {
      host,
      port: port && port + index,
      optionToChange: "--api",
    });
    if (!opened.ok) {
      stop();
      return opened;
    }
    urls.push(`http://${hostAndPort(host, opened.value)}/`);
  }
  return accept({ urls, stop });
}

async function answer(api: WebApi, call: HttpCall): Promise<void> {
  const { request, response, source, body } = call;
  if (request.socket.destroyed) return;
  for (const [name, value] of Object.entries(dataOnlyHeaders)) response.setHeader(name, value);
  // Pages of other websites get this far only if `--origin` lists them.
  const { origin } = request.headers;
  response.setHeader("vary", "origin");
  if (origin !== undefined) response.setHeader("access-control-allow-origin", origin);
  const { method = "", url: target = "" } = request;
  if (method === "GET" && target.split("?")[0] === streamPath) return sendEvents(api, call);

  const headers = new Map([...headersOf(request), [sourceHeader, source.code]]);
  const answered = await api.handle({ method, target, headers, body });
  if (!holdUntilClosed(source, response)(answered.body.length))
    return refuseRequest(response, 503, overLimit.memory);
  for (const [name, value] of answered.headers) response.setHeader(name, toFieldText(value));
  response
    .writeHead(answered.status, { "content-length": answered.body.length })
    .end(answered.body);
}

/** Sends events as they happen. A slow reader misses some, as in the reference. */
function sendEvents(api: WebApi, { response, source }: HttpCall) {
  const leavePlace = source.takePlace("streams of events", maxListeners);
  if (leavePlace === undefined) return refuseRequest(response, 503, overLimit.places);
  response.once("close", leavePlace).setHeader("cache-control", "no-cache");
  // The first event comes at once, and only if there is room for this listener.
  let stream: ReturnType<typeof eventStream> | undefined;
  const unsubscribe = api.subscribe((text) => {
    stream ??= eventStream(response, source);
    if (stream.hasRoom()) stream.send(text);
  });
  if (unsubscribe === undefined) refuseRequest(response, 503, "Too many programs read the events.");
  else response.once("close", unsubscribe);
}

const headersOf = ({ headers }: IncomingMessage): readonly [string, string][] =>
  Object.entries(headers).map(([name, value = ""]) => [
    name,
    fromFieldText([value].flat().join(", ")),
  ]);
