import { expect, test } from "vitest";
import { createSystemRandom } from "../../adapters/random.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { createLeases } from "./leases.ts";

const { ttlMs } = tables.leases;

/**
 * Creates the leases of two servers that share a store. `cutOffFor` delays the writes of `here`.
 */
function twoServers() {
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  let delay: Promise<void> | undefined;
  const distant: Store = {
    ...store,
    table(spec) {
      const table = store.table(spec);
      return {
        ...table,
        create: (...all) => Promise.resolve(delay).then(() => table.create(...all)),
        replace: (...all) => Promise.resolve(delay).then(() => table.replace(...all)),
      };
    },
  };
  const deps = { clock, random: createSystemRandom() };
  const cutOffFor = (ms: number): void => {
    delay = new Promise((resolve) => clock.after(ms, resolve));
  };
  return {
    clock,
    cutOffFor,
    here: createLeases(deps, distant),
    there: createLeases(deps, store),
  };
}

test("one server acquires and renews a lease, and the other gets it as soon as it is released", async () => {
  const { clock, here, there } = twoServers();
  const taken = await Promise.all([here.take("work"), there.take("work")]);
  const [lease, ...others] = taken.filter((result) => result !== undefined);
  expect(others).toEqual([]);
  await clock.advance(10 * ttlMs);
  expect(lease?.isHeld()).toBe(true);
  expect(await there.take("work")).toBeUndefined();
  expect(await there.take("other work")).toBeDefined();
  await lease?.release();
  expect(lease?.isHeld()).toBe(false);
  expect(await there.take("work")).toBeDefined();
});

test("a lease survives a leader election in the store", async () => {
  const { clock, cutOffFor, here } = twoServers();
  const lease = await here.take("work");
  cutOffFor(12_000);
  await clock.advance(10 * ttlMs);
  expect(lease?.isHeld()).toBe(true);
});

test("a partitioned holder gives up before the next one starts, and its late writes do no harm", async () => {
  const { clock, cutOffFor, here, there } = twoServers();
  const lease = await here.take("work");
  cutOffFor(2 * ttlMs);
  await clock.advance(ttlMs - 3000);
  expect([lease?.isHeld(), await there.take("work")]).toEqual([false, undefined]);
  const releasing = lease?.release();
  await clock.advance(3000);
  const next = await there.take("work");
  await Promise.all([releasing, clock.advance(2 * ttlMs)]);
  expect([lease?.isHeld(), next?.isHeld()]).toEqual([false, true]);
  expect(await here.take("work")).toBeUndefined();
});

test("a lease that is granted too late is not used, and is free for others", async () => {
  const { clock, cutOffFor, here, there } = twoServers();
  cutOffFor(ttlMs);
  const [lease] = await Promise.all([here.take("work"), clock.advance(ttlMs)]);
  expect(lease).toBeUndefined();
  expect(await there.take("work")).toBeDefined();
});
