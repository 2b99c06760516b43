/**
 * The plaza inside the server: the MQTT broker aedes. It does not limit bytes, rates, topics and
 * slow readers itself, so `PacketFilter` and `ClientSession` do that
 * (docs/explanation/embedded-plaza.md).
 */
import type { EventEmitter } from "node:events";
import type { Duplex } from "node:stream";
import { Aedes } from "aedes";
import {
  type ClientCountLimits,
  maxBrokerRestartsPerMinute,
  type PlazaClientLimits,
  plazaClientLimits,
} from "../limits.ts";
import { type ClientConnection, type CloseReason, closeCode } from "./client-connection.ts";
import type { ClientLoad, UpstreamConnection } from "./client-session.ts";
import { createPlazaClients, type PlazaClients } from "./plaza-clients.ts";
import type { SharedLimits } from "./shared-limits.ts";
import { createStreamPair } from "./stream-pair.ts";

export interface EmbeddedPlaza extends Pick<PlazaClients, "admit" | "count"> {
  /**
   * A connection for a nara of this process, or for the relay. The same rules apply to it, because
   * others can make it publish. Only the number of names is not limited. Each connection counts as a
   * source of its own.
   */
  openStream(): Duplex;
  /** Publishes a message of the server. No rules apply to it. */
  publish(topic: string, payload: string): void;
  /**
   * Replaces a broken broker. All clients are disconnected and may reconnect immediately. Returns
   * false without doing anything when the broker has broken too often.
   */
  restart(reason: string): boolean;
  stop(): Promise<void>;
}

export interface EmbeddedPlazaParts {
  readonly sharedLimits: SharedLimits;
  readonly limits?: PlazaClientLimits | undefined;
  readonly clientCounts?: ClientCountLimits | undefined;
}

const messageOn = (topic: string, payload: string) =>
  ({ cmd: "publish", topic, payload, qos: 0, dup: false, retain: false }) as const;

export function startEmbeddedPlaza(parts: EmbeddedPlazaParts): EmbeddedPlaza {
  const limits = parts.limits ?? plazaClientLimits;
  const closeReasons = new WeakMap<Duplex, CloseReason>();
  const streams = new Set<Duplex>();
  /** The key is the broker's end of a client's connection. */
  const admitted = new WeakMap<
    object,
    { readonly load: ClientLoad; readonly client: ClientConnection }
  >();
  /** The payloads that clients have published above their shares. */
  const floodPayloads = new WeakSet<object>();
  /** Readers that have missed messages. Each one is logged only once. */
  const loggedReaders = new WeakSet<object>();
  let restarts: number[] = [];

  const startBroker = async (): Promise<Aedes> => {
    const aedes = await Aedes.createBroker({
      // 0 switches aedes's own queue off. Emptying that queue can overflow the stack, and one slow
      // reader would delay all others that share it.
      concurrency: 0,
      connectTimeout: limits.firstPacketTimeoutMs,
      drainTimeout: 5_000,
      maxTopicLevels: 8,
      maxClientsIdLength: 256,
      // These two hooks authorize nothing. The first marks messages above a source's share. The second
      // skips them for readers that are behind, so that those stay connected.
      authorizePublish(client, { payload }, done) {
        const isFlood = client !== null && admitted.get(client.conn)?.load.isAboveShare();
        if (isFlood && typeof payload !== "string") floodPayloads.add(payload);
        done();
      },
      authorizeForward(client, packet) {
        const isFlood = typeof packet.payload !== "string" && floodPayloads.has(packet.payload);
        if (!isFlood || !admitted.get(client.conn)?.load.isBehind()) return packet;
        if (!loggedReaders.has(client)) {
          loggedReaders.add(client);
          const text = `${client.id} reads too slowly, and misses the messages of a flood`;
          parts.sharedLimits.log({ level: "warn", service: "plaza", text });
        }
        return null;
      },
    });
    // All sessions are clean, so the store has no messages to clear. But it would create a queue for each
    // client that acknowledges one, and never delete it.
    Object.assign(Reflect.get(aedes, "persistence"), { outgoingClearMessageId: async () => {} });
    aedes.on("subscribe", (subscriptions, client) => {
      for (const { topic } of subscriptions) {
        for (const payload of admitted.get(client.conn)?.client.recentMessagesOn?.(topic) ?? [])
          client.publish(messageOn(topic, payload), () => {});
      }
    });
    const events: EventEmitter = aedes;
    events.on("error", (error: Error) => restart(error.message));
    return aedes;
  };

  const connectToBroker = (load: ClientLoad, client: ClientConnection): Duplex => {
    const [clientEnd, brokerEnd] = createStreamPair();
    admitted.set(brokerEnd, { load, client });
    streams.add(clientEnd);
    clientEnd.once("close", () => streams.delete(clientEnd));
    void broker.then((aedes) => aedes.handle(brokerEnd));
    return clientEnd;
  };

  const openBroker = (
    _clientId: string,
    load: ClientLoad,
    client: ClientConnection,
  ): UpstreamConnection => {
    const stream = connectToBroker(load, client);
    return {
      stream,
      whyClosed: () => ({
        closeReason: closeReasons.get(stream) ?? { code: closeCode.normal, reason: "" },
      }),
    };
  };

  const restart = (reason: string): boolean => {
    const now = performance.now();
    restarts = [...restarts.filter((atMs) => now - atMs < 60_000), now];
    if (restarts.length > maxBrokerRestartsPerMinute) return false;
    parts.sharedLimits.log({
      level: "error",
      service: "plaza",
      text: `the plaza broke and restarts: ${reason}`,
    });
    const old = broker;
    broker = startBroker();
    for (const stream of streams) {
      closeReasons.set(stream, { code: closeCode.restart, reason: "the plaza restarts" });
      stream.destroy();
    }
    void old.then((aedes) => aedes.close());
    return true;
  };

  let broker = startBroker();
  const clients = createPlazaClients({
    credentials: {},
    slowReader: "cut",
    sharedLimits: parts.sharedLimits,
    limits,
    clientCounts: parts.clientCounts,
    openBroker,
    countReaders: () => streams.size,
  });

  const openStream = (): Duplex => {
    const [residentEnd, stream] = createStreamPair();
    clients.admit({
      stream,
      source: parts.sharedLimits.sourceOfNextResident(),
      mayUseAnyName: true,
      close: () => stream.destroy(),
      reset: () => stream.destroy(),
    });
    return residentEnd;
  };

  return {
    admit: clients.admit,
    count: clients.count,
    openStream,
    publish: (topic, payload) =>
      void broker.then((aedes) => aedes.publish(messageOn(topic, payload), () => {})),
    restart,
    stop: async () => {
      clients.closeAll({ code: closeCode.goingAway, reason: "the plaza's server is going away" });
      for (const stream of streams) stream.destroy();
      const aedes = await broker;
      await new Promise<void>((resolve) => aedes.close(() => resolve()));
    },
  };
}
