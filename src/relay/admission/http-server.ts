/**
 * Creates all of the process's HTTP servers (for the page, the mesh addresses and the web APIs),
 * and loads their TLS certificate. Every request passes these steps before it reaches its handler:
 *
 * 1. The request is charged to the rate limit of its client IP (client-ips.ts).
 * 2. `Host` and `Origin` are validated (host-and-origin.ts).
 * 3. The whole body is read, and counts towards the client IP's memory limit until the response is
 *    sent.
 * 4. The handler is scheduled fairly among client IPs, so that a flood from one does not delay
 *    others, and its CPU time is charged (scheduler.ts).
 *
 * An exception in any step ends only that request.
 */
import { constants, createPrivateKey, X509Certificate } from "node:crypto";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { type AddressInfo, Server as NetServer, type Socket } from "node:net";
import { createSecureContext, type SecureContextOptions, type Server as TlsServer } from "node:tls";
import { isDeepStrictEqual } from "node:util";
import type { Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { createByteQueue } from "../../tunnel/byte-queue.ts";
import type { Boundary } from "../base/boundary.ts";
import { limits } from "../base/limits.ts";
import { type AtStop, unwrapOrThrow } from "../base/startup.ts";
import { errorReason, readTextFileLossy } from "../base/text-file.ts";
import { type ClientIp, type ClientIps, limitMessages, type MemoryHold } from "./client-ips.ts";
import type { AccessError } from "./host-and-origin.ts";

export interface HttpExchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly body: Uint8Array;
  readonly clientIp: ClientIp;
  /** The boundary of the port, for work that continues after the handler. */
  readonly boundary: Boundary;
}

export interface HttpServerDeps {
  readonly clientIps: ClientIps;
  readonly boundary: Boundary;
  maxBodyBytes(request: IncomingMessage): number;
  /** If set, the server uses HTTPS. */
  readonly tls?: SecureContextOptions | undefined;
  validate(request: IncomingMessage): AccessError | undefined;
  /** Its CPU time is charged to the client IP until it resolves. */
  handle(call: HttpExchange): Promise<void>;
  /**
   * Handles a WebSocket upgrade. If `limit` is set, the client IP has exceeded a limit, and the
   * connection must be closed with that message.
   */
  upgrade?(request: IncomingMessage, head: Buffer, clientIp: ClientIp, limit?: string): void;
}

