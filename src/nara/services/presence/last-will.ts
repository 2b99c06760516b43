/**
 * Maintains this nara's last will: a signed chau that the relay (the part of the server that
 * forwards mesh requests) publishes if the nara disappears, for example because the browser quits
 * (docs/explanation/browser.md).
 */
import type { Cancel } from "../../base/ports.ts";
import { chau, chauPayload } from "../../events/presence.ts";
import { encodeSyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface LastWill {
  /** Sends a fresh last will to the relay now, and then periodically until `withdraw` is called. */
  renew(): void;
  /** Deletes the last will at the relay. */
  withdraw(): void;
}

const lastWillRenewalMs = 15_000;
/**
 * How far in the future a last will is dated. A chau takes effect only if it is later than every
 * other event about its author (presence-and-life.md, section "Traps"). The last will is therefore
 * dated at its next renewal (15 s ahead), plus 10 s for clock skew.
 */
const lastWillAheadNs = 25_000_000_000n;
/**
 * The same, when the relay is about to publish it. It only has to outlast the relay's shutdown. Go
 * naras count several restarts if the nara starts again before that date.
 */
const signOffAheadNs = 2_000_000_000n;

export function createLastWill(nara: ServiceContext): LastWill {
  const { setLastWill } = nara.mesh;
  if (setLastWill === undefined) return { renew: () => {}, withdraw: () => {} };
  let cancelNext: Cancel = () => {};
  const renew = (): void => {
    cancelNext();
    cancelNext = nara.after(lastWillRenewalMs, renew);
    const aheadNs = nara.mesh.relayStatus?.()?.isSigningOff ? signOffAheadNs : lastWillAheadNs;
    const signed = nara.sign(chau, chauPayload(nara.me), {
      atNs: nara.clock.nowNs() + aheadNs,
    });
    if (signed.ok) setLastWill(encodeSyncEvent(signed.value));
  };
  return {
    renew,
    withdraw(): void {
      cancelNext();
      setLastWill(undefined);
    },
  };
}
