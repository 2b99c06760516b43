/** Exposes the simulator's faults in terms of naras, and validates their arguments. */
import * as v from "valibot";
import type { Cancel } from "../nara/base/ports.ts";
import { validate } from "../nara/base/validate.ts";
import type { Simulation } from "../simulation/simulation.ts";
import type { TestHost } from "./test-host.ts";

/** A nara that the test network has returned, with any services. */
export interface TestNara {
  readonly name: string;
}

/** What `impair` does to broadcasts, requests and responses. */
export interface ImpairOptions {
  /** Affects only the messages that this nara sends. Default: all senders. */
  readonly from?: TestNara | undefined;
  /** Affects only the messages to this nara. Default: all recipients. */
  readonly to?: TestNara | undefined;
  /** The probability that a message is lost, from 0 to 1. Default: 0. */
  readonly loss?: number | undefined;
  /** The probability that a message arrives twice, from 0 to 1. Default: 0. */
  readonly duplicates?: number | undefined;
  /** Delays each message by a random time up to this one, which reorders messages. Default: 0. */
  readonly maxDelayMs?: number | undefined;
}

/**
 * The faults of a test network. They can overlap, and all but `sleep` and `crash` outlast a restart.
 * An invalid argument, such as a nara of another network, throws a `TypeError`.
 *
 * Mail and sync go through the server, so `partition`, `impair` and `cutPlaza` do not stop letters.
 * Mail for a nara that sleeps or has crashed waits on the server.
 */
export interface Faults {
  /**
   * Silently drops all broadcasts and requests between the groups. The naras that are not listed,
   * including those that join later, form one more group: `partition([bob])` isolates Bob.
   *
   * @returns a function that heals the partition
   */
  partition(...groups: readonly (readonly TestNara[])[]): Cancel;
  /**
   * Loses, delays or duplicates messages between naras. For a one-way link, use
   * `impair({ from: alice, to: bob, loss: 1 })`.
   *
   * @returns a function that ends the impairment
   */
  impair(options: ImpairOptions): Cancel;
  /**
   * Disconnects one nara from the plaza, or by default all of them. Unlike in a partition, they
   * notice it, and the mesh stays up.
   *
   * @returns a function that ends the outage. Naras then reconnect within 35 seconds
   */
  cutPlaza(nara?: TestNara): Cancel;
  /**
   * Suspends a nara, like a closed laptop: its timers and incoming messages wait, and the plaza
   * disconnects it after 45 seconds. Wake it before you call its commands.
   *
   * @returns a function that wakes the nara
   * @throws if the nara has crashed or is already asleep
   */
  sleep(nara: TestNara): Cancel;
  /** Sets a nara's wall clock ahead of the true time, or behind it if negative. 0 corrects it. */
  skewClock(nara: TestNara, offsetMs: number): void;
  /**
   * Kills a nara, like a power failure. It says no chau, runs no more timers, and sends and stores
   * nothing more, so its commands and `stop` may never settle. Idempotent.
   */
  crash(nara: TestNara): void;
}

const numberUpTo = (max: number, message: string) =>
  v.optional(v.pipe(v.number(message), v.minValue(0, message), v.maxValue(max, message)));
const probability = numberUpTo(1, "must be a number from 0 to 1");

const impairSchema = {
  from: v.unknown(),
  to: v.unknown(),
  loss: probability,
  duplicates: probability,
  maxDelayMs: numberUpTo(Number.MAX_VALUE, "must be a finite number that is not negative"),
} satisfies Record<keyof ImpairOptions, v.GenericSchema>;

/** @param hostOf throws for anything but a nara of this network */
export function createFaults(
  { conditions, plaza }: Simulation,
  hostOf: (nara: TestNara) => TestHost,
): Faults {
  const plazaOutages = new Set<symbol>();

  return {
    partition(...groups) {
      if (
        groups.length === 0 ||
        groups.some((group) => !Array.isArray(group) || group.length === 0)
      )
        throw new TypeError("Each group must be an array of naras: partition([alice], [bob]).");
      const groupOf = new Map(
        groups.flatMap((group, index) => group.map((nara) => [hostOf(nara).node, index])),
      );
      if (groupOf.size < groups.flat().length)
        throw new TypeError("A nara can be listed only once in a partition.");
      return conditions.impair({
        affects: (from, to) => groupOf.get(from) !== groupOf.get(to),
        loss: 1,
      });
    },
    impair(options) {
      validate(impairSchema, options);
      const { loss = 0, duplicates = 0, maxDelayMs = 0 } = options;
      const [sender, recipient] = [options.from, options.to].map((nara) =>
        nara === undefined ? undefined : hostOf(nara).node,
      );
      return conditions.impair({
        affects: (from, to) => from !== to && from === (sender ?? from) && to === (recipient ?? to),
        loss,
        duplicates,
        delayMs: maxDelayMs,
      });
    },
    cutPlaza(nara) {
      if (nara !== undefined) return plaza.block(hostOf(nara).node);
      const outage = Symbol();
      plazaOutages.add(outage);
      plaza.down();
      return () => {
        plazaOutages.delete(outage);
        if (plazaOutages.size === 0) plaza.up();
      };
    },
    sleep: (nara) => hostOf(nara).sleep(),
    skewClock(nara, offsetMs) {
      if (!Number.isFinite(offsetMs))
        throw new TypeError("The offset must be a finite number of milliseconds.");
      hostOf(nara).skew(offsetMs);
    },
    crash: (nara) => hostOf(nara).crash(),
  };
}
