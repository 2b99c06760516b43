/**
 * Limits the number of similar events: pings to the same target, and observations by the same
 * observer about the same subject ("pair") (docs/reference/protocol/events-and-ledger.md §5, Ping retention
 * and Add, observation).
 *
 * There are some differences from the reference. Hearsay never displaces a signed observation of its
 * pair, and a trusted observation displaces hearsay before signed ones. The pings of one observer cannot
 * displace those of all others. Status changes do not displace the first-seen of their pair. The number
 * of restarts of a pair is limited even without a checkpoint.
 */
import { actorOf, type SyncEvent } from "../events/sync-event.ts";

/** Pings to one target by all observers together (§5). */
const maxPingsPerTarget = 5;
/** With this number of observations of a pair, each new one displaces another (§5). */
export const maxObservationsPerPair = 20;
/**
 * Restarts of a pair without a checkpoint. A nara that restarts daily reaches it after almost three
 * years.
 */
export const maxRestartsPerPair = 1000;

/** With fewer rivals an event is always added. */
export const fewestRivals = Math.min(maxPingsPerTarget, maxObservationsPerPair);

export interface EventWithTrust {
  readonly event: SyncEvent;
  readonly isHearsay: boolean;
  /** Whether a trusted nara has signed it, or vouches for it. */
  readonly isTrusted: boolean;
}

export interface Rival {
  readonly slot: number;
  readonly event: SyncEvent;
}

type RivalWithTrust = Rival & EventWithTrust;

export interface RoomForEvent {
  /** The event that must be forgotten; undefined if there is room. */
  readonly displaced: Rival | undefined;
}

/** `outdated`: the event is not added, because its rivals are newer or better proven. */
export type AdmissionVerdict = RoomForEvent | "outdated";

export const admitted: RoomForEvent = { displaced: undefined };

/**
 * Decides whether a new ping is added. `rivals` are the pings to the same target, in order of arrival.
 *
 * It displaces the oldest ping of the observer with the most pings, counting the new one. If
 * several observers have the most, it displaces the oldest ping of its own observer if that is one
 * of them, else the oldest of all of these. In both cases the new ping must be newer than the
 * displaced one.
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
 * Decides whether a new observation is added. `pair` are those by the same observer about the same
 * subject, in order of arrival.
 *
 * @param hasCheckpoint whether there is a proven checkpoint about the subject, which contains the
 * old restarts
 */
export function admitObservation(
  { isHearsay, isTrusted }: EventWithTrust,
  pair: readonly RivalWithTrust[],
  hasCheckpoint: () => boolean,
): AdmissionVerdict {
  if (pair.length < maxObservationsPerPair) return admitted;
  // A trusted observation displaces untrusted hearsay first, then other hearsay. Untrusted hearsay only
  // displaces untrusted hearsay.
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
): RoomForEvent {
  const displaced = oldestOf(candidates.filter(isStatusChange));
  if (displaced !== undefined) return { displaced };
  const mayGo = pair.length >= maxRestartsPerPair || hasCheckpoint();
  return mayGo ? { displaced: oldestOf(candidates) } : admitted;
}

const isStatusChange = ({ event }: Rival): boolean =>
  event.kind === "observation" && event.payload.type === "status-change";

/** The oldest one, and of equally old ones the first. */
const oldestOf = (rivals: readonly Rival[]): Rival | undefined =>
  rivals.reduce<Rival | undefined>(
    (oldest, rival) =>
      oldest !== undefined && oldest.event.tsNs <= rival.event.tsNs ? oldest : rival,
    undefined,
  );
