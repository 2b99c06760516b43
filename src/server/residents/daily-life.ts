/**
 * While a visitor is online, the residents wave, tease, play and write postcards, so that the first
 * screen has something true to show (docs/decisions/living-scene.md). The whole server does one thing
 * at a time, however many visitors there are. A resident in read-only mode refuses all of it.
 */
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/shuffled.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbourhood.ts";
import { hands } from "../../nara/services/rock-paper-scissors/hands.ts";
import { pick } from "./pick.ts";

export type LivingResident = Pick<
  Nara,
  "name" | "runtime" | "neighbours" | "wave" | "tease" | "sendPostcard" | "play"
>;

export interface DailyLifeParts {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  readonly random: Pick<Random, "fraction">;
  residents(): readonly LivingResident[];
}

const pauseMs = { least: 25_000, most: 40_000 } as const;
/** This time after its hey_there belongs to the welcome of a visitor (welcome.ts). */
const welcomeNs = 90_000_000_000n;
/** Visitors that are told at once what one resident did to another. The others read it in zines. */
const maxWitnesses = 10;

type Deed = "wave" | "tease" | "play";
type Turn = readonly [Deed, "resident" | "visitor"] | "postcard";

/** Nobody else learns of a game, so residents only play with visitors. A postcard visits all naras. */
const turns: readonly Turn[] = [
  ["wave", "resident"],
  ["tease", "resident"],
  ["wave", "visitor"],
  ["wave", "resident"],
  "postcard",
  ["play", "visitor"],
  ["tease", "resident"],
  ["wave", "resident"],
  ["tease", "visitor"],
];

const postcards: readonly string[] = [
  "found a very good stone today. that is all",
  "whoever borrowed my shadow: it is due back at noon",
  "the cloud over my house is not mine",
  "counted the stars again. one is new",
  "soup at my place. bring soup",
  "i waved at a tree by mistake. it waved back",
  "lost: one tuesday. answers to no name",
  "the hill is the same height today. will check tomorrow",
  "the snail has reached the gate. more news next week",
  "nothing happened here, and it was lovely",
];

/** @returns a function that ends it */
export function startDailyLife({ clock, random, residents }: DailyLifeParts): Cancel {
  let turnCount = 0;
  let postcardCount = Math.floor(random.fraction() * postcards.length);

  const visitorsOf = (resident: LivingResident): readonly string[] => {
    const isBeingWelcomed = (name: string): boolean =>
      resident.runtime.ledger
        .about(name)
        .some(({ kind, tsNs }) => kind === "hey-there" && clock.nowNs() - tsNs < welcomeNs);
    return resident
      .neighbours()
      .filter(isOnline)
      .map(({ name }) => name)
      .filter((name) => !residents().some((one) => one.name === name) && !isBeingWelcomed(name));
  };

  const takeTurn = async (): Promise<void> => {
    const [actor, other] = shuffled(residents(), random);
    if (actor === undefined) return;
    const visitors = shuffled(visitorsOf(actor), random).slice(0, maxWitnesses);
    const [visitor] = visitors;
    const turn = turns[turnCount % turns.length];
    if (visitor === undefined || turn === undefined) return;
    turnCount += 1;
    if (turn === "postcard") {
      postcardCount += 1;
      await actor.sendPostcard(postcards[postcardCount % postcards.length] ?? "");
      return;
    }
    const [deed, whom] = turn;
    if (whom === "visitor") await act(actor, deed, visitor);
    else if (other !== undefined && (await act(actor, deed, other.name))) {
      await tellLatestDeed(actor, other.name, visitors);
    }
  };

  /** A deed that is refused, such as a second tease within five minutes, becomes a wave. */
  const act = async (actor: LivingResident, deed: Deed, name: string): Promise<boolean> => {
    if (deed === "tease" && (await actor.tease(name)).ok) return true;
    if (deed === "play" && (await actor.play(name, pick(hands, random) ?? "rock")).ok) return true;
    return (await actor.wave(name)).ok;
  };

  const wait = (): Cancel =>
    clock.after(pauseMs.least + random.fraction() * (pauseMs.most - pauseMs.least), () => {
      cancel = wait();
      void takeTurn();
    });
  let cancel = wait();
  return () => cancel();
}

/** A wave or a tease only goes to its target. Zines would bring it to others too late for a scene. */
async function tellLatestDeed(
  { name, runtime }: LivingResident,
  target: string,
  witnesses: readonly string[],
): Promise<void> {
  const [latest] = [...runtime.ledger.about(target), ...runtime.ignoredTeases.all()]
    .filter(
      ({ kind, payload }) =>
        kind === "social" && payload.actor === name && payload.target === target,
    )
    .sort((one, other) => Number(other.tsNs - one.tsNs));
  if (latest === undefined) return;
  await Promise.all(witnesses.map((witness) => runtime.mesh.client.sendEvent(witness, latest)));
}