/** Creates the server without listening. See `reservePort`. */
export function createHttpServer(deps: HttpServerDeps): Server {
  const { clientIps, boundary, tls, upgrade } = deps;
  const { deadlineMs, heartbeatMs } = limits.connection;
  const options = {
    headersTimeout: deadlineMs,
    keepAliveTimeout: deadlineMs,
    requestTimeout: heartbeatMs,
    connectionsCheckingInterval: deadlineMs / 5,
    // Otherwise Node would reject requests without `Host` itself, and they would bypass the rate
    // limit.
    requireHostHeader: false,
  };
  const server: Server =
    tls === undefined
      ? createServer(options)
      : createHttpsServer({ ...options, ...tls, handshakeTimeout: deadlineMs });
  // Requests between naras time out after `heartbeatMs`. The idle timeout is longer, so that such a
  // request ends before its socket does.
  server.timeout = heartbeatMs + deadlineMs;
  // Disable the limit, because Node silently drops excess headers, including those that a proxy
  // appends.
  server.maxHeadersCount = 0;

  const cost = tls === undefined ? 1 : limits.cost.tlsHandshake;
  server.on("connection", (socket: Socket) =>
    boundary.contain(
      () => clientIps.admit(socket, { cost, mayBeProxy: true }),
      () => socket.destroy(),
    ),
  );
  server.on(tls === undefined ? "connection" : "secureConnection", (socket: Socket) =>
    clientIps.meterCpuTime(socket),
  );

  const containRequest = (response: ServerResponse, work: () => unknown) =>
    boundary.contain(work, () =>
      response.headersSent ? response.destroy() : rejectRequest(response, 500, "internal error"),
    );

  /** The pending responses of each connection. */
  const pendingResponses = new WeakMap<Socket, ServerResponse[]>();
  const admitRequest = (request: IncomingMessage, response: ServerResponse) => {
    const { socket } = request;
    const earlier = pendingResponses.get(socket)?.filter(({ closed }) => !closed) ?? [];
    // Reject HTTP pipelining. One pending response is tolerated, because a well-behaved client's
    // next request can arrive before Node reports the previous response as sent.
    if (earlier.length > 1 || socket.destroyed) return void socket.destroy();
    pendingResponses.set(socket, [...earlier, response]);
    const clientIp = clientIps.forRequest(request);
    if (clientIp === undefined) return rejectRequest(response, 403, clientIps.blockedReason);
    const limit = checkLimits(clientIp);
    if (limit !== undefined) return rejectRequest(response, 429, limit);
    const error = deps.validate(request);
    if (error !== undefined) return rejectRequest(response, error.status, error.message);
    readBody(response, deps.maxBodyBytes(request), holdUntilClosed(clientIp, response), (body) => {
      const scheduleHandler = (): void =>
        scheduleWhileOpen(clientIp, socket, () =>
          containRequest(response, () =>
            deps.handle({ request, response, body, clientIp, boundary }),
          ),
        );
      if (earlier[0]?.closed === false) earlier[0].once("close", scheduleHandler);
      else scheduleHandler();
    });
  };
  const onRequest = (request: IncomingMessage, response: ServerResponse) =>
    containRequest(response, () => admitRequest(request, response));
  server.on("request", onRequest).on("checkExpectation", onRequest);

  if (upgrade === undefined) return server;
  return server.on("upgrade", (request, socket: Socket, head) => {
    // After an upgrade, Node removes its own error listener, and an unhandled error would crash the
    // process.
    socket.on("error", ignore);
    const contain = (work: () => unknown) => boundary.contain(work, () => socket.destroy());
    contain(() => {
      const clientIp = clientIps.forRequest(request);
      if (clientIp === undefined) return void socket.destroy();
      const limit = checkLimits(clientIp);
      scheduleWhileOpen(clientIp, socket, () =>
        contain(() => upgrade(request, head, clientIp, limit)),
      );
    });
  });
}

const ignore = (): void => {};

/**
 * Schedules a handler. If the socket closes, the request no longer counts towards any limit, so it
 * is removed from the queue.
 */
export function scheduleWhileOpen(clientIp: ClientIp, socket: Socket, handle: () => unknown): void {
  if (socket.destroyed) return;
  const cancel = clientIp.schedule(() => {
    socket.off("close", cancel);
    return socket.destroyed || handle();
  });
  socket.once("close", cancel);
}

function checkLimits(clientIp: ClientIp): string | undefined {
  if (clientIp.isBanned()) return limitMessages.cpu;
  if (!clientIp.isWithinConnectionLimit()) return limitMessages.connections;
  return clientIp.mayRequest() ? undefined : limitMessages.requests;
}

function readBody(
  response: ServerResponse,
  maxBytes: number,
  hold: MemoryHold,
  onBody: (body: Uint8Array) => void,
): void {
  const request = response.req;
  const body = createByteQueue();
  const reject = (status: number, message: string): void => {
    body.clear();
    request.off("data", collect).off("end", finish).resume();
    rejectRequest(response, status, message);
  };
  const rejectTooLarge = (): void => reject(413, `the request body exceeds ${maxBytes} bytes`);
  const collect = (chunk: Buffer): void => {
    body.push(chunk);
    if (body.length() > maxBytes) rejectTooLarge();
    else if (!hold(body.length())) reject(503, limitMessages.memory);
  };
  const finish = (): void => onBody(body.take(body.length()));
  if (Number(request.headers["content-length"]) > maxBytes) rejectTooLarge();
  else request.on("data", collect).on("end", finish);
}

