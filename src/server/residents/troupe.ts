/**
 * The residents of one village as entertainers, with the rules that the welcome and the daily life
 * share (docs/explanation/residents.md):
 * - They entertain only visitors, which are the browser naras of this server.
 * - Each says only the lines of its own character.
 * - A listener never gets the same line twice within half an hour.
 *
 * Each action resolves to false if it did not happen, for example in read-only mode.
 */

import { postcards } from "../../locales/en/resident-lines.ts";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { pick, shuffled } from "../../nara/base/random.ts";
import { createRateLimit } from "../../nara/base/token-bucket.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { withTarget } from "../../nara/events/quips.ts";
import { topicsByCharacter } from "../../nara/events/social.ts";
import { newestFirst } from "../../nara/events/sync-event.ts";
import { browserBadge } from "../../nara/identity/flair.ts";
import { type CharacterId, findCharacter } from "../../nara/identity/looks.ts";
import type { Nara } from "../../nara/nara.ts";
import {
  canCall,
  hasToldStatus,
  isOnline,
  type Neighbour,
} from "../../nara/neighbours/neighbour.ts";

export type Entertainer = Pick<
  Nara,
  "name" | "runtime" | "neighbours" | "view" | "wave" | "tease" | "sendPostcard" | "answerPostcard"
>;

export interface TroupeDeps {
  readonly clock: Pick<Clock, "after" | "nowNs" | "monotonicMs">;
  readonly random: Pick<Random, "fraction">;
  /** All residents of the village, in the order that assigns their characters. */
  readonly roster: readonly { readonly name: string }[];
  /** Those that have joined. */
  residents(): readonly Entertainer[];
  /** Whether the residents have their quiet hours now. */
  isQuiet(): boolean;
  /** On a joined plaza, some browser naras belong to other servers. By default, none does. */
  usesServer?(name: string): boolean;
  /** Whether a nara has a tunnel to this server, which Go naras never have. By default, none does. */
  hasTunnel?(name: string): boolean;
}

export type Troupe = ReturnType<typeof createTroupe>;

const repeatAfterMs = 1_800_000;
/** Pairs of a listener and a line. A visitor hears about 35 lines in half an hour. */
const maxHeardLines = 5000;

