import * as v from "valibot";
import { expect, test } from "vitest";
import { createMemoryDevice } from "../app/testing/memory-device.ts";
import { unwrap } from "../nara/testing/unwrap.ts";
import { collection, service, userDataService } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const damages: [string, (json: string) => unknown][] = [
  ["bad JSON", (json) => json.slice(0, -3)],
  ["a value that is not text", (json) => JSON.parse(json)],
  ["a value that fails its schema", (json) => JSON.stringify({ ...JSON.parse(json), value: 5 })],
];

test.for(damages)(
  "a record with %s is kept, and no longer reported once sync has restored it",
  async ([, damage]) => {
    const [network, device] = [createTestNetwork(), createMemoryDevice()];
    let nara = await network.join({ device });
    await unwrap(nara.setPreferences({ nickname: "Ben" }));
    await network.run(nara.syncNow());
    const [key, json] = [...(await device.list(""))].find(([key]) => key.endsWith("/nickname"))!;
    await device.write([[key, damage(json) as string]]);

    for (let run = 0; run < 2; run++) {
      nara = await network.restart(nara);
      expect(nara.view()).toMatchObject({
        preferences: { nickname: "Ben" },
        unreadableRecords: [],
      });
      expect([...new Map(await device.list("")).values()]).toContainEqual(damage(json));
    }
  },
);

test("sync restores a damaged record of a collection that no service has used yet", async () => {
  const [network, device] = [createTestNetwork(), createMemoryDevice()];
  const all = collection("scores", v.number());
  const scores = service({
    name: "scores",
    needs: { userData: userDataService },
    setup(_, { userData }) {
      void userData.update(({ set }) => set(all, "ana", 3));
      return {};
    },
  });
  const nara = await network.join({ device, services: [scores] });
  await network.run(nara.syncNow());
  await network.run(nara.stop());
  const [key, json] = [...(await device.list(""))].find(([key]) => key.endsWith("/ana"))!;
  await device.write([[key, json.replace('"value":3', '"value":"x"')]]);
  await network.join({ device, soul: nara.soul });
  expect([...(await device.list(key))]).toEqual([[key, json]]);
});

test("a record whose text a restore has changed still opens, and is not reported", async () => {
  const [network, device] = [createTestNetwork(), createMemoryDevice()];
  const nara = await network.join({ device });
  await network.run(nara.setSyncEnabled(false));
  await unwrap(nara.setPreferences({ nickname: "Zoë" }));
  const [key, json] = [...(await device.list(""))].find(([key]) => key.endsWith("/nickname"))!;
  await device.write([[key, json.replace("ë", "?")]]);
  expect((await network.restart(nara)).view()).toMatchObject({
    preferences: { nickname: "Zo?" },
    unreadableRecords: [],
  });
});

test.for(damages)(
  "a letter with %s is reported until its friend is removed, which deletes it",
  async ([, damage]) => {
    const [network, device] = [createTestNetwork(), createMemoryDevice()];
    const [ana, ben] = [await network.join({ device }), await network.join()];
    await network.run(ana.setSyncEnabled(false));
    await unwrap(network.run(ben.acceptInvitation((await unwrap(network.run(ana.invite()))).url)));
    await network.clock.advance(10_000);
    await unwrap(network.run(ana.writeLetter(ben.key, "a secret")));
    await network.clock.advance(10_000);
    const [key, json] = [...(await device.list(""))].find(([, json]) => json.includes("a secret"))!;
    await device.write([[key, damage(json) as string]]);

    const restarted = await network.restart(ana);
    expect(restarted.view().unreadableRecords).toHaveLength(1);
    expect(network.log).toContainEqual(
      expect.objectContaining({
        level: "error",
        text: expect.stringContaining("unreadableRecords"),
      }),
    );
    await unwrap(network.run(restarted.removeFriend(ben.key)));
    expect((await network.restart(restarted)).view().unreadableRecords).toEqual([]);
    expect([...new Map(await device.list("")).values()]).not.toContainEqual(damage(json));
  },
);

test("a watcher learns of the records that a service's new schema rejects", async () => {
  const [network, device] = [createTestNetwork(), createMemoryDevice()];
  const scores = (schema: v.GenericSchema, use: "write" | "read") =>
    service({
      name: "scores",
      needs: { userData: userDataService },
      setup(nara, { userData }) {
        const all = collection("scores", schema);
        if (use === "write") void userData.update(({ set }) => set(all, "ana", "three"));
        else nara.after(20_000, () => void userData.entries(all));
        return {};
      },
    });
  const first = await network.join({ device, services: [scores(v.string(), "write")] });
  await network.run(first.stop());
  const nara = await network.join({
    device,
    soul: first.soul,
    services: [scores(v.number(), "read")],
  });
  const reports: unknown[] = [];
  nara.watch("unreadableRecords", (names) => reports.push(names));
  await network.clock.advance(20_000);
  expect(reports).toEqual([["record custom:scores/ana"]]);
});

test.for(["record", "part of the store"])(
  "without sync, a friend in an unreadable %s is not locked out, and their letters wait for the repair",
  async (kind) => {
    const [network, memory] = [createTestNetwork(), createMemoryDevice()];
    const device = { ...memory, hasUnreadableParts: false };
    let ana = await network.join({ device });
    const ben = await network.join();
    await network.run(ana.setSyncEnabled(false));
    await unwrap(network.run(ben.acceptInvitation((await unwrap(network.run(ana.invite()))).url)));
    await network.clock.advance(10_000);
    const entries = [...(await device.list(""))];
    const [key, json] = entries.find(([key]) => key.endsWith(`record friends/${ben.key}`))!;
    await device.write([[key, kind === "record" ? json.slice(0, -3) : undefined]]);
    device.hasUnreadableParts = kind !== "record";

    ana = await network.restart(ana);
    await unwrap(network.run(ben.writeLetter(ana.key, "Hello")));
    await network.clock.advance(10_000);
    await network.run(ben.stop());
    await device.write([[key, json]]);
    device.hasUnreadableParts = false;
    ana = await network.restart(ana);
    await network.clock.advance(10_000);
    expect(ana.view().friends.all).toMatchObject([{ lastLetter: { text: "Hello" } }]);
  },
);
