/**
 * Serves a resident's web API on a port of its own, with a stream of events
 * (docs/reference/protocol/ui-and-api.md §b; docs/reference/server.md, Web API).
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { maxBatchBytes } from "../../nara/base/limits.ts";
import type { MeshHeaders, MeshResponse } from "../../nara/base/mesh-transport.ts";
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import { sourceHeader } from "../../nara/mesh/wire/source.ts";
import { maxListeners } from "../../nara/web-api/stream.ts";
import { streamPath, type WebApi } from "../../nara/web-api/web-api.ts";
import { shortRequestBytes } from "../../tunnel/whole-bodies.ts";
import { type ClientCounter, createClientCounter, sharedPlaces } from "../entry/client-counter.ts";
import { forbidRendering } from "../entry/data-only.ts";
import {
  closeConnectionOf,
  closeWaitingAnswers,
  endUnreadAnswer,
} from "../entry/end-connection.ts";
import { type EntryRules, sendRefusal } from "../entry/entry-rules.ts";
import { listenOn } from "../entry/listen.ts";
import type { LongTransfer, LongTransferCounter } from "../entry/long-transfers.ts";
import { type BodyRefusal, readBody } from "../entry/read-body.ts";
import { widestNetworkOf } from "../entry/sources.ts";
import {
  answerReadTimeoutMs,
  type ClientCountLimits,
  httpIdleTimeoutMs,
  httpRequestTimeoutMs,
  requestsCheckedEveryMs,
  tcpProbeAfterMs,
  webApiRequests,
} from "../limits.ts";

export interface WebApiServer {
  readonly port: number;
  /** Ends all connections. */
  stop(): Promise<void>;
}

export interface WebApiServerParts {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  readonly api: WebApi;
  readonly entries: EntryRules;
  /** Counts the long requests of all web APIs, with {@link maxLongRequests}. */
  readonly longRequests: LongTransferCounter;
  /** Counts the long answers of all web APIs, with {@link maxLongAnswers}. */
  readonly longAnswers: ClientCounter;
  /** Adds this server to a limit of connections that several servers share. */
  shareConnectionLimit?(server: Server): void;
}

/** Bytes of a request's head. */
const maxHeadBytes = 16 * 1024;
/** Connections at the same time. It is meant for a few dashboards. */
const connections: ClientCountLimits = { maxClients: 128, maxClientsPerAddress: 32 };
/**
 * Programs that read the stream of events at the same time. A dashboard needs one. The nara accepts
 * some more listeners, because a stream that loses its place to another one takes a moment to end.
 */
export const eventStreams: ClientCountLimits = {
  maxClients: maxListeners - 8,
  maxClientsPerAddress: 8,
};
/**
 * Requests above {@link shortRequestBytes} that all web APIs read or answer at the same time. Each can
 * have 16 MB. An owner who imports memories needs one.
 */
export const maxLongRequests: ClientCountLimits = { maxClients: 8, maxClientsPerAddress: 2 };
/**
 * Answers above {@link shortAnswerBytes} that all web APIs send at the same time. A list of 2,000 naras can
 * have 3 MB, and all of it waits for its reader.
 */
export const maxLongAnswers = sharedPlaces(32);
const shortAnswerBytes = 64 * 1024;
/** Events that may wait for a slow reader. More events are skipped (§b, SSE). */
export const maxWaitingEvents = 10;

