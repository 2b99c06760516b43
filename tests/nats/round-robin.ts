/**
 * A round-robin load balancer for HTTP and WebSockets. Each request goes to the next server that
 * accepts a connection.
 */
import { once } from "node:events";
import { createServer, type IncomingMessage, request } from "node:http";
import { type AddressInfo, connect, type Socket } from "node:net";
import { type Duplex, pipeline } from "node:stream";

export interface RoundRobin {
  /** `http://127.0.0.1:port`. The servers need `--trust-proxy 127.0.0.1`. */
  readonly url: string;
  stop(): Promise<void>;
}

const ignore = (): void => {};

/** @param ports the ports of the upstream servers on 127.0.0.1. */
export async function startRoundRobin(ports: readonly number[]): Promise<RoundRobin> {
  const sockets = new Set<Duplex>();
  let turn = 0;

  const track = (socket: Duplex): void => {
    sockets.add(socket.on("error", ignore).once("close", () => sockets.delete(socket)));
  };
  async function connectToNext(): Promise<Socket | undefined> {
    const first = turn++ % ports.length;
    for (const port of [...ports.slice(first), ...ports.slice(0, first)]) {
      const socket = connect({ port, host: "127.0.0.1", noDelay: true });
      track(socket);
      const [{ status }] = await Promise.allSettled([once(socket, "connect")]);
      if (status === "fulfilled") return socket;
    }
    return undefined;
  }
  const headersOf = ({ headers, socket }: IncomingMessage) => ({
    ...headers,
    "x-forwarded-for": socket.remoteAddress,
  });

  const proxy = createServer(async (incoming, response) => {
    const socket = await connectToNext();
    if (socket === undefined) return void response.writeHead(502).end();
    const headers = { ...headersOf(incoming), connection: "close" };
    const { method, url: path } = incoming;
    const sent = request({ method, path, headers, createConnection: () => socket }, (upstream) => {
      response.writeHead(upstream.statusCode ?? 502, upstream.headers).flushHeaders();
      pipeline(upstream, response, ignore);
    });
    incoming.pipe(sent.on("error", () => response.destroy()));
    response.once("close", () => socket.destroy());
  });
  proxy.on("connection", track).on("upgrade", async (incoming, client: Duplex, head) => {
    const socket = await connectToNext();
    if (socket === undefined) return void client.destroy();
    const lines = Object.entries(headersOf(incoming)).map(
      ([name, value]) => `${name}: ${value}\r\n`,
    );
    socket.write(`GET ${incoming.url} HTTP/1.1\r\n${lines.join("")}\r\n`);
    socket.write(head);
    pipeline(client, socket, client, ignore);
  });
  await once(proxy.listen({ port: 0, host: "127.0.0.1", backlog: 4096 }), "listening");
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    async stop() {
      for (const socket of sockets) socket.destroy();
      await once(proxy.close(), "close");
    },
  };
}
