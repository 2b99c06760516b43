import { expect, test } from "vitest";
import {
  createProfile,
  createTestHost,
  okResult,
  openPage,
  runCommand,
  stateOf,
} from "../testing/test-host.ts";
import { autoMemory, resolveMemoryProfile } from "./settings.ts";

test("the plaza defaults to the page's server, and a changed URL is applied and stored", async () => {
  const profile = createProfile();
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(host.naras.first().settings().plazaUrl).toBe("wss://plaza.example/mqtt");
  const url = "wss://elsewhere.example:9001/mqtt";
  expect(
    await runCommand(host, page, "changeSetting", [{ setting: "plazaUrl", value: url }]),
  ).toMatchObject({ ok: true });
  expect(host.naras.first().calls).toEqual(["start", "stop"]);
  expect(host.naras.running().map((nara) => nara.settings().plazaUrl)).toEqual([url]);
  expect(stateOf(page)).toMatchObject({ status: "running", settings: { plazaUrl: url } });

  const later = createTestHost(createProfile(Object.fromEntries(profile.values.stored)));
  await openPage(later);
  expect(later.naras.first().settings().plazaUrl).toBe(url);
});

test("invalid settings fall back to their defaults", async () => {
  for (const settings of [7, { plazaUrl: 7 }, { plazaUrl: "http://not-a-plaza" }]) {
    const host = createTestHost(createProfile({ settings }));
    await openPage(host);
    expect(host.naras.first().settings().plazaUrl).toBe("wss://plaza.example/mqtt");
  }
});

test("the ledger size depends on the device until the user chooses one, and the choice is stored", async () => {
  const profile = createProfile({}, 8);
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(host.naras.first().settings().memory).toMatchObject({
    mode: "medium",
    maxEvents: 80_000,
  });
  await runCommand(host, page, "changeSetting", [
    {
      setting: "plazaUrl",
      value: "wss://elsewhere.example",
    },
  ]);

  const choice = { mode: "custom", maxEvents: 1234 } as const;
  const result = await runCommand(host, page, "changeSetting", [
    { setting: "memory", value: choice },
  ]);
  expect(result).toEqual(okResult);
  const nara = host.naras.all.at(-1)!;
  expect(nara.settings().memory).toMatchObject({ mode: "custom", maxEvents: 1234 });
  expect(nara.calls).toEqual(["start"]);
  const settings = { plazaUrl: "wss://elsewhere.example", memory: choice };
  expect(stateOf(page)).toMatchObject({ settings });

  const later = createTestHost(createProfile({ settings: profile.values.stored.get("settings") }));
  expect(stateOf(await openPage(later))).toMatchObject({ settings });
  expect(later.naras.first().settings().memory.maxEvents).toBe(1234);
});

test("the transport mode can change without a restart, and is stored", async () => {
  const profile = createProfile({});
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(host.naras.first().settings().transport).toBe("auto");
  expect(
    (await runCommand(host, page, "changeSetting", [{ setting: "transport", value: "gossip" }])).ok,
  ).toBe(true);
  expect(host.naras.first().settings().transport).toBe("gossip");
  expect(host.naras.first().calls).toEqual(["start"]);
  const shouting = { setting: "transport", value: "shouting" as "auto" } as const;
  expect((await runCommand(host, page, "changeSetting", [shouting])).ok).toBe(false);

  const later = createTestHost(createProfile({ settings: profile.values.stored.get("settings") }));
  await openPage(later);
  expect(later.naras.first().settings().transport).toBe("gossip");
});

test("the web API is private by default, can change without a restart, and is stored", async () => {
  const profile = createProfile({});
  const host = createTestHost(profile);
  const page = await openPage(host);
  expect(host.naras.first().settings().publicWebApi).toBe(false);
  expect(
    (await runCommand(host, page, "changeSetting", [{ setting: "publicWebApi", value: true }])).ok,
  ).toBe(true);
  expect(host.naras.first().settings().publicWebApi).toBe(true);
  expect(host.naras.first().calls).toEqual(["start"]);
  expect(stateOf(page)).toMatchObject({ settings: { publicWebApi: true } });
  const perhaps = { setting: "publicWebApi", value: "perhaps" as unknown as boolean } as const;
  expect((await runCommand(host, page, "changeSetting", [perhaps])).ok).toBe(false);

  const later = createTestHost(createProfile({ settings: profile.values.stored.get("settings") }));
  await openPage(later);
  expect(later.naras.first().settings().publicWebApi).toBe(true);
});

test("an invalid setting does not affect the others", async () => {
  const stored = { plazaUrl: "wss://elsewhere.example/", memory: { mode: "elephant" } };
  const page = await openPage(createTestHost(createProfile({ settings: stored })));
  expect(stateOf(page)).toMatchObject({
    settings: { plazaUrl: stored.plazaUrl, memory: { mode: "auto" } },
  });
});

test("a ledger size out of range is rejected", async () => {
  const host = createTestHost();
  const page = await openPage(host);
  for (const maxEvents of [0, 99, 1_000_001, 1234.5, Number.NaN]) {
    const choice = { mode: "custom", maxEvents } as const;
    expect(
      (await runCommand(host, page, "changeSetting", [{ setting: "memory", value: choice }])).ok,
    ).toBe(false);
  }
  expect(host.naras.first().settings().memory.mode).toBe("short");
});

test("a field that is missing from a stored setting gets its default", async () => {
  const host = createTestHost(createProfile({ settings: { memory: { mode: "medium" } } }));
  await openPage(host);
  expect(host.naras.first().settings().memory.mode).toBe("medium");
});

test.each([
  [undefined, "short"],
  [0.25, "short"],
  [4, "short"],
  [8, "medium"],
  [16, "medium"],
  [32, "hog"],
])("on a device with %s GiB the memory mode is %s", (deviceGib, mode) => {
  expect(resolveMemoryProfile(autoMemory, deviceGib).mode).toBe(mode);
});

test("the user's choice overrides the device's RAM", () => {
  expect(resolveMemoryProfile({ mode: "hog", maxEvents: 1000 }, 1).maxEvents).toBe(320_000);
  expect(resolveMemoryProfile({ mode: "short", maxEvents: 1000 }, 64).maxEvents).toBe(20_000);
  expect(resolveMemoryProfile({ mode: "custom", maxEvents: 4321 }, 64)).toMatchObject({
    mode: "custom",
    maxEvents: 4321,
  });
});
