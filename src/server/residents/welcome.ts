/**
 * Residents fill a visitor's first minute with five things (docs/explanation/residents.md). A visitor
 * that returns is not teased. A nara in a hidden page never leaves, so it announces its user's return
 * with a wave.
 */
import { setNewest } from "../../nara/base/bounded-map.ts";
import { minAbsenceMs } from "../../nara/base/limits.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { createRateLimit } from "../../nara/base/rate-limit.ts";
import type { Entertainer, Troupe } from "./troupe.ts";

export interface Welcomer {
  /** From now on, this resident notices arrivals. */
  add(resident: Entertainer): void;
  /** Whether a visitor is in its first minute. The daily life leaves it out until then. */
  isWelcoming(name: string): boolean;
  /** Cancels the welcomes that are under way. */
  stop(): void;
}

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
export const welcomeMs = 60_000;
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

export function createWelcome(troupe: Troupe): Welcomer {
  const { clock } = troupe;
  const arrivalsMs = new Map<string, number>();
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
    add({ runtime: { ledger } }) {
      ledger.onAdd(({ event }) => {
        const { kind, emitter: name, tsNs } = event;
        const isUserBack = event.kind === "social" && event.payload.reason === "wave-on-return";
        if ((kind !== "hey-there" && !isUserBack) || msOf(clock.nowNs() - tsNs) > maxAgeMs) return;
        const isRecent = (atMs: number): boolean => msOf(tsNs) - atMs < minAbsenceMs;
        const lastArrivalMs = arrivalsMs.get(name);
        if (lastArrivalMs !== undefined && isRecent(lastArrivalMs)) return;
        setNewest(arrivalsMs, name, msOf(tsNs), maxVisitors);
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
    isWelcoming(name) {
      const arrivalMs = arrivalsMs.get(name);
      return arrivalMs !== undefined && msOf(clock.nowNs()) - arrivalMs < welcomeMs;
    },
    stop() {
      for (const cancel of timers) cancel();
    },
  };
}
