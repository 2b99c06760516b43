import { expect, test } from "vitest";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { refuse } from "../../nara/base/outcome.ts";
import { newSyncEvent } from "../../nara/events/sync-event.ts";
import { bindSoul, formatSoul } from "../../nara/identity/soul.ts";
import { sampleNeighbour } from "../../ui/testing/sample-view.ts";
import {
  accepted,
  ask,
  askAndWait,
  createProfile,
  createTestHost,
  hello,
  stateOf,
  type TestHost,
  type TestPage,
  visit,
} from "../testing/test-host.ts";

const seed = new Uint8Array(32).fill(7);
const zorroSoul = formatSoul(bindSoul(seed, "zorro"));
const dayMs = 86_400_000;

async function replacedNaras(host: TestHost, page: TestPage) {
  const answer = await ask(host, page, "listReplacedNaras", []);
  return answer.ok ? answer.value : [];
}

const replacedNames = async (host: TestHost, page: TestPage): Promise<readonly string[]> =>
  (await replacedNaras(host, page)).map(({ name }) => name);

test("the first run creates and stores a soul, and the next run uses it", async () => {
  const profile = createProfile();
  const first = createTestHost(profile);
  await visit(first);
  const kept = profile.values.stored.get("soul");
  expect(kept).toEqual({
    soul: first.naras.first().identity.soulText,
    name: first.naras.first().identity.name,
  });
  expect(first.naras.first().identity.bondValid).toBe(true);

  const second = createTestHost(createProfile({ soul: kept }));
  await visit(second);
  expect(second.naras.first().identity).toEqual({
    ...first.naras.first().identity,
    isNewborn: false,
  });
});

test("two hosts whose first starts are at the same time share one soul and run one nara", async () => {
  const profile = createProfile();
  const [one, two] = [createTestHost(profile), createTestHost(profile)];
  one.open().send(hello);
  two.open().send(hello);
  await one.pass(100);
  const all = [...one.naras.running(), ...two.naras.running()];
  expect(all.map((nara) => nara.identity.soulText)).toEqual([
    (profile.values.stored.get("soul") as { soul: string }).soul,
  ]);
});

test("a second host of the profile waits, and takes over when the first one ends", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const [one, two] = [createTestHost(profile), createTestHost(profile)];
  const first = await visit(one);
  const second = await visit(two);
  expect(stateOf(second)).toEqual({ status: "elsewhere", name: "zorro" });
  expect(await ask(two, second, "rename", ["other"])).toEqual({
    ok: false,
    refusal: "zorro is open in another tab. Switch to that tab or close it.",
  });

  await ask(one, first, "rename", ["diego"]);
  first.send({ type: "leaving" });
  await one.pass(100);
  expect(one.naras.running()).toEqual([]);
  expect(two.naras.running().map((nara) => nara.identity.name)).toEqual(["diego"]);
  expect(stateOf(second)).toMatchObject({ status: "running", view: { me: { name: "diego" } } });
});

test("a waiting host does not run a soul that was replaced in the meantime", async () => {
  const profile = createProfile();
  const [one, two] = [createTestHost(profile), createTestHost(profile)];
  const first = await visit(one);
  const second = await visit(two);
  await ask(one, first, "importSoul", [{ soul: zorroSoul, name: "zorro" }]);
  await two.pass(100);
  expect(two.naras.all).toEqual([]);
  expect(stateOf(second)).toEqual({ status: "elsewhere", name: "zorro" });
});

test("a host whose only page closed while it waited starts no nara", async () => {
  const profile = createProfile();
  const [one, two] = [createTestHost(profile), createTestHost(profile)];
  const first = await visit(one);
  const second = await visit(two);
  second.send({ type: "leaving" });
  first.send({ type: "leaving" });
  await two.pass(100);
  expect(two.naras.all).toEqual([]);
  expect(await profile.locks.tryTake(`nara ${keyOf(one)}`)).toBeDefined();
});

