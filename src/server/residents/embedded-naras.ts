/** What the residents know about a nara, for embeds and pictures on other websites. */
import { quip } from "../../nara/events/quips.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline, type Neighbour } from "../../nara/neighbours/neighbourhood.ts";
import { spanish } from "../../nara/texts/es/spanish.ts";
import { english, type Texts } from "../../nara/texts/texts.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";

export type { EmbeddedNara } from "../../nara/view/view.ts";

/** The part of a resident that is asked. */
export type AskedResident = Pick<Nara, "name" | "neighbour" | "runtime" | "me">;

export interface EmbeddedNaras {
  /** Asks this resident from now on. */
  add(resident: AskedResident): void;
  /**
   * Asks the resident that has seen the nara last. Undefined if none has met it.
   *
   * @param name any text.
   */
  find(name: string): EmbeddedNara | undefined;
}

export function createEmbeddedNaras(): EmbeddedNaras {
  /** Each with the last words of all naras that it remembers. */
  const residents = new Map<AskedResident, LastWords>();
  return {
    add: (resident) => void residents.set(resident, followLastWords(resident.runtime.ledger)),
    find(name) {
      const [latest] = [...residents]
        .flatMap(([resident, lastWords]) => {
          const neighbour = resident.neighbour(name);
          return neighbour?.isMet ? [{ neighbour, lastWords }] : [];
        })
        .sort((one, other) => lastSeenS(other.neighbour) - lastSeenS(one.neighbour));
      if (latest !== undefined) return describeNeighbour(latest.neighbour, latest.lastWords);
      // Nobody else has met a resident that lives alone.
      for (const [resident, lastWords] of residents) {
        if (resident.name === name) return describeResident(resident, lastWords);
      }
      return undefined;
    },
  };
}

const lastSeenS = ({ life }: Neighbour): number => life.lastSeenS;

const describeNeighbour = (neighbour: Neighbour, lastWords: LastWords): EmbeddedNara => ({
  ...looksOf({ ...neighbour.status, name: neighbour.name }),
  nickname: neighbour.status.nickname,
  isOnline: isOnline(neighbour),
  ...lastWords.of(neighbour.name),
});

const describeResident = (resident: AskedResident, lastWords: LastWords): EmbeddedNara => ({
  ...looksOf(resident.me()),
  nickname: "",
  isOnline: true,
  ...lastWords.of(resident.name),
});

type EmbeddedLooks = Omit<EmbeddedNara, "nickname" | "isOnline" | "lastWords" | "lastWordsIn">;

/** Without everything else that is known about the nara. */
const looksOf = (nara: EmbeddedLooks): EmbeddedLooks => {
  const { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz } = nara;
  return { name, id, publicKey, aura, personality, flair, trend, trendEmoji, buzz };
};

interface LastWords {
  /** "" if the ledger contains none, or has forgotten the last ones. */
  of(name: string): Pick<EmbeddedNara, "lastWords" | "lastWordsIn">;
}

/** Remembers who said what last, because a search takes up to 20 ms in a large ledger. */
function followLastWords(ledger: Ledger): LastWords {
  const latest = new Map<string, SyncEvent>();
  const add = (event: SyncEvent): void => {
    if (wordsIn(event, english) === "") return;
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
      return { lastWords: wordsIn(event, english), lastWordsIn: { es: wordsIn(event, spanish) } };
    },
  };
}

/** Others may tease for any reason, but only the known reasons have a quip. */
function wordsIn(event: SyncEvent | undefined, texts: Texts): string {
  if (event?.kind === "hey-there" || event?.kind === "chau") return texts.events.said[event.kind];
  if (event?.kind !== "social" || event.payload.type !== "tease") return "";
  return quip(event.payload.reason, event.payload.target, texts);
}
