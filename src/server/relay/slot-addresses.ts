/**
 * The modes `ports` and `prefix`: each nara has a slot with a listener of its own. A nara keeps its slot
 * after it has left, until another nara finds no unused one. Its listener closes after a while.
 */
import type { Server } from "node:http";
import { isIPv4 } from "node:net";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { hash64 } from "../../nara/identity/hash64.ts";
import { addressKeptMs } from "../../tunnel/handshake.ts";
import { closeCode } from "../entry/connection.ts";
import { listenOn } from "../entry/listen.ts";
import { overLimit } from "../entry/source.ts";
import type { MeshAddresses } from "./addresses.ts";
import type { Slots } from "./slots.ts";

interface Lease {
  readonly slot: number;
  /** Undefined while it is closed. */
  server?: Server | undefined;
  /** Gives the place back while the nara is here. Stops the timer of the listener while it is away. */
  end: Cancel;
}

/** @param createServer creates the listener for one nara */
export function createSlotAddresses(
  slots: Slots,
  clock: Pick<Clock, "after">,
  createServer: (name: string) => Server,
): MeshAddresses {
  const leases = new Map<string, Lease>();
  const usedSlots = new Set<number>();
  /** The names of the naras that have left, the earliest first. */
  const away = new Set<string>();
  /** The names by the addresses of open listeners. */
  const names = new Map<string, string>();
  let isStopped = false;

  const authoritiesOf = ({ slot }: Lease): readonly string[] => {
    const { host, port, announced } = slots.at(slot);
    return [announced.toLowerCase(), `${host}:${port}`];
  };
  const closeListener = (lease: Lease): void => {
    for (const authority of authoritiesOf(lease)) names.delete(authority);
    lease.server?.close();
    lease.server = undefined;
  };
  const forget = (name: string): void => {
    const lease = leases.get(name);
    if (lease === undefined) return;
    lease.end();
    closeListener(lease);
    leases.delete(name);
    usedSlots.delete(lease.slot);
    away.delete(name);
  };
  /** The search begins at a slot that follows from the name. So most naras have the same one after a restart. */
  const newLease = (name: string, failed: ReadonlySet<number>): Lease | undefined => {
    const first = Number(hash64(utf8(name)) % BigInt(slots.count));
    for (let step = 0; step < slots.count; step++) {
      const slot = (first + step) % slots.count;
      if (!usedSlots.has(slot) && !failed.has(slot)) return { slot, end: () => {} };
    }
    const [longestAway] = away;
    if (longestAway === undefined) return undefined;
    forget(longestAway);
    return newLease(name, failed);
  };
  const listen = async (name: string, lease: Lease): Promise<boolean> => {
    if (lease.server !== undefined) return true;
    lease.server = createServer(name);
    const options = { ...slots.at(lease.slot), optionToChange: slots.optionToChange };
    if (!(await listenOn(lease.server, options)).ok || isStopped) return false;
    for (const authority of authoritiesOf(lease)) names.set(authority, name);
    return true;
  };

  return {
    async take(name, source) {
      const leavePlace = source.takePlace("mesh addresses", slots.count);
      if (leavePlace === undefined) return refuse([closeCode.tryLater, overLimit.places]);
      /** Other programs may use some of the slots. */
      const failed = new Set<number>();
      while (!isStopped) {
        const lease = leases.get(name) ?? newLease(name, failed);
        if (lease === undefined) break;
        lease.end();
        away.delete(name);
        leases.set(name, lease);
        usedSlots.add(lease.slot);
        if (await listen(name, lease)) {
          lease.end = leavePlace;
          return accept(slots.at(lease.slot).announced);
        }
        failed.add(lease.slot);
        forget(name);
      }
      leavePlace();
      return refuse([closeCode.tryLater, `no address is free: give more ${slots.optionToChange}`]);
    },
    release(name) {
      const lease = leases.get(name);
      if (lease === undefined) return;
      lease.end();
      lease.end = clock.after(addressKeptMs, () => closeListener(lease));
      away.add(name);
    },
    nameAt: (authority) => names.get(authority),
    onBus: (authority) => authority,
    localAddressOf(name, remote) {
      const lease = leases.get(name);
      if (lease === undefined || !slots.hasHostPerSlot) return undefined;
      const { host } = slots.at(lease.slot);
      const isLoopback = (address: string): boolean => address.startsWith("127.");
      return isIPv4(remote) && isLoopback(host) === isLoopback(remote) ? host : undefined;
    },
    count: () => new Set(names.values()).size,
    stop() {
      isStopped = true;
      for (const { server } of leases.values()) server?.close();
    },
  };
}
