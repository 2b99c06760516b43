import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { watchCapacity } from "./capacity.ts";
import { createMemoryStore } from "./memory-store.ts";

function start() {
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  const table = store.table({ name: "mail", ttlMs: 86_400_000, maxEntries: 10 });
  const log: string[] = [];
  watchCapacity({ clock, log: ({ text }) => log.push(text) }, store);
  const newWarnings = async () => {
    await clock.pass({ minutes: 5 });
    return log.splice(0);
  };
  return { table, newWarnings };
}

test("a table that fills up is logged once at each threshold, and again after it was emptied", async () => {
  const { table, newWarnings } = start();
  const warningsAt = async (entries: number) => {
    for (const key of await table.list("")) await table.delete(key);
    for (let key = 0; key < entries; key++) await table.put(String(key), new Uint8Array());
    return newWarnings();
  };
  expect(await warningsAt(7)).toEqual([]);
  expect(await warningsAt(8)).toEqual([expect.stringContaining("mail is 80 % full (entries: 8)")]);
  expect(await warningsAt(10)).toEqual([expect.stringContaining("rejects new entries")]);
  expect(await warningsAt(9)).toEqual([]);
  expect(await warningsAt(0)).toEqual([]);
  expect(await warningsAt(9)).toEqual([expect.stringContaining("90 % full")]);
});

test("a table in memory is also measured in bytes", async () => {
  const { table, newWarnings } = start();
  await table.put("large", new Uint8Array(Math.ceil(0.8 * limits.hosting.memoryTableBytes)));
  expect(await newWarnings()).toEqual([expect.stringContaining("80 % full (entries: 1)")]);
});
