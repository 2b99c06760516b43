/**
 * Decides which event a full series loses. Bookkeeping (heartbeats, greetings, pings and
 * observations) is replaceable: its kind assigns each event to a series of limited length
 * (events/event-kind.ts). A new event's "rivals" are the stored events of its series.
 *
 * The new event competes with its rivals, and the weakest loses: the worst attested, and among those
 * the oldest. In a tie, the new event loses. An event that was displaced would lose again, so it
 * stays out without a tombstone.
 *
 * For the Go implementation's rules, see docs/reference/protocol/events-and-ledger.md §5, and
 * docs/reference/differences.md, Ledger.
 */
import type { Replaceable } from "../events/event-kind.ts";
import { actorOf, isSigned, type SyncEvent } from "../events/sync-event.ts";

/** How well an event is attested. Hearsay is trusted if a trusted nara vouches for it. */
export const attestations = { untrustedHearsay: 0, trustedHearsay: 1, proven: 2 };

export interface Contender {
  readonly event: SyncEvent;
  /** One of {@link attestations}. */
  readonly attestation: number;
}

/**
 * Returns the event that a full series loses, which may be the new one. Returns undefined if the
 * series may grow towards its `unsignedLimit` instead.
 *
 * @param stored The series, in order of arrival.
 * @param hasCheckpoint Returns whether the ledger has a proven checkpoint about the target.
 */
export function selectLoser(
  added: Contender,
  stored: readonly Contender[],
  { limit, keepsEarliest, isShared, unsignedLimit = 0 }: Replaceable,
  hasCheckpoint: () => boolean,
): SyncEvent | undefined {
  // Signed events must not inherit the extra room of unsigned ones.
  const signed = stored.filter(({ event }) => isSigned(event));
  const rivals = isSigned(added.event) && signed.length >= limit ? signed : stored;
  const worst = Math.min(...rivals.map(({ attestation }) => attestation));
  if (added.attestation < worst) return added.event;
  const weakest = rivals
    .filter(({ attestation }) => attestation === worst)
    .map(({ event }) => event);
  if (added.attestation > worst) return oldestOf(weakest);
  if (!isSigned(added.event) && rivals.length < unsignedLimit && !hasCheckpoint()) return undefined;
  if (isShared) return oldestOf(ofBusiestActors(added.event, weakest));
  const exempt = keepsEarliest ? oldestOf([...weakest, added.event]) : undefined;
  return oldestOf([added.event, ...weakest].filter((event) => event !== exempt));
}

/**
 * Returns the events of the actors that have the most, counting the new event. If the new event's
 * actor is one of them and already has a stored event, only that actor's events are returned.
 */
function ofBusiestActors(added: SyncEvent, stored: readonly SyncEvent[]): readonly SyncEvent[] {
  const all = [added, ...stored];
  const ofSameActor = (event: SyncEvent) =>
    all.filter((other) => actorOf(other) === actorOf(event));
  const most = Math.max(...all.map((event) => ofSameActor(event).length));
  const own = ofSameActor(added);
  if (own.length === most && most > 1) return own;
  return all.filter((event) => ofSameActor(event).length === most);
}

/**
 * Returns the oldest of at least one event, or the first of them in a tie. Ids break a tie between
 * service events, or an author could leave each ledger with a different one.
 */
const oldestOf = (events: readonly SyncEvent[]): SyncEvent =>
  events.reduce((oldest, event) => {
    if (oldest.tsNs !== event.tsNs) return oldest.tsNs < event.tsNs ? oldest : event;
    return event.kind === "service" && event.id < oldest.id ? event : oldest;
  });
