/** Creates the services of a nara, and connects them with each other. */
import type { KeyPair, Ports } from "./base/ports.ts";
import type { MemoryProfile } from "./identity/host.ts";
import type { Identity } from "./identity/identity.ts";
import type { Service } from "./runtime/service.ts";
import type { NaraSettings } from "./runtime/settings.ts";
import { coordinatesService } from "./services/coordinates.ts";
import { directService } from "./services/gossip/direct.ts";
import { gossipService } from "./services/gossip/gossip.ts";
import { createGuides, type Guides } from "./services/history/guides.ts";
import { createRecovery, type Recovery } from "./services/history/history.ts";
import { createPlazaExchange } from "./services/history/plaza-exchange.ts";
import { oneDeviceService } from "./services/one-device.ts";
import { createOwnClout, type OwnClout } from "./services/own-clout/own-clout.ts";
import { type Presence, presenceService } from "./services/presence/presence.ts";
import { listedServices } from "./services/service-list.ts";
import { socialService } from "./services/social/social.ts";
import { trendsService } from "./services/trends.ts";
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
  readonly guides: Guides;
  readonly recovery: Recovery;
  readonly ownClout: OwnClout;
  /** To be called when all services are set up. */
  connect(): void;
  /** In the order in which they start. They stop in reverse order. */
  readonly inOrder: readonly Service[];
}

export function createNaraServices(parts: NaraServicesParts): NaraServices {
  const { identity, settings, feed, apiOf } = parts;
  const memory = (): MemoryProfile => settings.memory;
  /** For services that do not declare their needs yet. */
  const presence: Pick<
    Presence,
    | "own"
    | "neighbour"
    | "neighbours"
    | "signOfLife"
    | "certainPresenceOf"
    | "recentReports"
    | "hasJustReturned"
  > = {
    get own() {
      return apiOf(presenceService).own;
    },
    neighbour: (name) => apiOf(presenceService).neighbour(name),
    neighbours: () => apiOf(presenceService).neighbours(),
    signOfLife: (name, atS) => apiOf(presenceService).signOfLife(name, atS),
    certainPresenceOf: (name) => apiOf(presenceService).certainPresenceOf(name),
    recentReports: () => apiOf(presenceService).recentReports(),
    hasJustReturned: () => apiOf(presenceService).hasJustReturned(),
  };
  const neighboursToCall = {
    neighbours: () => apiOf(presenceService).neighboursToCall(),
    neighbour: presence.neighbour,
  };

  const guides = createGuides();
  const plazaExchange = createPlazaExchange(identity.name);
  const recovery = createRecovery({
    neighbours: neighboursToCall,
    memory,
    onChange: feed.meshChanged,
    askOnPlaza: plazaExchange.ask,
  });
  const ownClout = createOwnClout({
    isNewborn: identity.isNewborn,
    neighbours: presence.neighbours,
    isReadOnly: () => settings.manners.readOnly,
    askOnPlaza: plazaExchange.ask,
    onChange: feed.cloutChanged,
  });

  return {
    connect() {
      const presence = apiOf(presenceService);
      apiOf(gossipService).onCountsChange(feed.meshChanged);
      apiOf(socialService).onOwnerTeased(feed.neighbourChanged);
      presence.onUnanswered((name) => void recovery.askWhetherLeft(name));
      presence.onMissedMessages((sinceNs) => {
        guides.askAgain();
        recovery.catchUp(sinceNs);
      });
      presence.onNeighbourChange(() => ownClout.neighbourChanged());
    },
    guides,
    recovery,
    ownClout,
    // Presence is the last one, so that `stop` sends its chau before it waits for anything.
    inOrder: [
      oneDeviceService,
      guides.service,
      gossipService,
      directService,
      trendsService,
      recovery.service,
      plazaExchange.service,
      ownClout.service,
      coordinatesService,
      ...listedServices,
      ...parts.extraServices,
      presenceService,
    ],
  };
}
