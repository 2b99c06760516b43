/**
 * The other processes of the mesh benchmark: the server, and simpler servers for comparison. Each
 * runs the program of this benchmark again, with `--mesh-role`.
 */
import { fork } from "node:child_process";
import { on, once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { parseOptions } from "../src/server/options/options.ts";
import { startServer } from "../src/server/server.ts";

export interface ChildProcess {
  /** Of its HTTP server. */
  readonly port: number;
  /** Its heap and buffers after a garbage collection. */
  usedBytes(): Promise<number>;
  stop(): Promise<void>;
}

type ServerParts = Pick<Parameters<typeof startServer>[0], "createResident" | "sourceLimits">;

/** Starts this program with a role and waits until it listens. @throws if it ends before that. */
export async function startProcess(role: string, isSmall: boolean): Promise<ChildProcess> {
  const [, program = ""] = process.argv;
  const child = fork(program, ["--mesh-role", role, ...(isSmall ? ["--small"] : [])]);
  const ended = once(child, "exit");
  const messages = on(child, "message");
  /** Several calls can wait. They get the messages in order. */
  const nextNumber = async (): Promise<number> => {
    const next = await Promise.race([messages.next(), ended.then(() => undefined)]);
    const message: unknown = next?.value[0];
    if (typeof message !== "number") throw new Error(`the process "${role}" has ended`);
    return message;
  };
  return {
    port: await nextNumber(),
    usedBytes() {
      child.send("used bytes");
      return nextNumber();
    },
    async stop() {
      child.kill();
      await ended;
    },
  };
}

/** Sends the port to the parent process, answers its requests, and ends with it. */
export function serveParent(port: number): void {
  process.on("message", () => {
    globalThis.gc?.();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    process.send?.(heapUsed + arrayBuffers);
  });
  process.on("disconnect", () => process.exit(0));
  process.send?.(port);
}

/** Starts the server in this process, with parts that no option can replace. @returns its port */
export async function startServerWith(
  options: readonly string[],
  parts: ServerParts,
): Promise<number> {
  const parsed = parseOptions(["--port=0", "--plaza-tcp=off", "--souls=off", ...options], {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error(`wrong options: ${options}`);
  const started = await startServer({
    ...parts,
    options: parsed.value.options,
    log: () => {},
    pageFolder: "dist/page",
  });
  if (!started.ok) throw new Error(started.refusal);
  return Number(new URL(started.value.url).port);
}

/** Answers each request directly, as a baseline for the delay. */
export async function serveDirectly(): Promise<void> {
  const server = createServer((incoming, outgoing) => {
    incoming.resume().once("end", () => outgoing.writeHead(200, answerHead).end(answerBody));
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  serveParent((server.address() as AddressInfo).port);
}

/**
 * Forwards each request through one WebSocket and answers with the reply, as a baseline for the
 * throughput.
 */
export async function serveThroughSocket(): Promise<void> {
  let socket: WebSocket | undefined;
  let requestCount = 0;
  const waiting = new Map<number, (body: Buffer) => void>();
  const server = createServer((incoming, outgoing) => {
    const chunks: Buffer[] = [];
    incoming.on("data", (chunk: Buffer) => chunks.push(chunk));
    incoming.once("end", () => {
      const number = requestCount++ >>> 0;
      waiting.set(number, (body) => outgoing.writeHead(200, answerHead).end(body));
      const head = Buffer.alloc(4);
      head.writeUInt32BE(number);
      socket?.send(Buffer.concat([head, ...chunks]));
    });
  });
  new WebSocketServer({ server, perMessageDeflate: false }).on("connection", (opened) => {
    socket = opened;
    opened.on("message", (data: Buffer) => {
      const number = data.readUInt32BE(0);
      waiting.get(number)?.(data.subarray(4));
      waiting.delete(number);
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  serveParent((server.address() as AddressInfo).port);
}

export const answerBody = Buffer.from('{"success":true}');
const answerHead = { "content-type": "application/json", "content-length": answerBody.length };
