/**
 * The one cache of the naras that this nara has met. A nara forgets its neighbours when it stops, so
 * the cache stores the directory's answers, and offers them again as its lowest source. It also holds
 * which naras the server has removed. It filters nothing: that is the job of the gate.
 *
 * Invariants:
 * 1. A name has at most one record. It is created when the nara is online or retained, and deleted
 *    when the name has another key.
 * 2. Once the residents have listed the village, only its naras and retained ones have a record.
 * 3. A removal belongs to a key. The name decides only where a key is unknown, because a name can
 *    pass to another key.
 * 4. A deleted nara has no record, whatever arrives later.
 * 5. Both are bounded. A full cache evicts passers-by first, then regulars, and never a nara that is
 *    online or retained.
 * 6. Nothing is written before the store has been read, and what this run has learnt wins over what
 *    was stored. Without a device, the cache lasts as long as the nara.
 * 7. A website village leaves no record, and changes none.
 */

import { appearanceIn } from "../../nara/base/appearance.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { browserBadge, kindByFlair } from "../../nara/identity/nara-kind.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { builtInService, type Service, type ServiceContext } from "../../nara/runtime/service.ts";
import { historyService } from "../../nara/services/history/history.ts";
import { presenceService } from "../../nara/services/presence/presence.ts";
import { appPorts } from "../base/app-ports.ts";
import { findCharacter } from "../base/characters.ts";
import { isRegular } from "../gate/regulars.ts";
import type { NaraReference } from "../gate/standing.ts";
import { openCacheStore } from "./cache-store.ts";
import {
  type CachedNara,
  indexRemovals,
  isRecent,
  type KnownNara,
  type Removal,
  type RemovalReason,
  removalIdOf,
} from "./cached-naras.ts";

export interface NaraCache {
  /** Resolves when the store has been read, or the attempt has failed. */
  load(): Promise<void>;
  readonly records: ReadonlyMap<string, CachedNara>;
  /** Like `records`, but empty in a website village, where none of these naras lives. */
  readonly recordsOfVillage: ReadonlyMap<string, CachedNara>;
  readonly removals: ReadonlyMap<string, Removal>;
  /** Adds records for the names that have none. Resolves with whether they were stored. */
  adopt(records: readonly CachedNara[]): Promise<boolean>;
  /** Replaces the keys whose records are retained, such as those of friends. */
  retain(keys: readonly string[]): void;
  /** Returns whether the residents have listed the village's naras. */
  isVillageListed(): boolean;
  /** Calls a listener with the name of a record that was added, changed or deleted. */
  onChange(listener: (name: string) => void): Cancel;
  removalOf(nara: NaraReference): RemovalReason | undefined;
  /** Records what the server says about a nara. Undefined lifts a removal. */
  setRemoval(nara: KnownNara, reason: RemovalReason | undefined): void;
  /** Subscribes to removals that are set, lifted or read from the store. */
  onRemoval(listener: (nara: KnownNara) => void): Cancel;
}

/** Room for the maximum number of friends, and for as many others. */
export const maxCachedNaras = 200;
const maxRemovals = 2000;
/** A later sighting alone changes a record at most this often, so that heartbeats cause no writes. */
const sightingStepMs = 300_000;

