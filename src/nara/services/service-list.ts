/**
 * The registry of all built-in services. To add a service, add it to `builtInServices`. Pages
 * import only types from this module.
 */

import { abuseReportsService } from "../../app/services/abuse-reports.ts";
import { backupService } from "../../app/services/backup.ts";
import { connectivityService } from "../../app/services/connectivity.ts";
import { dreamsService } from "../../app/services/dreams/dreams.ts";
import { friendsService } from "../../app/services/friends/friends.ts";
import { notificationsService } from "../../app/services/notifications.ts";
import { oneDeviceService } from "../../app/services/one-device.ts";
import { ownCloutService } from "../../app/services/own-clout/own-clout.ts";
import { presentsService } from "../../app/services/presents.ts";
import { recallService } from "../../app/services/recall/recall.ts";
import { rockPaperScissorsService } from "../../app/services/rock-paper-scissors/rock-paper-scissors.ts";
import { albumService } from "../../app/services/user-data/album.ts";
import { deviceSyncService } from "../../app/services/user-data/device-sync.ts";
import { plantService } from "../../app/services/user-data/plant.ts";
import { preferencesService } from "../../app/services/user-data/preferences.ts";
import { recoveryKeysService } from "../../app/services/user-data/recovery-keys.ts";
import { builtInService, type Service } from "../runtime/service.ts";
import type { CommandsOf, ViewsOf } from "../runtime/service-api.ts";
import { checkpointsService } from "./checkpoints/checkpoints.ts";
import { coordinatesService } from "./coordinates/coordinates.ts";
import { directService } from "./gossip/direct.ts";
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
  deviceSyncService,
  preferencesService,
  recoveryKeysService,
  socialService,
  postcardsService,
  friendsService,
  dreamsService,
  albumService,
  plantService,
  presentsService,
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
