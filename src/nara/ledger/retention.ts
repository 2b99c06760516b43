/**
 * Limits how many similar events the ledger retains. There is one limit for the pings to each
 * target, and one for each "pair" of observer and subject of observations. A new event's "rivals"
 * are the stored events that count against the same limit.
 *
 * An event is "trusted" if a trusted nara has signed it or vouches for it. Independently of that,
 * an observation is "hearsay" if its author has not signed it, so that it rests on the word of the
 * peers that sent it.
 *
 * "§5" refers to docs/reference/protocol/events-and-ledger.md (Ping retention; Add, observation).
 *
 * Differences from the Go implementation:
 * - Hearsay never displaces a signed observation of its pair.
 * - A trusted observation displaces hearsay before it displaces signed observations.
 * - One observer cannot displace the pings of all other observers.
 * - Status changes do not displace the first-seen observation of their pair.
 * - The number of restarts per pair is bounded even without a checkpoint.
 */
import { actorOf, type SyncEvent } from "../events/sync-event.ts";

/** Maximum number of pings to one target, across all observers (§5). */
const maxPingsPerTarget = 5;
/** Once a pair has this many observations, a new one normally displaces an older one (§5). */
export const maxObservationsPerPair = 20;
/**
 * Maximum number of restart observations per pair if no checkpoint summarises them. A nara that
 * restarts daily reaches this after almost three years.
 */
export const maxRestartsPerPair = 1000;

/** An event with fewer rivals than this is always admitted. */
export const minRivalsForLimit = Math.min(maxPingsPerTarget, maxObservationsPerPair);

export interface EventWithTrust {
  readonly event: SyncEvent;
  readonly isHearsay: boolean;
  /** Whether a trusted nara has signed the event or vouches for it. */
  readonly isTrusted: boolean;
}

export interface Rival {
  readonly slot: number;
  readonly event: SyncEvent;
}

type RivalWithTrust = Rival & EventWithTrust;

export interface Admission {
  /** The event that must be evicted, or undefined if the limit has not been reached. */
  readonly displaced: Rival | undefined;
}

/**
 * The decision about a new event. `outdated` rejects it, because its rivals are newer or better
 * attested.
 */
export type AdmissionVerdict = Admission | "outdated";

export const admitted: Admission = { displaced: undefined };

/**
 * Decides whether a new ping is admitted. `rivals` are the stored pings to the same target, in
 * order of arrival.
 *
 * At the limit, the observer with the most pings (including the new ping) loses its oldest ping. In
 * a tie, the observer of the new ping loses. A ping that would displace a ping of its own observer
 * is admitted only if it is newer.
 */
export function admitPing(event: SyncEvent, rivals: readonly Rival[]): AdmissionVerdict {
  if (rivals.length < maxPingsPerTarget) return admitted;
  const counts = pingsByObserver([...rivals.map((rival) => rival.event), event]);
  const countOf = (ping: SyncEvent): number => counts.get(actorOf(ping)) ?? 0;
  const most = Math.max(...counts.values());
  const fromMostActive = rivals.filter((rival) => countOf(rival.event) === most);
  const fromSameObserver = fromMostActive.filter(
    (rival) => actorOf(rival.event) === actorOf(event),
  );
  const oldest = oldestOf(fromSameObserver) ?? oldestOf(fromMostActive);
  if (oldest === undefined) return "outdated";
  const mayDisplace = countOf(event) < most || event.tsNs > oldest.event.tsNs;
  return mayDisplace ? { displaced: oldest } : "outdated";
}

function pingsByObserver(pings: readonly SyncEvent[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const ping of pings) counts.set(actorOf(ping), (counts.get(actorOf(ping)) ?? 0) + 1);
  return counts;
}

/**
 * Decides whether a new observation is admitted. `pair` holds the stored observations with the same
 * observer and subject, in order of arrival.
 *
 * @param hasCheckpoint returns whether enough trusted voters have signed a checkpoint about the
 *   subject. Such a checkpoint summarises old restarts, so they may be evicted
 */
export function admitObservation(
  { isHearsay, isTrusted }: EventWithTrust,
  pair: readonly RivalWithTrust[],
  hasCheckpoint: () => boolean,
): AdmissionVerdict {
  if (pair.length < maxObservationsPerPair) return admitted;
  // A trusted observation displaces untrusted hearsay first, then other hearsay. Untrusted hearsay
  // can displace only untrusted hearsay.
  const hearsay = pair.filter((rival) => rival.isHearsay);
  const untrusted = hearsay.filter((rival) => !rival.isTrusted);
  if (isTrusted && untrusted.length > 0) return { displaced: oldestOf(untrusted) };
  const candidates = isTrusted ? hearsay : untrusted;
  if (isHearsay) {
    return candidates.length === 0
      ? "outdated"
      : displaceLeastImportant(candidates, pair, hasCheckpoint);
  }
  const displaced = oldestOf(candidates.filter(isStatusChange)) ?? oldestOf(candidates);
  return displaced === undefined
    ? displaceLeastImportant(pair, pair, hasCheckpoint)
    : { displaced };
}

function displaceLeastImportant(
  candidates: readonly Rival[],
  pair: readonly Rival[],
  hasCheckpoint: () => boolean,
): Admission {
  const displaced = oldestOf(candidates.filter(isStatusChange));
  if (displaced !== undefined) return { displaced };
  const mayEvictRestart = pair.length >= maxRestartsPerPair || hasCheckpoint();
  return mayEvictRestart ? { displaced: oldestOf(candidates) } : admitted;
}

const isStatusChange = ({ event }: Rival): boolean =>
  event.kind === "observation" && event.payload.type === "status-change";

/** Returns the oldest rival, or the first of them in a tie. */
const oldestOf = (rivals: readonly Rival[]): Rival | undefined =>
  rivals.reduce<Rival | undefined>(
    (oldest, rival) =>
      oldest !== undefined && oldest.event.tsNs <= rival.event.tsNs ? oldest : rival,
    undefined,
  );
