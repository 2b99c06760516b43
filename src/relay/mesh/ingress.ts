/**
 * Forwards HTTP requests to the relay's naras, and returns each response with its signed parts
 * unchanged. Node's strict HTTP parser rejects the ambiguous requests that enable request smuggling.
 *
 * On the mesh port, the `Authorization` header selects the nara (addresses.ts). Browsers cannot send
 * that, so on the main port, the path `/naras/LABEL/…` does.
 */
import { setMaxListeners } from "node:events";
import type { IncomingMessage, OutgoingHttpHeaders, Server } from "node:http";
import type { Socket } from "node:net";
import { narasPath } from "../../shared/server-contract.ts";
import {
  type CancelReason,
  type HeadFields,
  type ResponseHead,
  validateHead,
} from "../../tunnel/frames.ts";
import type { TunnelResponse } from "../../tunnel/tunnel.ts";
import { type ClientIps, limitMessages } from "../admission/client-ips.ts";
import type { RequestRules } from "../admission/host-and-origin.ts";
import {
  createHttpServer,
  dataOnlyHeaders,
  type HttpExchange,
  holdUntilClosed,
  rejectRequest,
} from "../admission/http-server.ts";
import type { RelayContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { isLabel, userOfAuthorization } from "./addresses.ts";
import { chargeRequest, fieldsFromRaw, forwardedFields } from "./forwarded-request.ts";
import type { Routes } from "./routes.ts";

interface IngressDeps extends Pick<RelayContext, "metrics" | "boundaryAt"> {
  readonly clientIps: ClientIps;
  readonly rules: Pick<RequestRules, "validate">;
  readonly forward: Routes["fromOutside"];
  readonly closeSignals: WeakMap<Socket, AbortSignal>;
}

const statusOfCancel: Readonly<Record<CancelReason, number>> = {
  gone: 502,
  deadline: 504,
  busy: 503,
  "too large": 502,
  failed: 502,
  forbidden: 403,
  unreachable: 503,
};

/**
 * Creates the HTTP server for the mesh port. The caller must call `listen` on it.
 *
 * @param onCall called for each request that is from a Go nara
 */
export const createMeshServer = (deps: IngressDeps, onCall: () => void): Server =>
  createHttpServer({
    clientIps: deps.clientIps,
    boundary: deps.boundaryAt("mesh"),
    maxBodyBytes: () => limits.connection.bodyBytes,
    validate: (request) => deps.rules.validate({ ...request.headers, host: hostOf(request) }),
    handle(exchange) {
      const { headers, url: target = "" } = exchange.request;
      const label = userOfAuthorization(headers.authorization);
      if (isLabel(label) && isFromGoNara(exchange.request)) onCall();
      return forwardExchange(deps, exchange, { label, target });
    },
  });

/** Relays send no `User-Agent` (egress.ts), so a visitor of any relay cannot pass for a Go nara. */
const isFromGoNara = ({ headers }: IncomingMessage): boolean =>
  ("x-nara-name" in headers || "x-nara-from" in headers) &&
  (headers["user-agent"] ?? "").startsWith("Go-http-client/");

/** The nara that a request is for, and the request target as that nara sees it. */
export interface IngressTarget {
  /** Not validated. */
  readonly label: string;
  readonly target: string;
}

/** Returns the recipient of a request on the main port, or undefined if it is not for a nara. */
export function recipientInPath({ url = "" }: IncomingMessage): IngressTarget | undefined {
  const [, root, label = "", target = ""] = /^\/([^/]+)\/([^/]+)(\/.*)$/.exec(url) ?? [];
  return root === narasPath ? { label, target } : undefined;
}

export async function forwardExchange(
  deps: IngressDeps,
  exchange: HttpExchange,
  { label, target }: IngressTarget,
): Promise<void> {
  const { request, response, body, clientIp } = exchange;
  const reject = (status: number, reason: string): void => {
    deps.metrics.countRejection(reason);
    rejectRequest(response, status, reason);
  };
  const { method = "", rawHeaders } = request;
  const fields = fieldsFromRaw(rawHeaders);
  const head = { method, target, authority: hostOf(request), fields: forwardedFields(fields) };
  const hasTwoHosts = fields.filter(([name]) => name === "host").length > 1;
  const error = hasTwoHosts ? "duplicate header" : validateHead(head);
  if (error !== undefined) return reject(400, error);
  // Go's discovery calls the bare host, and would take any response for a nara at that address.
  if (!isLabel(label)) return reject(421, "no nara has this address");

  const signal = closeSignalOf(deps, response.req.socket);
  const result = await chargeRequest(clientIp, body.length, (onProgress) =>
    deps.forward(label, clientIp, head, body, { signal, onProgress }),
  );
  if (!result.ok) {
    const reason =
      result.error === "unreachable" ? "this nara is offline" : `upstream error: ${result.error}`;
    return reject(statusOfCancel[result.error], reason);
  }
  const forwarded = result.value;
  const responseError = validateResponse(forwarded.head);
  if (responseError !== undefined) return reject(502, responseError);
  // A body larger than the socket's buffer stays in memory until the caller has read it, so charge
  // it to the caller.
  const { length } = forwarded.body;
  if (length > request.socket.writableHighWaterMark && !holdUntilClosed(clientIp, response)(length))
    return reject(503, limitMessages.memory);
  response.writeHead(forwarded.head.status, responseHeaders(forwarded)).end(forwarded.body);
  deps.metrics.add("ingress_requests", 1);
  deps.metrics.add("ingress_request_bytes", body.length);
  deps.metrics.add("ingress_response_bytes", length);
}

/**
 * Returns the `Host` header without a duplicate port. Some versions of the reference implementation
 * append the default mesh port to an address that already has one, as in `127.0.0.1:7501:7433`.
 */
const hostOf = ({ headers: { host = "" } }: IncomingMessage): string =>
  host.replace(/^([^:]+|\[[^\]]+\])(:\d{1,5}):\d{1,5}$/, "$1$2");

