import { expect, test } from "vitest";
import { chooseCrypto } from "../adapters/crypto/web-crypto.ts";
import { createIdentity } from "./identity/identity.ts";
import { bindSoul } from "./identity/soul.ts";
import { createNara } from "./nara.ts";
import { createNaraWebApi } from "./nara-web-api.ts";
import { createInMemoryMesh } from "./testing/in-memory-mesh.ts";
import { createInMemoryPlaza } from "./testing/in-memory-plaza.ts";
import { textOf } from "./testing/mesh-nara.ts";
import { createSeededRandom } from "./testing/seeded-random.ts";
import { createVirtualClock } from "./testing/virtual-clock.ts";

const crypto = await chooseCrypto(globalThis.crypto.subtle);

/** Starts alice at a mesh address, with a tool that sends requests to her. */
function alice() {
  const clock = createVirtualClock();
  const mesh = createInMemoryMesh({ clock });
  const plaza = createInMemoryPlaza({ clock });
  const nara = createNara({
    identity: createIdentity(bindSoul(new Uint8Array(32).fill(7), "alice"), "alice"),
    ports: {
      ...{ clock, crypto, plaza: plaza.plaza, mesh: mesh.join("relay.example:7501") },
      random: createSeededRandom("alice"),
      log: () => {},
    },
  });
  nara.start();
  const tool = mesh.join("127.0.0.1:9");
  const ask = async (target: string): Promise<readonly [number, string]> => {
    const request = { method: "GET", target, headers: new Map(), body: new Uint8Array() };
    const bounds = { deadlineMs: 5000, maxBodyBytes: 1_000_000 };
    const answered = await tool.send("http://relay.example:7501", request, bounds);
    if (!answered.ok) throw new Error(answered.refusal.why);
    return [answered.value.status, textOf(answered.value)];
  };
  return { clock, nara, ask };
}

const shown = [
  ...["/narae.json", "/api.json", "/profile/alice.json", "/metrics", "/social/clout"],
  ...["/world/journeys", "/network/map", "/proximity", "/api/inspector/events"],
];

test("the web API answers at the mesh address only while it is public, without a restart", async () => {
  const { nara, ask } = alice();
  const statuses = () => Promise.all(shown.map(async (path) => (await ask(path))[0]));
  expect(await statuses()).toEqual(shown.map(() => 404));
  expect(nara.view().mesh.isWebApiOn).toBe(false);

  nara.setWebApi(createNaraWebApi);
  expect(await statuses()).toEqual(shown.map(() => 200));
  expect(JSON.parse((await ask("/narae.json"))[1])).toMatchObject({ server: "alice" });
  expect(nara.view().mesh.isWebApiOn).toBe(true);
  expect((await ask("/world/start"))[0]).toBe(405);
  expect((await ask("/api/stash/status"))[0]).toBe(401);

  nara.setWebApi(undefined);
  expect(await statuses()).toEqual(shown.map(() => 404));
  expect(nara.view().mesh.isWebApiOn).toBe(false);
  expect((await ask("/ping"))[0]).toBe(200);
});

test("the view shows whether the web API is public", async () => {
  const { clock, nara } = alice();
  const told: boolean[] = [];
  nara.watch(({ mesh }) => {
    if (mesh !== undefined) told.push(mesh.isWebApiOn);
  });
  nara.setWebApi(createNaraWebApi);
  await clock.pass({ seconds: 2 });
  nara.setWebApi(undefined);
  await clock.pass({ seconds: 2 });
  expect(told).toEqual([true, false]);
});
