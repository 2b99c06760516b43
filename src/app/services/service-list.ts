/**
 * The app's services, and the hosts that run them. Pages import only their types.
 *
 * | list | a website's guest | the library | a page |
 * |---|---|---|---|
 * | `basicServices` | yes | yes | yes |
 * | `userDataServices` | | yes | yes |
 * | `pageServices` | | | yes |
 *
 * They are separate lists, so that a host's bundle has only its own. Services start in this order,
 * and stop in reverse order.
 */

import type { CommandsOf, ViewsOf } from "../../nara/runtime/service-api.ts";
import type { ProtocolService } from "../../nara/services/service-list.ts";
import { abuseReportsService } from "./abuse-reports.ts";
import { appearancesService } from "./appearances.ts";
import { backupService } from "./backup.ts";
import { closedVillageService } from "./closed-village.ts";
import { connectivityService } from "./connectivity.ts";
import { dreamsService } from "./dreams/dreams.ts";
import { presentsService } from "./dreams/presents.ts";
import { friendsService } from "./friends/friends.ts";
import { patsService } from "./friends/pats.ts";
import { gateService } from "./gate.ts";
import { keptPostcardsService } from "./kept-postcards/kept-postcards.ts";
import { memoryService } from "./memory/memory.ts";
import { naraCacheService } from "./nara-cache.ts";
import { notificationsService } from "./notifications.ts";
import { oneDeviceService } from "./one-device.ts";
import { ownCloutService } from "./own-clout/own-clout.ts";
import { pastCloutService } from "./own-clout/past-clout.ts";
import { recallService } from "./recall/recall.ts";
import { rockPaperScissorsService } from "./rock-paper-scissors/rock-paper-scissors.ts";
import { albumService } from "./user-data/album.ts";
import { deviceListService } from "./user-data/device-list.ts";
import { deviceSyncService } from "./user-data/device-sync.ts";
import { plantService } from "./user-data/plant.ts";
import { preferencesService } from "./user-data/preferences.ts";
import { readGesturesService } from "./user-data/read-gestures.ts";
import { recoveryKeysService } from "./user-data/recovery-keys.ts";
import { storedNoteService } from "./user-data/stored-note.ts";
import { teaseCooldownsService } from "./user-data/tease-cooldowns.ts";
import { unreadableRecordsService } from "./user-data/unreadable-records.ts";

export const basicServices = [
  oneDeviceService,
  naraCacheService,
  gateService,
  connectivityService,
  rockPaperScissorsService,
] as const;

export const userDataServices = [
  appearancesService,
  keptPostcardsService,
  deviceSyncService,
  storedNoteService,
  preferencesService,
  friendsService,
  patsService,
  teaseCooldownsService,
  backupService,
  closedVillageService,
  unreadableRecordsService,
] as const;

export const pageServices = [
  ownCloutService,
  pastCloutService,
  memoryService,
  recallService,
  recoveryKeysService,
  dreamsService,
  albumService,
  plantService,
  readGesturesService,
  presentsService,
  abuseReportsService,
  notificationsService,
  deviceListService,
] as const;

export type AppService = (
  | typeof basicServices
  | typeof userDataServices
  | typeof pageServices
)[number];
type ListedService = ProtocolService | AppService;
export type ServiceViews = ViewsOf<ListedService>;
export type ServiceCommands = CommandsOf<ListedService>;
