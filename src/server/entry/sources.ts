/**
 * Finds the source of each connection and request: an IPv4 address, or an IPv6 /56. Whatever comes from there is
 * counted in one record, on all ports and plazas together (`limits.source`). Each method of a record answers whether
 * the source may go on. Its caller then refuses with the reason, which is also logged and counted.
 */
import { createHmac, randomBytes } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { LRUCache } from "lru-cache";
import pLimit from "p-limit";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { type ServerContext, waitUntil } from "../base/context.ts";
import { readTextFile } from "../base/file-system.ts";
import { limits } from "../base/limits.ts";
import {
  type IpRange,
  isInRanges,
  isPublic,
  networkOf,
  plainAddress,
} from "../base/network-address.ts";
import { createDailyQuota, type DailyQuota } from "../store/capacity.ts";
import type { Blocklist } from "./blocklist.ts";

export type SourceLimits = typeof limits.source;

export interface Source {
  /** The address or the /56, for the log. */
  readonly network: string;
  /** Lets naras tell sources apart without learning their addresses. */
  readonly code: string;
  readonly sockets: Set<Socket>;
  readonly quota: DailyQuota;
  /** Whether it may keep the connections that it has now. */
  mayStay(): boolean;
  /** @param cost in requests (`limits.cost`) */
  mayRequest(cost?: number): boolean;
  mayPublish(bytes: number): boolean;
  /** Counts time that was spent on its bytes. If that is too much, it loses all connections and is cut off. */
  countReading(ms: number): void;
  /** Whether most of its time for reading is left, so that an overestimate cannot cut it off. */
  hasSpareReadingTime(): boolean;
  /** Whether it must stay away until its time for reading has grown again. */
  isCutOff(): boolean;
  /** Creates a counter for the bytes that one connection or call keeps in memory. */
  hold(): MemoryHold;
  /** Whether it uses less than half of its memory. Above that, it gets no new calls and misses messages. */
  hasSpareMemory(): boolean;
  /**
   * Takes one of `total` places of a kind. Undefined if the source has its share already.
   *
   * @returns gives the place back. Call it once
   */
  takePlace(kind: string, total: number): Cancel | undefined;
  /** Runs work in a later turn of the event loop. Each turn runs only a little for each source. */
  inTurn(work: () => void): void;
  /** A semaphore for API handlers, so that one client IP cannot fill the queues of the store. */
  runHandler<Result>(handler: () => Promise<Result>): Promise<Result>;
}

/** Sets the bytes that are kept now; 0 at the end. False if there is no room for more, so the caller must end. */
export type MemoryHold = (bytes: number) => boolean;

/** Time for the other end to read the last bytes and to close. */
export const closingMs = 500;

/** The reasons for people. */
export const overLimit = {
  connections: "too many connections from your address",
  requests: "too many requests from your address",
  publishing: "too many messages from your address",
  memory: "too much unfinished data for your address",
  reading: "too much data from your address",
  places: "too many naras from your address",
  quota: "too much new data from your address today",
} as const;

export interface SourceDeps extends Pick<Source, "network" | "code"> {
  readonly limits: SourceLimits;
  /** The bytes that are kept for all sources. */
  readonly memoryOfAll: { bytes: number };
  readonly maxTableBytes?: number | undefined;
  readonly clock: Pick<Clock, "nowNs">;
  readonly nowMs: () => number;
  onOverLimit(limit: keyof typeof overLimit): void;
}

