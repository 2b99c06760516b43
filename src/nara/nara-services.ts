/** Creates the services of a nara, and connects them with each other. */

import type { KeyPair, Ports } from "./base/ports.ts";
import type { Identity } from "./identity/identity.ts";
import type { Service } from "./runtime/service.ts";
import type { NaraSettings } from "./runtime/settings.ts";
import { coordinatesService } from "./services/coordinates.ts";
import { directService } from "./services/gossip/direct.ts";
import { gossipService } from "./services/gossip/gossip.ts";
import { historyService } from "./services/history/history.ts";
import { oneDeviceService } from "./services/one-device.ts";
import { ownCloutService } from "./services/own-clout/own-clout.ts";
import { presenceService } from "./services/presence/presence.ts";
import { listedServices } from "./services/service-list.ts";
import { socialService } from "./services/social/social.ts";
import { trendsService } from "./services/trends.ts";
import { recallService } from "./view/recall.ts";
import type { ViewFeed } from "./view/view-feed.ts";

export interface NaraServicesParts {
  readonly identity: Identity;
  readonly ports: Ports;
  readonly keyPair: KeyPair;
  readonly settings: NaraSettings;
  readonly extraServices: readonly Service[];
  apiOf<Api extends object>(service: Service<Api>): Api;
  /** Gets notified when a service has changed a part of the view. */
  readonly feed: ViewFeed;
}

export interface NaraServices {
  /** To be called when all services are set up. */
  connect(): void;
  /** In the order in which they start. They stop in reverse order. */
  readonly inOrder: readonly Service[];
}

export function createNaraServices(parts: NaraServicesParts): NaraServices {
  const { feed, apiOf } = parts;
  return {
    connect() {
      apiOf(gossipService).onCountsChange(feed.meshChanged);
      apiOf(socialService).onOwnerTeased(feed.neighbourChanged);
      apiOf(historyService).onProgress(feed.meshChanged);
      apiOf(ownCloutService).onChange(feed.cloutChanged);
    },
    // Presence is the last one, so that `stop` sends its chau before it waits for anything.
    inOrder: [
      oneDeviceService,
      gossipService,
      directService,
      trendsService,
      historyService,
      ownCloutService,
      coordinatesService,
      recallService,
      ...listedServices,
      ...parts.extraServices,
      presenceService,
    ],
  };
}
