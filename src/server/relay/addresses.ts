/**
 * Gives each nara with a tunnel a slot with a mesh address, and keeps it for a while after the
 * tunnel has ended.
 */
import type { Server } from "node:http";
import { isIPv4 } from "node:net";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { hash64 } from "../../nara/identity/hash64.ts";
import { meshPort } from "../../nara/mesh/wire/address.ts";
import { addressKeptMs } from "../../tunnel/handshake.ts";
import { createClientCounter } from "../entry/client-counter.ts";
import { listenOn } from "../entry/listen.ts";
import type { NetworkSource } from "../entry/sources.ts";
import { busySlotRetryMs, maxAddressesPerSource } from "./limits.ts";
import type { Names } from "./names.ts";
import type { Slots } from "./slots.ts";
import type { TargetNara } from "./target-nara.ts";

/** Why a nara gets no address. `why` is for people. */
export interface NoAddress {
  readonly why: string;
  /** Whether another try later may succeed. */
  readonly retry: boolean;
  /** The reason in `/metrics`. */
  readonly counted: "no free address" | "too many naras from one source";
}

export interface Addresses {
  /**
   * Gives a nara with a new tunnel an address: the one that it had before, if possible.
   *
   * @param source the network from which the tunnel comes.
   */
  take(targetNara: TargetNara, source: NetworkSource): Promise<Outcome<string, NoAddress>>;
  /** The tunnel has ended. The address is kept for a while. */
  releaseLater(name: string): void;
  /** Finds the nara with this address, as announced, with or without port. */
  find(authority: string): TargetNara | undefined;
  /** The `host:port` texts under which naras of other relays call this nara. */
  authoritiesOf(name: string): readonly string[];
  /**
   * The IP address from which a nara's requests go to `remote`. Undefined if the nara has no IP
   * address of its own that can reach it.
   */
  localAddressOf(name: string, remote: string): string | undefined;
  count(): number;
  /** Accepts no more callers. */
  stop(): Promise<void>;
  /** Ends all connections of callers. */
  closeAll(): void;
}

export interface SlotAddressesParts {
  readonly slots: Slots;
  readonly clock: Clock;
  readonly names: Names;
  /** Creates the HTTP server for one nara. It does not listen yet. */
  createIngress(targetNara: TargetNara): Server;
  /** Called when a nara has lost its address to a nara from a source with fewer addresses. */
  onAddressLost(name: string): void;
}

interface SlotLease {
  readonly slot: number;
  readonly address: string;
  readonly keys: readonly string[];
  readonly server: Server;
  readonly targetNara: TargetNara;
  /** Stops counting this address for its source. */
  readonly leaveCounter: () => void;
  stopExpiry: Cancel;
}

const noExpiry: Cancel = () => {};

