/**
 * Finds out whether the nara can reach others now. A connection can die without notice, for example
 * during a sleep, and then counts as open for up to 45 s. So the plaza must answer a ping.
 */
import type { Clock, Plaza, PlazaLink } from "../nara/base/ports.ts";
import { waitAtMost } from "../nara/base/wait-at-most.ts";
import type { Nara } from "../nara/nara.ts";
import { isConnected } from "./is-connected.ts";

export interface Reachability {
  /** The nara must use this plaza. */
  readonly plaza: Plaza;
  reachesOthers(nara: Pick<Nara, "view">): Promise<boolean>;
}

const pingTimeoutMs = 4000;

export function watchReachability(plaza: Plaza, clock: Pick<Clock, "after">): Reachability {
  let link: PlazaLink | undefined;
  return {
    plaza: {
      ...plaza,
      connect(attempt) {
        link = plaza.connect(attempt);
        return link;
      },
    },
    async reachesOthers(nara) {
      if (nara.view().plaza.state !== "open" || link?.ping === undefined) return isConnected(nara);
      let hasAnswered = false;
      const answered = link.ping().then(() => {
        hasAnswered = true;
      });
      await waitAtMost(clock, pingTimeoutMs, answered);
      return hasAnswered;
    },
  };
}
