import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { dumpLines, type EventArchive } from "../../nara/sync/dump.ts";
import { toSingleLine } from "../../relay/base/log.ts";
import { createEventFiles } from "./event-import-export.ts";

let folder = "";
let logLines: string[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "nara-memories-"));
  logLines = [];
});
afterEach(() => rmSync(folder, { recursive: true }));

const tease = (index: number): SyncEvent =>
  newSyncEvent("social", BigInt(index + 1), { type: "tease", actor: "alice", target: "bob" });
const textOf = (events: readonly SyncEvent[]) => [...dumpLines(events)].join("");
const fileWith = (text: string | Uint8Array): string => {
  const file = join(folder, "memories.jsonl");
  writeFileSync(file, text);
  return file;
};
const eventFilesWith = (
  options: { importEvents?: string; exportEvents?: string },
  residentCount = 1,
) =>
  createEventFiles({
    options: { importEvents: options.importEvents, exportEvents: options.exportEvents },
    log: ({ level, service, text }) => logLines.push(toSingleLine(`${level} ${service}: ${text}`)),
    residentCount,
  });

function resident(...events: readonly SyncEvent[]): EventArchive {
  const known = [...events];
  return {
    dumpEvents: () => known,
    whileRestoring: (restoration) => restoration,
    restoreEvents: async (more) => {
      known.push(...more);
      return { added: more.length, dropped: new Map() };
    },
  };
}

test("the export contains each event once, and prefers a signed copy", async () => {
  const dump = join(folder, "out.jsonl");
  const signed = { ...tease(1), emitter: "alice", sig: "AA==" };
  const eventFiles = eventFilesWith({ exportEvents: dump });
  await eventFiles.write([resident(tease(0), tease(1)), resident(signed, tease(2))]);
  expect(readFileSync(dump, "utf8")).toBe(textOf([tease(0), signed, tease(2)]));
  expect(logLines).toEqual([`info server: exported 3 events to ${dump}`]);
  expect(readdirSync(folder)).toEqual(["out.jsonl"]);
});

test("without --export-events, nothing is written", async () => {
  await eventFilesWith({}).write([resident(tease(0))]);
  expect([readdirSync(folder), logLines]).toEqual([[], []]);
});

test("an export file that cannot be written is named in the log", async () => {
  const dump = join(folder, "nowhere", "out.jsonl");
  await eventFilesWith({ exportEvents: dump }).write([resident(tease(0))]);
  expect(logLines).toEqual([
    `error server: events cannot be written to ${dump} (no such file or directory)`,
  ]);
});

test("a resident imports the events of a file, and invalid lines are logged", async () => {
  const eventFiles = eventFilesWith({ importEvents: fileWith(`${textOf([tease(0)])}nonsense\n`) });
  const alice = resident();
  await eventFiles.restore("alice", alice);
  expect(alice.dumpEvents()).toEqual([tease(0)]);
  expect(logLines[0]).toBe("info alice: imported 1 of 1 events");
  expect(logLines[1]).toMatch(/^warn alice: .* has invalid lines \(1\), line 2: malformed message/);
});

test("a warning reports that checkpoints of unknown naras were rejected", async () => {
  const eventFiles = eventFilesWith({ importEvents: fileWith(textOf([tease(0)])) });
  await eventFiles.restore("alice", {
    ...resident(),
    restoreEvents: async () => ({ added: 0, dropped: new Map([["unknown_subject", 1]]) }),
  });
  expect(logLines[1]).toMatch(/^warn alice: some checkpoints in .* need their old souls/);
});

test("a missing import file is reported by name before the server starts", async () => {
  const missing = join(folder, "none.jsonl");
  expect(await eventFilesWith({ importEvents: missing }).checkFiles()).toEqual({
    ok: false,
    error: `import file ${missing} cannot be read (no such file or directory)`,
  });
  expect((await eventFilesWith({ importEvents: fileWith("") }).checkFiles()).ok).toBe(true);
  expect((await eventFilesWith({}).checkFiles()).ok).toBe(true);
});

test("the export is skipped until all residents have finished the import", async () => {
  const file = fileWith(textOf([tease(0)]));
  const eventFiles = eventFilesWith({ importEvents: file, exportEvents: file }, 2);
  await eventFiles.write([]);
  expect(readFileSync(file, "utf8")).toBe(textOf([tease(0)]));
  expect(logLines).toEqual([
    `warn server: the import is incomplete, so no events are exported to ${file}`,
  ]);

  const [alice, bob] = [resident(tease(1)), resident()];
  await Promise.all([eventFiles.restore("alice", alice), eventFiles.restore("bob", bob)]);
  await eventFiles.write([alice, bob]);
  expect(readFileSync(file, "utf8")).toBe(textOf([tease(1), tease(0)]));
});

test("an import file that is not UTF-8 is refused before the server starts", async () => {
  const importEvents = fileWith(Buffer.from(`\u{feff}${textOf([tease(0)])}`, "utf16le"));
  expect(await eventFilesWith({ importEvents }).checkFiles()).toMatchObject({
    error: expect.stringContaining("is not UTF-8"),
  });
});
