import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { pathsIn } from "../store/data-folder.ts";
import { currentFormat, writeFormat } from "../store/format.ts";
import { type TableSpec, tables } from "../store/tables.ts";
import { runInFolder } from "../testing/run-in-folder.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";

/** Creates a stopped server's folder. Each table gets one entry for each age, in days. */
async function folderWith(...contents: (readonly [TableSpec, readonly number[]])[]) {
  const { folder, open } = createTemporaryDatabase();
  const store = await open();
  await writeFormat(store, currentFormat);
  for (const [spec, ages] of contents)
    for (const [index, age] of ages.entries())
      await store.table(spec).put(`nara-${index}`, Uint8Array.of(), Date.now() - age * dayMs);
  await store.close();
  return folder;
}

const statusOf = (folder: string, ...args: string[]) =>
  unwrap(runInFolder(folder, "status", ...args));

test("the summary counts users, activity and reports, without expired entries", async () => {
  const folder = await folderWith(
    [tables.registrations, [0, 20, 300, 500]],
    [tables.activeUsers, [0, 0.5, 2]],
    [tables.reports, [1, 31]],
  );
  expect((await statusOf(folder)).split("\n").slice(1)).toEqual([
    "servers  none running",
    "users    3 with a mailbox or synced data, of at most 150000",
    "active   2 in the last 24 hours",
    "villages 0 closed, with 0 members",
    "reports  1 open, see `nara-tab reports`",
    "blocks   0 names, 0 keys, 0 networks",
    expect.stringMatching(/^disk +[\d.]+ kB used, [\d.]+ [kMGT]B free$/),
  ]);
});

test("residents, which have a village like everybody, do not count as active", async () => {
  const folder = await folderWith([tables.naras, Array(7).fill(0)]);
  expect(await statusOf(folder)).toMatch(/^active +0 in the last 24 hours$/m);
});

test("only --verbose lists the tables, but a nearly full one is always named", async () => {
  const folder = await folderWith([tables.pushKeys, Array(8).fill(0)]);
  const [summary, verbose] = [await statusOf(folder), await statusOf(folder, "--verbose")];
  expect(summary).toMatch(/\nwarning +the table push-keys is 80% full$/);
  for (const { name } of Object.values(tables))
    expect(verbose).toMatch(new RegExp(`^${name} +\\d+ +\\d+ +\\d+%$`, "m"));
});

test("blocks in the store and in the file count once, and an unreadable file is not empty", async () => {
  const [folder, broken] = [await folderWith(), await folderWith()];
  for (const target of ["noisy-bear-189", "203.0.113.7/32"])
    await unwrap(runInFolder(folder, "block", target));
  writeFileSync(join(folder, "blocklist"), "noisy-bear-189\n203.0.113.7\n198.51.100.0/24\n");
  expect(await statusOf(folder)).toMatch(/^blocks +1 name, 0 keys, 2 networks$/m);
  mkdirSync(join(broken, "blocklist"));
  expect(await statusOf(broken)).toMatch(/^blocks .*, without .*blocklist/m);
});

test("disk use includes the copies that a repair has kept, but not other files", async () => {
  const folder = await folderWith();
  mkdirSync(pathsIn(folder).damaged);
  writeFileSync(join(pathsIn(folder).damaged, "old.db"), new Uint8Array(2_000_000));
  writeFileSync(join(folder, "notes"), new Uint8Array(2_000_000));
  expect(await statusOf(folder)).toMatch(/^disk +2\.\d MB used/m);
});
