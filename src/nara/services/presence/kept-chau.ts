/**
 * The chau that the relay keeps for this nara. The relay publishes it if the nara disappears, for
 * example because the browser quits. (docs/explanation/hosts.md)
 */
import type { Cancel } from "../../base/ports.ts";
import { chau, chauPayload } from "../../events/presence.ts";
import { encodeSyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface KeptChau {
  /** Leaves a new chau with the relay now, and then regularly until `withdraw`. */
  renew(): void;
  /** The relay must not publish it any more. */
  withdraw(): void;
}

const renewEveryMs = 15_000;
/**
 * A chau only counts if it is later than everything that others report about this nara
 * (docs/reference/protocol/presence-and-life.md, Traps). So its time is after the next renewal, with 10 s for
 * differences between clocks. When the relay publishes it, that time has passed, unless its server stops.
 */
const aheadNs = 25_000_000_000n;

export function createKeptChau(nara: ServiceContext): KeptChau {
  const { leaveChau } = nara.mesh;
  if (leaveChau === undefined) return { renew: () => {}, withdraw: () => {} };
  let cancelNext: Cancel = () => {};
  const renew = (): void => {
    cancelNext();
    cancelNext = nara.after(renewEveryMs, renew);
    const signed = nara.sign(chau, chauPayload(nara.me), { atNs: nara.clock.nowNs() + aheadNs });
    if (signed.ok) leaveChau(encodeSyncEvent(signed.value));
  };
  return {
    renew,
    withdraw() {
      cancelNext();
      leaveChau("");
    },
  };
}
