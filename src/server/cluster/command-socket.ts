/**
 * Connects administration commands to the message bus of a single server. The server locks its data
 * folder by listening on a Unix socket. That socket also carries the messages, so file permissions
 * provide the access control. Each connection carries one request and its response, as JSON lines.
 */
import type { Socket } from "node:net";
import { createInterface } from "node:readline";
import * as v from "valibot";
import { err, ok } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { limits } from "../base/limits.ts";
import type { Bus, BusResponse } from "./bus.ts";

export type CommandBus = Pick<Bus, "publish" | "request" | "close">;

const requestSchema = v.object({ subject: v.string(), message: v.string(), timeoutMs: v.number() });

/** Passes one request to the bus. If nobody responds, the connection ends without a line. */
export async function serveCommand(connection: Socket, bus: Bus): Promise<void> {
  const request = parseJsonAs(requestSchema, await readLine(connection));
  if (request === undefined) return void connection.destroy();
  const { subject, message, timeoutMs } = request;
  const response = await bus.request(subject, Buffer.from(message, "base64"), timeoutMs);
  connection.end(response.ok ? `${JSON.stringify(encodeBase64(response.value))}\n` : "");
}

/** @param connect resolves with undefined if no server is running */
export function createCommandBus(connect: () => Promise<Socket | undefined>): CommandBus {
  const published: Promise<unknown>[] = [];

  async function exchange(
    subject: string,
    message: Uint8Array,
    timeoutMs: number,
  ): Promise<BusResponse> {
    const connection = await connect();
    if (connection === undefined) return err("no-responders");
    connection.setTimeout(timeoutMs, () => connection.destroy());
    connection.write(`${JSON.stringify({ subject, message: encodeBase64(message), timeoutMs })}\n`);
    const response = parseJsonAs(v.string(), await readLine(connection));
    connection.destroy();
    return response === undefined ? err("timeout") : ok(Buffer.from(response, "base64"));
  }
  const request: Bus["request"] = (...args) => exchange(...args).catch(() => err("lost"));

  return {
    request,
    publish: (subject, message) =>
      void published.push(request(subject, message, limits.connection.deadlineMs)),
    close: async () => void (await Promise.all(published)),
  };
}

/** Resolves with the first line, or with undefined if the connection closes before it. */
const readLine = (connection: Socket): Promise<string | undefined> =>
  new Promise((resolve) => {
    connection.once("close", () => resolve(undefined));
    createInterface({ input: connection })
      .on("error", () => connection.destroy())
      .once("line", resolve);
  });
