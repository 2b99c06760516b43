import { expect, test } from "vitest";
import { chooseCrypto } from "../adapters/crypto/web-crypto.ts";
import { createSimulation } from "../simulation/simulation.ts";
import { createIdentity } from "./identity/identity.ts";
import { bindSoul } from "./identity/soul.ts";
import { createNara } from "./nara.ts";
import { createNaraWebApi } from "./nara-web-api.ts";
import { textOf } from "./testing/mesh-nara.ts";

const crypto = await chooseCrypto(globalThis.crypto.subtle);

/** Starts alice at a mesh address, together with a client that sends requests to her. */
function alice() {
  const { clock, mesh, createPorts } = createSimulation({ crypto });
  const nara = createNara({
    identity: createIdentity(bindSoul(new Uint8Array(32).fill(7), "alice"), "alice"),
    ports: createPorts("alice", "relay.example:7501"),
  });
  nara.start();
  const tool = mesh.join("127.0.0.1:9");
  const send = async (target: string): Promise<readonly [number, string]> => {
    const request = { method: "GET", target, headers: new Map(), body: new Uint8Array() };
    const bounds = { deadlineMs: 5000, maxBodyBytes: 1_000_000 };
    const sent = await tool.send("http://relay.example:7501", request, bounds);
    if (!sent.ok) throw new Error(sent.error.message);
    return [sent.value.status, textOf(sent.value)];
  };
  return { clock, nara, send };
}

const publicPaths = [
  "/narae.json",
  "/api.json",
  "/profile/alice.json",
  "/metrics",
  "/social/clout",
  "/world/journeys",
  "/network/map",
  "/proximity",
  "/api/inspector/events",
];

test("the web API is served at the mesh address only while it is enabled, without a restart", async () => {
  const { nara, send } = alice();
  const statuses = () => Promise.all(publicPaths.map(async (path) => (await send(path))[0]));
  expect(await statuses()).toEqual(publicPaths.map(() => 404));

  nara.setWebApi(createNaraWebApi);
  expect(await statuses()).toEqual(publicPaths.map(() => 200));
  expect(JSON.parse((await send("/narae.json"))[1])).toMatchObject({ server: "alice" });
  expect((await send("/world/start"))[0]).toBe(405);
  expect((await send("/api/stash/status"))[0]).toBe(401);

  nara.setWebApi(undefined);
  expect(await statuses()).toEqual(publicPaths.map(() => 404));
  expect((await send("/ping"))[0]).toBe(200);
});