/** The default content type. Without one, browsers would use MIME sniffing. */
const plainText = "text/plain; charset=utf-8";
/**
 * The only content types that naras and their web APIs send. The whole header must match, because
 * browsers use the last type of a comma-separated list.
 */
const knownType = /^(application\/json|text\/plain)(; ?charset=utf-8)?$/i;

/**
 * Returns an error message if a nara's response must not be forwarded, otherwise undefined. The
 * response is untrusted but is served under the operator's host name, so it must not make a browser
 * execute, render, redirect or cache anything.
 */
function validateResponse({ status, fields }: ResponseHead): string | undefined {
  // Naras send only 200, error statuses, and 307 from `/peer/query`. Other statuses below 400 can
  // trigger special behaviour in browsers.
  if (status !== 200 && status !== 307 && status < 400)
    return "upstream response with a disallowed status";
  return knownType.test(typeOf(fields))
    ? undefined
    : "upstream response with a disallowed content type";
}

/**
 * Returns the headers to send with a validated response. `location` is omitted to prevent open
 * redirects.
 */
function responseHeaders({ head: { fields }, body }: TunnelResponse): OutgoingHttpHeaders {
  // Keep the spread last. In Node 20, adding properties to an object that starts with a spread is
  // ten times slower.
  const headers: OutgoingHttpHeaders = {
    "content-type": typeOf(fields),
    "content-length": body.length,
    ...dataOnlyHeaders,
  };
  for (const [name, value] of fields)
    if (name === "retry-after" || name.startsWith("x-nara-")) headers[name] = value;
  return headers;
}

const typeOf = (fields: HeadFields): string =>
  fields.find(([name]) => name === "content-type")?.[1] ?? plainText;

/**
 * An HTTP/1.1 client cancels by closing its connection, so the requests of a connection share one
 * signal. This saves about 5 µs per request.
 */
function closeSignalOf({ closeSignals }: IngressDeps, socket: Socket): AbortSignal {
  const known = closeSignals.get(socket);
  if (known !== undefined) return known;
  const controller = new AbortController();
  socket.once("close", () => controller.abort("gone"));
  // Each pipelined request adds a listener.
  setMaxListeners(0, controller.signal);
  closeSignals.set(socket, controller.signal);
  return controller.signal;
}
