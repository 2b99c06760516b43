import { expect, test, vi } from "vitest";
import { err } from "../../nara/base/result.ts";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { bindSoul, formatSoul } from "../../nara/identity/soul.ts";
import { sampleNeighbour } from "../../ui/testing/sample-view.ts";
import { guestWorkerName } from "../base/worker-names.ts";
import {
  createProfile,
  createTestHost,
  hello,
  okResult,
  openPage,
  runCommand,
  stateOf,
  type TestHost,
  type TestPage,
} from "../testing/test-host.ts";

const seed = new Uint8Array(32).fill(7);
const zorroSoul = formatSoul(bindSoul(seed, "zorro"));
const dayMs = 86_400_000;

async function replacedNaras(host: TestHost, page: TestPage) {
  const result = await runCommand(host, page, "listReplacedNaras", []);
  return result.ok ? result.value : [];
}

const replacedNames = async (host: TestHost, page: TestPage): Promise<readonly string[]> =>
  (await replacedNaras(host, page)).map(({ name }) => name);

test("the first run creates and stores a soul, and the next run uses it", async () => {
  const profile = createProfile();
  const first = createTestHost(profile);
  await openPage(first);
  const storedSoul = profile.values.stored.get("soul");
  expect(storedSoul).toEqual({
    soul: first.naras.first().identity.soulText,
    name: first.naras.first().identity.name,
  });
  expect(first.naras.first().identity.bondValid).toBe(true);

  const second = createTestHost(createProfile({ soul: storedSoul }));
  await openPage(second);
  expect(second.naras.first().identity).toEqual({
    ...first.naras.first().identity,
    isNewborn: false,
  });
});

test("a new soul never ignores both people's teases and postcards", async () => {
  for (let round = 0; round < 20; round++) {
    const host = createTestHost();
    await runCommand(host, await openPage(host), "startAnew", []);
    for (const { identity } of [host.naras.first(), ...host.naras.running()]) {
      const { chill, sociability } = identity.personality;
      expect(sociability >= 30 || (sociability >= 20 && chill <= 70)).toBe(true);
    }
  }
});

test("two hosts that start for the first time concurrently share one soul and run one nara", async () => {
  const profile = createProfile();
  const [hostA, hostB] = [createTestHost(profile), createTestHost(profile)];
  hostA.open().send(hello);
  hostB.open().send(hello);
  await hostA.pass(100);
  const all = [...hostA.naras.running(), ...hostB.naras.running()];
  expect(all.map((nara) => nara.identity.soulText)).toEqual([
    (profile.values.stored.get("soul") as { soul: string }).soul,
  ]);
});

test("a second host of the profile waits, and takes over when the first one ends", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const [hostA, hostB] = [createTestHost(profile), createTestHost(profile)];
  const first = await openPage(hostA);
  const second = await openPage(hostB);
  expect(stateOf(second)).toEqual({ status: "elsewhere", name: "zorro" });
  expect(await runCommand(hostB, second, "rename", ["other"])).toEqual({
    ok: false,
    error: { code: "use-other-tab", name: "zorro" },
  });

  await runCommand(hostA, first, "rename", ["diego"]);
  first.send({ type: "leaving" });
  await hostA.pass(100);
  expect(hostA.naras.running()).toEqual([]);
  expect(hostB.naras.running().map((nara) => nara.identity.name)).toEqual(["diego"]);
  expect(stateOf(second)).toMatchObject({ status: "running", view: { me: { name: "diego" } } });
});

test("a waiting host does not run a soul that was replaced in the meantime", async () => {
  const profile = createProfile();
  const [hostA, hostB] = [createTestHost(profile), createTestHost(profile)];
  const first = await openPage(hostA);
  const second = await openPage(hostB);
  await runCommand(hostA, first, "importSoul", [{ soul: zorroSoul, name: "zorro" }]);
  await hostB.pass(100);
  expect(hostB.naras.all).toEqual([]);
  expect(stateOf(second)).toEqual({ status: "elsewhere", name: "zorro" });
});

test("a host whose only page closed while it waited starts no nara", async () => {
  const profile = createProfile();
  const [hostA, hostB] = [createTestHost(profile), createTestHost(profile)];
  const first = await openPage(hostA);
  const second = await openPage(hostB);
  second.send({ type: "leaving" });
  first.send({ type: "leaving" });
  await hostB.pass(100);
  expect(hostB.naras.all).toEqual([]);
  expect(await profile.locks.tryAcquire(`nara ${keyOf(hostA)}`)).toBeDefined();
});

