/**
 * A plaza on this relay. MQTT clients connect through client-session.ts, and
 * naras in this process connect through direct function calls. The plaza may have an uplink: a
 * connection to an external broker or to the cluster's message bus. Every message then travels
 * through the uplink before it is delivered.
 *
 * A client's message is dropped if its client IP exceeds the rate limit, if its sender is blocked
 * or erased, if it would harm naras that run the reference implementation (message-filter.ts), if
 * it impersonates a nara (identity-guard.ts), or if it exceeds the rate limit for ledger requests to
 * one nara.
 *
 * A last will is a signed chau that a client leaves with the server, to be published if the client
 * disappears.
 */

import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import { lastWillTopic, leftReason } from "../../adapters/plaza/mqtt-plaza.ts";
import type {
  ErasedNaras,
  Plaza,
  PlazaAttempt,
  PlazaFrame,
  PlazaLink,
  PlazaQos,
} from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { chauTopic } from "../../nara/events/presence.ts";
import { createGreetingRouter, type GreetingClient } from "../../nara/runtime/greeting-router.ts";
import type { Blocklist } from "../admission/blocklist.ts";
import { limitMessages } from "../admission/client-ips.ts";
import { type Connection, closeCode } from "../admission/connection.ts";
import { waitUntil } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { createBroker } from "./broker.ts";
import { type PublishResult, type SessionHost, startClientSession } from "./client-session.ts";
import {
  createPlazaIdentities,
  type PlazaIdentitiesDeps,
  pendingMessageBytes,
} from "./identities.ts";
import {
  createLastWills,
  type LastWillStorage,
  type LastWills,
  maxPresenceEventBytes,
  reconnectGraceMs,
} from "./last-wills.ts";
import { harmsGoNaras, sendersOf } from "./message-filter.ts";
import { claimNamesOfClient } from "./name-claims.ts";
import type { Uplink } from "./uplink.ts";

/** A plaza that accepts MQTT clients. Naras in this process use it as their `Plaza` port. */
export interface RelayPlaza extends Plaza {
  /** Serves an MQTT client, or closes its connection if a limit is reached. */
  admit(connection: Connection, tcp?: TcpEntrance): void;
  readonly lastWills: LastWills;
  /** Returns the unauthenticated name of each client, or undefined for a client without one. */
  clientNames(): readonly (string | undefined)[];
  /**
   * Returns whether a nara's latest signed message came from another client of the external broker,
   * or undefined if none has been heard.
   */
  isOnBroker(name: string): boolean | undefined;
  /** Returns why the plaza is unavailable, or undefined if it is available. */
  outageReason(): string | undefined;
  forget(erased: ErasedNaras): void;
  /** Delivers all queued messages and pending last wills. Call it before a shutdown. */
  flush(): Promise<void>;
  /** Flushes the plaza, and then disconnects all clients and the uplink. */
  stop(): Promise<void>;
}

/** Given for the clients of the MQTT port, through which Go naras join. */
interface TcpEntrance {
  /** Returns the messages to replay to a client that subscribes to exactly this topic. */
  recentMessagesOn(topic: string): readonly string[];
}

export interface PlazaDeps extends PlazaIdentitiesDeps {
  readonly blocklist: Blocklist;
}

export interface PlazaSettings {
  /** The name of the plaza in the log. It must be unique in this process. */
  readonly label: string;
  readonly limits: Pick<typeof limits.plaza, "clients" | "eventRequests">;
  /** Visitors also have a tunnel to the relay, whereas guests use only the plaza. */
  readonly audience: "visitors" | "guests";
  /** Go naras do not verify who is speaking, so the plaza does that for them. */
  readonly mayHaveGoNaras: boolean;
  /** Whether its residents are its naras' bootstrap peers (greeting-router.ts). */
  readonly routesGreetings?: boolean;
  readonly uplink: Uplink | undefined;
  readonly willStorage?: LastWillStorage;
  /** Returns whether to drop a message without logging its senders, which are names and keys. */
  isFromErased?(topic: string, senders: readonly string[]): boolean;
}

