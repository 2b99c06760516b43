/** What the residents know about a nara, for embeds and pictures on other websites. */
import * as v from "valibot";
import { setNewest } from "../../nara/base/bounded-map.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { chosenQuip, hasQuips } from "../../nara/events/quips.ts";
import { socialAction } from "../../nara/events/social.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbourhood.ts";
import type { EmbeddedNara, LastAction } from "../../nara/view/view.ts";
import type { LineFile } from "./line-file.ts";

export type { EmbeddedNara } from "../../nara/view/view.ts";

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
  /** Remembers the looks of all neighbours, and writes them into the file, if there is one. Never rejects. */
  write(): Promise<void>;
}

/** Residents forget a young nara after a day of absence, but a website may show it for years. */
const maxRememberedNaras = 2_000;

/** @param file keeps the looks of the found naras across restarts, as JSON, one nara in each line */
export function createEmbeddedNaras(file?: LineFile): EmbeddedNaras {
  /** Each with the last actions of all naras that it remembers. */
  const residents = new Map<AskedResident, LastActions>();
  const lastFound = new Map<string, EmbeddedNara>();
  /** Naras that no website has asked for yet. They have their own room, so they never displace the others. */
  const lastMet = new Map<string, EmbeddedNara>();
  const remember = (nara: EmbeddedNara): void =>
    setNewest(lastFound, nara.name, nara, maxRememberedNaras);
  for (const looks of file?.read(readLooks) ?? []) {
    remember({ ...looks, isOnline: false, lastAction: null });
  }

  const askResidents = (name: string): EmbeddedNara | undefined => {
    const [latest, ...others] = [...residents]
      .flatMap(([resident, lastActions]) => {
        const neighbour = resident.neighbour(name);
        return neighbour?.isMet ? [{ neighbour, lastActions }] : [];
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
      if (nara !== undefined) remember(nara);
      return nara;
    },
    async write() {
      const neighbours = [...residents.keys()].flatMap((resident) => resident.neighbours());
      for (const name of new Set(neighbours.map(({ name }) => name))) {
        const nara = lookUp(name);
        if (!nara?.aura.primary) continue;
        if (lastFound.has(name)) lastFound.set(name, nara);
        else setNewest(lastMet, name, nara, maxRememberedNaras);
      }
      // If the next start has no room for all, it keeps the last lines.
      const onlyMet = [...lastMet.values()].filter(({ name }) => !lastFound.has(name));
      const naras = [...onlyMet, ...lastFound.values()];
      await file?.write(naras.map((nara) => JSON.stringify(looksOf(nara))));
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

/** Undefined if the line is damaged. */
function readLooks(line: string): EmbeddedLooks | undefined {
  const looks = v.safeParse(storedLooks, line);
  return looks.success ? looks.output : undefined;
}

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
