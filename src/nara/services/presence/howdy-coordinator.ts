/**
 * Counts the howdys that answer each hey_there, so that a nara stays silent when enough others have
 * answered.
 *
 * Howdys are counted twice. On arrival they are not verified yet, and anybody can invent them, so
 * this count only delays an answer, unless the nara is too far behind to verify them. After verification,
 * one howdy of each sender counts, and only for a hey_there of the last 30 s. The reference counts howdys
 * before it verifies them: ten forged ones would silence everybody (docs/reference/differences.md, Presence).
 */
import { setNewest } from "../../base/bounded-map.ts";
import { copyText } from "../../codec/json-reader.ts";
import { enoughHowdys } from "./howdy-turn.ts";

/** One hey_there and the howdys that answer it. */
export interface Greeting {
  /** The nara that sent the hey_there. */
  readonly target: string;
  /** The naras that answered, and those that they recommended. */
  readonly mentioned: ReadonlySet<string>;
  /** This many howdys of others make the answer of this nara unnecessary. */
  readonly enough: number;
  readonly sentAtMs: number;
}

export type HowdyVerdict =
  | "counted"
  /**
   * There was no hey_there of its target in the last 30 s. It is late, or a copy of an old howdy.
   */
  | "stale"
  /** Its sender has already answered this hey_there. */
  | "duplicate";

export interface HowdyCoordinator {
  /** A howdy has arrived, which is not verified yet. */
  howdyArrived(howdy: { readonly from: string; readonly to: string }, nowMs: number): void;
  /** Number of senders whose howdys to its author have arrived since this hey_there was sent, at most 10. */
  arrivedHowdysFor(greeting: Greeting): number;
  /**
   * Records a verified hey_there, or one of this nara. A second one of the same nara replaces the
   * first.
   *
   * @param enough howdys of others that make the answer of this nara unnecessary
   * @param ageMs how long ago it was sent
   */
  startGreeting(target: string, nowMs: number, enough?: number, ageMs?: number): Greeting;
  /** Counts a verified howdy of another nara. */
  countHowdy(
    howdy: {
      readonly from: string;
      readonly to: string;
      readonly neighbours: readonly { readonly name: string }[];
    },
    nowMs: number,
  ): HowdyVerdict;
  /** Whether this nara has answered the last hey_there of `target`, or enough others have. */
  isDecided(target: string): boolean;
  /**
   * False if this nara or enough others have answered, or if the greeting was replaced or is too
   * old.
   */
  isWanted(greeting: Greeting, nowMs: number): boolean;
  /** Records the answer of this nara. @returns its Seq, or undefined if the answer is not wanted */
  answer(greeting: Greeting, nowMs: number): number | undefined;
  /**
   * Records a howdy that nobody asked for. It also answers a hey_there of `target`.
   *
   * @returns its Seq
   */
  introduce(target: string, nowMs: number): number;
}

/** How long a hey_there is remembered (docs/reference/protocol/presence-and-life.md §2). */
const rememberedMs = 30_000;
/** Hey_theres that are remembered at the same time. It is enough if 2000 naras restart together. */
const maxGreetings = 2_000;

interface OpenGreeting extends Greeting {
  readonly mentioned: Set<string>;
  readonly answeredBy: Set<string>;
  readonly startedAtMs: number;
  howdyCount: number;
  hasAnswered: boolean;
}

interface Arrivals {
  /** The latest senders, each with the time of its howdy. */
  readonly senders: Map<string, number>;
  readonly lastAtMs: number;
}

const isDecided = ({ hasAnswered, howdyCount, enough }: OpenGreeting): boolean =>
  hasAnswered || howdyCount >= enough;

/** All times are monotonic milliseconds. */
export function createHowdyCoordinator(): HowdyCoordinator {
  const greetings = new Map<string, OpenGreeting>();
  /** By target, in order of the last howdy. */
  const arrivals = new Map<string, Arrivals>();

  const forgetOldGreetings = (nowMs: number): void => {
    for (const [target, { startedAtMs }] of greetings) {
      if (nowMs - startedAtMs < rememberedMs && greetings.size <= maxGreetings) return;
      greetings.delete(target);
    }
  };

  const forgetOldArrivals = (nowMs: number): void => {
    for (const [target, { lastAtMs }] of arrivals) {
      if (nowMs - lastAtMs < rememberedMs && arrivals.size <= maxGreetings) return;
      arrivals.delete(target);
    }
  };

  const findWanted = (wanted: Greeting, nowMs: number): OpenGreeting | undefined => {
    forgetOldGreetings(nowMs);
    const greeting = greetings.get(wanted.target);
    return greeting === wanted && !isDecided(greeting) ? greeting : undefined;
  };

  return {
    howdyArrived({ from, to }, nowMs) {
      const senders = arrivals.get(to)?.senders ?? new Map<string, number>();
      // Copies, because a part of a string keeps the whole string in memory.
      setNewest(senders, copyText(from), nowMs, enoughHowdys);
      arrivals.delete(to);
      arrivals.set(copyText(to), { senders, lastAtMs: nowMs });
      forgetOldArrivals(nowMs);
    },
    arrivedHowdysFor: ({ target, sentAtMs }) =>
      [...(arrivals.get(target)?.senders.values() ?? [])].filter((atMs) => atMs >= sentAtMs).length,
    startGreeting(target, nowMs, enough = enoughHowdys, ageMs = 0) {
      const greeting: OpenGreeting = {
        target,
        mentioned: new Set(),
        answeredBy: new Set(),
        startedAtMs: nowMs,
        sentAtMs: nowMs - Math.max(0, ageMs),
        enough,
        howdyCount: 0,
        hasAnswered: false,
      };
      greetings.delete(target);
      greetings.set(target, greeting);
      forgetOldGreetings(nowMs);
      return greeting;
    },
    countHowdy(howdy, nowMs) {
      forgetOldGreetings(nowMs);
      const greeting = greetings.get(howdy.to);
      if (greeting === undefined) return "stale";
      if (greeting.answeredBy.has(howdy.from)) return "duplicate";
      greeting.answeredBy.add(howdy.from);
      greeting.howdyCount += 1;
      greeting.mentioned.add(howdy.from);
      for (const { name } of howdy.neighbours) greeting.mentioned.add(name);
      return "counted";
    },
    isDecided(target) {
      const greeting = greetings.get(target);
      return greeting !== undefined && isDecided(greeting);
    },
    isWanted: (greeting, nowMs) => findWanted(greeting, nowMs) !== undefined,
    answer(wanted, nowMs) {
      const greeting = findWanted(wanted, nowMs);
      if (greeting === undefined) return undefined;
      greeting.hasAnswered = true;
      greeting.howdyCount += 1;
      return Math.min(greeting.howdyCount, enoughHowdys);
    },
    introduce(target, nowMs) {
      forgetOldGreetings(nowMs);
      const greeting = greetings.get(target);
      if (greeting === undefined || greeting.howdyCount >= enoughHowdys) return 1;
      greeting.hasAnswered = true;
      greeting.howdyCount += 1;
      return greeting.howdyCount;
    },
  };
}
