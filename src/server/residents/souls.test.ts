import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../adapters/clock.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import type { LogLine, Random } from "../../nara/base/ports.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import type { Options } from "../options/options.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { StoreError } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { expectMode, requirePosix } from "../testing/platform.ts";
import { chooseResidents, mintResidents } from "./souls.ts";

/** Creates a deterministic `Random` that returns different bytes on each call. */
function countingRandom(): Random {
  let count = 0;
  return {
    bytes: (length) => {
      count += 1;
      return Uint8Array.from({ length }, (_, index) => (count * 31 + index * 7) % 256);
    },
    fraction: () => 0.5,
  };
}

test("the requested number of residents is minted, each with a different base name", () => {
  const residents = mintResidents(5, countingRandom());
  const families = residents.map(({ name }) => name.replace(/-\d+$/, ""));
  expect(new Set(families).size).toBe(5);
  expect(residents.every(({ bondValid }) => bondValid)).toBe(true);
  expect(mintResidents(0, countingRandom())).toEqual([]);
  expect(new Set(mintResidents(100, countingRandom()).map(({ name }) => name)).size).toBe(100);
});

test("the personalities of any two residents are very different", () => {
  const traits = mintResidents(5, countingRandom()).map(({ personality }) => personality);
  const distances = traits.flatMap((a, index) =>
    traits
      .slice(index + 1)
      .map((b) =>
        Math.hypot(
          a.agreeableness - b.agreeableness,
          a.sociability - b.sociability,
          a.chill - b.chill,
        ),
      ),
  );
  // Five random points in this cube are 65 apart on average, and the closest two are nearly always
  // less than 35 apart.
  expect(Math.min(...distances)).toBeGreaterThan(50);
});

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "nara-souls-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const newStore = () => createMemoryStore(createVirtualClock());

async function choose(options: Pick<Options, "souls" | "residents">, store = newStore()) {
  const warnings: string[] = [];
  const log = ({ text }: LogLine) => void warnings.push(text);
  const deps = { store, random: createSystemRandom(), clock: createSystemClock(), log };
  const chosen = await chooseResidents(deps, { ...options, nats: [] });
  if (!chosen.ok) throw new Error(chosen.error);
  const { settle, save, release = () => {} } = chosen.value;
  onTestFinished(release);
  const identities = await settle();
  await save?.();
  return { names: identities.map(({ name }) => name), warnings, release };
}

const fromFile = (souls: string) => ({ souls, residents: undefined });
const fromStore = (residents: number) => ({ souls: undefined, residents });

test("a second server that uses the same souls file gets new souls", async () => {
  const named = { souls: join(newFolder(), "souls"), residents: undefined };
  const first = await choose(named);
  const second = await choose(named);
  expect(second.names).not.toEqual(first.names);
  expect(second.warnings).toEqual([
    `another server uses ${named.souls}, so the residents of this one have new souls`,
  ]);
});

test("a symlink to a souls file shares its lock", async (context) => {
  requirePosix(context, "unprivileged symlinks");
  const folder = newFolder();
  const [file, link] = [join(folder, "souls"), join(folder, "link")];
  const first = await choose(fromFile(file));
  symlinkSync(file, link);
  expect((await choose({ souls: link, residents: undefined })).names).not.toEqual(first.names);
});

test("a file in a folder with a long path is locked too", async () => {
  const named = { souls: join(newFolder(), "x".repeat(120), "souls"), residents: undefined };
  const first = await choose(named);
  expect((await choose(named)).warnings).toEqual([expect.stringContaining("another server")]);
  first.release();
  expect((await choose(named)).names).toEqual(first.names);
});

test("the operator is warned if other users can read the souls", async (context) => {
  requirePosix(context, "file modes");
  const file = join(newFolder(), "souls");
  (await choose(fromFile(file))).release();
  chmodSync(file, 0o644);
  expect((await choose(fromFile(file))).warnings).toEqual([
    `other users can read the souls in ${file}. Protect them with: chmod 600 ${file}`,
  ]);
});

test("the store has the same residents after a restart, and new souls are added to it", async () => {
  const store = newStore();
  const two = await choose(fromStore(2), store);
  const five = await choose(fromStore(5), store);
  expect([five.names.slice(0, 2), five.warnings]).toEqual([two.names, []]);
  expect((await choose(fromStore(3), store)).names).toEqual(five.names.slice(0, 3));
  expect((await choose(fromStore(5), store)).names).toEqual(five.names);
});

test("a new souls file gets the stored souls, is private to its owner, and can be imported into another store", async () => {
  const [source, target, file] = [newStore(), newStore(), join(newFolder(), "state", "souls")];
  const { names } = await choose(fromStore(2), source);
  (await choose(fromFile(file), source)).release();
  expectMode(file, 0o600);
  expectMode(dirname(file), 0o700);
  expect((await choose(fromFile(file), target)).names).toEqual(names);
  expect((await choose(fromStore(2), target)).names).toEqual(names);
});

test("a souls file with other residents does not overwrite the stored souls", async () => {
  const [store, file] = [newStore(), join(newFolder(), "souls")];
  const stored = await choose(fromStore(2), store);
  const other = await choose(fromFile(file));
  other.release();
  expect((await choose(fromFile(file), store)).names).toEqual(other.names);
  expect((await choose(fromStore(2), store)).names).toEqual(stored.names);
});

test("damaged souls are an error, and are not replaced", async () => {
  const [store, damaged] = [newStore(), Uint8Array.of(63)];
  await store.table(tables.souls).put("1", damaged);
  await expect(choose(fromStore(2), store)).rejects.toThrow(StoreError);
  expect(await store.table(tables.souls).get("1")).toEqual(damaged);
});

test("the stale lock of a crashed server is ignored", async (context) => {
  requirePosix(context, "Unix sockets");
  const file = join(newFolder(), "souls");
  const first = await choose(fromFile(file));
  first.release();
  const lockThenCrash = `
    require("node:net").createServer().listen(process.argv[1], () => process.kill(process.pid, "SIGKILL"))`;
  spawnSync(process.execPath, ["-e", lockThenCrash, `${file}.lock`]);
  expect(existsSync(`${file}.lock`)).toBe(true);
  const second = await choose(fromFile(file));
  expect(second.names).toEqual(first.names);
  expect(second.warnings).toEqual([]);
});

test("a warning is logged if the file name is too long for a lock", async (context) => {
  requirePosix(context, "Unix sockets");
  const file = join(newFolder(), "s".repeat(100));
  await choose(fromFile(file));
  expect((await choose(fromFile(file))).warnings).toEqual([
    `${file} cannot be locked. Make sure that no other server uses it`,
  ]);
});

test("a missing souls file is created", async () => {
  const file = join(newFolder(), "souls.txt");
  const first = await choose({ souls: file, residents: undefined });
  expect(first.names).toHaveLength(7);
  expect(first.warnings).toEqual([
    `${file} did not exist. It was created with the souls of the residents`,
  ]);
  first.release();
  const second = await choose({ souls: file, residents: undefined });
  expect(second.names).toEqual(first.names);
  expect(second.warnings).toEqual([]);
});
