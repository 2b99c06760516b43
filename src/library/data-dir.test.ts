import {
  appendFileSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { createMemoryDevice } from "../app/testing/memory-device.ts";
import { mintIdentity } from "../nara/identity/identity.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { expectMode, requirePosix } from "../server/testing/platform.ts";
import { openDataDir } from "./data-dir.ts";
import { createNara } from "./node.ts";
import { createTestNetwork } from "./testing.ts";

function newFolder(): string {
  const parent = mkdtempSync(join(tmpdir(), "nara-data-dir-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  return join(parent, "bot");
}

/** Opens the folder, applies each write, closes it, and returns all stored entries. */
async function writeTo(folder: string, ...writes: [string, string | undefined][]) {
  const { device, close } = await openDataDir(folder);
  for (const entry of writes) await device.write([entry]);
  const entries = Object.fromEntries(await device.list(""));
  await close();
  return entries;
}

/** For naras that are never started. */
const unusedServer = "http://nara.test";

const failure = (code: string, text: string) => ({ code, message: expect.stringContaining(text) });

test("writes and deletions survive reopening, in files that only the owner can read", async () => {
  const folder = newFolder();
  await writeTo(folder, ["a", "1"], ["b", "two\nlines"], ["a", undefined]);
  expect(await writeTo(folder)).toEqual({ b: "two\nlines" });
  expectMode(folder, 0o700);
  for (const name of ["format", "identity.json", "user-data.jsonl"])
    expectMode(join(folder, name), 0o600);
});

test("a write that a crash has cut short is dropped, and does not corrupt later writes", async () => {
  const line = Buffer.from('[["a","é"],["b",null]]');
  for (const length of [1, 8, 11, line.length - 1]) {
    const folder = newFolder();
    await writeTo(folder, ["a", "1"]);
    appendFileSync(join(folder, "user-data.jsonl"), line.subarray(0, length));
    await writeTo(folder, ["c", "3"], ["d", "4"]);
    expect(await writeTo(folder)).toEqual({ a: "1", c: "3", d: "4" });
    const { unreadable, close } = await openDataDir(folder);
    await close();
    expect(unreadable).toEqual([]);
  }
});

test("overwriting a key does not grow the log without bound", async () => {
  const folder = newFolder();
  const value = "x".repeat(200_000);
  await writeTo(folder, ...Array.from({ length: 20 }, (): [string, string] => ["a", value]));
  expect(statSync(join(folder, "user-data.jsonl")).size).toBeLessThan(8 * value.length);
});

test.for(["identity.json", "format"])("a corrupt %s is reported and kept", async (name) => {
  const folder = newFolder();
  await writeTo(folder, ["a", "1"]);
  writeFileSync(join(folder, name), "garbage\n");
  await expect(openDataDir(folder)).rejects.toMatchObject(
    failure("storage-corrupt", `${name} is corrupt`),
  );
  expect(readFileSync(join(folder, name), "utf8")).toBe("garbage\n");
});

test("a folder of a newer version is left unchanged, and the error says why", async () => {
  const dataDir = newFolder();
  await writeTo(dataDir, ["a", "1"]);
  expect(readFileSync(join(dataDir, "format"), "utf8")).toBe("1\n");
  writeFileSync(join(dataDir, "format"), "2\n");
  writeFileSync(join(dataDir, "user-data.jsonl"), "another syntax");
  const files = () => readdirSync(dataDir).map((name) => [name, readFileSync(join(dataDir, name))]);
  const before = files();
  await expect(createNara({ server: unusedServer, dataDir })).rejects.toMatchObject(
    failure("storage-newer", "Upgrade nara-tab"),
  );
  expect(files()).toEqual(before);
});

const unreadableLine = fc.oneof(
  fc
    .constantFrom("garbage", '[["a",5]]', '{"a":"1"}', '[["a","cut', "\0\0\0")
    .map((text) => Buffer.from(text)),
  fc.constant(Buffer.from('[["a","Zoë"]]', "latin1")),
  fc.uint8Array({ min: 128, minLength: 1 }).map((bytes) => Buffer.from(bytes)),
);

test("an unreadable line is kept byte for byte through compactions, reported, and hides no other line", () =>
  fc.assert(
    fc.asyncProperty(
      unreadableLine,
      unreadableLine,
      fc.constantFrom("\n", "\r\n"),
      async (first, last, end) => {
        const dataDir = newFolder();
        const log = join(dataDir, "user-data.jsonl");
        await writeTo(dataDir, ["a", "1"]);
        for (const part of [first, '\n\n[["b","2"]]\r\n', last, end]) appendFileSync(log, part);
        expect(await writeTo(dataDir, ["c", "3"])).toEqual({ a: "1", b: "2", c: "3" });
        const kept = Buffer.concat([first, Buffer.from("\n"), last]);
        expect(readFileSync(log).subarray(0, kept.length)).toEqual(kept);
        const nara = await createNara({ server: unusedServer, dataDir });
        expect(nara.view().unreadableRecords).toEqual([`line 1 of ${log}`, `line 2 of ${log}`]);
        await nara.stop();
      },
    ),
    { seed: 1, numRuns: 15 },
  ));

test("a complete last line counts, even if an editor has removed its line break", async () => {
  const folder = newFolder();
  await writeTo(folder, ["a", "1"]);
  appendFileSync(join(folder, "user-data.jsonl"), '[["b","2"]]');
  expect(await writeTo(folder, ["c", "3"])).toEqual({ a: "1", b: "2", c: "3" });
});

test.for(['[["a",5]]', '[["a","Zoë"]]'])(
  "the complete but unreadable last line %s is kept without its line break",
  async (line) => {
    const folder = newFolder();
    await writeTo(folder, ["a", "1"]);
    appendFileSync(join(folder, "user-data.jsonl"), line, "latin1");
    expect(await writeTo(folder, ["c", "3"])).toEqual({ a: "1", c: "3" });
    expect(readFileSync(join(folder, "user-data.jsonl"), "latin1")).toContain(line);
  },
);

test("an empty identity file is corrupt, and is not replaced by a new nara", async () => {
  const folder = newFolder();
  await writeTo(folder);
  writeFileSync(join(folder, "identity.json"), "");
  await expect(openDataDir(folder)).rejects.toMatchObject(
    failure("storage-corrupt", "identity.json is corrupt"),
  );
});

test.for(["identity.json", "user-data.jsonl"])(
  "%s on a missing volume is not mistaken for a new file",
  async (name, context) => {
    requirePosix(context, "unprivileged symlinks");
    const folder = newFolder();
    await writeTo(folder, ["a", "1"]);
    rmSync(join(folder, name));
    symlinkSync(join(folder, "..", "unmounted"), join(folder, name));
    await expect(openDataDir(folder)).rejects.toMatchObject(
      failure("storage-unavailable", `${name} cannot be read`),
    );
  },
);

test("user data without its identity does not get a new nara", async () => {
  const folder = newFolder();
  await writeTo(folder, ["a", "1"]);
  rmSync(join(folder, "identity.json"));
  await expect(openDataDir(folder)).rejects.toMatchObject(
    failure("storage-corrupt", "identity.json is missing"),
  );
});

test("a nara whose device cannot be read does not start", async () => {
  const { soulText: soul } = mintIdentity(new Uint8Array(32));
  const device = { ...createMemoryDevice(), list: () => Promise.reject(new Error("EIO")) };
  await expect(createTestNetwork().join({ soul, device })).rejects.toMatchObject(
    failure("storage-unavailable", "Cannot read the data"),
  );
});

test("a folder is rejected while it is in use, and if it belongs to another nara", async () => {
  const folder = newFolder();
  const { identity, close } = await openDataDir(folder);
  await expect(openDataDir(folder)).rejects.toMatchObject(
    failure("storage-in-use", "in use by another nara"),
  );
  await close();
  const other = mintIdentity(new Uint8Array(32));
  await expect(openDataDir(folder, { given: other })).rejects.toMatchObject(
    failure("storage-mismatch", `belongs to ${identity.name}`),
  );
});

test("a folder of an earlier build loads", async () => {
  const folder = newFolder();
  cpSync(new URL("../../tests/fixtures/library", import.meta.url), folder, {
    recursive: true,
  });
  const { identity, device, unreadable, close } = await openDataDir(folder);
  onTestFinished(close);
  expect(unreadable).toEqual([]);
  // Copy the entries to memory, because virtual time does not wait for the disk.
  const copy = createMemoryDevice();
  await copy.write([...(await device.list(""))]);
  const ben = await createTestNetwork().join({ soul: identity.soulText, device: copy });

  expect(ben.view()).toMatchObject({
    unreadableRecords: [],
    preferences: { nickname: "Ben" },
    friends: {
      all: [
        {
          name: "ana-fern",
          game: { state: "their turn", mine: "scissors" },
          score: { won: 1, lost: 1 },
        },
      ],
    },
  });
  const history = await unwrap(ben.historyWith(ben.view().friends.all[0]!.key));
  const letters = history.filter(({ type }) => type === "letter");
  expect(letters.map(({ text }) => text)).toEqual(["Dear Ana", "Dear Ben"]);
  expect((await unwrap(ben.readNote())).note?.text).toBe("water the fern");
});

test("a log that was saved as UTF-16 is corrupt, instead of starting a nara without data", async () => {
  const folder = newFolder();
  await writeTo(folder, ["a", "1"], ["b", "2"]);
  const file = join(folder, "user-data.jsonl");
  const saved = Buffer.from(`\ufeff${readFileSync(file, "utf8")}`, "utf16le");
  writeFileSync(file, saved);
  await expect(openDataDir(folder)).rejects.toMatchObject({ code: "storage-corrupt" });
  expect(readFileSync(file)).toEqual(saved);
});
