import { expect, test } from "vitest";
import { eventFilesService } from "../../app/device/event-files.ts";
import { outboxService } from "../../app/device/postcard-outbox.ts";
import { visitsService } from "../../app/device/visits.ts";
import { cachePrefixOf } from "../../app/services/cached-naras.ts";
import { createIdleNara } from "../../app/testing/idle-nara.ts";
import { err, ok } from "../../nara/base/result.ts";
import { mintIdentity } from "../../nara/identity/identity.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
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
  expect(result).toEqual(err({ code: "unexpected", detail: "no command “dance”" }));
});

const { soulText: soul, name } = mintIdentity(new Uint8Array(32).fill(7));
const sync = {
  state: "synced",
  isEnabled: true,
  hasUserData: true,
  restored: "complete",
  syncedAtMs: 1,
} as const;

// Even an unused nara may matter, for example because its user has embedded it in a website.
test.each([
  { delta: { plant: { steps: 0 } }, warns: false },
  { delta: { plant: { steps: 1 } }, warns: true },
  { delta: { plant: { steps: 0 }, sync }, warns: true },
])("signing in archives any nara, and warns about a used one: %o", async ({ delta, warns }) => {
  const host = createTestHost();
  const page = await openPage(host);
  const old = host.naras.first();
  old.change(delta);
  const found = await unwrap(runCommand(host, page, "inspectSoul", [{ soul, name }]));
  expect(found.replaces).toBe(warns ? old.identity.name : undefined);

  await unwrap(runCommand(host, page, "importSoul", [{ soul, name }]));
  const archive = await unwrap(runCommand(host, page, "listReplacedNaras", []));
  expect(archive).toMatchObject([{ name: old.identity.name }]);
  expect(old.calls).toEqual(["start", "stop"]);
});

test.each([
  ["rename", ["localhost"], { code: "generic-name", name: "localhost" }],
  ["bringBackReplaced", ["no such id"], { code: "already-removed" }],
  ["unwrapSoul", ["a key", "no wrapped soul"], { code: "invalid-wrapped-soul" }],
] as const)("%s fails for %j, and the nara keeps running", async (command, input, error) => {
  const host = createTestHost();
  expect(await runCommand(host, await openPage(host), command, [...input])).toEqual(err(error));
  expect(host.naras.running()).toEqual([host.naras.first()]);
});

test("a nara that is open in another tab cannot be imported", async () => {
  const profile = createProfile({ soul: { soul, name } });
  await openPage(createTestHost(profile));
  const host = createTestHost({ ...profile, values: createMemoryValues() });
  const result = await runCommand(host, await openPage(host), "importSoul", [{ soul, name }]);
  expect(result).toEqual(err({ code: "close-other-tab", name }));
  expect(host.naras.running()).toEqual([host.naras.first()]);
});

test("starting anew does not overwrite a soul that another tab has stored meanwhile", async () => {
  const host = createTestHost(createProfile({ soul: "unreadable" }));
  const page = await openPage(host);
  host.values.stored.set("soul", { soul, name });
  expect(await runCommand(host, page, "startAnew", [])).toEqual(err({ code: "stored-meanwhile" }));
  expect(await runCommand(host, page, "exportSoul", [])).toMatchObject(ok({ soul, name }));
});

test("a command that throws returns an error result", async () => {
  const host = createTestHost();
  const result = await runCommand(host, await openPage(host), "play", ["defect", "rock"]);
  expect(result).toEqual(err({ code: "unexpected" }));
});

test("a game returns its outcome, or the reason why it failed", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const played = { name: "fox", mine: "rock", theirs: "scissors", outcome: "won" };
  expect(await runCommand(host, page, "play", ["fox", "rock"])).toEqual(ok(played));
  const rejected = err({ code: "not-met", name: "nobody" });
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
  expect(result).toEqual(err({ code: "not-connected" }));
});

test("replacing a nara deletes what it has cached about others", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const key = `${cachePrefixOf(host.naras.naraFactory.publicKeyOf(host.naras.first().identity))}nara ben`;
  host.values.stored.set(key, "{}");
  await unwrap(runCommand(host, page, "importSoul", [{ soul, name }]));
  expect(host.values.stored.has(key)).toBe(false);
});
