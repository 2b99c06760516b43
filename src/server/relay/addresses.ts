/**
 * Gives naras their mesh addresses. Any unmodified nara can call those of the first three modes
 * (docs/reference/server.md, The mesh):
 *
 * | mode | address | listening |
 * |---|---|---|
 * | ports | `relay.example:7512` | one port each |
 * | prefix | `127.1.0.7` | one IP address each, port 7433 |
 * | hosts | `alice.relay.example:7433` | one port for all, told apart by `Host` |
 * | inside | `alice.nara-tab.invalid:7433` | none: only naras of this relay and its bus can call |
 */
import type { Server } from "node:http";
import { isIPv4 } from "node:net";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { hash64 } from "../../nara/codec/hash-id.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { isValidOwnName } from "../../nara/identity/names.ts";
import { meshPort } from "../../nara/mesh/wire/protocol.ts";
import { addressKeptMs } from "../../tunnel/handshake.ts";
import { readIpRange } from "../base/network-address.ts";
import { closeCode } from "../entry/connection.ts";
import { listenOn } from "../entry/http-server.ts";
import { overLimit, type Source } from "../entry/sources.ts";

export type Addressing =
  | { readonly mode: "ports"; readonly range: PortRange }
  | { readonly mode: "hosts"; readonly domain: string; readonly port: number }
  | { readonly mode: "prefix"; readonly prefix: Ipv4Prefix; readonly port: number }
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
  /** The nara's own IP address, if it has one from which its requests can reach `remote`. */
  localAddressOf(name: string, remote: string): string | undefined;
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
      return accept(`${name}.${domain}:${port}`);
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
    localAddressOf: () => undefined,
    count: () => names.size,
    stop: () => void listener?.server.close(),
  };
}

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

/** IPv4 addresses with the same prefix. */
export interface Ipv4Prefix {
  /** The first address, as a number. */
  readonly first: number;
  readonly count: number;
}

export interface Slot {
  readonly host: string;
  readonly port: number;
  /** The address in a hey_there (`MeshIP`). */
  readonly announced: string;
}

/** The places where a relay can listen, one for each nara: ports of one address, or addresses with the mesh's port. */
export interface Slots {
  readonly count: number;
  /** @param index from 0. */
  at(index: number): Slot;
  /** Whether each slot has its own host. */
  readonly hasHostPerSlot: boolean;
  /** The option that a person should change when no slot is free. */
  readonly optionToChange: string;
}

/** One relay cannot serve more naras anyway. */
const maxSlots = 65_536;

/**
 * @param host the address to listen on.
 * @param announced the host by which others call this machine.
 */
export function portSlots(range: PortRange, host: string, announced: string): Slots {
  return {
    count: range.last - range.first + 1,
    at: (index) => {
      const port = range.first + index;
      return { host, port, announced: `${announced}:${port}` };
    },
    hasHostPerSlot: false,
    optionToChange: "--mesh-ports",
  };
}

/**
 * One address for each nara, without the first and the last address, which are reserved. The
 * reference uses port 7433 for addresses that are announced without a port
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export function prefixSlots(prefix: Ipv4Prefix, port: number): Slots {
  return {
    count: Math.min(prefix.count - 2, maxSlots),
    at: (index) => {
      const host = ipv4Text(prefix.first + 1 + index);
      return { host, port, announced: port === meshPort ? host : `${host}:${port}` };
    },
    hasHostPerSlot: true,
    optionToChange: "--mesh-cidr",
  };
}

/** Reads a prefix like `127.1.0.0/16`. It must have between 4 and 2²⁴ addresses. */
export function readIpv4Prefix(text: string): Outcome<Ipv4Prefix> {
  const [address, length = 0] = readIpRange(text) ?? [];
  if (address?.kind() !== "ipv4" || length < 8 || length > 30) {
    return refuse("The range must be like 127.1.0.0/16, from /8 to /30");
  }
  const first = Buffer.from(address.toByteArray()).readUInt32BE();
  const count = 2 ** (32 - length);
  return first % count === 0
    ? accept({ first, count })
    : refuse(
        `The range must begin at its first address: ${ipv4Text(first - (first % count))}/${length}`,
      );
}

