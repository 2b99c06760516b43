import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { gunzipSync, gzipSync } from "node:zlib";
import fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { forEachFault, withFaults } from "../../../tests/support/faulty-store.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { err } from "../../nara/base/result.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { eraseNara } from "../erasure/erase.ts";
import { parseOptions } from "../options/options.ts";
import { mintResidents } from "../residents/souls.ts";
import { currentFormat, ensureFormat, readFormat, writeFormat } from "../store/format.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { encodeJson, type Store } from "../store/store.ts";
import { bytesOf } from "../store/store-acceptance.ts";
import { formatSouls, openVillageSouls } from "../store/stored-souls.ts";
import { tables } from "../store/tables.ts";
import { expectMode } from "../testing/platform.ts";
import { createTemporaryDatabase } from "../testing/temporary-database.ts";
import { exportCommand, exportedTables, importCommand } from "./export-import.ts";

const value = bytesOf("value");
const errorWith = (text: string) => err(expect.stringContaining(text));

/** Creates two stores, and export and import commands that share one file. */
function setUp(...args: string[]) {
  const folder = fs.mkdtempSync(join(tmpdir(), "nara-export-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const clock = createVirtualClock();
  const file = join(folder, "backup.gz");
  const parsed = parseOptions(["--data-dir", folder, ...args], {});
  if (!parsed.ok || parsed.value.type !== "run") throw new Error("wrong options");
  const deps = {
    clock,
    bus: createMemoryBus(),
    options: parsed.value.options,
    stdin: new PassThrough(),
    stdout: new PassThrough(),
    print() {},
    printError() {},
    completeAdvice: String,
    showProgress() {},
  };
  const argsWith = (switches: string[] = []) => ({ operands: [file], switches: new Set(switches) });
  return {
    folder,
    file,
    clock,
    source: createMemoryStore(clock),
    target: createMemoryStore(clock),
    exportFrom: (store: Store) => exportCommand.run(argsWith(), { ...deps, store }),
    importInto: (store: Store, ...switches: string[]) =>
      importCommand.run(argsWith(switches), { ...deps, store }),
  };
}

test("every table except leases is transferred, and only the file's owner can read the export", async () => {
  const { source, target, file, exportFrom, importInto } = setUp();
  const key = "any key/ \ud800\n";
  for (const spec of [...exportedTables, tables.leases]) await source.table(spec).put(key, value);
  fs.writeFileSync(file, "an earlier export", { mode: 0o644 });
  expect((await exportFrom(source)).ok).toBe(true);
  expectMode(file, 0o600);
  expect((await importInto(target)).ok).toBe(true);
  for (const spec of exportedTables) expect(await target.table(spec).get(key)).toEqual(value);
  expect(await target.table(tables.leases).list("")).toEqual([]);
});

test("an import writes owner by owner, and keeps the order of each owner's entries", async () => {
  const { source, target, exportFrom, importInto } = setUp();
  for (const key of ["b 2", "a 2", "b 1", "a 1"]) await source.table(tables.mail).put(key, value);
  await exportFrom(source);
  await importInto(target);
  const keys: string[] = [];
  for await (const { key } of target.table(tables.mail).scan()) keys.push(key);
  expect(keys).toEqual(["a 2", "a 1", "b 2", "b 1"]);
});

test("an imported mailbox is marked as restored, and is otherwise unchanged", async () => {
  const { source, target, exportFrom, importInto } = setUp();
  const mailbox = { name: "ana", month: 7, mailbox: { senders: ["ben"], muted: [], tickets: [] } };
  await source.table(tables.mailboxes).put("key", encodeJson(mailbox));
  await exportFrom(source);
  await importInto(target);
  const imported = await target.table(tables.mailboxes).get("key");
  expect(imported).toEqual(encodeJson({ ...mailbox, is_restored: true }));
});

test("the entries of the blocklist file are imported as blocks", async () => {
  const { source, target, folder, exportFrom, importInto } = setUp();
  fs.writeFileSync(join(folder, "blocklist"), "# spam\neve\n203.0.113.6/32\n");
  await exportFrom(source);
  await importInto(target);
  expect(new Set(await target.table(tables.blocks).list(""))).toEqual(
    new Set(["eve", "203.0.113.6"]),
  );
});

test("an imported entry keeps its original expiry time", async () => {
  const { source, target, clock, exportFrom, importInto } = setUp();
  const writtenMs = Number(clock.nowNs() / 1_000_000n) - 30 * dayMs + 5000;
  await source.table(tables.mail).put("alice", value, writtenMs);
  await exportFrom(source);
  await importInto(target);
  await clock.advance(4999);
  expect(await target.table(tables.mail).list("")).toEqual(["alice"]);
  await clock.advance(1);
  expect(await target.table(tables.mail).list("")).toEqual([]);
});

test.for([
  ["mail", "segments"],
  ["mail", "reserveSegments"],
  ["segments", "segments"],
  ["segments", "reserveSegments"],
  ["reserveSegments", "segments"],
] as const)("data that moves from %s to %s during the export is not lost", async ([from, to]) => {
  const { source, target, exportFrom, importInto } = setUp();
  for (const key of ["first", "old"]) await source.table(tables[from]).put(key, value);
  let hasMoved = false;
  const table: Store["table"] = (spec) => ({
    ...source.table(spec),
    async *scan() {
      for await (const entry of source.table(spec).scan()) {
        yield entry;
        if (hasMoved) continue;
        hasMoved = true;
        await source.table(tables[to]).put("new", value);
        await source.table(tables[from]).delete("old");
      }
    },
  });
  await exportFrom({ ...source, table });
  await importInto(target);
  expect(await target.table(tables[to]).get("new")).toEqual(value);
});

test("with a damaged entry, the rest is exported beside the previous file", async () => {
  const { file, target, exportFrom, importInto } = setUp();
  const { open, damage } = createTemporaryDatabase();
  const source = await open();
  await source.table(tables.mail).put("letter", bytesOf("precious"));
  await source.table(tables.mail).put("intact", value);
  await exportFrom(source);
  await source.close();
  const earlier = fs.readFileSync(file);
  damage((bytes) => bytes.fill("x", bytes.indexOf("precious"), bytes.indexOf("precious") + 1));
  expect(await exportFrom(await open())).toEqual(errorWith("lacks the damaged entries (1)"));
  expect(fs.readFileSync(file)).toEqual(earlier);
  expect(fs.existsSync(`${file}.part`)).toBe(false);
  fs.renameSync(`${file}.incomplete`, file);
  await importInto(target);
  expect(await target.table(tables.mail).list("")).toEqual(["intact"]);
});

test("a corrupt, truncated, foreign, older or newer file changes nothing, even with --replace", async () => {
  const { source, target, file, exportFrom, importInto } = setUp();
  await source.table(tables.mail).put("letter", value);
  await target.table(tables.mail).put("existing", value);
  await exportFrom(source);
  const intact = fs.readFileSync(file);
  const edited = (from: string | RegExp, to: string) =>
    gzipSync(String(gunzipSync(intact)).replace(from, to));
  const flipped = (at: number) => intact.map((byte, index) => (index === at ? byte ^ 16 : byte));
  const cases: [Uint8Array, string][] = [
    [new Uint8Array(), "damaged"],
    [intact.subarray(0, -1), "damaged"],
    [flipped(intact.length - 20), "damaged"],
    [flipped(intact.length - 6), "damaged"],
    [edited(/.*"end".*\n/, ""), "damaged or truncated"],
    [edited(/.*"letter".*\n/, ""), "damaged or truncated"],
    [bytesOf("hello\n"), "not an export"],
    [gzipSync("hello\n"), "not an export"],
    [edited('"mail"', '"future"'), 'the table "future" is unknown'],
    [edited(/"format":\d+/, `"format":${currentFormat + 1}`), "newer version"],
    [edited(/"format":\d+/, '"format":2'), "older version"],
  ];
  for (const [content, error] of cases) {
    fs.writeFileSync(file, content);
    expect(await importInto(target, "replace")).toEqual(errorWith(error));
    expect(await target.table(tables.mail).list("")).toEqual(["existing"]);
    expect(await target.table(tables.meta).list("")).toEqual([]);
  }
});

test("an export of format 4 is imported whole, in the current format", async () => {
  const { source, target, file, exportFrom, importInto } = setUp();
  await source.table(tables.registrations).put("alice", value);
  await exportFrom(source);
  const text = String(gunzipSync(fs.readFileSync(file)));
  fs.writeFileSync(file, gzipSync(text.replace(/"format":\d+/, '"format":4')));
  expect((await importInto(target)).ok).toBe(true);
  expect(await target.table(tables.registrations).get("alice")).toEqual(value);
  expect(await target.table(tables.naras).list("")).toEqual([]);
  expect(await readFormat(target)).toEqual({ ok: true, value: currentFormat });
});

async function setUpText() {
  const parts = setUp();
  await parts.source.table(tables.mail).put("zoë", value);
  await parts.exportFrom(parts.source);
  const importBytes = async (content: Uint8Array) => {
    fs.writeFileSync(parts.file, content);
    const target = createMemoryStore(parts.clock);
    const result = await parts.importInto(target);
    return result.ok ? target.table(tables.mail).get("zoë") : result;
  };
  return { text: String(gunzipSync(fs.readFileSync(parts.file))), importBytes };
}

test("an export is the same if it is unzipped, or saved with other line endings, or without the last", async () => {
  const { text, importBytes } = await setUpText();
  for (const pack of [bytesOf, gzipSync])
    for (const start of ["", "\u{feff}"])
      for (const ending of ["\n", "\r\n", "\r", " \n\n"])
        for (const end of [ending, ""]) {
          const saved = start + text.trim().replaceAll("\n", ending) + end;
          expect(await importBytes(pack(saved))).toEqual(value);
        }
});

test("an export that lacks more than its last newline is damaged, whether or not it is zipped", async () => {
  const { text, importBytes } = await setUpText();
  const plain = Buffer.from(text.trim());
  const cuts = [
    (at: number) => plain.subarray(0, -1 - (at % plain.length)),
    (at: number) => gzipSync(plain.subarray(0, -1 - (at % plain.length))),
    (at: number) => gzipSync(plain).subarray(0, -1 - at),
  ];
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...cuts), fc.nat(plain.length), async (cut, at) => {
      expect(await importBytes(cut(at))).toEqual(errorWith("damaged"));
    }),
    { seed: 1, numRuns: 100 },
  );
  for (const damaged of [text.replace(/.*"end".*\n/, ""), text.replace('"value":"', "$&?")])
    expect(await importBytes(bytesOf(damaged))).toEqual(errorWith("damaged"));
});

