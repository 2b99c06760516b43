import { expect, test } from "vitest";
import { chooseCrypto } from "../adapters/crypto/web-crypto.ts";
import { createSimulation } from "../simulation/simulation.ts";
import { secondsOf } from "./base/nanoseconds.ts";
import type { MeshResponse } from "./base/ports.ts";
import { encodeBase64 } from "./codec/base64.ts";
import { utf8 } from "./codec/utf8.ts";
import { newSyncEvent, signSyncEvent } from "./events/sync-event.ts";
import { createIdentity } from "./identity/identity.ts";
import { defaultPreferences } from "./identity/preferences.ts";
import { bindSoul } from "./identity/soul.ts";
import { signRequest } from "./mesh/wire/auth.ts";
import { createNara, type Nara } from "./nara.ts";
import { createNaraWebApi } from "./nara-web-api.ts";
import { presenceService } from "./services/presence/presence.ts";
import { textOf } from "./testing/mesh-nara.ts";

const realCrypto = await chooseCrypto(globalThis.crypto.subtle);

/**
 * Starts alice with the web API and bob without it, and a client that sends mesh requests to both.
 */
async function aliceAndBob() {
  const { clock, mesh, createPorts } = createSimulation({ crypto: realCrypto });
  const tool = mesh.join("127.0.0.1:9");
  const join = (name: string, port: number, hasWebApi: boolean): Nara => {
    const seed = utf8(`${name} of the seed`.padEnd(32, ".").slice(0, 32));
    const nara = createNara({
      identity: createIdentity(bindSoul(seed, name), name),
      ports: createPorts(name, `127.0.0.1:${port}`),
      ...(hasWebApi && { webApi: createNaraWebApi }),
    });
    clock.beforeNext(() => nara.runtime.settled());
    nara.start();
    return nara;
  };
  const alice = join("alice", 7001, true);
  const bob = join("bob", 7002, false);
  await clock.pass({ minutes: 5 });
  const send = async (
    port: number,
    target: string,
    rest: { method?: string; headers?: readonly (readonly [string, string])[]; body?: string } = {},
  ): Promise<MeshResponse> => {
    const request = {
      method: rest.method ?? "GET",
      target,
      headers: new Map(rest.headers ?? []),
      body: utf8(rest.body ?? ""),
    };
    const bounds = { deadlineMs: 5000, maxBodyBytes: 1_000_000 };
    const sent = await tool.send(`http://127.0.0.1:${port}`, request, bounds);
    if (!sent.ok) throw new Error(sent.error.message);
    return sent.value;
  };
  return { clock, alice, bob, send };
}

test("the web API is served at the mesh address only if it is enabled", async () => {
  const { bob, send } = await aliceAndBob();
  const { naras, server } = JSON.parse(textOf(await send(7001, "/narae.json")));
  expect(server).toBe("alice");
  expect(naras.map(({ Name, Online }: { Name: string; Online: string }) => [Name, Online])).toEqual(
    [
      ["bob", "ONLINE"],
      ["alice", "ONLINE"],
    ],
  );
  expect((await send(7001, "/ping")).status).toBe(200);
  for (const path of [
    "/api.json",
    "/status/bob.json",
    "/profile/alice.json",
    "/profile/bob.json",
    "/metrics",
    "/social/clout",
    "/social/teases",
    "/social/recent",
    "/world/journeys",
    "/network/map",
    "/proximity",
    "/api/inspector/events",
    "/api/inspector/checkpoints",
    "/api/inspector/projections",
    "/api/inspector/uptime/bob",
    ...["online_status", "clout", "opinion"].map((type) => `/api/inspector/projection/${type}/bob`),
  ]) {
    expect((await send(7001, path)).status, path).toBe(200);
    expect((await send(7002, path)).status, path).toBe(404);
  }
  expect((await send(7001, "/events")).status).toBe(500);
  expect(bob.webApi).toBeUndefined();
});

