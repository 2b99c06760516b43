/**
 * Rate limiting and resource accounting per client IP, which is an IPv4 address or an IPv6 /56.
 *
 * Each client IP has one `ClientIp` record, shared by all ports and plazas, with the limits in
 * `limits.clientIp`. Its methods only report whether a limit allows an action, and log and count
 * violations. The caller rejects the action with one of `limitMessages`.
 */

import { createHmac, randomBytes } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { LRUCache } from "lru-cache";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { type RelayContext, waitUntil } from "../base/context.ts";
import { cacheCapacity, limits } from "../base/limits.ts";
import type { QuotaHolder } from "../base/name-registry.ts";
import {
  type IpRange,
  isInRanges,
  isPublic,
  networkOf,
  normaliseIp,
} from "../base/network-address.ts";
import { readTextFile } from "../base/text-file.ts";
import type { Blocklist } from "./blocklist.ts";
import { type CpuMeter, createCpuMeter, createStopwatch } from "./cpu-meter.ts";
import { createScheduler, type Scheduler } from "./scheduler.ts";

export type ClientIpLimits = typeof limits.clientIp;

export interface ClientIp extends Scheduler, QuotaHolder {
  /** The IPv4 address or IPv6 /56, for logging. */
  readonly network: string;
  /**
   * A pseudonym (an HMAC of `network`) that lets naras distinguish client IPs without learning
   * them.
   */
  readonly code: string;
  readonly sockets: Set<Socket>;
  /** Returns whether the number of open connections is within the limit. */
  isWithinConnectionLimit(): boolean;
  /**
   * Charges the request rate limit.
   * @param cost the weight in requests (`limits.cost`)
   */
  mayRequest(cost?: number): boolean;
  mayPublish(bytes: number): boolean;
  /**
   * Charges CPU time spent on parsing incoming data. That work cannot be postponed, so above the
   * limit, all connections are closed and the IP is banned.
   */
  chargeCpuTime(ms: number): void;
  /** Returns whether the IP is banned. A ban lasts until the CPU budget has refilled. */
  isBanned(): boolean;
  /**
   * Creates a counter that charges the buffered bytes of one connection or request to the memory
   * limit.
   */
  hold(): MemoryHold;
  /**
   * Returns whether less than half of the memory limit is used. Above that, new requests are
   * rejected and plaza messages are dropped.
   */
  hasSpareMemory(): boolean;
  /**
   * Acquires one slot of the pool `kind`, which has `total` slots for all client IPs together.
   *
   * @returns a function that releases the slot and must be called once, or undefined if this IP
   *   already holds its share
   */
  acquireSlot(kind: string, total: number): Cancel | undefined;
}

/**
 * Sets the number of bytes that are currently buffered. Call it with 0 to release them. Returns
 * false if an increase exceeds a memory limit, in which case the caller must abort.
 */
export type MemoryHold = (bytes: number) => boolean;

/** The time that a peer gets to read the last bytes and close, before its socket is destroyed. */
export const closeTimeoutMs = 500;

/**
 * The message for each exceeded limit. Clients receive it, and it is also a label value in the
 * metrics.
 */
export const limitMessages = {
  connections: "too many connections from your address",
  requests: "too many requests from your address",
  publishing: "too many messages from your address",
  memory: "buffer limit exceeded for your address",
  cpu: "data rate limit exceeded for your address",
  handlers: "CPU time limit exceeded for your address",
  slots: "too many naras from your address",
  quota: "daily storage quota exceeded for your address",
} as const;

export interface ClientIpDeps extends Pick<ClientIp, "network" | "code"> {
  readonly limits: ClientIpLimits;
  /** The buffered bytes of all client IPs together. */
  readonly totalMemory: { bytes: number };
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "after">;
  readonly meter: CpuMeter;
  onLimitExceeded(limit: keyof typeof limitMessages): void;
}

