/** Tests the host with a browser's stored data (tests/fixtures/browser/README.md). */
import { readFileSync } from "node:fs";
import { assert, expect, test, vi } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createIdleNara } from "../../app/testing/idle-nara.ts";
import { createRecord } from "../../app/user-data/records.ts";
import { userDataService } from "../../app/user-data/user-data.ts";
import { withDelta } from "../../app/view/view-parts.ts";
import { nsOfMs } from "../../nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { defaultPreferences } from "../../nara/identity/preferences.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createFakeNaras } from "../testing/fake-naras.ts";
import {
  createProfile,
  createTestHost,
  okResult,
  openPage,
  type Profile,
  runCommand,
  stateOf,
} from "../testing/test-host.ts";
import { createHostStorage } from "./storage.ts";
import { keepUnreadableValues } from "./unreadable-values.ts";

const fixture = (name: string): string =>
  readFileSync(new URL(`../../../tests/fixtures/browser/${name}`, import.meta.url), "utf8");
const entries = JSON.parse(fixture("indexed-db.json"));
const [soul = "", userData] = fixture("ana-fern.soul.txt").split("\n");
const backup = { soul, name: "ana-fern", userData };

/** Returns the stored profile a week after it was written. */
const storedProfile = (): Profile => ({
  ...createProfile(entries),
  clock: createVirtualClock({
    startNs: nsOfMs(entries["replaced soul"][0].replacedAtMs + 7 * 86_400_000),
  }),
});

/** Starts a host whose naras have real user data, but no network. */
async function openBrowser(profile: Profile) {
  const fakes = createFakeNaras();
  const host = createTestHost(profile, {
    ...fakes,
    naraFactory: {
      publicKeyOf: ({ soul }) => encodeBase64(createNobleCrypto().keyPair(soul.seed).publicKey),
      create(identity, ...rest) {
        const device = createHostStorage(profile.values);
        const { runtime, view, watch, flushView, importUserData } = createIdleNara(
          [],
          profile.clock,
          {
            identity,
            device,
          },
        );
        const { commands } = runtime;
        const userData = runtime.apiOf(userDataService);
        return {
          ...fakes.naraFactory.create(identity, ...rest),
          view: () => ({
            ...view(),
            outbox: [],
            ownName: { refusal: undefined, formerName: undefined },
          }),
          watch,
          flushView,
          importUserData,
          commands,
          userData,
        };
      },
    },
  });
  const page = await openPage(host);
  const view = () => {
    const state = stateOf(page);
    assert(state?.status === "running");
    const lastSnapshot = page.received.findLastIndex(({ type }) => type === "state");
    return page.received
      .slice(lastSnapshot)
      .flatMap((message) => (message.type === "delta" ? [message.delta] : []))
      .reduce(withDelta, state.view);
  };
  return { host, page, view };
}

/** Saves the backup file of the current or a replaced nara, and reads it again. */
async function saveAndRead(
  { host, page }: Pick<Awaited<ReturnType<typeof openBrowser>>, "host" | "page">,
  id?: string,
) {
  const { text } = await unwrap(runCommand(host, page, "exportBackup", [id]));
  return unwrap(runCommand(host, page, "readBackup", [{ text, fileName: "", name: "" }]));
}

const ana = { ...defaultPreferences, nickname: "Ana", teasesOthers: false };
const album = { value: expect.arrayContaining([expect.objectContaining({ text: "Greetings" })]) };

async function expectAnasData({ host, page, view }: Awaited<ReturnType<typeof openBrowser>>) {
  expect(view()).toMatchObject({
    me: { name: "ana-fern" },
    unreadableRecords: [],
    preferences: ana,
    friends: { all: [{ nickname: "Ben", game: { state: "my turn" }, score: { won: 1, lost: 1 } }] },
    plant: { steps: 2 },
    recoveryKeys: { all: [{ type: "link" }] },
  });
  const history = await runCommand(host, page, "historyWith", [view().friends!.all[0]!.key]);
  expect(history).toMatchObject({
    value: expect.arrayContaining([
      expect.objectContaining({ text: "Dear Ana", isMine: false }),
      expect.objectContaining({ text: "Dear Ben", state: "delivered" }),
    ]),
  });
  expect(await runCommand(host, page, "listAlbumItems", [])).toMatchObject(album);
  expect(await runCommand(host, page, "readNote", [])).toMatchObject({
    value: { note: { text: "buy milk" } },
  });
}

test("the device data of an earlier build loads, including its replaced nara", async () => {
  const browser = await openBrowser(storedProfile());
  const { host, page, view } = browser;
  await expectAnasData(browser);
  expect(stateOf(page)).toMatchObject({ settings: { publicWebApi: true } });

  expect(await runCommand(host, page, "bringBackReplaced", [undefined])).toEqual(okResult);
  expect(view()).toMatchObject({ preferences: { nickname: "Annie" }, friends: { all: [] } });
});

