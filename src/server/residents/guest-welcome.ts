/**
 * Makes the residents of a website village welcome a guest who has little company.
 *
 * A village runs one welcome at a time, for its newest guest. It polls for that guest, so an
 * arrival causes no work, and the residents send at most one event per poll.
 */
import type { Cancel, Ports } from "../../nara/base/ports.ts";
import { shuffled } from "../../nara/base/random.ts";
import type { ScriptedGesture } from "../../nara/events/social.ts";
import { newestFirst } from "../../nara/events/sync-event.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import { perform } from "./entertainers.ts";

interface Guest {
  readonly name: string;
  /** Undefined if the guest arrived before the residents. */
  readonly arrivedAtNs: bigint | undefined;
}

type WelcomeStep = readonly [gesture: ScriptedGesture, target: "guest" | "partner"];

const pollIntervalMs = 3000;
/**
 * More guests than this keep each other company. It is above one, because a guest in a background
 * tab, or one whose connection has just died, also counts as online.
 */
const maxGuests = 3;

/** The actions by their delay, a multiple of the poll interval. The page plays the howdys first. */
const script: ReadonlyMap<number, WelcomeStep> = new Map<number, WelcomeStep>([
  [3000, ["wave", "guest"]],
  [15_000, ["joke random", "guest"]],
  [30_000, ["joke random", "partner"]],
  [45_000, ["wave", "partner"]],
]);

export interface GuestWelcomeDeps extends Pick<Ports, "clock" | "random"> {
  /** Returns whether it is currently the residents' quiet hours. */
  isQuiet(): boolean;
}

/**
 * @param residents returns the residents that have started
 * @returns a function that stops welcoming guests
 */
export function startGuestWelcome(
  { clock, random, isQuiet }: GuestWelcomeDeps,
  residents: () => readonly Nara[],
): Cancel {
  let welcomed: Guest | undefined;
  let elapsedMs = 0;

  const play = ([gesture, target]: WelcomeStep, guest: string): void => {
    const [actor, partner] = shuffled(residents(), random);
    if (actor) void perform(actor, gesture, (target === "partner" && partner?.name) || guest);
  };

  const poll = (): void => {
    cancel = clock.after(pollIntervalMs, poll);
    const [observer] = residents();
    const guest = observer === undefined || isQuiet() ? undefined : selectGuest(observer);
    // A guest arrives anew on each page of the website, and is then welcomed again.
    const isSameSession =
      guest?.name === welcomed?.name && guest?.arrivedAtNs === welcomed?.arrivedAtNs;
    elapsedMs = isSameSession ? elapsedMs + pollIntervalMs : 0;
    welcomed = guest;
    const action = script.get(elapsedMs);
    if (guest !== undefined && action !== undefined) play(action, guest.name);
  };
  let cancel = clock.after(pollIntervalMs, poll);
  return () => cancel();
}

/** Returns the newest guest, or undefined if the village is empty or busy. */
function selectGuest(resident: Nara): Guest | undefined {
  const guests = resident
    .neighbours()
    .filter((nara) => isOnline(nara) && isGeneratedName(nara.name));
  if (guests.length > maxGuests) return undefined;
  const lastHeyThereOf = (name: string) =>
    newestFirst(resident.runtime.ledger.about(name).filter(({ kind }) => kind === "hey-there"))[0];
  return guests
    .map(({ name }) => ({ name, arrivedAtNs: lastHeyThereOf(name)?.tsNs }))
    .sort((a, b) => Number((a.arrivedAtNs ?? 0n) - (b.arrivedAtNs ?? 0n)))
    .at(-1);
}