export function createSource(deps: SourceDeps): Source {
  const { limits: own, memoryOfAll, nowMs } = deps;
  const requests = new TokenBucket(own.requests, { monotonicMs: nowMs });
  const published = new TokenBucket(own.publishedBytes, { monotonicMs: nowMs });
  const reading = new TokenBucket(own.readingMs, { monotonicMs: nowMs });
  const sockets = new Set<Socket>();
  const places = new Map<string, number>();
  const waiting: (() => void)[] = [];
  let handlers: Source["runHandler"] | undefined;
  let memoryBytes = 0;
  let cutOffUntilMs = 0;

  const within = (limit: keyof typeof overLimit, isWithin: boolean): boolean => {
    if (!isWithin) deps.onOverLimit(limit);
    return isWithin;
  };
  const isWithinMemory = (): boolean => {
    const { server } = limits;
    const isScarce = memoryOfAll.bytes > server.memoryBytes;
    const allowedBytes = isScarce ? server.leastMemoryBytes : own.memoryBytes;
    return memoryBytes <= allowedBytes && memoryOfAll.bytes <= server.maxMemoryBytes;
  };
  const addPlaces = (kind: string, count: number): void => {
    places.set(kind, (places.get(kind) ?? 0) + count);
    if (places.get(kind) === 0) places.delete(kind);
  };
  const runTurn = (): void => {
    const endMs = nowMs() + own.turnMs;
    let done = 0;
    while (done < Math.min(waiting.length, own.turnTasks) && nowMs() < endMs) waiting[done++]?.();
    waiting.splice(0, done);
    if (waiting.length > 0) setImmediate(runTurn);
  };

  return {
    network: deps.network,
    code: deps.code,
    sockets,
    quota: createDailyQuota(deps.clock, limits.daily, {
      maxTableBytes: deps.maxTableBytes,
      onExceeded: () => deps.onOverLimit("quota"),
    }),
    runHandler(handler) {
      handlers ??= pLimit(limits.api.concurrency);
      return handlers(handler);
    },
    mayStay: () => within("connections", sockets.size <= own.connections),
    mayRequest: (cost = 1) => within("requests", requests.take(cost)),
    mayPublish: (bytes) => within("publishing", published.take(bytes)),
    countReading(ms) {
      if (within("reading", reading.take(ms))) return;
      cutOffUntilMs = nowMs() + (1000 * own.readingMs.burst) / own.readingMs.perSecond;
      for (const socket of sockets) socket.destroy();
    },
    hasSpareReadingTime: () => reading.available() > 0.75 * own.readingMs.burst,
    isCutOff: () => nowMs() < cutOffUntilMs,
    hold() {
      let held = 0;
      return (bytes) => {
        const more = bytes - held;
        held = bytes;
        memoryBytes += more;
        memoryOfAll.bytes += more;
        return more <= 0 || within("memory", isWithinMemory());
      };
    },
    hasSpareMemory: () => within("memory", memoryBytes < own.memoryBytes / 2),
    takePlace(kind, total) {
      const share = Math.max(own.leastPlaces, total * own.share);
      if (!within("places", (places.get(kind) ?? 0) < share)) return undefined;
      addPlaces(kind, 1);
      return () => addPlaces(kind, -1);
    },
    inTurn(work) {
      if (waiting.push(work) === 1) setImmediate(runTurn);
    },
  };
}

export type Sources = ReturnType<typeof createSources>;

interface AdmitOptions {
  /** In requests. The default is one. */
  readonly cost?: number;
  /** The server opens this connection, to this address and for this source. */
  readonly outgoing?: { readonly address: string; readonly caller: Source };
  /** It speaks HTTP, in which a trusted proxy names its clients. */
  readonly mayBeProxy?: boolean;
}

export interface SourcesDeps extends Pick<ServerContext, "clock" | "warn" | "metrics"> {
  /** Networks whose `X-Forwarded-For` is believed. */
  readonly trustedProxies: readonly IpRange[];
  readonly blocklist: Blocklist;
  /** See `Store.maxTableBytes`. */
  readonly maxTableBytes?: number | undefined;
  /** Benchmarks replace `limits.source`. */
  readonly sourceLimits?: SourceLimits | undefined;
}

/** A longer time was spent on something else, such as collecting garbage. */
const maxMsOfPiece = 100;
/** No other program has run in so short a time. Asking the system for the processor time would add much to it. */
const shortPieceMs = 0.5;

const endless = { perSecond: Number.MAX_VALUE, burst: Number.MAX_VALUE };
const ownSourceLimits: SourceLimits = {
  ...limits.source,
  connections: Number.POSITIVE_INFINITY,
  memoryBytes: limits.server.memoryBytes / 2,
  requests: endless,
  publishedBytes: endless,
  readingMs: endless,
  share: 1,
};

