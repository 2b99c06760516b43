import { expect, test } from "vitest";
import type { Outcome } from "../../nara/base/outcome.ts";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { dumpLines } from "../../nara/sync/dump.ts";
import type { CommandInputs, CommandName, CommandResults } from "../host/commands.ts";
import {
  createProfile,
  createTestHost,
  type TestHost,
  type TestPage,
  visit,
} from "../testing/test-host.ts";

const tease = (at: number) =>
  newSyncEvent("social", BigInt(at + 1), { type: "tease", actor: "alice", target: "bob" });
const dumpOf = (events: readonly SyncEvent[], more = "") =>
  new Blob([...dumpLines(events), more], { type: "text/plain" });
/** Reading it takes longer than replacing a nara. */
const longDump = dumpOf(Array.from({ length: 5000 }, (_, at) => tease(at)));

test("events are exported to a file, one in each line, and imported in another browser", async () => {
  const [there, here] = [createTestHost(), createTestHost()];
  const events = Array.from({ length: 1200 }, (_, at) => tease(at));
  const from = await visit(there);
  await ask(there, from, "importEvents", [dumpOf(events)]);

  const exported = await ask(there, from, "exportEvents", []);
  if (!exported.ok) throw new Error(exported.refusal);
  const { dump, events: count } = exported.value;
  expect(count).toBe(1200);
  expect(await dump.text()).toBe([...dumpLines(events)].join(""));

  const to = await visit(here);
  expect(await ask(here, to, "importEvents", [dump])).toMatchObject({
    value: { lines: 1200, remembered: 1200, refused: {}, bad: {} },
  });
  expect(here.naras.first().memories).toEqual(events);
});

test("invalid lines and known events are counted, and the other events are remembered", async () => {
  const host = createTestHost();
  const page = await visit(host);
  await ask(host, page, "importEvents", [dumpOf([tease(0)])]);
  const dump = dumpOf([tease(0), tease(1)], "nonsense\n");
  expect(await ask(host, page, "importEvents", [dump])).toMatchObject({
    value: { remembered: 1, refused: { duplicate: 1 }, firstBad: [{ line: 3 }] },
  });
});

test("a nara without memories exports an empty file", async () => {
  const host = createTestHost();
  const result = await ask(host, await visit(host), "exportEvents", []);
  expect(result).toMatchObject({ ok: true, value: { events: 0 } });
});

test("characters stay whole where the file is split into chunks", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const events = Array.from({ length: 2000 }, (_, at) =>
    newSyncEvent("social", BigInt(at + 1), { type: "tease", actor: "río", target: "日本語🦊" }),
  );
  await ask(host, page, "importEvents", [dumpOf(events)]);
  expect(host.naras.first().memories).toEqual(events);
});

test("an import needs a file and a running nara", async () => {
  const host = createTestHost();
  const page = await visit(host);
  for (const noFile of ["text", null, { size: 1 }]) {
    const dump = noFile as Blob;
    expect(await ask(host, page, "importEvents", [dump])).toMatchObject({
      refusal: expect.stringContaining("invalid or too large"),
    });
  }
  const unreadable = createTestHost(createProfile({ soul: "garbage" }));
  const lost = await visit(unreadable);
  for (const name of ["exportEvents", "importEvents"] as const) {
    expect(await ask(unreadable, lost, name, [new Blob([])])).toMatchObject({
      refusal: expect.stringContaining("don't have a nara yet"),
    });
  }
});

test("an import ends when another nara replaces the present one", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const [result] = await Promise.all([
    ask(host, page, "importEvents", [longDump]),
    ask(host, page, "startAnew", []),
  ]);
  expect(result).toMatchObject({
    refusal: expect.stringContaining("The import didn't finish"),
  });
  expect(host.naras.running().map(({ memories }) => memories)).toEqual([[]]);
});

test("other commands do not wait for the import of a long file", async () => {
  const host = createTestHost();
  const page = await visit(host);
  await Promise.all([
    ask(host, page, "importEvents", [longDump]),
    ask(host, page, "exportSoul", []),
  ]);
  expect(page.received.filter(({ type }) => type === "result")).toMatchObject([
    { result: { value: { soul: expect.any(String) } } },
    { result: { value: { remembered: 5000 } } },
  ]);
});

let commands = 0;

/** Files are read outside virtual time, so this waits for real turns of the event loop. */
async function ask<Name extends CommandName>(
  host: TestHost,
  page: TestPage,
  name: Name,
  input: CommandInputs[Name],
): Promise<Outcome<CommandResults[Name]>> {
  const id = commands++;
  page.send({ type: "command", id, name, input });
  for (let turn = 0; turn < 10_000; turn++) {
    await host.pass(1);
    const answer = page.received.find((said) => said.type === "result" && said.id === id);
    if (answer?.type === "result") return answer.result as Outcome<CommandResults[Name]>;
    await new Promise((next) => setImmediate(next));
  }
  throw new Error(`no answer to ${name}`);
}
