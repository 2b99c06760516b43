import fc from "fast-check";
import { expect, test } from "vitest";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createChunkedList } from "./chunked-list.ts";
import { createMemoryStore } from "./memory-store.ts";
import type { Table } from "./store.ts";
import { tables } from "./tables.ts";

const hourMs = 3_600_000;
const slots = [0, 1, 2, 3, 4, 5, 6, 7, 8];

/** Sets up a chunked list whose items are timestamps, optionally followed by padding. */
function openTable() {
  const clock = createVirtualClock();
  const inner = createMemoryStore(clock).table(tables.backup);
  const state = { puts: [] as number[], putsLeft: Infinity };
  const table: Table = {
    ...inner,
    async put(key, value) {
      if (state.putsLeft-- <= 0) return "failed";
      state.puts.push(value.length);
      return inner.put(key, value);
    },
  };
  const open = async () => {
    const list = createChunkedList({
      table,
      clock,
      prefix: "list",
      timeOf: Number.parseFloat,
      versionOf: String,
      encode: String,
      decode: String,
    });
    return { ...list, ...(await list.read()) };
  };
  const ago = (hours: number): string => String(msOf(clock.nowNs()) - hours * hourMs);
  return { clock, table, state, open, ago };
}

test("only changed chunks are written, also after a restart, and empty ones are deleted", async () => {
  const { state, open, ago } = openTable();
  const old = [ago(20_000), ago(100), ago(2)];
  await (await open()).write([ago(1), ...old]);
  state.puts = [];
  await (await open()).write([...old.toReversed(), ago(0)]);
  expect(state.puts).toHaveLength(1);
  expect((await open()).items).toEqual([...old, ago(0)]);
});

test("every stored value stays below 1 MiB, however many items share a period", async () => {
  const { state, open, ago } = openTable();
  const items = Array.from(
    { length: 12 },
    (_, index) => `${ago(0)} ${index}${"é".repeat(120_000)}`,
  );
  const list = await open();
  await list.write(items);
  expect(Math.max(...state.puts)).toBeLessThan(2 ** 20);
  expect((await open()).items).toHaveLength(12);
  await list.write(items.slice(0, 1));
  expect((await open()).items).toHaveLength(1);
});

test("a write that is interrupted after any chunk loses no item that shifts between chunks", () =>
  fc.assert(
    fc.asyncProperty(fc.subarray(slots), fc.subarray(slots), fc.nat(3), async (was, now, puts) => {
      const { state, open, ago } = openTable();
      const itemsOf = (used: readonly number[]) =>
        used.map((slot) => `${Number(ago(0)) + slot} ${"x".repeat(200_000)}`);
      const readSlots = async () =>
        (await open()).items.map((item) => Number.parseFloat(item) - Number(ago(0)));
      const list = await open();
      await list.write(itemsOf(was));
      state.putsLeft = puts;
      await list.write(itemsOf(now));
      const staying = was.filter((slot) => now.includes(slot));
      expect(await readSlots()).toEqual(expect.arrayContaining(staying));
      state.putsLeft = Infinity;
      await (await open()).write(itemsOf(now));
      expect(await readSlots()).toEqual(now);
    }),
    { seed: 1, numRuns: 40 },
  ));

test("a write that fails while periods are being merged loses nothing, and the next write completes it", async () => {
  const { clock, table, state, open, ago } = openTable();
  const items = [ago(50), ago(49), ago(25), ago(24), ago(0)];
  const list = await open();
  await list.write(items);
  await clock.sleep({ hours: 72 });
  state.putsLeft = 1;
  expect(await list.write(items)).toBe(false);
  expect(new Set((await open()).items)).toEqual(new Set(items));
  state.putsLeft = Infinity;
  expect(await list.write(items)).toBe(true);
  expect((await open()).items).toEqual(items);
  expect((await table.list("")).length).toBeLessThan(items.length);
});
