/** What the residents know about a nara, for embeds and pictures on other websites. */

import { LRUCache } from "lru-cache";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { chosenQuip, hasQuips } from "../../nara/events/quips.ts";
import { socialAction } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { isGeneratedName, isValidPeerName } from "../../nara/identity/names.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import type { EmbeddedNara, LastAction } from "../../nara/view/view.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { dayMs, limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Homes } from "../plaza/villages.ts";
import { type KnownNara, readLooks } from "../store/records.ts";
import { encodeJson, type Store, type Table, tables } from "../store/store.ts";

/** The part of a resident that is asked. */
export type AskedResident = Pick<Nara, "name" | "neighbour" | "neighbours" | "runtime" | "me">;

export type EmbeddedNaras = ReturnType<typeof createEmbeddedNaras>;

export interface EmbeddedNarasDeps {
  readonly store: Store;
  readonly bus: Bus;
  readonly homes: Pick<Homes, "homeOf">;
}

/** A request is a name. The answer is a `KnownNara` as JSON, or null. */
const subjectOf = (village: number): string => `looks in ${village}`;
const answerMs = 2000;

export function createEmbeddedNaras({ store, bus, homes }: EmbeddedNarasDeps) {
  const met = openKeptLooks(store.table(tables.metLooks));
  const embedded = openKeptLooks(store.table(tables.embeddedLooks));

  const villageOf = async (name: string) => (await homes.homeOf(name)) ?? firstVillage;
  const withKeptLooks = async (name: string, known: KnownNara | undefined) => {
    if (known?.aura.primary && known.id && known.isKeyProven) return known;
    const earlier = await readLooks(store, name);
    return known && earlier ? withEarlierLooks(known, earlier) : (known ?? earlier);
  };

  const lookUp = async (name: string): Promise<KnownNara | undefined> => {
    if (!isValidPeerName(name)) return undefined;
    const village = await villageOf(name);
    const answer = await bus.request(subjectOf(village), utf8(name), answerMs);
    // Only servers can answer, and they are trusted.
    const known: KnownNara | null = answer.ok ? JSON.parse(fromUtf8(answer.value)) : null;
    const nara = await withKeptLooks(name, known ?? undefined);
    return nara && village !== firstVillage ? { ...nara, village } : nara;
  };

  /** Answers for a village whose residents run here. */
  const answerFor = (village: number) => {
    const residents = new Map<AskedResident, LastActionOf>();
    const subscription = bus.subscribe(subjectOf(village), async (name) =>
      encodeJson(askResidents(residents, fromUtf8(name)) ?? null),
    );
    return {
      /** Asks this resident from now on. */
      add: (resident: AskedResident) =>
        void residents.set(resident, followLastActions(resident.runtime.ledger)),
      /** Stores the looks of all neighbours that have changed. */
      async write() {
        const neighbours = [...residents.keys()].flatMap((resident) => resident.neighbours());
        for (const name of new Set(neighbours.map(({ name }) => name))) {
          const nara = askResidents(residents, name);
          if (!nara?.aura.primary || met.has(nara)) continue;
          // In any other village, it is an impostor.
          if ((await villageOf(name)) === village) void met.keep(nara);
        }
      },
      stop: subscription.cancel,
    };
  };

  return {
    /**
     * Asks the residents of the nara's village, at whichever server they run. If they rest or have forgotten it, it is
     * asleep and looks as it did when it was last written. Undefined if none has met it.
     *
     * @param name any text
     */
    lookUp: async (name: string): Promise<EmbeddedNara | undefined> =>
      toEmbedded(await lookUp(name)),
    /** The key of `lookUp`, but only if it has signed this name. */
    async provenKeyOf(name: string): Promise<string | undefined> {
      const nara = await lookUp(name);
      return nara?.isKeyProven ? nara.publicKey : undefined;
    },
    answerFor,
    /** The same for a website, which may show the nara for years. So its looks are kept for longer. */
    async find(name: string): Promise<EmbeddedNara | undefined> {
      const nara = await lookUp(name);
      if (nara?.aura.primary && !embedded.has(nara)) void embedded.keep(nara);
      return toEmbedded(nara);
    },
  };
}

function toEmbedded(known: KnownNara | undefined): EmbeddedNara | undefined {
  if (known === undefined) return undefined;
  const { isKeyProven: _, ...nara } = known;
  return nara;
}

