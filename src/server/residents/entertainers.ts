/**
 * Makes the residents of a village, the naras that the server runs itself, entertain its users with
 * waves, jokes and postcards (docs/explanation/interface.md). `createWelcome` scripts a visitor's
 * first minute, and `startDailyLife` provides the activity after that. Both follow these rules:
 *
 * - Only visitors are entertained. A visitor is a browser nara that uses this server.
 * - Each resident plays a character, and says only that character's lines.
 * - No listener gets the same line twice within half an hour.
 * - Residents are hosts. What they do here earns no clout, and ledgers retain little of it
 *   (nara/events/social.ts).
 *
 * Each action resolves with false if it did not happen, for example in read-only mode.
 *
 * A witness is a visitor to whom a resident's action is sent directly, so that the visitor's page
 * can animate it. A tunnel is the WebSocket over which a nara in a browser sends and receives mesh
 * requests.
 */

import { type CharacterId, findCharacter, topicsByCharacter } from "../../app/base/characters.ts";
import { postcards } from "../../locales/en/resident-lines.ts";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { pick, shuffled } from "../../nara/base/random.ts";
import { createRateLimit } from "../../nara/base/token-bucket.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { withTarget } from "../../nara/events/quips.ts";
import type { ScriptedGesture } from "../../nara/events/social.ts";
import type { Nara } from "../../nara/nara.ts";
import { canReach, isOnline, type Neighbour } from "../../nara/neighbours/neighbour.ts";
import { postcardsService } from "../../nara/services/postcards/postcards.ts";
import { socialService } from "../../nara/services/social/social.ts";

export type Entertainer = Pick<Nara, "name" | "runtime" | "neighbours" | "view" | "answerPostcard">;

export interface EntertainersDeps {
  readonly clock: Pick<Clock, "after" | "nowNs" | "monotonicMs">;
  readonly random: Pick<Random, "fraction">;
  /** All residents of the village. A resident's position in this list determines its character. */
  readonly roster: readonly { readonly name: string }[];
  /** Returns the residents that have started. */
  residents(): readonly Entertainer[];
  /** Returns whether it is currently the residents' quiet hours. */
  isQuiet(): boolean;
  /**
   * Returns whether a nara is a client of this server. On an external broker, some naras are not.
   * Defaults to true.
   */
  usesServer?(name: string): boolean;
  /**
   * Returns whether a nara has a tunnel to this server, which the reference implementation never
   * opens. Defaults to false.
   */
  hasTunnel?(name: string): boolean;
}

export type Entertainers = ReturnType<typeof createEntertainers>;

const repeatAfterMs = 1_800_000;
/**
 * How many pairs of listener and line are remembered. A visitor receives about 35 lines in half an
 * hour, so this is enough for about 140 visitors.
 */
const maxHeardLines = 5000;

export function createEntertainers(deps: EntertainersDeps) {
  const { clock, random, roster, usesServer = () => true, hasTunnel = () => false } = deps;
  const lastSaidMs = new Map<string, number>();
  const lastHeardMs = new BoundedMap<string, number>(maxHeardLines);

  const available = () => (deps.isQuiet() ? [] : shuffled(deps.residents(), random));
  /** Until a nara has described itself, its tunnel counts as evidence that it is a person. */
  const isVisitor = ({ runtime }: Entertainer, name: string): boolean => {
    const kind = runtime.directory.kindOf(name);
    return (kind === "person" || (kind === "unknown" && hasTunnel(name))) && usesServer(name);
  };
  const visitors = (): readonly string[] => {
    const [host] = deps.residents();
    return (
      host?.neighbours().filter((nara) => isOnline(nara) && isVisitor(host, nara.name)) ?? []
    ).map(({ name }) => name);
  };

  /**
   * Makes a resident say the least recently used line that no listener has received recently. If
   * `send` fails, for example because that resident has no target, another resident is
   * tried.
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

  const joke = (
    chooseTarget: (speaker: Entertainer) => string | undefined,
    witnesses: readonly string[],
  ): Promise<boolean> =>
    say(
      (character) => topicsByCharacter[character],
      witnesses,
      async (speaker, topic) => {
        const target = chooseTarget(speaker);
        return target !== undefined && perform(speaker, `joke ${topic}`, target, witnesses);
      },
    );

  /**
   * Sends a postcard, unless it would reach an outsider. A postcard travels through every reachable
   * nara, and naras that are neither visitors nor residents must not be disturbed.
   */
  const sendPostcard = async (
    writer: Entertainer,
    message: string,
    addressee?: string,
  ): Promise<boolean> => {
    const isOutsider = (nara: Neighbour): boolean =>
      !isVisitor(writer, nara.name) && !roster.some(({ name }) => name === nara.name);
    const wouldReachOutsider = writer
      .neighbours()
      .some((nara) => isOnline(nara) && isOutsider(nara) && canReach(writer.runtime, nara.name));
    if (wouldReachOutsider) return false;
    return (await writer.runtime.apiOf(postcardsService).send(message, { addressee })).ok;
  };

  return {
    clock,
    random,
    /** Returns the running residents in random order, or none during quiet hours. */
    available,
    /** Returns the names of the visitors that are online. */
    visitors,
    /** Makes a resident tease a visitor, who must be one of the witnesses. */
    teaseVisitor: (visitor: string, witnesses: readonly string[]) => joke(() => visitor, witnesses),
    teaseResident: (witnesses: readonly string[]) =>
      joke((speaker) => available().find((resident) => resident !== speaker)?.name, witnesses),
    sendGreeting: (occasion: WelcomeKind, visitor: string) =>
      say(
        (character) => postcards[character][occasion],
        [visitor],
        (writer, template) => sendPostcard(writer, withTarget(template, visitor), visitor),
      ),
    sendNews: () => say((character) => postcards[character].news, visitors(), sendPostcard),
  };
}

