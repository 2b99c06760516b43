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

interface HeldSlot {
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
