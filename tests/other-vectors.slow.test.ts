/** Tests `VECTORS=<folder> npm run test:vectors` with a folder that lacks most of our cases. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { foldersForFile } from "./server/support/fixtures.ts";
import { ownVectorsFolder, readVectors } from "./vectors/folder.ts";

const newFolder = foldersForFile();

test("missing files, and filters that match no case, do not fail the run", () => {
  const folder = newFolder();
  const checkpoints = readVectors(ownVectorsFolder, "checkpoints.json");
  // The test of the Go model selects the proposals that got a vote.
  const proposals = (checkpoints.proposals as object[]).filter((vector) => !("approved" in vector));
  writeFileSync(join(folder, "checkpoints.json"), JSON.stringify({ ...checkpoints, proposals }));

  const { status, stdout, stderr } = spawnSync("npm run test:vectors -- --reporter verbose", {
    env: { ...process.env, VECTORS: folder },
    shell: true,
    encoding: "utf8",
  });
  expect(status, stderr).toBe(0);
  expect(stdout).toMatch(/proposals.*the vectors have no matching cases/);
});