/**
 * Makes a resident send a gesture to a nara.
 *
 * @param witnesses visitors to whom the event is sent too. Gossip would deliver it too late for
 *   their pages to animate it
 */
export async function perform(
  actor: Entertainer,
  gesture: ScriptedGesture,
  target: string,
  witnesses: readonly string[] = [],
): Promise<boolean> {
  const { runtime } = actor;
  const sent = await runtime.apiOf(socialService).perform(target, gesture);
  const event = sent.ok ? runtime.ledger.get(sent.value.id) : undefined;
  const others = witnesses.filter((witness) => witness !== target);
  if (event) await Promise.all(others.map((name) => runtime.mesh.client.sendEvent(name, event)));
  return sent.ok;
}

export type Welcomer = ReturnType<typeof createWelcome>;

type WelcomeAction = "tease" | "postcard" | "wave" | "banter";
type WelcomeKind = "welcome" | "welcomeBack";

/**
 * The actions of a welcome, with their delays after the visitor's arrival. The script for a new
 * nara starts later, because its page shows the birth animation first.
 */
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
/** An older hey_there or wave comes from a history sync, and does not indicate an arrival. */
const maxAgeMs = 10_000;
/**
 * Rate limits across all visitors. Postcards have the lowest limit, because each postcard travels
 * to every nara.
 */
const perMinute: Readonly<Record<WelcomeAction, number>> = {
  tease: 20,
  postcard: 3,
  wave: 40,
  banter: 6,
};
/** The bound on the number of visitors whose last arrival time is remembered. */
const maxVisitors = 1000;

/**
 * Creates the welcome: five scripted actions by residents in a visitor's first minute
 * (docs/explanation/interface.md). A returning visitor is not teased. An arrival is a hey_there, or
 * the wave with which a nara in a background tab signals that its user is back.
 */
export function createWelcome(entertainers: Entertainers) {
  const { clock } = entertainers;
  const arrivalsMs = new BoundedMap<string, number>(maxVisitors);
  const timers = new Set<Cancel>();
  const isWithinRate = createRateLimit(clock, Object.keys(perMinute).length);

  const welcome = (visitor: string, occasion: WelcomeKind): void => {
    const greeters = new Set<Entertainer>();
    /** Picks a resident that has not greeted this visitor yet, or any resident if all have. */
    const nextGreeter = (): Entertainer | undefined => {
      const residents = entertainers.available();
      const greeter = residents.find((resident) => !greeters.has(resident)) ?? residents[0];
      if (greeter !== undefined) greeters.add(greeter);
      return greeter;
    };
    const actions: Readonly<Record<WelcomeAction, () => unknown>> = {
      tease: () => entertainers.teaseVisitor(visitor, [visitor]),
      postcard: async () =>
        (await entertainers.sendGreeting(occasion, visitor)) ||
        entertainers.teaseResident([visitor]),
      wave() {
        const greeter = nextGreeter();
        return greeter && perform(greeter, "wave", visitor);
      },
      banter: () => entertainers.teaseResident([visitor]),
    };
    for (const [afterMs, action] of scripts[occasion]) {
      const cancel = clock.after(afterMs, () => {
        timers.delete(cancel);
        if (entertainers.visitors().includes(visitor) && isWithinRate(action, perMinute[action]))
          void actions[action]();
      });
      timers.add(cancel);
    }
  };

  return {
    /** Watches a resident's ledger for arrivals. */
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
        const earlier = ledger.about(name).filter((previous) => previous.tsNs < tsNs);
        const isReload = earlier.some(
          (previous) => previous.emitter === name && isRecent(msOf(previous.tsNs)),
        );
        if (isReload) return;
        const isNewcomer = earlier.length === 0 && lastArrivalMs === undefined;
        welcome(name, isNewcomer ? "welcome" : "welcomeBack");
      });
    },
    /** Returns whether a visitor is in its first minute, during which `startDailyLife` skips it. */
    isWelcoming(name: string): boolean {
      const arrivalMs = arrivalsMs.get(name);
      return arrivalMs !== undefined && msOf(clock.nowNs()) - arrivalMs < welcomeMs;
    },
    /** Cancels the welcomes in progress. */
    stop() {
      for (const cancel of timers) cancel();
    },
  };
}