test("the inspector shows a hey_there with the id of its author", async () => {
  const { alice, bob, send } = await aliceAndBob();
  const [heyThere] = alice.runtime.ledger.targeting("hey-there", "bob");
  const body = textOf(await send(7001, `/api/inspector/event/${heyThere?.id}`));
  expect(JSON.parse(body).event.hey_there.ID).toBe(bob.runtime.me.id);
});

test("naras of a restored backup are listed, and have a profile", async () => {
  const { clock, alice, send } = await aliceAndBob();
  const keyPair = realCrypto.keyPair(utf8("carol of the seed".padEnd(32, ".")));
  const heyThere = newSyncEvent("hey-there", clock.nowNs() - 3_600_000_000_000n, {
    From: "carol",
    PublicKey: encodeBase64(keyPair.publicKey),
    MeshIP: "",
    ID: "",
    Signature: "",
  });
  const chau = newSyncEvent("chau", clock.nowNs() - 3_000_000_000_000n, {
    From: "carol",
    PublicKey: encodeBase64(keyPair.publicKey),
    ID: "",
    Signature: "",
  });
  await alice.restoreEvents(
    [heyThere, chau].map((event) => signSyncEvent(event, "carol", keyPair)),
  );
  await clock.pass({ seconds: 5 });
  const { naras } = JSON.parse(textOf(await send(7001, "/narae.json")));
  expect(naras.find(({ Name }: { Name: string }) => Name === "carol")).toMatchObject({
    Online: "OFFLINE",
    LastSeen: secondsOf(chau.tsNs),
  });
  expect(JSON.parse(textOf(await send(7001, "/profile/carol.json")))).toMatchObject({
    name: "carol",
    online: "OFFLINE",
  });
});

test("only the owner can send a postcard over the web API, and it is listed once it has returned", async () => {
  const { clock, alice, bob, send } = await aliceAndBob();
  const post = (signer: Nara) => {
    const seed = utf8(`${signer.name} of the seed`.padEnd(32, ".").slice(0, 32));
    const author = { name: signer.name, keyPair: realCrypto.keyPair(seed) };
    const headers = signRequest(author, clock.nowNs(), { method: "POST", path: "/world/start" });
    return send(7001, "/world/start", { method: "POST", headers, body: '{"message":"hello"}' });
  };
  expect((await post(bob)).status).toBe(401);
  expect((await post(alice)).status).toBe(200);
  await clock.pass({ seconds: 10 });
  const { journeys } = JSON.parse(textOf(await send(7001, "/world/journeys")));
  expect(journeys).toMatchObject([
    { message: "hello", originator: "alice", complete: true, rewards: { alice: 10, bob: 2 } },
  ]);
  expect(Object.keys(journeys[0].hops[0])).toEqual(["nara", "signature", "stamp", "timestamp"]);
});

test("in read-only mode, a nara does not list itself and sends no postcards", async () => {
  const { clock, alice, send } = await aliceAndBob();
  alice.runtime.apiOf(presenceService).setPreferences({ ...defaultPreferences, readOnly: true });
  for (const path of ["/narae.json", "/api.json"]) {
    const { naras } = JSON.parse(textOf(await send(7001, path)));
    expect(naras.map(({ Name }: { Name: string }) => Name)).toEqual(["bob"]);
  }
  expect(textOf(await send(7001, "/metrics"))).not.toContain('nara_online{name="alice"}');
  const seed = utf8("alice of the seed".padEnd(32, ".").slice(0, 32));
  const author = { name: "alice", keyPair: realCrypto.keyPair(seed) };
  const path = "/world/start";
  const headers = signRequest(author, clock.nowNs(), { method: "POST", path });
  const started = await send(7001, path, { method: "POST", headers, body: '{"message":"hello"}' });
  expect([started.status, textOf(started)]).toEqual([503, "World journey not initialized\n"]);
});
