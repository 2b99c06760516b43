import { expect, test } from "vitest";
import { chooseCrypto } from "../adapters/crypto/choose-crypto.ts";
import { createIdentity } from "../nara/identity/identity.ts";
import { bindSoul } from "../nara/identity/soul.ts";
import { createNara, type WebApiFactory } from "../nara/nara.ts";
import { createNaraWebApi } from "../nara/nara-web-api.ts";
import { createInMemoryMesh } from "../nara/testing/in-memory-mesh.ts";
import { createInMemoryPlaza } from "../nara/testing/in-memory-plaza.ts";
import { textOf } from "../nara/testing/mesh-nara.ts";
import { createSeededRandom } from "../nara/testing/seeded-random.ts";
import { createVirtualClock } from "../nara/testing/virtual-clock.ts";
import { alwaysEnglish } from "../nara/texts/texts.ts";
import { createWebApiSwitch } from "./public-web-api.ts";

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
  const setPublicWebApi = createWebApiSwitch(nara, () => {}, alwaysEnglish);
  const statuses = () => Promise.all(shown.map(async (path) => (await ask(path))[0]));
  expect(await statuses()).toEqual(shown.map(() => 404));
  expect(nara.view().mesh.isWebApiOn).toBe(false);

  expect(await setPublicWebApi(true)).toMatchObject({ ok: true });
  expect(await statuses()).toEqual(shown.map(() => 200));
  expect(JSON.parse((await ask("/narae.json"))[1])).toMatchObject({ server: "alice" });
  expect(nara.view().mesh.isWebApiOn).toBe(true);
  expect((await ask("/world/start"))[0]).toBe(405);
  expect((await ask("/api/stash/status"))[0]).toBe(401);

  expect(await setPublicWebApi(false)).toMatchObject({ ok: true });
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
  const setPublicWebApi = createWebApiSwitch(nara, () => {}, alwaysEnglish);
  await setPublicWebApi(true);
  await clock.pass({ seconds: 2 });
  await setPublicWebApi(false);
  await clock.pass({ seconds: 2 });
  expect(told).toEqual([true, false]);
});

test("the web API stays off if it was switched off while it was loading", async () => {
  const { nara, ask } = alice();
  let loaded: (module: { readonly createNaraWebApi: WebApiFactory }) => void = () => {};
  const setPublicWebApi = createWebApiSwitch(
    nara,
    () => {},
    alwaysEnglish,
    () =>
      new Promise((resolve) => {
        loaded = resolve;
      }),
  );
  const on = setPublicWebApi(true);
  await setPublicWebApi(false);
  loaded({ createNaraWebApi });
  await on;
  expect((await ask("/narae.json"))[0]).toBe(404);
});

test("an error while loading is refused with a sentence, and the nara runs on", async () => {
  const { nara, ask } = alice();
  const logged: string[] = [];
  const setPublicWebApi = createWebApiSwitch(
    nara,
    ({ text }) => void logged.push(text),
    alwaysEnglish,
    () => Promise.reject(new Error("gone after a deploy")),
  );
  expect(await setPublicWebApi(true)).toMatchObject({
    ok: false,
    refusal: expect.stringContaining("could not be loaded"),
  });
  expect(logged).toEqual([expect.stringContaining("gone after a deploy")]);
  expect((await ask("/narae.json"))[0]).toBe(404);
  expect((await ask("/ping"))[0]).toBe(200);
});
