/**
 * Checks that merging user data is commutative, associative and idempotent
 * (docs/explanation/user-data.md).
 */
import fc from "fast-check";
import * as v from "valibot";
import { expect, test } from "vitest";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { collection, type DataRecord } from "../../src/app/user-data/records.ts";
import { createUserData } from "../../src/app/user-data/user-data.ts";

const numbers = collection("numbers", v.number());

/**
 * Uses few ids and times, so that conflicts and ties are common. The clock jumps in both
 * directions.
 */
const edit = fc.record({
  id: fc.constantFrom("a", "b", "c"),
  value: fc.option(fc.nat(3), { nil: undefined }),
  atMs: fc.nat(3),
});
type Edit = typeof edit extends fc.Arbitrary<infer Value> ? Value : never;
const edits = fc.array(edit);

function createReplica(device = createMemoryDevice()) {
  let nowMs = 0;
  const clock = { nowNs: () => BigInt(nowMs * 1e6) };
  const data = createUserData({ device, publicKey: "key", clock, warn() {} });
  return {
    data,
    async apply(changes: readonly Edit[]): Promise<DataRecord[]> {
      await data.load();
      for (const { id, value, atMs } of changes) {
        nowMs = atMs;
        await data.update((transaction) =>
          value === undefined
            ? transaction.delete(numbers, id)
            : transaction.set(numbers, id, value),
        );
      }
      return [...data.records.values()].sort((a, b) => a.key.localeCompare(b.key));
    },
  };
}

/**
 * Merges the replicas into a new device, and returns the records that the device loads after a
 * restart.
 */
async function merge(...replicas: readonly DataRecord[][]): Promise<DataRecord[]> {
  const device = createMemoryDevice();
  for (const records of replicas) await createReplica(device).data.merge(records);
  return createReplica(device).apply([]);
}

test("merging is commutative, associative and idempotent", () =>
  fc.assert(
    fc.asyncProperty(edits, edits, edits, async (first, second, third) => {
      const a = await createReplica().apply(first);
      const b = await createReplica().apply(second);
      const c = await createReplica().apply(third);
      expect(await merge(a, b)).toEqual(await merge(b, a));
      expect(await merge(await merge(a, b), c)).toEqual(await merge(a, await merge(b, c)));
      expect(await merge(a, a)).toEqual(a);
    }),
  ));

test("a change wins over every record that its device has seen, regardless of the clock", () =>
  fc.assert(
    fc.asyncProperty(edits, edit, async (earlier, last) => {
      const [phone, laptop] = [createReplica(), createReplica()];
      await laptop.data.merge(await phone.apply(earlier));
      await phone.data.merge(await laptop.apply([last]));
      expect(phone.data.get(numbers, last.id)).toBe(last.value);
    }),
  ));
