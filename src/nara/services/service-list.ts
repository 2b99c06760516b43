/**
 * The services that bring their own parts of the view and commands (runtime/service-api.ts). A new
 * service is one more line in this list. Pages import only its types.
 */

import type { CommandsOf, ViewsOf } from "../runtime/service-api.ts";
import { createAbuseReports } from "./abuse-reports.ts";
import { createAcquaintances } from "./acquaintances.ts";
import type { DreamsService } from "./dreams/dreams.ts";
import type { FriendsService } from "./friends/friends.ts";
import { createNotifications } from "./notifications.ts";
import type { Postcards } from "./postcards/postcards.ts";
import { createRockPaperScissors } from "./rock-paper-scissors.ts";
import type { Social } from "./social/social.ts";
import { createAlbum } from "./user-data/album.ts";
import { createBackup } from "./user-data/backup.ts";
import { createPlant } from "./user-data/plant.ts";
import type { PreferencesService } from "./user-data/preferences.ts";
import type { RecoveryKeysService } from "./user-data/recovery-keys.ts";
import type { SyncService } from "./user-data/sync.ts";

/** @param connected services that need other services. nara-services.ts creates them */
export const listServices = (connected: {
  sync: SyncService;
  preferences: PreferencesService;
  recoveryKeys: RecoveryKeysService;
  social: Social;
  postcards: Postcards;
  friends: FriendsService;
  dreams: DreamsService;
}) =>
  [
    connected.sync,
    connected.preferences,
    connected.recoveryKeys,
    connected.social.service,
    connected.postcards.service,
    connected.friends,
    connected.dreams,
    // These need only their context.
    createAlbum(),
    createPlant(),
    createAcquaintances(),
    createBackup(),
    createAbuseReports(),
    createNotifications(),
    createRockPaperScissors(),
  ] as const;

type ListedService = ReturnType<typeof listServices>[number];
export type ServiceViews = ViewsOf<ListedService>;
export type ServiceCommands = CommandsOf<ListedService>;
