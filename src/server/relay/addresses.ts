/**
 * Gives naras their mesh addresses. Any unmodified nara can call those of the first two modes
 * (docs/reference/server.md, The mesh):
 *
 * | mode | address | listening |
 * |---|---|---|
 * | ports | `relay.example:7512` | one port each |
 * | hosts | `alice.relay.example` | one port for all, told apart by `Host` |
 * | inside | `alice.nara-tab.invalid:7433` | none: only naras of this relay and its bus can call |
 */
import type { Server } from "node:http";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { hash64 } from "../../nara/codec/hash-id.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { isValidOwnName } from "../../nara/identity/names.ts";
import { meshPort } from "../../nara/mesh/wire/protocol.ts";
import { addressKeptMs } from "../../tunnel/handshake.ts";
import { closeCode } from "../entry/connection.ts";
import { listenOn } from "../entry/http-server.ts";
import { overLimit, type Source } from "../entry/sources.ts";

export type Addressing =
  | { readonly mode: "ports"; readonly range: PortRange }
  | { readonly mode: "hosts"; readonly domain: string; readonly port: number }
  | { readonly mode: "inside" };

/** Why a nara gets no tunnel: the code and the reason with which its connection is closed. */
export type TunnelRefusal = readonly [code: number, reason: string];

export interface MeshAddresses {
  /** The address that this nara had before, if possible. Call it once at a time for each name. */
  take(name: string, source: Source): Promise<Outcome<string, TunnelRefusal>>;
  /** The nara has left. Others can have its address if they need it. */
  release(name: string): void;
  /** The name of the nara that has or just had this address, with or without port. */
  nameAt(authority: string): string | undefined;
  /** What all relays call this address on the bus. */
  onBus(authority: string): string;
  count(): number;
  /** Accepts no more callers. */
  stop(): void;
}

/** No name server answers for `.invalid` (RFC 6761 §6.4), so calls from outside fail at once. */
export const insideDomain = "nara-tab.invalid";

/**
 * The modes `hosts` and `inside`.
 *
 * @param listener opens with the first nara. If that fails, the next one tries again
 */
export function createHostAddresses(
  domain: string,
  port: number,
  listener?: { readonly host: string; readonly server: Server },
): MeshAddresses {
  const names = new Set<string>();
  let listening: Promise<Outcome<number>> | undefined;
  return {
    async take(name) {
      if (!isValidOwnName(name)) {
        const why = `${name} cannot be part of a host: this relay needs a-z, 0-9 and -`;
        return refuse([closeCode.policy, why]);
      }
      if (listener !== undefined) {
        listening ??= listenOn(listener.server, {
          ...listener,
          port,
          optionToChange: "--mesh-port",
        });
        const opened = await listening;
        if (!opened.ok) listening = undefined;
        if (!opened.ok) return refuse([closeCode.noAddress, opened.refusal]);
      }
      names.add(name);
      // Go naras append `:7433` to every address that they ping, so a port in the address breaks their pings.
      const isPortImplied = listener !== undefined && port === meshPort;
      return accept(isPortImplied ? `${name}.${domain}` : `${name}.${domain}:${port}`);
    },
    release: (name) => void names.delete(name),
    nameAt(authority) {
      const [, name, host, givenPort = port] =
        /^([^.]+)\.([^:]+)(?::(\d+))?$/.exec(authority) ?? [];
      return host === domain && Number(givenPort) === port ? name : undefined;
    },
    // Each relay of a domain may have another port.
    onBus(authority) {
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
  /** The address to listen on. */
  readonly host: string;
  /** The host by which others call this machine. */
  readonly announcedHost: string;
  readonly clock: Pick<Clock, "after">;
  /** Creates the listener for one nara. */
  createServer(name: string): Server;
}

interface HeldPort {
  readonly port: number;
  /** Undefined while it is closed. */
  server?: Server | undefined;
  /** Gives the place back while the nara is here. Stops the timer of the listener while it is away. */
  end: Cancel;
}

const optionToChange = "--mesh-ports";

/**
 * The mode `ports`: each nara has a port with a listener of its own. A nara keeps its port after it has
 * left, until another nara finds no unused one. Its listener closes after a while.
 */
export function createPortAddresses(options: PortAddressesOptions): MeshAddresses {
  const { range, host, announcedHost, clock, createServer } = options;
  const portCount = range.last - range.first + 1;
  const heldPorts = new Map<string, HeldPort>();
  const usedPorts = new Set<number>();
  /** The names of the naras that have left, the earliest first. */
  const away = new Set<string>();
  /** The names by the addresses of open listeners. */
  const names = new Map<string, string>();
  let isStopped = false;

  const authoritiesOf = ({ port }: HeldPort): readonly string[] => [
    `${announcedHost.toLowerCase()}:${port}`,
    `${host}:${port}`,
  ];
  const closeListener = (held: HeldPort): void => {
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
    away.delete(name);
  };
  /** The search begins at a port that follows from the name. So most naras have the same one after a restart. */
  const holdPort = (name: string, failed: ReadonlySet<number>): HeldPort | undefined => {
    const offset = Number(hash64(utf8(name)) % BigInt(portCount));
    for (let step = 0; step < portCount; step++) {
      const port = range.first + ((offset + step) % portCount);
      if (!usedPorts.has(port) && !failed.has(port)) return { port, end: () => {} };
    }
    const [longestAway] = away;
    if (longestAway === undefined) return undefined;
    forget(longestAway);
    return holdPort(name, failed);
  };
  const listen = async (name: string, held: HeldPort): Promise<boolean> => {
    if (held.server !== undefined) return true;
    held.server = createServer(name);
    const opened = await listenOn(held.server, { host, port: held.port, optionToChange });
    if (!opened.ok || isStopped) return false;
    for (const authority of authoritiesOf(held)) names.set(authority, name);
    return true;
  };

  return {
    async take(name, source) {
      const leavePlace = source.takePlace("mesh addresses", portCount);
      if (leavePlace === undefined) return refuse([closeCode.noAddress, overLimit.places]);
      /** Other programs may use some of the ports. */
      const failed = new Set<number>();
      while (!isStopped) {
        const held = heldPorts.get(name) ?? holdPort(name, failed);
        if (held === undefined) break;
        held.end();
        away.delete(name);
        heldPorts.set(name, held);
        usedPorts.add(held.port);
        if (await listen(name, held)) {
          held.end = leavePlace;
          return accept(`${announcedHost}:${held.port}`);
        }
        failed.add(held.port);
        forget(name);
      }
      leavePlace();
      return refuse([closeCode.noAddress, `no address is free: give more ${optionToChange}`]);
    },
    release(name) {
      const held = heldPorts.get(name);
      if (held === undefined) return;
      held.end();
      held.end = clock.after(addressKeptMs, () => closeListener(held));
      away.add(name);
    },
    nameAt: (authority) => names.get(authority),
    onBus: (authority) => authority,
    count: () => new Set(names.values()).size,
    stop() {
      isStopped = true;
      for (const { server } of heldPorts.values()) server?.close();
    },
  };
}