test("data without a version gets the first one at the next write", async () => {
  const { host, page } = await openBrowser(storedProfile());
  await runCommand(host, page, "setSyncEnabled", [false]);
  expect(host.values.stored.get("format")).toBe(1);
});

test("data of a newer version is reported, and no command changes it", async () => {
  const newer = { ...entries, format: 2 };
  const { host, page } = await openBrowser(createProfile(newer));
  expect(stateOf(page)).toMatchObject({ error: { code: "storage-newer" } });
  await runCommand(host, page, "startAnew", []);
  await runCommand(host, page, "importSoul", [backup]);
  await runCommand(host, page, "storeAgain", []);
  expect(Object.fromEntries(host.values.stored)).toEqual(newer);
});

test("a running nara stops writing when a newer version upgrades its data", async () => {
  const { host, page } = await openBrowser(storedProfile());
  const before = new Map(host.values.stored.set("format", 2));
  expect((await runCommand(host, page, "setSyncEnabled", [false])).ok).toBe(false);
  await runCommand(host, page, "rename", ["quiet-fern"]);
  expect(host.values.stored).toEqual(before);
});

test("each record whose value is damaged is reported at the start", async () => {
  const damaged = Object.entries(entries)
    .filter(([key]) => key.startsWith("data of v3KP"))
    .filter(([key]) => key.includes(" record "))
    .map(([key, json]) => [key, JSON.stringify({ ...JSON.parse(json as string), value: 1.5 })]);
  const { view } = await openBrowser(createProfile({ ...entries, ...Object.fromEntries(damaged) }));
  expect(view().unreadableRecords).toEqual(
    damaged.map(([key]) => key!.slice(key!.indexOf("record "))).sort(),
  );
});

test("unreadable archived souls, settings and unsent postcards are reported, also after later writes", async () => {
  expect(await keepUnreadableValues(createHostStorage(storedProfile().values))).toEqual([]);
  const [valid] = entries["replaced soul"];
  const damaged = { settings: { transport: "pigeon" }, "unsent postcards": { messages: ["Hi"] } };
  const archive = [valid, "garbage", { ...valid, soul: "0" }];
  const { values } = createProfile({ ...entries, ...damaged, "replaced soul": archive });
  const storage = createHostStorage(values);
  const names = await keepUnreadableValues(storage);
  expect(names).toHaveLength(4);
  for (const key of Object.keys(damaged)) await storage.set(key, undefined);
  expect(await keepUnreadableValues(createHostStorage(values))).toEqual(names);
  expect([...values.stored.values()]).toEqual(
    expect.arrayContaining([archive, ...Object.values(damaged)]),
  );
});

test("a replaced nara with unknown fields and without settings can be brought back", async () => {
  const { soul, name } = entries["replaced soul"][0];
  const replaced = [{ soul, name, replacedAtMs: 0, isPinned: true }];
  const { host, page, view } = await openBrowser(
    createProfile({ ...entries, "replaced soul": replaced }),
  );
  expect(await runCommand(host, page, "bringBackReplaced", [undefined])).toEqual(okResult);
  expect(view()).toMatchObject({ me: { name }, preferences: { nickname: "Annie" } });
});

test("a rename atomically copies the preferences, the album and the sync setting", async () => {
  const { host, page, view } = await openBrowser(storedProfile());
  await runCommand(host, page, "setSyncEnabled", [false]);
  vi.spyOn(host.values, "write").mockRejectedValueOnce(new Error("QuotaExceededError"));
  expect((await runCommand(host, page, "rename", ["quiet-fern"])).ok).toBe(false);
  expect(view().me.name).toBe("ana-fern");

  expect(await runCommand(host, page, "rename", ["quiet-fern"])).toEqual(okResult);
  expect(view()).toMatchObject({
    preferences: ana,
    sync: { isEnabled: false },
    friends: { all: [] },
  });
  expect(await runCommand(host, page, "listAlbumItems", [])).toMatchObject(album);
});

test("a rename copies the whole album, including dreams, presents and residents' postcards", async () => {
  const { host, page, view } = await openBrowser(storedProfile());
  await runCommand(host, page, "beginVisit", [30_000]);
  for (const day of [29_999, 30_000]) await runCommand(host, page, "meetResidents", [day]);
  await runCommand(host, page, "openPresent", ["pim"]);
  const readAlbum = async () => ({
    items: await runCommand(host, page, "listAlbumItems", []),
    dreams: await runCommand(host, page, "listDreams", []),
    presents: view().presents,
  });
  const before = await readAlbum();
  expect(before).toMatchObject({
    dreams: { value: expect.arrayContaining([expect.anything()]) },
    presents: { presentCount: 1 },
  });

  expect(await runCommand(host, page, "rename", ["quiet-fern"])).toEqual(okResult);
  expect(await readAlbum()).toEqual(before);
});

test("a backup file of an earlier build is restored", async () => {
  const browser = await openBrowser(createProfile());
  expect(await runCommand(browser.host, browser.page, "importSoul", [backup])).toEqual(okResult);
  await expectAnasData(browser);
});