export function createClientIp(deps: ClientIpDeps): ClientIp {
  const { limits: own, totalMemory, clock } = deps;
  const requests = new TokenBucket(own.requests, clock);
  const published = new TokenBucket(own.publishedBytes, clock);
  const cpu = new TokenBucket(own.cpuMs, clock);
  const sockets = new Set<Socket>();
  const slots = new Map<string, number>();
  const scheduler = createScheduler({
    ...deps,
    onThrottled: () => deps.onLimitExceeded("handlers"),
  });
  let memoryBytes = 0;
  let bannedUntilMs = 0;

  const within = (limit: keyof typeof limitMessages, isWithin: boolean): boolean => {
    if (!isWithin) deps.onLimitExceeded(limit);
    return isWithin;
  };
  const isWithinMemory = (): boolean => {
    const { server } = limits;
    const isScarce = totalMemory.bytes > server.memoryBytes;
    const allowedBytes = isScarce ? server.minMemoryBytes : own.memoryBytes;
    return memoryBytes <= allowedBytes && totalMemory.bytes <= server.maxMemoryBytes;
  };
  const addSlots = (kind: string, count: number): void => {
    slots.set(kind, (slots.get(kind) ?? 0) + count);
    if (slots.get(kind) === 0) slots.delete(kind);
  };

  return {
    ...scheduler,
    network: deps.network,
    code: deps.code,
    sockets,
    onQuotaExceeded: () => deps.onLimitExceeded("quota"),
    isWithinConnectionLimit: () => within("connections", sockets.size <= own.connections),
    mayRequest: (cost = 1) => within("requests", requests.take(cost)),
    mayPublish: (bytes) => within("publishing", published.take(bytes)),
    chargeCpuTime(ms) {
      if (within("cpu", cpu.take(ms))) return;
      bannedUntilMs = clock.monotonicMs() + (1000 * own.cpuMs.burst) / own.cpuMs.perSecond;
      for (const socket of sockets) socket.destroy();
    },
    isBanned: () => clock.monotonicMs() < bannedUntilMs,
    hold() {
      let held = 0;
      return (bytes) => {
        const more = bytes - held;
        held = bytes;
        memoryBytes += more;
        totalMemory.bytes += more;
        return more <= 0 || within("memory", isWithinMemory());
      };
    },
    hasSpareMemory: () => within("memory", memoryBytes < own.memoryBytes / 2),
    acquireSlot(kind, total) {
      const share = Math.max(own.minSlots, total * own.share);
      if (!within("slots", (slots.get(kind) ?? 0) < share)) return undefined;
      addSlots(kind, 1);
      return () => addSlots(kind, -1);
    },
  };
}

/** Admits connections, and finds the record to which their work is charged. */
export interface ClientIps {
  /** The message for clients whose address is blocked. */
  readonly blockedReason: string;
  /** The record to which the work of the server's residents is charged. */
  readonly residents: ClientIp;
  /** Returns the buffered bytes of all client IPs together. */
  heldBytes(): number;
  /** Waits up to `closeTimeoutMs` for all connections to close, and then destroys the rest. */
  closeAll(): Promise<void>;
  /**
   * Charges a connection to its client IP until it closes. If a limit is exceeded or the address
   * is blocked, it destroys the socket and returns undefined.
   */
  admit(socket: Socket, options?: AdmitOptions): ClientIp | undefined;
  /** Returns the record of an IP address. Closed sockets have no address, and share one record. */
  forAddress(address: string | undefined): ClientIp;
  /**
   * Returns the record for a client of another server of the cluster, identified only by its
   * pseudonym.
   */
  forCode(code: string): ClientIp;
  /**
   * Charges the CPU time that a socket's `data` listeners use.
   * @param sender the client IP to charge. The default is the one under which the socket was
   *   admitted
   */
  meterCpuTime(socket: Socket, sender?: ClientIp): void;
  /**
   * Returns the client IP of an HTTP request, or undefined if it is blocked. If the request came
   * through a trusted proxy, the connection is reassigned to that client IP.
   */
  forRequest(request: IncomingMessage): ClientIp | undefined;
}

interface AdmitOptions {
  /** The connection's weight in the request rate limit. The default is 1. */
  readonly cost?: number;
  /**
   * Set for an outgoing connection, which is charged to the client IP on whose behalf it is opened.
   */
  readonly outgoing?: { readonly address: string; readonly caller: ClientIp };
  /** The connection uses HTTP, so it may come from a trusted proxy that sets `X-Forwarded-For`. */
  readonly mayBeProxy?: boolean;
}

export interface ClientIpsDeps extends Pick<RelayContext, "clock" | "warn" | "metrics"> {
  /** The networks whose `X-Forwarded-For` header is trusted. */
  readonly trustedProxies: readonly IpRange[];
  readonly blocklist: Blocklist;
}

