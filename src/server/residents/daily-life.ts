/**
 * While a visitor is online, the residents wave, tease, play and write postcards, so that the first
 * screen has something true to show (docs/explanation/living-scene.md). The whole server does one thing
 * at a time, however many visitors there are. A resident in read-only mode refuses all of it.
 */

import { setNewest } from "../../nara/base/bounded-map.ts";
import { hands } from "../../nara/base/hands.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { pick } from "../../nara/base/pick.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import { stamps } from "../../nara/events/stamps.ts";
import type { TeaseTopic } from "../../nara/events/tease-topics.ts";
import { newestFirst } from "../../nara/events/time-order.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import { postcardMessages } from "./postcard-messages.ts";
import { isAmongOurselves, welcomeMs } from "./welcome.ts";

export type LivingResident = Pick<
  Nara,
  | "name"
  | "runtime"
  | "neighbours"
  | "view"
  | "wave"
  | "tease"
  | "sendPostcard"
  | "answerPostcard"
  | "play"
>;

export interface DailyLifeParts {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  readonly random: Pick<Random, "fraction">;
  residents(): readonly LivingResident[];
  /** Whether the residents have their quiet hours now. */
  isQuiet(): boolean;
  /** Whether a nara is a visitor of this server. The residents leave all others alone. By default, all are. */
  isVisitor?(name: string): boolean;
  /** When a nara last came, or its owner came back without a hey_there, in Unix milliseconds. */
  arrivedAtMs(name: string): number;
  /** The topic of the next tease. It is shared with the welcome, so that jokes are not repeated. */
  nextTopic(): TeaseTopic;
}

/** Time between two turns. With the short one, every minute has seven turns. */
const pausesMs = {
  short: { least: 7800, most: 8200 },
  long: { least: 30_000, most: 45_000 },
} as const;
/** A person probably watches for this long after the arrival of their nara. Then the residents slow down. */
const watchedMs = 900_000;
/** With more naras online, the residents are slow and write no postcards, which visit all of them. */
const maxSmallNetwork = 20;
/** Visitors that are told at once what one resident did to another. The others read it in zines. */
const maxWitnesses = 10;
/** An older postcard is not answered. */
const answeredWithinMs = 90_000;
/** Games in a row that may fail with one visitor within this time. Go naras never play, and log a warning each time. */
const failedGamesLimit = { games: 2, withinMs: 3_600_000 };
const maxVisitorsWithFailedGames = 1000;

/**
 * Any seven turns in a row are seven different things. A very calm nara ignores one of them, the tease
 * between residents. The first three are not part of a welcome. Nobody else learns of a game, so residents
 * only play with visitors.
 */
const turns = [
  ...["answerPostcard", "waveAtResident", "teaseResident"],
  ...["playWithVisitor", "teaseVisitor", "writePostcard", "waveAtVisitor"],
] as const;

/** Who takes part in a turn. */
interface TurnRoles {
  readonly actor: LivingResident;
  /** The other residents, in random order. */
  readonly others: readonly LivingResident[];
  readonly visitor: string;
  /** The time since the visitor's latest arrival. */
  readonly visitorHereMs: number;
  readonly witnesses: readonly string[];
}

/** @returns false if it was refused, such as a second tease of the same nara within five minutes */
type TurnAction = (roles: TurnRoles) => Promise<boolean>;

/** @returns a function that ends it */
export function startDailyLife(parts: DailyLifeParts): Cancel {
  const { clock, random, residents, arrivedAtMs, isVisitor = () => true } = parts;
  const turnActions = createTurnActions(parts, (name) => isVisitor(name) || isResident(name));
  const isResident = (name: string): boolean => residents().some((one) => one.name === name);
  let turnCount = 0;

  /** The online visitors, each with the time since its latest arrival. */
  const visitorsOf = (resident: LivingResident) =>
    resident
      .neighbours()
      .filter((one) => isOnline(one) && isVisitor(one.name) && !isResident(one.name))
      .map(({ name }) => {
        const arrivals = resident.runtime.ledger
          .about(name)
          .flatMap(({ kind, tsNs }) => (kind === "hey-there" ? msOf(tsNs) : []));
        return { name, hereMs: msOf(clock.nowNs()) - Math.max(arrivedAtMs(name), ...arrivals) };
      });

  const isWatched = ({ hereMs }: { readonly hereMs: number }): boolean => hereMs < watchedMs;

  const takeTurn = async (): Promise<void> => {
    const [actor, ...others] = shuffled(residents(), random);
    if (actor === undefined || parts.isQuiet()) return;
    const audience = shuffled(visitorsOf(actor), random)
      .filter(({ hereMs }) => hereMs >= welcomeMs)
      .sort((one, other) => Number(isWatched(other)) - Number(isWatched(one)))
      .slice(0, maxWitnesses);
    const [visitor] = audience;
    const turn = turns[turnCount % turns.length];
    turnCount = visitor === undefined ? 0 : turnCount + 1;
    if (visitor === undefined || turn === undefined) return;
    const witnesses = audience.map(({ name }) => name);
    const roles = {
      actor,
      others,
      visitor: visitor.name,
      visitorHereMs: visitor.hereMs,
      witnesses,
    };
    if (!(await turnActions[turn](roles))) await turnActions.waveAtResident(roles);
  };

  const pauseMs = (): number => {
    const [resident] = residents();
    const isSlow =
      resident !== undefined &&
      !(isInSmallNetwork(resident) && visitorsOf(resident).some(isWatched));
    const { least, most } = isSlow ? pausesMs.long : pausesMs.short;
    return least + random.fraction() * (most - least);
  };

  const wait = (): Cancel =>
    clock.after(pauseMs(), () => {
      cancel = wait();
      void takeTurn();
    });
  let cancel = wait();
  return () => cancel();
}

