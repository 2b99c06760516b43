/**
 * Residents welcome a nara that they have never met: one teases it, one sends a postcard, which it
 * stamps, too, one waves at it, and one plays with it. So something happens in its first minute. A nara that
 * returns gets the same four things, each time in another order and with other words. So does one that
 * stayed online, and says with a wave that its owner is back.
 * All of this is what every nara can do.
 */
import { setNewest } from "../../nara/base/bounded-map.ts";
import { hands } from "../../nara/base/hands.ts";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { pick } from "../../nara/base/pick.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { createRateLimit } from "../../nara/base/rate-limit.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import { chosenQuip, quipsPerReason } from "../../nara/events/quips.ts";
import { type TeaseTopic, teaseTopics } from "../../nara/events/tease-topics.ts";
import type { Ledger } from "../../nara/ledger/ledger-types.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import { createRotation } from "./rotation.ts";

export interface WelcomingResident
  extends Pick<
    Nara,
    "name" | "neighbour" | "neighbours" | "wave" | "tease" | "sendPostcard" | "play"
  > {
  readonly runtime: { readonly ledger: Pick<Ledger, "about" | "onAdd"> };
}

export interface WelcomeParts {
  readonly clock: Pick<Clock, "after" | "nowNs" | "monotonicMs">;
  readonly random: Pick<Random, "fraction">;
  /** Whether the residents have their quiet hours now. */
  isQuiet(): boolean;
  /** Whether a nara is a visitor of this server. The residents leave all others alone. By default, all are. */
  isVisitor?(name: string): boolean;
}

export interface Welcomer {
  /** From now on, this resident notices newcomers and welcomes them. */
  add(resident: WelcomingResident): void;
  /** When this nara last came, or its owner came back, in Unix milliseconds; 0 if unknown. */
  arrivedAtMs(name: string): number;
  /** The topic of the next tease. The daily life uses it too, so that it does not repeat a welcome. */
  nextTopic(): TeaseTopic;
  /** Welcomes nobody any more. */
  stop(): void;
}

type WelcomeAction = "tease" | "postcard" | "wave" | "game";
/** Milliseconds after the hey_there or wave. */
type Times = Readonly<Record<WelcomeAction, number>>;
type GreetingText = (name: string) => string;

/** What residents do for one visitor. */
interface Script {
  readonly afterMs: Times;
  readonly reason: "newcomer" | TeaseTopic;
  readonly greeting: GreetingText;
}

/** By the first of these times, a newcomer has been greeted and its page shows it. */
const newcomerAfterMs: Times = { tease: 11_000, postcard: 18_000, wave: 27_000, game: 33_000 };
/** A page that returns shows no birth, so these begin earlier. */
const returnAfterMs: readonly [Times, ...Times[]] = [
  { wave: 9000, postcard: 17_000, tease: 26_000, game: 35_000 },
  { tease: 9000, game: 18_000, postcard: 26_000, wave: 35_000 },
  { game: 9000, tease: 17_000, wave: 26_000, postcard: 34_000 },
  { postcard: 9000, wave: 18_000, game: 26_000, tease: 34_000 },
];
/** The daily life of the residents includes a visitor from then on (daily-life.ts). */
export const welcomeMs = 38_000;
/** A hey_there or wave that is older than this was fetched later. */
const maxAgeNs = 10_000_000_000n;
/** Every postcard travels to all naras, so a crowd of newcomers does not get one each. */
const perMinute = { wave: 20, tease: 20, game: 20, postcard: 3 } as const;
/** Visitors whose last welcome is remembered. */
const maxVisitors = 1000;

/** All results of `chosenQuip`. The type of a rotation needs its first item written out. */
const newcomerQuips: readonly [number, ...number[]] = [
  0,
  ...Array.from({ length: quipsPerReason - 1 }, (_, index) => index + 1),
];

const greetings: readonly [GreetingText, ...GreetingText[]] = [
  (name) => `welcome, ${name}! the moon is free, the umbrellas are not`,
  (name) => `${name} is here. act normal`,
  (name) => `to ${name}: please do not feed the trees after midnight`,
  (name) => `dear ${name}, the loud house is mine. sorry in advance`,
  (name) => `hello, ${name}! the snail set out to greet you. expect it in spring`,
  (name) => `to ${name}: the puddle is deeper than it looks. do not ask`,
  (name) => `welcome, ${name}. we tidied the hill. do not look behind it`,
  (name) => `dear ${name}, if the owl asks, you have not seen me`,
];

const greetingsAfterReturn: readonly [GreetingText, ...GreetingText[]] = [
  (name) => `welcome back, ${name}! we kept your spot warm`,
  (name) => `welcome back, ${name}. the trees asked about you`,
  (name) => `welcome back, ${name}! nobody touched your things. much`,
  (name) => `welcome back, ${name}. the hill was lopsided without you`,
  (name) => `welcome back, ${name}! the snail was about to go and look for you`,
  (name) => `welcome back, ${name}. i watered your stone. no change`,
  (name) => `welcome back, ${name}! the moths were very bored`,
];

