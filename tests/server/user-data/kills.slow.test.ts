import { expect, test } from "vitest";
import { pathsIn } from "../../../src/server/store/data-folder.ts";
import { openDatabase } from "../../../src/server/store/sqlite-file.ts";
import { foldersForFile } from "../support/fixtures.ts";
import { killRepeatedly } from "../support/kill-scenario.ts";

const newFolder = foldersForFile();

test.concurrent.for([1, 2, 3, 4, 5])(
  "40 kills lose nothing that was confirmed, and bring nothing back (seed %i)",
  { timeout: 3_600_000 },
  async (seed, { onTestFinished }) => {
    const folder = newFolder();
    await killRepeatedly({ kills: 40, seed, storage: ["--data-dir", folder] });
    const database = openDatabase(pathsIn(folder).database);
    onTestFinished(() => database.close());
    expect(database.prepare("PRAGMA integrity_check").all()).toEqual([{ integrity_check: "ok" }]);
  },
);
