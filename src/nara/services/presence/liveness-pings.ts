/**
 * Pings silent neighbours before they time out and become MISSING. A response counts as liveness
 * evidence, and is shared as a `ping` event (docs/reference/protocol/presence-and-life.md §5,
 * Verification ping). If a neighbour does not respond, the plaza may have lost its chau, so the
 * chau is requested from other naras.
 */

import { detach } from "../../base/listeners.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { ping } from "../../events/ping.ts";
import { isAbsent } from "../../life/evidence.ts";
import { canReach, isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Neighbourhood } from "./neighbourhood.ts";

/**
 * How long a neighbour must be silent before the first ping. If the ping fails, the neighbour's
 * chau is requested. A chau older than five minutes is ignored, so this delay must be shorter than
 * that.
 */
const pingAfterMs = 240_000;
const pingIntervalMs = 45_000;
/**
 * The silence before this nara tests its own connection. It exceeds the usual time between
 * heartbeats, so that the test is rare.
 */
const echoAfterMs = 180_000;
/** Rate limits, so that Sybil identities cannot cause much traffic by falling silent. */
const perMinute = { pings: 60, chauLookups: 6 };

/**
 * Sends an echo (a message from this nara to itself over the plaza) while any neighbour is close to
 * a timeout, to detect whether this nara is losing messages.
 */
export function probeOwnConnection(nara: ServiceContext, neighbourhood: Neighbourhood): void {
  const silentSinceS = (msOf(nara.clock.nowNs()) - echoAfterMs) / 1000;
  if (
    neighbourhood
      .all()
      .some((neighbour) => isOnline(neighbour) && neighbour.life.lastSeenS < silentSinceS)
  )
    nara.sendEcho();
}

/**
 * Creates the check, which must be called every few seconds.
 *
 * @param onUnresponsive Called with the name of an online neighbour that did not respond to its
 *   first ping.
 */
export function createSilenceCheck(
  nara: ServiceContext,
  neighbourhood: Neighbourhood,
  onUnresponsive: (name: string) => void,
): () => void {
  const { me, clock, keyring, offlineTracker, lives, mesh, trust } = nara;
  const isWithinRate = createRateLimit(clock, 2);
  /** When each neighbour that is still silent was last pinged, in Unix milliseconds. */
  let pingedAtMs = new Map<string, number>();
  const nowMs = (): number => msOf(clock.nowNs());

  /**
   * Returns whether a neighbour needs a ping. That includes neighbours whose state is unknown,
   * because they may be online.
   */
  const isSilent = (neighbour: Neighbour): boolean =>
    isOnline(neighbour)
      ? Math.min(nowMs() - neighbour.life.lastSeenS * 1000, offlineTracker.connectedForMs()) >=
        pingAfterMs
      : !isAbsent(neighbour.life);

  const respondsToPing = async (name: string): Promise<boolean> => {
    const response = await mesh.client.pingProvenAddress(name);
    if (!response.ok || response.value.publicKey !== keyring.keyOf(name)) return false;
    lives.recordContact(name, nowMs());
    const rtt = Math.round(response.value.rttMs * 10) / 10;
    // A ping event with a round-trip time of 0 ms is invalid (§5).
    if (rtt > 0) nara.emit(ping, { observer: me.name, target: name, rtt });
    return true;
  };

  const probe = async (neighbour: Neighbour, isFirstPing: boolean): Promise<void> => {
    const { name } = neighbour;
    if (canReach(nara, name) && (await respondsToPing(name))) return;
    if (isFirstPing && isOnline(neighbour) && isWithinRate("chauLookups", perMinute.chauLookups))
      onUnresponsive(name);
  };

  return () => {
    if (mesh.address() === undefined) return;
    const silent = neighbourhood.all().filter(isSilent);
    const earlier = pingedAtMs;
    pingedAtMs = new Map();
    for (const neighbour of silent.sort((a, b) => trust.mostTrustedFirst(a.name, b.name))) {
      const lastMs = earlier.get(neighbour.name);
      const isDue =
        lastMs === undefined || (isOnline(neighbour) && nowMs() - lastMs >= pingIntervalMs);
      if (isDue && isWithinRate("pings", perMinute.pings)) {
        pingedAtMs.set(neighbour.name, nowMs());
        detach(probe(neighbour, lastMs === undefined), nara.log);
      } else if (lastMs !== undefined) pingedAtMs.set(neighbour.name, lastMs);
    }
  };
}
