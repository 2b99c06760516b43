/**
 * The HTTP server at a mesh address. It turns requests from outside into calls, and returns their answers
 * without changing what was signed. Node's strict parser refuses requests that two programs could understand
 * differently.
 */
import type { IncomingMessage, OutgoingHttpHeaders, Server } from "node:http";
import {
  type CancelReason,
  type HeadFields,
  type ResponseHead,
  validateHead,
} from "../../tunnel/frames.ts";
import {
  type Call,
  type CallResponse,
  type CallResult,
  type CancelToken,
  signalCancel,
} from "../../tunnel/tunnel.ts";
import { limits } from "../base/limits.ts";
import type { Metrics } from "../base/metrics.ts";
import {
  createHttpServer,
  dataOnlyHeaders,
  type HttpCall,
  holdUntilClosed,
  refuseRequest,
} from "../entry/http-server.ts";
import type { RequestRules } from "../entry/request-rules.ts";
import { overLimit, type Source, type Sources } from "../entry/sources.ts";
import { chargeCall, fieldsFromRaw, forwardedFields } from "./calls.ts";

interface IngressDeps {
  readonly sources: Sources;
  readonly metrics: Metrics;
  readonly refusalOf: RequestRules["refusalOf"];
  /** Undefined if nobody has the address in the head. */
  call(source: Source, ...call: Parameters<Call>): Promise<CallResult | undefined>;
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

/** The server does not listen yet. */
export const createIngress = (deps: IngressDeps): Server =>
  createHttpServer({
    sources: deps.sources,
    maxBodyBytes: limits.connection.bodyBytes,
    refusalOf(request) {
      const { headers } = request;
      const host = hostOf(request);
      return deps.refusalOf(host === headers.host ? headers : { ...headers, host });
    },
    answer: (httpCall) => void answerCaller(deps, httpCall),
  });

async function answerCaller(deps: IngressDeps, httpCall: HttpCall): Promise<void> {
  const { request, response, body, source } = httpCall;
  const refuse = (status: number, why: string): void => {
    deps.metrics.refuse(why);
    refuseRequest(response, status, why);
  };
  const { method = "", url: target = "", rawHeaders } = request;
  const fields = fieldsFromRaw(rawHeaders);
  const head = { method, target, authority: hostOf(request), fields: forwardedFields(fields) };
  const hasTwoHosts = fields.filter(([name]) => name === "host").length > 1;
  const error = hasTwoHosts ? "the same header twice" : validateHead(head);
  if (error !== undefined) return refuse(400, error);

  const token: CancelToken = { isCancelled: false };
  response.on("close", () => signalCancel(token));
  const result = await chargeCall(source, body.length, token, () =>
    deps.call(source, head, body, token),
  );
  if (result === undefined) return refuse(421, "nobody has this address");
  if (!result.ok) {
    const why =
      result.refusal === "unreachable" ? "this nara is away" : `no answer: ${result.refusal}`;
    return refuse(statusOfCancel[result.refusal], why);
  }
  const answer = result.value;
  const invalidAnswer = validateAnswer(answer.head);
  if (invalidAnswer !== undefined) return refuse(502, invalidAnswer);
  // A body above the socket's own buffer stays in memory until the caller has read it.
  const { length } = answer.body;
  if (length > request.socket.writableHighWaterMark && !holdUntilClosed(source, response)(length))
    return refuse(503, overLimit.memory);
  response.writeHead(answer.head.status, answerHeaders(answer)).end(answer.body);
  deps.metrics.add("requests", 1);
  deps.metrics.add("request_bytes", body.length);
  deps.metrics.add("response_bytes", length);
}

/** Some Go programs add the mesh's port to an address that has one, and send `Host: 127.0.0.1:7501:7433`. */
const hostOf = ({ headers: { host = "" } }: IncomingMessage): string =>
  host.replace(/^([^:]+|\[[^\]]+\])(:\d{1,5}):\d{1,5}$/, "$1$2");

/** Used when a nara sends no content type. Otherwise browsers would guess one. */
const plainText = "text/plain; charset=utf-8";
/**
 * The only types that naras and their web APIs send. The whole header must match, because browsers use
 * the last type of a list.
 */
const knownType = /^(application\/json|text\/plain)(; ?charset=utf-8)?$/i;

/**
 * Why an answer is refused, or undefined. A stranger wrote it, but browsers see it under the operator's host
 * name. So a browser must not run it, show it as a page, follow its redirect or store it
 * (docs/reference/server.md, The mesh).
 */
function validateAnswer({ status, fields }: ResponseHead): string | undefined {
  // Naras send 200, errors, and 307 from `/peer/query`. Browsers react to the other statuses below
  // 400.
  if (status !== 200 && status !== 307 && status < 400)
    return "an answer with a status that naras do not send";
  return knownType.test(typeOf(fields))
    ? undefined
    : "an answer with a content type that naras do not send";
}

/**
 * The headers of an allowed answer. `location` is left out, because it could lead browsers
 * anywhere.
 */
function answerHeaders({ head: { fields }, body }: CallResponse): OutgoingHttpHeaders {
  // If the object began with the spread, adding to it would take ten times as long in Node 20.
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
