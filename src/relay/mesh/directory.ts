/**
 * Peer discovery through the relay (docs/reference/tunnel.md §5). The directory lists the naras
 * that are connected to the relay, and the naras that have announced a mesh address on the plaza.
 *
 * The relay is the server's reverse proxy for naras that cannot accept connections, such as those
 * in browsers.
 */
import { LRUCache } from "lru-cache";
import type {
  BootstrapPeer,
  ErasedNaras,
  MeshHint,
  Plaza,
  PlazaFrame,
  Random,
} from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/random.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { privateHost } from "../../nara/mesh/wire/protocol.ts";
import { createPlazaConnection } from "../../nara/runtime/plaza-connection.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { maxListedNaras } from "../../tunnel/relay-requests.ts";
import type { RelayContext } from "../base/context.ts";
import { cacheCapacity, limits, minuteMs } from "../base/limits.ts";
import type { NameRegistry } from "../base/name-registry.ts";
import type { NaraKey } from "../plaza/last-wills.ts";
import {
  isSignedBy,
  presenceFilters,
  readStatement,
  type StatedPresence,
} from "../plaza/statements.ts";
import { parseMeshAddress } from "./addresses.ts";
import type { ConnectedNaras, NaraInVillage } from "./connected-naras.ts";

/** The directory as seen by one nara. */
export interface Directory {
  /** Looks up a nara by name in the requester's village. The result has at most one entry. */
  find(name: string): Promise<readonly MeshHint[]>;
  /**
   * Returns a random sample of the naras in the requester's village. Naras of this server come
   * first.
   */
  list(): Promise<readonly MeshHint[]>;
  /**
   * Returns the public key of each name that the server knows, in any village. The addresses in the
   * result are placeholders.
   */
  findOwners(names: readonly string[]): Promise<readonly MeshHint[]>;
}

interface DirectoryDeps {
  readonly random: Pick<Random, "fraction">;
  readonly connected: Pick<ConnectedNaras, "byName" | "find">;
  /** The announcements on the plaza of the first village. */
  readonly announced: Pick<Announcements, "all" | "find" | "firstNamed">;
  readonly names: Pick<NameRegistry, "ownerOf">;
  /** The bootstrap peers of the requester, which may be connected to another relay. */
  readonly bootstrapPeers: readonly BootstrapPeer[];
}

/** The maximum number of announced naras from which `list` samples. */
const maxAnnounced = 16 * maxListedNaras;

export function directoryFor(deps: DirectoryDeps, requester: NaraInVillage): Directory {
  const { random, connected } = deps;
  const { village } = requester;
  const announced = village === firstVillage ? deps.announced : undefined;

  /** Anybody can announce any name, so the announcement of a reserved name must be its owner's. */
  const findAnnounced = async (name: string) => {
    const first = announced?.firstNamed(name);
    const publicKey = first && (await deps.names.ownerOf(name));
    return publicKey === undefined ? first : announced?.find({ name, publicKey });
  };

  const find: Directory["find"] = async (name) => {
    const nara = (await connected.find(village, name)) ?? (await findAnnounced(name));
    return hasAddress(nara) ? [nara] : [];
  };

  const atOtherRelays = async (): Promise<readonly MeshHint[]> => {
    const found = new Map<string, MeshHint>();
    for (const { name } of announced?.all() ?? []) {
      if (found.size >= maxAnnounced) break;
      const owner = connected.byName.has(name) ? undefined : announced?.firstNamed(name);
      if (hasAddress(owner)) found.set(name, owner);
    }
    for (const { name } of deps.bootstrapPeers)
      for (const peer of connected.byName.has(name) ? [] : await find(name)) found.set(name, peer);
    return [...found.values()];
  };

  const findOwner = async (name: string): Promise<readonly MeshHint[]> => {
    const publicKey = connected.byName.get(name)?.publicKey ?? (await deps.names.ownerOf(name));
    return publicKey === undefined ? [] : [{ name, publicKey, meshIp: privateHost }];
  };

  return {
    find,
    async list() {
      const others = shuffled(await atOtherRelays(), random);
      const here = [...connected.byName.values()].filter((entry) => entry.village === village);
      const local = shuffled(here, random);
      // Reserve up to half of the list for remote naras, so that many local ones cannot crowd them
      // out.
      const half = maxListedNaras / 2;
      return [
        ...local.slice(0, half),
        ...others.slice(0, half),
        ...local.slice(half),
        ...others.slice(half),
      ]
        .filter(({ name }) => name !== requester.name)
        .slice(0, maxListedNaras);
    },
    findOwners: async (names) =>
      (await Promise.all(names.slice(0, maxListedNaras).map(findOwner))).flat(),
  };
}

/**
 * The mesh addresses from verified presence messages (docs/reference/protocol/presence-and-life.md
 * §2), normalised by `parseMeshAddress`. Howdys and newspapers can be replayed, so their address
 * counts only for a nara whose hey_there was sent before this relay joined the plaza. A howdy's
 * address is also unsigned, so it counts only for a nara that is not known yet.
 *
 * Anybody can announce any name and address under a new key. Announcements are therefore stored per
 * key, and naras that have responded at their address move to a separate LRU cache, so that a flood
 * of Sybil identities cannot evict them.
 */
export interface Announcements {
  /** Returns whether any nara has announced this address. */
  has(address: string): boolean;
  isAt(address: string, nara: NaraKey): boolean;
  /** Records that the nara has responded at its announced address. */
  confirm(nara: NaraKey): void;
  find(nara: NaraKey): Announcement | undefined;
  /** Returns the first nara that announced this name, even if that nara has no address. */
  firstNamed(name: string): Announcement | undefined;
  /**
   * Yields all naras that have an address: confirmed ones first, and the most recent first within
   * each group.
   */
  all(): Iterable<MeshHint>;
  /** Returns those of `all` that have been heard recently, and have not said chau since. */
  online(): readonly MeshHint[];
  forget(erased: ErasedNaras): void;
  count(): number;
  isConnected(): boolean;
  stop(): Promise<void>;
}

