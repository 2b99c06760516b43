/**
 * Residents welcome a nara that they have never met: one teases it, one sends a postcard, which it
 * stamps, too, one waves at it, and one plays with it. So something happens in its first minute. A nara that
 * returns gets a wave and a postcard. All of this is what every nara can do.
 */
import { setNewest } from "../../nara/base/bounded-map.ts";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { pick } from "../../nara/base/pick.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { createRateLimit } from "../../nara/base/rate-limit.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import type { Ledger } from "../../nara/ledger/ledger-types.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbourhood.ts";
import { hands } from "../../nara/services/rock-paper-scissors/hands.ts";

export interface WelcomingResident
  extends Pick<Nara, "name" | "neighbour" | "wave" | "tease" | "sendPostcard" | "play"> {
  readonly runtime: { readonly ledger: Pick<Ledger, "about" | "onAdd"> };
}

export interface WelcomeParts {
  readonly clock: Pick<Clock, "after" | "nowNs" | "monotonicMs">;
  readonly random: Pick<Random, "fraction">;
}

export interface Welcome {
  /** From now on, this resident notices newcomers and welcomes them. */
  add(resident: WelcomingResident): void;
  /** Welcomes nobody any more. */
  stop(): void;
}

/** Time after the hey_there. By then, a newcomer has been greeted and its page shows it. */
const firstDeedAfterMs = 11_000;
const postcardAfterMs = 18_000;
const waveAfterMs = 27_000;
const gameAfterMs = 33_000;
/** The daily life of the residents includes a visitor from then on (daily-life.ts). */
export const welcomeMs = 38_000;
/** A hey_there that is older than this was fetched later. */
const maxAgeNs = 10_000_000_000n;
/** Every postcard travels to all naras, so a crowd of newcomers does not get one each. */
const perMinute = { waves: 20, teases: 20, games: 20, postcards: 3 } as const;
/** Visitors whose last welcome is remembered. */
const maxVisitors = 1000;

type Greeting = (name: string) => string;

const greetings: readonly Greeting[] = [
  (name) => `welcome, ${name}! the moon is free, the umbrellas are not`,
  (name) => `${name} is here. act normal`,
  (name) => `to ${name}: please do not feed the trees after midnight`,
  (name) => `dear ${name}, the loud house is mine. sorry in advance`,
];

const greetingsAfterReturn: readonly Greeting[] = [
  (name) => `welcome back, ${name}! we kept your spot warm`,
  (name) => `welcome back, ${name}. the trees asked about you`,
  (name) => `welcome back, ${name}! nobody touched your things. much`,
  (name) => `welcome back, ${name}. the hill was lopsided without you`,
];

export function createWelcome({ clock, random }: WelcomeParts): Welcome {
  const residents: WelcomingResident[] = [];
  const welcomedAtNs = new Map<string, bigint>();
  const isWithinRate = createRateLimit(clock, Object.keys(perMinute).length);

  const waiting = new Set<Cancel>();
  const later = (ms: number, task: () => void): void => {
    const cancel = clock.after(ms, () => {
      waiting.delete(cancel);
      task();
    });
    waiting.add(cancel);
  };

  /** Each part is done by another resident, if the visitor is still here. */
  const welcome = (name: string, isNew: boolean): void => {
    const [first, writer, player, waver = first] = shuffled(residents, random);
    const plan = (
      afterMs: number,
      resident: WelcomingResident | undefined,
      kind: keyof typeof perMinute,
      act: (resident: WelcomingResident) => Promise<unknown>,
    ): void =>
      later(afterMs, () => {
        const visitor = resident?.neighbour(name);
        if (resident === undefined || visitor === undefined || !isOnline(visitor)) return;
        if (isWithinRate(kind, perMinute[kind])) void act(resident);
      });
    const greeting = pick(isNew ? greetings : greetingsAfterReturn, random)?.(name) ?? "";
    plan(postcardAfterMs, writer, "postcards", (one) => one.sendPostcard(greeting));
    if (!isNew) {
      plan(firstDeedAfterMs, first, "waves", (one) => one.wave(name));
      return;
    }
    plan(firstDeedAfterMs, first, "teases", (one) => one.tease(name, "newcomer"));
    plan(waveAfterMs, waver, "waves", (one) => one.wave(name));
    plan(gameAfterMs, player, "games", (one) => one.play(name, pick(hands, random) ?? "rock"));
  };

  return {
    stop() {
      for (const cancel of waiting) cancel();
    },
    add(resident) {
      residents.push(resident);
      const { ledger } = resident.runtime;
      ledger.onAdd(({ event }) => {
        const { kind, emitter: name, tsNs } = event;
        if (kind !== "hey-there" || clock.nowNs() - tsNs > maxAgeNs) return;
        const isRecent = (atNs: bigint): boolean => msOf(tsNs - atNs) < minAbsenceMs;
        const lastWelcomeNs = welcomedAtNs.get(name);
        if (lastWelcomeNs !== undefined && isRecent(lastWelcomeNs)) return;
        setNewest(welcomedAtNs, name, tsNs, maxVisitors);
        const earlier = ledger.about(name).filter((other) => other.tsNs < tsNs);
        const wasJustHere = earlier.some((other) => other.emitter === name && isRecent(other.tsNs));
        if (wasJustHere || residents.some((one) => one.name === name)) return;
        welcome(name, earlier.length === 0 && lastWelcomeNs === undefined);
      });
    },
  };
}
