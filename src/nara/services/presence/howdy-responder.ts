/**
 * Sends howdys: answers to hey_theres, and one that makes the id of this nara known
 * (docs/reference/protocol/presence-and-life.md §2, Howdy).
 */

import { BoundedMap } from "../../base/bounded-map.ts";
import type { Random } from "../../base/ports.ts";
import { pick } from "../../base/random.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { copyText } from "../../codec/json-reader.ts";
import { lifeRecordOf } from "../../neighbours/life-record.ts";
import { hasToldStatus, isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Announcer } from "./announcer.ts";
import { chooseNeighbours, type Howdy, howdy, namesInHowdy, neighboursThatFit } from "./howdy.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import type { OwnState } from "./own-state.ts";

/**
 * How long this nara waits for a hey_there to answer before it sends a howdy that nobody asked for.
 */
const introductionDelayMs = 15_000;
/** After this time all naras that started together have published their first newspaper. */
const newHereS = 30;
/** A new nara answers this many of the hey_theres just before its own, if few others do. */
const maxEarlierAnswers = 3;
/** The online naras are counted again after this time, and not for each hey_there of a flood. */
const recountAfterMs = 200;

/** A timer that is later than this shows that the machine was suspended or overloaded. */
const maxTimerLateMs = 500;

export type HowdyResponder = ReturnType<typeof createHowdyResponder>;

