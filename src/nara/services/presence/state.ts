/** What the files of presence share. Change a known neighbour with {@link changeNeighbour}. */

import { secondsOf } from "../../base/nanoseconds.ts";
import type { SyncEventOf } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import type { Neighbour, Neighbourhood } from "../../neighbours/neighbourhood.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { TimelineNote } from "../../runtime/timeline-note.ts";
import type { HowdyCoordinator } from "./howdy-coordinator.ts";
import type { OwnState } from "./own-state.ts";
import type { ReportLimit } from "./report-limit.ts";
import type { StartTimeVotes } from "./start-time-votes.ts";

/** Gets notified when something has changed. */
export interface PresenceListener {
  onOwnChange(): void;
  onNeighbour(name: string): void;
  /** A neighbour was forgotten. */
  onForgotten(name: string): void;
  onNote(note: TimelineNote): void;
  /** See `ListeningParts`. */
  onMissedMessages(sinceNs: bigint): void;
  /** A neighbour has shown that it is online. These are its records before and after that. */
  onSeenAlive(before: Neighbour | undefined, after: Neighbour): void;
}

export interface PresenceState {
  readonly nara: ServiceContext;
  readonly own: OwnState;
  readonly neighbourhood: Neighbourhood;
  readonly listener: PresenceListener;
  readonly coordinator: HowdyCoordinator;
  readonly startTimeVotes: StartTimeVotes;
  readonly takeReport: ReportLimit;
  readonly shortMemory: boolean;
  /** The nara does not use the plaza, and sends its events only in zines. */
  readonly gossipsOnly: boolean;
}

/** Replaces the record of a neighbour, and notifies the listener. */
export function changeNeighbour(
  { neighbourhood, listener }: Pick<PresenceState, "neighbourhood" | "listener">,
  neighbour: Neighbour,
): void {
  neighbourhood.put(neighbour);
  listener.onNeighbour(neighbour.name);
}

/** A nara's latest chau or hey_there in the ledger. */
export const latestEvent = <Kind extends "chau" | "hey-there">(
  { nara }: Pick<PresenceState, "nara">,
  kind: Kind,
  name: string,
): SyncEventOf<Kind> | undefined => oldestFirst(nara.ledger.targeting(kind, name)).at(-1);

/** The time of {@link latestEvent}; 0 if there is none. */
export const latestEventNs = (
  state: Pick<PresenceState, "nara">,
  kind: "chau" | "hey-there",
  name: string,
): bigint => latestEvent(state, kind, name)?.tsNs ?? 0n;

/** The last trusted status change about a nara before its return. */
export const lastChangeBefore = (
  { nara: { ledger } }: Pick<PresenceState, "nara">,
  name: string,
  returnedNs: bigint,
): SyncEventOf<"observation"> | undefined =>
  oldestFirst(ledger.targeting("observation", name)).findLast(
    ({ id, tsNs, payload }) => tsNs < returnedNs && payload.online_state && ledger.isTrusted(id),
  );

/** Wall-clock time in whole Unix seconds. */
export const nowS = ({ nara }: Pick<PresenceState, "nara">): number =>
  secondsOf(nara.clock.nowNs());
