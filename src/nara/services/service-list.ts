/**
 * The services that bring their own parts of the view and commands (runtime/service-api.ts). A new
 * service is one more line in this list. Pages import only its types.
 */

import type { CommandsOf, ViewsOf } from "../runtime/service-api.ts";
import { abuseReportsService } from "./abuse-reports.ts";
import { acquaintancesService } from "./acquaintances.ts";
import { checkpointsService } from "./checkpoints/checkpoints.ts";
import { dreamsService } from "./dreams/dreams.ts";
import { friendsService } from "./friends/friends.ts";
import { notificationsService } from "./notifications.ts";
import { postcardsService } from "./postcards/postcards.ts";
import { rockPaperScissorsService } from "./rock-paper-scissors.ts";
import { socialService } from "./social/social.ts";
import { stashService } from "./stash/stash.ts";
import { albumService } from "./user-data/album.ts";
import { backupService } from "./user-data/backup.ts";
import { plantService } from "./user-data/plant.ts";
import { preferencesService } from "./user-data/preferences.ts";
import { recoveryKeysService } from "./user-data/recovery-keys.ts";
import { syncService } from "./user-data/sync.ts";

/** @param connected services that need other services. nara-services.ts creates them */
export const listedServices = [
  stashService,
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

type ListedService = (typeof listedServices)[number];
export type ServiceViews = ViewsOf<ListedService>;
export type ServiceCommands = CommandsOf<ListedService>;