interface Announcement extends NaraKey {
  meshIp: string | undefined;
  heyThereAtNs?: bigint | undefined;
  /** The monotonic time of its latest message. Undefined after its chau. */
  heardAtMs?: number | undefined;
}

/** A nara publishes a newspaper at least every five minutes (presence-and-life.md §2). */
const onlineTtlMs = 6 * minuteMs;

const hasAddress = <Nara extends Announcement>(nara: Nara | undefined): nara is Nara & MeshHint =>
  nara?.meshIp !== undefined;

/**
 * Subscribes to the presence messages on a plaza, and records their addresses.
 *
 * @param onHeyThere called for each new hey_there with a valid signature
 */
export function watchAnnouncements(
  { clock, crypto, random, boundaryAt }: RelayContext,
  plaza: Plaza,
  onHeyThere: (nara: NaraKey) => void,
): Announcements {
  const byName = createIndex();
  const byAddress = createIndex();
  const unindex = (entry: Announcement): void => {
    byName.remove(entry.name, entry);
    if (entry.meshIp !== undefined) byAddress.remove(entry.meshIp, entry);
  };
  const createCache = () =>
    new LRUCache<string, Announcement>({
      ...cacheCapacity,
      ttl: limits.names.ttlMs,
      ttlAutopurge: true,
      dispose: (entry, _id, reason) =>
        (reason === "evict" || reason === "expire") && unindex(entry),
    });
  const [unconfirmed, confirmed] = [createCache(), createCache()];
  const find = (nara: NaraKey) => confirmed.peek(idOf(nara)) ?? unconfirmed.peek(idOf(nara));
  const verifications = new TokenBucket(limits.server.heyTheres, clock);

  /**
   * Stores an announcement. A nara without an address is stored too, so that a later key
   * cannot list its own address under that name.
   */
  const record = ({ name, publicKey }: NaraKey, announced: string): Announcement => {
    const meshIp = parseMeshAddress(announced)?.text;
    const entry = find({ name, publicKey }) ?? { name, publicKey, meshIp: undefined };
    const cache = confirmed.has(idOf(entry)) ? confirmed : unconfirmed;
    if (entry.meshIp !== undefined) byAddress.remove(entry.meshIp, entry);
    cache.set(idOf(entry), Object.assign(entry, { meshIp, heardAtMs: clock.monotonicMs() }));
    byName.add(entry.name, entry);
    if (meshIp !== undefined) byAddress.add(meshIp, entry);
    return entry;
  };

  /** A first newspaper counts even without an address, so that no howdy can supply one later. */
  const isNews = ({ author, kind, meshIp, tsNs = 0n }: StatedPresence): boolean =>
    kind === "hey-there" || kind === "chau"
      ? tsNs > (find(author)?.heyThereAtNs ?? 0n)
      : meshIp !== "" || hasAddress(find(author)) || (kind === "newspaper" && !find(author));

  const apply = ({ author, kind, meshIp, tsNs }: StatedPresence): void => {
    const known = find(author);
    if (kind === "hey-there") {
      record(author, meshIp).heyThereAtNs = tsNs;
      onHeyThere(author);
    } else if (kind === "chau") {
      if (known !== undefined) known.heardAtMs = undefined;
    } else if (known === undefined || (kind === "newspaper" && known.heyThereAtNs === undefined))
      record(author, meshIp);
    else record(author, known.meshIp ?? "");
  };

  const onFrame = async ({ topic, payload }: PlazaFrame): Promise<void> => {
    const statement = readStatement(topic, payload, clock.nowNs());
    if (!statement.ok || statement.value?.presence === undefined) return;
    const { presence } = statement.value;
    if (!isNews(presence) || !verifications.take(1)) return;
    const isValid = await isSignedBy(crypto, statement.value, presence.author.publicKey);
    // A newer hey_there may have been verified in the meantime.
    if (isValid && isNews(presence)) apply(presence);
  };

  function* all() {
    for (const cache of [confirmed, unconfirmed])
      for (const entry of cache.values()) if (hasAddress(entry)) yield entry;
  }
  const isOnline = ({ heardAtMs }: Announcement): boolean =>
    heardAtMs !== undefined && clock.monotonicMs() - heardAtMs < onlineTtlMs;

  const boundary = boundaryAt("plaza");
  const connection = createPlazaConnection({
    plaza,
    clock,
    random,
    clientId: "nara-relay",
    filters: presenceFilters,
    onFrame: (frame) => void boundary.contain(() => onFrame(frame)),
    onSubscribeRejected: () => {},
  });
  connection.start();

  return {
    has: (address) => byAddress.get(address).size > 0,
    isAt: (address, nara) => find(nara)?.meshIp === address,
    confirm(nara) {
      const entry = find(nara);
      if (entry === undefined) return;
      unconfirmed.delete(idOf(nara));
      confirmed.set(idOf(nara), entry);
    },
    find,
    firstNamed: (name) => byName.get(name).values().next().value,
    all,
    online: () => [...all()].filter(isOnline),
    forget(erased) {
      for (const cache of [confirmed, unconfirmed]) {
        for (const announcement of [...cache.values()]) {
          if (!erased.has(announcement.name, announcement.publicKey)) continue;
          cache.delete(idOf(announcement));
          unindex(announcement);
        }
      }
    },
    count: () => unconfirmed.size + confirmed.size,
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
