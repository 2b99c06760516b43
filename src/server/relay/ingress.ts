/**
 * The HTTP server at a mesh address. It turns requests from outside into calls, and returns their answers
 * without changing what was signed. Node's strict parser refuses requests that two programs could understand
 * differently.
 */
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import {
  type CancelReason,
  faultOfHead,
  type HeadFields,
  type ResponseHead,
} from "../../tunnel/frames.ts";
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
import {
  type Call,
  type CallAnswer,
  type CallResult,
  fieldsFromRaw,
  mayBeginCall,
  occurrences,
  promisedLength,
} from "./calls.ts";

export interface IngressParts {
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
  "too large": 413,
  failed: 502,
  forbidden: 403,
  unreachable: 503,
};

/** The server does not listen yet. */
export const createIngress = (parts: IngressParts): Server =>
  createHttpServer({
    sources: parts.sources,
    maxBodyBytes: limits.connection.bodyBytes,
    refusalOf: (request) => parts.refusalOf({ ...request.headers, host: hostOf(request) }),
    async answer(httpCall) {
      const { source, body, response } = httpCall;
      // A call on the bus goes on if its caller leaves, so it counts until its own end.
      const hold = source.hold();
      if (mayBeginCall(source, hold, body.length)) await answerCaller(parts, httpCall);
      else refuseRequest(response, 503, overLimit.memory);
      hold(0);
    },
  });

async function answerCaller(parts: IngressParts, httpCall: HttpCall): Promise<void> {
  const { request, response, body, source } = httpCall;
  const refuse = (status: number, why: string): void => {
    parts.metrics.refuse(why);
    refuseRequest(response, status, why);
  };
  const { method = "", url: target = "", rawHeaders } = request;
  const head = { method, target, authority: hostOf(request), fields: fieldsFromRaw(rawHeaders) };
  const fault = occurrences(rawHeaders, "host") > 1 ? "the same header twice" : faultOfHead(head);
  if (fault !== undefined) return refuse(400, fault);

  const leaving = new AbortController();
  response.on("close", () => response.writableFinished || leaving.abort());
  const result = await parts.call(source, head, body, leaving.signal);
  if (result === undefined) return refuse(421, "nobody has this address");
  if (!result.ok) {
    const why =
      result.refusal === "unreachable" ? "this nara is away" : `no answer: ${result.refusal}`;
    return refuse(statusOfCancel[result.refusal], why);
  }
  const answer = result.value;
  const faultyAnswer = faultOfAnswer(answer.head);
  if (faultyAnswer !== undefined || response.closed) answer.cancel();
  if (faultyAnswer !== undefined) return refuse(502, faultyAnswer);
  response.writeHead(answer.head.status, answerHeaders(answer.head));
  const sentBytes = await sendBody(answer, response, source);
  if (sentBytes === undefined) return parts.metrics.refuse("an answer that was cut short");
  parts.metrics.add("requests", 1);
  parts.metrics.add("request_bytes", body.length);
  parts.metrics.add("response_bytes", sentBytes);
}

/** Closes the connection if the body breaks off or has not the promised length. Then the result is undefined. */
async function sendBody(
  answer: CallAnswer,
  response: ServerResponse,
  source: Source,
): Promise<number | undefined> {
  const promised = response.req.method === "HEAD" ? undefined : promisedLength(answer.head.fields);
  const hold = holdUntilClosed(source, response);
  let wake = (): void => {};
  response.on("drain", () => wake());
  response.on("close", () => {
    answer.cancel();
    wake();
  });
  for (let sent = 0; ; ) {
    const piece = await answer.read();
    if (piece === "end" && sent === (promised ?? sent)) {
      response.end();
      return sent;
    }
    if (typeof piece === "string" || sent + piece.length > (promised ?? Infinity)) break;
    sent += piece.length;
    if (response.write(piece)) continue;
    if (!hold(piece.length)) break;
    await new Promise<void>((onRoom) => {
      wake = onRoom;
    });
  }
  response.destroy();
  return undefined;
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
function faultOfAnswer({ status, fields }: ResponseHead): string | undefined {
  // Naras send 200, errors, and 307 from `/peer/query`. Browsers react to the other statuses below
  // 400.
  if (status !== 200 && status !== 307 && status < 400)
    return "an answer with a status that naras do not send";
  if (Number.isNaN(promisedLength(fields))) return "an answer that is no HTTP";
  return knownType.test(typeOf(fields))
    ? undefined
    : "an answer with a content type that naras do not send";
}

/**
 * The headers of an allowed answer. `location` is left out, because it could lead browsers
 * anywhere.
 */
function answerHeaders({ fields }: ResponseHead): Readonly<Record<string, string>> {
  // If the object began with the spread, adding to it would take ten times as long in Node 20.
  const headers: Record<string, string> = { "content-type": typeOf(fields), ...dataOnlyHeaders };
  for (const [name, value] of fields) if (isPassedOn(name)) headers[name] = value;
  return headers;
}

const isPassedOn = (name: string): boolean =>
  name === "content-length" || name === "retry-after" || name.startsWith("x-nara-");

const typeOf = (fields: HeadFields): string =>
  fields.find(([name]) => name === "content-type")?.[1] ?? plainText;
