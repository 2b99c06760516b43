import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { sleep } from "../base/retry.ts";
import { createBackgroundTask } from "./background-task.ts";

/** Returns when a task starts that takes 100 ms, and that is requested at the given times. */
async function startTimes(requestsAtMs: readonly number[], outcomes: boolean[] = []) {
  const clock = createVirtualClock();
  const [startMs, starts] = [clock.monotonicMs(), [] as number[]];
  const run = async () => {
    starts.push(clock.monotonicMs() - startMs);
    await sleep(clock, 100);
    return outcomes.shift() ?? true;
  };
  const nara = { after: clock.after } as Parameters<typeof createBackgroundTask>[0];
  const task = createBackgroundTask(nara, run, undefined, () => 1000);
  for (const atMs of requestsAtMs) clock.after(atMs, () => task.runSoon(50));
  await clock.pass({ seconds: 5 });
  return starts;
}

test("runSoon batches the requests within its delay", async () => {
  expect(await startTimes([0, 20, 40, 500])).toEqual([50, 550]);
});

test("requests during a run cause one further run, after the delay", async () => {
  expect(await startTimes([0, 60, 70])).toEqual([50, 200]);
});

test("runSoon does not bring a retry forward", async () => {
  expect(await startTimes([0, 60, 300], [false])).toEqual([50, 1150]);
});
