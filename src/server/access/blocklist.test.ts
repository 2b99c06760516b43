import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { reserveName } from "../../../tests/support/name-rows.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { LogLine } from "../../nara/base/ports.ts";
import { ok } from "../../nara/base/result.ts";
import { generateName, isValidPeerName } from "../../nara/identity/names.ts";
import { unwrapOrThrow } from "../../relay/base/startup.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryBus } from "../cluster/bus.ts";
import { createMemoryStore } from "../store/memory-store.ts";
import { requirePosix } from "../testing/platform.ts";
import { classifyTarget, formatName, parseTarget } from "./block-target.ts";
import { openBlocklist } from "./blocklist.ts";
import { requireBlocklistFile } from "./blocklist-file.ts";

function setUp(content?: string | Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), "nara-blocklist-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "blocklist");
  if (content !== undefined) writeFileSync(file, content);
  const lines = createListeners<LogLine>();
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  const open = async (isBlocklistRequired = false) => {
    const options = { blocklist: file, isBlocklistRequired, contact: undefined };
    const initial = requireBlocklistFile(options, lines.notify);
    if (!initial.ok) return initial;
    const deps = { store, clock, bus: createMemoryBus(), log: lines.notify };
    const opened = await openBlocklist(deps, options, initial.value);
    onTestFinished(opened.stop);
    return ok(opened);
  };
  const logged = (part: string) =>
    new Promise<string>((resolve) => lines.add(({ text }) => text.includes(part) && resolve(text)));
  return { file, store, lines, open, logged };
}

const refusal = (part: string) => ({ ok: false, error: expect.stringContaining(part) });
const seeded = { seed: 1, numRuns: 1000 };

test.for([
  ["203.0.113.1-203.0.113.9", "looks like a range of addresses"],
  ["203.0.113.256", "looks like an IP address"],
  ["203.0.113", "write name:203.0.113"],
  ["２０３.０.１１３.５", "looks like an IP address"],
  ["٢٠٣.٠.١١٣.٥", "looks like an IP address"],
  ["@bob", '"@bob" is not a name'],
  ["me:secret@bob", '"…@bob" is not a name'],
  ["10.x.x.x", "looks like an IP address"],
  ["::ffff:203.0.113.0/24", "all of ::/24, but may mean 203.0.113.0/24"],
  ["spam.example", "looks like a host name"],
  ["troll\u{200b}", "U+200B"],
  ["troll, eve", "Give one entry"],
  ["A".repeat(43), "not a public key"],
] as const)("the line %j is refused with its number and cause", async ([line, cause]) => {
  const opened = await setUp(`# spam\neve\n${line}\n`).open();
  expect(opened).toEqual(refusal("line 3: "));
  expect(opened).toEqual(refusal(cause));
});

test("an address or a key with a typo never passes as a name", () => {
  const key = fc
    .uint8Array({ minLength: 32, maxLength: 32 })
    .map((bytes) => Buffer.from(bytes).toString("base64"));
  const typed = fc.constantFrom("", ..."09.-_lOx, /:");
  fc.assert(
    fc.property(fc.oneof(fc.ipV4(), key), fc.nat(), fc.nat(1), typed, (text, at, cut, added) => {
      const parsed = parseTarget([...text].toSpliced(at % text.length, cut, added).join(""));
      return !parsed.ok || classifyTarget(parsed.value) !== "name";
    }),
    seeded,
  );
});

test.for([
  "Lisa",
  "3cpo",
  "007",
  "my_bot",
  "zoë",
  "Lisa.B",
  "r2.d2",
  "bot.2",
  "-troll",
  "李明",
  "20240101",
  "ThisIsMyVeryLongCamelCaseNameForANara",
])("the line %s blocks that name", async (name) => {
  const list = unwrapOrThrow(await setUp(`${name}\n`).open());
  expect([...list.naras()]).toEqual([name]);
});

test("a name that resembles nothing else means itself, with or without its prefix, in NFC or NFD", () => {
  const word = fc.string({ unit: fc.constantFrom(..."aZ07_-ëЖ李"), minLength: 1, maxLength: 31 });
  const names = fc.oneof(
    word.filter((name) => /\p{L}/u.test(name) || /^\d{1,7}$/.test(name)),
    fc.mixedCase(fc.string({ minLength: 1 }).map(generateName)),
  );
  fc.assert(
    fc.property(names, fc.constantFrom("", "name:"), fc.boolean(), (name, prefix, isNfd) => {
      const parsed = unwrapOrThrow(parseTarget(prefix + name.normalize(isNfd ? "NFD" : "NFC")));
      expect(parsed).toBe(name.startsWith("-") ? `name:${name}` : name);
    }),
    seeded,
  );
});

