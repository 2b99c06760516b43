/**
 * Sends howdys (docs/reference/protocol/presence-and-life.md §2, Howdy). A howdy is normally the
 * reply to another nara's hey_there. A nara may also send one unsolicited howdy, because Go naras
 * (the reference implementation) learn its id from a howdy but not from a hey_there.
 *
 * Every nara receives every hey_there, but only about ten should reply. Replies are therefore
 * limited by randomised delays with suppression (see `planReply`), and by a rate limit.
 */

import { BoundedMap } from "../../base/bounded-map.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import type { Random } from "../../base/ports.ts";
import { pick } from "../../base/random.ts";
import { perMinute, TokenBucket } from "../../base/token-bucket.ts";
import { copyText } from "../../codec/json-reader.ts";
import { goHowdyMs, introducibleAmong, looksLikeGoNara } from "../../life/go-naras.ts";
import { isLongGone } from "../../life/lives.ts";
import { lifeRecordOf } from "../../neighbours/life-record.ts";
import {
  hasSentStatus,
  isHeardSinceConnecting,
  isOnline,
  type Neighbour,
} from "../../neighbours/neighbour.ts";
import { namesInHowdy } from "../../runtime/greeting-topics.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Announcer } from "./announcer.ts";
import { chooseNeighbours, type Howdy, howdy, neighboursThatFit } from "./howdy.ts";
import type { Neighbourhood } from "./neighbourhood.ts";
import type { OwnState } from "./own-state.ts";

/** How long this nara waits for a hey_there to reply to, before it sends an unsolicited howdy. */
const introductionDelayMs = 15_000;
/**
 * A nara counts as newly started for this long. By then, all naras that started with it have
 * published a newspaper.
 */
export const newlyStartedS = 30;
/**
 * A newly started nara also replies to hey_theres that were sent just before its own, if too few
 * other naras do. This is the maximum number of such replies.
 */
const maxEarlierReplies = 3;
/**
 * How long the online count is cached, so that a flood of hey_theres does not recompute it each
 * time.
 */
const recountAfterMs = 200;

/** A newcomer of ours passes for a Go nara until its first newspaper, which has arrived by then. */
const identifyMs = 2000;

/** A timer that fires later than this indicates that the machine was suspended or overloaded. */
const maxTimerLateMs = 500;

/** Decides whether and when this nara sends a howdy. */
export interface HowdyResponder {
  /** Counts a verified howdy from another nara. */
  count(received: Howdy): HowdyCountResult;
  /**
   * Records that this nara has sent a hey_there. No howdy is sent before the first hey_there,
   * because Go naras that still have an old chau from this nara would count two restarts.
   */
  heyThereSent(): void;
  /**
   * Replies to the hey_there of `target` after a delay, unless enough other naras reply first.
   *
   * @param ageMs The time since the hey_there was sent.
   */
  reply(target: string, ageMs: number): void;
  /**
   * Sends an unsolicited howdy, unless this nara has sent any howdy since the plaza connected. It
   * goes to `to` in a small village, and otherwise to a random neighbour.
   */
  introduceMyself(to: string): void;
}

