/**
 * Looks up how naras look: for embeds and preview images on other websites, and for the pages of
 * their own village, which alone get nicknames. The data comes from the residents of the nara's
 * village. A nara's appearance (the data needed to draw it) is also persisted, so that the nara can
 * be drawn while it is offline.
 */

import { LRUCache } from "lru-cache";
import { findCharacter } from "../../app/base/characters.ts";
import type { EmbeddedNara, LastAction } from "../../app/view/view.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { BootstrapPeer, FindAppearances, KnownAppearance } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { factsOf } from "../../nara/events/event-facts.ts";
import { chosenQuip, hasQuips } from "../../nara/events/quips.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { isGeneratedName, isValidPeerName } from "../../nara/identity/names.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { hasSentStatus, isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import { cacheCapacity, dayMs } from "../../relay/base/limits.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Bus } from "../cluster/bus.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { readAppearance, type StoredAppearance } from "../store/records.ts";
import { encodeJson, type Store, type Table } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import type { VillageAssignments } from "../villages/villages.ts";

/** The subset of a resident that a lookup reads. */
export type QueriedResident = Pick<
  Nara,
  "name" | "neighbour" | "neighbours" | "runtime" | "status"
>;

export type AppearanceLookUps = ReturnType<typeof createAppearanceLookUps>;

export interface AppearanceLookUpsDeps {
  readonly store: Store;
  readonly bus: Bus;
  readonly assignments: Pick<VillageAssignments, "assignedVillageOf">;
  readonly blocklist: Pick<Blocklist, "hasNara">;
}

/**
 * Returns the bus subject for lookups in a village. A request is a name, and the response is an
 * `EmbeddedNara` or null, as JSON.
 */
const subjectOf = (village: number): string => `looks in ${village}`;
const lookUpTimeoutMs = 2000;

export function createAppearanceLookUps({
  store,
  bus,
  assignments,
  blocklist,
}: AppearanceLookUpsDeps) {
  /**
   * `met` stores the appearance of every nara that a resident has met. `embedded` has a longer TTL,
   * and stores the appearance of naras that a website shows.
   */
  const met = openAppearanceTable(store.table(tables.metLooks));
  const embedded = openAppearanceTable(store.table(tables.embeddedLooks));

  const villageOf = async (name: string) =>
    (await assignments.assignedVillageOf(name)) ?? firstVillage;
  const withStoredAppearance = async (name: string, known: EmbeddedNara | undefined) => {
    if (known?.aura.primary && known.id) return known;
    const stored = await readAppearance(store, name);
    const earlier = stored && describeStored(stored);
    return known && earlier ? withEarlierAppearance(known, earlier) : (known ?? earlier);
  };

  const lookUp = async (name: string): Promise<EmbeddedNara | undefined> => {
    if (!isValidPeerName(name)) return undefined;
    const village = await villageOf(name);
    const response = await bus.request(subjectOf(village), utf8(name), lookUpTimeoutMs);
    // The response needs no validation, because only trusted servers of the cluster are on the bus.
    const known: EmbeddedNara | null = response.ok ? JSON.parse(fromUtf8(response.value)) : null;
    const nara = await withStoredAppearance(name, known ?? undefined);
    return nara && village !== firstVillage ? { ...nara, village } : nara;
  };

  /**
   * Serves the lookups for a village whose residents run on this server.
   * @param roster the village's residents, in the order that determines their characters
   */
  const serveVillage = (village: number, roster: readonly BootstrapPeer[]) => {
    const residents = new Map<QueriedResident, LastActionOf>();
    const query = (name: string): EmbeddedNara | undefined => {
      const nara = queryResidents(residents, name);
      const isResident = roster.some(
        (peer) => peer.name === name && peer.publicKey === nara?.publicKey,
      );
      return nara && { ...nara, character: isResident ? findCharacter(roster, name) : undefined };
    };
    const recordsOf = (name: string): readonly Neighbour[] =>
      [...residents.keys()]
        .flatMap((resident) => resident.neighbour(name) ?? [])
        .sort((a, b) => lastSeenS(b) - lastSeenS(a));
    /** Returns a nara's latest Status, if one has arrived since the residents started. */
    const statusOf = (name: string) => recordsOf(name).find(hasSentStatus)?.status;

    /** A nara that the residents have forgotten, because it has expired or was erased, has none. */
    const findAppearance = async (name: string): Promise<KnownAppearance | undefined> => {
      const publicKey = recordsOf(name)[0]?.status.publicKey;
      if (publicKey === undefined || blocklist.hasNara(name, publicKey)) return undefined;
      const found = statusOf(name) ?? (await readAppearance(store, name));
      if (found?.publicKey !== publicKey) return undefined;
      const { id, aura, personality, flair, nickname } = found;
      return { name, publicKey, id, aura, personality, flair, nickname };
    };
    const findAppearances: FindAppearances = (names) =>
      Promise.all(names.map(findAppearance))
        .then((found) => found.flatMap((appearance) => appearance ?? []))
        .catch(ignoreStoreError);

    const subscription = bus.subscribe(subjectOf(village), async (name) =>
      encodeJson(query(fromUtf8(name)) ?? null),
    );
    return {
      /** Adds a resident as a source for lookups. */
      add: (resident: QueriedResident) =>
        void residents.set(resident, followLastActions(resident.runtime.ledger, roster)),
      findAppearances,
      /** Stores the appearance of each known nara, if it has changed or could not be stored. */
      async write() {
        const neighbours = [...residents.keys()].flatMap((resident) => resident.neighbours());
        const writes: Promise<void>[] = [];
        for (const name of new Set(neighbours.map(({ name }) => name))) {
          const nara = query(name);
          const nickname = statusOf(name)?.nickname;
          if (!nara?.aura.primary || met.has(nara, nickname)) continue;
          // Skip a nara that is assigned to another village: whoever uses its name here is an
          // impostor.
          if ((await villageOf(name).catch(ignoreStoreError)) === village)
            writes.push(met.put(nara, nickname));
        }
        await Promise.all(writes);
      },
      stop: subscription.cancel,
    };
  };

  return {
    /**
     * Asks the residents of a nara's village about that nara, on whichever server they run. If they
     * are not running or have forgotten the nara, it is reported as offline, with its stored
     * appearance. Returns undefined if the nara is unknown.
     *
     * @param name unvalidated input
     */
    lookUp,
    serveVillage,
    /**
     * Looks up a nara like `lookUp`, and stores its appearance with a longer TTL, because a website
     * may embed the nara for years.
     */
    async find(name: string): Promise<EmbeddedNara | undefined> {
      const nara = await lookUp(name);
      if (nara?.aura.primary && !embedded.has(nara)) void embedded.put(nara);
      return nara;
    },
  };
}

/**
 * Describes a nara as seen by the resident that saw it most recently. Missing fields are filled in
 * from the other residents.
 */
function queryResidents(
  residents: ReadonlyMap<QueriedResident, LastActionOf>,
  name: string,
): EmbeddedNara | undefined {
  const [latest, ...others] = [...residents]
    .flatMap(([resident, lastActionOf]) => {
      const neighbour = resident.neighbour(name);
      return neighbour?.life.online ? [{ neighbour, lastActionOf }] : [];
    })
    .sort((a, b) => lastSeenS(b.neighbour) - lastSeenS(a.neighbour))
    .map(({ neighbour, lastActionOf }) => describeNeighbour(neighbour, lastActionOf));
  if (latest !== undefined) return others.reduce(withEarlierAppearance, latest);
  // No resident has this nara as a neighbour. If the nara is itself a resident, it describes
  // itself.
  for (const [resident, lastActionOf] of residents) {
    if (resident.name === name) return describeResident(resident, lastActionOf);
  }
  return undefined;
}

function openAppearanceTable(table: Table) {
  /**
   * The values written in the last 24 hours, to skip redundant writes. After that, an unchanged
   * value is written again to renew its TTL.
   */
  const written = new LRUCache<string, string>({
    ...cacheCapacity,
    ttl: dayMs,
    ttlAutopurge: true,
  });
  /** Encodes an appearance. The buzz is zeroed, because it changes constantly. */
  const textOf = (nara: EmbeddedNara, nickname?: string): string =>
    JSON.stringify({ ...pickAppearance(nara), character: nara.character, nickname, buzz: 0 });
  return {
    has: (nara: EmbeddedNara, nickname?: string): boolean =>
      written.get(nara.name) === textOf(nara, nickname),
    async put(nara: EmbeddedNara, nickname?: string): Promise<void> {
      const text = textOf(nara, nickname);
      written.set(nara.name, text);
      if ((await table.put(nara.name, utf8(text))) === "failed") written.delete(nara.name);
    },
  };
}

/**
 * Fills in the appearance and id of `known` from an earlier record with the same key. After a
 * restart, the residents may know a nara only from its hey_there, which has no appearance. The id
 * determines the shape in which the nara is drawn.
 */
function withEarlierAppearance(known: EmbeddedNara, earlier: EmbeddedNara): EmbeddedNara {
  if (known.publicKey !== earlier.publicKey) return known;
  const appearance = pickAppearance(known.aura.primary === "" ? earlier : known);
  return { ...known, ...appearance, id: known.id || earlier.id };
}

const lastSeenS = ({ life }: Neighbour): number => life.lastSeenS;

const describeNeighbour = (neighbour: Neighbour, lastActionOf: LastActionOf): EmbeddedNara => ({
  ...pickAppearance({ ...neighbour.status, name: neighbour.name }),
  isOnline: isOnline(neighbour),
  lastAction: lastActionOf(neighbour.name),
});

const describeResident = (resident: QueriedResident, lastActionOf: LastActionOf): EmbeddedNara => ({
  ...pickAppearance({ ...resident.status(), name: resident.name }),
  isOnline: true,
  lastAction: lastActionOf(resident.name),
});

/** The store has no live state, so the nara is offline. */
const describeStored = (stored: StoredAppearance): EmbeddedNara => ({
  ...pickAppearance(stored),
  character: stored.character,
  isOnline: false,
  lastAction: null,
});

type EmbeddedAppearance = Omit<EmbeddedNara, "isOnline" | "lastAction">;

/** Picks only the fields that embeds may show. */
const pickAppearance = (nara: EmbeddedAppearance): EmbeddedAppearance => {
  const { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz } = nara;
  return { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz };
};

/**
 * Returns a nara's last action. Returns null if the nara has not acted, or if the ledger has
 * evicted that action.
 */
type LastActionOf = (name: string) => LastAction | null;

/**
 * Maintains an index of each nara's last action, because scanning a large ledger takes up to 20 ms.
 */
function followLastActions(ledger: Ledger, roster: readonly BootstrapPeer[]): LastActionOf {
  const latest = new Map<string, SyncEvent>();
  const add = (event: SyncEvent): void => {
    if (actionIn(event, roster) === null) return;
    const before = latest.get(event.emitter);
    if (before === undefined || before.tsNs <= event.tsNs) latest.set(event.emitter, event);
  };
  for (const event of ledger.events()) add(event);
  ledger.onAdd(({ event }) => add(event));
  ledger.onRemove(({ event }) => {
    if (latest.get(event.emitter) === event) latest.delete(event.emitter);
  });
  return (name) => {
    const event = latest.get(name);
    return event === undefined ? null : actionIn(event, roster);
  };
}

/**
 * Converts an event to the action that an embed animates, or returns null if embeds do not show the
 * event.
 */
function actionIn(event: SyncEvent, roster: readonly BootstrapPeer[]): LastAction | null {
  const atMs = msOf(event.tsNs);
  if (event.kind === "hey-there" || event.kind === "chau") return { action: event.kind, atMs };
  const facts = factsOf(event);
  if (facts.type === "wave") return { action: facts.type, atMs };
  if (facts.type !== "tease") return null;
  const { type: action, reason, actor, target } = facts;
  // A tease can have any reason, but only the known reasons have a quip (a canned line of text).
  if (!hasQuips(reason)) return null;
  const quipIndex = chosenQuip(reason, target, actor);
  // Hide a user-chosen target name, because it is unmoderated text that would appear on other
  // people's websites.
  return {
    action,
    atMs,
    reason,
    quipIndex,
    target: isGeneratedName(target) ? target : "",
    targetCharacter: findCharacter(roster, target),
  };
}