/**
 * The maximum CPU time that is charged for one chunk of incoming data. A longer measurement has
 * another cause, such as a GC pause.
 */
const maxChunkMs = 100;

const unlimited = { perSecond: Number.MAX_VALUE, burst: Number.MAX_VALUE };
/**
 * The limits of the server's own residents and of trusted proxies. Only their memory is limited.
 */
const trustedLimits: ClientIpLimits = {
  ...limits.clientIp,
  connections: Number.POSITIVE_INFINITY,
  memoryBytes: limits.server.memoryBytes / 2,
  requests: unlimited,
  publishedBytes: unlimited,
  cpuMs: unlimited,
  handlerMs: unlimited,
  share: 1,
};

export function createClientIps(deps: ClientIpsDeps): ClientIps {
  const { clock, warn, metrics, trustedProxies, blocklist } = deps;
  const maxConnections = Math.min(limits.server.connections, readOpenFilesLimit() / 2);
  const connections = Math.min(limits.clientIp.connections, maxConnections / 4);
  const startStopwatch = createStopwatch();
  const meter = createCpuMeter(startStopwatch);
  const secret = randomBytes(16);
  const totalMemory = { bytes: 0 };
  const connected = new Map<string, ClientIp>();
  const idle = new LRUCache<string, ClientIp>(cacheCapacity);
  const clients = new Map<Socket, { readonly clientIp: ClientIp; readonly address: string }>();

  const newClientIp = (network: string, ownLimits: ClientIpLimits): ClientIp =>
    createClientIp({
      network,
      code: createHmac("sha256", secret).update(network).digest("base64url"),
      limits: ownLimits,
      totalMemory,
      clock,
      meter,
      onLimitExceeded(limit) {
        metrics.countRejection(limitMessages[limit]);
        warn("limits", limitMessages[limit].replace("your address", network));
      },
    });
  /**
   * Connections from trusted proxies are charged here until a request identifies the actual client.
   */
  const proxies = newClientIp("trusted proxies", trustedLimits);

  const getOrCreate = (network: string): ClientIp => {
    const known = connected.get(network) ?? idle.get(network);
    const clientIp = known ?? newClientIp(network, { ...limits.clientIp, connections });
    if (known === undefined) idle.set(network, clientIp);
    return clientIp;
  };
  const forAddress = (address: string | undefined): ClientIp =>
    getOrCreate(address === undefined ? "closed connections" : networkOf(address));
  const release = (socket: Socket): void => {
    const clientIp = clients.get(socket)?.clientIp;
    clients.delete(socket);
    if (clientIp?.sockets.delete(socket) !== true || clientIp.sockets.size > 0) return;
    connected.delete(clientIp.network);
    idle.set(clientIp.network, clientIp);
  };
  const assign = (socket: Socket, clientIp: ClientIp, address: string): ClientIp => {
    if (socket.destroyed) return clientIp;
    if (!clients.has(socket)) socket.on("error", ignore).on("close", () => release(socket));
    release(socket);
    clients.set(socket, { clientIp, address });
    connected.set(clientIp.network, clientIp);
    clientIp.sockets.add(socket);
    return clientIp;
  };
  const checkBlocked = (address: string): boolean => {
    const isBlocked = blocklist.hasAddress(address);
    if (isBlocked) warn("limits", `rejected ${networkOf(address)}: it is on the blocklist`);
    return isBlocked;
  };
  blocklist.onChange(() => {
    for (const [socket, { address }] of clients) if (checkBlocked(address)) socket.destroy();
  });

  /**
   * The chunk of incoming data whose CPU time is being measured. The measurement ends when all
   * `data` listeners have run, or when the next chunk arrives.
   */
  let chunk: { readonly clientIp: ClientIp; readonly elapsedMs: () => number } | undefined;
  const endChunk = (): void => {
    chunk?.clientIp.chargeCpuTime(Math.min(maxChunkMs, chunk.elapsedMs()));
    chunk = undefined;
  };

  return {
    blockedReason: blocklist.reason,
    residents: newClientIp("residents", trustedLimits),
    heldBytes: (): number => totalMemory.bytes,
    async closeAll(): Promise<void> {
      await waitUntil(clock, closeTimeoutMs, () => clients.size === 0);
      for (const socket of clients.keys()) socket.destroy();
    },
    admit(
      socket: Socket,
      { cost = 1, outgoing, mayBeProxy = false }: AdmitOptions = {},
    ): ClientIp | undefined {
      const address = outgoing?.address ?? peerOf(socket);
      if (address === undefined) return void socket.on("error", ignore).destroy();
      const isProxy = mayBeProxy && isInRanges(address, trustedProxies);
      const clientIp = assign(
        socket,
        isProxy ? proxies : (outgoing?.caller ?? forAddress(address)),
        address,
      );
      const isFull = clients.size > maxConnections;
      if (isFull) {
        metrics.countRejection("too many connections");
        warn("limits", `connection limit reached (${maxConnections}), rejecting new connections`);
      }
      const withSpares = connections + limits.clientIp.spareConnections;
      const isCrowded = clientIp.sockets.size > withSpares && !clientIp.isWithinConnectionLimit();
      const isAllowed = !checkBlocked(address) && !isFull && !isCrowded;
      if (isAllowed && !clientIp.isBanned() && clientIp.mayRequest(cost)) return clientIp;
      release(socket.destroy());
      return undefined;
    },
    forAddress,
    forCode: (code: string): ClientIp => getOrCreate(`the client ${code} of another server`),
    meterCpuTime(socket: Socket, sender?: ClientIp) {
      socket.prependListener("data", () => {
        endChunk();
        const clientIp = sender ?? clients.get(socket)?.clientIp ?? forAddress(peerOf(socket));
        if (sender?.isBanned()) socket.destroy();
        chunk = { clientIp, elapsedMs: startStopwatch() };
        process.nextTick(endChunk);
      });
    },
    forRequest({ socket, headers }: IncomingMessage): ClientIp | undefined {
      const peer = peerOf(socket);
      const forwardedFor = headers["x-forwarded-for"];
      if (peer === undefined || !isInRanges(peer, trustedProxies)) {
        const isProbe = headers["user-agent"] === doctorUserAgent;
        if (forwardedFor !== undefined && !isProbe && peer !== undefined && !isPublic(peer))
          warn("web", suggestProxy(peer));
        return clients.get(socket)?.clientIp ?? forAddress(peer);
      }
      const address = findForwardedClient(peer, String(forwardedFor ?? ""), trustedProxies);
      return checkBlocked(address) ? undefined : assign(socket, forAddress(address), address);
    },
  };
}