/** The resident that has seen the nara last answers. */
function askResidents(
  residents: ReadonlyMap<AskedResident, LastActionOf>,
  name: string,
): KnownNara | undefined {
  const [latest, ...others] = [...residents]
    .flatMap(([resident, lastActionOf]) => {
      const neighbour = resident.neighbour(name);
      return neighbour?.life.online ? [{ resident, neighbour, lastActionOf }] : [];
    })
    .sort((one, other) => lastSeenS(other.neighbour) - lastSeenS(one.neighbour))
    .map(({ resident, neighbour, lastActionOf }) =>
      describeNeighbour(resident, neighbour, lastActionOf),
    );
  if (latest !== undefined) return others.reduce(withEarlierLooks, latest);
  // Nobody else has met a resident that lives alone.
  for (const [resident, lastActionOf] of residents) {
    if (resident.name === name) return describeResident(resident, lastActionOf);
  }
  return undefined;
}

function openKeptLooks(table: Table) {
  /** What this process has stored today. Unchanged looks are stored again after that, so that they do not expire. */
  const written = new LRUCache<string, string>({
    max: limits.server.remembered,
    ttl: dayMs,
    ttlAutopurge: true,
  });
  /** Without the buzz, which changes all the time. */
  const textOf = (nara: KnownNara): string =>
    JSON.stringify({ ...looksOf(nara), buzz: 0, isKeyProven: nara.isKeyProven });
  return {
    has: (nara: KnownNara): boolean => written.get(nara.name) === textOf(nara),
    keep(nara: KnownNara): Promise<unknown> {
      written.set(nara.name, textOf(nara));
      return table.put(nara.name, utf8(textOf(nara)));
    },
  };
}

/** Residents that have restarted may know only the hey_there of a nara, which contains no looks. The shape follows from the id. */
function withEarlierLooks(known: KnownNara, earlier: KnownNara): KnownNara {
  if (known.publicKey !== earlier.publicKey) return known;
  const looks = looksOf(known.aura.primary === "" ? earlier : known);
  const isKeyProven = known.isKeyProven || earlier.isKeyProven;
  return { ...known, ...looks, id: known.id || earlier.id, isKeyProven };
}

const lastSeenS = ({ life }: Neighbour): number => life.lastSeenS;

const describeNeighbour = (
  { runtime: { keyring } }: AskedResident,
  neighbour: Neighbour,
  lastActionOf: LastActionOf,
): KnownNara => ({
  ...looksOf({ ...neighbour.status, name: neighbour.name }),
  isKeyProven:
    keyring.isProven(neighbour.name) &&
    keyring.keyOf(neighbour.name) === neighbour.status.publicKey,
  isOnline: isOnline(neighbour),
  lastAction: lastActionOf(neighbour.name),
});

const describeResident = (resident: AskedResident, lastActionOf: LastActionOf): KnownNara => ({
  ...looksOf(resident.me()),
  isKeyProven: true,
  isOnline: true,
  lastAction: lastActionOf(resident.name),
});

type EmbeddedLooks = Omit<EmbeddedNara, "isOnline" | "lastAction">;

/** Without everything else that is known about the nara. */
const looksOf = (nara: EmbeddedLooks): EmbeddedLooks => {
  const { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz } = nara;
  return { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz };
};

/** Null if the ledger contains none, or has forgotten the last one. */
type LastActionOf = (name: string) => LastAction | null;

/** Remembers who did what last, because a search takes up to 20 ms in a large ledger. */
function followLastActions(ledger: Ledger): LastActionOf {
  const latest = new Map<string, SyncEvent>();
  const add = (event: SyncEvent): void => {
    if (actionIn(event) === null) return;
    const before = latest.get(event.emitter);
    if (before === undefined || before.tsNs <= event.tsNs) latest.set(event.emitter, event);
  };
  for (const event of ledger.events()) add(event);
  ledger.onAdd(({ event }) => add(event));
  ledger.onForget(({ event }) => {
    if (latest.get(event.emitter) === event) latest.delete(event.emitter);
  });
  return (name) => {
    const event = latest.get(name);
    return event === undefined ? null : actionIn(event);
  };
}

/** Null for events that a frame does not play. */
function actionIn(event: SyncEvent): LastAction | null {
  const atMs = msOf(event.tsNs);
  if (event.kind === "hey-there" || event.kind === "chau") return { action: event.kind, atMs };
  if (event.kind !== "social") return null;
  const action = socialAction(event.payload);
  if (action === "wave") return { action, atMs };
  const { reason, actor, target } = event.payload;
  // Others may tease for any reason, but only the known reasons have a quip.
  if (action !== "tease" || !hasQuips(reason)) return null;
  const quipIndex = chosenQuip(reason, target, actor);
  // A name that somebody has chosen is free text, and would appear on the websites of others.
  return { action, atMs, reason, quipIndex, target: isGeneratedName(target) ? target : "" };
}