const corrupt: readonly [string, unknown, string][] = [
  ["no soul's text", { soul: "0OIl", name: "zorro" }, "never contain “0”"],
  ["too short", { soul: "abc", name: "zorro" }, "it has 3 characters"],
  ["an empty text", { soul: "", name: "zorro" }, "it's empty"],
  ["no record at all", 42, "isn't a valid nara"],
  ["nothing but null", null, "isn't a valid nara"],
  ["a name for topics", { soul: zorroSoul, name: "a/+/#" }, "“a/+/#” isn't a valid name"],
];

test.each(corrupt)(
  "stored %s: the page learns why, and it is kept until the person decides",
  async (_, stored, why) => {
    const profile = createProfile({ soul: stored });
    const host = createTestHost(profile);
    const page = await visit(host);
    expect(stateOf(page)).toMatchObject({
      status: "soul-unreadable",
      why: expect.stringContaining(why),
    });
    expect(await ask(host, page, "exportSoul", [])).toMatchObject({ ok: false });
    expect(await ask(host, page, "rename", ["fox"])).toMatchObject({ ok: false });
    await ask(host, page, "inspectSoul", [{ soul: zorroSoul, name: "zorro" }]);
    await ask(host, page, "importSoul", [{ soul: "still no soul", name: "" }]);
    expect(profile.values.stored.get("soul")).toEqual(stored);
    expect(host.naras.all).toEqual([]);

    expect(await ask(host, page, "startAnew", [])).toEqual(accepted);
    expect(stateOf(page)).toMatchObject({ status: "running" });
    expect(profile.values.stored.get("soul")).not.toEqual(stored);
  },
);

test("no nara is created for a person who brings one, until the person wants a new one", async () => {
  const profile = createProfile();
  const host = createTestHost(profile);
  const page = host.open();
  page.send({ ...hello, bringsNara: true });
  await host.pass(20);
  expect(stateOf(page)).toEqual({ status: "no-nara", reason: "requested" });
  expect(profile.values.stored.has("soul")).toBe(false);
  expect(await ask(host, page, "startAnew", [])).toEqual(accepted);
  expect(stateOf(page)).toMatchObject({ status: "running" });
  expect(host.naras.all).toHaveLength(1);
  expect(await replacedNames(host, page)).toEqual([]);
});

test("a nara that is stored here runs, also if the person brings another one", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = host.open();
  page.send({ ...hello, bringsNara: true });
  await host.pass(20);
  expect(stateOf(page)).toMatchObject({ status: "running", view: { me: { name: "zorro" } } });
});

test("an imported soul replaces an unreadable one", async () => {
  const host = createTestHost(createProfile({ soul: "garbage" }));
  const page = await visit(host);
  expect(stateOf(page)).toMatchObject({ stored: "garbage" });
  await ask(host, page, "importSoul", [{ soul: zorroSoul, name: "zorro" }]);
  expect(stateOf(page)).toMatchObject({ status: "running", view: { me: { name: "zorro" } } });
});

test("of two tabs that show an unreadable soul, the second choice does not undo the first", async () => {
  const profile = createProfile({ soul: "garbage" });
  const [one, two] = [createTestHost(profile), createTestHost(profile)];
  const first = await visit(one);
  const second = await visit(two);
  await ask(one, first, "startAnew", []);
  const kept = profile.values.stored.get("soul");
  expect(await ask(two, second, "startAnew", [])).toMatchObject({ ok: false });
  expect(profile.values.stored.get("soul")).toEqual(kept);
  expect(stateOf(second)).toMatchObject({ status: "elsewhere" });
});

test("no nara is born over a damaged database until the person wants one, which lives in memory", async () => {
  const profile = createProfile();
  profile.values.failWith("Internal error");
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(stateOf(page)).toMatchObject({
    status: "soul-unreadable",
    why: expect.stringContaining("Can't read"),
  });
  expect(host.naras.all).toEqual([]);
  await ask(host, page, "startAnew", []);
  expect(stateOf(page)).toMatchObject({ status: "running", storage: "damaged" });
});

