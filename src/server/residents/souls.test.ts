import { spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createSystemRandom } from "../../adapters/random.ts";
import type { LogLine, Random } from "../../nara/base/ports.ts";
import {
  type ChosenResidents,
  chooseResidents,
  mintResidents,
  type ResidentSoulsParts,
} from "./souls.ts";

/** Returns different bytes at each call, but the same in each run of the test. */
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

test("the wanted number of residents is minted, each with a different base name", () => {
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
  // The ten distances between five random points of the cube are 65 on average, and one is nearly
  // always below 35.
  expect(Math.min(...distances)).toBeGreaterThan(50);
});

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "nara-souls-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

interface StartedResidents extends ChosenResidents {
  readonly names: readonly string[];
  readonly warnings: readonly string[];
}

async function choose(
  options: ResidentSoulsParts["options"],
  defaultFile?: string,
): Promise<StartedResidents> {
  const lines: LogLine[] = [];
  const random = createSystemRandom();
  const log = (line: LogLine) => void lines.push(line);
  const chosen = await chooseResidents({ options, defaultFile, random, log });
  if (!chosen.ok) throw new Error(chosen.refusal);
  onTestFinished(chosen.value.release);
  await chosen.value.storeNewSouls();
  const names = chosen.value.identities.map(({ name }) => name);
  const warnings = lines.filter(({ level }) => level !== "info").map(({ text }) => text);
  return { ...chosen.value, names, warnings };
}

const byDefault = { souls: undefined, residents: 7 };

test("a second server gets new souls also if the operator has named the file", async () => {
  const named = { souls: join(newFolder(), "souls"), residents: undefined };
  const first = await choose(named);
  const second = await choose(named);
  expect(second.names).not.toEqual(first.names);
  expect(second.warnings).toEqual([
    `another server uses ${named.souls}, so the residents of this one have new souls`,
  ]);
});

test("a link to a file with souls has the same lock", async () => {
  const folder = newFolder();
  const [file, link] = [join(folder, "souls"), join(folder, "link")];
  const first = await choose(byDefault, file);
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

test("the operator is warned if other users can read the souls", async () => {
  const file = join(newFolder(), "souls");
  (await choose(byDefault, file)).release();
  chmodSync(file, 0o644);
  expect((await choose(byDefault, file)).warnings).toEqual([
    `other users can read the souls in ${file}. Protect them with: chmod 600 ${file}`,
  ]);
});

test("after a restart the server has the same residents, and only its owner can read their souls", async () => {
  const file = join(newFolder(), "state", "souls");
  const first = await choose(byDefault, file);
  expect(first.warnings).toEqual([]);
  expect(new Set(first.names).size).toBe(7);
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(statSync(dirname(file)).mode & 0o777).toBe(0o700);
  first.release();
  const again = await choose(byDefault, file);
  expect(again.names).toEqual(first.names);
  expect(again.identities.map(({ id }) => id)).toEqual(first.identities.map(({ id }) => id));
});

test("more residents get new souls, which are added to the file", async () => {
  const file = join(newFolder(), "souls");
  const two = await choose({ souls: undefined, residents: 2 }, file);
  two.release();
  const five = await choose({ souls: undefined, residents: 5 }, file);
  expect(five.names.slice(0, 2)).toEqual(two.names);
  five.release();
  const three = await choose({ souls: undefined, residents: 3 }, file);
  expect(three.names).toEqual(five.names.slice(0, 3));
  three.release();
  expect((await choose({ souls: file, residents: undefined })).names).toEqual(five.names);
});

test("while another server uses the default file, the residents have new souls", async () => {
  const file = join(newFolder(), "souls");
  const first = await choose(byDefault, file);
  const second = await choose(byDefault, file);
  expect(second.names).not.toEqual(first.names);
  expect(second.warnings).toEqual([
    `another server uses ${file}, so the residents of this one have new souls`,
  ]);
});

test("the lock of a server that crashed is ignored", async () => {
  const file = join(newFolder(), "souls");
  const first = await choose(byDefault, file);
  first.release();
  const lockThenCrash = `
    require("node:net").createServer().listen(process.argv[1], () => process.kill(process.pid, "SIGKILL"))`;
  spawnSync(process.execPath, ["-e", lockThenCrash, `${file}.lock`]);
  expect(existsSync(`${file}.lock`)).toBe(true);
  const second = await choose(byDefault, file);
  expect(second.names).toEqual(first.names);
  expect(second.warnings).toEqual([]);
});

test("a line says so if the name of the file is too long for a lock", async () => {
  const file = join(newFolder(), "s".repeat(100));
  await choose(byDefault, file);
  expect((await choose(byDefault, file)).warnings).toEqual([
    `${file} cannot be locked. Make sure that no other server uses it`,
  ]);
});

test("if the default file cannot be used, one line says so, and the residents have new souls", async () => {
  const folder = newFolder();
  writeFileSync(join(folder, "a-file"), "");
  const inFile = join(folder, "a-file", "souls");
  const unwritable = await choose(byDefault, inFile);
  expect(unwritable.names).toHaveLength(7);
  expect(unwritable.warnings).toEqual([
    `souls file ${inFile} cannot be read (not a directory), so the residents have new souls`,
  ]);

  const broken = join(folder, "souls");
  writeFileSync(broken, "alice not-a-soul");
  const { names, warnings } = await choose(byDefault, broken);
  expect(names).toHaveLength(7);
  expect(warnings).toEqual([
    `souls file ${broken}, line 1: not a soul (not base58), so the residents have new souls`,
  ]);
  expect(readFileSync(broken, "utf8")).toBe("alice not-a-soul");
});

test("a souls file that the operator names is created if it does not exist", async () => {
  const file = join(newFolder(), "souls.txt");
  const first = await choose({ souls: file, residents: undefined });
  expect(first.names).toHaveLength(7);
  expect(first.warnings).toEqual([`${file} did not exist. It was created with new souls`]);
  first.release();
  const second = await choose({ souls: file, residents: undefined });
  expect(second.names).toEqual(first.names);
  expect(second.warnings).toEqual([]);
});

test("souls are not stored if the operator does not want it, or if there are no residents", async () => {
  const file = join(newFolder(), "souls");
  expect((await choose({ souls: false, residents: 2 }, file)).names).toHaveLength(2);
  expect((await choose({ souls: undefined, residents: 0 }, file)).names).toEqual([]);
  expect(existsSync(file)).toBe(false);
});
