/** Tests closed villages and private servers (promise 14). tests/nats repeats the first on two servers. */

import { expect, onTestFinished, test } from "vitest";
import { createNara } from "../../../src/library/node.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { parseOptions } from "../../../src/server/options/options.ts";
import { parseVillageCode } from "../../../src/shared/village-code.ts";
import { admin } from "../support/admin.ts";
import { foldersForFile } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import {
  anywhere,
  buildVillage,
  expectNoWayIn,
  readVillage,
  watchRoutes,
} from "../support/outsiders.ts";
import { keyOf, startRelay, until } from "../support/relay.ts";

const newFolder = foldersForFile();
const withLink = (link: string) => ({ villagePreference: { village: 0, near: "", link } });

async function start(...options: string[]) {
  const relay = await startRelay(["--residents", "2", ...options], inProcess);
  onTestFinished(relay.stop);
  return relay;
}

async function found(relay: Awaited<ReturnType<typeof start>>, name: string) {
  const { server, client } = await relay.join(name, anywhere);
  expect(await unwrap(server.request("village.found", { name: "Club" }))).toBe("done");
  await until(client.hasMoved);
  return readVillage(relay, name);
}

test("an outsider, a removed member and an old link find nothing of a village, also after a restart", async () => {
  const [routes, data] = [watchRoutes(), ["--data-dir", newFolder()]];
  const relay = await start(...data);
  const village = await buildVillage(relay);
  await expectNoWayIn(relay, routes(), village);
  await village.member.stop();
  await relay.stop();

  const restarted = await start(...data);
  const member = await createNara({
    server: restarted.server.url,
    soul: village.member.soul,
    name: village.member.name,
  });
  onTestFinished(member.stop);
  await member.start();
  await until(() => member.view().keptPostcards.cards[0]?.message === "MARKER postcard");
  await expectNoWayIn(restarted, routes(), village);
  expect(await admin("status", ...data)).toContain("1 closed, with 2 members");
  expect(await admin("inspect", "keeper", ...data)).toContain("membership of a closed village");
});

test("the last keeper must hand over or close, and an erased one is succeeded", async () => {
  const data = ["--data-dir", newFolder()];
  const relay = await start(...data);
  const ana = await found(relay, "ana");
  const ben = await relay.join("ben", withLink(ana.village.code!));
  const cleo = await relay.join("cleo", withLink(ana.village.code!));
  expect(await unwrap(ben.server.request("village.manage", { type: "close" }))).toBe("not-keeper");
  expect(await unwrap(ben.server.request("village.read", {}))).toMatchObject({
    village: { code: null },
  });
  expect(await unwrap(ana.server.request("village.move", {}))).toBe("last-keeper");

  await unwrap(ana.server.request("village.manage", { type: "make-keeper", key: keyOf("ben") }));
  expect(await unwrap(ana.server.request("village.move", {}))).toBe("done");
  await until(ana.client.hasMoved);
  expect((await relay.join("ana", withLink(ana.village.code!))).client.village()).toBe(1);

  await admin("erase", "ben", "--yes", ...data);
  await until(
    async () => (await unwrap(cleo.server.request("village.manage", { type: "close" }))) === "done",
  );
  await until(cleo.client.hasMoved);
  const { server } = await relay.join("cleo", anywhere);
  const former = ana.village.number;
  expect(await unwrap(server.request("village.read", { former }))).toEqual({
    village: null,
    isFormerClosed: true,
  });
});

test("a key founds three villages a day, and none with --founding off", async () => {
  const relay = await start("--data-dir", newFolder());
  for (const _ of [1, 2]) await found(relay, "ana");
  const { server } = await found(relay, "ana");
  expect(await unwrap(server.request("village.found", { name: "Fourth" }))).toBe("founding-limit");

  const off = await (await start("--data-dir", newFolder(), "--founding", "off")).join(
    "ana",
    anywhere,
  );
  expect(await off.server.request("village.found", { name: "Club" })).toEqual({
    ok: false,
    error: "unsupported",
  });
});

test("a private server keeps its users, and gives an outsider no name, plaza or embed", async () => {
  const data = ["--data-dir", newFolder()];
  const open = await start(...data);
  await open.join("ana", anywhere);
  await open.stop();

  const relay = await start(...data, "--private", "--plaza-tcp", "off");
  const printed = parseVillageCode(relay.server.stdout())!.code;
  expect((await relay.handshake("mallory", anywhere)).outcome).toContain("is private");
  expect((await relay.handshake("mallory")).outcome).toContain("is private");
  const ana = await readVillage(relay, "ana");
  expect(ana.village).toMatchObject({ isPrivate: true, code: null });
  expect(await ana.client.findOwners!(["mallory"])).toEqual([]);
  const [resident] = ana.client.bootstrapPeers();
  for (const path of [
    `/card/${resident?.name}.svg`,
    `/naras/${resident?.name}/ping`,
    "/village/a.example/removals",
  ])
    expect((await fetch(`${relay.server.url}${path}`)).status, path).toBeGreaterThan(400);

  await relay.join("keeper", withLink(printed));
  expect((await relay.handshake("mallory", withLink(printed))).outcome).toContain("is private");
  const { village } = await readVillage(relay, "keeper");
  const bot = await createNara({ server: relay.server.url, village: village.code! });
  onTestFinished(bot.stop);
  await bot.start();

  const code = parseVillageCode(await admin("keeper-link", ...data))!.code;
  expect(await unwrap(ana.server.request("village.join", { code }))).toBe("done");
  await until(async () => (await unwrap(ana.server.request("village.read", {}))).village?.code);

  await unwrap(ana.server.request("village.manage", { type: "remove", key: keyOf("keeper") }));
  const leaving = { villagePreference: { village: 0, near: "", erases: true } };
  expect((await relay.handshake("keeper", leaving)).outcome).toContain("erased");
  await bot.stop();
  await relay.stop();
  await expect(start(...data)).rejects.toThrow("this server is private");
  await (await start(...data, "--private=off")).join("mallory", anywhere);
});

test.for([
  "--plaza mqtt://broker.example",
  "--plaza-tcp 1883",
  "--api 9000",
  "--embed-on https://a.example",
  "--mesh-host 100.64.0.1",
  "--data-dir off",
])("--private refuses %s", (option) => {
  const parsed = parseOptions(["--private", ...option.split(" ")], {});
  expect(parsed).toMatchObject({
    error: expect.stringContaining("cannot be used with --private, because"),
  });
});

test("--private opens no MQTT port", () => {
  expect(parseOptions(["--private"], {})).toMatchObject({
    value: { options: { plazaTcp: undefined } },
  });
});