/** Starts the server. A refusal says which option to change. */
export async function startWebApiServer(parts: WebApiServerParts): Promise<Outcome<WebApiServer>> {
  const { host, api, entries } = parts;
  const mayRequest = entries.limitRequests(webApiRequests);
  const streamCounter = createClientCounter(eventStreams);
  const timeoutMs = httpRequestTimeoutMs;
  const server = createServer(
    {
      maxHeaderSize: maxHeadBytes,
      requestTimeout: timeoutMs,
      headersTimeout: timeoutMs,
      connectionsCheckingInterval: requestsCheckedEveryMs,
    },
    (incoming, outgoing) => {
      forbidRendering(outgoing);
      if (!mayRequest(incoming)) {
        return void outgoing.writeHead(429, { "retry-after": "10", connection: "close" }).end();
      }
      const refusal = entries.refusalOf(incoming.headers);
      if (refusal !== undefined) return sendRefusal(outgoing, refusal);
      // Pages of other websites may read the answer only if `--origin` lists them.
      const { origin } = incoming.headers;
      outgoing.setHeader("vary", "origin");
      if (origin !== undefined) outgoing.setHeader("access-control-allow-origin", origin);
      if (isForStream(incoming)) {
        const release = streamCounter.add(entries.sourceOf(incoming), () =>
          closeConnectionOf(outgoing),
        );
        if (release === undefined) return refuseStream(outgoing);
        outgoing.once("close", release);
        return sendEvents(api, outgoing);
      }
      endUnreadAnswer(outgoing, answerReadTimeoutMs);
      const source = entries.sourceOf(incoming);
      let long: LongTransfer | undefined;
      const hasRoom = (receivedBytes: number): boolean => {
        if (receivedBytes <= shortRequestBytes) return true;
        long ??= parts.longRequests.add(source, () => closeConnectionOf(outgoing));
        long?.progressedTo(receivedBytes);
        return long !== undefined;
      };
      const headers = new Map([...headersOf(incoming), [sourceHeader, widestNetworkOf(source)]]);
      // Otherwise the connection would close before a refusal is sent.
      const pieces = incoming.iterator({ destroyOnReturn: false });
      void readBody(pieces, maxBatchBytes, hasRoom)
        .then(async (body) => {
          if (!body.ok) return refuseRequest(outgoing, body.refusal);
          long?.complete();
          const { method = "", url: target = "" } = incoming;
          const answered = await api.handle({ method, target, headers, body: body.value });
          if (outgoing.destroyed) return;
          if (answered.body.length > shortAnswerBytes) {
            const release = parts.longAnswers.add(source, () => closeConnectionOf(outgoing));
            if (release === undefined) return refuseRequest(outgoing, 503);
            outgoing.once("close", release);
          }
          sendAnswer(answered, outgoing);
        })
        .catch(() => outgoing.destroy())
        .finally(() => long?.release());
    },
  );
  entries.limitConnections(connections, "too many connections to one web API")(server);
  entries.limitParser(server, isForStream);
  closeWaitingAnswers(server);
  server.timeout = httpIdleTimeoutMs;
  parts.shareConnectionLimit?.(server);
  const port = await listenOn(server, { host, port: parts.port, optionToChange: "--api" });
  if (!port.ok) return port;
  return accept({
    port: port.value,
    stop: () =>
      new Promise<void>((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  });
}

function sendAnswer({ status, headers, body }: MeshResponse, outgoing: ServerResponse): void {
  for (const [name, value] of headers) {
    outgoing.setHeader(name, Buffer.from(value, "utf8").toString("latin1"));
  }
  outgoing.setHeader("content-length", body.length);
  outgoing.writeHead(status).end(body);
}

/** Sends events as they happen, until the reader disconnects. */
function sendEvents(api: WebApi, outgoing: ServerResponse): void {
  const waiting: string[] = [];
  let isFull = false;
  let stopWaiting = (): void => {};
  const write = (text: string): void => {
    isFull = !outgoing.write(text);
    if (!isFull) return;
    const timer = setTimeout(() => outgoing.destroy(), httpIdleTimeoutMs);
    stopWaiting = () => clearTimeout(timer);
  };
  // There may be no events for a long time. So only the system's keep-alive can detect that the
  // reader has gone.
  outgoing.socket?.setTimeout(0);
  outgoing.socket?.setKeepAlive(true, tcpProbeAfterMs);
  outgoing.setHeader("content-type", "text/event-stream; charset=utf-8");
  outgoing.setHeader("cache-control", "no-cache");
  outgoing.setHeader("connection", "keep-alive");
  const unsubscribe = api.subscribe((text) => {
    if (!isFull) write(text);
    else if (waiting.length < maxWaitingEvents) waiting.push(text);
  });
  if (unsubscribe === undefined) {
    refuseStream(outgoing);
    return;
  }
  outgoing.on("drain", () => {
    stopWaiting();
    isFull = false;
    if (waiting.length > 0) write(waiting.splice(0).join(""));
  });
  outgoing.on("error", unsubscribe);
  outgoing.on("close", () => {
    stopWaiting();
    unsubscribe();
  });
}

function refuseRequest(outgoing: ServerResponse, status: BodyRefusal): void {
  if (status === 503) outgoing.setHeader("retry-after", "10");
  outgoing.writeHead(status, { connection: "close" }).end();
}

function refuseStream(outgoing: ServerResponse): void {
  outgoing.setHeader("connection", "close");
  outgoing.setHeader("content-type", "text/plain; charset=utf-8");
  outgoing.writeHead(503).end("Too many programs read the events. Try again later.\n");
}

const isForStream = ({ method, url }: IncomingMessage): boolean =>
  method === "GET" && url?.split("?")[0] === streamPath;

/** Header values as text. Their bytes are UTF-8, as in Go. */
const headersOf = ({ headers }: IncomingMessage): MeshHeaders =>
  new Map(
    Object.entries(headers).map(([name, value]) => [
      name,
      Buffer.from(Array.isArray(value) ? value.join(", ") : (value ?? ""), "latin1").toString(),
    ]),
  );
