/** An MQTT client over WebSocket or TCP that sends exactly the packets that a test gives it. */
import { once } from "node:events";
import mqttPacket, { type IConnectPacket, type IPublishPacket, type Packet } from "mqtt-packet";
import { WebSocket } from "ws";
import { type HttpOptions, rawSocket } from "./web-client.ts";

export interface ConnectOptions extends Pick<HttpOptions, "headers" | "from" | "ca"> {
  /** The WebSocket path, or "tcp" for plain MQTT. The default is `/mqtt`. */
  readonly at?: string;
}

interface Ports {
  readonly port: number;
  readonly mqttPort: number;
}

export interface CloseInfo {
  /** The WebSocket close code. Undefined over TCP. */
  readonly code?: number;
  readonly reason?: string;
}

export type PlazaClient = Awaited<ReturnType<typeof openPlaza>>;

/** A topic on which the plaza forwards any text that is not JSON. */
export const chatTopic = "nara/plaza/social";

export const connectBytes = (clientId: string, overrides: Partial<IConnectPacket> = {}): Buffer =>
  mqttPacket.generate({ cmd: "connect", clientId, clean: true, keepalive: 0, ...overrides });

export const publishBytes = (
  topic: string,
  payload: string | Uint8Array,
  overrides: Partial<IPublishPacket> = {},
): Buffer =>
  mqttPacket.generate({
    cmd: "publish",
    topic,
    payload: Buffer.from(payload),
    qos: 0,
    retain: false,
    dup: false,
    messageId: 1,
    ...overrides,
  });

export const subscribeBytes = (topic: string): Buffer =>
  mqttPacket.generate({ cmd: "subscribe", messageId: 7, subscriptions: [{ topic, qos: 0 }] });

export function openWebSocket(
  { port }: Pick<Ports, "port">,
  { at = "/mqtt", from, ...overrides }: ConnectOptions,
  protocol = "mqtt",
) {
  const url = `${overrides.ca === undefined ? "ws" : "wss"}://127.0.0.1:${port}${at}`;
  const socket = new WebSocket(url, protocol, { ...overrides, localAddress: from });
  socket.on("error", () => {});
  const closed = new Promise<CloseInfo>((resolve) =>
    socket.once("close", (code, reason) => resolve({ code, reason: String(reason) })),
  );
  return { socket, closed };
}

/** Opens a connection that carries raw bytes. */
export async function openLink(
  server: Ports,
  route: ConnectOptions,
  onBytes: (bytes: Buffer) => void,
) {
  if (route.at === "tcp") {
    const socket = rawSocket(server.mqttPort, route.from).on("data", onBytes);
    const closed = new Promise<CloseInfo>((resolve) => socket.once("close", () => resolve({})));
    await once(socket, "connect");
    const send = (bytes: Buffer) => void socket.write(bytes);
    return { closed, send, terminate: () => void socket.destroy() };
  }
  const { socket, closed } = openWebSocket(server, route);
  await once(socket.on("message", onBytes), "open");
  return {
    closed,
    send: (bytes: Buffer) => socket.send(bytes),
    terminate: () => socket.terminate(),
  };
}

/**
 * Opens a connection without sending CONNECT. A pending wait for a packet rejects when the
 * connection closes.
 */
export async function openPlaza(server: Ports, route: ConnectOptions = {}, protocolVersion = 4) {
  const received: Packet[] = [];
  const parser = mqttPacket
    .parser({ protocolVersion })
    .on("packet", (packet) => received.push(packet));
  const link = await openLink(server, route, (bytes) => parser.parse(bytes));

  const waitFor = <Found>(find: () => Found | undefined): Promise<Found> =>
    new Promise((resolve, reject) => {
      const check = (): void => {
        const found = find();
        if (found === undefined) return;
        parser.off("packet", check);
        resolve(found);
      };
      parser.on("packet", check);
      check();
      void link.closed.then((closeInfo) =>
        reject(new Error(`Closed: ${JSON.stringify(closeInfo)}`)),
      );
    });
  const exchange = (bytes: Buffer, expected: Packet["cmd"]): Promise<Packet> => {
    const before = received.length;
    link.send(bytes);
    return waitFor(() => received.slice(before).find(({ cmd }) => cmd === expected));
  };
  const messages = () =>
    received
      .filter((packet) => packet.cmd === "publish")
      .map(({ topic, payload, retain }) => ({ topic, text: String(payload), retain }));

  return {
    ...link,
    received,
    exchange,
    messages,
    texts: () => messages().map(({ text }) => text),
    /**
     * Resolves with the first message that contains all `parts`, even if it has already arrived.
     */
    waitForMessage: (...parts: readonly string[]) =>
      waitFor(() => messages().find(({ text }) => parts.every((part) => text.includes(part)))),
    publish: (...message: Parameters<typeof publishBytes>) => link.send(publishBytes(...message)),
    subscribe: (filter: string) => exchange(subscribeBytes(filter), "suback"),
    ping: () => exchange(mqttPacket.generate({ cmd: "pingreq" }), "pingresp"),
  };
}

/** Connects with `name` as the client id, and subscribes if a filter is given. */
export async function joinPlaza(
  server: Ports,
  name: string,
  { filter, ...route }: ConnectOptions & { readonly filter?: string } = {},
): Promise<PlazaClient> {
  const client = await openPlaza(server, route);
  const connack = await client.exchange(connectBytes(name), "connack");
  if (connack.cmd === "connack" && connack.returnCode !== 0)
    throw new Error(`CONNACK ${connack.returnCode}`);
  if (filter !== undefined) await client.subscribe(filter);
  return client;
}
