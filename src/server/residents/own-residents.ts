/** Runs the residents of each village, and connects them with their stored state, the mesh and their visitors. */
import { LRUCache } from "lru-cache";
import { createListeners } from "../../nara/base/listeners.ts";
import { accept } from "../../nara/base/outcome.ts";
import {
  type Cancel,
  type ErasedNaras,
  type Guide,
  maxGuides,
  noMesh,
  type Ports,
} from "../../nara/base/ports.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { heyThereTopic } from "../../nara/events/presence.ts";
import { encodeSyncEvent, newestFirst, withKnownId } from "../../nara/events/sync-event.ts";
import type { MemoryProfile } from "../../nara/identity/host.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { isQuiet } from "../../nara/identity/manners.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import type { Keyring } from "../../nara/trust/keyring.ts";
import type { WebApi } from "../../nara/web-api/web-api.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Options } from "../options/options.ts";
import type { ServerPlaza, VillageId } from "../plaza/plaza.ts";
import type { Homes, VillageResidents } from "../plaza/villages.ts";
import type { Relay } from "../relay/relay.ts";
import type { Store } from "../store/store.ts";
import { openBackup } from "./backup.ts";
import type { EmbeddedNaras } from "./embedded-naras.ts";
import type { GuardedResident } from "./heap-guard.ts";
import { createMemories } from "./memories.ts";
import { minuteOfDay } from "./node-host.ts";
import {
  type Residents,
  startResidents,
  startWebsiteResidents,
  websiteMemory,
} from "./residents.ts";
import { soulsOfVillage } from "./souls.ts";
import { createTroupe, createWelcome, startDailyLife } from "./troupe.ts";

export interface OwnResidentsDeps extends ServerContext {
  readonly options: Options;
  readonly store: Store;
  /** Those of the first village. */
  readonly identities: readonly Identity[];
  readonly homes: Pick<Homes, "keep">;
  readonly embeddedNaras: Pick<EmbeddedNaras, "answerFor">;
  /** Undefined: the server has no mesh. */
  readonly relay: Relay | undefined;
  readonly erasures: ErasedNaras;
  createResident(identity: Identity, ports: Ports, memory: MemoryProfile): Nara;
}

interface Roster {
  readonly identities: readonly Identity[];
  readonly keys: readonly Guide[];
}

/** By then, the residents have joined and said hey_there. */
const firstWriteMs = 20_000;
/** A crash loses later changes. */
const writeEveryMs = 60_000;

export const guideOf = (crypto: ServerContext["crypto"], { name, soul }: Identity): Guide => ({
  name,
  publicKey: encodeBase64(crypto.keyPair(soul.seed).publicKey),
});