export function createHowdyResponder(
  nara: ServiceContext,
  own: OwnState,
  neighbourhood: Neighbourhood,
  announcer: Announcer,
): HowdyResponder {
  const { me, clock, random } = nara;
  const coordinator = createHowdyCoordinator();
  const budget = new TokenBucket(perMinute(repliesPerMinute(1)), clock);
  let online = { count: 1, recountAtMs: 0 };
  let hasSent = false;
  /** When this nara sent its first hey_there, in monotonic milliseconds. */
  let firstHeyThereMs: number | undefined;
  /** The number of other naras' hey_theres that were sent after this nara's first. */
  let laterHeyTheres = 0;
  /**
   * The last few hey_theres that were sent before this nara's first hey_there. Undefined once they
   * have been handled. Later arrivals are not collected, because their early timestamps only
   * indicate a slow clock.
   */
  let earlierGreetings: Greeting[] | undefined = [];
  /** The latency of the last received hey_there, or undefined before the first. */
  let lastAgeMs: number | undefined;

  const replies = () => nara.trust.policy().howdyReplies;

  /** Returns the number of online naras whose Status is known, including this one. */
  const onlineCount = (): number => {
    const nowMs = clock.monotonicMs();
    if (nowMs >= online.recountAtMs) {
      const others = neighbourhood
        .all()
        .filter((neighbour) => isOnline(neighbour) && hasSentStatus(neighbour));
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
    const introduced = neighbours.map(({ name, status, life, plazaAddress }) => ({
      name,
      publicKey: status.publicKey,
      // Go naras request any address that they hear, and nobody has checked one from a zine.
      meshIp: status.meshIp === plazaAddress ? plazaAddress : "",
      id: status.id,
      life: lifeRecordOf(life),
    }));
    const sent = nara.emit(
      howdy,
      { ...draft, neighbours: neighboursThatFit(draft, introduced) },
      { to: { name: to, id: nara.keyring.idOf(to) } },
    );
    if (sent.ok) hasSent = true;
  };

  const sendReply = (greeting: Greeting): void => {
    const { target, mentioned } = greeting;
    const seq = coordinator.reply(greeting, clock.monotonicMs());
    if (seq === undefined) return;
    // Our naras ask a bootstrap peer for the whole list.
    const isAsked = nara.trust.tierOf(me.name) === "bootstrap" && !mayBeGoNara(target);
    const candidates = isAsked ? [] : neighbourhood.all();
    const nowS = secondsOf(clock.nowNs());
    const met = candidates
      .filter(({ life }) => life.online && !isLongGone(life, nowS))
      // On a website, nobody could tell the newcomer of a chau that was lost in an outage.
      .filter(
        (known) =>
          nara.mesh.villageRules().hasMesh || isHeardSinceConnecting(known, nara.plaza.state()),
      );
    const shortMemory = nara.settings.memory.mode === "short";
    const choice = { myName: me.name, target, mentioned, shortMemory };
    sendHowdy(target, seq, chooseNeighbours(introducibleAmong(met, nara), choice));
  };

  const mayBeGoNara = (name: string): boolean => {
    const known = neighbourhood.get(name);
    const { mayHaveGoNaras } = nara.mesh.villageRules();
    return mayHaveGoNaras && (known === undefined || looksLikeGoNara(nara, known));
  };

  const replyUnlessSuppressed = (greeting: Greeting): void => {
    if (replies() === "go-naras" && !mayBeGoNara(greeting.target)) return;
    if (coordinator.arrivedHowdysFor(greeting) >= greeting.suppressAfter) return;
    if (!coordinator.isWanted(greeting, clock.monotonicMs())) return;
    budget.rate = perMinute(repliesPerMinute(onlineCount()));
    if (budget.take()) sendReply(greeting);
  };

  /**
   * Replies after a delay. When a machine resumes from suspension, the timers of all its naras fire
   * together, before any of them has read the others' howdys. A timer that fires late is therefore
   * restarted. The tolerated lateness doubles each time, so that a slow nara still replies
   * eventually.
   */
  const scheduleReply = (greeting: Greeting, delayMs: number, maxLateMs = maxTimerLateMs): void => {
    const deadlineMs = clock.monotonicMs() + delayMs + maxLateMs;
    nara.after(delayMs, () => {
      if (clock.monotonicMs() > deadlineMs) scheduleReply(greeting, delayMs, 2 * maxLateMs);
      else replyUnlessSuppressed(greeting);
    });
  };

  const yieldsToGoNaras = (target: string): boolean => {
    const known = neighbourhood.get(target);
    if (known === undefined || !hasSentStatus(known) || !looksLikeGoNara(nara, known)) return false;
    return nara.lives.runningGoNaras().some((name) => name !== target);
  };

  const replyToEarlierGreetings = async (): Promise<void> => {
    // Drain the inbox first, because it may contain more hey_theres and howdys.
    await nara.inboxHandled();
    for (const greeting of earlierGreetings ?? []) replyUnlessSuppressed(greeting);
    earlierGreetings = undefined;
  };

  /**
   * Schedules the replies to `earlierGreetings`, late enough for the howdys of established naras to
   * arrive first. That wait depends on the latency, so call this only after this nara has both sent
   * and received a hey_there.
   */
  const scheduleEarlierReplies = (): void => {
    nara.after(maxReplyDelayMs, () =>
      nara.after(2 * (lastAgeMs ?? 0), () => replyToEarlierGreetings()),
    );
  };

  const introduceTo = (name: string): void => {
    if (!hasSent) sendHowdy(name, coordinator.introduce(name, clock.monotonicMs()), []);
  };

  /**
   * Picks a random online neighbour for the unsolicited howdy. In a large village, one nara is
   * often the first to greet many newcomers, and would be flooded if they all chose it.
   */
  const anyNeighbour = (): string | undefined =>
    pick(neighbourhood.all().filter(isOnline), random)?.name;

  // The preview hooks see a howdy before verification, so anybody can forge their input. They may
  // therefore only suppress a reply, or drop the previewed howdy itself.
  nara.preview(howdy, {
    onArrival(text) {
      const names = namesInHowdy(text);
      if (names !== undefined) coordinator.howdyArrived(names, clock.monotonicMs());
    },
    isRedundant(text) {
      // A small village produces few enough howdys to verify them all.
      if (neighbourhood.all().length <= volunteerCount) return false;
      const names = namesInHowdy(text);
      if (names === undefined || names.to === me.name) return false;
      const sender = neighbourhood.get(names.from);
      return sender !== undefined && hasSentStatus(sender) && coordinator.isDecided(names.to);
    },
  });
  // After a reconnect, allow another unsolicited howdy, because others may have forgotten this
  // nara's id.
  nara.plaza.onOpen(() => {
    hasSent = false;
  });

  return {
    count: (received: Howdy): HowdyCountResult =>
      coordinator.countHowdy(received, clock.monotonicMs()),
    heyThereSent(): void {
      coordinator.startGreeting(me.name, clock.monotonicMs());
      if (firstHeyThereMs !== undefined) return;
      firstHeyThereMs = clock.monotonicMs();
      if (lastAgeMs !== undefined) scheduleEarlierReplies();
    },
    reply(target: string, ageMs: number): void {
      const nowMs = clock.monotonicMs();
      if (lastAgeMs === undefined && firstHeyThereMs !== undefined) scheduleEarlierReplies();
      lastAgeMs = ageMs;
      const isEarlier = firstHeyThereMs === undefined || nowMs - ageMs < firstHeyThereMs;
      if (earlierGreetings !== undefined && isEarlier) {
        const greeting = coordinator.startGreeting(target, nowMs, tooFewHowdys, ageMs);
        earlierGreetings = [...earlierGreetings, greeting].slice(-maxEarlierReplies);
        return;
      }
      // Use this nara's uptime when the hey_there was sent, because the hey_there may have arrived
      // late.
      const isNewlyStarted = own.uptimeS() - Math.min(ageMs / 1000, newlyStartedS) < newlyStartedS;
      const heyTheresBetween = isNewlyStarted ? laterHeyTheres : undefined;
      laterHeyTheres += 1;
      const { delayMs, suppressAfter } =
        replies() === "all"
          ? planFirstReply(random.fraction())
          : planReply({ onlineCount: onlineCount(), heyTheresBetween, ageMs }, random);
      const greeting = coordinator.startGreeting(target, nowMs, suppressAfter, ageMs);
      const waitMs = yieldsToGoNaras(target) ? goHowdyMs : 0;
      scheduleReply(
        greeting,
        delayMs + Math.max(waitMs, replies() === "go-naras" ? identifyMs : 0),
      );
    },
    introduceMyself(to: string): void {
      // Go naras learn a nara's id from its howdy, but never from its hey_there
      // (presence-and-life.md §2). Without a mesh, a howdy is the only way to tell a neighbour.
      const { mayHaveGoNaras, hasMesh } = nara.mesh.villageRules();
      if (hasMesh && !mayHaveGoNaras) return;
      if (laterHeyTheres === 0 && onlineCount() <= volunteerCount) introduceTo(to);
      // If many naras are online or arriving, wait: this nara will probably soon reply to a
      // hey_there, and that howdy carries its id too.
      else nara.after(introductionDelayMs, () => introduceTo(anyNeighbour() ?? to));
    },
  };
}

/** A hey_there, and the state of the replies to it. */
interface Greeting {
  /** The nara that sent the hey_there. */
  readonly target: string;
  /** The naras that have replied, and the neighbours that they recommended. */
  readonly mentioned: ReadonlySet<string>;
  /** The number of howdys from other naras that suppresses this nara's reply. */
  readonly suppressAfter: number;
  readonly sentAtMs: number;
}

type HowdyCountResult =
  | "counted"
  /**
   * The target has sent no hey_there in the last 30 s, so the howdy is late, replayed or
   * unsolicited.
   */
  | "stale"
  /** The sender has already replied to this hey_there. */
  | "duplicate";

/** How long a hey_there is tracked (docs/reference/protocol/presence-and-life.md §2). */
const greetingTtlMs = 30_000;
/** The maximum number of tracked hey_theres, enough for 2,000 naras that restart together. */
const maxGreetings = 2_000;

interface OpenGreeting extends Greeting {
  readonly mentioned: Set<string>;
  readonly repliedBy: Set<string>;
  readonly startedAtMs: number;
  howdyCount: number;
  hasReplied: boolean;
}

const isDecided = ({ hasReplied, howdyCount, suppressAfter }: OpenGreeting): boolean =>
  hasReplied || howdyCount >= suppressAfter;

/**
 * Counts the howdys in reply to each hey_there, so that this nara can suppress its own reply once
 * enough others have replied.
 *
 * Howdys are counted twice. The first count is on arrival, before verification, as in the
 * reference, so that a nara with a backlog still suppresses its reply in time. The second is after
 * verification, and includes one howdy per sender for each hey_there of the last 30 s.
 *
 * All times are monotonic milliseconds.
 */
export function createHowdyCoordinator() {
  const greetings = new Map<string, OpenGreeting>();
  /** Maps each target to the latest senders of howdys, with their arrival times. */
  const arrivals = new BoundedMap<string, Map<string, number>>(maxGreetings);

  const forgetOldGreetings = (nowMs: number): void => {
    for (const [target, { startedAtMs }] of greetings) {
      if (nowMs - startedAtMs < greetingTtlMs && greetings.size <= maxGreetings) return;
      greetings.delete(target);
    }
  };

  const findWanted = (wanted: Greeting, nowMs: number): OpenGreeting | undefined => {
    forgetOldGreetings(nowMs);
    const greeting = greetings.get(wanted.target);
    return greeting === wanted && !isDecided(greeting) ? greeting : undefined;
  };

  return {
    /** Records the arrival of a howdy that is not verified yet. */
    howdyArrived({ from, to }: Pick<Howdy, "from" | "to">, nowMs: number): void {
      const senders = arrivals.get(to) ?? new BoundedMap<string, number>(enoughHowdys);
      // Copy the names, because a substring would retain the whole message in memory.
      senders.set(copyText(from), nowMs);
      arrivals.set(copyText(to), senders);
    },
    /**
     * Returns how many distinct senders' howdys to the target have arrived since the hey_there was
     * sent, at most 10.
     */
    arrivedHowdysFor: ({ target, sentAtMs }: Greeting): number =>
      [...(arrivals.get(target)?.values() ?? [])].filter((atMs) => atMs >= sentAtMs).length,
    /**
     * Starts tracking a verified hey_there, or one sent by this nara. It replaces any earlier
     * hey_there by the same author.
     *
     * @param suppressAfter The number of howdys from other naras that suppresses this nara's reply.
     * @param ageMs The time since the hey_there was sent.
     */
    startGreeting(
      target: string,
      nowMs: number,
      suppressAfter = enoughHowdys,
      ageMs = 0,
    ): Greeting {
      const greeting: OpenGreeting = {
        target,
        mentioned: new Set(),
        repliedBy: new Set(),
        startedAtMs: nowMs,
        sentAtMs: nowMs - Math.max(0, ageMs),
        suppressAfter,
        howdyCount: 0,
        hasReplied: false,
      };
      greetings.delete(target);
      greetings.set(target, greeting);
      forgetOldGreetings(nowMs);
      return greeting;
    },
    /** Counts a verified howdy from another nara. */
    countHowdy(
      howdy: Pick<Howdy, "from" | "to"> & {
        readonly neighbours: readonly { readonly name: string }[];
      },
      nowMs: number,
    ): HowdyCountResult {
      forgetOldGreetings(nowMs);
      const greeting = greetings.get(howdy.to);
      if (greeting === undefined) return "stale";
      if (greeting.repliedBy.has(howdy.from)) return "duplicate";
      greeting.repliedBy.add(howdy.from);
      greeting.howdyCount += 1;
      greeting.mentioned.add(howdy.from);
      for (const { name } of howdy.neighbours) greeting.mentioned.add(name);
      return "counted";
    },
    /**
     * Returns whether this nara, or enough other naras, have replied to the last hey_there of
     * `target`.
     */
    isDecided(target: string): boolean {
      const greeting = greetings.get(target);
      return greeting !== undefined && isDecided(greeting);
    },
    /**
     * Returns whether this nara should still reply: the greeting is neither replaced nor expired,
     * and neither this nara nor enough others have replied.
     */
    isWanted: (greeting: Greeting, nowMs: number): boolean =>
      findWanted(greeting, nowMs) !== undefined,
    /**
     * Records this nara's reply. Returns its sequence number, or undefined if no reply should be
     * sent.
     */
    reply(wanted: Greeting, nowMs: number): number | undefined {
      const greeting = findWanted(wanted, nowMs);
      if (greeting === undefined) return undefined;
      greeting.hasReplied = true;
      greeting.howdyCount += 1;
      return Math.min(greeting.howdyCount, enoughHowdys);
    },
    /**
     * Records an unsolicited howdy, and returns its sequence number. The howdy also counts as the
     * reply to any pending hey_there of `target`.
     */
    introduce(target: string, nowMs: number): number {
      forgetOldGreetings(nowMs);
      const greeting = greetings.get(target);
      if (greeting === undefined || greeting.howdyCount >= enoughHowdys) return 1;
      greeting.hasReplied = true;
      greeting.howdyCount += 1;
      return greeting.howdyCount;
    },
  };
}

interface ReplyPlan {
  readonly delayMs: number;
  /**
   * The number of howdys from other naras that suppresses the reply. With 0, the nara never
   * replies.
   */
  readonly suppressAfter: number;
}

export interface ReplySituation {
  /** The number of naras that could reply, including this one. */
  readonly onlineCount: number;
  /**
   * The number of hey_theres between this nara's own hey_there and the hey_there to reply to. Set
   * only if this nara has just started.
   */
  readonly heyTheresBetween?: number | undefined;
  /**
   * The age of the hey_there, according to its timestamp. If the author's clock is slow, fewer
   * naras reply.
   */
  readonly ageMs: number;
}

/**
 * The intended number of replies to a hey_there (docs/reference/protocol/presence-and-life.md §2).
 */
export const enoughHowdys = 10;
/** The maximum delay of a volunteer (presence-and-life.md §2). See `planReply` for the groups. */
export const maxReplyDelayMs = 3_000;
/**
 * The expected number of first responders and volunteers together. In a village of at most this
 * size, no nara is in reserve.
 */
const volunteerCount = 15;
/** Once a volunteer has received nine howdys, the tenth is usually already in transit. */
const enoughForVolunteers = enoughHowdys - 1;
/**
 * The expected number of first responders. In a small village, at least half of all naras are first
 * responders.
 */
const firstCount = 4;
/** The maximum delay of a first responder. */
const firstDelayMs = 500;
/** Naras in reserve reply only if they have received fewer howdys than this. */
const tooFewHowdys = 3;
/** Above this latency, a third of the volunteers would reply before receiving any other howdy. */
const highLatencyMs = 500;
/** Replaces `volunteerCount` under high latency. The reserve then has the same expected size. */
const volunteerCountWhenLate = 6;
/**
 * The number of volunteers among newly started naras under high latency. It equals the number of
 * residents on a server, because these start together.
 */
const newVolunteerCountWhenLate = 7;
/**
 * The maximum extra time that the reserve waits for delayed howdys. It must leave time to reply
 * before the hey_there expires after 30 s.
 */
const maxWaitForLateMs = 20_000;

/**
 * The budget of howdys for the whole village: about 2.7 MB a minute, at 3 KB each. It is enough for
 * hundreds of naras that restart together to get a reply each, and caps the traffic that Sybil
 * identities can cause.
 */
const totalRepliesPerMinute = 900;
/** The rate limit per nara, which applies in a small village. */
const maxRepliesPerMinute = 60;

/** Returns one nara's share of the budget of howdys per minute, which is at least one. */
export const repliesPerMinute = (onlineCount: number): number =>
  Math.min(maxRepliesPerMinute, Math.max(1, totalRepliesPerMinute / onlineCount));

const planFirstReply = (jitter: number): ReplyPlan => ({
  delayMs: jitter * firstDelayMs,
  suppressAfter: Number.POSITIVE_INFINITY,
});

/**
 * Decides when a nara replies to a hey_there, and how many other replies suppress its own. Each
 * nara draws a random rank, which assigns it to a group:
 *
 * | group | size | delay | suppressed by |
 * |---|---|---|---|
 * | first responders | about 4 | up to 0.5 s | nothing |
 * | volunteers | about 11 | 0.5 s to 3 s | 9 howdys |
 * | reserve | all others | 3 s to 6 s | 3 howdys |
 *
 * Without the groups, hundreds of naras would reply before receiving each other's howdys. First
 * responders cannot be suppressed, because ten Sybil identities could otherwise silence everybody
 * by replying to every hey_there.
 *
 * Under high latency, naras do not receive each other's howdys in time. There are then only about 2
 * volunteers and about 6 naras in reserve, and the reserve also waits for the delayed howdys.
 *
 * A newly started nara does not know how many naras are online, so random ranks could select too
 * many. Its rank is instead the number of hey_theres between its own and the one to reply to, which
 * is unique. The first nine ranks volunteer. Under high latency only seven do, because naras with
 * low latency have already replied from the reserve.
 *
 * See docs/reference/protocol/presence-and-life.md §2, Howdy.
 */
export function planReply(
  { onlineCount, heyTheresBetween, ageMs }: ReplySituation,
  random: Pick<Random, "fraction">,
): ReplyPlan {
  const jitter = random.fraction();
  const isNewlyStarted = heyTheresBetween !== undefined;
  // Ranks are uniform in [0, onlineCount), so about n naras have a rank below n.
  const rank = heyTheresBetween ?? random.fraction() * onlineCount;
  const half = onlineCount <= volunteerCount ? onlineCount / 2 : 0;
  if (!isNewlyStarted && rank < Math.max(firstCount, half)) return planFirstReply(jitter);
  const isLate = ageMs > highLatencyMs;
  const volunteersByChance = isLate ? volunteerCountWhenLate : volunteerCount;
  const volunteersByOrder = isLate ? newVolunteerCountWhenLate : enoughForVolunteers;
  const volunteers = isNewlyStarted ? volunteersByOrder : volunteersByChance;
  if (rank < volunteers) {
    const delayMs = firstDelayMs + jitter * (maxReplyDelayMs - firstDelayMs);
    return { delayMs, suppressAfter: enoughForVolunteers };
  }
  const delayMs = (1 + jitter) * maxReplyDelayMs;
  if (!isLate) return { delayMs, suppressAfter: tooFewHowdys };
  const isInReserve = !isNewlyStarted && rank < 2 * volunteers;
  return {
    delayMs: delayMs + Math.min(ageMs, maxWaitForLateMs),
    suppressAfter: isInReserve ? tooFewHowdys : 0,
  };
}