test("no server starts after an import that ran out of storage, and the import can be repeated", async () => {
  const { source, target, exportFrom, importInto } = setUp();
  for (const spec of [tables.naras, tables.mail]) await source.table(spec).put("alice", value);
  await exportFrom(source);
  const table: Store["table"] = (spec) =>
    spec === tables.mail ? { ...target.table(spec), put: async () => "full" } : target.table(spec);
  expect(await importInto({ ...target, table })).toEqual(errorWith("run the import again"));
  expect(await ensureFormat(target)).toEqual(errorWith("was interrupted"));
  expect((await importInto(target)).ok).toBe(true);
  expect((await ensureFormat(target)).ok).toBe(true);
  expect(await target.table(tables.mail).get("alice")).toEqual(value);
});

test("--replace keeps the erasures and blocks of the replaced data, wherever it is interrupted", () =>
  forEachFault(async (fault) => {
    const { source, target, clock, exportFrom, importInto } = setUp();
    const [alice, bob] = ["alice-key", "bob-key"];
    for (const store of [source, target])
      for (const [name, publicKey] of Object.entries({ alice, bob })) {
        await store.table(tables.naras).put(name, bytesOf(publicKey));
        await store.table(tables.segments).put(`${publicKey} 1`, value);
        await store.table(tables.stashes).put(`resident ${name}`, encodeJson({ name, publicKey }));
      }
    await source.table(tables.blocks).put("earlier", value);
    await exportFrom(source);
    await target.table(tables.blocks).put("later", value);
    const bus = { request: async () => err("no-responders" as const) };
    await eraseNara({ store: target, bus, clock }, { name: "alice", publicKey: alice });
    const erasures = await target.table(tables.erasures).list("");

    const faulty = withFaults(target);
    const first = await faulty.during(fault, () => importInto(faulty, "replace"));
    if (!first.ok) expect((await importInto(target, "replace")).ok).toBe(true);

    expect(await target.table(tables.erasures).list("")).toEqual(erasures);
    expect((await target.table(tables.blocks).list("")).toSorted()).toEqual(["earlier", "later"]);
    expect(await target.table(tables.naras).list("")).toEqual(["bob"]);
    expect(await target.table(tables.segments).list("")).toEqual([`${bob} 1`]);
    expect(await target.table(tables.stashes).list("")).toEqual(["resident bob"]);
  }));