export function createTroupe(deps: TroupeDeps) {
  const { clock, random, roster, usesServer = () => true, hasTunnel = () => false } = deps;
  const lastSaidMs = new Map<string, number>();
  const lastHeardMs = new BoundedMap<string, number>(maxHeardLines);

  const available = () => (deps.isQuiet() ? [] : shuffled(deps.residents(), random));
  /** Residents that only gossip receive no Status, and so no flair. They go by the tunnel. */
  const isVisitor = (nara: Neighbour): boolean =>
    (hasToldStatus(nara) ? nara.status.flair.includes(browserBadge) : hasTunnel(nara.name)) &&
    usesServer(nara.name);
  const visitors = (): readonly string[] =>
    (deps.residents()[0]?.neighbours() ?? [])
      .filter((nara) => isOnline(nara) && isVisitor(nara))
      .map(({ name }) => name);

  /**
   * Says the least recently used line that is new to all listeners. If `send` fails, for example
   * because of the cooldown between two teases, the next speaker tries.
   */
  const say = async <Line extends string>(
    linesOf: (character: CharacterId) => readonly Line[],
    listeners: readonly string[],
    send: (speaker: Entertainer, line: Line) => Promise<boolean>,
  ): Promise<boolean> => {
    const nowMs = clock.monotonicMs();
    const ageMs = (atMs: number | undefined): number =>
      atMs === undefined ? Number.MAX_SAFE_INTEGER : nowMs - atMs;
    const isNew = (line: Line): boolean =>
      listeners.every((name) => ageMs(lastHeardMs.get(`${name} ${line}`)) > repeatAfterMs);
    const candidates = available()
      .flatMap((speaker) => {
        const character = findCharacter(roster, speaker.name);
        const lines = character === undefined ? [] : linesOf(character).filter(isNew);
        return lines.map((line) => ({ speaker, line, unusedMs: ageMs(lastSaidMs.get(line)) }));
      })
      .sort((first, second) => second.unusedMs - first.unusedMs);
    const tried = new Set<Entertainer>();
    for (const { speaker, line } of candidates) {
      if (tried.has(speaker)) continue;
      tried.add(speaker);
      if (!(await send(speaker, line))) continue;
      lastSaidMs.set(line, nowMs);
      for (const name of listeners) lastHeardMs.set(`${name} ${line}`, nowMs);
      return true;
    }
    return false;
  };

  const tease = (
    chooseTarget: (speaker: Entertainer) => string | undefined,
    witnesses: readonly string[],
  ): Promise<boolean> =>
    say(
      (character) => topicsByCharacter[character],
      witnesses,
      async (speaker, topic) => {
        const target = chooseTarget(speaker);
        if (target === undefined || !(await speaker.tease(target, topic)).ok) return false;
        await tellWitnesses(speaker, target, witnesses);
        return true;
      },
    );

  /** A postcard travels through every reachable nara, so none is written while an outsider is one. */
  const sendPostcard = async (writer: Entertainer, message: string): Promise<boolean> => {
    const isOutsider = (nara: Neighbour): boolean =>
      !isVisitor(nara) && !roster.some(({ name }) => name === nara.name);
    const wouldReachOutsider = writer
      .neighbours()
      .some((nara) => isOnline(nara) && isOutsider(nara) && canCall(writer.runtime, nara.name));
    return !wouldReachOutsider && (await writer.sendPostcard(message)).ok;
  };

  return {
    clock,
    random,
    /** The residents that have joined, in random order. None during quiet hours. */
    available,
    /** The names of the visitors that are online. */
    visitors,
    /** @param witnesses visitors who are told at once. Zines would reach them too late for a scene */
    async wave(actor: Entertainer, target: string, witnesses: readonly string[]) {
      if (!(await actor.wave(target)).ok) return false;
      await tellWitnesses(actor, target, witnesses);
      return true;
    },
    /** A resident tells one of its jokes to a visitor, who must be among the witnesses. */
    teaseVisitor: (visitor: string, witnesses: readonly string[]) =>
      tease(() => visitor, witnesses),
    teaseResident: (witnesses: readonly string[]) =>
      tease((speaker) => available().find((other) => other !== speaker)?.name, witnesses),
    sendGreeting: (occasion: WelcomeKind, visitor: string) =>
      say(
        (character) => postcards[character][occasion],
        [visitor],
        (writer, template) => sendPostcard(writer, withTarget(template, visitor)),
      ),
    sendNews: () => say((character) => postcards[character].news, visitors(), sendPostcard),
  };
}

/** Forwards the actor's latest wave, stamp or tease, which has only been sent to its target. */
async function tellWitnesses(
  { name, runtime }: Entertainer,
  target: string,
  witnesses: readonly string[],
): Promise<void> {
  const latest = newestFirst([
    ...runtime.ledger.about(target),
    ...runtime.ignoredTeases.all(),
  ]).find(
    ({ kind, payload }) => kind === "social" && payload.actor === name && payload.target === target,
  );
  if (latest === undefined) return;
  const others = witnesses.filter((witness) => witness !== target);
  await Promise.all(others.map((witness) => runtime.mesh.client.sendEvent(witness, latest)));
}

export type Welcomer = ReturnType<typeof createWelcome>;

type WelcomeAction = "tease" | "postcard" | "wave" | "banter";
type WelcomeKind = "welcome" | "welcomeBack";

