/** Finds the source of each connection and request, and counts all connections of the server. */
import { createHmac, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { LRUCache } from "lru-cache";
import type { ServerContext } from "../base/context.ts";
import { type IpRange, isInRanges, isPublic, networkOf, plainAddress } from "../base/ip-ranges.ts";
import { limits } from "../base/limits.ts";
import { waitUntil } from "../base/wait-until.ts";
import type { Blocklist } from "./blocklist.ts";
import { closingMs } from "./connection.ts";
import { createSource, overLimit, type Source, type SourceLimits } from "./source.ts";

export interface Sources {
  /** What a client with a blocked address is told. */
  readonly blockedReason: string;
  /** Counts a connection for its source until it closes. Closes it if there is no room, and returns undefined. */
  admit(socket: Socket, options?: AdmitOptions): Source | undefined;
  /**
   * Counts the time that all listeners of an admitted connection need for its bytes.
   *
   * @param sender the default is the source that the connection counts for
   */
  measureReading(socket: Socket, sender?: Source): void;
  at(address: string): Source;
  /**
   * Who has sent a request. A connection of a trusted proxy counts for this client from now on.
   * Undefined if the operator has blocked the client.
   */
  ofRequest(request: IncomingMessage): Source | undefined;
  /** The residents. Only their memory is limited. */
  readonly residents: Source;
  /** The memory of all sources. */
  heldBytes(): number;
  /** Resolves when all connections have closed, or after the time that one has for this. */
  waitForClosing(): Promise<void>;
}

interface AdmitOptions {
  /** In requests. The default is one. */
  readonly cost?: number;
  /** The server opens this connection, to this address and for this source. */
  readonly outgoing?: { readonly address: string; readonly caller: Source };
  /** It speaks HTTP, in which a trusted proxy names its clients. */
  readonly mayBeProxy?: boolean;
}

export interface SourcesParts extends Pick<ServerContext, "clock" | "warn" | "metrics"> {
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

export function createSources(parts: SourcesParts): Sources {
  const { clock, warn, metrics, trustedProxies, blocklist, sourceLimits = limits.source } = parts;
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
      maxTableBytes: parts.maxTableBytes,
      clock,
      nowMs: clock.monotonicMs,
      onOverLimit(limit) {
        metrics.refuse(overLimit[limit]);
        warn("limits", overLimit[limit].replace("your address", network));
      },
    });
  /** Many people use a proxy, and only a request tells who they are. */
  const proxies = newSource("trusted proxies", ownSourceLimits);

  const sourceAt = (address: string): Source => {
    const network = networkOf(address);
    const known = connected.get(network) ?? idle.get(network);
    const source = known ?? newSource(network, { ...sourceLimits, connections });
    if (known === undefined) idle.set(network, source);
    return source;
  };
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

  /** Only one piece is read at a time. Its time ends with the next piece, or when all its listeners have run. */
  let piece: { readonly source: Source; readonly elapsedMs: () => number } | undefined;
  const endPiece = (): void => {
    piece?.source.countReading(Math.min(maxMsOfPiece, piece.elapsedMs()));
    piece = undefined;
  };

  return {
    blockedReason: blocklist.reason,
    residents: newSource("residents", ownSourceLimits),
    heldBytes: () => memoryOfAll.bytes,
    waitForClosing: () => waitUntil(clock, closingMs, () => clients.size === 0),
    admit(socket, { cost = 1, outgoing, mayBeProxy = false } = {}) {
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
    measureReading(socket, sender) {
      socket.prependListener("data", () => {
        endPiece();
        const source = sender ?? clients.get(socket)?.source ?? sourceAt(peerOf(socket));
        if (sender?.isCutOff()) socket.destroy();
        piece = { source, elapsedMs: startStopwatch() };
        process.nextTick(endPiece);
      });
    },
    ofRequest({ socket, headers }) {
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

/** The clock also runs while other programs have the processor, and processor time includes other threads. */
function startStopwatch(): () => number {
  const [beganMs, usage] = [performance.now(), process.cpuUsage()];
  return () => {
    const elapsedMs = performance.now() - beganMs;
    if (elapsedMs < shortPieceMs) return elapsedMs;
    const { user, system } = process.cpuUsage(usage);
    return Math.min(elapsedMs, (user + system) / 1000);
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
  try {
    const [, soft] =
      /^Max open files\s+(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8")) ?? [];
    return Number(soft ?? usualOnMacOs);
  } catch {
    return usualOnMacOs;
  }
}