test("--replace keeps the mark that a recovery key belonged to an erased nara", async () => {
  const { source, target, exportFrom, importInto } = setUp();
  await exportFrom(source);
  await target.table(tables.recovery).put("erased", bytesOf(erasedMarker));
  await target.table(tables.recovery).put("alive", value);
  await importInto(target, "replace");
  expect(await target.table(tables.recovery).list("")).toEqual(["erased"]);
});

test("--replace rolls back data of a newer version", async () => {
  const { source, target, exportFrom, importInto } = setUp();
  await exportFrom(source);
  await writeFormat(target, currentFormat + 1);
  expect(await importInto(target)).toEqual(errorWith("newer version"));
  expect((await importInto(target, "replace")).ok).toBe(true);
  expect((await ensureFormat(target)).ok).toBe(true);
});

test("an export contains each entry once, and the format version", async () => {
  const { source, file, exportFrom } = setUp();
  await source.table(tables.reserveSegments).put("segment", value);
  await exportFrom(source);
  expect(String(gunzipSync(fs.readFileSync(file)))).toMatch(/"format":5,.*"entries":1}/s);
});

test("a held lease reveals a running server that is reconnecting, and a released one does not", async () => {
  const { source, target, exportFrom, importInto } = setUp();
  await exportFrom(source);
  await target.table(tables.leases).put("village 1", value);
  expect(await importInto(target, "replace")).toEqual(errorWith("Stop it first"));
  await target.table(tables.leases).put("village 1", new Uint8Array());
  expect((await importInto(target, "replace")).ok).toBe(true);
});

