/**
 * Notices that the machine has slept, and tells the residents. Each of them asks two neighbours what it
 * has missed (services/recovery/catch-up.ts). On a remote plaza, these may be other residents, which have
 * slept too. So there each resident also asks naras outside of its server.
 */

import { maxSyncEvents } from "../../nara/base/limits.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { Nara } from "../../nara/nara.ts";
import { reachableNeighbours } from "../../nara/neighbours/reachable.ts";
import {
  catchUpSourceCount,
  kindsFetchedAfterSleep,
} from "../../nara/services/recovery/catch-up.ts";
import { zineSpanNs } from "../../nara/sync/zine.ts";
import { sleepCheckedEveryMs } from "../limits.ts";

type SleepingResident = Pick<Nara, "name" | "runtime" | "neighbours">;

export interface SleepWatch {
  /** Checks now, so that no file is written with a sleep that nobody has noticed. Never rejects. */
  check(): Promise<void>;
  stop(): void;
}

export interface SleepWatchParts {
  readonly clock: Pick<Clock, "after">;
  /** True unless `--plaza` is given. If true, the whole network sleeps with the server. */
  readonly hasOwnPlaza: boolean;
  residents(): readonly SleepingResident[];
  /** @returns when the sleep began, Unix nanoseconds; undefined if there was none since the last call */
  reportSleep(): Promise<bigint | undefined>;
}

/** By then the connections are back, and the residents have heard who is still online. */
const askAfterSleepMs = 45_000;

export function watchForSleep({
  clock,
  hasOwnPlaza,
  residents,
  reportSleep,
}: SleepWatchParts): SleepWatch {
  let isStopped = false;
  let cancelAsking: Cancel | undefined;
  /** The start of the first sleep about which nobody was asked yet. */
  let missedFromNs: bigint | undefined;

  const check = async (): Promise<void> => {
    const sinceNs = await reportSleep();
    if (sinceNs === undefined || hasOwnPlaza || isStopped) return;
    const fromNs = missedFromNs ?? sinceNs;
    missedFromNs = fromNs;
    cancelAsking?.();
    cancelAsking = clock.after(askAfterSleepMs, () => {
      missedFromNs = undefined;
      void askOthers(residents(), fromNs - zineSpanNs);
    });
  };

  const checkRegularly = (): void => {
    cancelCheck = clock.after(sleepCheckedEveryMs, checkRegularly);
    void check();
  };
  let cancelCheck = clock.after(sleepCheckedEveryMs, checkRegularly);

  return {
    check,
    stop() {
      isStopped = true;
      cancelCheck();
      cancelAsking?.();
    },
  };
}

/** Never rejects. */
async function askOthers(residents: readonly SleepingResident[], sinceNs: bigint): Promise<void> {
  const residentNames = new Set(residents.map(({ name }) => name));
  for (const resident of residents) {
    const { mesh, intake } = resident.runtime;
    const sources = reachableNeighbours(resident.runtime, resident)
      .filter(({ name }) => !residentNames.has(name))
      .sort((one, other) => other.life.lastSeenS - one.life.lastSeenS)
      .slice(0, catchUpSourceCount);
    for (const { name } of sources) {
      const answer = await mesh.client.fetchEvents(name, {
        kinds: kindsFetchedAfterSleep,
        sinceNs,
        maxEvents: maxSyncEvents,
      });
      if (answer.ok) await intake.take(answer.value.events, { path: "sync", from: name });
    }
  }
}