test("renaming makes a new seed and bond, and says chau under the old name", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(await ask(host, page, "rename", ["diego"])).toEqual(accepted);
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
])("“%s” is refused as a new name, and named", async (name) => {
  const host = createTestHost();
  const page = await visit(host);
  const answer = await ask(host, page, "rename", [name]);
  expect(answer).toMatchObject({ ok: false, refusal: expect.stringContaining(`“${name}”`) });
  expect(host.naras.all).toHaveLength(1);
});

test("the name of a neighbour is refused as a new name, but not one's own earlier name", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await visit(host);
  const neighbour = { ...sampleNeighbour(1, 0), name: "diego" };
  host.naras.first().change({ neighbours: new Map([["diego", neighbour]]) });
  const refused = refuse("A neighbour is already called diego. Choose another name.");
  expect(await ask(host, page, "previewRename", ["diego"])).toEqual(refused);
  expect(await ask(host, page, "rename", ["diego"])).toEqual(refused);

  const { id } = host.naras.first().identity;
  expect(await ask(host, page, "rename", ["fox"])).toEqual(accepted);
  const earlier = { ...neighbour, name: "zorro", id };
  host.naras.running()[0]!.change({ neighbours: new Map([["zorro", earlier]]) });
  expect(await ask(host, page, "rename", ["zorro"])).toEqual(accepted);
});

test("for a day, a replaced nara can be brought back, and then the other one too", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(await replacedNames(host, page)).toEqual([]);
  const preview = await ask(host, page, "previewRename", ["diego"]);
  await ask(host, page, "rename", ["diego"]);
  expect(host.naras.running()[0]!.identity).toMatchObject({
    id: preview.ok ? preview.value.id : "",
  });
  expect(await replacedNames(host, page)).toEqual(["zorro"]);
  expect(await ask(host, page, "bringBackReplaced", [undefined])).toEqual(accepted);
  expect(profile.values.stored.get("soul")).toEqual({ soul: zorroSoul, name: "zorro" });
  expect(host.naras.running().map(({ identity }) => identity.name)).toEqual(["zorro"]);
  expect(await replacedNames(host, page)).toEqual(["diego"]);
});

test("each replaced nara is kept for a day after it was replaced, the newest one first", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await visit(host);
  await ask(host, page, "rename", ["diego"]);
  const [zorro] = await replacedNaras(host, page);
  await host.pass(dayMs / 2);
  await ask(host, page, "rename", ["fox"]);
  expect(await replacedNames(host, page)).toEqual(["diego", "zorro"]);

  expect(await ask(host, page, "bringBackReplaced", [zorro!.id])).toEqual(accepted);
  expect(host.naras.running().map(({ identity }) => identity.name)).toEqual(["zorro"]);
  expect(await replacedNames(host, page)).toEqual(["fox", "diego"]);
  await host.pass(dayMs / 4);
  await ask(host, page, "rename", ["fox"]);
  expect(await replacedNames(host, page)).toEqual(["zorro", "diego"]);
  await host.pass((dayMs * 3) / 4);
  expect(await replacedNames(host, page)).toEqual(["zorro"]);
});

test("a nara is not replaced if an older replaced one would be lost", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await visit(host);
  for (let count = 0; count < 50; count++) await ask(host, page, "startAnew", []);
  const replaced = await replacedNaras(host, page);
  expect([replaced.length, replaced.at(-1)?.name]).toEqual([50, "zorro"]);
  expect(await ask(host, page, "startAnew", [])).toMatchObject({
    refusal: expect.stringContaining("replaced 50 naras"),
  });
  expect(await replacedNaras(host, page)).toEqual(replaced);
  const { id } = replaced.at(-1)!;
  expect(await ask(host, page, "bringBackReplaced", [id])).toEqual(accepted);
});

test("a nara that an earlier version of the page replaced can be brought back", async () => {
  const profile = createProfile();
  const replacedAtMs = msOf(profile.clock.nowNs());
  profile.values.stored.set("replaced soul", { soul: zorroSoul, name: "zorro", replacedAtMs });
  const host = createTestHost(profile);
  expect(await replacedNames(host, await visit(host))).toEqual(["zorro"]);
});

