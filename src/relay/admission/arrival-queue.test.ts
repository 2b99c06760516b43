import { expect, test } from "vitest";
import type { Cancel } from "../../nara/base/ports.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { createArrivalQueue } from "./arrival-queue.ts";

const { rate, returnMs } = limits.arrivals;

/** Creates a queue whose timers are late by `loop.lagMs`, with clients that retry when told to. */
function setUp(lagMs: number) {
  const [clock, loop] = [createVirtualClock(), { lagMs }];
  const queue = createArrivalQueue({
    clock: { ...clock, after: (delayMs, task) => clock.after(delayMs + loop.lagMs, task) },
    random: createSeededRandom(1),
  });
  const admitted: string[] = [];
  const leavers = new Map<string, Cancel>();
  const retries: { network: string; second: number }[] = [];
  const arrive = (network: string): void =>
    queue.add(network, {
      admit(leave) {
        admitted.push(network);
        leavers.set(network, leave);
      },
      defer(retryAfterMs) {
        retries.push({ network, second: Math.floor((clock.monotonicMs() + retryAfterMs) / 1000) });
        clock.after(retryAfterMs, () => arrive(network));
      },
    });
  const crowd = (count: number, networkOf: (index: number) => string = String): void => {
    for (let index = 0; index < count; index++) arrive(networkOf(index));
  };
  return { clock, loop, queue, admitted, leavers, retries, arrive, crowd };
}

test("a trickle is admitted at once, however slow the machine is", async () => {
  const { clock, admitted, arrive } = setUp(500);
  for (let count = 1; count <= 100; count++) {
    arrive(String(count));
    expect(admitted).toHaveLength(count);
    await clock.advance(1000 / rate.perSecond);
  }
});

test.for([
  ["their own addresses", (index: number) => String(index)],
  ["one address", () => "school"],
] as const)(
  "after a restart, naras at %s enter at a rising rate, and their retries are spread out",
  async ([, networkOf]) => {
    const { clock, queue, admitted, retries, crowd } = setUp(0);
    crowd(1000, networkOf);
    expect(admitted).toHaveLength(rate.burst);
    await clock.pass({ seconds: 5 });
    expect(admitted.length).toBeLessThan(50);
    await clock.pass({ seconds: 40 });
    expect(admitted).toHaveLength(1000);
    for (const second of new Set(retries.map((retry) => retry.second)))
      expect(retries.filter((retry) => retry.second === second).length).toBeLessThan(200);
    await clock.pass({ minutes: 1 });
    expect([queue.length(), clock.nextDueMs()]).toEqual([0, undefined]);
  },
);

test("arrivals slow down while the event loop lags, and speed up afterwards", async () => {
  const { clock, loop, admitted, crowd } = setUp(200);
  crowd(400);
  await clock.pass({ seconds: 20 });
  expect(admitted.length).toBeCloseTo(rate.burst + 20 * rate.perSecond, -1);
  loop.lagMs = 0;
  await clock.pass({ seconds: 30 });
  expect(admitted).toHaveLength(400);
});

test("a waiting nara keeps its position while newcomers keep arriving", async () => {
  const { clock, admitted, crowd } = setUp(200);
  crowd(100, (index) => `early ${index}`);
  for (let second = 0; second < 25; second++) {
    crowd(20, (index) => `late ${second} ${index}`);
    await clock.pass({ seconds: 1 });
  }
  expect(admitted.filter((network) => network.startsWith("early"))).toHaveLength(100);
});

test("one client IP that causes lag and fills the queue does not keep a newcomer out", async () => {
  const { clock, admitted, arrive, crowd } = setUp(200);
  crowd(2000, () => "mallory");
  await clock.pass({ seconds: 1 });
  arrive("alice");
  await clock.pass({ seconds: 1 });
  expect(admitted).toContain("alice");
});

test("a connection that has just closed can be replaced once without waiting", async () => {
  const { clock, admitted, leavers, arrive, crowd } = setUp(200);
  for (const network of ["alice", "bob"]) arrive(network);
  leavers.get("bob")!();
  await clock.advance(returnMs);
  leavers.get("alice")!();
  crowd(100);
  admitted.length = 0;
  for (const network of ["bob", "alice", "alice"]) arrive(network);
  expect(admitted).toEqual(["alice"]);
});