/**
 * Returns a `MemoryHold` that is released automatically when the response is sent or the connection
 * closes.
 */
export function holdUntilClosed(clientIp: ClientIp, response: ServerResponse): MemoryHold {
  const { socket } = response.req;
  let hold: MemoryHold | undefined;
  const release = (): void => {
    hold?.(0);
    socket.off("close", release);
  };
  return (bytes) => {
    if (socket.destroyed || response.closed) return false;
    if (hold === undefined) {
      // Listen on the socket too, because a response that is queued behind another one emits no
      // `close`.
      socket.on("close", release);
      response.on("close", release);
    }
    hold ??= clientIp.hold();
    if (hold(bytes)) return true;
    // Release now: the caller discards the bytes, but a client that never reads can hold the
    // response open.
    hold(0);
    return false;
  };
}

/**
 * Headers for responses with untrusted content. They stop browsers from executing, embedding or
 * caching it.
 */
export const dataOnlyHeaders = {
  "content-security-policy": "sandbox; default-src 'none'",
  "x-content-type-options": "nosniff",
  "cross-origin-resource-policy": "same-origin",
  "cache-control": "no-store",
} as const;

/**
 * Sends a plain-text error and closes the connection, so that further requests cost the client a
 * new connection.
 */
export function rejectRequest(response: ServerResponse, status: number, message: string): void {
  response.writeHead(status, {
    ...dataOnlyHeaders,
    "content-type": "text/plain; charset=utf-8",
    connection: "close",
    ...([429, 503].includes(status) && { "retry-after": "5" }),
  });
  response.end(`${message}\n`);
}

export interface ListenAddress {
  readonly host: string;
  /** 0 selects any free port. */
  readonly port: number;
}

export interface ListenOptions extends ListenAddress {
  /** The command-line option to suggest if the port cannot be opened, if another port will do. */
  readonly optionToChange: string | undefined;
}

/** A port that is bound before its server exists. Until `serve`, it closes every connection. */
export interface ReservedPort {
  readonly port: number;
  /** Hands the port over to a server. This cannot fail. */
  serve(server: NetServer): void;
  release(): void;
}

/** Binds a port. The error has the system's code, and a message for the operator. */
export async function reservePort(
  options: ListenOptions,
): Promise<Result<ReservedPort, { readonly code: string | undefined; readonly message: string }>> {
  const holder = new NetServer((socket) => socket.destroy());
  const opened = await tryToListen(holder, options);
  if (!opened.ok)
    return err({
      code: opened.error.code,
      message: await explainListenError(opened.error, options),
    });
  return ok({
    port: opened.value,
    serve: (server) => void server.listen(holder),
    release: () => void holder.close(),
  });
}

/** Reserves a port until the process stops, or aborts `startInOrder`. */
export async function requirePort(options: ListenOptions, atStop: AtStop): Promise<ReservedPort> {
  const reserved = await reservePort(options);
  const port = unwrapOrThrow(reserved.ok ? reserved : err(reserved.error.message));
  atStop(port.release);
  return port;
}

export function tryToListen(
  server: NetServer,
  { host, port }: ListenAddress,
): Promise<Result<number, NodeJS.ErrnoException>> {
  return new Promise((resolve) => {
    const onError = (error: Error): void => resolve(err(error));
    server.on("error", onError);
    server.listen({ port, host, exclusive: true }, () => {
      server.off("error", onError);
      resolve(ok((server.address() as AddressInfo).port));
    });
  });
}

/** Returns a free, unprivileged port that is close to the given one, or else 0. */
async function suggestPort({ host, port }: ListenAddress): Promise<number> {
  const first = port < 1024 ? 8000 + port : port + 1;
  for (let candidate = first; candidate < Math.min(first + 20, 2 ** 16); candidate++) {
    const probe = new NetServer();
    const opened = await tryToListen(probe, { host, port: candidate });
    probe.close();
    if (opened.ok) return candidate;
  }
  return 0;
}

