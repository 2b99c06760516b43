/**
 * HTTP clients that bind to a chosen local address, and send paths and headers without normalising
 * them.
 */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { request as requestOverTls } from "node:https";
import { connect, type Socket } from "node:net";
import type { EmbeddedNara } from "../../../src/app/view/view.ts";

export interface HttpOptions {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
  /** The local address to connect from, in 127.0.0.0/8. */
  readonly from?: string;
  /** A certificate to trust. If it is set, the request uses TLS. */
  readonly ca?: Buffer;
}

interface Target {
  readonly port: number;
}

function open({ port }: Target, path: string, { from, body, ...rest }: HttpOptions) {
  return new Promise<IncomingMessage>((resolve, reject) => {
    const options = { ...rest, host: "127.0.0.1", port, path, localAddress: from, agent: false };
    (rest.ca === undefined ? request : requestOverTls)(options, resolve)
      .on("error", reject)
      .end(body);
  });
}

export async function fetchPath(target: Target, path: string, options: HttpOptions = {}) {
  const response = await open(target, path, options);
  const bytes = Buffer.concat(await response.toArray());
  return { status: response.statusCode, headers: response.headers, bytes, text: bytes.toString() };
}

export const statusAt = async (target: Target, path: string, options: HttpOptions = {}) =>
  (await fetchPath(target, path, options)).status;

/** Opens a stream of server-sent events. */
export async function watch(target: Target, path: string, options: HttpOptions = {}) {
  const response = await open(target, path, options);
  let text = "";
  response.on("error", () => {});
  response.on("data", (chunk) => {
    text += chunk;
  });
  return {
    status: response.statusCode,
    headers: response.headers,
    text: () => text,
    async waitFor(wanted: string): Promise<void> {
      while (!text.includes(wanted)) await once(response, "data");
    },
    close: () => void response.destroy(),
  };
}

/**
 * Returns the first message of a nara's news stream, which is what an embed of the nara would show
 * now.
 */
export async function newsOf(server: Target, name: string): Promise<EmbeddedNara | null> {
  const news = await watch(server, `/embed/${name}/news`);
  await news.waitFor("\n\ndata: ").finally(news.close);
  return JSON.parse(/\n\ndata: (.*)/.exec(news.text())?.[1] ?? "");
}

/**
 * Opens a TCP connection that ignores errors. The socket stays paused until the caller reads from
 * it.
 */
export function rawSocket(port: number, from = "127.0.0.1", allowHalfOpen = false): Socket {
  const options = { port, host: "127.0.0.1", localAddress: from, allowHalfOpen, noDelay: true };
  return connect(options).on("error", () => {});
}

/** Resolves with everything that arrives until the server closes the connection. */
export function textUntilClosed(socket: Socket): Promise<string> {
  let text = "";
  socket.on("data", (chunk) => {
    text += chunk.toString("latin1");
  });
  return new Promise((resolve) => socket.once("close", () => resolve(text)));
}

/** Writes one byte at a time. Stops early if the connection closes. */
export async function writeBytewise(socket: Socket, bytes: Buffer): Promise<void> {
  for (let index = 0; index < bytes.length && !socket.destroyed; index++) {
    await new Promise((next) =>
      socket.write(bytes.subarray(index, index + 1), () => setImmediate(next)),
    );
  }
}

/**
 * Returns the raw text of a GET request. `headers` are complete header lines, each ending in CRLF.
 */
export const getText = (path: string, headers = ""): string =>
  `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\n${headers}\r\n`;

/** Returns the raw text of a WebSocket upgrade request. */
export const upgradeText = (path: string, protocol = "mqtt"): string =>
  getText(
    path,
    "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" +
      `Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: ${protocol}\r\n`,
  );