export function createSources(deps: SourcesDeps) {
  const { clock, warn, metrics, trustedProxies, blocklist, sourceLimits = limits.source } = deps;
  const maxConnections = Math.min(limits.server.connections, readOpenFilesLimit() / 2);
  const connections = Math.min(sourceLimits.connections, maxConnections / 4);
  const secret = randomBytes(16);
  const memoryOfAll = { bytes: 0 };
  const connected = new Map<string, Source>();
  const idle = new LRUCache<string, Source>({ max: limits.server.remembered });
  const clients = new Map<Socket, { readonly source: Source; readonly address: string }>();

  const newSource = (network: string, ownLimits: SourceLimits): Source =>
    createSource({
      network,
      code: createHmac("sha256", secret).update(network).digest("base64url"),
      limits: ownLimits,
      memoryOfAll,
      maxTableBytes: deps.maxTableBytes,
      clock,
      nowMs: clock.monotonicMs,
      onOverLimit(limit) {
        metrics.refuse(overLimit[limit]);
        warn("limits", overLimit[limit].replace("your address", network));
      },
    });
  /** Many people use a proxy, and only a request tells who they are. */
  const proxies = newSource("trusted proxies", ownSourceLimits);

  const sourceOf = (network: string): Source => {
    const known = connected.get(network) ?? idle.get(network);
    const source = known ?? newSource(network, { ...sourceLimits, connections });
    if (known === undefined) idle.set(network, source);
    return source;
  };
  const sourceAt = (address: string): Source => sourceOf(networkOf(address));
  const release = (socket: Socket): void => {
    const source = clients.get(socket)?.source;
    clients.delete(socket);
    if (source?.sockets.delete(socket) !== true || source.sockets.size > 0) return;
    connected.delete(source.network);
    idle.set(source.network, source);
  };
  const assign = (socket: Socket, source: Source, address: string): Source => {
    if (socket.destroyed) return source;
    if (!clients.has(socket)) socket.on("error", ignore).on("close", () => release(socket));
    release(socket);
    clients.set(socket, { source, address });
    connected.set(source.network, source);
    source.sockets.add(socket);
    return source;
  };
  const refusesBlocked = (address: string): boolean => {
    const isBlocked = blocklist.hasAddress(address);
    if (isBlocked) warn("limits", `refused ${networkOf(address)}: it is on the blocklist`);
    return isBlocked;
  };
  blocklist.onChange(() => {
    for (const [socket, { address }] of clients) if (refusesBlocked(address)) socket.destroy();
  });

  const startStopwatch = createStopwatch();
  /** Only one piece is read at a time. Its time ends with the next piece, or when all its listeners have run. */
  let piece: { readonly source: Source; readonly elapsedMs: () => number } | undefined;
  const endPiece = (): void => {
    piece?.source.countReading(Math.min(maxMsOfPiece, piece.elapsedMs()));
    piece = undefined;
  };

  return {
    /** What a client with a blocked address is told. */
    blockedReason: blocklist.reason,
    /** The residents. Only their memory is limited. */
    residents: newSource("residents", ownSourceLimits),
    /** The memory of all sources. */
    heldBytes: (): number => memoryOfAll.bytes,
    /** Resolves when all connections have closed, or after the time that one has for this. */
    waitForClosing: (): Promise<void> => waitUntil(clock, closingMs, () => clients.size === 0),
    /** Counts a connection for its source until it closes. Closes it if there is no room, and returns undefined. */
    admit(
      socket: Socket,
      { cost = 1, outgoing, mayBeProxy = false }: AdmitOptions = {},
    ): Source | undefined {
      const address = outgoing?.address ?? peerOf(socket);
      const isProxy = mayBeProxy && isInRanges(address, trustedProxies);
      const source = assign(
        socket,
        isProxy ? proxies : (outgoing?.caller ?? sourceAt(address)),
        address,
      );
      const isFull = clients.size > maxConnections;
      if (isFull) {
        metrics.refuse("too many connections");
        warn("limits", `the server has ${maxConnections} connections, and refuses further ones`);
      }
      const withSpares = connections + sourceLimits.spareConnections;
      const isCrowded = source.sockets.size > withSpares && !source.mayStay();
      const isWelcome = address !== "" && !refusesBlocked(address) && !isFull && !isCrowded;
      if (isWelcome && !source.isCutOff() && source.mayRequest(cost)) return source;
      release(socket.destroy());
      return undefined;
    },
    at: sourceAt,
    /** A client IP of another server of the cluster, which tells only its `code`. */
    ofCode: (code: string): Source => sourceOf(`the client ${code} of another server`),
    /**
     * Counts the time that all listeners of an admitted connection need for its bytes.
     *
     * @param sender the default is the source that the connection counts for
     */
    measureReading(socket: Socket, sender?: Source) {
      socket.prependListener("data", () => {
        endPiece();
        const source = sender ?? clients.get(socket)?.source ?? sourceAt(peerOf(socket));
        if (sender?.isCutOff()) socket.destroy();
        const start = source.hasSpareReadingTime() ? startWallClock : startStopwatch;
        piece = { source, elapsedMs: start() };
        process.nextTick(endPiece);
      });
    },
    /**
     * Who has sent a request. A connection of a trusted proxy counts for this client from now on.
     * Undefined if the operator has blocked the client.
     */
    ofRequest({ socket, headers }: IncomingMessage): Source | undefined {
      const peer = peerOf(socket);
      const forwardedFor = headers["x-forwarded-for"];
      if (!isInRanges(peer, trustedProxies)) {
        if (forwardedFor !== undefined && !isPublic(peer)) warn("web", suggestProxy(peer));
        return clients.get(socket)?.source ?? sourceAt(peer);
      }
      const address = clientBehind(peer, String(forwardedFor ?? ""), trustedProxies);
      return refusesBlocked(address) ? undefined : assign(socket, sourceAt(address), address);
    },
  };
}