/** The range of the random delay between two turns of activity. */
const turnDelayMs = { min: 25_000, max: 35_000 };
/**
 * A postcard travels through every nara, so residents send none if there are more visitors than
 * this.
 */
const maxPostcardReaders = 12;
/**
 * The maximum number of visitors that are notified of an action directly. The others learn of it by
 * gossip.
 */
const maxWitnesses = 10;
/** Residents reply only to postcards that are newer than this. */
const maxPostcardAgeMs = 90_000;

interface Turn {
  /** The available residents, in random order. */
  readonly residents: readonly [Entertainer, ...Entertainer[]];
  /** The visitor at whom this turn is aimed. It is one of the witnesses. */
  readonly visitor: string;
  readonly witnesses: readonly string[];
}

/**
 * One step in the residents' repeating sequence of actions. Resolves with false if it did nothing.
 */
type TurnAction = (entertainers: Entertainers, turn: Turn) => Promise<boolean>;

const waveAtResident: TurnAction = async (_, { residents: [actor, other], witnesses }) =>
  other !== undefined && perform(actor, "wave", other.name, witnesses);

const stampResidentsPostcard: TurnAction = async (entertainers, { residents, witnesses }) => {
  const card = findUnansweredPostcard(
    entertainers,
    residents,
    residents.map(({ name }) => name),
  );
  return (
    card !== undefined && perform(card.carrier, `stamp ${card.stamp}`, card.from.name, witnesses)
  );
};

const routine: readonly TurnAction[] = [
  (entertainers, { visitor, witnesses }) => entertainers.teaseVisitor(visitor, witnesses),
  waveAtResident,
  async (entertainers) =>
    entertainers.visitors().length <= maxPostcardReaders && entertainers.sendNews(),
  stampResidentsPostcard,
  (entertainers, { witnesses }) => entertainers.teaseResident(witnesses),
  (_, { residents: [actor], visitor, witnesses }) => perform(actor, "wave", visitor, witnesses),
];

/**
 * Starts the residents' background activity. While a visitor is online, a resident waves, teases,
 * or sends or replies to a postcard about every 30 s, so that the home screen has real events to
 * show (docs/explanation/interface.md). The rate applies to the whole village, regardless of the
 * number of visitors.
 *
 * @returns a function that stops the activity
 */
export function startDailyLife(
  entertainers: Entertainers,
  welcome: Pick<Welcomer, "isWelcoming">,
): Cancel {
  const { clock, random } = entertainers;
  let turnCount = 0;

  const takeTurn = async (): Promise<void> => {
    const [actor, ...others] = entertainers.available();
    const audience = entertainers.visitors().filter((name) => !welcome.isWelcoming(name));
    const witnesses = shuffled(audience, random).slice(0, maxWitnesses);
    const [visitor] = witnesses;
    if (actor === undefined || visitor === undefined) return;
    const turn: Turn = { residents: [actor, ...others], visitor, witnesses };
    // Replying to a visitor's postcard takes priority over the regular sequence of actions.
    const card = findUnansweredPostcard(entertainers, turn.residents, audience);
    if (card && (await card.carrier.answerPostcard(card.id, card.stamp)).ok) return;
    const action = routine[turnCount++ % routine.length];
    if ((await action?.(entertainers, turn)) || (await entertainers.teaseResident(witnesses)))
      return;
    await waveAtResident(entertainers, turn);
  };

  const schedule = (): Cancel =>
    clock.after(turnDelayMs.min + random.fraction() * (turnDelayMs.max - turnDelayMs.min), () => {
      cancel = schedule();
      void takeTurn();
    });
  let cancel = schedule();
  return () => cancel();
}

/**
 * Returns a recent postcard by one of `writers` to which no resident has replied yet, with a resident
 * that has carried it, and a stamp (an emoji) for the reply.
 */
function findUnansweredPostcard(
  { clock, random }: Entertainers,
  residents: readonly Entertainer[],
  writers: readonly string[],
) {
  const cards = residents.flatMap((carrier) =>
    carrier.view().postcards.carriedCards.map((card) => ({ ...card, carrier })),
  );
  const repliedIds = new Set(
    cards.filter(({ answer }) => answer !== undefined).map(({ id }) => id),
  );
  const card = cards.find(
    ({ id, from, atMs }) =>
      from.role === "author" &&
      writers.includes(from.name) &&
      !repliedIds.has(id) &&
      msOf(clock.nowNs()) - atMs < maxPostcardAgeMs,
  );
  return card && { ...card, stamp: pick(stamps, random) ?? "🌸" };
}