const corrupt: readonly [string, unknown, object][] = [
  [
    "an invalid character",
    { soul: "0OIl", name: "zorro" },
    { code: "soul-character", character: "0" },
  ],
  ["too short", { soul: "abc", name: "zorro" }, { code: "soul-length", length: 3 }],
  ["an empty text", { soul: "", name: "zorro" }, { code: "empty-soul" }],
  ["a number", 42, { code: "not-a-soul" }],
  ["null", null, { code: "not-a-soul" }],
  ["a name with MQTT wildcards", { soul: zorroSoul, name: "a/+/#" }, { code: "invalid-name" }],
];

test.each(corrupt)(
  "a corrupt stored soul (%s) is reported, and preserved until the user decides",
  async (_, stored, error) => {
    const profile = createProfile({ soul: stored });
    const host = createTestHost(profile);
    const page = await openPage(host);
    expect(stateOf(page)).toMatchObject({
      status: "soul-unreadable",
      error,
    });
    expect(await runCommand(host, page, "exportSoul", [])).toMatchObject({ ok: false });
    expect(await runCommand(host, page, "rename", ["fox"])).toMatchObject({ ok: false });
    await runCommand(host, page, "inspectSoul", [{ soul: zorroSoul, name: "zorro" }]);
    await runCommand(host, page, "importSoul", [{ soul: "still no soul", name: "" }]);
    expect(profile.values.stored.get("soul")).toEqual(stored);
    expect(host.naras.all).toEqual([]);

    expect(await runCommand(host, page, "startAnew", [])).toEqual(okResult);
    expect(stateOf(page)).toMatchObject({ status: "running" });
    expect(profile.values.stored.get("soul")).not.toEqual(stored);
  },
);

test("no nara is created for a user who is about to sign in, until they request a new one", async () => {
  const profile = createProfile();
  const host = createTestHost(profile);
  const page = host.open();
  page.send({ ...hello, bringsNara: true });
  await host.pass(20);
  expect(stateOf(page)).toEqual({ status: "no-nara", reason: "requested" });
  expect(profile.values.stored.has("soul")).toBe(false);
  expect(await runCommand(host, page, "startAnew", [])).toEqual(okResult);
  expect(stateOf(page)).toMatchObject({ status: "running" });
  expect(host.naras.all).toHaveLength(1);
  expect(await replacedNames(host, page)).toEqual([]);
});

test("a stored nara runs even if the user is about to sign in with another one", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = host.open();
  page.send({ ...hello, bringsNara: true });
  await host.pass(20);
  expect(stateOf(page)).toMatchObject({ status: "running", view: { me: { name: "zorro" } } });
});

test("an imported soul replaces an unreadable one", async () => {
  const host = createTestHost(createProfile({ soul: "garbage" }));
  const page = await openPage(host);
  expect(stateOf(page)).toMatchObject({ stored: "garbage" });
  await runCommand(host, page, "importSoul", [{ soul: zorroSoul, name: "zorro" }]);
  expect(stateOf(page)).toMatchObject({ status: "running", view: { me: { name: "zorro" } } });
});

test("of two tabs that show an unreadable soul, the second choice does not undo the first", async () => {
  const profile = createProfile({ soul: "garbage" });
  const [hostA, hostB] = [createTestHost(profile), createTestHost(profile)];
  const first = await openPage(hostA);
  const second = await openPage(hostB);
  await runCommand(hostA, first, "startAnew", []);
  const storedSoul = profile.values.stored.get("soul");
  expect(await runCommand(hostB, second, "startAnew", [])).toMatchObject({ ok: false });
  expect(profile.values.stored.get("soul")).toEqual(storedSoul);
  expect(stateOf(second)).toMatchObject({ status: "elsewhere" });
});

test("with a damaged database, no nara is created until the user requests one, which then runs in memory", async () => {
  const profile = createProfile();
  profile.values.failWith("Internal error");
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(stateOf(page)).toMatchObject({
    status: "soul-unreadable",
    error: { code: "storage-unreadable" },
  });
  expect(host.naras.all).toEqual([]);
  await runCommand(host, page, "startAnew", []);
  expect(stateOf(page)).toMatchObject({ status: "running", storage: "damaged" });
});

test("renaming makes a new seed and bond, and says chau under the old name", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(await runCommand(host, page, "rename", ["diego"])).toEqual(okResult);
  const [before, after] = host.naras.all;
  expect(before!.calls).toEqual(["start", "stop"]);
  expect(after!.identity).toMatchObject({ name: "diego", bondValid: true });
  expect(after!.settings().invitedBy, "it stays in its village").toBe("zorro");
  expect(after!.identity.soul.seed).not.toEqual(seed);
  expect(profile.values.stored.get("soul")).toEqual({
    soul: after!.identity.soulText,
    name: "diego",
  });
  expect(stateOf(page)).toMatchObject({ status: "running", view: { me: { name: "diego" } } });
});

