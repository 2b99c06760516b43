/**
 * All HTTP servers of the process: the page, the mesh addresses and the web APIs. Each request goes the same
 * way before its handler gets it:
 *
 * 1. Its source is found, and pays for it (sources.ts).
 * 2. Its `Host` and `Origin` are checked (request-rules.ts).
 * 3. Its whole body is read. It counts as memory of the source until the answer is sent.
 * 4. It waits for its source's turn, so that a flood does not delay others.
 */
import { constants, createPrivateKey, X509Certificate } from "node:crypto";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo, Server as NetServer, Socket } from "node:net";
import { createSecureContext, type SecureContextOptions, type Server as TlsServer } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import { errorReason, readTextFile } from "../base/file-system.ts";
import { limits } from "../base/limits.ts";
import type { RequestRefusal } from "./request-rules.ts";
import { type MemoryHold, overLimit, type Source, type Sources } from "./sources.ts";

export interface HttpCall {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly body: Uint8Array;
  readonly source: Source;
}

export interface HttpServerDeps {
  readonly sources: Sources;
  readonly maxBodyBytes: number;
  /** With it, the server uses HTTPS. */
  readonly tls?: SecureContextOptions | undefined;
  refusalOf(request: IncomingMessage): RequestRefusal | undefined;
  answer(call: HttpCall): void;
  /** Takes over a connection that asks for a WebSocket. `limit` says why it must be closed then. */
  upgrade?(request: IncomingMessage, head: Buffer, source: Source, limit?: string): void;
}

/** The server does not listen yet. */
export function createHttpServer(deps: HttpServerDeps): Server {
  const { sources, tls, upgrade } = deps;
  const { deadlineMs, heartbeatMs } = limits.connection;
  const options = {
    headersTimeout: deadlineMs,
    keepAliveTimeout: deadlineMs,
    requestTimeout: heartbeatMs,
    connectionsCheckingInterval: deadlineMs / 5,
    // Node would answer such requests itself, and nobody would count them.
    requireHostHeader: false,
  };
  const server: Server =
    tls === undefined
      ? createServer(options)
      : createHttpsServer({ ...options, ...tls, handshakeTimeout: deadlineMs });
  // A little longer than a call on the mesh, which has its own deadline.
  server.timeout = heartbeatMs + deadlineMs;
  // With a limit, Node drops further headers without notice, also those that a proxy has added.
  server.maxHeadersCount = 0;

  const cost = tls === undefined ? 1 : limits.cost.tlsHandshake;
  server.on("connection", (socket: Socket) => sources.admit(socket, { cost, mayBeProxy: true }));
  server.on(tls === undefined ? "connection" : "secureConnection", (socket: Socket) =>
    sources.measureReading(socket),
  );

  /** The answers of each connection that are not sent yet. */
  const unanswered = new WeakMap<Socket, ServerResponse[]>();
  const onRequest = (request: IncomingMessage, response: ServerResponse) => {
    const { socket } = request;
    const earlier = unanswered.get(socket)?.filter(({ closed }) => !closed) ?? [];
    // Honest clients wait for each answer, but their next request may come before Node reports it as sent.
    if (earlier.length > 1 || socket.destroyed) return void socket.destroy();
    unanswered.set(socket, [...earlier, response]);
    const source = sources.ofRequest(request);
    if (source === undefined) return refuseRequest(response, 403, sources.blockedReason);
    const limit = reachedLimit(source);
    if (limit !== undefined) return refuseRequest(response, 429, limit);
    const refusal = deps.refusalOf(request);
    if (refusal !== undefined) return refuseRequest(response, refusal.status, refusal.sentence);
    readBody(response, deps.maxBodyBytes, holdUntilClosed(source, response), (body) => {
      const answerInTurn = (): void =>
        source.inTurn(() => socket.destroyed || deps.answer({ request, response, body, source }));
      if (earlier[0]?.closed === false) earlier[0].once("close", answerInTurn);
      else answerInTurn();
    });
  };
  server.on("request", onRequest).on("checkExpectation", onRequest);

  if (upgrade === undefined) return server;
  return server.on("upgrade", (request, socket: Socket, head) => {
    // Node has removed its own listener, and its timeouts no longer apply.
    socket.on("error", ignore);
    const source = sources.ofRequest(request);
    if (source === undefined) return void socket.destroy();
    const limit = reachedLimit(source);
    source.inTurn(() => socket.destroyed || upgrade(request, head, source, limit));
  });
}

const ignore = (): void => {};

function reachedLimit(source: Source): string | undefined {
  if (source.isCutOff()) return overLimit.reading;
  if (!source.mayStay()) return overLimit.connections;
  return source.mayRequest() ? undefined : overLimit.requests;
}

function readBody(
  response: ServerResponse,
  maxBytes: number,
  hold: MemoryHold,
  onBody: (body: Uint8Array) => void,
): void {
  const request = response.req;
  const body = createByteQueue();
  const refuse = (status: number, why: string): void => {
    body.clear();
    request.off("data", collect).off("end", finish).resume();
    refuseRequest(response, status, why);
  };
  const refuseTooLarge = (): void => refuse(413, `a body may have ${maxBytes} bytes`);
  const collect = (piece: Buffer): void => {
    body.push(piece);
    if (body.length() > maxBytes) refuseTooLarge();
    else if (!hold(body.length())) refuse(503, overLimit.memory);
  };
  const finish = (): void => onBody(body.take(body.length()));
  if (Number(request.headers["content-length"]) > maxBytes) refuseTooLarge();
  else request.on("data", collect).on("end", finish);
}