/** @param isOurs whether a nara is a resident or a visitor of this server */
function createTurnActions(
  { clock, random, nextTopic }: DailyLifeParts,
  isOurs: (name: string) => boolean,
): Readonly<Record<(typeof turns)[number], TurnAction>> {
  /** The topic is kept for the next turn if all teases were refused. */
  let topic: TeaseTopic | undefined;
  let postcardCount = 0;
  const failedGamesAtMs = new Map<string, readonly number[]>();
  /** The actor is the resident that was teased last, and the target is the one that did it. */
  let rivals: ActorAndTarget | undefined;

  /** The first pair whose tease is not refused. */
  const tease = async (pairs: readonly ActorAndTarget[]): Promise<ActorAndTarget | undefined> => {
    topic ??= nextTopic();
    for (const pair of pairs) {
      if (!(await pair.actor.tease(pair.target, topic)).ok) continue;
      topic = undefined;
      return pair;
    }
    return undefined;
  };

  return {
    /** Every second time, the teased resident teases back. */
    async teaseResident({ actor, others, witnesses }) {
      const pairs = others.map(({ name }) => ({ actor, target: name }));
      const done = await tease(rivals ? [rivals, ...pairs] : pairs);
      const teased = done === rivals ? undefined : others.find(({ name }) => name === done?.target);
      rivals = teased && { actor: teased, target: actor.name };
      return done !== undefined && tellLatestDeed(done, witnesses);
    },
    async teaseVisitor({ actor, others, visitor, witnesses }) {
      const pairs = [actor, ...others].map((one) => ({ actor: one, target: visitor }));
      const done = await tease(pairs);
      return done !== undefined && tellLatestDeed(done, witnesses);
    },
    waveAtResident: async ({ actor, others: [other], witnesses }) =>
      other !== undefined && wave({ actor, target: other.name }, witnesses),
    waveAtVisitor: ({ actor, visitor, witnesses }) => wave({ actor, target: visitor }, witnesses),
    async playWithVisitor({ actor, visitor, visitorHereMs }) {
      const nowMs = msOf(clock.nowNs());
      const sinceMs = nowMs - Math.min(visitorHereMs, failedGamesLimit.withinMs);
      const failed = (failedGamesAtMs.get(visitor) ?? []).filter((atMs) => atMs > sinceMs);
      if (failed.length >= failedGamesLimit.games) return false;
      const played = await actor.play(visitor, pick(hands, random) ?? "rock");
      if (played.ok) failedGamesAtMs.delete(visitor);
      else setNewest(failedGamesAtMs, visitor, [...failed, nowMs], maxVisitorsWithFailedGames);
      return played.ok;
    },
    async writePostcard({ actor }) {
      if (!isInSmallNetwork(actor) || !isAmongOurselves(actor, isOurs)) return false;
      const message = postcardMessages[postcardCount++ % postcardMessages.length] ?? "";
      return (await actor.sendPostcard(message)).ok;
    },
    /** The postcard of a visitor is answered first. */
    async answerPostcard({ actor, others, witnesses }) {
      const cards = [actor, ...others.slice(0, 1)].flatMap((carrier) =>
        carrier
          .view()
          .postcards.carriedCards.filter(
            ({ atMs, answer }) => answer === "" && msOf(clock.nowNs()) - atMs < answeredWithinMs,
          )
          .filter(({ from }) => isOurs(from))
          .map((card) => ({ ...card, carrier })),
      );
      const [latest] = [...cards].sort((one, other) => other.atMs - one.atMs);
      const card = cards.find(({ from }) => witnesses.includes(from)) ?? latest;
      if (card === undefined) return false;
      const { carrier, id, from } = card;
      if (!(await carrier.answerPostcard(id, pick(stamps, random) ?? "🌸")).ok) return false;
      return tellLatestDeed({ actor: carrier, target: from }, witnesses);
    },
  };
}

interface ActorAndTarget {
  readonly actor: LivingResident;
  readonly target: string;
}

const wave = async (pair: ActorAndTarget, witnesses: readonly string[]): Promise<boolean> =>
  (await pair.actor.wave(pair.target)).ok && tellLatestDeed(pair, witnesses);

const isInSmallNetwork = (resident: LivingResident): boolean =>
  resident.neighbours().filter(isOnline).length < maxSmallNetwork;

/**
 * A wave, stamp or tease only goes to its target. Zines would bring it to others too late for a scene.
 *
 * @returns false if the actor has done nothing to the target
 */
async function tellLatestDeed(
  { actor: { name, runtime }, target }: ActorAndTarget,
  witnesses: readonly string[],
): Promise<boolean> {
  const [latest] = newestFirst([
    ...runtime.ledger.about(target),
    ...runtime.ignoredTeases.all(),
  ]).filter(
    ({ kind, payload }) => kind === "social" && payload.actor === name && payload.target === target,
  );
  if (latest === undefined) return false;
  const others = witnesses.filter((witness) => witness !== target);
  await Promise.all(others.map((witness) => runtime.mesh.client.sendEvent(witness, latest)));
  return true;
}
