/**
 * Runs the residents of each village. Residents are the naras that the server runs itself. This
 * file connects them to their persisted state, to the mesh, to the lookups for embeds, and to the
 * scripts that entertain users.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests. Go
 * naras are naras that run the reference implementation.
 */

import { LRUCache } from "lru-cache";
import { createListeners } from "../../nara/base/listeners.ts";
import {
  type BootstrapPeer,
  type Cancel,
  type ErasedNaras,
  maxBootstrapPeers,
  type Ports,
} from "../../nara/base/ports.ts";
import { retry } from "../../nara/base/retry.ts";
import { kindOfNumber } from "../../nara/base/village-kinds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { heyThereTopic } from "../../nara/events/presence.ts";
import { encodeSyncEvent, newestFirst, withKnownId } from "../../nara/events/sync-event.ts";
import type { MemoryProfile } from "../../nara/identity/host.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { isQuiet } from "../../nara/identity/preferences.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import { looksLikeGoNara } from "../../nara/life/go-naras.ts";
import type { Nara } from "../../nara/nara.ts";
import { zeroStatus } from "../../nara/neighbours/status.ts";
import type { Keyring } from "../../nara/trust/keyring.ts";
import type { WebApi } from "../../nara/web-api/web-api.ts";
import { cacheCapacity } from "../../relay/base/limits.ts";
import type { NameRegistry } from "../../relay/base/name-registry.ts";
import type { RelayPlaza } from "../../relay/plaza/plaza.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Options } from "../options/options.ts";
import { storeBackoff } from "../store/failures.ts";
import { type NameRows, schedulePruning } from "../store/name-rows.ts";
import { type Store, StoreError } from "../store/store.ts";
import type { VillageAssignments } from "../villages/assignments.ts";
import type { VillageId } from "../villages/village-id.ts";
import type { VillageResidents } from "../villages/villages.ts";
import type { AppearanceLookUps } from "./appearances.ts";
import { startDailyLife } from "./daily-life.ts";
import { createEntertainers } from "./entertainers.ts";
import type { createEventFiles } from "./event-import-export.ts";
import type { GuardedResident } from "./heap-guard.ts";
import { claimNeighbourNames } from "./neighbour-names.ts";
import { minuteOfDay } from "./node-host.ts";
import { openResidentState, scheduleWrites } from "./persistence.ts";
import type { RecentGuests } from "./recent-guests.ts";
import type { ResidentRelay } from "./resident-mesh.ts";
import {
  type Residents,
  startResidents,
  startWebsiteResidents,
  websiteMemory,
} from "./residents.ts";
import { holdNamesOfAuthors } from "./signer-names.ts";
import { soulsOfVillage } from "./souls.ts";
import { createWelcome } from "./welcome.ts";

export interface VillageResidentsDeps extends ServerContext {
  readonly options: Options;
  readonly store: Store;
  readonly rows: NameRows;
  /** The identities of the first village's residents. */
  readonly identities: readonly Identity[];
  readonly eventFiles: ReturnType<typeof createEventFiles>;
  readonly assignments: Pick<VillageAssignments, "storeAssignment">;
  readonly appearances: Pick<AppearanceLookUps, "serveVillage">;
  readonly recentGuests: Pick<RecentGuests, "remember">;
  readonly relay: ResidentRelay;
  readonly names: NameRegistry;
  readonly erasures: ErasedNaras & { hasKey(publicKey: string): boolean };
  createResident(identity: Identity, ports: Ports, memory: MemoryProfile): Nara;
}

interface Roster {
  readonly identities: readonly Identity[];
  readonly keys: readonly BootstrapPeer[];
}

/**
 * Returns a resident's name and public key, so that clients can use it as a bootstrap peer (a nara
 * that they trust by configuration).
 */
export const bootstrapPeerOf = (
  crypto: ServerContext["crypto"],
  { name, soul }: Identity,
): BootstrapPeer => ({
  name,
  publicKey: encodeBase64(crypto.keyPair(soul.seed).publicKey),
});

