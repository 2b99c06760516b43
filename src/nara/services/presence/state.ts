/** What the files of presence share. */
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext, TimelineNote } from "../../runtime/service.ts";
import type { HowdyCoordinator } from "./howdy-coordinator.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import type { OwnState } from "./own-state.ts";

/** Gets notified when something has changed. */
export interface PresenceListener {
  onOwnChange(): void;
  onNeighbour(name: string): void;
  /** A neighbour was forgotten. */
  onForgotten(name: string): void;
  onNote(note: TimelineNote): void;
  /** This nara can receive messages again. @param sinceNs since when it could not, Unix nanoseconds */
  onMissedMessages(sinceNs: bigint): void;
  /** A neighbour has shown that it is online. This is what was known of it before and after that. */
  onSeenAlive(before: Neighbour | undefined, after: Neighbour): void;
}

export interface PresenceState {
  readonly nara: ServiceContext;
  readonly own: OwnState;
  readonly neighbourhood: Neighbourhood;
  readonly listener: PresenceListener;
  readonly coordinator: HowdyCoordinator;
  readonly shortMemory: boolean;
  /** The nara does not use the plaza, and sends its events only in zines. */
  readonly gossipsOnly: boolean;
}
