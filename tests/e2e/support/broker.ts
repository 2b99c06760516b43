/** An in-process MQTT broker for tests. It tracks its clients and records what they publish. */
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
  /** The URL for MQTT over TCP. */
  readonly url: string;
  readonly port: number;
  /** The URL for MQTT over WebSocket. */
  readonly webSocketUrl: string;
  /** Returns the names of the connected clients. All naras of a server share one client. */
  clients(): readonly string[];
  /** Returns all messages that clients have published so far. */
  published(): readonly PublishedMessage[];
  /** Returns the author of each message of this kind so far, in order. */
  sendersOf(kind: "hey_there" | "chau"): readonly string[];
  /** Closes all connections and stops listening. */
  stop(): Promise<void>;
}

/**
 * Returns the nara's name from a client id, by removing the random suffix
 * (src/adapters/plaza/mqtt-plaza.ts).
 */
const nameIn = (clientId: string): string => clientId.replace(/-[0-9a-f]{24}$/, "");

/**
 * Starts a broker on loopback.
 * @param options `port` restarts a broker on its previous port. With `user` and `password`, clients
 *   with other credentials are rejected.
 */
export async function startBroker(
  options: { readonly port?: number; readonly user?: string; readonly password?: string } = {},
): Promise<TestBroker> {
  const published: PublishedMessage[] = [];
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
      published.push({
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
    published: () => published,
    sendersOf: (kind) =>
      published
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
