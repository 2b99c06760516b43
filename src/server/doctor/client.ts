/**
 * The doctor's HTTP and WebSocket client. It uses `node:http`, because `fetch` hides the
 * certificate, the socket's addresses and the `Connection` header. It never follows redirects.
 */

import { randomUUID } from "node:crypto";
import { lookup } from "node:dns";
import { once } from "node:events";
import { request as httpRequest, type IncomingHttpHeaders, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import type { LookupFunction } from "node:net";
import { type PeerCertificate, TLSSocket } from "node:tls";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { webSockets } from "../../adapters/commonjs.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { doctorUserAgent } from "../../relay/admission/client-ips.ts";
import { directToken, nonceHeader } from "../../relay/admission/forwarding-report.ts";
import { mb } from "../../relay/base/limits.ts";
import { errorCode } from "../../relay/base/text-file.ts";

export interface ProbeClient {
  request(path: string, options?: ProbeRequest): Promise<ProbeResult>;
  /** Opens a WebSocket as a page would. The error is what came instead of the upgrade. */
  connect(
    path: string,
    protocol: string,
    pageOrigin?: string,
  ): Promise<Result<ProbeSocket, ProbeResult>>;
}

export interface ProbeSettings {
  readonly origin: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly rejectUnauthorized?: boolean;
  readonly localAddress?: string;
}

export interface ProbeRequest {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** An event stream has no end. */
  readonly until?: "end" | "first-chunk";
}

export type ProbeResult = Result<ProbeResponse, ProbeError>;

export interface ProbeError {
  readonly code: string | undefined;
  readonly message: string;
}

export interface ProbeResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Decompressed. */
  readonly body: Buffer;
  /** Whether the server has produced the response for this very request. */
  readonly isFresh: boolean;
  readonly localAddress: string;
  readonly remoteAddress: string;
  readonly certificate: PeerCertificate | undefined;
}

export interface ProbeSocket {
  send(bytes: Uint8Array): void;
  /** Returns the next message. The error is the close reason, or says that none came in time. */
  receive(): Promise<Result<Buffer>>;
  /** Resolves with the close reason. */
  readonly closed: Promise<string>;
  close(): void;
}

const timeoutMs = 10_000;
const timeoutText = `no response within ${timeoutMs / 1000} s`;
const maxBodyBytes = 16 * mb;

/** Browsers resolve `*.localhost` themselves (RFC 6761 §6.3), but some system resolvers do not. */
const lookUpLikeBrowser: LookupFunction = (host, ...rest) =>
  lookup(host.endsWith(".localhost") ? "localhost" : host, ...rest);

export function createProbeClient({ origin, headers, ...settings }: ProbeSettings): ProbeClient {
  const socketOptions = { ...settings, lookup: lookUpLikeBrowser };
  const commonHeaders = { "user-agent": doctorUserAgent, ...headers };
  return {
    request: (path, { method = "GET", body, until, headers: extra } = {}) =>
      new Promise((resolve) => {
        const nonce = randomUUID();
        const cookie = [headers?.cookie, extra?.cookie].filter(Boolean).join("; ");
        const request = (origin.startsWith("https:") ? httpsRequest : httpRequest)(origin + path, {
          ...socketOptions,
          method,
          agent: false,
          timeout: timeoutMs,
          signal: AbortSignal.timeout(6 * timeoutMs),
          headers: {
            accept: "*/*",
            "accept-encoding": "gzip, br",
            connection: `close, ${directToken}`,
            [nonceHeader]: nonce,
            ...commonHeaders,
            ...extra,
            ...(cookie !== "" && { cookie }),
          },
        });
        request
          .on("timeout", () => request.destroy(new Error(timeoutText)))
          .on("error", (error) => resolve(toProbeError(error)))
          .on("response", (response) => void readResponse(response, nonce, until).then(resolve))
          .end(body);
      }),

    connect: (path, protocol, pageOrigin = origin) =>
      new Promise((resolve) => {
        const socket = new webSockets.WebSocket(origin.replace(/^http/, "ws") + path, protocol, {
          ...socketOptions,
          origin: pageOrigin,
          headers: commonHeaders,
          handshakeTimeout: timeoutMs,
        });
        const messages: Buffer[] = [];
        const closed = new Promise<string>((onClosed) =>
          socket.on("close", (code, reason) => onClosed(String(reason) || `close code ${code}`)),
        );
        const receive = async (): Promise<Result<Buffer>> => {
          const queued = messages.shift();
          if (queued !== undefined) return ok(queued);
          const arrived = once(socket, "message", { signal: AbortSignal.timeout(timeoutMs) });
          const end = await Promise.race([closed, arrived.catch(() => timeoutText)]);
          return typeof end === "string" && messages.length === 0 ? err(end) : receive();
        };
        const send = (bytes: Uint8Array) => socket.send(bytes);
        socket
          .on("message", (message: Buffer) => messages.push(message))
          .on("open", () => resolve(ok({ send, receive, closed, close: () => socket.close() })))
          .on("error", (error) => resolve(err(toProbeError(error))))
          .on("unexpected-response", async (_, response) => {
            resolve(err(await readResponse(response)));
            socket.terminate();
          });
      }),
  };
}

async function readResponse(
  response: IncomingMessage,
  nonce?: string,
  until: ProbeRequest["until"] = "end",
): Promise<ProbeResult> {
  const { socket, headers, statusCode: status = 0 } = response;
  const { localAddress = "", remoteAddress = "" } = socket;
  const certificate = socket instanceof TLSSocket ? socket.getPeerCertificate() : undefined;
  const isFresh = nonce !== undefined && headers[nonceHeader] === nonce;
  try {
    let body: Buffer = Buffer.alloc(0);
    for await (const chunk of response) {
      body = Buffer.concat([body, chunk]);
      if (until === "first-chunk" || body.length > maxBodyBytes) break;
    }
    if (until === "end" && body.length > 0) body = decompress(body, headers["content-encoding"]);
    return ok({ status, headers, body, isFresh, localAddress, remoteAddress, certificate });
  } catch (error) {
    const message = `truncated or wrongly compressed response (${errorMessage(error)})`;
    return err({ code: undefined, message });
  }
}

function decompress(body: Buffer, encoding: string | undefined): Buffer {
  const options = { maxOutputLength: maxBodyBytes };
  if (encoding === "gzip") return gunzipSync(body, options);
  return encoding === "br" ? brotliDecompressSync(body, options) : body;
}

/** If a host has several addresses, Node reports one error for each. */
const toProbeError = (error: unknown): ProbeResult =>
  error instanceof AggregateError
    ? toProbeError(error.errors[0])
    : err({ code: errorCode(error), message: errorMessage(error) });
