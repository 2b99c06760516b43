import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { dumpLines, type MemoryOwner } from "../../nara/sync/dump.ts";
import { oneLine } from "../base/context.ts";
import { createMemories } from "./memories.ts";

let folder = "";
let logLines: string[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "nara-memories-"));
  logLines = [];
});
afterEach(() => rmSync(folder, { recursive: true }));

const tease = (at: number): SyncEvent =>
  newSyncEvent("social", BigInt(at + 1), { type: "tease", actor: "alice", target: "bob" });
const textOf = (events: readonly SyncEvent[]) => [...dumpLines(events)].join("");
const fileWith = (text: string): string => {
  const file = join(folder, "memories.jsonl");
  writeFileSync(file, text);
  return file;
};
const memoriesOf = (options: { memories?: string; dump?: string }, expected = 1) =>
  createMemories({
    options: { memories: options.memories, dump: options.dump },
    log: ({ level, service, text }) => logLines.push(oneLine(`${level} ${service}: ${text}`)),
    expected,
  });

interface TestResident extends MemoryOwner {
  /** Resolves when the resident remembers `count` events. */
  waitForEvents(count: number): Promise<void>;
}

function resident(...events: readonly SyncEvent[]): TestResident {
  const known = [...events];
  const waiting: { count: number; resolve(): void }[] = [];
  return {
    memories: () => known,
    remember: async (more) => {
      known.push(...more);
      for (const { count, resolve } of waiting) if (known.length >= count) resolve();
      return { added: more.length, dropped: new Map() };
    },
    waitForEvents: (count) => new Promise((resolve) => waiting.push({ count, resolve })),
  };
}

test("all events of the residents are written once, and the signed copy is preferred", async () => {
  const dump = join(folder, "out.jsonl");
  const signed = { ...tease(1), emitter: "alice", sig: "AA==" };
  const memories = memoriesOf({ dump });
  await memories.write([resident(tease(0), tease(1)), resident(signed, tease(2))]);
  expect(readFileSync(dump, "utf8")).toBe(textOf([tease(0), signed, tease(2)]));
  expect(logLines).toEqual([`info server: 3 events are written to ${dump}`]);
  expect(readdirSync(folder)).toEqual(["out.jsonl"]);
});

test("without the dump option, nothing is written", async () => {
  await memoriesOf({}).write([resident(tease(0))]);
  expect([readdirSync(folder), logLines]).toEqual([[], []]);
});

test("a file that cannot be written is named in the log", async () => {
  const dump = join(folder, "nowhere", "out.jsonl");
  await memoriesOf({ dump }).write([resident(tease(0))]);
  expect(logLines).toEqual([
    `error server: memories cannot be written to ${dump} (no such file or directory)`,
  ]);
});

test("a resident gets the memories of a file, and invalid lines are logged", async () => {
  const memories = memoriesOf({ memories: fileWith(`${textOf([tease(0)])}nonsense\n`) });
  const alice = resident();
  const remembered = alice.waitForEvents(1);
  memories.restore("alice", alice);
  await remembered;
  await waitForLogLines(2);
  expect(alice.memories()).toEqual([tease(0)]);
  expect(logLines[0]).toBe("info alice: remembers 1 of 1 events");
  expect(logLines[1]).toMatch(
    /^warn alice: .* has lines without an event \(1\), line 2: malformed message/,
  );
});

test("a warning says that checkpoints of unknown naras were refused", async () => {
  const memories = memoriesOf({ memories: fileWith(textOf([tease(0)])) });
  await memories.restore("alice", {
    remember: async () => ({ added: 0, dropped: new Map([["unknown_subject", 1]]) }),
  });
  expect(logLines[1]).toMatch(/^warn alice: some checkpoints in .* need their old souls/);
});

test("a missing file is refused by name before the server starts", async () => {
  const missing = join(folder, "none.jsonl");
  expect(await memoriesOf({ memories: missing }).checkFiles()).toEqual({
    ok: false,
    refusal: `memories file ${missing} cannot be read (no such file or directory)`,
  });
  expect((await memoriesOf({ memories: fileWith("") }).checkFiles()).ok).toBe(true);
  expect((await memoriesOf({}).checkFiles()).ok).toBe(true);
});

test("a file is not overwritten before all residents have their memories", async () => {
  const file = fileWith(textOf([tease(0)]));
  const memories = memoriesOf({ memories: file, dump: file }, 2);
  await memories.write([]);
  expect(readFileSync(file, "utf8")).toBe(textOf([tease(0)]));
  expect(logLines).toEqual([
    `warn server: not all memories are back: nothing is written to ${file}`,
  ]);

  const [alice, bob] = [resident(tease(1)), resident()];
  memories.restore("alice", alice);
  memories.restore("bob", bob);
  await waitForLogLines(3);
  await memories.write([alice, bob]);
  expect(readFileSync(file, "utf8")).toBe(textOf([tease(1), tease(0)]));
});

/** Waits for log lines. Files are read in later turns of the event loop. */
async function waitForLogLines(lines: number): Promise<void> {
  for (let turn = 0; turn < 100_000 && logLines.length < lines; turn++) {
    await new Promise((next) => setImmediate(next));
  }
}
