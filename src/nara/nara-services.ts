/** Creates the services of a nara, and connects them with each other. */
import type { KeyPair, Ports } from "./base/ports.ts";
import { encodeBase64 } from "./codec/base64.ts";
import type { HostInfo, MemoryProfile } from "./identity/host.ts";
import type { Identity } from "./identity/identity.ts";
import type { Manners } from "./identity/manners.ts";
import { createTextCipher } from "./identity/seal.ts";
import type { Transport } from "./mesh/transport-mode.ts";
import { trendNote } from "./neighbours/trend.ts";
import type { Service } from "./runtime/service.ts";
import {
  type CheckpointSchedule,
  type Checkpoints,
  createCheckpoints,
} from "./services/checkpoints/checkpoints.ts";
import { createCoordinates } from "./services/coordinates.ts";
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
import type { EarlierLife } from "./services/presence/own-state.ts";
import { createPresence, type Presence } from "./services/presence/presence.ts";
import { listServices } from "./services/service-list.ts";
import { createSocial, type Social } from "./services/social/social.ts";
import { createStash, type Stash } from "./services/stash/stash.ts";
import { createTrends, type Trends } from "./services/trends.ts";
import { createPreferences } from "./services/user-data/preferences.ts";
import { createRecoveryKeys } from "./services/user-data/recovery-keys.ts";
import { createSync } from "./services/user-data/sync.ts";
import type { ViewFeed } from "./view/view-feed.ts";

/** The settings that can change while the nara runs. */
export interface ChangeableSettings {
  memory: MemoryProfile;
  manners: Manners;
}

export interface NaraServicesParts {
  readonly identity: Identity;
  readonly ports: Ports;
  readonly keyPair: KeyPair;
  readonly host: HostInfo;
  readonly transport: Transport;
  readonly settings: ChangeableSettings;
  readonly checkpointSchedule: CheckpointSchedule;
  readonly mayHaveNote: boolean;
  readonly earlierLife: EarlierLife | undefined;
  readonly onReplaced: (() => void) | undefined;
  readonly hidesStrangers: () => boolean;
  readonly extraServices: readonly Service[];
  /** Gets notified when a service has changed a part of the view. */
  readonly feed: ViewFeed;
}

export interface NaraServices {
  readonly guides: Guides;
  readonly presence: Presence;
  readonly postcards: Postcards;
  readonly checkpoints: Checkpoints;
  readonly stash: Stash;
  readonly gossip: Gossip;
  readonly direct: DirectMessages;
  readonly social: Social;
  readonly recovery: Recovery;
  readonly ownClout: OwnClout;
  readonly coordinates: ReturnType<typeof createCoordinates>;
  /** In the order in which they start. They stop in reverse order. */
  readonly inOrder: readonly Service[];
}

export function createNaraServices(parts: NaraServicesParts): NaraServices {
  const { identity, ports, keyPair, host, transport, settings, feed } = parts;
  const memory = (): MemoryProfile => settings.memory;
  const addBuzz = (by: number): void => presence.own.addBuzz(by);
  const mayBeSocialNow = (): boolean =>
    !settings.manners.readOnly &&
    !presence.own.booting() &&
    !presence.own.isQuiet() &&
    !presence.hasJustReturned();
  /** In read-only mode, a nara calls nobody (docs/reference/protocol/presence-and-life.md §3). */
  const neighboursToCall = {
    neighbours: () => (settings.manners.readOnly ? [] : presence.neighbours()),
    neighbour: (name: string) => presence.neighbour(name),
  };

  const presence = createPresence({
    identity,
    memory,
    transportMode: transport.mode,
    place: () => coordinates.place(),
    stash: () => stash.figures(),
    host,
    manners: () => settings.manners,
    trend: () => trends.trend(),
    earlierLife: parts.earlierLife,
    askWhetherLeft: (subject) => recovery.askWhetherLeft(subject),
    keepsNoteOf: (name) => stash.keepsNoteOf(name),
    listener: {
      onSeenAlive: (before, after) => social.sawAlive(before, after),
      onMissedMessages(sinceNs) {
        guides.askAgain();
        recovery.catchUp(sinceNs);
      },
      onOwnChange: feed.meChanged,
      onNeighbour(name) {
        feed.neighbourChanged(name);
        ownClout.neighbourChanged();
      },
      onForgotten: feed.neighbourGone,
      onNote: feed.addNote,
    },
  });
  const guides = createGuides();
  const coordinates = createCoordinates({
    neighbours: neighboursToCall.neighbours,
    noteRoundTrip: presence.noteRoundTrip,
  });
  const postcards = createPostcards({
    me: identity.name,
    keyPair,
    verify: ports.crypto.verify,
    place: coordinates.place,
    addBuzz,
    sendAnswer: (writer, stamp) => social.waveOrStamp(writer, `stamp ${stamp}`),
  });
  const checkpoints = createCheckpoints({
    schedule: parts.checkpointSchedule,
    neighbours: presence.neighbours,
    booting: () => presence.own.booting(),
    onChange: feed.checkpointsChanged,
  });
  const stash = createStash({
    mayHaveNote: parts.mayHaveNote,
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
    mayTeaseNow: () => settings.manners.teasesOthers && mayBeSocialNow(),
    deliver: direct.deliver,
    addBuzz,
    onOwnerTeased: feed.neighbourChanged,
  });
  const trends: Trends = createTrends({
    me: identity.name,
    personality: identity.personality,
    neighbours: presence.neighbours,
    addBuzz,
    // A nara that follows a trend must still be able to leave it.
    mayBeSocialNow: () =>
      (settings.manners.followsTrends || trends.trend().name !== "") && mayBeSocialNow(),
    onStep: (step, trend) => feed.addNote(trendNote(step, trend, identity.name)),
  });
  const sync = createSync(createTextCipher(identity.soul.seed, "nara:sync:v1", ports.random));
  const preferences = createPreferences({
    current: () => settings.manners,
    apply(manners) {
      // The nara says chau before it enters read-only mode, and hey_there after it leaves it.
      const wasReadOnly = settings.manners.readOnly;
      if (manners.readOnly && !wasReadOnly) presence.beginReadOnly();
      settings.manners = manners;
      if (wasReadOnly && !manners.readOnly) presence.endReadOnly();
      feed.meChanged();
    },
  });
  const friends = createFriends({
    sync,
    isReadOnly: () => settings.manners.readOnly,
    hidesStrangers: parts.hidesStrangers,
    looks: () => ({ nickname: settings.manners.nickname, aura: presence.own.aura() }),
  });
  const plazaExchange = createPlazaExchange(identity.name);
  const oneDevice = createOneDevice(
    { name: identity.name, publicKey: encodeBase64(keyPair.publicKey) },
    parts.onReplaced,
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
    presence,
    guides,
    postcards,
    checkpoints,
    stash,
    gossip,
    direct,
    social,
    recovery,
    ownClout,
    coordinates,
    // Presence is the last one, so that `stop` sends its chau before it waits for anything.
    inOrder: [
      oneDevice,
      guides.service,
      gossip.service,
      direct.service,
      trends.service,
      recovery.service,
      plazaExchange.service,
      ownClout.service,
      coordinates.service,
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
      presence.service,
    ],
  };
}
