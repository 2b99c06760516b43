/**
 * The naras that are at this relay now: residents, and visitors with a tunnel. Each has a name of its own, an
 * address, and a subscription on the bus. If the same nara comes again, here or at another relay, the newer
 * connection stays.
 */
import { randomUUID } from "node:crypto";
import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import { refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/wait-at-most.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { Bus } from "../cluster/bus.ts";
import { closeCode } from "../entry/connection.ts";
import type { Source } from "../entry/source.ts";
import type { NaraKey } from "../plaza/introductions.ts";
import type { MeshAddresses, TunnelRefusal } from "./addresses.ts";
import { serveOnBus } from "./bus-calls.ts";
import type { Call } from "./calls.ts";

export interface ArrivingNara extends NaraKey {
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

export interface PresentNara extends MeshHint, Pick<ArrivingNara, "source" | "dismiss"> {
  readonly call: Call;
}

export interface PresentNaras {
  readonly byName: ReadonlyMap<string, PresentNara>;
  /** Welcomes the nara, or dismisses it. Its name must be claimed already. */
  add(nara: ArrivingNara): Promise<void>;
}

export interface PresentNarasParts {
  readonly clock: Pick<Clock, "after">;
  readonly bus: Bus;
  readonly addresses: MeshAddresses;
  /** The nara has arrived at this relay or another one. */
  onArrival(nara: NaraKey): void;
}

/** A message is `RELAY KEY NAME`. */
const arrivalSubject = "arrivals";
/** How long a nara waits until other relays can reach it. The bus may be slow. */
const maxWaitForBusMs = 1000;

export function createPresentNaras(parts: PresentNarasParts): PresentNaras {
  const { clock, bus, addresses } = parts;
  const relayId = randomUUID();
  const byName = new Map<string, PresentNara>();
  /** The naras with one name arrive one after the other. */
  const arrivals = new Map<string, Promise<unknown>>();

  const dismissEarlier = ({ name, publicKey }: NaraKey): void => {
    const earlier = byName.get(name);
    if (earlier?.publicKey === publicKey)
      earlier.dismiss(closeCode.policy, "opened again elsewhere");
    parts.onArrival({ name, publicKey });
  };
  bus.subscribe(arrivalSubject, (message) => {
    const [relay, publicKey = "", name = ""] = fromUtf8(message).split(" ");
    if (relay !== relayId) dismissEarlier({ name, publicKey });
    return undefined;
  });

  const arrive = async (nara: ArrivingNara): Promise<void> => {
    const { name, publicKey, source, dismiss } = nara;
    dismissEarlier(nara);
    if (byName.has(name)) return dismiss(...nameOfAnotherKey(name));
    bus.publish(arrivalSubject, utf8(`${relayId} ${publicKey} ${name}`));
    const address = await addresses.take(name, source);
    if (!address.ok) return dismiss(...address.refusal);
    let hasLeft = false;
    let callNara: Call | undefined;
    const call: Call = async (...request) => callNara?.(...request) ?? refuse("unreachable");
    const onBus = serveOnBus(bus, addresses.onBus(address.value), source, call);
    const leave = (): void => {
      if (hasLeft) return;
      hasLeft = true;
      byName.delete(name);
      onBus.cancel();
      addresses.release(name);
    };
    await waitAtMost(clock, maxWaitForBusMs, onBus.ready);
    callNara = nara.welcome(address.value, leave);
    if (callNara === undefined) return leave();
    const dismissAndLeave: PresentNara["dismiss"] = (...refusal) => {
      dismiss(...refusal);
      leave();
    };
    const meshIp = address.value;
    byName.set(name, { name, publicKey, meshIp, source, call: callNara, dismiss: dismissAndLeave });
  };

  return {
    byName,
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
