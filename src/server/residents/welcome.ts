/** Scripts a visitor's first minute, by the rules of entertainers.ts. */

import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { createRateLimit } from "../../nara/base/token-bucket.ts";
import { type Entertainer, type Entertainers, perform } from "./entertainers.ts";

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
