import { chooseCrypto } from "../../adapters/crypto/web-crypto.ts";
import { loadMqttJs } from "../../adapters/plaza/mqtt-plaza.ts";
import type { PolicyTracker } from "../../adapters/policy-tracker.ts";
import { delaySubscriptions } from "../../adapters/server-connection.ts";
import type { ServerTime } from "../../adapters/server-time.ts";
import { isConnected } from "../../app/view/view-parts.ts";
import type { Clock, Plaza, PlazaLink, Ports } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { watchDownload } from "../../shared/retry-download.ts";
import type { HostStorage } from "../storage/storage.ts";
import type { HostedNara } from "./hosted-nara.ts";

/**
 * How long the nara postpones publishing while the server's time is unknown. After that, it uses
 * the device's clock.
 */
const maxPublishDelayMs = 30_000;

export interface NaraFactoryDeps extends Pick<Ports, "clock" | "random" | "log"> {
  readonly values: HostStorage;
  readonly policy: PolicyTracker;
  readonly subtle: SubtleCrypto | undefined;
  readonly time: ServerTime;
}

/**
 * Resolves with all ports except the network, once a nara may start. It does not wait for the server's
 * time: if that reveals clock skew, host.ts restarts the nara.
 */
export async function preparePorts({
  clock,
  random,
  log,
  policy,
  subtle,
}: NaraFactoryDeps): Promise<Pick<Ports, "clock" | "random" | "log" | "crypto">> {
  void watchDownload(loadMqttJs());
  const crypto = await chooseCrypto(subtle, clock);
  await policy.loaded;
  return { clock, random, log, crypto };
}

/** Returns the plaza that the nara must use, and a check of its connection. */
export function preparePlaza(plaza: Plaza, { clock, time }: NaraFactoryDeps) {
  // A nara publishes only after it has subscribed, so delay subscribing until the clock is
  // verified. If a hey_there is dated in the future, the reference implementation ignores the
  // sender's status changes until that time.
  const timedPlaza = delaySubscriptions(plaza, () =>
    waitAtMost(clock, maxPublishDelayMs, time.known),
  );
  return watchReachability(timedPlaza, clock);
}

const pingTimeoutMs = 4000;

/**
 * Provides an active check of whether the nara can currently reach other naras. A connection can
 * die silently, for example during sleep, and then appears open for up to 45 s. The check therefore
 * pings the broker.
 *
 * The nara must use the returned `plaza`, through which the check tracks the current connection.
 */
function watchReachability(plaza: Plaza, clock: Pick<Clock, "after">) {
  let link: PlazaLink | undefined;
  return {
    plaza: {
      ...plaza,
      connect(attempt) {
        link = plaza.connect(attempt);
        return link;
      },
    } satisfies Plaza,
    async canReachPeers(nara: Pick<HostedNara, "view">): Promise<boolean> {
      const view = nara.view();
      if (view.plaza.state !== "open" || link?.ping === undefined) return isConnected(view);
      let hasResponded = false;
      const responded = link.ping().then(() => {
        hasResponded = true;
      });
      await waitAtMost(clock, pingTimeoutMs, responded);
      return hasResponded;
    },
  };
}
