/** An MQTT client over WebSocket or TCP that sends exactly the packets that a test gives it. */
import { once } from "node:events";
import mqttPacket, { type IConnectPacket, type IPublishPacket, type Packet } from "mqtt-packet";
import { WebSocket } from "ws";
import { type Call, rawSocket } from "./web-client.ts";

export interface Way extends Pick<Call, "headers" | "from" | "ca"> {
  /** A path of WebSockets, or "tcp". The default is `/mqtt`. */
  readonly at?: string;
}

interface Ports {
  readonly port: number;
  readonly mqttPort: number;
}

export interface Closing {
  /** Undefined over TCP. */
  readonly code?: number;
  readonly reason?: string;
}

export type PlazaClient = Awaited<ReturnType<typeof openPlaza>>;

/** A topic on which the plaza forwards any text that is not JSON. */
export const chatTopic = "nara/plaza/social";

export const connectBytes = (clientId: string, more: Partial<IConnectPacket> = {}): Buffer =>
  mqttPacket.generate({ cmd: "connect", clientId, clean: true, keepalive: 0, ...more });

export const publishBytes = (
  topic: string,
  payload: string | Uint8Array,
  more: Partial<IPublishPacket> = {},
): Buffer =>
  mqttPacket.generate({
    ...{ cmd: "publish", topic, payload: Buffer.from(payload) },
    ...{ qos: 0, retain: false, dup: false, messageId: 1, ...more },
  });

export const subscribeBytes = (topic: string): Buffer =>
  mqttPacket.generate({ cmd: "subscribe", messageId: 7, subscriptions: [{ topic, qos: 0 }] });

export function openWebSocket(
  { port }: Pick<Ports, "port">,
  { at = "/mqtt", from, ...more }: Way,
  protocol = "mqtt",
) {
  const url = `${more.ca === undefined ? "ws" : "wss"}://127.0.0.1:${port}${at}`;
  const socket = new WebSocket(url, protocol, { ...more, localAddress: from });
  socket.on("error", () => {});
  const closed = new Promise<Closing>((resolve) =>
    socket.once("close", (code, reason) => resolve({ code, reason: String(reason) })),
  );
  return { socket, closed };
}

async function openLink(server: Ports, way: Way, onBytes: (bytes: Buffer) => void) {
  if (way.at === "tcp") {
    const socket = rawSocket(server.mqttPort, way.from).on("data", onBytes);
    const closed = new Promise<Closing>((resolve) => socket.once("close", () => resolve({})));
    await once(socket, "connect");
    const send = (bytes: Buffer) => void socket.write(bytes);
    return { closed, send, cut: () => void socket.destroy() };
  }
  const { socket, closed } = openWebSocket(server, way);
  await once(socket.on("message", onBytes), "open");
  return { closed, send: (bytes: Buffer) => socket.send(bytes), cut: () => socket.terminate() };
}

/** Opens a connection, but sends no CONNECT. Waiting for a packet fails when the connection closes. */
export async function openPlaza(server: Ports, way: Way = {}, protocolVersion = 4) {
  const received: Packet[] = [];
  const parser = mqttPacket
    .parser({ protocolVersion })
    .on("packet", (packet) => received.push(packet));
  const link = await openLink(server, way, (bytes) => parser.parse(bytes));

  const waitFor = <Found>(find: () => Found | undefined): Promise<Found> =>
    new Promise((resolve, reject) => {
      const look = (): void => {
        const found = find();
        if (found === undefined) return;
        parser.off("packet", look);
        resolve(found);
      };
      parser.on("packet", look);
      look();
      void link.closed.then((why) => reject(new Error(`Closed: ${JSON.stringify(why)}`)));
    });
  const exchange = (bytes: Buffer, answer: Packet["cmd"]): Promise<Packet> => {
    const before = received.length;
    link.send(bytes);
    return waitFor(() => received.slice(before).find(({ cmd }) => cmd === answer));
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
    /** The first message that contains all parts, also if it has arrived before. */
    hear: (...parts: readonly string[]) =>
      waitFor(() => messages().find(({ text }) => parts.every((part) => text.includes(part)))),
    publish: (...message: Parameters<typeof publishBytes>) => link.send(publishBytes(...message)),
    subscribe: (filter: string) => exchange(subscribeBytes(filter), "suback"),
    ping: () => exchange(mqttPacket.generate({ cmd: "pingreq" }), "pingresp"),
  };
}

/** Connects, and subscribes if a filter is given. */
export async function joinPlaza(
  server: Ports,
  name: string,
  { filter, ...way }: Way & { readonly filter?: string } = {},
): Promise<PlazaClient> {
  const client = await openPlaza(server, way);
  const answer = await client.exchange(connectBytes(name), "connack");
  if (answer.cmd === "connack" && answer.returnCode !== 0)
    throw new Error(`CONNACK ${answer.returnCode}`);
  if (filter !== undefined) await client.subscribe(filter);
  return client;
}