test("an invalid blocklist line makes the export incomplete, and spares the previous one", async () => {
  const { source, file, exportFrom } = setUp();
  fs.writeFileSync(file, "previous");
  fs.writeFileSync(join(file, "..", "blocklist"), "troll\n203.0.113.256\n");
  expect(await exportFrom(source)).toEqual(errorWith("lacks the invalid lines of the blocklist"));
  expect(fs.readFileSync(file, "utf8")).toBe("previous");
  expect(String(gunzipSync(fs.readFileSync(`${file}.incomplete`)))).toContain('"key":"troll"');
});

const newSouls = () => formatSouls(mintResidents(2, createSystemRandom()));
const soulsIn = async (store: Store) => formatSouls((await openVillageSouls(store, 1)).souls ?? []);

test("an import replaces the file of --souls only with --replace", async () => {
  const file = join(fs.mkdtempSync(join(tmpdir(), "nara-souls-")), "souls");
  onTestFinished(() => fs.rmSync(join(file, ".."), { recursive: true }));
  const { source, target, exportFrom, importInto } = setUp("--souls", file);
  const souls = newSouls();
  fs.writeFileSync(file, souls);
  await exportFrom(source);
  fs.writeFileSync(file, newSouls());
  expect(await importInto(target)).toEqual(errorWith("not empty"));
  expect((await importInto(target, "replace")).ok).toBe(true);
  expect(fs.readFileSync(file, "utf8")).toContain(souls);
  expect(await soulsIn(target)).toBe(souls);
});

test.each([
  { entries: 1000, bytes: 100, together: 256 },
  { entries: 20, bytes: 1_000_000, together: 16 },
])("an import commits $together entries of $bytes bytes together", async (size) => {
  const { source, target, exportFrom, importInto } = setUp();
  for (let index = 0; index < size.entries; index++)
    await source.table(tables.backup).put(`${index}`, new Uint8Array(size.bytes));
  await exportFrom(source);
  let [pending, mostPending] = [0, 0];
  const table: Store["table"] = (spec) => ({
    ...target.table(spec),
    put(...entry) {
      mostPending = Math.max(mostPending, ++pending);
      return target
        .table(spec)
        .put(...entry)
        .finally(() => pending--);
    },
  });
  expect((await importInto({ ...target, table })).ok).toBe(true);
  expect(await target.table(tables.backup).list("")).toHaveLength(size.entries);
  expect(mostPending).toBe(size.together);
});