export function createSlotAddresses(parts: SlotAddressesParts): Addresses {
  const { slots, names, clock } = parts;
  const leases = new Map<string, SlotLease>();
  const opening = new Map<string, Promise<Outcome<SlotLease, NoAddress>>>();
  const byAuthority = new Map<string, SlotLease>();
  /** Slots that are in use or being opened. */
  const taken = new Set<number>();
  /** Slots that were used, in the order in which they became free. */
  const released = new Set<number>();
  /**
   * Slots whose port another program on this machine was using. The value is the time when they are
   * tried again.
   */
  const busyUntilMs = new Map<number, number>();
  let stopped = false;
  // An address counts for its source as long as it exists, also while its nara is away. Otherwise
  // one source could take all addresses with tunnels that open and close again.
  const counter = createClientCounter({
    maxClients: slots.count,
    maxClientsPerAddress: maxAddressesPerSource(slots.count),
  });

  const release = (name: string, lease: SlotLease): void => {
    lease.stopExpiry();
    leases.delete(name);
    for (const key of lease.keys) byAuthority.delete(key);
    taken.delete(lease.slot);
    released.add(lease.slot);
    lease.leaveCounter();
    lease.server.close();
    lease.server.closeAllConnections();
  };
  const isFree = (slot: number): boolean => {
    if (taken.has(slot)) return false;
    const untilMs = busyUntilMs.get(slot);
    if (untilMs !== undefined && clock.monotonicMs() < untilMs) return false;
    busyUntilMs.delete(slot);
    return true;
  };
  const noFreeSlot: NoAddress = {
    why: `no address is free: give more ${slots.optionToChange}`,
    retry: true,
    counted: "no free address",
  };
  /**
   * The slot that this nara had last, if it is free. For a new name, the search begins at a slot
   * that follows from the name. So most naras have the same address after the relay has restarted.
   * If all slots were used, the one that has been free for longest is taken. So others do not call the
   * wrong nara.
   */
  const chooseSlot = (name: string): number | undefined => {
    const last = names.lastSlot(name);
    if (last !== undefined && last < slots.count && isFree(last)) return last;
    const firstChoice = Number(hash64(utf8(name)) % BigInt(slots.count));
    for (let step = 0; step < slots.count; step++) {
      const slot = (firstChoice + step) % slots.count;
      if (!released.has(slot) && isFree(slot)) return slot;
    }
    for (const slot of released) if (isFree(slot)) return slot;
    return undefined;
  };
  const open = async (
    targetNara: TargetNara,
    source: NetworkSource,
  ): Promise<Outcome<SlotLease, NoAddress>> => {
    const { name } = targetNara;
    // Other programs may use some of the slots, so all may be taken before the counter is full.
    if (chooseSlot(name) === undefined) counter.makeRoomFor(source);
    const leaveCounter = counter.add(source, () => {
      const lease = leases.get(name);
      if (lease !== undefined) release(name, lease);
      parts.onAddressLost(name);
    });
    if (leaveCounter === undefined && chooseSlot(name) !== undefined) {
      const counted = "too many naras from one source";
      return refuse({ why: counted, retry: true, counted });
    }
    if (leaveCounter === undefined) return refuse(noFreeSlot);
    for (let slot = chooseSlot(name); slot !== undefined && !stopped; slot = chooseSlot(name)) {
      taken.add(slot);
      const { host, port, announced } = slots.at(slot);
      const server = parts.createIngress(targetNara);
      const opened = await listenOn(server, { host, port, optionToChange: slots.optionToChange });
      if (!opened.ok || stopped) {
        taken.delete(slot);
        busyUntilMs.set(slot, clock.monotonicMs() + busySlotRetryMs);
        server.close();
        continue;
      }
      const keys = [...new Set([announced, `${host}:${port}`])];
      const lease = {
        slot,
        address: announced,
        keys,
        server,
        targetNara,
        leaveCounter,
        stopExpiry: noExpiry,
      };
      leases.set(name, lease);
      for (const key of keys) byAuthority.set(key, lease);
      names.setSlot(name, slot);
      released.delete(slot);
      return accept(lease);
    }
    leaveCounter();
    return refuse(noFreeSlot);
  };

  return {
    take: async (targetNara, source) => {
      const { name } = targetNara;
      const lease = leases.get(name);
      if (lease !== undefined) {
        lease.stopExpiry();
        return accept(lease.address);
      }
      const pending = opening.get(name) ?? open(targetNara, source);
      opening.set(name, pending);
      const opened = await pending;
      opening.delete(name);
      return opened.ok ? accept(opened.value.address) : opened;
    },
    releaseLater: (name) => {
      const lease = leases.get(name);
      if (lease === undefined || stopped) return;
      lease.stopExpiry();
      lease.stopExpiry = clock.after(addressKeptMs, () => release(name, lease));
    },
    find: (authority) => byAuthority.get(authority)?.targetNara,
    authoritiesOf: (name) => {
      const address = leases.get(name)?.address;
      if (address === undefined) return [];
      return [address.includes(":") ? address : `${address}:${meshPort}`];
    },
    localAddressOf: (name, remote) => {
      const lease = leases.get(name);
      if (lease === undefined || !slots.hasHostPerSlot) return undefined;
      const { host } = slots.at(lease.slot);
      const isLoop = (address: string): boolean => address.startsWith("127.");
      return isIPv4(remote) && isLoop(host) === isLoop(remote) ? host : undefined;
    },
    count: () => leases.size,
    stop: async () => {
      stopped = true;
      for (const lease of leases.values()) {
        lease.stopExpiry();
        lease.server.close();
        lease.server.closeIdleConnections();
      }
    },
    closeAll: () => {
      for (const [name, lease] of [...leases]) release(name, lease);
    },
  };
}