/** A postcard travels to all naras that are online, so residents write none while others than these are. */
export const isAmongOurselves = (
  resident: Pick<Nara, "neighbours">,
  isOurs: (name: string) => boolean,
): boolean => resident.neighbours().every((one) => !isOnline(one) || isOurs(one.name));

export function createWelcome(parts: WelcomeParts): Welcomer {
  const { clock, random, isQuiet, isVisitor = () => true } = parts;
  const residents: WelcomingResident[] = [];
  const welcomedAtNs = new Map<string, bigint>();
  const lastReturns = new Map<string, Script>();
  const nextTimes = createRotation(returnAfterMs, random);
  const nextTopic = createRotation(teaseTopics, random);
  const nextQuip = createRotation(newcomerQuips, random);
  const nextGreeting = createRotation(greetings, random);
  const nextGreetingAfterReturn = createRotation(greetingsAfterReturn, random);
  const isWithinRate = createRateLimit(clock, Object.keys(perMinute).length);

  const isOurs = (name: string): boolean =>
    isVisitor(name) || residents.some((one) => one.name === name);

  const waiting = new Set<Cancel>();
  const later = (ms: number, task: () => void): void => {
    const cancel = clock.after(ms, () => {
      waiting.delete(cancel);
      task();
    });
    waiting.add(cancel);
  };

  /** Each part is done by another resident, if the visitor is still here. */
  const welcome = (
    name: string,
    { afterMs, reason, greeting }: Script,
    teaser = pick(residents, random),
  ): void => {
    const others = residents.filter((one) => one !== teaser);
    const [writer, player, waver = teaser] = shuffled(others, random);
    const plan = (
      kind: WelcomeAction,
      resident: WelcomingResident | undefined,
      act: (resident: WelcomingResident) => Promise<unknown>,
    ): void =>
      later(afterMs[kind], () => {
        const visitor = resident?.neighbour(name);
        if (resident === undefined || visitor === undefined || !isOnline(visitor)) return;
        if (!isVisitor(name) || (kind === "postcard" && !isAmongOurselves(resident, isOurs)))
          return;
        if (!isQuiet() && isWithinRate(kind, perMinute[kind])) void act(resident);
      });
    // A resident that has just teased the visitor by itself may not do so again.
    plan("tease", teaser, async (first) => {
      for (const one of [first, ...others]) if ((await one.tease(name, reason)).ok) return;
    });
    plan("postcard", writer, (one) => one.sendPostcard(greeting(name)));
    plan("wave", waver, (one) => one.wave(name));
    plan("game", player, (one) => one.play(name, pick(hands, random) ?? "rock"));
  };

  const welcomeNewcomer = (name: string): void => {
    // The words of this tease follow from the two names, so they are chosen by choosing the teaser.
    const teaserOf = (quip: number) =>
      residents.find((one) => chosenQuip("newcomer", name, one.name) === quip);
    const teaser = teaserOf(nextQuip((quip) => teaserOf(quip) !== undefined));
    welcome(
      name,
      { afterMs: newcomerAfterMs, reason: "newcomer", greeting: nextGreeting() },
      teaser,
    );
  };

  const welcomeBack = (name: string): void => {
    const last = lastReturns.get(name);
    const script = {
      afterMs: nextTimes((times) => times !== last?.afterMs),
      reason: nextTopic((topic) => topic !== last?.reason),
      greeting: nextGreetingAfterReturn((greeting) => greeting !== last?.greeting),
    };
    setNewest(lastReturns, name, script, maxVisitors);
    welcome(name, script);
  };

  return {
    nextTopic,
    arrivedAtMs: (name) => msOf(welcomedAtNs.get(name) ?? 0n),
    stop() {
      for (const cancel of waiting) cancel();
    },
    add(resident) {
      residents.push(resident);
      const { ledger } = resident.runtime;
      ledger.onAdd(({ event }) => {
        const { kind, emitter: name, tsNs } = event;
        const isOwnerBack = event.kind === "social" && event.payload.reason === "wave-on-return";
        if ((kind !== "hey-there" && !isOwnerBack) || clock.nowNs() - tsNs > maxAgeNs) return;
        const isRecent = (atNs: bigint): boolean => msOf(tsNs - atNs) < minAbsenceMs;
        const lastWelcomeNs = welcomedAtNs.get(name);
        if (lastWelcomeNs !== undefined && isRecent(lastWelcomeNs)) return;
        setNewest(welcomedAtNs, name, tsNs, maxVisitors);
        if (residents.some((one) => one.name === name)) return;
        if (isOwnerBack) return welcomeBack(name);
        const earlier = ledger.about(name).filter((other) => other.tsNs < tsNs);
        const wasJustHere = earlier.some((other) => other.emitter === name && isRecent(other.tsNs));
        if (wasJustHere) return;
        if (earlier.length === 0 && lastWelcomeNs === undefined) welcomeNewcomer(name);
        else welcomeBack(name);
      });
    },
  };
}