/** Times are after the arrival. A newcomer's page shows its birth first, so its script begins later. */
const scripts: Readonly<Record<WelcomeKind, readonly (readonly [ms: number, WelcomeAction])[]>> = {
  welcome: [
    [11_000, "tease"],
    [18_000, "postcard"],
    [27_000, "wave"],
    [38_000, "banter"],
    [50_000, "wave"],
  ],
  welcomeBack: [
    [9000, "wave"],
    [17_000, "postcard"],
    [28_000, "banter"],
    [39_000, "wave"],
    [50_000, "banter"],
  ],
};
const welcomeMs = 60_000;
/** An older hey_there or wave was fetched from a neighbour's memory, and is no arrival. */
const maxAgeMs = 10_000;
/** For all visitors together. Every postcard travels to all naras, so a crowd does not get one each. */
const perMinute: Readonly<Record<WelcomeAction, number>> = {
  tease: 20,
  postcard: 3,
  wave: 40,
  banter: 6,
};
/** Visitors whose last arrival is remembered. */
const maxVisitors = 1000;

/**
 * Residents fill a visitor's first minute with five things (docs/explanation/residents.md). A visitor
 * that returns is not teased. A nara in a hidden page never leaves, so it announces its user's return
 * with a wave.
 */
export function createWelcome(troupe: Troupe) {
  const { clock } = troupe;
  const arrivalsMs = new BoundedMap<string, number>(maxVisitors);
  const timers = new Set<Cancel>();
  const isWithinRate = createRateLimit(clock, Object.keys(perMinute).length);

  const welcome = (visitor: string, occasion: WelcomeKind): void => {
    const greeters = new Set<Entertainer>();
    /** The residents take turns, as long as there are enough of them. */
    const nextGreeter = (): Entertainer | undefined => {
      const residents = troupe.available();
      const greeter = residents.find((resident) => !greeters.has(resident)) ?? residents[0];
      if (greeter !== undefined) greeters.add(greeter);
      return greeter;
    };
    const actions: Readonly<Record<WelcomeAction, () => unknown>> = {
      tease: () => troupe.teaseVisitor(visitor, [visitor]),
      postcard: async () =>
        (await troupe.sendGreeting(occasion, visitor)) || troupe.teaseResident([visitor]),
      wave: () => nextGreeter()?.wave(visitor),
      banter: () => troupe.teaseResident([visitor]),
    };
    for (const [afterMs, action] of scripts[occasion]) {
      const cancel = clock.after(afterMs, () => {
        timers.delete(cancel);
        if (troupe.visitors().includes(visitor) && isWithinRate(action, perMinute[action]))
          void actions[action]();
      });
      timers.add(cancel);
    }
  };

  return {
    /** From now on, this resident notices arrivals. */
    add({ runtime: { ledger } }: Entertainer) {
      ledger.onAdd(({ event }) => {
        const { kind, emitter: name, tsNs } = event;
        const isUserBack = event.kind === "social" && event.payload.reason === "wave-on-return";
        if ((kind !== "hey-there" && !isUserBack) || msOf(clock.nowNs() - tsNs) > maxAgeMs) return;
        const isRecent = (atMs: number): boolean => msOf(tsNs) - atMs < minAbsenceMs;
        const lastArrivalMs = arrivalsMs.get(name);
        if (lastArrivalMs !== undefined && isRecent(lastArrivalMs)) return;
        arrivalsMs.set(name, msOf(tsNs));
        if (isUserBack) return welcome(name, "welcomeBack");
        const earlier = ledger.about(name).filter((other) => other.tsNs < tsNs);
        const isReload = earlier.some(
          (other) => other.emitter === name && isRecent(msOf(other.tsNs)),
        );
        if (isReload) return;
        const isNewcomer = earlier.length === 0 && lastArrivalMs === undefined;
        welcome(name, isNewcomer ? "welcome" : "welcomeBack");
      });
    },
    /** Whether a visitor is in its first minute. The daily life leaves it out until then. */
    isWelcoming(name: string): boolean {
      const arrivalMs = arrivalsMs.get(name);
      return arrivalMs !== undefined && msOf(clock.nowNs()) - arrivalMs < welcomeMs;
    },
    /** Cancels the welcomes that are under way. */
    stop() {
      for (const cancel of timers) cancel();
    },
  };
}