/** What an MQTT client has claimed about itself. Nothing here is verified. */
interface PlazaClient {
  /** The client id. Undefined if it is not a valid nara name. */
  name: string | undefined;
  /** The names and public keys in the client's latest hey_there, chau or newspaper. */
  senders: readonly string[];
  /** The chau to publish if the client disappears, as JSON. */
  lastWill: string | undefined;
  /** Whether it is a guest that ends with its page, so that a reload would count its reader twice. */
  isTransient?: boolean;
}

const goingAwayText = "the server is shutting down";
/** How long a shutdown waits for the messages that are being checked, such as chaus. */
const drainMs = 200;
const maxClaimWaitMs = 1000;

export function createPlaza(deps: PlazaDeps, settings: PlazaSettings): RelayPlaza {
  const { clock, log, warn, metrics, blocklist } = deps;
  const { uplink, audience, isFromErased = () => false } = settings;
  const { clients: maxClients, eventRequests } = settings.limits;
  const broker = createBroker(clock);
  const boundary = deps.boundaryAt("plaza");
  const clients = new Map<Connection, PlazaClient>();
  const ledgerRequestBuckets = new LRUCache<string, TokenBucket>({
    maxSize: limits.server.cacheEntries,
  });
  const identities = settings.mayHaveGoNaras ? createPlazaIdentities(deps, uplink) : undefined;
  const addGreeter = settings.routesGreetings ? createGreetingRouter() : undefined;
  let uncheckedMessages = 0;
  let isStopped = false;

  const outageReason = (): string | undefined =>
    isStopped ? goingAwayText : uplink?.outageReason();
  const publish: Uplink["publish"] = (topic, payload, qos, network) => {
    const isSent = uplink?.publish(topic, payload, qos, network) ?? broker.publish(topic, payload);
    if (isSent) identities?.recordSent(topic, payload);
    return isSent;
  };
  const lastWills = createLastWills({
    ...deps,
    clock: {
      ...clock,
      after: (delayMs, task) => clock.after(delayMs, () => boundary.contain(task)),
    },
    storage: settings.willStorage,
    mayPublish: identities?.mayPublishLastWill,
    publish: (chau) => publish(chauTopic, chau, 0),
  });

  const receiveFromUplink = async ({ topic, payload, retained }: PlazaFrame): Promise<void> => {
    if (retained || payload.length > limits.connection.packetBytes) return;
    if (topic === lastWillTopic) return lastWills.cancelIfSuperseded(fromUtf8(payload), () => true);
    const senders = sendersOf(payload);
    if (blocklist.hasNara(...senders) || isFromErased(topic, senders)) return;
    broker.publish(topic, payload);
    await identities?.observeUplink(topic, payload);
  };
  // All clients share the uplink, so an exception costs only the message, and not the link.
  const uplinkBoundary = deps.boundaryAt("uplink");
  uplink?.onFrame((frame) => uplinkBoundary.contain(() => receiveFromUplink(frame)));
  uplink?.onOutage((reason) => {
    for (const member of broker.members()) member.close(closeCode.restart, reason);
  });

  const closeIfBlocked = (connection: Connection, { name, senders }: PlazaClient): void => {
    const claimed = name === undefined ? senders : [name, ...senders];
    if (blocklist.hasNara(...claimed)) connection.close(closeCode.policy, blocklist.reason);
  };
  const stopBlocking = blocklist.onChange(() => {
    for (const [connection, client] of clients) closeIfBlocked(connection, client);
  });

  const isWithinLedgerRequestLimit = (topic: string): boolean => {
    if (!/^nara\/ledger\/.+\/request$/.test(topic)) return true;
    const bucket = ledgerRequestBuckets.get(topic) ?? new TokenBucket(eventRequests, clock);
    ledgerRequestBuckets.set(topic, bucket, { size: 1 });
    return bucket.take(1);
  };

  /** Returns the last steps of publishing for one client, which may have to wait for the store. */
  const publisherFor = (connection: Connection, tcp?: TcpEntrance): SessionHost["publish"] => {
    const { clientIp } = connection;
    const claimName = claimNamesOfClient(deps, clientIp);
    const filter = identities?.filterFor(connection, tcp ? "tcp" : "web-socket");
    const serialQueue = pLimit(1);
    const send = (topic: string, payload: Uint8Array, qos: PlazaQos): PublishResult => {
      if (!isWithinLedgerRequestLimit(topic))
        return { code: "quotaExceeded", reason: "rate limit for ledger requests exceeded" };
      return publish(topic, payload, qos, clientIp.network)
        ? undefined
        : { code: "quotaExceeded", reason: "the plaza's queue is full" };
    };
    return (topic, view, qos) => {
      if (filter === undefined) {
        connection.contain(() => claimName(topic, view));
        return send(topic, view, qos);
      }
      // Copy the payload, because it may be a view that pins a much larger buffer.
      const payload = Buffer.from(view);
      const hold = clientIp.hold();
      if (!hold(payload.length + pendingMessageBytes) || !clientIp.hasSpareMemory()) {
        hold(0);
        return { code: "quotaExceeded", reason: limitMessages.memory };
      }
      uncheckedMessages += 1;
      return serialQueue(async () => {
        // Claim first, so that a new name is bound to this connection. A slow write may finish later.
        const claimed = Promise.resolve(connection.contain(() => claimName(topic, payload)));
        await waitAtMost(clock, maxClaimWaitMs, claimed);
        const filtered = await filter(topic, payload);
        return filtered.ok ? send(topic, filtered.value, qos) : filtered.error;
      }).finally(() => {
        uncheckedMessages -= 1;
        hold(0);
      });
    };
  };

  const admit = (connection: Connection, tcp?: TcpEntrance) => {
    const { clientIp } = connection;
    if (clients.size >= maxClients) {
      warn("plaza", `${settings.label} has reached its limit of ${maxClients} clients`);
      return connection.close(closeCode.tryLater, "the plaza is full");
    }
    const releaseSlot = clientIp.acquireSlot(settings.label, maxClients);
    if (releaseSlot === undefined) return connection.close(closeCode.tryLater, limitMessages.slots);
    const client: PlazaClient = { name: undefined, senders: [], lastWill: undefined };
    const label = (): string => client.name ?? clientIp.network;
    /**
     * Describes the client in warnings. It includes the client IP, which the operator may want to
     * block.
     */
    const offender = (): string => `${client.name ?? "a client"} at ${clientIp.network}`;
    const publishForClient = publisherFor(connection, tcp);
    let greeter: GreetingClient | undefined;
    clients.set(connection, client);
    connection.onClose(async (reason) => {
      clients.delete(connection);
      greeter?.leave();
      releaseSlot();
      if (reason !== undefined && outageReason() === undefined)
        warn("plaza", `disconnected ${offender()}: ${reason}`);
      else log({ level: "info", service: "plaza", text: `${label()} disconnected` });
      if (client.lastWill === undefined || !clientIp.mayRequest(limits.cost.proof)) return;
      if (client.isTransient && !isStopped) await lastWills.publishNow(client.lastWill);
      else await lastWills.publishAfter(reconnectGraceMs, client.lastWill);
    });
    startClientSession(connection, {
      join: ({ deliver, close }) =>
        broker.join({
          deliver: (message) => greeter?.wants(message) !== false && deliver(message),
          close,
        }),
      outageReason,
      onSubscribed: (topic) => [
        ...(tcp?.recentMessagesOn(topic) ?? []).map((text) => ({ topic, payload: utf8(text) })),
        ...(greeter?.subscribed(topic) ?? []).filter(
          (it) => !isFromErased(it.topic, sendersOf(it.payload)),
        ),
      ],
      onRejected(action, reason) {
        metrics.countRejection(reason);
        warn("plaza", `rejected ${action} from ${offender()}: ${reason}`);
      },
      onConnected(name) {
        client.name = name;
        if (name !== undefined) greeter = addGreeter?.(name);
        log({ level: "info", service: "plaza", text: `${label()} connected` });
        closeIfBlocked(connection, client);
      },
      publish(topic, payload, qos) {
        // The rate limit charges a fixed overhead per message, and scales with the fan-out.
        const weight = (payload.length + 1024) * Math.max(1, broker.count() / 100);
        if (!clientIp.mayPublish(weight))
          return {
            code: "quotaExceeded",
            reason: "publish rate limit exceeded for this client IP",
          };
        const senders = sendersOf(payload);
        if (blocklist.hasNara(...senders)) {
          connection.close(closeCode.policy, blocklist.reason);
          return undefined;
        }
        if (isFromErased(topic, senders)) {
          // Do not return an error here, because the standard warning would write the erased name
          // to the log.
          metrics.countRejection("message from an erased nara");
          warn("plaza", `rejected a message from an erased nara at ${clientIp.network}`);
          return undefined;
        }
        if (senders.length > 1 && payload.length <= maxPresenceEventBytes) client.senders = senders;
        if (harmsGoNaras(topic, payload))
          return { code: "payloadFormatInvalid", reason: "message is unsafe for Go naras" };
        const record = (result: PublishResult): PublishResult => {
          if (result === undefined && connection.isOpen()) greeter?.published({ topic, payload });
          return result;
        };
        const result = publishForClient(topic, payload, qos);
        return result instanceof Promise ? result.then(record) : record(result);
      },
      setLastWill(chau, isImmediate) {
        client.isTransient = isImmediate && audience === "guests";
        // An empty or oversized message withdraws the last will.
        const text = chau.length > maxPresenceEventBytes ? "" : chau.toString();
        client.lastWill = text || undefined;
        const mayVerify = (): boolean => clientIp.mayRequest(limits.cost.proof);
        // A new last will cancels the pending one from the nara's previous connection. For the
        // guests of a website village, nothing else shows that they have reconnected. Their pending
        // last will may be on another server of the cluster, so the new one is broadcast.
        if (audience === "visitors" || uplink === undefined)
          connection.contain(() => lastWills.cancelIfSuperseded(text, mayVerify));
        else if (mayVerify()) publish(lastWillTopic, utf8(text), 0, clientIp.network);
      },
    });
  };

  /** Connects a nara that runs in this process, without MQTT or a socket. */
  const connect = (attempt: PlazaAttempt): PlazaLink => {
    let isOpen = true;
    const close = (reason: string): void => {
      if (!isOpen) return;
      isOpen = false;
      membership.leave();
      attempt.onClosed({ error: { code: "closed", detail: reason } });
    };
    const membership = broker.join({
      deliver: ({ topic, payload }) =>
        isOpen && boundary.contain(() => attempt.onFrame({ topic, payload, retained: false })),
      close: (_code, reason) => close(reason),
    });
    queueMicrotask(() => {
      const reason = outageReason();
      if (reason !== undefined) close(reason);
      else if (isOpen) attempt.onOpen();
    });
    return {
      subscribe: async (filter) => membership.subscribe(filter),
      publish(topic, payload, qos) {
        boundary.contain(() => identities?.observeResident(topic, payload));
        return isOpen && publish(topic, payload, qos);
      },
      close: async () => close(leftReason),
    };
  };

  const flush = async (): Promise<void> => {
    await waitUntil(clock, drainMs, () => uncheckedMessages === 0);
    await lastWills.flush();
    broker.flush();
  };

  return {
    address:
      uplink?.addresses.join(", ") ||
      (audience === "guests" ? "this village" : "this server's own plaza"),
    connect,
    admit,
    lastWills,
    clientNames: () => [...clients.values()].map(({ name }) => name),
    isOnBroker: (name) => identities?.isOnBroker(name),
    outageReason,
    forget: (erased) => identities?.forget(erased),
    flush,
    async stop() {
      await flush();
      isStopped = true;
      stopBlocking();
      for (const peer of [...broker.members(), ...clients.keys()])
        peer.close(closeCode.goingAway, goingAwayText);
      await uplink?.stop();
    },
  };
}