test.each([
  "",
  "Upper",
  "under_score",
  "-dash",
  "a".repeat(64),
  "ñandú",
  "a/b",
  "mynara",
  "debian-box",
])("“%s” is rejected as a new name, and the error quotes it", async (name) => {
  const host = createTestHost();
  const page = await openPage(host);
  const result = await runCommand(host, page, "rename", [name]);
  expect(result).toMatchObject({ ok: false, error: { name } });
  expect(host.naras.all).toHaveLength(1);
});

test("a neighbour's name is rejected as a new name, but the nara's own earlier name is accepted", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await openPage(host);
  const neighbour = { ...sampleNeighbour(1, 0), name: "diego" };
  host.naras.first().change({ neighbours: new Map([["diego", neighbour]]) });
  const rejected = err({ code: "name-taken", name: "diego" });
  expect(await runCommand(host, page, "previewRename", ["diego"])).toEqual(rejected);
  expect(await runCommand(host, page, "rename", ["diego"])).toEqual(rejected);

  const { id } = host.naras.first().identity;
  expect(await runCommand(host, page, "rename", ["fox"])).toEqual(okResult);
  const earlier = { ...neighbour, name: "zorro", id };
  host.naras.running()[0]!.change({ neighbours: new Map([["zorro", earlier]]) });
  expect(await runCommand(host, page, "rename", ["zorro"])).toEqual(okResult);
});

test("a replaced nara can be restored, and its replacement is then archived in turn", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(await replacedNames(host, page)).toEqual([]);
  const preview = await runCommand(host, page, "previewRename", ["diego"]);
  await runCommand(host, page, "rename", ["diego"]);
  expect(host.naras.running()[0]!.identity).toMatchObject({
    id: preview.ok ? preview.value.id : "",
  });
  expect(await replacedNames(host, page)).toEqual(["zorro"]);
  expect(await runCommand(host, page, "bringBackReplaced", [undefined])).toEqual(okResult);
  expect(profile.values.stored.get("soul")).toEqual({ soul: zorroSoul, name: "zorro" });
  expect(host.naras.running().map(({ identity }) => identity.name)).toEqual(["zorro"]);
  expect(await replacedNames(host, page)).toEqual(["diego"]);
});

test("replaced naras are listed newest first, and never expire", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await openPage(host);
  await runCommand(host, page, "rename", ["diego"]);
  const [zorro] = await replacedNaras(host, page);
  await host.pass(dayMs / 2);
  await runCommand(host, page, "rename", ["fox"]);
  expect(await replacedNames(host, page)).toEqual(["diego", "zorro"]);

  expect(await runCommand(host, page, "bringBackReplaced", [zorro!.id])).toEqual(okResult);
  expect(host.naras.running().map(({ identity }) => identity.name)).toEqual(["zorro"]);
  expect(await replacedNames(host, page)).toEqual(["fox", "diego"]);
  await host.pass(dayMs / 4);
  await runCommand(host, page, "rename", ["fox"]);
  expect(await replacedNames(host, page)).toEqual(["zorro", "diego"]);
  await host.pass(1000 * dayMs);
  expect(await replacedNames(host, page)).toEqual(["zorro", "diego"]);
});

test("an embed does not retain the soul of a guest that has been adopted", async () => {
  const host = createTestHost({ ...createProfile(), workerName: guestWorkerName("blog.example") });
  const page = await openPage(host);
  expect(await runCommand(host, page, "startAnew", [])).toEqual(okResult);
  expect(await replacedNames(host, page)).toEqual([]);
});

test("the archive retains an entry that it cannot parse", async () => {
  const damaged = { soul: zorroSoul };
  const host = createTestHost(createProfile({ "replaced soul": [damaged] }));
  await runCommand(host, await openPage(host), "startAnew", []);
  expect(host.values.stored.get("replaced soul")).toEqual([expect.anything(), damaged]);
});

test.each([
  ["soul", "QuotaExceededError"],
  ["settings", "Internal error"],
  ["erased ", "Internal error"],
])("no nara starts if reading “%s” fails with %s", async (prefix, reason) => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  host.values.failWith(reason, prefix);
  expect(stateOf(await openPage(host))?.status).toBe("soul-unreadable");
  expect(host.naras.all).toEqual([]);
});

