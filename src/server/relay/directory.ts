/**
 * Tells naras which other naras they can reach through the relay (docs/reference/tunnel.md §5): those that are
 * present, and those that have announced an address on the plaza.
 */
import { LRUCache } from "lru-cache";
import type {
  ErasedNaras,
  Guide,
  MeshHint,
  Plaza,
  PlazaFrame,
  Random,
} from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/random.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { heyThereTopic } from "../../nara/events/presence.ts";
import { createPlazaConnection } from "../../nara/runtime/plaza-connection.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { maxListedNaras } from "../../tunnel/relay-requests.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { authorityOfMeshIp } from "../base/network-address.ts";
import { maxIntroductionBytes, type NaraKey, readIntroduction } from "../plaza/kept-chaus.ts";
import type { Homes } from "../plaza/villages.ts";
import { insideDomain } from "./addresses.ts";
import type { NameOwners } from "./names.ts";
import type { NaraInVillage, PresentNaras } from "./present-naras.ts";

/** What one nara can find out. */
export interface Directory {
  /** The nara of its village with this name. */
  find(name: string): Promise<readonly MeshHint[]>;
  /** Some naras of its village, by chance. Those of this relay come first. */
  list(): Promise<readonly MeshHint[]>;
  /** The owners of those names that the server knows, in any village. The addresses are not theirs. */
  findOwners(names: readonly string[]): Promise<readonly MeshHint[]>;
}

interface DirectoryDeps {
  readonly random: Pick<Random, "fraction">;
  readonly present: Pick<PresentNaras, "byName" | "find">;
  /** In the first village. */
  readonly announced: Pick<Announcements, "all" | "firstNamed">;
  readonly names: Pick<NameOwners, "provenKeyOf" | "metKeyOf">;
  readonly homes: Pick<Homes, "homeOf">;
  guidesOf(village: number): Promise<readonly Guide[]>;
}

/** The list is chosen from this many announced naras. */
const maxAnnounced = 16 * maxListedNaras;

export function directoryFor(deps: DirectoryDeps, asker: NaraInVillage): Directory {
  const { random, present } = deps;
  const { village } = asker;
  const announced = village === firstVillage ? deps.announced : undefined;

  const find: Directory["find"] = async (name) => {
    const nara = (await present.find(village, name)) ?? announced?.firstNamed(name);
    return nara?.meshIp ? [nara] : [];
  };

  const atOtherRelays = async (): Promise<readonly MeshHint[]> => {
    const found = new Map<string, MeshHint>();
    for (const { name } of announced?.all() ?? []) {
      if (found.size >= maxAnnounced) break;
      const owner = present.byName.has(name) ? undefined : announced?.firstNamed(name);
      if (owner?.meshIp) found.set(name, owner);
    }
    for (const { name } of await deps.guidesOf(village))
      for (const guide of present.byName.has(name) ? [] : await find(name)) found.set(name, guide);
    return [...found.values()];
  };

  const findOwner = async (name: string): Promise<readonly MeshHint[]> => {
    // What the residents of the own village have met proves nothing. They may have asked this very question.
    const isOwnWord = async () => ((await deps.homes.homeOf(name)) ?? firstVillage) === village;
    const publicKey =
      (await deps.names.provenKeyOf(name)) ??
      ((await isOwnWord()) ? undefined : await deps.names.metKeyOf(name));
    return publicKey === undefined ? [] : [{ name, publicKey, meshIp: insideDomain }];
  };

  return {
    find,
    async list() {
      const others = shuffled(await atOtherRelays(), random);
      const here = [...present.byName.values()].filter((entry) => entry.village === village);
      const local = shuffled(here, random);
      // Naras elsewhere get up to half of the list, so that a crowd here does not hide them.
      const half = maxListedNaras / 2;
      return [
        ...local.slice(0, half),
        ...others.slice(0, half),
        ...local.slice(half),
        ...others.slice(half),
      ]
        .filter(({ name }) => name !== asker.name)
        .slice(0, maxListedNaras);
    },
    findOwners: async (names) =>
      (await Promise.all(names.slice(0, maxListedNaras).map(findOwner))).flat(),
  };
}

/**
 * The mesh addresses in verified hey_theres (docs/reference/protocol/presence-and-life.md §2), as `parseAuthority`
 * writes them. Anybody can announce any name and address with a new key. So each key has its own announcement,
 * and naras that have answered at their address are in a separate cache, which a flood does not reach.
 */