/** Refuses if the options name files that cannot be used. */
export async function prepareResidents(deps: OwnResidentsDeps) {
  const { clock, crypto, log, options, relay } = deps;
  const expected = deps.identities.length;
  const memories = createMemories({ options, log, expected });
  const usable = await memories.checkFiles();
  if (!usable.ok) return usable;
  const withKeys = (identities: readonly Identity[]): Roster => ({
    identities,
    keys: identities.map((identity) => guideOf(crypto, identity)),
  });
  const ofFirst = withKeys(deps.identities);

  const claimName = async (resident: Identity): Promise<boolean> =>
    (await relay?.names.claim(guideOf(crypto, resident))) !== "another's";
  const count = Math.min(expected, limits.village.residents);
  /** Every visitor needs them, so they are not read each time. */
  const lately = new LRUCache<number, Promise<Roster>>({
    max: limits.server.remembered,
    ttl: limits.plaza.emptyMs,
    ttlAutopurge: true,
    memoMethod: (village) => soulsOfVillage(deps, village, count, { claimName }).then(withKeys),
  });
  const soulsOf = async (village: number) =>
    village === firstVillage ? ofFirst : lately.memo(village);

  const running = new Set<RunningVillage>();
  /** Undefined until the first village has run here. It stays after its stop, for the dump. */
  let first: RunningVillage | undefined;
  const joinsInFirst = createListeners<Nara>();
  joinsInFirst.add((resident) => void memories.restore(resident.name, resident));

  const start = async (village: VillageId, plaza: ServerPlaza): Promise<VillageResidents> => {
    if (typeof village === "string")
      return startWebsiteResidents({ ...deps, create: factoryOf(deps, websiteMemory) }, plaza);
    const isFirst = village === firstVillage;
    const roster = await soulsOf(village);
    const run = runVillage(deps, village, plaza, roster, isFirst ? joinsInFirst.notify : undefined);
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

  return accept({
    /** The residents of a village, also if they run at another server. */
    guidesOf: async (village: number) => (await soulsOf(village)).keys,
    start,
    /** Those of all villages. */
    running: () => [...running].flatMap((run) => run.guarded()),
    /** What a Go nara gets when it subscribes to this topic. */
    recentMessagesOn: (topic: string) =>
      recentHeyTheres(topic, first?.joined() ?? [], clock.nowNs()),
    /** Those of the first village. Each resolves when its resident has joined, if the web APIs are on. */
    webApis: () => deps.identities.map(webApiOf),
    /** Writes the memories of the first village into the file of `--dump`, and logs the result. */
    dump: async () => first && memories.write(first.joined()),
  });
}

const factoryOf =
  ({ createResident, erasures }: OwnResidentsDeps, memory: MemoryProfile) =>
  (identity: Identity, ports: Ports): Nara =>
    createResident(identity, { ...ports, erasures }, memory);

type RunningVillage = ReturnType<typeof runVillage>;

function runVillage(
  deps: OwnResidentsDeps,
  village: number,
  plaza: ServerPlaza,
  { identities, keys }: Roster,
  onJoined?: (resident: Nara) => void,
) {
  const { clock, crypto, random, options, relay } = deps;
  for (const { name } of keys) void deps.homes.keep(name, village);
  const capped = (memory: MemoryProfile): MemoryProfile =>
    village === firstVillage
      ? memory
      : { ...memory, maxEvents: Math.min(memory.maxEvents, limits.village.events) };
  const isInCluster = options.nats.length > 0;
  const hasOwnPlaza = options.plaza.length === 0;
  /** Only a tunnel proves a name. In a cluster, the nara may use the plaza of another server. */
  const usesServer = (name: string): boolean =>
    (relay?.hasVisitor(name) ?? true) && (isInCluster || plaza.clientNames().includes(name));
  const troupe = createTroupe({
    clock,
    random,
    roster: keys,
    residents: () => residents.joined(),
    isQuiet: () => isQuiet(options.manners, minuteOfDay()),
    usesServer: (name) => hasOwnPlaza || usesServer(name),
    hasTunnel: (name) => relay?.hasVisitor(name) ?? false,
  });
  const welcome = createWelcome(troupe);
  const looks = deps.embeddedNaras.answerFor(village);
  const backup = options.backup
    ? openBackup({ ...deps, village, residents: keys, isInCluster })
    : undefined;
  const afterChau: Cancel[] = [looks.stop];
  const residents: Residents = startResidents({
    ...deps,
    plaza,
    identities,
    // A joined plaza is older than the residents, so they must learn from the naras there.
    guides: hasOwnPlaza ? keys.slice(0, maxGuides) : [],
    create: factoryOf(deps, capped(options.memoryMode)),
    prepare: async (resident) => backup?.restore(resident),
    meshOf(identity) {
      const mesh = relay?.connectResident(
        { ...guideOf(crypto, identity), village },
        async () => keys,
      );
      if (mesh !== undefined) afterChau.push(mesh.leave);
      return mesh ?? noMesh;
    },
    onJoined(resident) {
      looks.add(resident);
      welcome.add(resident);
      onJoined?.(resident);
    },
  });
  const writeState = () => Promise.all([looks.write(), backup?.write(residents.joined())]);
  const timers = [setTimeout(writeState, firstWriteMs), setInterval(writeState, writeEveryMs)];
  const tasks: Cancel[] = [welcome.stop];
  if (!options.calmResidents) tasks.push(startDailyLife(troupe, welcome));
  return {
    ...residents,
    guarded: (): GuardedResident[] =>
      residents.joined().map(({ runtime, setMemory }) => ({
        runtime,
        setMemory: (memory) => setMemory(capped(memory)),
      })),
    async stop(isReplaced: boolean) {
      for (const timer of timers) clearTimeout(timer);
      for (const stop of tasks) stop();
      if (isReplaced) backup?.abandon();
      await residents.stop(isReplaced);
      if (!isReplaced) await writeState();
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

/** Enough for several attempts to connect. Go naras take events of the last five minutes as signs of life. */
const maxAgeNs = 120_000_000_000n;

/**
 * When a server restarts with its plaza, Go naras come back up to 34 s later, and have missed the hey_theres of its
 * residents. Their ledgers end with the chaus, so they would count every howdy and newspaper as another restart.
 * So the plaza sends them these hey_theres when they subscribe (docs/explanation/trust-and-life.md).
 *
 * The latest hey_there of each resident, if it is recent. Empty for other topics.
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
