/** An in-process MQTT broker (Aedes) on ephemeral ports of 127.0.0.1, for testing MQTT clients. */
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, createServer, type Server } from "node:net";
import type { Duplex } from "node:stream";
import { Aedes, type AuthenticateError, type Client } from "aedes";
import { createWebSocketStream, WebSocketServer } from "ws";
import type { BrokerControls, ReceivedMessage } from "../plaza-acceptance.ts";

export interface TestBroker extends BrokerControls {
  readonly aedes: Aedes;
  readonly tcpUrl: string;
  readonly webSocketUrl: string;
  readonly tcpPort: number;
  /** User and password of each CONNECT, in order. */
  readonly logins: readonly { readonly user: string; readonly password: string }[];
}

/**
 * Starts a broker that accepts TCP and WebSocket connections.
 * @param required if given, the broker accepts only these credentials
 */
export async function startTestBroker(required?: {
  readonly user: string;
  readonly password: string;
}): Promise<TestBroker> {
  const seen: ReceivedMessage[] = [];
  const logins: { user: string; password: string }[] = [];
  const clients = new Map<string, Client>();
  const aedes = await Aedes.createBroker({
    authenticate: (_client, user, password, done) => {
      const login = { user: user ?? "", password: password?.toString() ?? "" };
      logins.push(login);
      const isAuthorised =
        required === undefined ||
        (login.user === required.user && login.password === required.password);
      if (isAuthorised) return done(null, true);
      const error: AuthenticateError = Object.assign(new Error("wrong"), { returnCode: 4 });
      done(error, false);
    },
    authorizePublish: (client, { topic, payload, qos, retain }, done) => {
      const copy = Uint8Array.from(Buffer.from(payload));
      if (client !== null) seen.push({ clientId: client.id, topic, payload: copy, qos, retain });
      done(null);
    },
  });
  /**
   * Finds a client by name. Its id may have a random suffix (see `newClientId` in mqtt-plaza.ts).
   */
  const findClient = (name: string): Client | undefined =>
    clients.get(name) ?? [...clients.values()].find(({ id }) => id.startsWith(`${name}-`));
  aedes.on("client", (client) => clients.set(client.id, client));
  aedes.on("clientDisconnect", (client) => {
    if (clients.get(client.id) === client) clients.delete(client.id);
  });

  const streams = new Set<Duplex>();
  const accept = (stream: Duplex): void => {
    streams.add(stream);
    stream.once("close", () => streams.delete(stream));
    aedes.handle(stream);
    // Aedes expects one `read()` to empty the buffer, but since Node 26, it returns only one chunk.
    const read = stream.read.bind(stream);
    stream.read = (bytes) => read(bytes ?? (stream.readableLength || undefined));
  };
  const tcp = createServer(accept);
  const http = createHttpServer();
  const webSockets = new WebSocketServer({ server: http });
  webSockets.on("connection", (socket) => accept(createWebSocketStream(socket)));
  const tcpPort = await listen(tcp);
  const webSocketPort = await listen(http);

  return {
    aedes,
    tcpPort,
    tcpUrl: `mqtt://127.0.0.1:${tcpPort}`,
    webSocketUrl: `ws://127.0.0.1:${webSocketPort}/mqtt`,
    seen: () => seen,
    logins,
    hasPersistentSession: (clientId) => {
      const client = findClient(clientId);
      return client === undefined ? undefined : !client.clean;
    },
    cut: (clientId) => findClient(clientId)?.conn.destroy(),
    retain: (topic, payload) =>
      new Promise((resolve, reject) => {
        aedes.publish(
          {
            cmd: "publish",
            topic,
            payload: Buffer.from(payload),
            qos: 0,
            retain: true,
            dup: false,
          },
          (error) => (error ? reject(error) : resolve()),
        );
      }),
    stop: async () => {
      for (const stream of streams) stream.destroy();
      for (const socket of webSockets.clients) socket.terminate();
      await Promise.all([closeServer(tcp), closeServer(http)]);
      await new Promise<void>((resolve) => aedes.close(() => resolve()));
    },
  };
}

/** Listens on an ephemeral port of 127.0.0.1, and resolves with the port number. */
export async function listen(server: Server): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return (server.address() as AddressInfo).port;
}

/**
 * A port of 127.0.0.1 on which nothing listens. It is below the ephemeral range, so no program gets
 * it by chance. For ports on which a test will listen later, see `freeRange`.
 */
export const closedPort = 2;

function closeServer(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
  });
}
