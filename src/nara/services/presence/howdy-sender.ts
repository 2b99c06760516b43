/**
 * Sends howdys: answers to hey_theres, and one that makes the id of this nara known
 * (docs/reference/protocol/presence-and-life.md §2, Howdy).
 */
import { pick } from "../../base/random.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { lifeRecordOf } from "../../neighbours/life-record.ts";
import { hasToldStatus, type Neighbour } from "../../neighbours/neighbour.ts";
import { chooseNeighbours, type Howdy, neighboursThatFit } from "./howdy.ts";
import {
  answersPerMinute,
  drawTurn,
  type Greeting,
  maxAnswerDelayMs,
  tooFewHowdys,
  volunteerCount,
} from "./howdy-coordinator.ts";
import { howdy } from "./messages.ts";
import type { PresenceState } from "./state.ts";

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

export type HowdySender = ReturnType<typeof createHowdySender>;

export function createHowdySender(state: PresenceState) {
  const { nara, own, neighbourhood, coordinator } = state;
  const { me, clock, random } = nara;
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
      const others = neighbourhood
        .all()
        .filter((other) => other.life.online === "ONLINE" && hasToldStatus(other));
      online = { count: 1 + others.length, recountAtMs: nowMs + recountAfterMs };
    }
    return online.count;
  };

  const sendHowdy = (to: string, seq: number, neighbours: readonly Neighbour[]): void => {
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
    const { shortMemory } = state;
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
  const anyNeighbour = (): string | undefined => {
    const present = neighbourhood.all().filter(({ life }) => life.online === "ONLINE");
    return pick(present, random)?.name;
  };

  return {
    /** The plaza has opened. Others may have forgotten the id of this nara. */
    plazaOpened(): void {
      hasSent = false;
    },
    /**
     * This nara has sent a hey_there. It sends no howdy before the first one. Otherwise Go naras, which
     * may still remember an old chau, would count two restarts.
     */
    heyThereSent(): void {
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
