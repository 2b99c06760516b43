/**
 * The one connection of a server to NATS, for its bus and its store. If a node ends or hangs, it moves to the next.
 *
 * The reconnection of the NATS client is off. It has one password for all addresses, and waits for ever to empty
 * its socket to a node that hangs.
 */
import { createConnection } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { errorMessage } from "../../nara/base/error-message.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Log } from "../../nara/base/ports.ts";

export interface NatsParts {
  /** Each is `nats://[user:password@]host[:port]` or `tls://…`. */
  readonly urls: readonly string[];
  readonly log: Log;
}

export interface NatsLink {
  /** Undefined between two nodes. */
  connection(): NatsConnection | undefined;
  /** Calls the listener when a connection is lost, and when there is a new one. */
  onChange(listener: () => void): Cancel;
  /** "" unless there has been no connection for some time. */
  trouble(): string;
  /** Calls the listener when `trouble` begins. */
  onLost(listener: (reason: string) => void): Cancel;
  close(): Promise<void>;
}

interface NatsNode {
  readonly url: URL;
  readonly connection: NatsConnection;
}

const defaultPort = 4222;
const checkEveryMs = 500;
const pingTimeoutMs = 2_500;
const connectTimeoutMs = 2_000;
/** Trouble disconnects all clients of the plazas, so a move to another node must be none. */
const troubleAfterMs = 10_000;

/** Refuses if no address answers now. Later it tries for ever. */
export async function openNatsLink({ urls, log }: NatsParts): Promise<Outcome<NatsLink>> {
  const addresses = urls.map((url) => new URL(url));
  const first = await connectToFirst(addresses);
  if (!first.ok) return first;
  const [changes, losses] = [createListeners<void>(), createListeners<string>()];
  const warn = (text: string): void => log({ level: "warn", service: "nats", text });
  let node = first.value;
  let trouble = "";
  let isClosed = false;

  async function replaceNode(): Promise<void> {
    const lost = node.url;
    warn(`NATS at ${nameOf(lost)} is lost`);
    const timer = setTimeout(() => {
      trouble = `NATS cannot be reached at ${addresses.map(nameOf).join(", ")}`;
      warn(trouble);
      losses.notify(trouble);
    }, troubleAfterMs).unref();
    while (!isClosed && node.connection.isClosed()) {
      const next = await connectToFirst([...addresses.filter((url) => url !== lost), lost]);
      if (next.ok) node = next.value;
      else await sleep(checkEveryMs, undefined, { ref: false });
    }
    clearTimeout(timer);
    trouble = "";
    if (isClosed) return node.connection.close();
    changes.notify();
    warn(`NATS is back, at ${nameOf(node.url)}`);
  }

  async function watch(): Promise<void> {
    while (!isClosed) {
      while (await answersPing(node.connection))
        await sleep(checkEveryMs, undefined, { ref: false });
      await node.connection.close();
      changes.notify();
      if (!isClosed) await replaceNode();
    }
  }

  void watch();
  return accept({
    connection: () => (node.connection.isClosed() ? undefined : node.connection),
    onChange: changes.add,
    trouble: () => trouble,
    onLost: losses.add,
    async close() {
      isClosed = true;
      await node.connection.close();
    },
  });
}

async function connectToFirst(addresses: readonly URL[]): Promise<Outcome<NatsNode>> {
  const refusals: string[] = [];
  // All are asked at the same time, so that several nodes that hang cost one timeout.
  for (const [url, greeting] of addresses.map((url) => [url, greetingProblem(url)] as const)) {
    try {
      const problem = await greeting;
      if (problem !== "") throw new Error(problem);
      const connection = await connect({
        servers: url.host,
        ...(url.username === "" ? {} : { user: decodeURIComponent(url.username) }),
        ...(url.password === "" ? {} : { pass: decodeURIComponent(url.password) }),
        ...(url.protocol === "tls:" ? { tls: {} } : {}),
        name: "nara-tab",
        noEcho: true,
        reconnect: false,
        timeout: connectTimeoutMs,
      });
      if (connection.info?.jetstream) return accept({ url, connection });
      await connection.close();
      throw new Error("it has no JetStream. Start it with --jetstream");
    } catch (error) {
      refusals.push(`NATS at ${nameOf(url)} cannot be used: ${errorMessage(error)}`);
    }
  }
  return refuse(refusals.join("; "));
}

/** "" if the node greets a new socket. The NATS client could leave its socket open if it does not. */
function greetingProblem({ hostname, port }: URL): Promise<string> {
  const socket = createConnection(Number(port || defaultPort), hostname.replace(/^\[|\]$/g, ""));
  return new Promise<string>((resolve) => {
    socket.setTimeout(connectTimeoutMs, () => resolve("timeout"));
    socket.on("data", () => resolve(""));
    socket.on("error", (error) => resolve(errorMessage(error) || "connection failed"));
    socket.on("close", () => resolve("connection closed"));
  }).finally(() => socket.destroy());
}

/** NATS answers when it has handled everything that was sent before. */
export function answersPing(connection: NatsConnection): Promise<boolean> {
  return new Promise((resolve) => {
    // If this process was busy, the answer may wait in the socket. It is read before an immediate.
    const timer = setTimeout(() => setImmediate(resolve, false), pingTimeoutMs);
    void Promise.allSettled([connection.flush()]).then(([{ status }]) => {
      clearTimeout(timer);
      resolve(status === "fulfilled");
    });
  });
}

/** The address without its password. */
const nameOf = ({ protocol, host }: URL): string => `${protocol}//${host}`;
