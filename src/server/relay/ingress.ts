/**
 * The HTTP server at a nara's mesh address. It sends requests through the nara's tunnel and returns
 * the answers without changing what was signed. Node's strict parser refuses requests that two
 * programs could understand differently. The rest is checked here again.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { type CancelReason, faultOfHead, type RequestHead } from "../../tunnel/frames.ts";
import { streamLimits } from "../../tunnel/streams.ts";
import { createBodyFlow } from "../entry/body-flow.ts";
import { dataOnlyHeaderLines, dataOnlyHeaders } from "../entry/data-only.ts";
import { closeWaitingAnswers, endConnection } from "../entry/end-connection.ts";
import { type EntryRules, sendRefusal } from "../entry/entry-rules.ts";
import { readAheadOfPausedBytes } from "../limits.ts";
import { createBatchingWriter } from "../plaza/batching-writer.ts";
import { answerHeaders, faultOfAnswer } from "./answer-rules.ts";
import { fieldsFromRaw, occurrences, promisedLength } from "./fields.ts";
import { callerKeepAliveMs, callersCheckedEveryMs, type MeshLimits } from "./limits.ts";
import type { Metrics } from "./metrics.ts";
import type { RequestBudgets } from "./request-budgets.ts";
import { type RequestRefusal, type TargetNara, takeChannel } from "./target-nara.ts";

export interface IngressParts {
  readonly limits: MeshLimits;
  readonly metrics: Metrics;
  readonly nowMs: () => number;
  /** Checks `Host` and `Origin`. */
  readonly refusalOf: EntryRules["refusalOf"];
  readonly sourceOf: EntryRules["sourceOf"];
  readonly requestBudgets: RequestBudgets;
  /** Finds the nara for the `Host` that was called. */
  naraAt(authority: string): TargetNara | undefined;
}

/** The server does not listen yet. */
export function createIngress(parts: IngressParts): Server {
  const { callerTimeoutMs } = parts.limits;
  const latestAnswers = new WeakMap<Duplex, ServerResponse>();
  const server = createServer(
    {
      maxHeaderSize: 16 * 1024,
      insecureHTTPParser: false,
      requireHostHeader: true,
      highWaterMark: readAheadOfPausedBytes,
      connectionsCheckingInterval: Math.min(callersCheckedEveryMs, callerTimeoutMs),
    },
    (request, response) => {
      latestAnswers.set(request.socket, response);
      request.headers.host = withoutSecondPort(request.headers.host ?? "");
      const refusal = parts.refusalOf(request.headers);
      if (refusal !== undefined) return sendRefusal(response, refusal);
      forwardToNara(parts, request, response);
    },
  );
  closeWaitingAnswers(server);
  server.headersTimeout = callerTimeoutMs;
  server.requestTimeout = 6 * callerTimeoutMs;
  server.keepAliveTimeout = callerKeepAliveMs;
  // An exchange has its own timeout. This one ends all other waiting, for example for a caller that
  // does not read.
  server.timeout = streamLimits.exchangeTimeoutMs + callerTimeoutMs;
  // Accepting a connection fails while the process has too many files open. That must not end the
  // process.
  server.on("error", () => {
    if (server.listening) parts.metrics.refuse("a connection that could not be accepted");
  });
  server.on("clientError", (error: NodeJS.ErrnoException, socket) => {
    const { counted, line } = faultOf(error.code);
    parts.metrics.refuse(counted);
    const answer = latestAnswers.get(socket);
    // The last answer of this connection is complete. The caller could take a second one for an
    // answer to something else.
    if (answer?.headersSent && !answer.shouldKeepAlive && answer.writableEnded) return;
    const isMidway = answer?.headersSent === true && !answer.writableFinished;
    if (!socket.writable || isMidway) return void socket.destroy();
    endConnection(socket, `HTTP/1.1 ${line}\r\nConnection: close\r\n${dataOnlyHeaderLines}\r\n`);
  });
  return server;
}

/**
 * Some Go programs add the mesh's port to an address that already has a port, and send `Host:
 * 127.0.0.1:7501:7433`.
 */
const withoutSecondPort = (host: string): string =>
  host.replace(/^([^:]+|\[[^\]]+\])(:\d{1,5}):\d{1,5}$/, "$1$2");

function faultOf(code: string | undefined): { readonly counted: string; readonly line: string } {
  switch (code) {
    case "HPE_HEADER_OVERFLOW":
      return { counted: "request head too large", line: "431 Request Header Fields Too Large" };
    case "ERR_HTTP_REQUEST_TIMEOUT":
      return { counted: "too slow a caller", line: "408 Request Timeout" };
    case "ECONNRESET":
      return { counted: "a caller that left", line: "400 Bad Request" };
    default:
      return { counted: "not HTTP", line: "400 Bad Request" };
  }
}

