/**
 * Tests the administration commands of the built server on a data folder. For the same commands on
 * NATS, see tests/nats/moving.slow.test.ts.
 */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { currentFormat, writeFormat } from "../../../src/server/store/format.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createTemporaryDatabase } from "../../../src/server/testing/temporary-database.ts";
import { entriesIn } from "../../support/stored-entries.ts";
import { admin, adminError, runAdmin } from "../support/admin.ts";
import { allowSenders, mailTo, send, takeMail } from "../support/api.ts";
import { foldersForFile, residentsOf, startupErrorOf } from "../support/fixtures.ts";
import { startRelay } from "../support/relay.ts";

const newFolder = foldersForFile();

async function startIn(folder: string, ...options: string[]) {
  const relay = await startRelay(["--data-dir", folder, ...options]);
  onTestFinished(relay.stop);
  return relay;
}

test("--help lists the commands, and a usage error prints one clear line", async () => {
  const missing = join(newFolder(), "missing");
  expect(await admin("--help")).toMatch(/^ {2}import FILE \[--replace\] +restore an export/m);
  expect(await adminError("stats")).toMatch(
    /^nara-tab: unknown command "stats" \(see `.* --help`\)\n$/,
  );
  expect(await adminError("export")).toMatch(/^nara-tab: usage: `.* export FILE`\n$/);
  expect(await adminError("status", "--replace")).toContain('unknown option "--replace"');
  expect(await adminError("--data-dir", missing, "status")).toContain(`no data in ${missing}`);
  expect(existsSync(missing)).toBe(false);
});

test("a running server is backed up through a pipe and restored, also with a long path", async () => {
  const [source, target] = [join(newFolder(), "long".repeat(30)), newFolder()];
  const original = await startIn(source, "--residents", "1");
  await allowSenders((await original.join("bob")).server, "alice");
  await send((await original.join("alice")).server, mailTo("bob"));
  expect(statSync(join(source, "store.lock")).mode & 0o777).toBe(0o600);
  const status = await admin("status", "--verbose", "--data-dir", source);
  expect(status).toMatch(/^servers +1 running/m);
  expect(status).toMatch(/^active +2 now, 2 in the last 24 hours/m);
  expect(status).toMatch(/^mail +1 /m);
  const { bytes } = await runAdmin(["export", "-", "--data-dir", source]);
  const restore = (...switches: string[]) =>
    runAdmin(["import", "-", "--data-dir", target, ...switches], bytes);

  const startedTooEarly = await startIn(target, "--residents", "1");
  expect((await restore("--replace")).stderr).toMatch(/Stop it first/);
  await startedTooEarly.stop();
  const souls = await entriesIn(target, tables.souls);
  expect((await restore()).stderr).toMatch(/not empty.* import .* --replace`/);
  expect(await entriesIn(target, tables.souls)).toEqual(souls);
  expect((await restore("--replace")).code).toBe(0);
  expect(await admin("status", "--data-dir", target)).toMatch(/^servers +none running$/m);

  const restored = await startIn(target, "--residents", "1");
  expect(residentsOf(restored.server)).toEqual(residentsOf(original.server));
  expect(await takeMail((await restored.join("bob")).server)).toHaveLength(1);
});

test("the server and the commands reject data of a newer format", async () => {
  const { folder, open } = createTemporaryDatabase();
  const store = await open();
  await writeFormat(store, currentFormat + 1);
  await store.close();
  expect(await startupErrorOf(`--data-dir ${folder}`)).toContain("written by a newer version");
  expect(await adminError("status", "--data-dir", folder)).toContain("written by a newer version");
});
