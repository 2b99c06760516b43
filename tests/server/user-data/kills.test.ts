import { test } from "vitest";
import { foldersForFile } from "../support/fixtures.ts";
import { killRepeatedly } from "../support/kill-scenario.ts";

const newFolder = foldersForFile();

test("three kills lose nothing that was confirmed, and bring nothing back", async () => {
  await killRepeatedly({ kills: 3, seed: 1, storage: ["--data-dir", newFolder()] });
});
