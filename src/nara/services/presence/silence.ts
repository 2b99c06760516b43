/**
 * Calls silent neighbours before they become MISSING. An answer is a contact, and is emitted as a `ping` event
 * (docs/reference/protocol/presence-and-life.md §5, Verification ping). If a neighbour does not answer, the
 * plaza may have lost its chau, so others are asked for it.
 */
import { msOf } from "../../base/nanoseconds.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { ping } from "../../events/ping.ts";
import { isAbsent } from "../../life/fold.ts";
import { canCall, isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Neighbourhood } from "./neighbourhood.ts";

/** A chau that is fetched after this silence still counts as evidence. */
const callAfterMs = 240_000;
const callAgainAfterMs = 45_000;
/** Usual pauses between evidence are shorter, so that echoes are rare. */
const echoAfterMs = 180_000;
/** Invented naras that fall silent must not cause much traffic. */
const perMinute = { calls: 60, questions: 6 };

/** A silence may be the fault of this nara. So it tests its own listening while a neighbour may become MISSING. */
export function checkOwnListening(nara: ServiceContext, neighbourhood: Neighbourhood): void {
  const silentSinceS = (msOf(nara.clock.nowNs()) - echoAfterMs) / 1000;
  if (neighbourhood.all().some((other) => isOnline(other) && other.life.lastSeenS < silentSinceS))
    nara.sendEcho();
}

/**
 * @param onUnanswered gets the name of an online neighbour that has not answered its first call
 * @returns a function to call every few seconds
 */
export function createSilenceCheck(
  nara: ServiceContext,
  neighbourhood: Neighbourhood,
  onUnanswered: (name: string) => void,
): () => void {
  const { me, clock, keyring, listening, lives, mesh, trust } = nara;
  const isWithinRate = createRateLimit(clock, 2);
  /** When each neighbour that is still silent was last called, Unix ms. */
  let calledAtMs = new Map<string, number>();
  const nowMs = (): number => msOf(clock.nowNs());

  /** A nara that is only known from old events may be online, too. */
  const isSilent = (neighbour: Neighbour): boolean =>
    isOnline(neighbour)
      ? Math.min(nowMs() - neighbour.life.lastSeenS * 1000, listening.listenedForMs()) >=
        callAfterMs
      : !isAbsent(neighbour.life);

  const isAnswering = async (name: string): Promise<boolean> => {
    const answer = await mesh.client.pingProvenAddress(name);
    if (!answer.ok || answer.value.publicKey !== keyring.keyOf(name)) return false;
    lives.takeContact(name, nowMs());
    const rtt = Math.round(answer.value.rttMs * 10) / 10;
    // A ping event with a round trip of 0 ms is invalid (§5).
    if (rtt > 0) nara.emit(ping, { observer: me.name, target: name, rtt });
    return true;
  };

  const call = async (neighbour: Neighbour, isFirstCall: boolean): Promise<void> => {
    const { name } = neighbour;
    if (canCall(nara, name) && (await isAnswering(name))) return;
    if (isFirstCall && isOnline(neighbour) && isWithinRate("questions", perMinute.questions))
      onUnanswered(name);
  };

  return () => {
    if (mesh.address() === "") return;
    const silent = neighbourhood.all().filter(isSilent);
    const earlier = calledAtMs;
    calledAtMs = new Map();
    for (const neighbour of silent.sort((a, b) => trust.mostTrustedFirst(a.name, b.name))) {
      const lastMs = earlier.get(neighbour.name);
      const isDue =
        lastMs === undefined || (isOnline(neighbour) && nowMs() - lastMs >= callAgainAfterMs);
      if (isDue && isWithinRate("calls", perMinute.calls)) {
        calledAtMs.set(neighbour.name, nowMs());
        void call(neighbour, lastMs === undefined);
      } else if (lastMs !== undefined) calledAtMs.set(neighbour.name, lastMs);
    }
  };
}
