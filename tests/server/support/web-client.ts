/** HTTP clients that choose their own address, and send paths and headers as they are given. */
import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { request as requestOverTls } from "node:https";
import { connect, type Socket } from "node:net";
import type { EmbeddedNara } from "../../../src/nara/view/view.ts";

export interface Call {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
  /** An address in 127.0.0.0/8. */
  readonly from?: string;
  /** With a certificate to trust, the call uses TLS. */
  readonly ca?: Buffer;
}

interface Target {
  readonly port: number;
}

function open({ port }: Target, path: string, { from, body, ...call }: Call) {
  return new Promise<IncomingMessage>((resolve, reject) => {
    const options = { ...call, host: "127.0.0.1", port, path, localAddress: from, agent: false };
    (call.ca === undefined ? request : requestOverTls)(options, resolve)
      .on("error", reject)
      .end(body);
  });
}

export async function ask(target: Target, path: string, call: Call = {}) {
  const answer = await open(target, path, call);
  const bytes = Buffer.concat(await answer.toArray());
  return { status: answer.statusCode, headers: answer.headers, bytes, text: bytes.toString() };
}

export const statusAt = async (target: Target, path: string, call: Call = {}) =>
  (await ask(target, path, call)).status;

/** Opens a stream of server-sent events. */
export async function watch(target: Target, path: string, call: Call = {}) {
  const answer = await open(target, path, call);
  let text = "";
  answer.on("error", () => {});
  answer.on("data", (piece) => {
    text += piece;
  });
  return {
    status: answer.statusCode,
    headers: answer.headers,
    text: () => text,
    async waitFor(wanted: string): Promise<void> {
      while (!text.includes(wanted)) await once(answer, "data");
    },
    close: () => void answer.destroy(),
  };
}

/** What an embed learns about this nara now. */
export async function newsOf(server: Target, name: string): Promise<EmbeddedNara | null> {
  const news = await watch(server, `/embed/${name}/news`);
  await news.waitFor("\n\ndata: ").finally(news.close);
  return JSON.parse(/\n\ndata: (.*)/.exec(news.text())?.[1] ?? "");
}

/** A connection that ignores errors. It does not read until the caller does. */
export function rawSocket(port: number, from = "127.0.0.1", allowHalfOpen = false): Socket {
  const options = { port, host: "127.0.0.1", localAddress: from, allowHalfOpen, noDelay: true };
  return connect(options).on("error", () => {});
}

/** Everything that arrives until the server closes the connection. */
export function textUntilClosed(socket: Socket): Promise<string> {
  let text = "";
  socket.on("data", (piece) => {
    text += piece.toString("latin1");
  });
  return new Promise((resolve) => socket.once("close", () => resolve(text)));
}

/** Writes each byte by itself. Stops early if the connection closes. */
export async function writeBytewise(socket: Socket, bytes: Buffer): Promise<void> {
  for (let at = 0; at < bytes.length && !socket.destroyed; at++) {
    await new Promise((next) => socket.write(bytes.subarray(at, at + 1), () => setImmediate(next)));
  }
}

export const getText = (path: string, more = ""): string =>
  `GET ${path} HTTP/1.1\r\nHost: 127.0.0.1\r\n${more}\r\n`;

export const upgradeText = (path: string, protocol = "mqtt"): string =>
  getText(
    path,
    "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" +
      `Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: ${protocol}\r\n`,
  );