test("after a day, a replaced soul is deleted", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const host = createTestHost(profile);
  const page = await visit(host);
  await ask(host, page, "rename", ["diego"]);
  await host.pass(dayMs);
  expect(await ask(host, page, "bringBackReplaced", [undefined])).toMatchObject({ ok: false });
  expect(profile.values.stored.get("replaced soul")).toEqual([]);
});

test("renaming to the present name changes nothing", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await visit(host);
  expect(await ask(host, page, "rename", ["zorro"])).toMatchObject({ ok: true });
  expect(host.naras.all).toHaveLength(1);
});

test("a page learns that its soul was deleted when it says hello again", async () => {
  const profile = createProfile();
  const host = createTestHost(profile);
  const page = await visit(host);
  const soul = profile.values.stored.get("soul");
  profile.values.stored.clear();
  page.send(hello);
  await host.pass(20);
  expect(stateOf(page)).toMatchObject({ status: "running", storage: "cleared" });
  await ask(host, page, "storeAgain", []);
  expect(stateOf(page)).toMatchObject({ storage: "working" });
  expect(profile.values.stored.get("soul")).toEqual(soul);
});

test("a soul is exported and imported again, also with white space around it", async () => {
  const origin = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const exported = await ask(origin, await visit(origin), "exportSoul", []);
  expect(exported).toEqual({ ok: true, value: { soul: zorroSoul, name: "zorro" } });

  const host = createTestHost();
  const page = await visit(host);
  const before = host.naras.first();
  const soul = ` ${zorroSoul}\n`;
  expect(await ask(host, page, "inspectSoul", [{ soul, name: "zorro" }])).toMatchObject({
    value: { name: "zorro", bondValid: true, same: false },
  });
  expect(host.naras.all).toEqual([before]);
  await ask(host, page, "importSoul", [{ soul, name: "zorro" }]);
  expect(host.naras.running().map((nara) => nara.identity.name)).toEqual(["zorro"]);
  expect(before.calls).toEqual(["start", "stop"]);
  expect(await ask(host, page, "inspectSoul", [{ soul, name: "zorro" }])).toMatchObject({
    value: { same: true },
  });
});

test("a soul can be imported under another name, and the broken bond is reported", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const inspected = await ask(host, page, "inspectSoul", [{ soul: zorroSoul, name: "diego" }]);
  expect(inspected).toMatchObject({ value: { name: "diego", bondValid: false } });
  const unnamed = await ask(host, page, "inspectSoul", [{ soul: zorroSoul, name: "" }]);
  expect(unnamed).toMatchObject({
    value: { bondValid: false, name: expect.stringMatching(/^\w+-\w+-\d{3}$/) },
  });
});

test("a name that only the reference gives is accepted with the soul that was made for it", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const soul = formatSoul(bindSoul(seed, "El_Zorro"));
  expect(await ask(host, page, "importSoul", [{ soul, name: "El_Zorro" }])).toMatchObject({
    ok: true,
  });
  expect(host.naras.running()[0]!.identity.name).toBe("El_Zorro");
});

test("refusals never contain a soul", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const answer = await ask(host, page, "importSoul", [{ soul: `${zorroSoul}0`, name: "" }]);
  expect(answer).toMatchObject({ ok: false });
  expect(JSON.stringify(answer)).not.toContain(zorroSoul.slice(0, 8));
});

test("when the last page closes during a change, no nara runs afterwards", async () => {
  const host = createTestHost();
  const page = await visit(host);
  page.send({ type: "command", id: 1, name: "startAnew", input: [] });
  page.send({ type: "leaving" });
  await host.pass(10_000);
  expect(host.naras.running()).toEqual([]);
  const lockFree = await host.locks.tryTake(`nara ${keyOf(host)}`);
  expect(lockFree).toBeDefined();
});

test("a nara that does not stop in time does not delay the next one", async () => {
  const host = createTestHost();
  const page = await visit(host);
  host.naras.first().hang();
  page.send({ type: "command", id: 1, name: "startAnew", input: [] });
  await host.pass(2900);
  expect(host.naras.all).toHaveLength(1);
  await host.pass(200);
  expect(host.naras.all).toHaveLength(2);
});

function keyOf(host: TestHost): string {
  return host.naras.maker.publicKeyOf(host.naras.first().identity);
}

