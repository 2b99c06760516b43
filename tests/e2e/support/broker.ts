/**
 * An MQTT broker in the process of the test. It knows its clients and records what they publish.
 */
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer, type Server } from "node:net";
import type { Duplex } from "node:stream";
import { Aedes } from "aedes";
import { createWebSocketStream, WebSocketServer } from "ws";

export interface PublishedMessage {
  readonly topic: string;
  readonly payload: string;
  readonly clientId: string;
}

export interface TestBroker {
  /** For MQTT over TCP. */
  readonly url: string;
  readonly port: number;
  /** For MQTT over WebSocket. */
  readonly webSocketUrl: string;
  /** Names of the connected clients. All naras of a server share one. */
  clients(): readonly string[];
  /** Everything that clients published so far. */
  published(): readonly PublishedMessage[];
  /** The author of each such message so far, in order. */
  sendersOf(kind: "hey_there" | "chau"): readonly string[];
  /** Closes all connections and stops listening. */
  stop(): Promise<void>;
}

/**
 * The nara's name in a client id. The rest of the id is random (src/adapters/plaza/mqtt-plaza.ts).
 */
const nameIn = (clientId: string): string => clientId.replace(/-[0-9a-f]{24}$/, "");

/** @param options `port` for a broker that restarts; `password` to refuse clients without it. */
export async function startBroker(
  options: { readonly port?: number; readonly user?: string; readonly password?: string } = {},
): Promise<TestBroker> {
  const heard: PublishedMessage[] = [];
  const clients = new Set<string>();
  const aedes = await Aedes.createBroker({
    authenticate: (_client, user, password, done) => {
      const known = user === options.user && password?.toString() === options.password;
      done(null, options.user === undefined || known);
    },
  });
  aedes.on("clientReady", ({ id }) => clients.add(id));
  aedes.on("clientDisconnect", ({ id }) => clients.delete(id));
  aedes.on("publish", (packet, client) => {
    if (client !== null) {
      heard.push({
        topic: packet.topic,
        payload: packet.payload.toString(),
        clientId: nameIn(client.id),
      });
    }
  });
  const connections = new Set<Duplex>();
  const accept = (stream: Duplex): void => {
    connections.add(stream);
    stream.once("close", () => connections.delete(stream));
    aedes.handle(stream);
  };
  const overTcp = createServer(accept);
  const overHttp = createHttpServer();
  new WebSocketServer({ server: overHttp }).on("connection", (socket) => {
    accept(createWebSocketStream(socket));
  });
  const port = await listen(overTcp, options.port ?? 0);
  const webSocketPort = await listen(overHttp, 0);
  return {
    url: `mqtt://127.0.0.1:${port}`,
    port,
    webSocketUrl: `ws://127.0.0.1:${webSocketPort}`,
    clients: () => [...clients].map(nameIn),
    published: () => heard,
    sendersOf: (kind) =>
      heard
        .filter(({ topic }) => topic === `nara/plaza/${kind}`)
        .map(({ payload }) => JSON.parse(payload).emitter),
    stop: async () => {
      for (const connection of connections) {
        connection.destroy();
      }
      await Promise.all([close(overTcp), close(overHttp)]);
      await new Promise<void>((resolve) => aedes.close(resolve));
    },
  };
}

function listen(server: Server, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", () => resolve((server.address() as AddressInfo).port));
  });
}

const close = (server: Server): Promise<void> =>
  new Promise((resolve) => server.close(() => resolve()));
