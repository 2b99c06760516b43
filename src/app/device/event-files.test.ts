import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { dumpLines } from "../../nara/sync/dump.ts";
import {
  createProfile,
  createTestHost,
  openPage,
  runCommand,
} from "../../worker/testing/test-host.ts";

const tease = (index: number) =>
  newSyncEvent("social", BigInt(index + 1), { type: "tease", actor: "alice", target: "bob" });
const dumpOf = (events: readonly SyncEvent[], more = "") =>
  new Blob([...dumpLines(events), more], { type: "text/plain" });
/** A file whose import takes longer than replacing a nara. */
const longDump = dumpOf(Array.from({ length: 5000 }, (_, index) => tease(index)));

test("events are exported as JSON Lines, and imported in another browser", async () => {
  const [there, here] = [createTestHost(), createTestHost()];
  const events = Array.from({ length: 1200 }, (_, index) => tease(index));
  const from = await openPage(there);
  await runCommand(there, from, "importEvents", [dumpOf(events)]);

  const exported = await runCommand(there, from, "exportEvents", []);
  if (!exported.ok) throw new Error(exported.error.code);
  const { dump, events: count } = exported.value;
  expect(count).toBe(1200);
  expect(await dump.text()).toBe([...dumpLines(events)].join(""));

  const to = await openPage(here);
  expect(await runCommand(here, to, "importEvents", [dump])).toMatchObject({
    value: { lines: 1200, stored: 1200, dropped: {}, bad: {} },
  });
  expect(here.naras.first().memories).toEqual(events);
});

test("invalid lines and duplicates are counted, and the remaining events are stored", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  await runCommand(host, page, "importEvents", [dumpOf([tease(0)])]);
  const dump = dumpOf([tease(0), tease(1)], "nonsense\n");
  expect(await runCommand(host, page, "importEvents", [dump])).toMatchObject({
    value: { stored: 1, dropped: { duplicate: 1 }, firstBad: [{ line: 3 }] },
  });
});

test("an empty ledger is exported as an empty file", async () => {
  const host = createTestHost();
  const result = await runCommand(host, await openPage(host), "exportEvents", []);
  expect(result).toMatchObject({ ok: true, value: { events: 0 } });
});

test("multi-byte characters survive chunk boundaries", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const events = Array.from({ length: 2000 }, (_, index) =>
    newSyncEvent("social", BigInt(index + 1), { type: "tease", actor: "río", target: "日本語🦊" }),
  );
  await runCommand(host, page, "importEvents", [dumpOf(events)]);
  expect(host.naras.first().memories).toEqual(events);
});

test("an import needs a file and a running nara", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  for (const noFile of ["text", null, { size: 1 }]) {
    const dump = noFile as Blob;
    expect(await runCommand(host, page, "importEvents", [dump])).toMatchObject({
      error: expect.objectContaining({ code: "invalid-input" }),
    });
  }
  const unreadable = createTestHost(createProfile({ soul: "garbage" }));
  const lost = await openPage(unreadable);
  for (const name of ["exportEvents", "importEvents"] as const) {
    expect(await runCommand(unreadable, lost, name, [new Blob([])])).toMatchObject({
      error: expect.objectContaining({ code: "no-nara" }),
    });
  }
});

test("an import is aborted when the nara is replaced", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const [result] = await Promise.all([
    runCommand(host, page, "importEvents", [longDump]),
    runCommand(host, page, "startAnew", []),
  ]);
  expect(result).toMatchObject({
    error: expect.objectContaining({ code: "import-stopped" }),
  });
  expect(host.naras.running().map(({ memories }) => memories)).toEqual([[]]);
});

test("other commands do not wait for the import of a long file", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  await Promise.all([
    runCommand(host, page, "importEvents", [longDump]),
    runCommand(host, page, "exportSoul", []),
  ]);
  expect(page.received.filter(({ type }) => type === "result")).toMatchObject([
    { result: { value: { soul: expect.any(String) } } },
    { result: { value: { stored: 5000 } } },
  ]);
});