test.each([
  ["that is truncated", backup.userData?.slice(0, -9), "damaged-backup"],
  ["in another format", '{"sealedNote":"","friends":"{}"}', "damaged-backup"],
  ["of another nara", '{"owner":"other","records":[]}', "foreign-backup"],
])("a backup %s is rejected before anything changes", async (_, userData, code) => {
  const { host, page } = await openBrowser(createProfile());
  const before = new Map(host.values.stored);
  for (const name of ["inspectSoul", "importSoul"] as const)
    expect(await runCommand(host, page, name, [{ ...backup, userData }])).toMatchObject({
      error: { code },
    });
  expect(host.values.stored).toEqual(before);
});

test("a record that this version cannot read survives a restore, a restart and a backup", async () => {
  const { owner, records } = JSON.parse(backup.userData!);
  const unreadable = createRecord("invitations/a", { askedKey: "another spelling" }, 1);
  const userData = JSON.stringify({ owner, records: [...records, unreadable] });
  const first = await openBrowser(createProfile());
  await unwrap(runCommand(first.host, first.page, "importSoul", [{ ...backup, userData }]));

  const { host, page } = await openBrowser(
    createProfile(Object.fromEntries(first.host.values.stored)),
  );
  await unwrap(runCommand(host, page, "bringBackReplaced", [undefined]));
  const [ana] = await unwrap(runCommand(host, page, "listReplacedNaras", []));
  expect(await saveAndRead({ host, page }, ana!.id)).toMatchObject({
    userData: expect.stringContaining(JSON.stringify(unreadable)),
  });
});

test("an erased nara can be saved, also after switching to another, until it is removed", async () => {
  const { host, page, view } = await openBrowser(storedProfile());
  const { id } = view().me;
  host.naras.first().eraseElsewhere();
  await host.pass(20);
  const saved = await saveAndRead({ host, page });
  expect(saved).toMatchObject({
    soul: backup.soul,
    userData: expect.stringContaining("Dear Ana"),
  });

  await runCommand(host, page, "bringBackReplaced", [undefined]);
  expect(await unwrap(runCommand(host, page, "listReplacedNaras", []))).toMatchObject([
    { id, isErased: true, summary: { value: { nickname: "Ana", friendCount: 1 } } },
  ]);
  expect(await saveAndRead({ host, page }, id)).toEqual(saved);

  expect(await runCommand(host, page, "removeReplaced", [id])).toMatchObject({ ok: true });
  const remaining = JSON.stringify([...host.values.stored]);
  expect(remaining).toContain("Annie");
  for (const text of [backup.soul, "Dear Ana"]) expect(remaining).not.toContain(text);
});

test("an erased nara can be removed at once, and the nara that it replaced stays whole", async () => {
  const { host, page, view } = await openBrowser(storedProfile());
  const { id } = view().me;
  const [replaced] = await unwrap(runCommand(host, page, "listReplacedNaras", []));
  const saved = await saveAndRead({ host, page }, replaced!.id);
  // Switch there and back, so that the archive lists both naras.
  await runCommand(host, page, "bringBackReplaced", [undefined]);
  await runCommand(host, page, "bringBackReplaced", [id]);
  host.naras.running()[0]!.eraseElsewhere();
  await host.pass(20);

  expect(await runCommand(host, page, "signOut", [])).toEqual(okResult);
  const remaining = () => JSON.stringify([...host.values.stored]);
  for (const text of [backup.soul, id, "Dear Ana"]) expect(remaining()).not.toContain(text);
  expect(await saveAndRead({ host, page }, replaced!.id)).toMatchObject({
    soul: saved.soul,
    userData: expect.stringContaining("Annie"),
  });
  expect(await runCommand(host, page, "removeReplaced", [replaced!.id])).toMatchObject({
    ok: true,
  });
  for (const text of [saved.soul, "Annie"]) expect(remaining()).not.toContain(text);
});

test("removing a replaced nara spares the data of the same soul under another name", async () => {
  const { host, page, view } = await openBrowser(storedProfile());
  const { id } = view().me;
  await runCommand(host, page, "importSoul", [{ soul: backup.soul, name: "other-name" }]);
  expect(await runCommand(host, page, "removeReplaced", [id])).toMatchObject({ ok: true });
  expect(JSON.stringify([...host.values.stored])).toContain("Dear Ana");
});

test("a replaced nara with unreadable data is reported neither as empty nor as removed", async () => {
  const { host, page } = await openBrowser(storedProfile());
  host.values.failWith("Internal error", "data of ");
  const [nara] = await unwrap(runCommand(host, page, "listReplacedNaras", []));
  expect(nara!.summary.ok).toBe(false);
  expect((await unwrap(runCommand(host, page, "exportBackup", [nara!.id]))).hasUserData).toBe(
    false,
  );
  expect(await runCommand(host, page, "removeReplaced", [nara!.id])).toEqual({
    ok: false,
    error: { code: "remove-failed" },
  });
});
