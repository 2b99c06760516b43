/**
 * Keeps a connection to the first address that answers. It also returns to an earlier address when that
 * answers again, so all servers meet at one node even if the nodes are no cluster.
 *
 * The reconnection of the NATS client is off. It has one password for all addresses, never returns to
 * an earlier address, and waits for ever to empty its socket to a node that hangs.
 */
import { createConnection } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { connect, type NatsConnection } from "@nats-io/transport-node";
import { errorMessage } from "../../nara/base/error-message.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";

export interface NatsParts {
  /** Each is `nats://[user:password@]host[:port]` or `tls://…`. Give all servers the same order. */
  readonly urls: readonly string[];
  readonly log: Log;
}

export interface NatsLink {
  /** "" or why there is no connection. */
  trouble(): string;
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

/**
 * Refuses if no address answers now. Later it tries for ever.
 *
 * @param use gets each new connection, and undefined when that is lost
 */
export async function openNatsLink(
  { urls, log }: NatsParts,
  use: (connection: NatsConnection | undefined) => void,
): Promise<Outcome<NatsLink>> {
  const wrong = urls.find((url) => !/^(nats|tls):\/\/./.test(url) || !URL.canParse(url));
  if (wrong !== undefined) return refuse(`--bus is no address: ${wrong.replace(/[^/]*@/s, "")}`);
  const addresses = urls.map((url) => new URL(url));
  const warn = (text: string): void => log({ level: "warn", service: "bus", text });
  let node: NatsNode | undefined;
  let isClosed = false;

  function moveTo(next: NatsNode | undefined): void {
    const old = node;
    node = next;
    use(next?.connection);
    void old?.connection.close();
    void next?.connection.closed().then(() => lose(next));
  }

  function lose(lost: NatsNode): void {
    if (node !== lost) return;
    moveTo(undefined);
    warn(
      `${nameOf(lost.url)} cannot be reached; naras at other servers cannot be called meanwhile`,
    );
  }

  async function watch(): Promise<void> {
    while (!isClosed) {
      const checked = node;
      if (checked !== undefined && !(await answersPing(checked.connection))) lose(checked);
      const better = await connectToFirst(addresses.slice(0, node && addresses.indexOf(node.url)));
      if (better.ok && isClosed) await better.value.connection.close();
      else if (better.ok) {
        moveTo(better.value);
        warn(`the bus is back, at ${nameOf(better.value.url)}`);
      }
      await sleep(checkEveryMs, undefined, { ref: false });
    }
  }

  const first = await connectToFirst(addresses);
  if (!first.ok) return first;
  moveTo(first.value);
  void watch();
  return accept({
    trouble: () => (node ? "" : `the bus ${addresses.map(nameOf).join(", ")} cannot be reached`),
    async close() {
      isClosed = true;
      if (node !== undefined) await answersPing(node.connection);
      moveTo(undefined);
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
      return accept({ url, connection });
    } catch (error) {
      refusals.push(`the bus ${nameOf(url)} does not answer: ${errorMessage(error)}`);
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
