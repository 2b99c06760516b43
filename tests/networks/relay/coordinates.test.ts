/** Tests how naras measure round-trip times and derive network coordinates from them. */

import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { maxCoordinateMs } from "../../../src/nara/base/limits.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { meshUrl } from "../../../src/nara/mesh/wire/protocol.ts";
import { presenceService } from "../../../src/nara/services/presence/presence.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { type AppNetwork, createAppNetwork } from "../../support/app-network.ts";

const crypto = createSimulatedCrypto();

/** The round-trip time between any two naras in these tests. */
const rttMs = 24;

async function startTwoNaras(runForS: number) {
  const network = createAppNetwork({ crypto, meshLatencyMs: rttMs / 2 });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ seconds: runForS });
  return { network, alice, bob };
}

const pingsOf = (nara: AppNara) =>
  nara.runtime.ledger
    .ofKind("ping")
    .flatMap((event) =>
      event.kind === "ping" ? [{ ...event.payload, emitter: event.emitter }] : [],
    );

async function fetchCoordinates(
  network: AppNetwork,
  meshIp: string,
): Promise<Record<string, number> | null> {
  const pending = network.mesh
    .join("100.64.9.9")
    .send(
      meshUrl(meshIp),
      { method: "GET", target: "/coordinates", headers: new Map(), body: utf8("") },
      { deadlineMs: 5000, maxBodyBytes: 1000 },
    );
  await network.clock.advance(1000);
  const response = await pending;
  if (!response.ok) throw new Error(response.error.message);
  return JSON.parse(fromUtf8(response.value.body)).coordinates;
}

const distance = (a: Record<string, number>, b: Record<string, number>): number =>
  Math.hypot((a.x ?? 0) - (b.x ?? 0), (a.y ?? 0) - (b.y ?? 0)) + (a.height ?? 0) + (b.height ?? 0);

test("two naras measure their round-trip time every 30 s, sign it, and publish their coordinates", async () => {
  const { network, alice } = await startTwoNaras(28);
  expect(pingsOf(alice)).toEqual([]);
  await network.clock.pass({ seconds: 10 });
  expect(pingsOf(alice)).toMatchObject([
    { observer: "alice", target: "bob", rtt: rttMs, emitter: "alice" },
  ]);
  await network.clock.pass({ minutes: 6 });
  const newspapers = network.published("nara/newspaper/alice") as {
    Status: { coordinates?: unknown };
  }[];
  expect(newspapers.at(-1)?.Status.coordinates).toMatchObject({ x: expect.any(Number) });
  expect(network.errors).toEqual([]);
});

test("after an hour, the distance between two naras' coordinates matches their round-trip time", async () => {
  const { network } = await startTwoNaras(3600);
  const alice = await fetchCoordinates(network, "100.64.0.1");
  const bob = await fetchCoordinates(network, "100.64.0.2");
  if (alice === null || bob === null) throw new Error("a nara has no coordinates");
  expect(Math.abs(distance(alice, bob) - rttMs)).toBeLessThan(5);
});

test("a returning nara learns its round-trip time from a howdy", async () => {
  const { network, alice, bob } = await startTwoNaras(70);
  expect(alice.view().neighbours[0]?.name).toBe("bob");
  void bob.stop();
  network.join("bob", { meshIp: "100.64.0.3" });
  await network.clock.pass({ seconds: 20 });
  const howdys = network.published("nara/plaza/howdy", "alice") as { You: object }[];
  expect(howdys.at(-1)?.You).toMatchObject({
    last_ping_rtt: rttMs,
    avg_ping_rtt: expect.closeTo(rttMs),
  });
});

test("an unreachable nara publishes no coordinates", async () => {
  const network = createAppNetwork({ crypto });
  network.join("alice");
  await network.clock.pass({ minutes: 6 });
  const newspapers = network.published("nara/newspaper/alice") as { Status: object }[];
  expect(newspapers.length).toBeGreaterThan(0);
  for (const { Status } of newspapers) expect(Status).not.toHaveProperty("coordinates");
});

test.each([1e308, -1e308, maxCoordinateMs])(
  "a neighbour that claims to be at %d does not push a nara out of range",
  async (lie) => {
    const { network, bob } = await startTwoNaras(1);
    const claimed = { x: lie, y: lie, height: Math.abs(lie), error: 0.01 };
    bob.runtime.apiOf(presenceService).contributeToStatus({ coordinates: () => claimed });
    await network.clock.pass({ minutes: 20 });
    expect(network.published("nara/newspaper/bob").at(-1)).toMatchObject({
      Status: { coordinates: claimed },
    });
    const position = await fetchCoordinates(network, "100.64.0.1");
    for (const length of [position?.x, position?.y, position?.height])
      expect(Math.abs(length ?? Number.NaN)).toBeLessThanOrEqual(maxCoordinateMs);
    expect(network.errors).toEqual([]);
  },
);

/**
 * Lets alice ping bob, who publishes no coordinates, and answers `/coordinates` with this JSON text.
 * Returns alice's position before and afterwards.
 */
async function pingWithResponse(coordinates: string) {
  const { network, alice, bob } = await startTwoNaras(0);
  bob.runtime.apiOf(presenceService).contributeToStatus({ coordinates: () => undefined });
  const body = utf8(`{"coordinates":${coordinates},"name":"bob"}`);
  network.mesh.tamper((response) =>
    /^{"coordinates":.*"name":"bob"/.test(fromUtf8(response.body))
      ? { ...response, body }
      : response,
  );
  const before = await fetchCoordinates(network, "100.64.0.1");
  await network.clock.pass({ minutes: 5 });
  expect(network.mesh.traffic.some(({ response }) => response.body === body)).toBe(true);
  expect(pingsOf(alice)).toContainEqual(expect.objectContaining({ observer: "alice" }));
  expect(network.errors).toEqual([]);
  return { before, after: await fetchCoordinates(network, "100.64.0.1") };
}

test("a nara moves by the /coordinates response of a neighbour that publishes none", async () => {
  const { before, after } = await pingWithResponse('{"x":100,"y":0,"height":1,"error":1}');
  expect(after?.x).toBeGreaterThan((before?.x ?? Number.NaN) + 10);
});

test.each([
  '{"x":1e308,"y":1e308,"height":1,"error":1}',
  '{"x":-1e308,"y":0,"height":1,"error":1}',
  `{"x":0,"y":${maxCoordinateMs + 1},"height":1,"error":1}`,
  '{"x":1,"y":1,"height":-1,"error":1}',
  '{"x":1,"y":1,"height":1,"error":-1}',
  '{"x":1e999,"y":1,"height":1,"error":1}',
  '{"x":NaN,"y":1,"height":1,"error":1}',
  '{"x":"1","y":1,"height":1,"error":1}',
  "null",
])("a /coordinates response of %s does not move a nara", async (coordinates) => {
  const { before, after } = await pingWithResponse(coordinates);
  expect(before).not.toBeNull();
  expect(after).toEqual(before);
});
