/**
 * The naras that are at this relay now: residents, and visitors with a tunnel. Each has a name of its own, a
 * village, an address, and subscriptions on the bus. If the same nara comes again, here or at another relay, the newer
 * connection stays.
 */

import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Clock, ErasedNaras } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/wait-at-most.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { displacedReason } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import { closeCode } from "../entry/connection.ts";
import type { Source } from "../entry/source.ts";
import type { NaraKey } from "../plaza/introductions.ts";
import type { MeshAddresses, TunnelRefusal } from "./addresses.ts";
import { serveOnBus } from "./bus-calls.ts";
import type { Call } from "./calls.ts";

export interface NaraInVillage extends NaraKey {
  readonly village: number;
}

export interface ArrivingNara extends NaraInVillage {
  readonly source: Source;
  /**
   * Gives the nara its address.
   *
   * @param leave must be called when the nara has gone
   * @returns calls the nara; undefined if it has gone already
   */
  welcome(address: string, leave: () => void): Call | undefined;
  /** The relay sends it away. */
  dismiss(...refusal: TunnelRefusal): void;
}

export interface PresentNara
  extends MeshHint,
    Pick<ArrivingNara, "village" | "source" | "dismiss"> {
  readonly call: Call;
}

export interface PresentNaras {
  readonly byName: ReadonlyMap<string, PresentNara>;
  /** Finds a nara of this village, also at another relay. */
  find(village: number, name: string): Promise<MeshHint | undefined>;
  /** Whether the nara has come to another relay since this one has started. It may have left again. */
  hasComeElsewhere(name: string): boolean;
  forget(erased: ErasedNaras): void;
  /** Welcomes the nara, or dismisses it. Its name must be claimed already. */
  add(nara: ArrivingNara): Promise<void>;
}

export interface PresentNarasParts {
  readonly clock: Pick<Clock, "after">;
  readonly bus: Bus;
  addressesIn(village: number): MeshAddresses;
  /** The nara has arrived at this relay or another one. */
  onArrival(nara: NaraKey, village: number): void;
}

/** A message is `RELAY VILLAGE KEY NAME`. */
const arrivalSubject = "arrivals";
/** The answer is `KEY ADDRESS`. */
const lookUpSubject = (village: number, name: string): string => `nara in ${village} named ${name}`;
/** How long a nara waits for other relays. The bus may be slow. */
const maxWaitForBusMs = 1000;

export function createPresentNaras(parts: PresentNarasParts): PresentNaras {
  const { clock, bus } = parts;
  const relayId = randomUUID();
  const byName = new Map<string, PresentNara>();
  const elsewhere = new LRUCache<string, true>({ max: limits.server.remembered });
  /** The naras with one name arrive one after the other. */
  const arrivals = new Map<string, Promise<unknown>>();

  const dismissEarlier = ({ name, publicKey }: NaraKey, village: number): void => {
    const earlier = byName.get(name);
    if (earlier?.publicKey === publicKey) earlier.dismiss(closeCode.policy, displacedReason);
    parts.onArrival({ name, publicKey }, village);
  };
  bus.subscribe(arrivalSubject, (message) => {
    const [relay, village, publicKey = "", name = ""] = fromUtf8(message).split(" ");
    if (relay === relayId) return undefined;
    elsewhere.set(name, true);
    dismissEarlier({ name, publicKey }, Number(village));
    return undefined;
  });

  const arrive = async (nara: ArrivingNara): Promise<void> => {
    const { name, publicKey, village, source, dismiss } = nara;
    const addresses = parts.addressesIn(village);
    dismissEarlier(nara, village);
    if (byName.has(name)) return dismiss(...nameOfAnotherKey(name));
    bus.publish(arrivalSubject, utf8(`${relayId} ${village} ${publicKey} ${name}`));
    const address = await addresses.take(name, source);
    if (!address.ok) return dismiss(...address.refusal);
    const meshIp = address.value;
    let hasLeft = false;
    let callNara: Call | undefined;
    const call: Call = async (...request) => callNara?.(...request) ?? refuse("unreachable");
    const onBus = serveOnBus(bus, { village, meshIp: addresses.onBus(meshIp) }, source, call);
    const lookUps = bus.subscribe(lookUpSubject(village, name), async () =>
      utf8(`${publicKey} ${meshIp}`),
    );
    const leave = (): void => {
      if (hasLeft) return;
      hasLeft = true;
      byName.delete(name);
      onBus.cancel();
      lookUps.cancel();
      addresses.release(name);
    };
    await waitAtMost(clock, maxWaitForBusMs, onBus.ready);
    callNara = nara.welcome(meshIp, leave);
    if (callNara === undefined) return leave();
    const dismissAndLeave: PresentNara["dismiss"] = (...refusal) => {
      dismiss(...refusal);
      leave();
    };
    byName.set(name, {
      name,
      publicKey,
      meshIp,
      village,
      source,
      call: callNara,
      dismiss: dismissAndLeave,
    });
  };

  return {
    byName,
    hasComeElsewhere: (name) => elsewhere.has(name),
    forget(erased) {
      for (const name of [...elsewhere.keys()]) if (erased.has(name)) elsewhere.delete(name);
    },
    async find(village, name) {
      const here = byName.get(name);
      if (here?.village === village) return here;
      const answer = await bus.request(
        lookUpSubject(village, name),
        new Uint8Array(),
        maxWaitForBusMs,
      );
      const [publicKey = "", meshIp] = answer.ok ? fromUtf8(answer.value).split(" ") : [];
      return meshIp === undefined ? undefined : { name, publicKey, meshIp };
    },
    async add(nara) {
      const arrived = Promise.resolve(arrivals.get(nara.name)).then(() => arrive(nara));
      arrivals.set(nara.name, arrived);
      await arrived;
      if (arrivals.get(nara.name) === arrived) arrivals.delete(nara.name);
    },
  };
}

export const nameOfAnotherKey = (name: string): TunnelRefusal => [
  closeCode.policy,
  `the name ${name} belongs to another key here`,
];
