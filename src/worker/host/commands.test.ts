import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createIdleNara } from "../../app/testing/idle-nara.ts";
import * as english from "../../locales/en/nara.ts";
import { err, ok } from "../../nara/base/result.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { eventFilesService } from "../hosted-nara/event-files.ts";
import { outboxService } from "../hosted-nara/outbox.ts";
import { visitsService } from "../hosted-nara/visits.ts";
import { createMemoryValues } from "../testing/memory-values.ts";
import { createProfile, createTestHost, openPage, runCommand } from "../testing/test-host.ts";
import { createHostCommands } from "./commands.ts";

test("no host command shadows a service command", () => {
  const values = createMemoryValues();
  const ofDevice = [
    visitsService(values),
    outboxService(values, async () => false),
    eventFilesService(createVirtualClock(), false),
  ];
  const ofServices = [...createIdleNara(ofDevice).runtime.commands.keys()];
  expect(ofServices).toContain("play");
  // Declaring the commands does not call the runner, so empty stubs are enough.
  const ofHost = createHostCommands({} as never, {} as never);
  expect(ofServices.filter((name) => name in ofHost)).toEqual([]);
});

test("an unknown command is rejected", async () => {
  const host = createTestHost();
  const result = await runCommand(host, await openPage(host), "dance" as "wave", ["fox"]);
  expect(result).toEqual(err("There is no command “dance”."));
});

const { soulText: soul, name } = mintIdentity(new Uint8Array(32).fill(7));
const sync = { state: "synced", isEnabled: true, hasUserData: true, syncedAtMs: 1 } as const;

/** Signs in to another nara, and reports what has become of the current one. */
async function signIn(host: ReturnType<typeof createTestHost>) {
  const page = await openPage(host);
  const [old] = host.naras.running();
  const found = await unwrap(runCommand(host, page, "inspectSoul", [{ soul, name }]));
  await unwrap(runCommand(host, page, "importSoul", [{ soul, name }]));
  const archive = await unwrap(runCommand(host, page, "listReplacedNaras", []));
  expect(found.replaces).toBe(archive[0]?.name);
  return { archived: archive.length, lastCall: old?.calls.at(-1) };
}

test("signing in erases a nara that was only created by opening the page", async () => {
  const host = createTestHost();
  await openPage(host);
  host.naras.first().change({ plant: { steps: 0 } });
  expect(await signIn(host)).toEqual({ archived: 0, lastCall: "erase" });
});

test.each([{ plant: { steps: 1 } }, { plant: { steps: 0 }, sync }])(
  "signing in archives a nara that was used: %o",
  async (delta) => {
    const host = createTestHost();
    await openPage(host);
    host.naras.first().change(delta);
    expect(await signIn(host)).toEqual({ archived: 1, lastCall: "stop" });
  },
);

test.each([
  ["exportSoul", []],
  ["exportBackup", [undefined]],
  ["wrapSoul", ["code"]],
  ["importSoul", [{ soul: mintIdentity(new Uint8Array(32)).soulText, name: "" }]],
] as const)("after %s, signing in archives even an empty nara", async (command, input) => {
  const host = createTestHost();
  const page = await openPage(host);
  host.naras.first().change({ plant: { steps: 0 } });
  await unwrap(runCommand(host, page, command, input as never));
  host.naras.running()[0]?.change({ plant: { steps: 0 } });
  expect(await signIn(host)).toEqual({ archived: 1, lastCall: "stop" });
});

test("the souls that commit 844327d5 pinned never expire, even after switching between them", async () => {
  const { entries } = JSON.parse(readFileSync("tests/fixtures/844327d5/pinned-souls.json", "utf8"));
  const host = createTestHost(createProfile(entries));
  const page = await openPage(host);
  for (const { name } of entries["replaced soul"]) {
    await host.pass(2 * 86_400_000);
    expect(await runCommand(host, page, "bringBackReplaced", [undefined])).toEqual(ok(undefined));
    expect(await runCommand(host, page, "exportSoul", [])).toMatchObject(ok({ name }));
  }
});

test("a command that throws returns an error result", async () => {
  const host = createTestHost();
  const result = await runCommand(host, await openPage(host), "play", ["defect", "rock"]);
  expect(result).toEqual(err(english.host.error));
});

test("a game returns its outcome, or the reason why it failed", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const played = { name: "fox", mine: "rock", theirs: "scissors", outcome: "won" };
  expect(await runCommand(host, page, "play", ["fox", "rock"])).toEqual(ok(played));
  const rejected = err("nobody is not here");
  expect(await runCommand(host, page, "play", ["nobody", "rock"])).toEqual(rejected);
  expect((await runCommand(host, page, "play", ["fox", "well" as "rock"])).ok).toBe(false);
});

test("a service command waits for queued changes, and runs on the resulting nara", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  page.send({ type: "command", id: 1, name: "rename", input: ["fox"] });
  expect(await runCommand(host, page, "readNote", [])).toEqual(ok({ note: { text: "fox" } }));
});

test("commands that change the nara are serialised", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const names = ["a1", "b2", "c3"];
  names.forEach((name, index) => {
    page.send({ type: "command", id: index, name: "rename", input: [name] });
  });
  await host.pass(100);
  expect(host.naras.running().map((nara) => nara.identity.name)).toEqual(["c3"]);
  expect(host.naras.all.slice(0, -1).every((nara) => nara.calls.at(-1) === "stop")).toBe(true);
});

test("if the connection dies during a game, the error blames the connection and not the neighbour", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  host.naras.first().loseConnectionAfter(1);
  const result = await runCommand(host, page, "play", ["nobody", "rock"]);
  expect(result).toEqual(err(english.commandErrors.notConnected));
});
