/**
 * Limits how many connections others may have open at this server. A process can only have a
 * limited number of files open, sockets included, and the server needs some itself.
 */
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import type { Server, Socket } from "node:net";
import type { Log } from "../../nara/base/ports.ts";
import type { ClientCountLimits } from "../limits.ts";
import { createSourceBudgets } from "../relay/budgets.ts";
import { type ClientCounter, createClientCounter } from "./client-counter.ts";
import type { NetworkSource, SourceOf } from "./sources.ts";
import type { Rate } from "./token-bucket.ts";

export interface ConnectionLimits extends ClientCountLimits {
  /** New connections from one address. Further ones are closed before anything is read from them. */
  readonly newPerAddress?: Rate;
}

export interface ConnectionTotals {
  /** The page's port, with WebSockets to the plaza and tunnels. */
  readonly web: number;
  /** All mesh addresses together. */
  readonly mesh: number;
  readonly plazaTcp: number;
  /** All web APIs together. */
  readonly webApi: number;
  /** Connections that naras of this server may have open elsewhere. */
  readonly egress: number;
}

/** An idle connection takes about 10 KB, so these take 100 MB. */
const maxConnectionsOfServer = 10_000;
/** Used when the system does not say how many files may be open. macOS allows this many. */
const usualOpenFiles = 10_240;
/**
 * The part of all connections that clients behind trusted proxies may have. The rest stays free,
 * because only a request tells from which client it comes.
 */
const partForProxyClients = 0.9;
/** Many refused connections must not produce as many log lines. */
const logEveryMs = 60_000;

/**
 * Connections from others get half of the files. The server needs the other half: for files, for
 * requests of naras, and for a broker connection per client when the plaza is elsewhere.
 */
export function connectionTotals(openFiles = readOpenFilesLimit()): ConnectionTotals {
  const total = Math.min(maxConnectionsOfServer, openFiles / 2);
  return {
    web: Math.floor(total * 0.5),
    mesh: Math.floor(total * 0.35),
    plazaTcp: Math.floor(total * 0.1),
    webApi: Math.floor(total * 0.05),
    egress: Math.floor(total * 0.1),
  };
}

/**
 * Limits for connections that many sources share: one address gets a quarter of them. An IPv6 /64
 * gets a quarter, too, and larger networks get up to half (`createClientCounter`).
 */
export const quarterPerSource = (maxConnections: number): ClientCountLimits => ({
  maxClients: maxConnections,
  maxClientsPerAddress: Math.floor(maxConnections / 4),
});

export interface ConnectionLimitParts {
  readonly limits: ConnectionLimits;
  readonly sourceOf: SourceOf;
  /** Monotonic milliseconds. */
  readonly nowMs?: () => number;
  /** Called for each new connection, also if it is refused. */
  onConnection?(): void;
  /** Called for each connection that is closed because there are too many. */
  onRefused(why: "too many in all" | "too many from one source"): void;
}

/**
 * Lets several servers share one limit of connections. Connections above the limit are closed
 * immediately, or the newest one of the source that has most (client-counter.ts). Connections from a
 * trusted proxy have no source of their own, so each is also counted for the client that sent the last
 * request on it.
 *
 * @returns adds a server.
 */
export function createConnectionLimit(parts: ConnectionLimitParts): (server: Server) => void {
  // The counter is created at the first connection, because most mesh addresses are idle.
  let created: ConnectionCounter | undefined;
  const counter = (): ConnectionCounter => (created ??= createConnectionCounter(parts));
  const countConnection = (socket: Socket): void => counter().countConnection(socket);
  const countProxyClient = (request: IncomingMessage): void => counter().countProxyClient(request);
  return (server) => {
    // These run before the server's own listeners, so that the server sees a closed connection.
    server.prependListener("connection", countConnection);
    server.prependListener("request", countProxyClient);
    // Otherwise Node answers upgrades itself, but only while there is no listener.
    if (server.listenerCount("upgrade") > 0) server.prependListener("upgrade", countProxyClient);
  };
}

interface ConnectionCounter {
  countConnection(socket: Socket): void;
  countProxyClient(request: IncomingMessage): void;
}

function createConnectionCounter(parts: ConnectionLimitParts): ConnectionCounter {
  const { limits, sourceOf, onRefused, nowMs = () => performance.now() } = parts;
  const newConnections = limits.newPerAddress && createSourceBudgets(limits.newPerAddress, nowMs);
  const connections = createClientCounter(limits);
  const proxyClients = createClientCounter({
    ...limits,
    maxClients: Math.floor(limits.maxClients * partForProxyClients),
  });
  /** Closes the connection if there is no room for it. */
  const add = (counter: ClientCounter, source: NetworkSource, socket: Socket): (() => void) => {
    const release = counter.add(source, () => {
      onRefused("too many in all");
      socket.destroy();
    });
    if (release !== undefined) return release;
    onRefused(counter.isFull() ? "too many in all" : "too many from one source");
    socket.destroy();
    return () => {};
  };
  const releaseProxyClient = new WeakMap<Socket, () => void>();
  const countProxyClient = (request: IncomingMessage): void => {
    const { socket } = request;
    const isFromProxy = sourceOf({ socket }).keys.length === 0;
    if (!isFromProxy || socket.destroyed) return;
    const releaseEarlier = releaseProxyClient.get(socket);
    if (releaseEarlier === undefined) {
      socket.once("close", () => releaseProxyClient.get(socket)?.());
    }
    releaseEarlier?.();
    releaseProxyClient.set(socket, add(proxyClients, sourceOf(request), socket));
  };
  const countConnection = (socket: Socket): void => {
    parts.onConnection?.();
    // Another limit has already closed it.
    if (socket.destroyed) return;
    const source = sourceOf({ socket });
    // The client has reset the connection before it was accepted, so nobody can be charged for it.
    if (source.address === "") return void socket.destroy();
    if (newConnections?.take(source) === false) {
      onRefused("too many from one source");
      return void socket.destroy();
    }
    socket.on("close", add(connections, source, socket));
  };
  return { countConnection, countProxyClient };
}

/** Logs refused connections at the first one and then once a minute at most. */
export function createRefusalLogger(log: Log, reason: string): () => void {
  let refused = 0;
  let loggedAtMs = Number.NEGATIVE_INFINITY;
  return () => {
    refused += 1;
    const nowMs = performance.now();
    if (nowMs - loggedAtMs < logEveryMs) return;
    loggedAtMs = nowMs;
    log({ level: "warn", service: "web", text: `${reason}: ${refused} refused so far` });
  };
}

/** Node's diagnostic report contains this number, too, but takes 80 ms. */
function readOpenFilesLimit(): number {
  try {
    const limits = readFileSync("/proc/self/limits", "utf8");
    const [, soft] = /^Max open files\s+(\d+)/m.exec(limits) ?? [];
    return soft === undefined ? usualOpenFiles : Number(soft);
  } catch {
    return usualOpenFiles;
  }
}
