/** What the files of presence share. */

import type { Listeners } from "../../base/listeners.ts";
import type { Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { HowdyCoordinator } from "./howdy-coordinator.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import type { OwnState } from "./own-state.ts";

/** A neighbour has shown that it is online. This is what was known of it before and after that. */
export interface Sighting {
  readonly before: Neighbour | undefined;
  readonly after: Neighbour;
}

export interface PresenceState {
  readonly nara: ServiceContext;
  readonly own: OwnState;
  readonly neighbourhood: Neighbourhood;
  readonly sightings: Listeners<Sighting>;
  readonly coordinator: HowdyCoordinator;
  readonly shortMemory: boolean;
  /** The nara does not use the plaza, and sends its events only in zines. */
  readonly gossipsOnly: boolean;
}