export function createHowdyResponder(
  nara: ServiceContext,
  own: OwnState,
  neighbourhood: Neighbourhood,
  announcer: Announcer,
) {
  const { me, clock, random } = nara;
  const coordinator = createHowdyCoordinator();
  const budget = new TokenBucket(perMinute(answersPerMinute(1)), clock);
  let online = { count: 1, recountAtMs: 0 };
  let hasSent = false;
  let firstHeyThereMs = Number.POSITIVE_INFINITY;
  /** Hey_theres of others that were sent after the first one of this nara. */
  let laterHeyTheres = 0;
  /**
   * The last hey_theres that were sent before the first one of this nara. It is undefined once they
   * are answered. After that, a hey_there with such an early time means that its author's clock is slow.
   */
  let earlierGreetings: Greeting[] | undefined = [];
  /** How late the last hey_there has arrived; undefined before the first one. */
  let lastAgeMs: number | undefined;

  /** Number of online naras that have sent their Status, this one included. */
  const onlineCount = (): number => {
    const nowMs = clock.monotonicMs();
    if (nowMs >= online.recountAtMs) {
      const others = neighbourhood.all().filter((other) => isOnline(other) && hasToldStatus(other));
      online = { count: 1 + others.length, recountAtMs: nowMs + recountAfterMs };
    }
    return online.count;
  };

  const sendHowdy = (to: string, seq: number, neighbours: readonly Neighbour[]): void => {
    if (announcer.isHoldingMessages()) return;
    const draft: Howdy = {
      from: me.name,
      to,
      seq,
      you: lifeRecordOf(nara.lives.lifeOf(to), neighbourhood.get(to)?.roundTrip),
      neighbours: [],
      me: { ...own.status(), observations: null },
      signature: "",
    };
    const introduced = neighbours.map(({ name, status, life }) => ({
      name,
      publicKey: status.publicKey,
      meshIp: status.meshIp,
      id: status.id,
      life: lifeRecordOf(life),
    }));
    const sent = nara.emit(
      howdy,
      { ...draft, neighbours: neighboursThatFit(draft, introduced) },
      { to: { name: to, id: nara.keyring.idOf(to) } },
    );
    if (!sent.ok) return;
    hasSent = true;
    nara.addNote({
      kind: "howdy-sent",
      about: to,
      icon: "🙋",
      words: ({ timeline }) => timeline.howdySent(to),
    });
  };

  const sendAnswer = (greeting: Greeting): void => {
    const { target, mentioned } = greeting;
    const seq = coordinator.answer(greeting, clock.monotonicMs());
    if (seq === undefined) return;
    const met = neighbourhood.all().filter(({ life }) => life.online !== "");
    const shortMemory = nara.settings.memory.mode === "short";
    const choice = { myName: me.name, target, mentioned, shortMemory };
    sendHowdy(target, seq, chooseNeighbours(met, choice));
  };

  const answerUnlessEnough = (greeting: Greeting): void => {
    if (coordinator.arrivedHowdysFor(greeting) >= greeting.enough) return;
    if (!coordinator.isWanted(greeting, clock.monotonicMs())) return;
    budget.rate = perMinute(answersPerMinute(onlineCount()));
    if (budget.take()) sendAnswer(greeting);
  };

  /**
   * After a machine was suspended, the timers of all its naras run together, before they read any howdy.
   * So a nara whose timer is late waits for its turn again. The allowed lateness doubles each time, so
   * that a slow nara still answers.
   */
  const awaitTurn = (greeting: Greeting, delayMs: number, maxLateMs = maxTimerLateMs): void => {
    const deadlineMs = clock.monotonicMs() + delayMs + maxLateMs;
    nara.after(delayMs, () => {
      if (clock.monotonicMs() > deadlineMs) awaitTurn(greeting, delayMs, 2 * maxLateMs);
      else answerUnlessEnough(greeting);
    });
  };

  const answerEarlierOnes = async (): Promise<void> => {
    // More of them may wait in the inbox.
    await nara.inboxHandled();
    for (const greeting of earlierGreetings ?? []) answerUnlessEnough(greeting);
    earlierGreetings = undefined;
  };

  /**
   * Volunteers answer first. If messages are late, their howdys take longer, too. So the wait begins when this
   * nara has sent its hey_there, and has received one that shows how late messages are.
   */
  const planEarlierAnswers = (): void => {
    nara.after(maxAnswerDelayMs, () =>
      nara.after(2 * (lastAgeMs ?? 0), () => void answerEarlierOnes()),
    );
  };

  const introduceTo = (name: string): void => {
    if (!hasSent) sendHowdy(name, coordinator.introduce(name, clock.monotonicMs()), []);
  };

  /** In a crowd, one nara greets many others first. If they all answered it, it would get too many howdys. */
  const anyNeighbour = (): string | undefined =>
    pick(neighbourhood.all().filter(isOnline), random)?.name;

  // Anybody can forge what a preview reads. So it can only silence an answer, or drop the previewed howdy.
  nara.preview(howdy, {
    onArrival(text) {
      const names = namesInHowdy(text);
      if (names !== undefined) coordinator.howdyArrived(names, clock.monotonicMs());
    },
    isNeedless(text) {
      // With so few naras there is time to read everything.
      if (neighbourhood.all().length <= volunteerCount) return false;
      const names = namesInHowdy(text);
      if (names === undefined || names.to === me.name) return false;
      const sender = neighbourhood.get(names.from);
      return sender !== undefined && hasToldStatus(sender) && coordinator.isDecided(names.to);
    },
  });
  // Others may have forgotten the id of this nara.
  nara.plaza.onOpen(() => {
    hasSent = false;
  });

  return {
    /** Counts a verified howdy of another nara. */
    count: (received: Howdy): HowdyVerdict => coordinator.countHowdy(received, clock.monotonicMs()),
    /**
     * This nara has sent a hey_there. It sends no howdy before the first one. Otherwise Go naras, which
     * may still remember an old chau, would count two restarts.
     */
    heyThereSent(): void {
      coordinator.startGreeting(me.name, clock.monotonicMs());
      if (firstHeyThereMs <= clock.monotonicMs()) return;
      firstHeyThereMs = clock.monotonicMs();
      if (lastAgeMs !== undefined) planEarlierAnswers();
    },
    /**
     * Answers the hey_there of `target` after a delay, unless enough others do.
     *
     * @param ageMs how long ago the hey_there was sent
     */
    answer(target: string, ageMs: number): void {
      const nowMs = clock.monotonicMs();
      if (lastAgeMs === undefined && firstHeyThereMs <= nowMs) planEarlierAnswers();
      lastAgeMs = ageMs;
      if (earlierGreetings !== undefined && nowMs - ageMs < firstHeyThereMs) {
        const greeting = coordinator.startGreeting(target, nowMs, tooFewHowdys, ageMs);
        earlierGreetings = [...earlierGreetings, greeting].slice(-maxEarlierAnswers);
        return;
      }
      // The time of sending decides, because the hey_there may have arrived late.
      const isNewHere = own.uptimeS() - Math.min(ageMs / 1000, newHereS) < newHereS;
      const heyTheresBetween = isNewHere ? laterHeyTheres : undefined;
      laterHeyTheres += 1;
      const { delayMs, enough } = drawTurn(
        { onlineCount: onlineCount(), heyTheresBetween, ageMs },
        random,
      );
      awaitTurn(coordinator.startGreeting(target, nowMs, enough, ageMs), delayMs);
    },
    /**
     * Sends one howdy, unless this nara has sent any since the plaza opened. In a small village it goes to
     * `to`, and in a crowd to a random neighbour.
     */
    introduceMyself(to: string): void {
      // Go naras learn an id from the sender of a howdy, never from a hey_there (presence-and-life
      // §2).
      if (laterHeyTheres === 0 && onlineCount() <= volunteerCount) introduceTo(to);
      // If many are online or others are arriving, this nara will soon answer a hey_there. That howdy
      // contains its id, too.
      else nara.after(introductionDelayMs, () => introduceTo(anyNeighbour() ?? to));
    },
  };
}