/** Prepares the residents without starting them. */
export function prepareResidents(deps: VillageResidentsDeps) {
  const { clock, crypto, options, names, erasures, eventFiles } = deps;
  const residentCount = deps.identities.length;
  const withKeys = (identities: readonly Identity[]): Roster => ({
    identities,
    keys: identities.map((identity) => bootstrapPeerOf(crypto, identity)),
  });
  const firstRoster = withKeys(deps.identities);

  const claimName = async (resident: Identity): Promise<boolean> => {
    if (erasures.has(resident.name)) return false;
    const claim = await names.claim(bootstrapPeerOf(crypto, resident), "server");
    // Returning false would replace the resident, and discard its soul.
    if (claim === "failed") throw new StoreError("the name of a resident cannot be reserved");
    return claim === "granted";
  };
  /** The tombstone of a name does not apply to guests (villages/village-plaza.ts). */
  const erasedGuests: ErasedNaras = {
    ...erasures,
    has: (_name, publicKey) => publicKey !== undefined && erasures.hasKey(publicKey),
  };
  const createOnWebsite = factoryOf({ ...deps, erasures: erasedGuests }, websiteMemory);
  const isQuietNow = (): boolean => isQuiet(options.preferences, minuteOfDay());
  const count = Math.min(residentCount, limits.village.residents);
  /** Caches the list of each village's residents, because every new tunnel needs that list. */
  const rosterCache = new LRUCache<number, Promise<Roster>>({
    ...cacheCapacity,
    ttl: limits.hosting.idleMs,
    ttlAutopurge: true,
    memoMethod: (village) => soulsOfVillage(deps, village, count, { claimName }).then(withKeys),
  });
  const rosterOf = async (village: number): Promise<Roster> => {
    try {
      return village === firstVillage ? firstRoster : await rosterCache.memo(village);
    } catch (error) {
      rosterCache.delete(village);
      throw error;
    }
  };

  const running = new Set<RunningVillage>();
  /**
   * The first village, or undefined if it has not run on this server yet. It stays set after the
   * village stops, because `exportEvents` runs at shutdown.
   */
  let first: RunningVillage | undefined;
  const joinsInFirst = createListeners<Nara>();
  joinsInFirst.add((resident) => void eventFiles.restore(resident.name, resident));

  const start = async (id: VillageId, plaza: RelayPlaza): Promise<VillageResidents> => {
    if (id.kind === "website")
      return startWebsiteResidents(
        {
          ...deps,
          create: createOnWebsite,
          isQuiet: isQuietNow,
          rememberGuests: (neighbours) => deps.recentGuests.remember(id.site, neighbours),
        },
        plaza,
      );
    const isFirst = id.kind === "first";
    const roster = await rosterOf(id.number);
    const run = runVillage(
      deps,
      id.number,
      plaza,
      roster,
      isFirst ? joinsInFirst.notify : undefined,
    );
    if (isFirst) first = run;
    running.add(run);
    return {
      joined: run.allJoined,
      stop: (isReplaced) => run.stop(isReplaced).finally(() => running.delete(run)),
    };
  };

  const webApiOf = ({ name }: Identity): Promise<WebApi> =>
    new Promise((resolve) => {
      joinsInFirst.add((nara) => nara.name === name && nara.webApi && resolve(nara.webApi));
    });

  return {
    /** Returns the names and keys of a village's residents, even if they run on another server. */
    bootstrapPeersOf: async (village: number) => (await rosterOf(village)).keys,
    start,
    /** Returns the residents of all numbered villages that run on this server. */
    running: () => [...running].flatMap((run) => run.guarded()),
    /**
     * Returns the messages to replay to a TCP client, such as a Go nara, that subscribes to this
     * topic.
     */
    recentMessagesOn: (topic: string) =>
      recentHeyTheres(topic, first?.joined() ?? [], clock.nowNs()),
    /**
     * Returns the web API of each resident of the first village. A promise resolves when its
     * resident has started, and never if web APIs are disabled.
     */
    webApis: () => deps.identities.map(webApiOf),
    /** Writes the first village's events to the file of `--export-events`, and logs the result. */
    exportEvents: async () => first && eventFiles.write(first.joined()),
  };
}

type FactoryDeps = Pick<VillageResidentsDeps, "createResident"> & {
  readonly erasures: ErasedNaras;
};

const factoryOf =
  ({ createResident, erasures }: FactoryDeps, memory: MemoryProfile) =>
  (identity: Identity, ports: Ports): Nara =>
    createResident(identity, { ...ports, erasures }, memory);

type RunningVillage = ReturnType<typeof runVillage>;

