import { expect, test } from "vitest";
import {
  accepted,
  ask,
  createProfile,
  createTestHost,
  stateOf,
  visit,
} from "../testing/test-host.ts";
import { autoMemory, chosenMemory } from "./settings.ts";

test("the plaza is that of the page's server until another one is set, and the setting is stored", async () => {
  const profile = createProfile();
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(host.naras.first().settings().plazaUrl).toBe("wss://plaza.example/mqtt");
  const url = "wss://elsewhere.example:9001/mqtt";
  expect(
    await ask(host, page, "changeSetting", [{ setting: "plazaUrl", value: url }]),
  ).toMatchObject({ ok: true });
  expect(host.naras.first().calls).toEqual(["start", "stop"]);
  expect(host.naras.running().map((nara) => nara.settings().plazaUrl)).toEqual([url]);
  expect(stateOf(page)).toMatchObject({ status: "running", settings: { plazaUrl: url } });

  const later = createTestHost(createProfile(Object.fromEntries(profile.values.stored)));
  await visit(later);
  expect(later.naras.first().settings().plazaUrl).toBe(url);
});

test("invalid settings have their initial values", async () => {
  for (const settings of [7, { plazaUrl: 7 }, { plazaUrl: "http://not-a-plaza" }]) {
    const host = createTestHost(createProfile({ settings }));
    await visit(host);
    expect(host.naras.first().settings().plazaUrl).toBe("wss://plaza.example/mqtt");
  }
});

test("the size of the memory depends on the device until it is chosen, and the choice is stored", async () => {
  const profile = createProfile({}, 8);
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(host.naras.first().settings().memory).toMatchObject({
    mode: "medium",
    maxEvents: 80_000,
  });
  await ask(host, page, "changeSetting", [
    {
      setting: "plazaUrl",
      value: "wss://elsewhere.example",
    },
  ]);

  const choice = { mode: "custom", maxEvents: 1234 } as const;
  const told = await ask(host, page, "changeSetting", [{ setting: "memory", value: choice }]);
  expect(told).toEqual(accepted);
  const nara = host.naras.all.at(-1)!;
  expect(nara.settings().memory).toMatchObject({ mode: "custom", maxEvents: 1234 });
  expect(nara.calls).toEqual(["start"]);
  const settings = { plazaUrl: "wss://elsewhere.example", memory: choice };
  expect(stateOf(page)).toMatchObject({ settings });

  const later = createTestHost(createProfile({ settings: profile.values.stored.get("settings") }));
  expect(stateOf(await visit(later))).toMatchObject({ settings });
  expect(later.naras.first().settings().memory.maxEvents).toBe(1234);
});

test("the transport mode can change without a restart, and is stored", async () => {
  const profile = createProfile({});
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(host.naras.first().settings().transport).toBe("auto");
  expect(
    (await ask(host, page, "changeSetting", [{ setting: "transport", value: "gossip" }])).ok,
  ).toBe(true);
  expect(host.naras.first().settings().transport).toBe("gossip");
  expect(host.naras.first().calls).toEqual(["start"]);
  const shouting = { setting: "transport", value: "shouting" as "auto" } as const;
  expect((await ask(host, page, "changeSetting", [shouting])).ok).toBe(false);

  const later = createTestHost(createProfile({ settings: profile.values.stored.get("settings") }));
  await visit(later);
  expect(later.naras.first().settings().transport).toBe("gossip");
});

test("the web API is not public at first, can change without a restart, and is stored", async () => {
  const profile = createProfile({});
  const host = createTestHost(profile);
  const page = await visit(host);
  expect(host.naras.first().settings().publicWebApi).toBe(false);
  expect(
    (await ask(host, page, "changeSetting", [{ setting: "publicWebApi", value: true }])).ok,
  ).toBe(true);
  expect(host.naras.first().settings().publicWebApi).toBe(true);
  expect(host.naras.first().calls).toEqual(["start"]);
  expect(stateOf(page)).toMatchObject({ settings: { publicWebApi: true } });
  const perhaps = { setting: "publicWebApi", value: "perhaps" as unknown as boolean } as const;
  expect((await ask(host, page, "changeSetting", [perhaps])).ok).toBe(false);

  const later = createTestHost(createProfile({ settings: profile.values.stored.get("settings") }));
  await visit(later);
  expect(later.naras.first().settings().publicWebApi).toBe(true);
});

test("an invalid setting does not affect the others", async () => {
  const kept = { plazaUrl: "wss://elsewhere.example/", memory: { mode: "elephant" } };
  const page = await visit(createTestHost(createProfile({ settings: kept })));
  expect(stateOf(page)).toMatchObject({
    settings: { plazaUrl: kept.plazaUrl, memory: { mode: "auto" } },
  });
});

test("a memory size out of bounds is refused", async () => {
  const host = createTestHost();
  const page = await visit(host);
  for (const maxEvents of [0, 999, 1_000_001, 1234.5, Number.NaN]) {
    const choice = { mode: "custom", maxEvents } as const;
    expect(
      (await ask(host, page, "changeSetting", [{ setting: "memory", value: choice }])).ok,
    ).toBe(false);
  }
  expect(host.naras.first().settings().memory.mode).toBe("short");
});

test("a field that a setting did not have when it was stored has its initial value", async () => {
  const host = createTestHost(createProfile({ settings: { memory: { mode: "medium" } } }));
  await visit(host);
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
  expect(chosenMemory(autoMemory, deviceGib).mode).toBe(mode);
});

test("the choice of the person counts on every device", () => {
  expect(chosenMemory({ mode: "hog", maxEvents: 1000 }, 1).maxEvents).toBe(320_000);
  expect(chosenMemory({ mode: "short", maxEvents: 1000 }, 64).maxEvents).toBe(20_000);
  expect(chosenMemory({ mode: "custom", maxEvents: 4321 }, 64)).toMatchObject({
    mode: "custom",
    maxEvents: 4321,
  });
});