/** One hey_there and the howdys that answer it. */
interface Greeting {
  /** The nara that sent the hey_there. */
  readonly target: string;
  /** The naras that answered, and those that they recommended. */
  readonly mentioned: ReadonlySet<string>;
  /** This many howdys of others make the answer of this nara unnecessary. */
  readonly enough: number;
  readonly sentAtMs: number;
}

type HowdyVerdict =
  | "counted"
  /**
   * There was no hey_there of its target in the last 30 s. It is late, or a copy of an old howdy.
   */
  | "stale"
  /** Its sender has already answered this hey_there. */
  | "duplicate";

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

const isDecided = ({ hasAnswered, howdyCount, enough }: OpenGreeting): boolean =>
  hasAnswered || howdyCount >= enough;

/**
 * Counts the howdys that answer each hey_there, so that a nara stays silent when enough others have
 * answered.
 *
 * Howdys are counted on arrival, as in the reference, so that a nara with a long inbox stays silent in time.
 * They are counted again after verification: one of each sender, and only for a hey_there of the last 30 s.
 *
 * All times are monotonic milliseconds.
 */
export function createHowdyCoordinator() {
  const greetings = new Map<string, OpenGreeting>();
  /** By target: the latest senders, each with the time of its howdy. */
  const arrivals = new BoundedMap<string, Map<string, number>>(maxGreetings);

  const forgetOldGreetings = (nowMs: number): void => {
    for (const [target, { startedAtMs }] of greetings) {
      if (nowMs - startedAtMs < rememberedMs && greetings.size <= maxGreetings) return;
      greetings.delete(target);
    }
  };

  const findWanted = (wanted: Greeting, nowMs: number): OpenGreeting | undefined => {
    forgetOldGreetings(nowMs);
    const greeting = greetings.get(wanted.target);
    return greeting === wanted && !isDecided(greeting) ? greeting : undefined;
  };

  return {
    /** A howdy has arrived, which is not verified yet. */
    howdyArrived({ from, to }: Pick<Howdy, "from" | "to">, nowMs: number): void {
      const senders = arrivals.get(to) ?? new BoundedMap<string, number>(enoughHowdys);
      // Copies, because a part of a string keeps the whole string in memory.
      senders.set(copyText(from), nowMs);
      arrivals.set(copyText(to), senders);
    },
    /** Number of senders whose howdys to its author have arrived since this hey_there was sent, at most 10. */
    arrivedHowdysFor: ({ target, sentAtMs }: Greeting): number =>
      [...(arrivals.get(target)?.values() ?? [])].filter((atMs) => atMs >= sentAtMs).length,
    /**
     * Records a verified hey_there, or one of this nara. A second one of the same nara replaces the
     * first.
     *
     * @param enough howdys of others that make the answer of this nara unnecessary
     * @param ageMs how long ago it was sent
     */
    startGreeting(target: string, nowMs: number, enough = enoughHowdys, ageMs = 0): Greeting {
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
    /** Counts a verified howdy of another nara. */
    countHowdy(
      howdy: Pick<Howdy, "from" | "to"> & {
        readonly neighbours: readonly { readonly name: string }[];
      },
      nowMs: number,
    ): HowdyVerdict {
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
    /** Whether this nara has answered the last hey_there of `target`, or enough others have. */
    isDecided(target: string): boolean {
      const greeting = greetings.get(target);
      return greeting !== undefined && isDecided(greeting);
    },
    /**
     * False if this nara or enough others have answered, or if the greeting was replaced or is too
     * old.
     */
    isWanted: (greeting: Greeting, nowMs: number): boolean =>
      findWanted(greeting, nowMs) !== undefined,
    /** Records the answer of this nara. @returns its Seq, or undefined if the answer is not wanted */
    answer(wanted: Greeting, nowMs: number): number | undefined {
      const greeting = findWanted(wanted, nowMs);
      if (greeting === undefined) return undefined;
      greeting.hasAnswered = true;
      greeting.howdyCount += 1;
      return Math.min(greeting.howdyCount, enoughHowdys);
    },
    /**
     * Records a howdy that nobody asked for. It also answers a hey_there of `target`.
     *
     * @returns its Seq
     */
    introduce(target: string, nowMs: number): number {
      forgetOldGreetings(nowMs);
      const greeting = greetings.get(target);
      if (greeting === undefined || greeting.howdyCount >= enoughHowdys) return 1;
      greeting.hasAnswered = true;
      greeting.howdyCount += 1;
      return greeting.howdyCount;
    },
  };
}

interface AnswerTurn {
  readonly delayMs: number;
  /** This many howdys of others make the answer unnecessary. With 0, the nara does not answer. */
  readonly enough: number;
}

export interface AnswerSituation {
  /** Number of naras that could answer, this one included. */
  readonly onlineCount: number;
  /** Only for a nara that has just started: the hey_theres between its own and this one. */
  readonly heyTheresBetween?: number | undefined;
  /** Age by the clock of its author. If that clock is wrong, fewer naras answer. */
  readonly ageMs: number;
}

/** Howdys that answer one hey_there (docs/reference/protocol/presence-and-life.md §2). */
export const enoughHowdys = 10;
/** Longest wait of a volunteer (docs/reference/protocol/presence-and-life.md §2). */
export const maxAnswerDelayMs = 3_000;
/** About this many naras answer first or volunteer. If no more are online, all of them do. */
const volunteerCount = 15;
/** When a volunteer has received nine howdys, the tenth is usually on its way. */
const enoughForVolunteers = enoughHowdys - 1;
/** About this many answer first. In a small village, half of all naras do. */
const firstCount = 4;
/** The first ones have answered after this time. */
const firstDelayMs = 500;
/** The reserve answers if there are fewer howdys than this. */
const tooFewHowdys = 3;
/** With a longer delay, a third of the volunteers would answer before they receive a howdy. */
const longDelayMs = 500;
/** Number of volunteers, and of naras in reserve, while messages take longer than that. */
const volunteerCountWhenLate = 6;
/** The same for naras that have just started. All seven residents of a new server still answer. */
const newVolunteerCountWhenLate = 7;
/**
 * The reserve waits no longer than this for late howdys, because a hey_there is forgotten after 30
 * s.
 */
const maxWaitForLateMs = 20_000;

/**
 * Howdys that all naras together send in one minute, about 2.7 MB. If hundreds of naras restart at
 * the same time, each still gets an answer. Thousands of invented names cannot cause more traffic.
 */
const answersOfAllPerMinute = 900;
/** The limit for one nara in a small village. */
const maxAnswersPerMinute = 60;

/** Howdys that one of `onlineCount` naras may send in a minute. It is at least one. */
export const answersPerMinute = (onlineCount: number): number =>
  Math.min(maxAnswersPerMinute, Math.max(1, answersOfAllPerMinute / onlineCount));

/**
 * When a nara answers a hey_there, and whether it has to. Each nara draws its turn at random:
 *
 * | turn | number of naras | answers | stays silent if it has received |
 * |---|---|---|---|
 * | first | about 4 | within 0.5 s | – |
 * | volunteer | about 11 | within 3 s | 9 howdys |
 * | reserve | all others | after 3 s to 6 s | 3 howdys |
 *
 * Without this rule, hundreds of naras would answer before they receive the howdys of the others.
 * If nobody answered first, ten invented naras could silence all others by answering every
 * hey_there.
 *
 * When messages arrive late, naras do not receive each other's howdys in time. Then there are only
 * about 2 volunteers and about 6 naras in reserve, and the reserve waits for the late messages.
 *
 * A nara that has just started does not know how many are online, and chance would sometimes choose
 * too many of a crowd. So its rank is the number of hey_theres between its own and the one to answer.
 * Each rank then belongs to exactly one nara. The first nine volunteer. When messages arrive late, only
 * seven do, because naras without this delay have already answered from the reserve.
 * (docs/reference/protocol/presence-and-life.md §2, Howdy; docs/explanation/scale.md)
 */
export function drawTurn(
  { onlineCount, heyTheresBetween, ageMs }: AnswerSituation,
  random: Pick<Random, "fraction">,
): AnswerTurn {
  const moment = random.fraction();
  const isNewHere = heyTheresBetween !== undefined;
  // About n of all naras have a rank below n.
  const rank = heyTheresBetween ?? random.fraction() * onlineCount;
  const half = onlineCount <= volunteerCount ? onlineCount / 2 : 0;
  if (!isNewHere && rank < Math.max(firstCount, half)) {
    return { delayMs: moment * firstDelayMs, enough: Number.POSITIVE_INFINITY };
  }
  const isLate = ageMs > longDelayMs;
  const volunteersByChance = isLate ? volunteerCountWhenLate : volunteerCount;
  const volunteersByOrder = isLate ? newVolunteerCountWhenLate : enoughForVolunteers;
  const volunteers = isNewHere ? volunteersByOrder : volunteersByChance;
  if (rank < volunteers) {
    const delayMs = firstDelayMs + moment * (maxAnswerDelayMs - firstDelayMs);
    return { delayMs, enough: enoughForVolunteers };
  }
  const delayMs = (1 + moment) * maxAnswerDelayMs;
  if (!isLate) return { delayMs, enough: tooFewHowdys };
  const isInReserve = !isNewHere && rank < 2 * volunteers;
  return {
    delayMs: delayMs + Math.min(ageMs, maxWaitForLateMs),
    enough: isInReserve ? tooFewHowdys : 0,
  };
}