function runVillage(
  deps: VillageResidentsDeps,
  village: number,
  plaza: RelayPlaza,
  { identities, keys }: Roster,
  onJoined?: (resident: Nara) => void,
) {
  const { clock, crypto, random, options, relay } = deps;
  const lifetime = new AbortController();
  for (const { name } of keys) {
    const assign = async () => (await deps.assignments.storeAssignment(name, village)) !== "failed";
    void retry(assign, { ...storeBackoff, clock, signal: lifetime.signal });
  }
  const capped = (memory: MemoryProfile): MemoryProfile =>
    village === firstVillage
      ? memory
      : {
          ...memory,
          maxEvents: Math.min(
            memory.maxEvents,
            limits.village[kindOfNumber(village) === "closed" ? "closedEvents" : "events"],
          ),
        };
  const isInCluster = options.nats.length > 0;
  const usesBuiltInBroker = options.plaza.length === 0;
  /**
   * Returns whether a nara is a client of this server. The nara must have a tunnel, which is
   * authenticated. On a single server, it must also have an MQTT connection. In a cluster, that
   * connection may go to another server, and is not checked.
   */
  const usesServer = (name: string): boolean =>
    relay.hasVisitor(name) && (isInCluster || plaza.clientNames().includes(name));
  /** The residents by name, including those that are still being restored. */
  const prepared = new Map<string, Nara>();
  /**
   * Only a resident, or a Go nara on an external broker, is no visitor. The visitors of other servers
   * arrive through that broker too, but a heartbeat gives them away for good. In a cluster they are
   * this server's own, so nobody gets the benefit of the doubt. For a nara that has not been heard in
   * this run, the verdict of the last run stands.
   */
  const mayBeVisitor = (judge: Nara | undefined, name: string): boolean => {
    if (keys.some((resident) => resident.name === name)) return false;
    if (usesBuiltInBroker || isInCluster || judge === undefined) return true;
    const { runtime } = judge;
    const isOnBroker =
      plaza.isOnBroker(name) ?? storedState?.wasBelieved(name, runtime.keyring.keyOf(name));
    const status = judge.neighbour(name)?.status ?? zeroStatus;
    return !isOnBroker || !looksLikeGoNara(runtime, { name, status });
  };
  const entertainers = createEntertainers({
    clock,
    random,
    roster: keys,
    residents: () => residents.joined(),
    isQuiet: () => isQuiet(options.preferences, minuteOfDay()),
    usesServer: (name) => usesBuiltInBroker || usesServer(name),
    hasTunnel: relay.hasVisitor,
  });
  const welcome = createWelcome(entertainers);
  const lookUps = deps.appearances.serveVillage(village, keys);
  const storedState = options.persistResidents
    ? openResidentState({ ...deps, village, residents: keys, isInCluster })
    : undefined;
  const broker = usesBuiltInBroker ? "built-in" : "external";
  const neighbourNames =
    village === firstVillage ? claimNeighbourNames({ ...deps, broker }) : undefined;
  const afterChau: Cancel[] = [lookUps.stop];
  const create = factoryOf(deps, capped(options.memoryMode));
  const residents: Residents = startResidents({
    ...deps,
    plaza,
    identities,
    playsCharacters: true,
    // An external broker has a history that predates the residents. The residents must learn that
    // history from the other naras on the broker, so they do not use each other as bootstrap peers.
    bootstrapPeers: usesBuiltInBroker ? keys.slice(0, maxBootstrapPeers) : [],
    create: (identity, ports) =>
      create(identity, { ...ports, findAppearances: lookUps.findAppearances }),
    async prepare(resident) {
      prepared.set(resident.name, resident);
      await storedState?.restore(resident);
    },
    meshOf(identity) {
      const mesh = relay.connectResident({ ...bootstrapPeerOf(crypto, identity), village }, keys);
      afterChau.push(mesh.leave);
      return { ...mesh, mayBeVisitor: (name) => mayBeVisitor(prepared.get(identity.name), name) };
    },
    onJoined(resident) {
      lookUps.add(resident);
      neighbourNames?.add(resident);
      welcome.add(resident);
      onJoined?.(resident);
    },
  });
  const keepEvents =
    storedState?.write ?? holdNamesOfAuthors({ ...deps, village, residents: keys });
  const writeState = () => Promise.all([lookUps.write(), keepEvents(residents.joined())]);
  const tasks: Cancel[] = [scheduleWrites(deps.clock, writeState), welcome.stop];
  // One server hosts the first village at any time, so it prunes for the whole cluster.
  if (village === firstVillage) schedulePruning(deps, lifetime.signal, storedState?.reviewName);
  if (neighbourNames) tasks.push(neighbourNames.stop);
  if (!options.passiveResidents) tasks.push(startDailyLife(entertainers, welcome));
  return {
    ...residents,
    guarded: (): GuardedResident[] =>
      residents.joined().map(({ runtime, setMemory }) => ({
        runtime,
        setMemory: (memory) => setMemory(capped(memory)),
      })),
    async stop(isReplaced: boolean) {
      lifetime.abort();
      for (const stop of tasks) stop();
      if (isReplaced) storedState?.abandon();
      await residents.stop(isReplaced);
      if (!isReplaced) await writeState();
      storedState?.abandon();
      for (const stop of afterChau) stop();
    },
  };
}

interface GreetingResident {
  readonly name: string;
  readonly runtime: {
    readonly ledger: Pick<Ledger, "targeting">;
    readonly keyring: Pick<Keyring, "idOf">;
  };
}

/**
 * How long a hey_there is replayed. Two minutes cover several reconnection attempts of a Go nara.
 * The limit must stay below five minutes, after which a Go nara no longer treats an event as
 * evidence that its author is online.
 */
const maxAgeNs = 120_000_000_000n;

/**
 * Returns the latest hey_there of each resident as JSON, if it is recent. Returns an empty list for
 * any other topic.
 *
 * After a restart of the server and its broker, Go naras reconnect up to 34 s later, and have
 * missed the residents' hey_theres. The last event that a Go nara has from each resident is then a
 * chau, so it would count every howdy and newspaper as another restart. The plaza therefore replays
 * these hey_theres on subscription.
 */
export function recentHeyTheres(
  topic: string,
  residents: readonly GreetingResident[],
  nowNs: bigint,
): readonly string[] {
  if (topic !== heyThereTopic) return [];
  return residents.flatMap(({ name, runtime: { ledger, keyring } }) => {
    const [latest] = newestFirst(ledger.targeting("hey-there", name));
    const isRecent = latest !== undefined && nowNs - latest.tsNs < maxAgeNs;
    return isRecent ? encodeSyncEvent(withKnownId(latest, keyring.idOf)) : [];
  });
}
