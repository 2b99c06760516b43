/** Times the everyday tasks of a nara on the current JavaScript engine. */
import { chooseCrypto } from "../../src/adapters/crypto/web-crypto.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import { maxSyncEvents } from "../../src/nara/base/limits.ts";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { decodeSyncEvent, encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { type Clout, createClout } from "../../src/nara/projections/clout.ts";
import { sampleEvents } from "../../src/nara/sync/sample.ts";
import { unlimited } from "../../src/nara/testing/unlimited-clout.ts";
import { checkWork } from "../support/checks.ts";
import { mixWithFakeSignatures, mixWithRealSignatures } from "../support/event-mix.ts";
import { addAll, countToFill, fillLedger } from "../support/fill-ledger.ts";
import { clock, createMergeRun, pagesOf } from "../support/merge-run.ts";

/** Numbers of events. */
export interface TaskSizes {
  readonly shortHistory: number;
  readonly history: number;
  /** Of the full ledger. */
  readonly capacity: number;
}

/** Milliseconds, by the name of the task. */
export type TaskTimes = Readonly<Record<string, number>>;

const runs = 3;
/**
 * Go's benchmark also collects garbage before each run, but its `runtime.GC` returns after the heap has
 * been swept. V8 sweeps in the background, for about 100 ms with a full ledger, so a run waits for that.
 */
const sweepMs = 300;
const additionsPerRun = 1000;
/** The length of the soul determines the cost of hashing a tease. */
const giver = {
  soulText: "1".repeat(55),
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
};

export const measureTasks = async (sizes: TaskSizes): Promise<TaskTimes> => ({
  ...(await measureHistory(sizes)),
  ...(await measureFullLedger(sizes)),
});

async function measureHistory({ shortHistory, history, capacity }: TaskSizes): Promise<TaskTimes> {
  const port = await chooseCrypto(crypto.subtle, clock);
  const { naras, events } = await mixWithRealSignatures({ seed: "tasks", count: history });
  const encode = () => events.map(encodeSyncEvent).join("\n");
  const lines = encode().split("\n");
  const receiveMs = (count: number): Promise<number> => {
    const pages = pagesOf({ naras, events: events.slice(0, count) });
    return bestMs("events verified and merged", count, async () => {
      const run = createMergeRun(port, naras);
      let merged = 0;
      for (const page of pages) merged += await run.ingest(page);
      return merged;
    });
  };
  return {
    [`decode ${history} events`]: await bestMs(
      "events decoded",
      history,
      () => lines.map((line) => decodeSyncEvent(line)).filter(({ ok }) => ok).length,
    ),
    "encode them": await bestMs("events encoded", history, () => countLines(encode())),
    "merge them, unverified": await bestMs("events merged", history, () =>
      addAll(createLedger({ capacity }), events.map(alreadyChecked)),
    ),
    "decode, verify and merge them": await receiveMs(history),
    [`likewise, only ${shortHistory}`]: await receiveMs(shortHistory),
  };
}

async function measureFullLedger({ capacity }: TaskSizes): Promise<TaskTimes> {
  const count = countToFill(capacity) + runs * additionsPerRun;
  const events = mixWithFakeSignatures({ seed: "tasks", count }).events.map(alreadyChecked);
  const additions = events.splice(-runs * additionsPerRun);
  // A full ledger rejects the least important kinds. Each run has the same share of them.
  const important = additions
    .slice(0, additionsPerRun)
    .filter(({ kind }) => kind !== "ping" && kind !== "seen");
  const ledger = createLedger({ capacity });
  fillLedger(ledger, events);
  const sampler = { me: "nara-0001", nowNs: clock.nowNs(), random: createSystemRandom() };

  const latest = events.slice(-capacity);
  const buildClout = (): Clout => {
    const clout = createClout(giver, unlimited);
    for (const event of latest) clout.add(event);
    return clout;
  };
  const clout = buildClout();
  const nowS = secondsOf(clock.nowNs());
  const teasers = new Set(
    latest.flatMap(({ kind, payload }) =>
      kind === "social" && payload.type === "tease" ? payload.actor : [],
    ),
  );
  return {
    "full ledger: add an event":
      (await bestMs("events added", important.length, () =>
        addAll(ledger, additions.splice(0, additionsPerRun)),
      )) / additionsPerRun,
    [`full ledger: sample ${maxSyncEvents}`]: await bestMs(
      "events sampled",
      maxSyncEvents,
      () => sampleEvents(ledger.sharedSamplePool(), maxSyncEvents, sampler).length,
    ),
    "full ledger: build clout, and read it once": await bestMs(
      "naras scored",
      teasers.size,
      () => buildClout().scores(nowS).size,
    ),
    "full ledger: read clout again": await bestMs(
      "naras scored again",
      teasers.size,
      () => clout.scores(nowS).size,
    ),
  };
}

function countLines(text: string): number {
  let count = 1;
  for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) count += 1;
  return count;
}

/**
 * Returns the time of the fastest run.
 *
 * @param task returns how much of `what` it has done
 */
async function bestMs(
  what: string,
  claimed: number,
  task: () => number | Promise<number>,
): Promise<number> {
  const timesMs: number[] = [];
  while (timesMs.length < runs) {
    globalThis.gc?.();
    await new Promise((resolve) => setTimeout(resolve, sweepMs));
    const startMs = performance.now();
    const done = await task();
    timesMs.push(performance.now() - startMs);
    checkWork({ what, done, claimed });
  }
  return Math.min(...timesMs);
}
