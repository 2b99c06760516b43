/**
 * The registry of all built-in services. To add a service, add it to `builtInServices`. Pages
 * import only types from this module.
 */

import { builtInService, type Service } from "../runtime/service.ts";
import type { CommandsOf, ViewsOf } from "../runtime/service-api.ts";
import { abuseReportsService } from "./abuse-reports.ts";
import { acquaintancesService } from "./acquaintances/acquaintances.ts";
import { backupService } from "./backup.ts";
import { checkpointsService } from "./checkpoints/checkpoints.ts";
import { connectivityService } from "./connectivity.ts";
import { coordinatesService } from "./coordinates/coordinates.ts";
import { dreamsService } from "./dreams/dreams.ts";
import { friendsService } from "./friends/friends.ts";
import { directService } from "./gossip/direct.ts";
import { gossipService } from "./gossip/gossip.ts";
import { historyService } from "./history/history.ts";
import { notificationsService } from "./notifications.ts";
import { oneDeviceService } from "./one-device.ts";
import { ownCloutService } from "./own-clout/own-clout.ts";
import { postcardsService } from "./postcards/postcards.ts";
import { presenceService } from "./presence/presence.ts";
import { recallService } from "./recall/recall.ts";
import { rockPaperScissorsService } from "./rock-paper-scissors/rock-paper-scissors.ts";
import { socialService } from "./social/social.ts";
import { stashService } from "./stash/stash.ts";
import { trendsService } from "./trends.ts";
import { albumService } from "./user-data/album.ts";
import { plantService } from "./user-data/plant.ts";
import { preferencesService } from "./user-data/preferences.ts";
import { recoveryKeysService } from "./user-data/recovery-keys.ts";
import { syncService } from "./user-data/sync.ts";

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
const builtInServices = [
  oneDeviceService,
  gossipService,
  directService,
  trendsService,
  historyService,
  ownCloutService,
  coordinatesService,
  connectivityService,
  recallService,
  stashService,
  stashStatusService,
  checkpointsService,
  syncService,
  preferencesService,
  recoveryKeysService,
  socialService,
  postcardsService,
  friendsService,
  dreamsService,
  albumService,
  plantService,
  acquaintancesService,
  backupService,
  abuseReportsService,
  notificationsService,
  rockPaperScissorsService,
] as const;

/**
 * Returns all services in start order. Presence is last, so it stops first, and its chau goes out
 * before any other service can delay shutdown.
 */
export const listServices = (extraServices: readonly Service[]): readonly Service[] => [
  ...builtInServices,
  ...extraServices,
  presenceService,
];

type ListedService = (typeof builtInServices)[number];
export type ServiceViews = ViewsOf<ListedService>;
export type ServiceCommands = CommandsOf<ListedService>;
