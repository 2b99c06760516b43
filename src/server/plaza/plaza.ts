/**
 * The plaza of one village at this server. Clients speak MQTT (client-session.ts), and the naras of this process
 * are called directly. With an uplink, all messages go through a broker elsewhere, or over the bus.
 *
 * A message of a client is dropped if its source publishes too much, if it would stop Go naras
 * (message-filter.ts), or if it is one of too many requests for a nara's events.
 */

import { createServer, type Server } from "node:net";
import { LRUCache } from "lru-cache";
import { leftReason } from "../../adapters/plaza/mqtt-plaza.ts";
import { keptChauTopic } from "../../adapters/server-connection.ts";
import type { PlazaAttempt, PlazaLink } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { chauTopic } from "../../nara/events/presence.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import { type Connection, closeCode, tcpConnection } from "../entry/connection.ts";
import { overLimit, type Sources } from "../entry/sources.ts";
import type { NaraSet } from "../erasure/purge.ts";
import type { Store } from "../store/store.ts";
import { createBroker } from "./broker.ts";
import { type SessionHost, startClientSession } from "./client-session.ts";
import { createKeptChaus, maxIntroductionBytes, returnToPlazaMs } from "./kept-chaus.ts";
import { sendersOf, stopsGoNaras } from "./message-filter.ts";
import type { Uplink } from "./uplink.ts";

export type VillageId = number | string;

/** Names a village in the log, the store and the bus. */
export const labelOf = (village: VillageId): string =>
  typeof village === "number" ? `village ${village}` : `website ${village}`;

export const limitsOf = (village: VillageId) =>
  typeof village === "number" ? limits.village : limits.website;

export type ServerPlaza = ReturnType<typeof createPlaza>;

export interface PlazaDeps extends ServerContext {
  readonly store: Store;
  readonly blocklist: Blocklist;
  readonly erasures: NaraSet;
}

/** What a client has said about itself. */
interface PlazaClient {
  name: string;
  /** The names and keys in its latest hey_there, chau or newspaper. */
  senders: readonly string[];
  keptChau: string;
}

const goingAwayText = "the plaza's server is going away";

