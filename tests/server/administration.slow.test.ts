/**
 * Tests the administration commands of the built server on a data folder. For the same commands on
 * NATS, see tests/nats/moving.slow.test.ts.
 */
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { openDataFolder, openStore } from "../../src/server/store/folder-store.ts";
import { currentFormat, readFormat, writeFormat } from "../../src/server/store/format.ts";
import { admin, adminError, runAdmin } from "./support/admin.ts";
import { allowSenders, mailTo, send, takeMail } from "./support/api.ts";
import { filesIn, foldersForFile, residentsOf, startupErrorOf } from "./support/fixtures.ts";
import { startRelay } from "./support/relay.ts";

const newFolder = foldersForFile();

async function startIn(folder: string, ...options: string[]) {
  const relay = await startRelay(["--data-dir", folder, ...options]);
  onTestFinished(relay.stop);
  return relay;
}

/**
 * Opens the store and holds the data folder's lock, as a command does, until the store is closed.
 */
async function lockStore(folder: string) {
  const access = await openDataFolder({ clock: createSystemClock(), log: () => {} }, folder);
  if (!access.ok || access.value.type !== "direct") throw new Error("the folder is in use");
  return access.value.store;
}

test("--help lists the commands, and a usage error prints one clear line", async () => {
  const missing = join(newFolder(), "missing");
  expect(await admin("--help")).toMatch(/^ {2}import FILE \[--replace\] +restore an export/m);
  expect(await adminError("stats")).toBe('nara-tab: unknown command "stats" (see --help)\n');
  expect(await adminError("export")).toBe("nara-tab: usage: nara-tab export FILE [options]\n");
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
  const status = await admin("status", "--data-dir", source);
  expect(status).toMatch(/^servers +1 running.*users: 2$/m);
  expect(status).toMatch(/^mail +1 /m);
  const { bytes } = await runAdmin(["export", "-", "--data-dir", source]);
  const restore = (...switches: string[]) =>
    runAdmin(["import", "-", "--data-dir", target, ...switches], bytes);

  const startedTooEarly = await startIn(target, "--residents", "1");
  expect((await restore("--replace")).stderr).toMatch(/Stop it first.*Nothing was changed/);
  await startedTooEarly.stop();
  const souls = filesIn(join(target, "store", "souls"));
  expect((await restore()).stderr).toMatch(/not empty.*add --replace/);
  expect(filesIn(join(target, "store", "souls"))).toEqual(souls);
  expect((await restore("--replace")).code).toBe(0);
  expect(await admin("status", "--data-dir", target)).toMatch(/^servers +none running$/m);

  const restored = await startIn(target, "--residents", "1");
  expect(residentsOf(restored.server)).toEqual(residentsOf(original.server));
  expect(await takeMail((await restored.join("bob")).server)).toHaveLength(1);
});

test("a server waits for a command that has locked its folder, instead of starting without its data", async () => {
  const folder = newFolder();
  const command = await lockStore(folder);
  await writeFormat(command, currentFormat);
  const lines: string[] = [];
  const log = ({ text }: { text: string }): void => {
    lines.push(text);
    void command.close();
  };
  const opened = await openStore({ clock: createSystemClock(), log }, folder, false, () => {});
  if (opened.ok) onTestFinished(opened.value.close);
  expect(lines).toEqual([expect.stringContaining("waiting for an administration command")]);
  expect(opened.ok && (await readFormat(opened.value))).toEqual({ ok: true, value: currentFormat });
});

test("the server and the commands reject data of a newer format", async () => {
  const folder = newFolder();
  const store = await lockStore(folder);
  await writeFormat(store, currentFormat + 1);
  await store.close();
  expect(await startupErrorOf(`--data-dir ${folder}`)).toContain("written by a newer version");
  expect(await adminError("status", "--data-dir", folder)).toContain("written by a newer version");
});
