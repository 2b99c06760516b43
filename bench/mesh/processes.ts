/**
 * The child processes of the mesh benchmark: the real server, and simpler servers that provide
 * baselines. Each child runs the benchmark program again, with `--mesh-role`.
 */
import { fork } from "node:child_process";
import { on, once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type WebSocket, WebSocketServer } from "ws";
import { parseOptions } from "../../src/server/options/options.ts";
import { startServer } from "../../src/server/server.ts";

export interface ChildProcess {
  /** The port of the child's HTTP server. */
  readonly port: number;
  /** Returns the bytes used by the child's heap and array buffers, after a garbage collection. */
  usedBytes(): Promise<number>;
  stop(): Promise<void>;
}

type ServerOverrides = Pick<Parameters<typeof startServer>[0], "createResident" | "clientIpLimits">;

/**
 * Forks this program with a role, and waits until the child listens.
 * @throws if the child exits before that.
 */
export async function startProcess(role: string, isSmall: boolean): Promise<ChildProcess> {
  const [, program = ""] = process.argv;
  const child = fork(program, ["--mesh-role", role, ...(isSmall ? ["--small"] : [])]);
  const ended = once(child, "exit");
  const messages = on(child, "message");
  /**
   * Resolves to the child's next IPC message. Concurrent callers receive the messages in FIFO
   * order.
   */
  const nextNumber = async (): Promise<number> => {
    const next = await Promise.race([messages.next(), ended.then(() => undefined)]);
    const message: unknown = next?.value[0];
    if (typeof message !== "number") throw new Error(`the "${role}" process has exited`);
    return message;
  };
  return {
    port: await nextNumber(),
    usedBytes() {
      child.send("used bytes");
      return nextNumber();
    },
    async stop() {
      // Unlike a signal, a normal exit writes the profile of `--cpu-prof`.
      if (child.connected) child.disconnect();
      await ended;
    },
  };
}

/**
 * Sends the port to the parent process, responds to its memory queries, and exits when the parent
 * disconnects.
 */
export function serveParent(port: number): void {
  process.on("message", () => {
    globalThis.gc?.();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    process.send?.(heapUsed + arrayBuffers);
  });
  process.on("disconnect", () => process.exit(0));
  process.send?.(port);
}

/**
 * Starts the server in this process, with overrides that have no command-line option. Returns its
 * port.
 */
export async function startServerWith(
  options: readonly string[],
  overrides: ServerOverrides,
): Promise<number> {
  const parsed = parseOptions(["--port=0", "--plaza-tcp=off", "--data-dir=off", ...options], {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error(`invalid options: ${options}`);
  const started = await startServer({
    ...overrides,
    options: parsed.value.options,
    log: () => {},
    pageFolder: "dist/page",
  });
  if (!started.ok) throw new Error(started.error);
  return Number(new URL(started.value.url).port);
}

/** Runs a server that responds to each request directly, as the baseline for latency. */
export async function serveDirectly(): Promise<void> {
  const server = createServer((incoming, outgoing) => {
    incoming.resume().once("end", () => outgoing.writeHead(200, responseHeaders).end(responseBody));
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  serveParent((server.address() as AddressInfo).port);
}

/**
 * Runs a minimal relay that forwards each request through one WebSocket, as the baseline for
 * throughput.
 */
export async function serveThroughSocket(): Promise<void> {
  let socket: WebSocket | undefined;
  let requestCount = 0;
  const pending = new Map<number, (body: Buffer) => void>();
  const server = createServer((incoming, outgoing) => {
    const chunks: Buffer[] = [];
    incoming.on("data", (chunk: Buffer) => chunks.push(chunk));
    incoming.once("end", () => {
      const number = requestCount++ >>> 0;
      pending.set(number, (body) => outgoing.writeHead(200, responseHeaders).end(body));
      const head = Buffer.alloc(4);
      head.writeUInt32BE(number);
      socket?.send(Buffer.concat([head, ...chunks]));
    });
  });
  new WebSocketServer({ server, perMessageDeflate: false }).on("connection", (opened) => {
    socket = opened;
    opened.on("message", (data: Buffer) => {
      const number = data.readUInt32BE(0);
      pending.get(number)?.(data.subarray(4));
      pending.delete(number);
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  serveParent((server.address() as AddressInfo).port);
}

export const responseBody = Buffer.from('{"success":true}');
const responseHeaders = {
  "content-type": "application/json",
  "content-length": responseBody.length,
};