export const naraCacheService: Service<NaraCache> = builtInService({
  name: "nara-cache",
  needs: { ports: appPorts, presence: presenceService, history: historyService },
  setup(nara, { ports: { device }, presence, history }) {
    const { directory } = nara;
    const { isRemembered } = nara.mesh.villageRules();
    const nowMs = (): number => msOf(nara.clock.nowNs());
    const records = new Map<string, CachedNara>();
    const removals = indexRemovals();
    const changes = createListeners<string>(nara.log);
    const removalChanges = createListeners<KnownNara>(nara.log);
    let retainedKeys: ReadonlySet<string> = new Set();
    let isVillageListed = false;

    const store = openCacheStore(nara, device, (stored) => {
      for (const removal of stored.removals) {
        if (store.isChanged(removalIdOf(removal))) continue;
        removals.set(removalIdOf(removal), removal);
        removalChanges.notify(removal);
      }
      for (const record of stored.naras) restore(record);
      review();
    });

    const setRecord = (name: string, record: CachedNara | undefined): void => {
      if (record === undefined) records.delete(name);
      else records.set(name, record);
      store.put(`nara ${name}`, record);
      changes.notify(name);
    };

    const restore = (record: CachedNara): void => {
      records.set(record.name, record);
      if (isRemembered) directory.offerAppearance(record, "cache");
      changes.notify(record.name);
    };

    const rankOf = (record: CachedNara): number => {
      const neighbour = presence.neighbour(record.name);
      if (retainedKeys.has(record.publicKey)) return 3;
      if (neighbour !== undefined && isOnline(neighbour)) return 2;
      return Number(
        record.character !== undefined || (isRegular(record) && isRecent(record, nowMs())),
      );
    };

    /** Evicts a record if the cache is full, and returns whether `added` fits (invariant 5). */
    const makeRoomFor = (added: CachedNara): boolean => {
      if (records.size < maxCachedNaras) return true;
      const [lowest] = [...records.values()]
        .map((record) => ({ record, rank: rankOf(record) }))
        .filter(({ rank }) => rank < rankOf(added))
        .sort((a, b) => a.rank - b.rank || a.record.lastSeenAtMs - b.record.lastSeenAtMs);
      if (lowest !== undefined) setRecord(lowest.record.name, undefined);
      return lowest !== undefined;
    };

    const isDeleted = (name: string, key: string): boolean =>
      removals.removalOf({ name, key }) === "deleted";

    /** Invariants 1, 2, 4 and 7. */
    const isObsolete = ({ name, publicKey, character }: CachedNara): boolean => {
      if (isDeleted(name, publicKey)) return true;
      if (!isRemembered) return false;
      const neighbour = presence.neighbour(name);
      if (neighbour !== undefined) return neighbour.status.publicKey !== publicKey;
      return isVillageListed && character === undefined && !retainedKeys.has(publicKey);
    };

    /** Brings the record of a name up to date. */
    const update = (name: string): void => {
      if (!store.isLoaded()) return;
      const [stored, neighbour] = [records.get(name), presence.neighbour(name)];
      if (stored !== undefined && isObsolete(stored)) setRecord(name, undefined);
      if (neighbour === undefined || !isRemembered) return;
      const [before, key] = [records.get(name), neighbour.status.publicKey];
      if (isDeleted(name, key) || !(before || isOnline(neighbour) || retainedKeys.has(key))) return;
      const after = recordOf(nara, neighbour, before);
      if (before ? isOutdated(before, after) : makeRoomFor(after)) setRecord(name, after);
    };

    const review = (): void => {
      for (const { name } of [...records.values(), ...presence.neighbours()]) update(name);
    };

    const changeRemoval = (id: string, removal: Removal | undefined): void => {
      removals.set(id, removal);
      store.put(id, removal);
    };

    const setRemoval: NaraCache["setRemoval"] = ({ name, key }, reason) => {
      const [id, idOfName] = [removalIdOf({ name, key }), removalIdOf({ name })];
      const learnsKey = id !== idOfName && removals.byId.has(idOfName);
      if (store.isLoaded() && removals.byId.get(id)?.reason === reason && !learnsKey) return;
      if (learnsKey) changeRemoval(idOfName, undefined);
      changeRemoval(id, reason && { name, key, reason, atMs: nowMs() });
      for (const oldest of removals.byId.keys()) {
        if (removals.byId.size <= maxRemovals) break;
        changeRemoval(oldest, undefined);
      }
      // A key may have records under its earlier names.
      for (const record of records.values()) if (record.publicKey === key) update(record.name);
      update(name);
      removalChanges.notify({ name, key });
    };

    presence.onNeighbourChange(({ after }) => update(after.name));
    presence.onNeighbourForgotten(update);
    history.onProgress(() => {
      if (isVillageListed || history.lastRecovery() === null) return;
      isVillageListed = nara.mesh.bootstrapPeers().length > 0;
      if (isVillageListed) review();
    });

    return {
      load: store.load,
      records,
      recordsOfVillage: isRemembered ? records : new Map(),
      removals: removals.byId,
      async adopt(adopted: readonly CachedNara[]) {
        await store.load();
        if (!store.isLoaded()) return false;
        for (const record of adopted) {
          if (records.has(record.name) || isObsolete(record) || !makeRoomFor(record)) continue;
          store.put(`nara ${record.name}`, record);
          restore(record);
        }
        return store.flush();
      },
      retain(keys: readonly string[]) {
        if (keys.length === retainedKeys.size && keys.every((key) => retainedKeys.has(key))) return;
        retainedKeys = new Set(keys);
        review();
      },
      isVillageListed: () => isVillageListed,
      onChange: changes.add,
      removalOf: removals.removalOf,
      setRemoval,
      onRemoval: removalChanges.add,
      start: () => void store.load(),
      stop: store.stop,
    };
  },
});

/** @param before a network without residents forgets, so it may know of an earlier first sighting */
function recordOf(
  { clock, directory, mesh, trust }: ServiceContext,
  neighbour: Neighbour,
  before: CachedNara | undefined,
): CachedNara {
  const { name, status, life } = neighbour;
  const { publicKey, nickname } = status;
  const residents = mesh.bootstrapPeers();
  const character = trust.tierOf(name) === "bootstrap" ? findCharacter(residents, name) : undefined;
  // The time of the last sighting also dates the nickname, so hearsay alone must not advance it.
  const isDescribed = ["status", "server"].includes(directory.appearanceOf(name)?.source ?? "");
  const seenAtMs = isOnline(neighbour)
    ? msOf(clock.nowNs())
    : isDescribed
      ? life.lastSeenS * 1000
      : 0;
  return {
    name,
    publicKey,
    ...appearanceIn(status),
    flair: kindByFlair(status) === "person" ? browserBadge : "",
    nickname,
    character: residents.length > 0 ? character : before?.character,
    firstSeenAtMs: before?.firstSeenAtMs || life.startTimeS * 1000,
    lastSeenAtMs: Math.max(before?.lastSeenAtMs ?? 0, seenAtMs),
  };
}

const isOutdated = (before: CachedNara, after: CachedNara): boolean =>
  after.lastSeenAtMs - before.lastSeenAtMs >= sightingStepMs ||
  JSON.stringify({ ...after, lastSeenAtMs: before.lastSeenAtMs }) !== JSON.stringify(before);
