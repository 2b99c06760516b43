/**
 * While a visitor is online, a resident waves, teases, writes a postcard or answers one about every
 * half minute, so that Home has something true to show (docs/explanation/residents.md). The pace is
 * that of the whole village, however many visitors it has.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { pick } from "../../nara/base/pick.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import { stamps } from "../../nara/events/social-reasons.ts";
import { type Entertainer, type Troupe, tellWitnesses } from "./troupe.ts";
import type { Welcomer } from "./welcome.ts";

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

/** @returns a function that ends it */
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
