/**
 * Allocates mesh addresses, at which the relay accepts HTTP requests on behalf of its naras
 * (docs/reference/server.md, The mesh). In the first two modes, any nara can reach these addresses,
 * including Go naras.
 *
 * | mode | example address | listeners |
 * |---|---|---|
 * | ports | `relay.example:7512` | One port per nara |
 * | hosts | `alice.relay.example` | One shared port, routed by the `Host` header |
 * | inside | `alice.nara-tab.invalid:7433` | None. Only naras of this server or cluster can reach the address |
 * | private | `alice.private-mesh.invalid:7433` | None. Like `inside`, but naras do not announce the address |
 *
 * The relay is the server's reverse proxy for naras in browsers, and a tunnel is a nara's WebSocket
 * connection to the relay. Go naras are naras that run the reference implementation.
 */
import type { Server } from "node:http";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { hash64 } from "../../nara/codec/hash-id.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { isValidOwnName } from "../../nara/identity/names.ts";
import { meshPort } from "../../nara/mesh/wire/protocol.ts";
import { type ClientIp, limitMessages } from "../admission/client-ips.ts";
import { closeCode } from "../admission/connection.ts";
import { listenOn } from "../admission/http-server.ts";
import { addressReservationMs } from "../tunnel/handshake.ts";

export type Addressing =
  | { readonly mode: "ports"; readonly range: PortRange }
  | { readonly mode: "hosts"; readonly domain: string; readonly port: number }
  | { readonly mode: "inside" }
  | { readonly mode: "private" };

/** The WebSocket close code and reason with which a tunnel is rejected or closed. */
export type TunnelError = readonly [code: number, reason: string];

export interface MeshAddresses {
  /**
   * Allocates an address, preferring the one that the nara had before. Must not be called
   * concurrently for the same name.
   */
  take(name: string, clientIp: ClientIp): Promise<Result<string, TunnelError>>;
  /** Marks the address of a disconnected nara as reusable. */
  release(name: string): void;
  /** Returns the name of the nara that has, or recently had, an address. The port is optional. */
  nameAt(authority: string): string | undefined;
  /** Returns the form of an address on which all relays of a cluster agree. */
  canonical(authority: string): string;
  count(): number;
  /** Closes all listeners. */
  stop(): void;
}

/** The `.invalid` TLD never resolves (RFC 6761 §6.4), so requests from outside fail immediately. */
export const insideDomain = "nara-tab.invalid";

/**
 * Creates the allocator for the modes `hosts`, `inside` and `private`.
 *
 * @param listener the shared HTTP server in `hosts` mode. It starts listening when the first
 *   address is allocated. If that fails, the next allocation retries
 */
export function createHostAddresses(
  domain: string,
  port: number,
  listener?: { readonly host: string; readonly server: Server },
): MeshAddresses {
  const names = new Set<string>();
  let listening: Promise<Result<number>> | undefined;
  return {
    async take(name) {
      if (!isValidOwnName(name)) {
        const reason = `${name} is not a valid DNS label: only a-z, 0-9 and - are allowed`;
        return err([closeCode.policy, reason]);
      }
      if (listener !== undefined) {
        listening ??= listenOn(listener.server, {
          ...listener,
          port,
          optionToChange: "--mesh-port",
        });
        const opened = await listening;
        if (!opened.ok) listening = undefined;
        if (!opened.ok) return err([closeCode.noAddress, opened.error]);
      }
      names.add(name);
      // Omit the default port, because Go naras append `:7433` to every address that they ping,
      // even if it already has a port.
      const isPortImplied = listener !== undefined && port === meshPort;
      return ok(isPortImplied ? `${name}.${domain}` : `${name}.${domain}:${port}`);
    },
    release: (name) => void names.delete(name),
    nameAt(authority) {
      const [, name, host, givenPort = port] =
        /^([^.]+)\.([^:]+)(?::(\d+))?$/.exec(authority) ?? [];
      return host === domain && Number(givenPort) === port ? name : undefined;
    },
    // Strip the port, because the servers behind one domain may listen on different ports.
    canonical(authority) {
      const [host = ""] = authority.toLowerCase().split(":");
      return host.endsWith(`.${domain}`) ? host : authority;
    },
    count: () => names.size,
    stop: () => void listener?.server.close(),
  };
}

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