test("a range with bits beyond its prefix blocks its network, which the log names", async () => {
  const { open, logged } = setUp("eve\n172.17.0.1/16\n");
  const notice = logged("covers");
  const list = unwrapOrThrow(await open());
  expect(["172.17.9.9", "172.18.0.1"].map(list.hasAddress)).toEqual([true, false]);
  expect(await notice).toContain("line 2: 172.17.0.1/16 covers all of 172.17.0.0/16");
});

test("the encoding of a comment does not matter, but that of a name does", async () => {
  const open = (text: string) => setUp(Buffer.from(text, "latin1")).open();
  expect([...unwrapOrThrow(await open("# año\neve # Zoë\n")).naras()]).toEqual(["eve"]);
  expect(await open("eve\nzoë\n")).toEqual(refusal("line 2: this is not UTF-8"));
});

test("every name can be blocked in the form in which commands print it", () => {
  const names = fc.string({ unit: fc.constantFrom(..."aB10._-ëж"), minLength: 1 });
  fc.assert(
    fc.property(names.filter(isValidPeerName), (name) => {
      expect(parseTarget(formatName(name))).toEqual({ ok: true, value: formatName(name) });
    }),
    seeded,
  );
});

test.for(["\n", "\r\n", "\r"])("a file with a BOM and the ending %j is read", async (ending) => {
  const lines = [
    "\u{feff}# spam",
    " troll\t# again",
    "name:Lisa",
    "name:zoë",
    "::ffff:203.0.113.6",
  ];
  const list = unwrapOrThrow(await setUp(lines.join(ending)).open());
  const blocked = ["troll", "Lisa", "lisa", "zoë"].filter((name) => list.hasNara(name));
  expect(blocked).toEqual(["troll", "Lisa", "zoë"]);
  expect(["203.0.113.6", "203.0.113.7"].map(list.hasAddress)).toEqual([true, false]);
});

test("a file that cannot be read is an error, and only the default file may be absent", async () => {
  expect(await setUp(Buffer.from("\u{feff}eve", "utf16le")).open()).toEqual(refusal("not UTF-8"));
  const { file, open } = setUp();
  expect((await open()).ok).toBe(true);
  expect(await open(true)).toEqual(refusal("no such file"));
  mkdirSync(file);
  expect(await open()).toEqual(refusal("cannot be read"));
});

test("a link to a missing file is not an absent file", async (context) => {
  requirePosix(context, "unprivileged symlinks");
  const { file, open } = setUp();
  symlinkSync(`${file}.gone`, file);
  expect(await open()).toEqual(refusal("no such file"));
});

test("no block is lifted while the file is invalid or missing", async () => {
  const { file, open, logged } = setUp("troll\n");
  const list = unwrapOrThrow(await open(true));
  const blocked = () => ["troll", "eve"].filter((name) => list.hasNara(name));
  writeFileSync(file, "troll?\neve\n");
  await logged("no block is lifted");
  expect(blocked()).toEqual(["troll", "eve"]);
  rmSync(file);
  await logged("no such file");
  expect(blocked()).toEqual(["troll", "eve"]);
  writeFileSync(file, "eve\n");
  await logged("names and keys: 1");
  expect(blocked()).toEqual(["eve"]);
});

test("a failed start names the first ten invalid lines, and counts the rest", async () => {
  const { lines, open } = setUp("troll?\n".repeat(25));
  const named: string[] = [];
  lines.add(({ text }) => named.push(/line \d+|and \d+ more/.exec(text)?.[0] ?? text));
  expect(await open()).toEqual(refusal("line 1: "));
  expect(named).toEqual([
    ...[2, 3, 4, 5, 6, 7, 8, 9, 10].map((line) => `line ${line}`),
    "and 15 more",
  ]);
});

test("the log names each new line with a name that the server does not know", async () => {
  const { file, store, open, logged } = setUp("noisy-bear-189\n192.0.2.1\nnoisy-baer-189\n");
  await reserveName(store, createVirtualClock(), "noisy-bear-189", `${"A".repeat(43)}=`);
  const first = logged("does not know this name");
  await open();
  expect(await first).toContain("line 3: blocked noisy-baer-189.");
  writeFileSync(file, "noisy-baer-189\nnoisy-bear-18\n");
  expect(await logged("does not know this name")).toContain("line 2: blocked noisy-bear-18.");
});
