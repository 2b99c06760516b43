/**
 * Checks that merging user data is commutative, associative and idempotent
 * (docs/explanation/user-data.md).
 */
import fc from "fast-check";
import * as v from "valibot";
import { expect, test } from "vitest";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import {
  collection,
  createRecord,
  type DataRecord,
  recordSchema,
} from "../../src/app/user-data/records.ts";
import { createUserData, devicePrefixOf } from "../../src/app/user-data/user-data.ts";
import { parseJsonAs } from "../../src/nara/base/schemas.ts";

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

/** Each way to be unreadable, and whether it leaves the version legible. */
const damages: [(record: DataRecord, mark: number) => unknown, boolean][] = [
  [(_, mark) => `{"cut ${mark}`, false],
  [(_, mark) => ({ mark }), false],
  [(_, mark) => BigInt(mark), false],
  [(_, mark) => JSON.stringify({ mark }), false],
  [(record, mark) => `${JSON.stringify(record)} ${mark}`, true],
  [(record, mark) => ({ ...record, mark }), true],
  [(record, mark) => JSON.stringify({ ...record, value: `damaged ${mark}` }), true],
  [({ key }, mark) => JSON.stringify(createRecord(key, `text ${mark}`, 1)), true],
];

test("an unreadable record is kept until it is deleted, and reported until a merge makes up for it", () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(edit, fc.constantFrom(...damages), edits, edits)),
      async (rounds) => {
        const device = createMemoryDevice();
        let planted: { key: string; stored: unknown; version?: string; isMissing: boolean }[] = [];
        for (const [mark, [{ id }, [damage, isLegible], own, others]] of rounds.entries()) {
          const key = `numbers/${id}`;
          const entryKey = `${devicePrefixOf("key")}record ${key}`;
          const current = new Map(await device.list(entryKey)).get(entryKey);
          if (!planted.some(({ stored }) => stored === current)) {
            const record = createRecord(key, 0, 1);
            const stored = damage(record, mark);
            const { version = record.version } = parseJsonAs(recordSchema, String(stored)) ?? {};
            planted.push({ key, stored, isMissing: true, ...(isLegible && { version }) });
            await device.write([[entryKey, stored as string]]);
          }
          const { data, apply } = createReplica(device);
          data.watch(numbers, () => {});
          await data.load();
          const stopWatching = data.onChange((merged) => {
            for (const { key, version, value } of merged) {
              const isCovered = (bad: (typeof planted)[0]) =>
                bad.key === key && version >= (bad.version ?? "");
              for (const bad of planted.filter(isCovered))
                bad.isMissing &&= bad.version === undefined;
              if (value === null) planted = planted.filter((bad) => !isCovered(bad));
            }
          });
          await data.merge(await createReplica().apply(others));
          stopWatching();
          await apply(own);
          planted = planted.filter(
            ({ key }) =>
              !own.some(({ id, value }) => key === `numbers/${id}` && value === undefined),
          );
          const isReadable = (json: unknown) => {
            const record = parseJsonAs(recordSchema, String(json));
            return record !== undefined && typeof record.value !== "string";
          };
          const kept = [...new Map(await device.list("")).values()].filter(
            (json) => !isReadable(json),
          );
          expect(new Set(kept)).toEqual(new Set(planted.map(({ stored }) => stored)));
          expect(data.unreadable.names()).toHaveLength(
            planted.filter(({ isMissing }) => isMissing).length,
          );
        }
      },
    ),
    { seed: 1 },
  ));