test("a single failed read creates no nara, which would overwrite the recovery cookie", async () => {
  const host = createTestHost();
  vi.spyOn(host.values, "get").mockRejectedValueOnce(new Error("Internal error"));
  expect(stateOf(await openPage(host))?.status).toBe("soul-unreadable");
  expect(host.values.stored.size).toBe(0);
});

test("an unreadable archive is an error, and is not overwritten", async () => {
  const archive = [{ soul: zorroSoul, name: "zorro", replacedAtMs: 1 }];
  const host = createTestHost(createProfile({ "replaced soul": archive }));
  const page = await openPage(host);
  host.values.failWith("Internal error", "replaced soul");
  for (const name of ["listReplacedNaras", "startAnew"] as const)
    expect(await runCommand(host, page, name, [])).toEqual(
      err(expect.objectContaining({ code: "storage-unreadable" })),
    );
  host.values.failWith(undefined);
  await runCommand(host, page, "storeAgain", []);
  expect(await replacedNames(host, page)).toEqual(["zorro"]);
});

test("renaming to the current name changes nothing", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await openPage(host);
  expect(await runCommand(host, page, "rename", ["zorro"])).toMatchObject({ ok: true });
  expect(host.naras.all).toHaveLength(1);
});

test("a page learns that its soul was deleted when it says hello again", async () => {
  const profile = createProfile();
  const host = createTestHost(profile);
  const page = await openPage(host);
  const soul = profile.values.stored.get("soul");
  profile.values.stored.clear();
  page.send(hello);
  await host.pass(20);
  expect(stateOf(page)).toMatchObject({ status: "running", storage: "cleared" });
  await runCommand(host, page, "storeAgain", []);
  expect(stateOf(page)).toMatchObject({ storage: "working" });
  expect(profile.values.stored.get("soul")).toEqual(soul);
});

test("a soul can be exported and imported, even with surrounding whitespace", async () => {
  const origin = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const exported = await runCommand(origin, await openPage(origin), "exportSoul", []);
  expect(exported).toEqual({ ok: true, value: { soul: zorroSoul, name: "zorro" } });

  const host = createTestHost();
  const page = await openPage(host);
  const before = host.naras.first();
  const soul = ` ${zorroSoul}\n`;
  expect(await runCommand(host, page, "inspectSoul", [{ soul, name: "zorro" }])).toMatchObject({
    value: { name: "zorro", bondValid: true, same: false },
  });
  expect(host.naras.all).toEqual([before]);
  await runCommand(host, page, "importSoul", [{ soul, name: "zorro" }]);
  expect(host.naras.running().map((nara) => nara.identity.name)).toEqual(["zorro"]);
  expect(before.calls).toEqual(["start", "stop"]);
  expect(await runCommand(host, page, "inspectSoul", [{ soul, name: "zorro" }])).toMatchObject({
    value: { same: true },
  });
});

test("a soul can be imported under another name, and the broken bond is reported", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const inspected = await runCommand(host, page, "inspectSoul", [
    { soul: zorroSoul, name: "diego" },
  ]);
  expect(inspected).toMatchObject({ value: { name: "diego", bondValid: false } });
  const unnamed = await runCommand(host, page, "inspectSoul", [{ soul: zorroSoul, name: "" }]);
  expect(unnamed).toMatchObject({
    value: { bondValid: false, name: expect.stringMatching(/^\w+-\w+-\d{3}$/) },
  });
});

test("a name that only the reference implementation allows is accepted with the soul that is bonded to it", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const soul = formatSoul(bindSoul(seed, "El_Zorro"));
  expect(await runCommand(host, page, "importSoul", [{ soul, name: "El_Zorro" }])).toMatchObject({
    ok: true,
  });
  expect(host.naras.running()[0]!.identity.name).toBe("El_Zorro");
});

test("errors never contain a soul", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const result = await runCommand(host, page, "importSoul", [{ soul: `${zorroSoul}0`, name: "" }]);
  expect(result).toMatchObject({ ok: false });
  expect(JSON.stringify(result)).not.toContain(zorroSoul.slice(0, 8));
});

test("when the last page closes during a change, no nara runs afterwards", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  page.send({ type: "command", id: 1, name: "startAnew", input: [] });
  page.send({ type: "leaving" });
  await host.pass(10_000);
  expect(host.naras.running()).toEqual([]);
  const lockFree = await host.locks.tryAcquire(`nara ${keyOf(host)}`);
  expect(lockFree).toBeDefined();
});