export function createPlaza(deps: PlazaDeps, village: VillageId, uplink?: Uplink) {
  const { clock, log, warn, metrics, blocklist } = deps;
  const [settings, place] = [limitsOf(village), labelOf(village)];
  const isOfWebsite = typeof village === "string";
  const broker = createBroker(clock);
  const clients = new Map<Connection, PlazaClient>();
  const eventRequests = new LRUCache<string, TokenBucket>({ maxSize: limits.server.remembered });
  let isStopped = false;

  const trouble = (): string => (isStopped ? goingAwayText : (uplink?.trouble() ?? ""));
  const publish: Uplink["publish"] = (topic, payload, qos, network) =>
    uplink?.publish(topic, payload, qos, network) ?? broker.publish(topic, payload);
  const chaus = createKeptChaus({
    ...deps,
    village: place,
    publish: (one) => publish(chauTopic, one, 0),
  });

  /**
   * Nobody may speak under the name or key of an erased nara. Its chau still passes, or others would go on
   * routing postcards through it. Only keys end in the padding of base64.
   */
  const isFromErased = (topic: string, senders: readonly string[]): boolean =>
    topic !== chauTopic &&
    senders.some((sender) =>
      sender.endsWith("=") ? deps.erasures.hasKey(sender) : deps.erasures.hasName(sender),
    );

  uplink?.onFrame(({ topic, payload, retained }) => {
    if (retained || payload.length > limits.connection.packetBytes) return;
    if (topic === keptChauTopic) return void chaus.cancelByLater(fromUtf8(payload), () => true);
    const senders = sendersOf(payload);
    if (!blocklist.hasNara(...senders) && !isFromErased(topic, senders))
      broker.publish(topic, payload);
  });
  uplink?.onLost((reason) => {
    for (const member of broker.members()) member.close(closeCode.restart, reason);
  });

  const closeIfBlocked = (connection: Connection, { name, senders }: PlazaClient): void => {
    if (blocklist.hasNara(name, ...senders)) connection.close(closeCode.policy, blocklist.reason);
  };
  const stopBlocking = blocklist.onChange(() => {
    for (const [connection, client] of clients) closeIfBlocked(connection, client);
  });

  const mayRequestEvents = (topic: string): boolean => {
    if (!/^nara\/ledger\/.+\/request$/.test(topic)) return true;
    const bucket = eventRequests.get(topic) ?? new TokenBucket(settings.eventRequests, clock);
    eventRequests.set(topic, bucket, { size: 1 });
    return bucket.take(1);
  };

  const admit = (
    connection: Connection,
    recentMessagesOn: SessionHost["recentMessagesOn"] = () => [],
  ) => {
    const { source } = connection;
    if (clients.size >= settings.clients) {
      warn("plaza", `${place} is full, with ${settings.clients} clients`);
      return connection.close(closeCode.tryLater, "the plaza is full");
    }
    const leavePlace = source.takePlace(place, settings.clients);
    if (leavePlace === undefined) return connection.close(closeCode.tryLater, overLimit.places);
    const client: PlazaClient = { name: "", senders: [], keptChau: "" };
    const label = (): string => client.name || source.network;
    /** The operator may want to block this address. */
    const offender = (): string => `${client.name || "a client"} at ${source.network}`;
    clients.set(connection, client);
    connection.onClose((reason) => {
      clients.delete(connection);
      leavePlace();
      if (reason !== "" && trouble() === "") warn("plaza", `cut off ${offender()}: ${reason}`);
      else log({ level: "info", service: "plaza", text: `${label()} disconnected` });
      if (client.keptChau !== "" && source.mayRequest(limits.cost.proof))
        void chaus.publishAfter(returnToPlazaMs, client.keptChau);
    });
    startClientSession(connection, {
      join: broker.join,
      trouble,
      recentMessagesOn,
      onRefused(action, reason) {
        metrics.refuse(reason);
        warn("plaza", `refused ${action} from ${offender()}: ${reason}`);
      },
      onConnected(name) {
        client.name = name;
        log({ level: "info", service: "plaza", text: `${label()} connected` });
        closeIfBlocked(connection, client);
      },
      publish(topic, payload, qos) {
        const weight = (payload.length + 1024) * Math.max(1, broker.count() / 100);
        if (!source.mayPublish(weight))
          return { code: "quotaExceeded", reason: "its address publishes too much" };
        const senders = sendersOf(payload);
        if (blocklist.hasNara(...senders)) {
          connection.close(closeCode.policy, blocklist.reason);
          return undefined;
        }
        if (isFromErased(topic, senders)) {
          // The usual line would write the erased name into the log.
          metrics.refuse("a message of an erased nara");
          warn("plaza", `refused a message of an erased nara from ${source.network}`);
          return undefined;
        }
        if (senders.length > 1 && payload.length <= maxIntroductionBytes) client.senders = senders;
        if (stopsGoNaras(topic, payload))
          return { code: "payloadFormatInvalid", reason: "a message that stops Go naras" };
        if (!mayRequestEvents(topic))
          return { code: "quotaExceeded", reason: "too many requests for events" };
        if (publish(topic, payload, qos, source.network)) return undefined;
        return { code: "quotaExceeded", reason: "more than the plaza can carry now" };
      },
      keepChau(chau) {
        client.keptChau = chau.length > maxIntroductionBytes ? "" : chau.toString();
        const mayVerify = (): boolean => source.mayRequest(limits.cost.proof);
        // A reader has no tunnel. So only its new chau tells its earlier server that it is back.
        if (!isOfWebsite || uplink === undefined)
          void chaus.cancelByLater(client.keptChau, mayVerify);
        else if (mayVerify()) publish(keptChauTopic, utf8(client.keptChau), 0, source.network);
      },
    });
  };

  /** For a nara of this process. */
  const connect = (attempt: PlazaAttempt): PlazaLink => {
    let isOpen = true;
    const close = (reason: string): void => {
      if (!isOpen) return;
      isOpen = false;
      membership.leave();
      attempt.onClosed({ reason });
    };
    const membership = broker.join({
      deliver: ({ topic, payload }) =>
        isOpen && attempt.onFrame({ topic, payload, retained: false }),
      close: (_code, reason) => close(reason),
    });
    queueMicrotask(() => (trouble() === "" ? isOpen && attempt.onOpen() : close(trouble())));
    return {
      subscribe: async (filter) => membership.subscribe(filter),
      publish: (...message) => isOpen && publish(...message),
      close: async () => close(leftReason),
    };
  };

  const flush = async (): Promise<void> => {
    await chaus.flush();
    broker.flush();
  };

  return {
    address:
      uplink?.addresses.join(", ") || (isOfWebsite ? "this village" : "this server's own plaza"),
    connect,
    admit,
    chaus,
    /** The names that the connected clients have given. They are not proven. */
    clientNames: () => [...clients.values()].map(({ name }) => name),
    /** Why the plaza is lost; "" if it is not. */
    trouble,
    /** Delivers all that waits, also kept chaus. The server is about to stop. */
    flush,
    /** The same, and disconnects everybody. */
    async stop() {
      await flush();
      isStopped = true;
      stopBlocking();
      for (const one of [...broker.members(), ...clients.keys()])
        one.close(closeCode.goingAway, goingAwayText);
      await uplink?.stop();
    },
  };
}

/**
 * The port at which Go naras and tools reach the first village (`--plaza-tcp`).
 *
 * The server does not listen yet.
 */
export const createTcpServer = (sources: Sources, admit: (client: Connection) => void): Server =>
  createServer({ noDelay: true }, (socket) => {
    const source = sources.admit(socket);
    if (source === undefined) return;
    const connection = tcpConnection(socket, source);
    sources.measureReading(socket);
    if (source.mayStay()) admit(connection);
    else connection.close(closeCode.tryLater, overLimit.connections);
  });
