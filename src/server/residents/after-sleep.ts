/**
 * Notices that the machine has slept, and tells the residents. Each of them asks two neighbours what it
 * has missed (services/recovery/catch-up.ts). On a remote plaza, these may be other residents, which have
 * slept too. So there each resident also asks naras outside of its server. Later the residents send these
 * naras what they have reported about the time of the sleep, because usual zines carry no old events.
 */

import { maxSyncEvents } from "../../nara/base/limits.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { kindsFetchedAfterSleep } from "../../nara/services/recovery/catch-up.ts";
import { zineSpanNs } from "../../nara/sync/zine.ts";
import { sendOldReports } from "./old-reports.ts";
import { askedOutsiderCount, outsidersOf, type ReportingResident } from "./outsiders.ts";

/** Each sleep of the machine costs up to this much uptime. */
const sleepCheckedEveryMs = 2000;

export interface SleepWatch {
  /** Checks now, so that no file is written with a sleep that nobody has noticed. Never rejects. */
  check(): Promise<void>;
  stop(): void;
}

export interface SleepWatchParts {
  readonly clock: Pick<Clock, "after">;
  /** True unless `--plaza` is given. If true, the whole network sleeps with the server. */
  readonly hasOwnPlaza: boolean;
  residents(): readonly ReportingResident[];
  /** @returns when the sleep began, Unix nanoseconds; undefined if there was none since the last call */
  reportSleep(): Promise<bigint | undefined>;
}

/** By then the connections are back, and the residents have heard who is still online. */
const askAfterSleepMs = 45_000;
/** By then the residents have reported who came and left while they slept. */
const tellAfterSleepMs = 180_000;

export function watchForSleep({
  clock,
  hasOwnPlaza,
  residents,
  reportSleep,
}: SleepWatchParts): SleepWatch {
  let isStopped = false;
  let timers: readonly Cancel[] = [];
  /** Events from this time on may be missing here or at others. Several sleeps in a row count as one. */
  let missedFromNs: bigint | undefined;

  const check = async (): Promise<void> => {
    const sinceNs = await reportSleep();
    if (sinceNs === undefined || hasOwnPlaza || isStopped) return;
    missedFromNs ??= sinceNs - zineSpanNs;
    const fromNs = missedFromNs;
    for (const cancel of timers) cancel();
    timers = [
      clock.after(askAfterSleepMs, () => void askOthers(residents(), fromNs)),
      clock.after(tellAfterSleepMs, () => {
        missedFromNs = undefined;
        void sendOldReports(
          residents(),
          ({ tsNs, payload }) => tsNs >= fromNs && payload.type === "status-change",
        );
      }),
    ];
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
      for (const cancel of timers) cancel();
    },
  };
}

/** Never rejects. */
async function askOthers(residents: readonly ReportingResident[], sinceNs: bigint): Promise<void> {
  for (const resident of residents) {
    const { mesh, intake } = resident.runtime;
    const question = { kinds: kindsFetchedAfterSleep, sinceNs, maxEvents: maxSyncEvents };
    const ask = async (name: string): Promise<void> => {
      const answer = await mesh.client.fetchEvents(name, question);
      if (answer.ok) await intake.take(answer.value.events, { path: "sync", from: name });
    };
    await Promise.all(outsidersOf(resident, residents).slice(0, askedOutsiderCount).map(ask));
  }
}