/**
 * Formats `host:port` for a URL. A wildcard address becomes 127.0.0.1, the default of `--host`.
 * Browsers store data per origin, so the URL must stay the same for a user to find their nara
 * again.
 */
export function hostAndPort(host: string, port: number): string {
  const isAnyAddress = host === "0.0.0.0" || host === "::";
  const name = isAnyAddress ? "127.0.0.1" : host;
  return `${name.includes(":") ? `[${name}]` : name}:${port}`;
}

async function explainListenError(
  error: NodeJS.ErrnoException,
  { host, port, optionToChange }: ListenOptions,
): Promise<string> {
  const remedy =
    optionToChange &&
    `choose another with \`${optionToChange} ${await suggestPort({ host, port })}\``;
  switch (error.code) {
    case "EADDRINUSE":
      return `port ${port} on ${host} is already in use: ${remedy ?? "stop the program that uses it"}`;
    case "EACCES":
      return `permission denied for port ${port}: ${remedy ?? "use a port above 1023"}`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
    case "EAI_AGAIN":
      return `${host} is not an address of this machine: choose another with \`--host ADDRESS\``;
    default:
      return `port ${port} on ${host} cannot be opened (${error.code ?? error.message})`;
  }
}

const certificateReloadMs = 60_000;

export interface CertificateFiles {
  /** The certificate, followed by any intermediate certificates. */
  readonly certFile: string;
  readonly keyFile: string;
}

export interface Certificate {
  readonly files: CertificateFiles;
  /** The contents of the files, with the server's TLS options. */
  readonly secureContext: SecureContextOptions;
}

/** Reads and validates a certificate and its private key. Errors name the file that is at fault. */
export function readCertificate(files: CertificateFiles): Result<Certificate> {
  const { certFile, keyFile } = files;
  const cert = readPem(certFile, "certificate", (text) => new X509Certificate(text));
  if (!cert.ok) return cert;
  const key = readPem(keyFile, "private key", createPrivateKey);
  if (!key.ok) return key;
  if (!cert.value.parsed.checkPrivateKey(key.value.parsed)) {
    return err(`the private key in ${keyFile} does not belong to the certificate in ${certFile}`);
  }
  const secureContext: SecureContextOptions = {
    cert: cert.value.text,
    key: key.value.text,
    // Disable TLS 1.2 renegotiation, because repeated handshakes would bypass the rate limit.
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  };
  try {
    createSecureContext(secureContext);
  } catch (error) {
    // OpenSSL rejects some well-formed certificates, for example if the key is too short.
    return err(`the certificate in ${certFile} cannot be used (${errorReason(error)})`);
  }
  return ok({ files, secureContext });
}

/**
 * Reloads the certificate files every minute, and uses a renewed certificate for new connections.
 * If the files are invalid, the server keeps the previous certificate, and logs the error once.
 */
export function renewCertificate(server: TlsServer, certificate: Certificate, log: Log): void {
  let last: Result<Certificate> = ok(certificate);
  const timer = setInterval(() => {
    const read = readCertificate(certificate.files);
    if (isDeepStrictEqual(read, last)) return;
    last = read;
    if (!read.ok) {
      const text = `failed to reload the TLS certificate, keeping the previous one: ${read.error}`;
      return log({ level: "warn", service: "web", text });
    }
    server.setSecureContext(read.value.secureContext);
    log({ level: "info", service: "web", text: "reloaded the TLS certificate" });
  }, certificateReloadMs);
  server.once("close", () => clearInterval(timer));
}

function readPem<Parsed>(
  file: string,
  what: string,
  parse: (text: string) => Parsed,
): Result<{ readonly text: string; readonly parsed: Parsed }> {
  const text = readTextFileLossy(file);
  if (!text.ok) return err(`${what} file ${file} ${text.error}`);
  try {
    return ok({ text: text.value, parsed: parse(text.value) });
  } catch {
    return err(`${file} contains no readable ${what} in PEM format`);
  }
}