test("a nara that hangs while stopping delays the next one only until the timeout", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  host.naras.first().hang();
  page.send({ type: "command", id: 1, name: "startAnew", input: [] });
  await host.pass(2900);
  expect(host.naras.all).toHaveLength(1);
  await host.pass(200);
  expect(host.naras.all).toHaveLength(2);
});

function keyOf(host: TestHost): string {
  return host.naras.naraFactory.publicKeyOf(host.naras.first().identity);
}

test("a nara that is opened on another device stops here, until the user chooses to use it here", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const [host, other] = [createTestHost(profile), createTestHost(profile)];
  const page = await openPage(host);
  await openPage(other);
  host.naras.first().openOnOtherDevice();
  await host.pass(20);
  expect(stateOf(page)).toEqual({ status: "on-other-device", name: "zorro", isSyncOff: false });
  expect(host.naras.first().calls).toEqual(["start", "stop without chau"]);
  expect(other.naras.all).toEqual([]);
  expect(await runCommand(host, page, "play", ["bob", "rock"])).toMatchObject({
    error: { code: "on-other-device", name: "zorro" },
  });
  expect(await runCommand(host, page, "useHere", [])).toEqual(okResult);
  expect(stateOf(page)).toMatchObject({ status: "running" });
  expect(host.naras.running().map((nara) => nara.life())).toEqual([host.naras.first().life()]);
});

test("a nara can visit a website village, and gets its ledger back when it returns", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  const { memories } = host.naras.first();
  memories.push(newSyncEvent("social", 1n, { type: "tease", actor: "alice" }));
  const goTo = (village?: string) => runCommand(host, page, "goToVillage", [village]);
  expect(await goTo("blog.example")).toEqual(okResult);
  expect(stateOf(page)).toMatchObject({ status: "running", village: "blog.example" });
  const [visiting] = host.naras.running();
  expect(visiting?.settings()).toMatchObject({
    plazaUrl: "wss://plaza.example/mqtt/blog.example",
    relayUrl: undefined,
  });
  expect(await visiting?.ledgerAfterImports()).toEqual([]);

  expect(await goTo(undefined)).toEqual(okResult);
  expect(stateOf(page)).toMatchObject({ status: "running", village: undefined });
  const [back] = host.naras.running();
  expect(await back?.ledgerAfterImports()).toEqual(memories);
  expect(host.naras.all.map(({ calls }) => calls)).toEqual([
    ["start", "stop"],
    ["start", "stop"],
    ["start"],
  ]);
});

test("a nara with a custom name cannot visit a website village, where it would be hidden", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await openPage(host);
  expect(await runCommand(host, page, "goToVillage", ["blog.example"])).toMatchObject({
    error: expect.objectContaining({ code: "hidden-name" }),
  });
  expect(host.naras.running()).toEqual([host.naras.first()]);
});

test("a displaced host releases its lock when its last page closes, so that another host can run the nara", async () => {
  const profile = createProfile();
  const [host, other] = [createTestHost(profile), createTestHost(profile)];
  const page = await openPage(host);
  await openPage(other);
  host.naras.first().openOnOtherDevice();
  await host.pass(20);
  page.send({ type: "leaving" });
  await host.pass(100);
  expect(other.naras.running()).toHaveLength(1);
});

test("another device can unwrap a soul only with the right code", async () => {
  const [from, to] = [
    createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } })),
    createTestHost(),
  ];
  const wrapped = await runCommand(from, await openPage(from), "wrapSoul", ["right"]);
  if (!wrapped.ok) throw new Error(wrapped.error.code);
  const page = await openPage(to);
  const unwrap = (key: string) => runCommand(to, page, "unwrapSoul", [key, wrapped.value]);
  expect(await unwrap("wrong")).toMatchObject({ ok: false });
  expect(await unwrap("right")).toMatchObject({
    value: { soul: zorroSoul, name: "zorro", same: false },
  });
});

test("starting over brings back neither a deleted nara nor one that has signed this device out", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await openPage(host);
  await runCommand(host, page, "rename", ["diego"]);
  expect(await runCommand(host, page, "renameAndErase", ["fox"])).toEqual(okResult);
  expect(await replacedNames(host, page)).toEqual(["zorro"]);
  const refusal = (name: string) => err({ code: "name-used-before", name });
  expect(await runCommand(host, page, "renameAndErase", ["diego"])).toEqual(refusal("diego"));

  host.naras.running()[0]!.signOutElsewhere();
  await host.pass(10_000);
  expect(stateOf(page)?.status).toBe("no-nara");
  expect(await runCommand(host, page, "bringBackReplaced", [undefined])).toEqual(okResult);
  expect(await runCommand(host, page, "rename", ["fox"])).toEqual(refusal("fox"));
});
