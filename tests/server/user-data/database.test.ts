/** Tests the server while other programs use its database, and with a read-only root. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { openDataFolder, pathsIn } from "../../../src/server/store/data-folder.ts";
import { openDatabase } from "../../../src/server/store/sqlite-file.ts";
import { defaultMaxUsers, tables } from "../../../src/server/store/tables.ts";
import { erasedReason } from "../../../src/tunnel/handshake.ts";
import { admin, adminError, runAdmin } from "../support/admin.ts";
import { allowSenders, takeMail } from "../support/api.ts";
import { filesIn, foldersForFile } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { startRelay } from "../support/relay.ts";

const newFolder = foldersForFile();

async function start(folder: string) {
  const relay = await startRelay(["--data-dir", folder], inProcess);
  onTestFinished(relay.stop);
  return relay;
}

/** Begins a transaction as another program would, and returns the function that ends it. */
function holdTransaction(folder: string, sql: string): () => void {
  const database = openDatabase(pathsIn(folder).database);
  onTestFinished(() => database.close());
  database.exec(sql);
  return () => database.exec("COMMIT");
}

test("a reader does not delay an erasure, and a sweep says what it could not finish", async () => {
  const folder = newFolder();
  const relay = await start(folder);
  const { server } = await relay.join("alice");
  await unwrap(allowSenders(server, "bob"));
  const release = holdTransaction(folder, "BEGIN; SELECT * FROM counts");
  await server.request("nara.erase", {});
  expect((await relay.handshake("alice")).outcome).toBe(`1008 ${erasedReason}`);
  expect(await adminError("sweep", "--data-dir", folder)).toContain("such as a backup tool");
  release();
  await admin("sweep", "--data-dir", folder);
  expect(Object.values(filesIn(folder)).join().includes("alice")).toBe(false);
});

test("the server finishes the scrub that a reader has denied to a command", async () => {
  const folder = newFolder();
  const relay = await start(folder);
  await unwrap(allowSenders((await relay.join("alice")).server, "bob"));
  const release = holdTransaction(folder, "BEGIN; SELECT * FROM counts");
  await admin("erase", "alice", "--yes", "--data-dir", folder);
  const logBytes = () => statSync(pathsIn(folder).log).size;
  const before = logBytes();
  release();
  await expect.poll(logBytes).toBeLessThan(before);
});

test("while writes wait, a returning user connects, reconnects and checks their mail", async () => {
  const folder = newFolder();
  const settings = { villagePreference: { village: 0, near: "" } };
  const earlier = await start(folder);
  await unwrap(allowSenders((await earlier.join("alice", settings)).server, "bob"));
  await earlier.stop();

  const relay = await start(folder);
  const release = holdTransaction(folder, "BEGIN IMMEDIATE");
  for (let visits = 0; visits < 2; visits++) {
    const { server } = await relay.join("alice", settings);
    await unwrap(allowSenders(server, "bob"));
    expect(await takeMail(server)).toEqual([]);
  }
  release();
  expect(relay.server.stderr()).not.toContain("locked for too long");
});

test.for([
  ["sweep", "data"],
  ["import - --replace", "data"],
  ["status", "a path that is too long for a socket".repeat(3)],
] as const)("nara-tab %s writes nothing to the temporary folder", async ([command, name]) => {
  const [folder, temporary] = [join(newFolder(), `operator's ${name}`), newFolder()];
  const deps = { folder, clock: createSystemClock(), log() {}, maxUsers: defaultMaxUsers };
  const store = await unwrap(openDataFolder(deps));
  // A rebuild needs a temporary file only if the database exceeds SQLite's cache.
  await store.table(tables.segments).put("large", new Uint8Array(4_000_000));
  await store.close();
  const backup = await runAdmin(["export", "-", "--data-dir", folder]);

  const { mtimeMs } = statSync(temporary);
  const args = [...command.split(" "), "--data-dir", folder];
  const { code, stderr } = await runAdmin(args, backup.bytes, { TMPDIR: temporary });
  expect([code, statSync(temporary).mtimeMs], stderr).toEqual([0, mtimeMs]);
});