test("a nara that was opened on another device rests here, until the person brings it back", async () => {
  const profile = createProfile({ soul: { soul: zorroSoul, name: "zorro" } });
  const [host, other] = [createTestHost(profile), createTestHost(profile)];
  const page = await visit(host);
  await visit(other);
  host.naras.first().openOnOtherDevice();
  await host.pass(20);
  expect(stateOf(page)).toEqual({ status: "on-other-device", name: "zorro", isSyncOff: false });
  expect(host.naras.first().calls).toEqual(["start", "stop without chau"]);
  expect(other.naras.all).toEqual([]);
  expect(await ask(host, page, "play", ["bob", "rock"])).toMatchObject({
    refusal: "zorro is open on another device. Choose “Use here” first.",
  });
  expect(await ask(host, page, "useHere", [])).toEqual(accepted);
  expect(stateOf(page)).toMatchObject({ status: "running" });
  expect(host.naras.running().map((nara) => nara.life())).toEqual([host.naras.first().life()]);
});

test("a nara visits the readers of a website, and has its memories again when it returns", async () => {
  const host = createTestHost();
  const page = await visit(host);
  const { memories } = host.naras.first();
  memories.push(newSyncEvent("social", 1n, { type: "tease", actor: "alice" }));
  const goTo = (village: string) => askAndWait(host, page, "goToVillage", [village]);
  expect(await goTo("blog.example")).toEqual(accepted);
  expect(stateOf(page)).toMatchObject({ status: "running", village: "blog.example" });
  const [visiting] = host.naras.running();
  expect(visiting?.settings()).toMatchObject({
    plazaUrl: "wss://plaza.example/mqtt/blog.example",
    relayUrl: "",
  });
  expect(visiting?.memories).toEqual([]);

  expect(await goTo("")).toEqual(accepted);
  expect(stateOf(page)).toMatchObject({ status: "running", village: "" });
  const [back] = host.naras.running();
  await expect.poll(() => back?.memories).toEqual(memories);
  expect(host.naras.all.map(({ calls }) => calls)).toEqual([
    ["start", "stop"],
    ["start", "stop"],
    ["start"],
  ]);
});

test("a nara whose name somebody chose cannot visit a website, because no one would see it", async () => {
  const host = createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } }));
  const page = await visit(host);
  expect(await ask(host, page, "goToVillage", ["blog.example"])).toMatchObject({
    refusal: expect.stringContaining("no one would see zorro"),
  });
  expect(host.naras.running()).toEqual([host.naras.first()]);
});

test("a host that rests lets another one of this browser run the nara after its last page closed", async () => {
  const profile = createProfile();
  const [host, other] = [createTestHost(profile), createTestHost(profile)];
  const page = await visit(host);
  await visit(other);
  host.naras.first().openOnOtherDevice();
  await host.pass(20);
  page.send({ type: "leaving" });
  await host.pass(100);
  expect(other.naras.running()).toHaveLength(1);
});

test("a nara that was offline syncs before it leaves to another device", async () => {
  const host = createTestHost();
  await visit(host);
  const nara = host.naras.first();
  nara.change({
    sync: { state: "offline", isEnabled: true, hasUserData: true, syncedAtMs: undefined },
  });
  nara.openOnOtherDevice();
  await host.pass(20);
  expect(nara.calls).toEqual(["start", "sync", "stop without chau"]);
});

test("another device can unwrap a soul only with the right code", async () => {
  const [from, to] = [
    createTestHost(createProfile({ soul: { soul: zorroSoul, name: "zorro" } })),
    createTestHost(),
  ];
  const wrapped = await ask(from, await visit(from), "wrapSoul", ["right"]);
  if (!wrapped.ok) throw new Error(wrapped.refusal);
  const page = await visit(to);
  const unwrap = (key: string) => ask(to, page, "unwrapSoul", [key, wrapped.value]);
  expect(await unwrap("wrong")).toMatchObject({ ok: false });
  expect(await unwrap("right")).toMatchObject({
    value: { soul: zorroSoul, name: "zorro", same: false },
  });
});