/** The HTTP status for each reason why an exchange was cancelled. */
const statusOfCancel: Readonly<Record<CancelReason, number>> = {
  gone: 502,
  deadline: 504,
  busy: 503,
  "too large": 413,
  failed: 502,
  forbidden: 403,
  unreachable: 502,
};

const refusalStatus: Readonly<
  Record<RequestRefusal, { readonly status: number; readonly retryAfterS: number }>
> = {
  "this nara is away": { status: 503, retryAfterS: 5 },
  "too many requests": { status: 429, retryAfterS: 1 },
  "too many requests from one source": { status: 429, retryAfterS: 1 },
  "too many exchanges": { status: 503, retryAfterS: 1 },
};

function forwardToNara(parts: IngressParts, request: IncomingMessage, response: ServerResponse) {
  const { limits, metrics } = parts;
  request.on("error", () => {});
  response.on("error", () => {});
  const refuse = (status: number, why: string, retryAfterS?: number) => {
    metrics.refuse(why);
    if (response.headersSent || response.destroyed) return void request.destroy();
    response.shouldKeepAlive = false;
    response.writeHead(status, {
      ...dataOnlyHeaders,
      "Content-Type": "text/plain; charset=utf-8",
      ...(retryAfterS === undefined ? {} : { "Retry-After": String(retryAfterS) }),
    });
    response.end(`${why}\n`);
  };

  const head = headOf(request);
  const promised = promisedLength(head.fields);
  if (occurrences(request.rawHeaders, "host") > 1) return refuse(400, "the same header twice");
  const fault = faultOfHead(head);
  if (fault !== undefined) return refuse(400, fault);
  if (promised !== undefined && !(promised <= limits.maxRequestBytes)) {
    return refuse(413, "request body too large");
  }
  const targetNara = parts.naraAt(head.authority.toLowerCase());
  if (targetNara === undefined) return refuse(421, "nobody has this address");
  const requester = { via: "mesh address", source: parts.sourceOf(request) } as const;
  const channel = takeChannel(targetNara, head, requester, parts.requestBudgets);
  if (!channel.ok) {
    const { status, retryAfterS } = refusalStatus[channel.refusal];
    return refuse(status, channel.refusal, retryAfterS);
  }

  const beganMs = parts.nowMs();
  const flow = createBodyFlow(request);
  const answer = createBatchingWriter(response, (bytes) => exchange?.consumed(bytes));
  let expected: number | undefined;
  let written = 0;
  let answered = false;
  const exchange = channel.value.open(head, {
    onHead: (head) => {
      expected = promisedLength(head.fields);
      const fault = Number.isNaN(expected) ? "an answer that is no HTTP" : faultOfAnswer(head);
      if (fault !== undefined) {
        exchange?.cancel("failed");
        return refuse(502, fault);
      }
      if (response.destroyed || response.headersSent) return;
      answered = true;
      if (request.method === "HEAD") expected = undefined;
      // If the request was not read completely, the connection cannot be used for another one.
      if (!request.complete) response.shouldKeepAlive = false;
      response.writeHead(head.status, answerHeaders(head));
    },
    onBody: (bytes) => {
      written += bytes.length;
      if (expected !== undefined && written > expected) {
        exchange?.cancel("failed");
        metrics.refuse("an answer longer than promised");
        return void response.destroy();
      }
      metrics.add("response_bytes", bytes.length);
      answer.write(bytes);
    },
    onEnd: () => {
      if (expected !== undefined && written < expected) {
        metrics.refuse("an answer shorter than promised");
        return void response.destroy();
      }
      metrics.add("requests", 1);
      metrics.observeMs(parts.nowMs() - beganMs);
      answer.end();
    },
    onDrain: () => flow.resume(),
    onCancel: (reason) => {
      if (answered) {
        metrics.refuse(reason);
        return void response.destroy();
      }
      refuse(statusOfCancel[reason], `no answer: ${reason}`, reason === "busy" ? 1 : undefined);
    },
  });
  if (exchange === undefined) return refuse(503, "this nara is away", 5);

  request.on("data", (chunk: Buffer) => {
    metrics.add("request_bytes", chunk.length);
    if (!exchange.write(chunk)) flow.pause();
  });
  request.on("end", () => exchange.end());
  response.on("close", () => {
    if (!response.writableFinished) exchange.cancel("gone");
  });
}

function headOf(request: IncomingMessage): RequestHead {
  return {
    method: request.method ?? "",
    authority: request.headers.host ?? "",
    target: request.url ?? "",
    fields: fieldsFromRaw(request.rawHeaders),
  };
}
