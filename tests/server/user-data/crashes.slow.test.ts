/** Kills the built server while it writes, and checks that it keeps what it has acknowledged. */
import { randomBytes, randomInt } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { pathsIn } from "../../../src/server/store/data-folder.ts";
import { openDatabase } from "../../../src/server/store/sqlite-file.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { entriesIn } from "../../support/stored-entries.ts";
import { append } from "../support/api.ts";
import { foldersForFile } from "../support/fixtures.ts";
import { keyOf, startRelay } from "../support/relay.ts";

const newFolder = foldersForFile();

test("ten SIGKILLs during writes lose no granted name and no acknowledged segment", async () => {
  const folder = newFolder();
  const granted: Record<string, string> = {};
  const acknowledged: string[] = [];

  for (let round = 0; round < 10; round++) {
    const relay = await startRelay(["--data-dir", folder]);
    onTestFinished(relay.stop);
    const names = ["ana", "ben", "cleo", "dan"].map((name) => `${name}-${round}`);
    const writers = await Promise.all(names.map((name) => relay.join(name)));
    for (const name of names) granted[name] = keyOf(name);

    // All writers continue until their connection breaks, so the kill always interrupts a write.
    const killAt = acknowledged.length + randomInt(1, 60);
    let killed: Promise<unknown> | undefined;
    await Promise.all(
      writers.map(async ({ server }) => {
        for (;;) {
          const data = randomBytes(randomInt(100, 10_000)).toString("base64");
          if (!(await append(server, data)).ok) return;
          if (acknowledged.push(data) === killAt) killed = relay.server.stop("SIGKILL");
        }
      }),
    );
    expect(killed).toBeDefined();
    await killed;
  }

  expect(await entriesIn(folder, tables.names)).toEqual(granted);
  const stored = new Set(Object.values(await entriesIn(folder, tables.segments)));
  expect(acknowledged.filter((data) => !stored.has(data)).length).toBe(0);
  const database = openDatabase(pathsIn(folder).database);
  onTestFinished(() => database.close());
  expect(database.prepare("PRAGMA integrity_check").all()).toEqual([{ integrity_check: "ok" }]);
});
