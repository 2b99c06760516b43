/** The services of the protocol, which every nara runs. */

import { builtInService, type Service } from "../runtime/service.ts";
import { checkpointsService } from "./checkpoints/checkpoints.ts";
import { coordinatesService } from "./coordinates/coordinates.ts";
import { directService } from "./gossip/direct-delivery.ts";
import { gossipService } from "./gossip/gossip.ts";
import { historyService } from "./history/history.ts";
import { postcardsService } from "./postcards/postcards.ts";
import { presenceService } from "./presence/presence.ts";
import { socialService } from "./social/social.ts";
import { stashService } from "./stash/stash.ts";
import { trendsService } from "./trends.ts";

/**
 * Connects the stash to the presence service. The stash service cannot do that itself, because the
 * protocol requires that it depend on no other service.
 */
const stashStatusService = builtInService({
  name: "stash-status",
  needs: { stash: stashService, presence: presenceService },
  setup(_nara, { stash, presence }) {
    presence.contributeToStatus({ stash: stash.stats });
    presence.retain(stash.hasNoteOf);
    return {};
  },
});

/**
 * Services start in this order, and stop in reverse order. The order of their `setup` calls follows
 * from their `needs`.
 */
const protocolServices = [
  gossipService,
  directService,
  trendsService,
  historyService,
  coordinatesService,
  stashService,
  stashStatusService,
  checkpointsService,
  socialService,
  postcardsService,
] as const;

/**
 * Returns all services in start order. Presence is last, so it stops first, and its chau goes out
 * before any other service can delay shutdown.
 */
export const listServices = (added: readonly Service[]): readonly Service[] => [
  ...protocolServices,
  ...added,
  presenceService,
];

export type ProtocolService = (typeof protocolServices)[number];