/** The error of a connection ends only that connection. Its owner learns it from `close`. */
const ignore = (): void => {};

/** An upper bound of the processor time, which needs no system call. */
function startWallClock(): () => number {
  const beganMs = performance.now();
  return () => performance.now() - beganMs;
}

/** The clock also runs while other programs have the processor, and processor time includes other threads. */
function createStopwatch() {
  let sample = { atMs: performance.now(), usage: process.cpuUsage() };
  return () => {
    const beganMs = performance.now();
    // Short pieces share a sample, because the system call would take a large part of a small request.
    if (beganMs - sample.atMs > shortPieceMs) sample = { atMs: beganMs, usage: process.cpuUsage() };
    const { usage } = sample;
    return (): number => {
      const elapsedMs = performance.now() - beganMs;
      if (elapsedMs < shortPieceMs) return elapsedMs;
      const { user, system } = process.cpuUsage(usage);
      return Math.min(elapsedMs, (user + system) / 1000);
    };
  };
}

/** "" if the connection is closed already. */
const peerOf = ({ remoteAddress = "" }: Socket): string =>
  remoteAddress.replace(/^::ffff:(?=.*\.)|%.*$/g, "");

const suggestProxy = (address: string): string =>
  `Requests from ${address} carry X-Forwarded-For. If that is your proxy, start the server with --trust-proxy ${address}.`;

/**
 * The right-most address in `X-Forwarded-For` that is no trusted proxy. The client itself can write anything
 * further left. If the proxy names no client, the proxy counts as one, so that these requests have limits too.
 */
function clientBehind(proxy: string, forwardedFor: string, trusted: readonly IpRange[]): string {
  let address = proxy;
  for (const entry of forwardedFor.split(",").reverse()) {
    // Some proxies add the port, or the interface of an IPv6 address.
    const bare = entry.trim().replace(/^\[(.*)\](:\d+)?$|^([\d.]+):\d+$/, "$1$3");
    const next = plainAddress(bare.replace(/%.*$/, ""));
    if (next === undefined) break;
    address = next;
    if (!isInRanges(address, trusted)) break;
  }
  return address;
}

/** Node's diagnostic report contains this number, too, but takes 80 ms. */
function readOpenFilesLimit(): number {
  const usualOnMacOs = 10_240;
  const text = readTextFile("/proc/self/limits");
  const soft = text.ok ? /^Max open files\s+(\d+)/m.exec(text.value)?.[1] : undefined;
  return Number(soft ?? usualOnMacOs);
}