/** A socket error only ends that connection, and the `close` event reports it. */
const ignore = (): void => {};

/**
 * Returns the remote address without IPv4 mapping or zone, or undefined if the socket is already
 * closed.
 */
export const peerOf = ({ remoteAddress }: Socket): string | undefined =>
  remoteAddress?.replace(/^::ffff:(?=.*\.)|%.*$/g, "");

/** `nara-tab doctor` forges `X-Forwarded-For` on purpose, and gives its own advice. */
export const doctorUserAgent = "nara-tab-doctor";

const suggestProxy = (address: string): string =>
  `Requests from ${address} carry X-Forwarded-For. If that is your proxy, start the server with \`--trust-proxy ${address}\`.`;

/**
 * Returns the rightmost address in `X-Forwarded-For` that is not a trusted proxy. Entries further
 * left can be spoofed by the client. If the header names no client, it returns the proxy's address,
 * so that such requests are limited too.
 */
export function findForwardedClient(
  proxy: string,
  forwardedFor: string,
  trusted: readonly IpRange[],
): string {
  let address = proxy;
  for (const entry of forwardedFor.split(",").reverse()) {
    const next = parseForwardedEntry(entry);
    if (next === undefined) break;
    address = next;
    if (!isInRanges(address, trusted)) break;
  }
  return address;
}

export function parseForwardedEntry(entry: string): string | undefined {
  // Some proxies append the port, or the zone of an IPv6 address.
  const bare = entry.trim().replace(/^\[(.*)\](:\d+)?$|^([\d.]+):\d+$/, "$1$3");
  return normaliseIp(bare.replace(/%.*$/, ""));
}

/** Reads the soft limit on open files from /proc. `process.report` has it too, but takes 80 ms. */
function readOpenFilesLimit(): number {
  const usualOnMacOs = 10_240;
  const text = readTextFile("/proc/self/limits");
  const soft = text.ok ? /^Max open files\s+(\d+)/m.exec(text.value)?.[1] : undefined;
  return Number(soft ?? usualOnMacOs);
}