interface PortAddressesOptions {
  readonly range: PortRange;
  /** The bind address. */
  readonly host: string;
  /** The public host name of this machine, which appears in the allocated addresses. */
  readonly announcedHost: string;
  readonly clock: Pick<Clock, "after">;
  /** Creates the listener for one nara. */
  createServer(name: string): Server;
}

interface PortReservation {
  readonly port: number;
  /** Undefined while the listener is closed. */
  server?: Server | undefined;
  /**
   * A clean-up function. While the nara is connected, it releases the quota slot of the nara's
   * client IP. After the nara has disconnected, it cancels the timer that closes the listener.
   */
  end: Cancel;
}

const optionToChange = "--mesh-ports";

/**
 * Creates the allocator for the mode `ports`, in which each nara has its own port and listener.
 * After a nara disconnects, its listener closes after a grace period, but its port stays reserved
 * until the range has no unused port left.
 */
export function createPortAddresses(options: PortAddressesOptions): MeshAddresses {
  const { range, host, announcedHost, clock, createServer } = options;
  const portCount = range.last - range.first + 1;
  const heldPorts = new Map<string, PortReservation>();
  const usedPorts = new Set<number>();
  /** The names of disconnected naras that still have a reserved port, in order of disconnection. */
  const disconnected = new Set<string>();
  /** Maps the address of each open listener to the name of its nara. */
  const names = new Map<string, string>();
  let isStopped = false;

  const authoritiesOf = ({ port }: PortReservation): readonly string[] => [
    `${announcedHost.toLowerCase()}:${port}`,
    `${host}:${port}`,
  ];
  const closeListener = (held: PortReservation): void => {
    for (const authority of authoritiesOf(held)) names.delete(authority);
    held.server?.close();
    held.server = undefined;
  };
  const forget = (name: string): void => {
    const held = heldPorts.get(name);
    if (held === undefined) return;
    held.end();
    closeListener(held);
    heldPorts.delete(name);
    usedPorts.delete(held.port);
    disconnected.delete(name);
  };
  /**
   * Finds a free port by linear probing from a hash of the name, so most naras get the same port
   * again after a server restart. If none is free, evicts the nara that has been disconnected
   * longest.
   */
  const allocatePort = (name: string, failed: ReadonlySet<number>): PortReservation | undefined => {
    const offset = Number(hash64(utf8(name)) % BigInt(portCount));
    for (let step = 0; step < portCount; step++) {
      const port = range.first + ((offset + step) % portCount);
      if (!usedPorts.has(port) && !failed.has(port)) return { port, end: () => {} };
    }
    const [oldest] = disconnected;
    if (oldest === undefined) return undefined;
    forget(oldest);
    return allocatePort(name, failed);
  };
  const listen = async (name: string, held: PortReservation): Promise<boolean> => {
    if (held.server !== undefined) return true;
    held.server = createServer(name);
    const opened = await listenOn(held.server, { host, port: held.port, optionToChange });
    if (!opened.ok || isStopped) return false;
    for (const authority of authoritiesOf(held)) names.set(authority, name);
    return true;
  };

  return {
    async take(name, clientIp) {
      const releaseSlot = clientIp.acquireSlot("mesh addresses", portCount);
      if (releaseSlot === undefined) return err([closeCode.noAddress, limitMessages.slots]);
      /** Ports on which listening failed, for example because another program uses them. */
      const failed = new Set<number>();
      while (!isStopped) {
        const held = heldPorts.get(name) ?? allocatePort(name, failed);
        if (held === undefined) break;
        held.end();
        disconnected.delete(name);
        heldPorts.set(name, held);
        usedPorts.add(held.port);
        if (await listen(name, held)) {
          held.end = releaseSlot;
          return ok(`${announcedHost}:${held.port}`);
        }
        failed.add(held.port);
        forget(name);
      }
      releaseSlot();
      return err([closeCode.noAddress, `no mesh address is available: extend ${optionToChange}`]);
    },
    release(name) {
      const held = heldPorts.get(name);
      if (held === undefined) return;
      held.end();
      held.end = clock.after(addressReservationMs, () => closeListener(held));
      disconnected.add(name);
    },
    nameAt: (authority) => names.get(authority),
    canonical: (authority) => authority,
    count: () => new Set(names.values()).size,
    stop() {
      isStopped = true;
      for (const { server } of heldPorts.values()) server?.close();
    },
  };
}
