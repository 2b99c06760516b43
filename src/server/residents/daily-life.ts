/** The residents' activity after a visitor's first minute, by the rules of entertainers.ts. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { pick, shuffled } from "../../nara/base/random.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { type Entertainer, type Entertainers, perform } from "./entertainers.ts";
import type { Welcomer } from "./welcome.ts";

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
