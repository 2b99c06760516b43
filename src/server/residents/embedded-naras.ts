/** What the residents know about a nara, for embeds and pictures on other websites. */
import { LRUCache } from "lru-cache";
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { chosenQuip, hasQuips } from "../../nara/events/quips.ts";
import { socialAction } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import type { EmbeddedNara, LastAction } from "../../nara/view/view.ts";
import { limits } from "../base/limits.ts";
import type { Store } from "../store/store.ts";

/** The part of a resident that is asked. */
export type AskedResident = Pick<Nara, "name" | "neighbour" | "neighbours" | "runtime" | "me">;

export interface EmbeddedNaras {
  /** Asks this resident from now on. */
  add(resident: AskedResident): void;
  /**
   * Asks the resident that has seen the nara last. If all have forgotten it, it is asleep and looks as it
   * did when it was last found or written. Undefined if none has met it.
   *
   * @param name any text.
   */
  find(name: string): EmbeddedNara | undefined;
  /** Remembers the looks of all neighbours, and stores those that have changed. */
  write(): void;
}

/**
 * Residents forget a young nara after a day of absence, but a website may show it for years. So its looks
 * are kept in the store.
 *
 * @param earlierLines looks as JSON, from the file in which earlier versions kept them
 */
export async function openEmbeddedNaras(
  store: Store,
  earlierLines: readonly string[] = [],
): Promise<EmbeddedNaras> {
  /** Each with the last actions of all naras that it remembers. */
  const residents = new Map<AskedResident, LastActions>();
  const lastFound = await openKeptLooks(store, "embedded-looks", earlierLines);
  /** Naras that no website has asked for yet. They have their own room, so they never displace the others. */
  const lastMet = await openKeptLooks(store, "met-looks", []);

  const askResidents = (name: string): EmbeddedNara | undefined => {
    const [latest, ...others] = [...residents]
      .flatMap(([resident, lastActions]) => {
        const neighbour = resident.neighbour(name);
        return neighbour?.life.online ? [{ neighbour, lastActions }] : [];
      })
      .sort((one, other) => lastSeenS(other.neighbour) - lastSeenS(one.neighbour))
      .map(({ neighbour, lastActions }) => describeNeighbour(neighbour, lastActions));
    if (latest !== undefined) return others.reduce(withEarlierLooks, latest);
    // Nobody else has met a resident that lives alone.
    for (const [resident, lastActions] of residents) {
      if (resident.name === name) return describeResident(resident, lastActions);
    }
    return undefined;
  };

  const lookUp = (name: string): EmbeddedNara | undefined => {
    const [known, earlier] = [askResidents(name), lastFound.get(name) ?? lastMet.get(name)];
    if (earlier === undefined) return known;
    return known === undefined ? { ...earlier, isOnline: false } : withEarlierLooks(known, earlier);
  };

  return {
    add: (resident) => void residents.set(resident, followLastActions(resident.runtime.ledger)),
    find(name) {
      const nara = lookUp(name);
      if (nara !== undefined) lastFound.keep(nara);
      return nara;
    },
    write() {
      const neighbours = [...residents.keys()].flatMap((resident) => resident.neighbours());
      for (const name of new Set(neighbours.map(({ name }) => name))) {
        const nara = lookUp(name);
        if (!nara?.aura.primary) continue;
        (lastFound.get(name) === undefined ? lastMet : lastFound).keep(nara);
      }
      lastFound.write();
      lastMet.write();
    },
  };
}

/** The latest naras, in memory and in a table of the store. */
async function openKeptLooks(store: Store, tableName: string, earlierLines: readonly string[]) {
  const table = store.table({ name: tableName, ...limits.store.looks });
  /** What was stored by this process, without the buzz, which changes all the time. */
  const written = new Map<string, string>();
  const changed = new Set<string>();
  const naras = new LRUCache<string, EmbeddedNara>({
    max: limits.store.looks.maxEntries,
    noDisposeOnSet: true,
    dispose(_nara, name) {
      written.delete(name);
      changed.delete(name);
      void table.delete(name);
    },
  });
  const keep = (nara: EmbeddedNara): void => {
    naras.set(nara.name, nara);
    changed.add(nara.name);
  };
  const asleep = (line: string): readonly EmbeddedNara[] => {
    const looks = v.safeParse(storedLooks, line);
    return looks.success ? [{ ...looks.output, isOnline: false, lastAction: null }] : [];
  };
  for (const name of await table.list("")) {
    const stored = await table.get(name);
    for (const nara of asleep(stored ? fromUtf8(stored) : "")) naras.set(name, nara);
  }
  for (const nara of earlierLines.flatMap(asleep)) if (!naras.has(nara.name)) keep(nara);
  return {
    keep,
    get: (name: string) => naras.peek(name),
    write(): void {
      for (const nara of [...changed].flatMap((name) => naras.peek(name) ?? [])) {
        const text = JSON.stringify({ ...looksOf(nara), buzz: 0 });
        if (written.get(nara.name) !== text) void table.put(nara.name, utf8(text));
        written.set(nara.name, text);
      }
      changed.clear();
    },
  };
}

/** Residents that have restarted may know only the hey_there of a nara, which contains no looks. The shape follows from the id. */
function withEarlierLooks(known: EmbeddedNara, earlier: EmbeddedNara): EmbeddedNara {
  if (known.publicKey !== earlier.publicKey) return known;
  const looks = looksOf(known.aura.primary === "" ? earlier : known);
  return { ...known, ...looks, id: known.id || earlier.id };
}

const lastSeenS = ({ life }: Neighbour): number => life.lastSeenS;

const describeNeighbour = (neighbour: Neighbour, lastActions: LastActions): EmbeddedNara => ({
  ...looksOf({ ...neighbour.status, name: neighbour.name }),
  isOnline: isOnline(neighbour),
  lastAction: lastActions.of(neighbour.name),
});

const describeResident = (resident: AskedResident, lastActions: LastActions): EmbeddedNara => ({
  ...looksOf(resident.me()),
  isOnline: true,
  lastAction: lastActions.of(resident.name),
});

type EmbeddedLooks = Omit<EmbeddedNara, "isOnline" | "lastAction">;

/** Without everything else that is known about the nara. */
const looksOf = (nara: EmbeddedLooks): EmbeddedLooks => {
  const { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz } = nara;
  return { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz };
};

const storedLooks = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    name: v.string(),
    id: v.string(),
    publicKey: v.string(),
    aura: v.object({ primary: v.string(), secondary: v.string() }),
    personality: v.object({
      agreeableness: v.number(),
      sociability: v.number(),
      chill: v.number(),
    }),
    flair: v.string(),
    trend: v.string(),
    trendEmoji: v.string(),
    buzz: v.number(),
  }),
);

interface LastActions {
  /** Null if the ledger contains none, or has forgotten the last one. */
  of(name: string): LastAction | null;
}

/** Remembers who did what last, because a search takes up to 20 ms in a large ledger. */
function followLastActions(ledger: Ledger): LastActions {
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
  return {
    of: (name) => {
      const event = latest.get(name);
      return event === undefined ? null : actionIn(event);
    },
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
