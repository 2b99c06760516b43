/** Sends and answers a nara's HTTP requests through the exchanges of a tunnel. */

import type {
  MeshHandler,
  MeshHint,
  MeshRequest,
  MeshSend,
} from "../../nara/base/mesh-transport.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import {
  type CancelReason,
  fromFieldText,
  type HeadFields,
  type RequestHead,
  toFieldText,
} from "../../tunnel/frames.ts";
import {
  keptChauPath,
  maxDirectoryBytes,
  readDirectory,
  relayAuthority,
} from "../../tunnel/relay-requests.ts";
import type { Exchange, ExchangeListener, Streams } from "../../tunnel/streams.ts";
import {
  createRequestMemory,
  maxLongRequests,
  type RequestMemory,
  sendWholeRequest,
  serveWholeRequest,
  shortRequestBytes,
  type WholeResponse,
} from "../../tunnel/whole-bodies.ts";

/**
 * Largest body of a request that a nara reads. The relay has the same limit
 * (src/server/relay/calls.ts).
 */
const maxRequestBytes = 4 * 1024 * 1024;
/** Enough for 1024 short requests, or 15 of the largest. */
const maxRunningBytes = 16 * maxRequestBytes;
/** The same as for every request over the mesh (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const relayTimeoutMs = 5000;

/** @param streams returns undefined while there is no tunnel. */
export const createTunnelSend =
  (streams: () => Pick<Streams, "open"> | undefined): MeshSend =>
  async (baseUrl, request, bounds) => {
    const tunnel = streams();
    if (tunnel === undefined) {
      return refuse({ type: "unreachable", why: "there is no connection to the relay" });
    }
    const response = await sendWholeRequest(tunnel, headOfRequest(request, baseUrl), request.body, {
      timeoutMs: bounds.deadlineMs,
      maxBytes: bounds.maxBodyBytes,
    });
    if (!response.ok) return refuse(failureOf(response.refusal));
    const { head, body } = response.value;
    return accept({ status: head.status, headers: toHeaders(head.fields), body });
  };

/**
 * Asks the relay which naras it knows. Undefined if it does not answer.
 */
export const createDirectoryReader =
  (streams: () => Streams | undefined) =>
  async (target: string): Promise<readonly MeshHint[] | undefined> => {
    const tunnel = streams();
    if (tunnel === undefined) return undefined;
    const head: RequestHead = { method: "GET", authority: relayAuthority, target, fields: [] };
    const bounds = { timeoutMs: relayTimeoutMs, maxBytes: maxDirectoryBytes };
    const response = await sendWholeRequest(tunnel, head, new Uint8Array(), bounds);
    if (!response.ok || response.value.head.status !== 200) return undefined;
    return readDirectory(fromUtf8(response.value.body));
  };

/** Leaves a chau with the relay. Older relays do not know this request and cancel it. */
export const createTunnelLeaveChau =
  (streams: () => Streams | undefined) =>
  (event: string): void => {
    const tunnel = streams();
    if (tunnel === undefined) return;
    const head: RequestHead = {
      method: "POST",
      authority: relayAuthority,
      target: keptChauPath,
      fields: [["content-length", String(utf8(event).length)]],
    };
    void sendWholeRequest(tunnel, head, utf8(event), { timeoutMs: relayTimeoutMs, maxBytes: 0 });
  };

/**
 * Lets a handler answer a request from the tunnel. Without a handler, the exchange is cancelled.
 */
export function serveExchange(
  handler: MeshHandler | undefined,
  memory: RequestMemory,
  head: RequestHead,
  exchange: Exchange,
): ExchangeListener {
  if (handler === undefined) exchange.cancel("failed");
  const answer = (body: Uint8Array) => serveRequest(handler ?? answerUnavailable, head, body);
  return serveWholeRequest(exchange, maxRequestBytes, answer, memory);
}

/** Lets a handler answer a request whose body is complete. */
export async function serveRequest(
  handler: MeshHandler,
  { method, target, fields }: RequestHead,
  body: Uint8Array,
): Promise<WholeResponse> {
  const response = await handler({ method, target, headers: toHeaders(fields), body });
  const answerFields: HeadFields = [
    ...fieldsOf(response.headers).filter(([name]) => name !== "content-length"),
    ["content-length", String(response.body.length)],
  ];
  return { head: { status: response.status, fields: answerFields }, body: response.body };
}

/**
 * Limits the memory of requests until their handlers return. A caller can cancel its exchange earlier,
 * and then open the next one. For residents, the server counts this memory for each source.
 */
export function limitRunning(handler: MeshHandler): MeshHandler {
  const memory = createRequestMemory(maxRunningBytes);
  return (request) => {
    // The decoded head needs at most as much as a short request.
    const release = memory.reserve(shortRequestBytes + request.body.length);
    return release === undefined ? answerUnavailable(request) : handler(request).finally(release);
  };
}

export const createNaraRequestMemory = (): RequestMemory =>
  createRequestMemory(maxLongRequests * maxRequestBytes);

const answerUnavailable: MeshHandler = async () => ({
  status: 503,
  headers: new Map(),
  body: new Uint8Array(),
});

export const headOfRequest = (request: MeshRequest, baseUrl: string): RequestHead => ({
  method: request.method,
  authority: baseUrl.replace(/^http:\/\//, ""),
  target: request.target,
  fields: [...fieldsOf(request.headers), ...lengthOf(request)],
});

/** The relay may send the request over HTTP, where the receiver needs its length. */
const lengthOf = ({ method, headers, body }: MeshRequest): HeadFields =>
  headers.has("content-length") || (method === "GET" && body.length === 0)
    ? []
    : [["content-length", String(body.length)]];

const fieldsOf = (headers: ReadonlyMap<string, string>): HeadFields =>
  [...headers].map(([name, value]) => [name, toFieldText(value)] as const);

export const toHeaders = (fields: HeadFields): ReadonlyMap<string, string> =>
  new Map(fields.map(([name, value]) => [name, fromFieldText(value)]));

export function failureOf(reason: CancelReason) {
  switch (reason) {
    case "deadline":
      return { type: "timeout", why: "no answer in time" } as const;
    case "too large":
      return { type: "too_large", why: "the answer is too large" } as const;
    case "forbidden":
      return { type: "unreachable", why: "the relay does not allow this address" } as const;
    case "busy":
      return { type: "unreachable", why: "too many open requests" } as const;
    default:
      return { type: "unreachable", why: "the connection broke" } as const;
  }
}