/** Counts bytes as memory of the source until the answer is sent or its connection is lost. */
export function holdUntilClosed(source: Source, response: ServerResponse): MemoryHold {
  const { socket } = response.req;
  let hold: MemoryHold | undefined;
  const release = (): void => {
    hold?.(0);
    socket.off("close", release);
  };
  return (bytes) => {
    if (socket.destroyed || response.closed) return false;
    if (hold === undefined) {
      // An answer that waits behind another one gets no `close` from Node.
      socket.on("close", release);
      response.on("close", release);
    }
    hold ??= source.hold();
    if (hold(bytes)) return true;
    // The caller drops the bytes now, but a client that reads nothing can keep the response open.
    hold(0);
    return false;
  };
}

/** Keep browsers from running or showing an answer, for texts that strangers have written. */
export const dataOnlyHeaders = {
  "content-security-policy": "sandbox; default-src 'none'",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
} as const;

/** Answers with a sentence, and closes the connection, so that a client cannot go on asking at no cost. */
export function refuseRequest(response: ServerResponse, status: number, why: string): void {
  response.writeHead(status, {
    ...dataOnlyHeaders,
    "content-type": "text/plain; charset=utf-8",
    connection: "close",
    ...([429, 503].includes(status) && { "retry-after": "5" }),
  });
  response.end(`${why}\n`);
}

export interface ListenOptions {
  readonly host: string;
  /** 0 takes any free port. */
  readonly port: number;
  /** The option that a person should change when this fails. */
  readonly optionToChange: string;
}

/** Resolves with the port. */
export function listenOn(server: NetServer, options: ListenOptions): Promise<Outcome<number>> {
  return new Promise((resolve) => {
    const onError = (error: NodeJS.ErrnoException): void =>
      resolve(refuse(listenErrorText(error, options)));
    server.on("error", onError);
    server.listen(options.port, options.host, () => {
      server.off("error", onError);
      resolve(accept((server.address() as AddressInfo).port));
    });
  });
}

/**
 * `host:port` for a URL. A server that listens on all addresses has the same URL as the default one, because
 * a browser keeps another nara for each host name.
 */
export function hostAndPort(host: string, port: number): string {
  const isAnyAddress = host === "0.0.0.0" || host === "::";
  const name = isAnyAddress ? "127.0.0.1" : host;
  return `${name.includes(":") ? `[${name}]` : name}:${port}`;
}

function listenErrorText(
  error: NodeJS.ErrnoException,
  { host, port, optionToChange }: ListenOptions,
): string {
  switch (error.code) {
    case "EADDRINUSE":
      return `port ${port} on ${host} is already in use: choose another with ${optionToChange}`;
    case "EACCES":
      return `port ${port} may not be opened by this user: choose another with ${optionToChange}`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `${host} is no address of this machine: choose another with --host`;
    default:
      return `port ${port} on ${host} cannot be opened (${error.code ?? error.message})`;
  }
}

const readEveryMs = 60_000;

export interface CertificateFiles {
  /** The certificate, followed by those that connect it with a certificate authority. */
  readonly certFile: string;
  readonly keyFile: string;
}

export interface Certificate {
  readonly files: CertificateFiles;
  /** What the files contain, and how the server uses it. */
  readonly secureContext: SecureContextOptions;
}

/** A refusal names the wrong file. */
export function readCertificate(files: CertificateFiles): Outcome<Certificate> {
  const { certFile, keyFile } = files;
  const cert = readPem(certFile, "certificate", (text) => new X509Certificate(text));
  if (!cert.ok) return cert;
  const key = readPem(keyFile, "private key", createPrivateKey);
  if (!key.ok) return key;
  if (!cert.value.parsed.checkPrivateKey(key.value.parsed)) {
    return refuse(
      `the private key in ${keyFile} does not belong to the certificate in ${certFile}`,
    );
  }
  const secureContext: SecureContextOptions = {
    cert: cert.value.text,
    key: key.value.text,
    // With TLS 1.2, clients could repeat the handshake in a connection, which no limit counts.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  };
  try {
    createSecureContext(secureContext);
  } catch (error) {
    // For example, the key is too short.
    return refuse(`the certificate in ${certFile} cannot be used (${errorReason(error)})`);
  }
  return accept({ files, secureContext });
}

/**
 * Reads the files again every minute, and uses a renewed certificate for new connections. If the
 * files are wrong, the server keeps the last certificate, and logs the reason once.
 */
export function renewCertificate(server: TlsServer, certificate: Certificate, log: Log): void {
  let last: Outcome<Certificate> = accept(certificate);
  const timer = setInterval(() => {
    const read = readCertificate(certificate.files);
    if (isDeepStrictEqual(read, last)) return;
    last = read;
    if (!read.ok) {
      const text = `the server keeps its old certificate: ${read.refusal}`;
      return log({ level: "warn", service: "web", text });
    }
    server.setSecureContext(read.value.secureContext);
    log({ level: "info", service: "web", text: "the server uses its renewed certificate" });
  }, readEveryMs);
  server.once("close", () => clearInterval(timer));
}

function readPem<Parsed>(
  file: string,
  what: string,
  parse: (text: string) => Parsed,
): Outcome<{ readonly text: string; readonly parsed: Parsed }> {
  const text = readTextFile(file);
  if (!text.ok) return refuse(`${what} file ${file} ${text.refusal}`);
  try {
    return accept({ text: text.value, parsed: parse(text.value) });
  } catch {
    return refuse(`${file} contains no readable ${what} in PEM format`);
  }
}
