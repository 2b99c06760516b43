/** Creates the services of a nara, and connects them with each other. */
import type { KeyPair, Ports } from "./base/ports.ts";
import { encodeBase64 } from "./codec/base64.ts";
import type { MemoryProfile } from "./identity/host.ts";
import type { Identity } from "./identity/identity.ts";
import { createTextCipher } from "./identity/seal.ts";
import type { Service } from "./runtime/service.ts";
import type { NaraSettings } from "./runtime/settings.ts";
import { type Checkpoints, createCheckpoints } from "./services/checkpoints/checkpoints.ts";
import { coordinatesService } from "./services/coordinates.ts";
import { createDreams } from "./services/dreams/dreams.ts";
import { createFriends } from "./services/friends/friends.ts";
import { createDirectMessages, type DirectMessages } from "./services/gossip/direct.ts";
import { createGossip, type Gossip } from "./services/gossip/gossip.ts";
import { createGuides, type Guides } from "./services/history/guides.ts";
import { createRecovery, type Recovery } from "./services/history/history.ts";
import { createPlazaExchange } from "./services/history/plaza-exchange.ts";
import { createOneDevice } from "./services/one-device.ts";
import { createOwnClout, type OwnClout } from "./services/own-clout/own-clout.ts";
import { createPostcards, type Postcards } from "./services/postcards/postcards.ts";
import { type Presence, presenceService } from "./services/presence/presence.ts";
import { listServices } from "./services/service-list.ts";
import { createSocial, type Social } from "./services/social/social.ts";
import { createStash, type Stash } from "./services/stash/stash.ts";
import { trendsService } from "./services/trends.ts";
import { createPreferences } from "./services/user-data/preferences.ts";
import { createRecoveryKeys } from "./services/user-data/recovery-keys.ts";
import { createSync } from "./services/user-data/sync.ts";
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
  readonly postcards: Postcards;
  readonly checkpoints: Checkpoints;
  readonly stash: Stash;
  readonly gossip: Gossip;
  readonly direct: DirectMessages;
  readonly social: Social;
  readonly recovery: Recovery;
  readonly ownClout: OwnClout;
  /** To be called when all services are set up. */
  connect(): void;
  /** In the order in which they start. They stop in reverse order. */
  readonly inOrder: readonly Service[];
}

export function createNaraServices(parts: NaraServicesParts): NaraServices {
  const { identity, ports, keyPair, settings, feed, apiOf } = parts;
  const { transport } = settings;
  const memory = (): MemoryProfile => settings.memory;
  const addBuzz = (by: number): void => presence.own.addBuzz(by);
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
  const postcards = createPostcards({
    me: identity.name,
    keyPair,
    verify: ports.crypto.verify,
    place: () => apiOf(coordinatesService).place(),
    addBuzz,
    sendAnswer: (writer, stamp) => social.waveOrStamp(writer, `stamp ${stamp}`),
  });
  const checkpoints = createCheckpoints({
    schedule: settings.checkpointSchedule,
    neighbours: presence.neighbours,
    booting: () => presence.own.booting(),
    onChange: feed.checkpointsChanged,
  });
  const stash = createStash({
    mayHaveNote: settings.mayHaveNote,
    memory,
    neighbours: presence,
    onChange: feed.stashChanged,
  });
  const gossip = createGossip({
    neighbours: presence,
    memory,
    // In read-only mode, a nara sends no zines, as in the mode "mqtt".
    mode: () => (settings.manners.readOnly ? "mqtt" : transport.mode()),
    onModeChange: transport.onChange,
    chattiness: () => presence.own.chattiness(),
    signOfLife: presence.signOfLife,
    certainPresenceOf: presence.certainPresenceOf,
    recentReports: presence.recentReports,
    hasJustReturned: presence.hasJustReturned,
    onChange: feed.meshChanged,
  });
  const direct = createDirectMessages({ mode: transport.mode });
  const social = createSocial({
    teaser: identity,
    neighbour: presence.neighbour,
    neighbours: presence.neighbours,
    isInMyBarrio: (neighbour) =>
      presence.own.barrioOf(neighbour).name === presence.own.barrio().name,
    mayTeaseNow: () => settings.manners.teasesOthers && apiOf(presenceService).maySocialise(),
    deliver: direct.deliver,
    addBuzz,
    onOwnerTeased: feed.neighbourChanged,
  });
  const sync = createSync(createTextCipher(identity.soul.seed, "nara:sync:v1", ports.random));
  const preferences = createPreferences({
    current: () => settings.manners,
    apply: (manners) => apiOf(presenceService).setManners(manners),
  });
  const friends = createFriends({
    sync,
    isReadOnly: () => settings.manners.readOnly,
    hidesStrangers: settings.hidesStrangers,
    looks: () => ({ nickname: settings.manners.nickname, aura: presence.own.aura() }),
  });
  const plazaExchange = createPlazaExchange(identity.name);
  const oneDevice = createOneDevice(
    { name: identity.name, publicKey: encodeBase64(keyPair.publicKey) },
    settings.onReplaced,
  );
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
      presence.contributeToStatus({ stash: stash.figures });
      presence.retain(stash.keepsNoteOf);
      presence.onSighting(({ before, after }) => social.sawAlive(before, after));
      presence.onUnanswered((name) => void recovery.askWhetherLeft(name));
      presence.onMissedMessages((sinceNs) => {
        guides.askAgain();
        recovery.catchUp(sinceNs);
      });
      presence.onNeighbourChange(() => ownClout.neighbourChanged());
    },
    guides,
    postcards,
    checkpoints,
    stash,
    gossip,
    direct,
    social,
    recovery,
    ownClout,
    // Presence is the last one, so that `stop` sends its chau before it waits for anything.
    inOrder: [
      oneDevice,
      guides.service,
      gossip.service,
      direct.service,
      trendsService,
      recovery.service,
      plazaExchange.service,
      ownClout.service,
      coordinatesService,
      stash.service,
      checkpoints.service,
      ...listServices({
        recoveryKeys: createRecoveryKeys(identity),
        sync,
        preferences,
        social,
        postcards,
        friends,
        dreams: createDreams({ sync, aura: () => presence.own.aura() }),
      }),
      ...parts.extraServices,
      presenceService,
    ],
  };
}