export interface Announcements {
  /** Whether any nara has announced this address. */
  has(address: string): boolean;
  isAt(address: string, nara: NaraKey): boolean;
  /** The nara has answered at its address. */
  confirm(nara: NaraKey): void;
  /** The nara that was heard first with this name. Its `meshIp` is "" if it has no address. */
  firstNamed(name: string): MeshHint | undefined;
  /** Those with an address. Those that have answered come first. In both groups, the latest come first. */
  all(): Iterable<MeshHint>;
  forget(erased: ErasedNaras): void;
  count(): number;
  isConnected(): boolean;
  stop(): Promise<void>;
}

interface Announcement extends NaraKey {
  meshIp: string;
  tsNs: bigint;
}

/** @param onHeyThere is called when a nara has proven that it is there */
export function watchAnnouncements(
  { clock, crypto, random }: ServerContext,
  plaza: Plaza,
  onHeyThere: (nara: NaraKey) => void,
): Announcements {
  const byName = createIndex();
  const byAddress = createIndex();
  const unindex = (entry: Announcement): void => {
    byName.remove(entry.name, entry);
    byAddress.remove(entry.meshIp, entry);
  };
  const createRoom = () =>
    new LRUCache<string, Announcement>({
      max: limits.server.remembered,
      ttl: limits.store.names.keptMs,
      ttlAutopurge: true,
      dispose: (entry, _id, reason) =>
        (reason === "evict" || reason === "expire") && unindex(entry),
    });
  const [heard, answered] = [createRoom(), createRoom()];
  const find = (nara: NaraKey) => answered.peek(idOf(nara)) ?? heard.peek(idOf(nara));
  const verifications = new TokenBucket(limits.server.heyTheres, clock);

  /** @param meshIp "" if the nara has no address. Its name belongs to it all the same */
  const keep = (nara: NaraKey, meshIp: string, tsNs: bigint) => {
    const room = answered.has(idOf(nara)) ? answered : heard;
    const entry = find(nara) ?? { ...nara, meshIp: "", tsNs };
    byAddress.remove(entry.meshIp, entry);
    room.set(idOf(nara), Object.assign(entry, { meshIp, tsNs }));
    byName.add(entry.name, entry);
    if (meshIp !== "") byAddress.add(meshIp, entry);
  };

  const onFrame = async ({ payload }: PlazaFrame): Promise<void> => {
    if (payload.length > maxIntroductionBytes) return;
    const introduction = readIntroduction(fromUtf8(payload), clock.nowNs());
    if (introduction?.event.kind !== "hey-there") return;
    const { event, author, claim } = introduction;
    const isNews = (): boolean => event.tsNs > (find(author)?.tsNs ?? 0n);
    if (!isNews() || !verifications.take(1)) return;
    const [isProven] = await crypto.verify([claim()]);
    // A newer hey_there may have been verified in the meantime.
    if (isProven !== true || !isNews()) return;
    keep(author, authorityOfMeshIp(event.payload.MeshIP)?.text ?? "", event.tsNs);
    onHeyThere(author);
  };

  const connection = createPlazaConnection({
    plaza,
    clock,
    random,
    clientId: "nara-relay",
    filters: [heyThereTopic],
    onFrame: (frame) => void onFrame(frame),
    onSubscribeRefused: () => {},
  });
  connection.start();

  return {
    has: (address) => byAddress.get(address).size > 0,
    isAt: (address, nara) => find(nara)?.meshIp === address,
    confirm(nara) {
      const entry = find(nara);
      if (entry === undefined) return;
      heard.delete(idOf(nara));
      answered.set(idOf(nara), entry);
    },
    firstNamed: (name) => byName.get(name).values().next().value,
    *all() {
      for (const room of [answered, heard])
        for (const entry of room.values()) if (entry.meshIp !== "") yield entry;
    },
    forget(erased) {
      for (const cache of [answered, heard]) {
        for (const announcement of [...cache.values()]) {
          if (!erased.has(announcement.name, announcement.publicKey)) continue;
          cache.delete(idOf(announcement));
          unindex(announcement);
        }
      }
    },
    count: () => heard.size + answered.size,
    isConnected: () => connection.state().state === "open",
    stop: connection.stop,
  };
}

const idOf = ({ name, publicKey }: NaraKey): string => `${publicKey} ${name}`;

function createIndex() {
  const sets = new Map<string, Set<Announcement>>();
  const get = (key: string): Set<Announcement> => sets.get(key) ?? new Set();
  return {
    get,
    add: (key: string, entry: Announcement): void => void sets.set(key, get(key).add(entry)),
    remove(key: string, entry: Announcement): void {
      if (get(key).delete(entry) && get(key).size === 0) sets.delete(key);
    },
  };
}