export const ipv4Text = (number: number): string =>
  [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join(".");

interface HeldSlot {
  readonly slot: number;
  /** Undefined while it is closed. */
  server?: Server | undefined;
  /** Gives the place back while the nara is here. Stops the timer of the listener while it is away. */
  end: Cancel;
}

/**
 * The modes `ports` and `prefix`: each nara has a slot with a listener of its own. A nara keeps its slot
 * after it has left, until another nara finds no unused one. Its listener closes after a while.
 *
 * @param createServer creates the listener for one nara
 */
export function createSlotAddresses(
  slots: Slots,
  clock: Pick<Clock, "after">,
  createServer: (name: string) => Server,
): MeshAddresses {
  const heldSlots = new Map<string, HeldSlot>();
  const usedSlots = new Set<number>();
  /** The names of the naras that have left, the earliest first. */
  const away = new Set<string>();
  /** The names by the addresses of open listeners. */
  const names = new Map<string, string>();
  let isStopped = false;

  const authoritiesOf = ({ slot }: HeldSlot): readonly string[] => {
    const { host, port, announced } = slots.at(slot);
    return [announced.toLowerCase(), `${host}:${port}`];
  };
  const closeListener = (held: HeldSlot): void => {
    for (const authority of authoritiesOf(held)) names.delete(authority);
    held.server?.close();
    held.server = undefined;
  };
  const forget = (name: string): void => {
    const held = heldSlots.get(name);
    if (held === undefined) return;
    held.end();
    closeListener(held);
    heldSlots.delete(name);
    usedSlots.delete(held.slot);
    away.delete(name);
  };
  /** The search begins at a slot that follows from the name. So most naras have the same one after a restart. */
  const holdSlot = (name: string, failed: ReadonlySet<number>): HeldSlot | undefined => {
    const first = Number(hash64(utf8(name)) % BigInt(slots.count));
    for (let step = 0; step < slots.count; step++) {
      const slot = (first + step) % slots.count;
      if (!usedSlots.has(slot) && !failed.has(slot)) return { slot, end: () => {} };
    }
    const [longestAway] = away;
    if (longestAway === undefined) return undefined;
    forget(longestAway);
    return holdSlot(name, failed);
  };
  const listen = async (name: string, held: HeldSlot): Promise<boolean> => {
    if (held.server !== undefined) return true;
    held.server = createServer(name);
    const options = { ...slots.at(held.slot), optionToChange: slots.optionToChange };
    if (!(await listenOn(held.server, options)).ok || isStopped) return false;
    for (const authority of authoritiesOf(held)) names.set(authority, name);
    return true;
  };

  return {
    async take(name, source) {
      const leavePlace = source.takePlace("mesh addresses", slots.count);
      if (leavePlace === undefined) return refuse([closeCode.noAddress, overLimit.places]);
      /** Other programs may use some of the slots. */
      const failed = new Set<number>();
      while (!isStopped) {
        const held = heldSlots.get(name) ?? holdSlot(name, failed);
        if (held === undefined) break;
        held.end();
        away.delete(name);
        heldSlots.set(name, held);
        usedSlots.add(held.slot);
        if (await listen(name, held)) {
          held.end = leavePlace;
          return accept(slots.at(held.slot).announced);
        }
        failed.add(held.slot);
        forget(name);
      }
      leavePlace();
      return refuse([closeCode.noAddress, `no address is free: give more ${slots.optionToChange}`]);
    },
    release(name) {
      const held = heldSlots.get(name);
      if (held === undefined) return;
      held.end();
      held.end = clock.after(addressKeptMs, () => closeListener(held));
      away.add(name);
    },
    nameAt: (authority) => names.get(authority),
    onBus: (authority) => authority,
    localAddressOf(name, remote) {
      const held = heldSlots.get(name);
      if (held === undefined || !slots.hasHostPerSlot) return undefined;
      const { host } = slots.at(held.slot);
      const isLoopback = (address: string): boolean => address.startsWith("127.");
      return isIPv4(remote) && isLoopback(host) === isLoopback(remote) ? host : undefined;
    },
    count: () => new Set(names.values()).size,
    stop() {
      isStopped = true;
      for (const { server } of heldSlots.values()) server?.close();
    },
  };
}