/** Time between two turns. */
const pauseMs = { min: 25_000, max: 35_000 };
/** A postcard visits every nara, so residents write none for a larger audience. */
const maxPostcardReaders = 12;
/** Visitors that are told about a turn at once. The others read it in zines. */
const maxWitnesses = 10;
/** An older postcard is not answered. */
const answerWithinMs = 90_000;

interface Turn {
  /** In random order. */
  readonly residents: readonly [Entertainer, ...Entertainer[]];
  /** One of the witnesses. */
  readonly visitor: string;
  readonly witnesses: readonly string[];
}

/** Resolves to false if nothing happened. */
type TurnAction = (troupe: Troupe, turn: Turn) => Promise<boolean>;

const waveAtResident: TurnAction = async (troupe, { residents: [actor, other], witnesses }) =>
  other !== undefined && troupe.wave(actor, other.name, witnesses);

const routine: readonly TurnAction[] = [
  (troupe, { visitor, witnesses }) => troupe.teaseVisitor(visitor, witnesses),
  waveAtResident,
  async (troupe) => troupe.visitors().length <= maxPostcardReaders && troupe.sendNews(),
  (troupe, turn) =>
    answerPostcard(troupe, turn, (writer) => turn.residents.some(({ name }) => name === writer)),
  (troupe, { witnesses }) => troupe.teaseResident(witnesses),
  (troupe, { residents: [actor], visitor, witnesses }) => troupe.wave(actor, visitor, witnesses),
];

/**
 * While a visitor is online, a resident waves, teases, writes a postcard or answers one about every
 * half minute, so that Home has something true to show (docs/explanation/residents.md). The pace is
 * that of the whole village, however many visitors it has.
 *
 * @returns a function that ends it
 */
export function startDailyLife(troupe: Troupe, welcome: Pick<Welcomer, "isWelcoming">): Cancel {
  const { clock, random } = troupe;
  let turnCount = 0;

  const takeTurn = async (): Promise<void> => {
    const [actor, ...others] = troupe.available();
    const audience = troupe.visitors().filter((name) => !welcome.isWelcoming(name));
    const witnesses = shuffled(audience, random).slice(0, maxWitnesses);
    const [visitor] = witnesses;
    if (actor === undefined || visitor === undefined) return;
    const turn: Turn = { residents: [actor, ...others], visitor, witnesses };
    // A visitor's postcard does not wait for its place in the routine.
    if (await answerPostcard(troupe, turn, (writer) => audience.includes(writer))) return;
    const action = routine[turnCount++ % routine.length];
    if ((await action?.(troupe, turn)) || (await troupe.teaseResident(witnesses))) return;
    await waveAtResident(troupe, turn);
  };

  const schedule = (): Cancel =>
    clock.after(pauseMs.min + random.fraction() * (pauseMs.max - pauseMs.min), () => {
      cancel = schedule();
      void takeTurn();
    });
  let cancel = schedule();
  return () => cancel();
}

/** Sends a stamp for a recent postcard that no resident has answered yet. */
async function answerPostcard(
  { clock, random }: Troupe,
  { residents, witnesses }: Turn,
  isEligible: (writer: string) => boolean,
): Promise<boolean> {
  const cards = residents.flatMap((carrier) =>
    carrier.view().postcards.carriedCards.map((card) => ({ ...card, carrier })),
  );
  const answeredIds = new Set(cards.filter(({ answer }) => answer !== "").map(({ id }) => id));
  const card = cards.find(
    ({ id, from, atMs }) =>
      from.role === "author" &&
      isEligible(from.name) &&
      !answeredIds.has(id) &&
      msOf(clock.nowNs()) - atMs < answerWithinMs,
  );
  if (card === undefined) return false;
  if (!(await card.carrier.answerPostcard(card.id, pick(stamps, random) ?? "🌸")).ok) return false;
  await tellWitnesses(card.carrier, card.from.name, witnesses);
  return true;
}
