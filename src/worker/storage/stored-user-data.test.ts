/**
 * Tests the migration with fixtures that version 0.2 wrote. In them, a user nicknamed "Annie"
 * played a game, started over as ana-fern ("Ana"), and played again.
 */
import { readFileSync } from "node:fs";
import { assert, expect, test, vi } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { defaultPreferences } from "../../nara/identity/preferences.ts";
import { createIdleNara } from "../../nara/testing/idle-nara.ts";
import { createRecord } from "../../nara/user-data/records.ts";
import { withDelta } from "../../nara/view/view-parts.ts";
import { readSoulFile } from "../../ui/features/settings/backups.ts";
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

const fixture = (name: string): string =>
  readFileSync(new URL(`../../../tests/fixtures/browser-0.2/${name}`, import.meta.url), "utf8");
const oldEntries = JSON.parse(fixture("indexed-db.json"));
// Refresh the timestamp, because replaced souls expire after a day.
oldEntries["replaced soul"][0].replacedAtMs = msOf(createProfile().clock.nowNs());
const oldBackup = readSoulFile("ana-fern.soul.txt", fixture("ana-fern.soul.txt"));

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
        const { commands, userData } = runtime;
        return {
          ...fakes.naraFactory.create(identity, ...rest),
          view: () => ({ ...view(), outbox: [] }),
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

const ana = { ...defaultPreferences, nickname: "Ana", teasesOthers: false };
const friendKey: string = JSON.parse(JSON.parse(oldBackup.userData!).friends).friends[0].card.key;
const letters = {
  value: { entries: [{ text: "Dear Ana" }, { text: "Dear Ben", state: "delivered" }] },
};

test("the data of version 0.2 is migrated before the first view, including that of replaced naras", async () => {
  const { host, page, view } = await openBrowser(createProfile(oldEntries));
  expect(
    page.received.find((message) => "state" in message && "view" in message.state),
  ).toMatchObject({
    state: {
      settings: { publicWebApi: true },
      view: { preferences: ana, friends: { all: [{ key: friendKey }] } },
    },
  });
  expect(await runCommand(host, page, "conversationWith", [friendKey, 9])).toMatchObject(letters);
  expect(await runCommand(host, page, "listAlbumItems", [])).toMatchObject({
    value: oldEntries.souvenirs,
  });
  expect(JSON.stringify(Object.fromEntries(host.values.stored))).not.toMatch(
    /"manners"|"souvenirs"|friends of|note of/,
  );

  await runCommand(host, page, "bringBackReplaced", [undefined]);
  expect(view().preferences).toEqual({
    ...defaultPreferences,
    nickname: "Annie",
    followsTrends: false,
  });
  expect(await runCommand(host, page, "listAlbumItems", [])).toMatchObject({
    value: [oldEntries.souvenirs[1]],
  });
});

test("a failed migration deletes nothing", async () => {
  const profile = createProfile(oldEntries);
  vi.spyOn(profile.values, "write").mockRejectedValue(new Error("QuotaExceededError"));
  await openBrowser(profile);
  expect(Object.fromEntries(profile.values.stored)).toEqual(oldEntries);
});

test("any later change overrides migrated preferences, and defaults create no records", async () => {
  const { host, page, view } = await openBrowser(createProfile(oldEntries));
  const records = [createRecord("preferences/nickname", { nickname: "Later" }, 1)];
  await runCommand(host, page, "importUserData", [
    JSON.stringify({ owner: view().me.publicKey, records }),
  ]);
  await runCommand(host, page, "setPreferences", [{ stealth: true }]);
  expect(view().preferences).toEqual({ ...ana, nickname: "Later", stealth: true });

  const visitor = await openBrowser(createProfile({ settings: { manners: defaultPreferences } }));
  expect(await visitor.host.values.list("data of ")).toEqual([]);
});

test("a rename atomically copies the preferences, the album and the sync setting", async () => {
  const { host, page, view } = await openBrowser(createProfile(oldEntries));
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
  expect(await runCommand(host, page, "listAlbumItems", [])).toMatchObject({
    value: oldEntries.souvenirs,
  });
});

test("a backup file of version 0.2 is restored", async () => {
  const { host, page } = await openBrowser(createProfile());
  expect(await runCommand(host, page, "importSoul", [oldBackup])).toEqual(okResult);
  expect(await runCommand(host, page, "conversationWith", [friendKey, 9])).toMatchObject(letters);
  expect(await runCommand(host, page, "exportUserData", [])).toMatchObject({
    value: expect.stringContaining("buy milk"),
  });
});

test.each([
  ["that is truncated", oldBackup.userData?.slice(0, -9), /damaged/],
  ["with damaged friends", '{"sealedNote":"","friends":"{}"}', /damaged/],
  ["of another nara", '{"owner":"other","records":[]}', /different nara/],
])("a backup %s is rejected before anything changes", async (_, userData, error) => {
  const { host, page } = await openBrowser(createProfile());
  const before = new Map(host.values.stored);
  for (const name of ["inspectSoul", "importSoul"] as const)
    expect(await runCommand(host, page, name, [{ ...oldBackup, userData }])).toMatchObject({
      error: expect.stringMatching(error),
    });
  expect(host.values.stored).toEqual(before);
});
