/** Tests basic mesh requests between naras that have met on the plaza. */

import { expect, test } from "vitest";
import { meshPort, privateDomain } from "../../src/nara/mesh/wire/protocol.ts";
import { createAppNetwork } from "../support/app-network.ts";

test("two naras that met on the plaza can exchange authenticated requests", async () => {
  const network = createAppNetwork();
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  const bob = network.join("bob", { meshIp: "100.64.0.2:9000" });
  await network.clock.advance(20_000);
  expect(alice.runtime.mesh.peers.addressesOf("bob")).toEqual(["100.64.0.2:9000"]);
  expect(bob.runtime.mesh.peers.isProven("alice")).toBe(true);

  const pending = alice.runtime.mesh.client.fetchEvents("bob", { mode: "recent", limit: 100 });
  await network.clock.advance(1000);
  const response = await pending;
  expect(response).toMatchObject({ ok: true, value: { from: "bob" } });
  expect(response.ok && response.value.events.length).toBeGreaterThan(1);
  expect(bob.view().drops).toEqual([]);
  expect(network.errors).toEqual([]);
});

test("a nara without an address is unreachable", async () => {
  const network = createAppNetwork();
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  network.join("bob");
  await network.clock.advance(20_000);
  expect(alice.runtime.mesh.peers.addressesOf("bob")).toEqual([]);
  const result = await alice.runtime.mesh.client.ping("bob");
  expect(result).toMatchObject({ ok: false, error: { type: "no_address" } });
});

test("duplicate events are not shown as dropped, and pings are not in the timeline", async () => {
  const network = createAppNetwork({ meshLatencyMs: 5 });
  const naras = ["alice", "bob", "carol", "dave", "erin", "fox"].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}` }),
  );
  await network.clock.pass({ minutes: 20 });
  const [alice] = naras;
  expect(alice?.runtime.drops.of("duplicate")).toBeGreaterThan(0);
  expect(alice?.runtime.drops.of("outdated")).toBeGreaterThan(0);
  expect(alice?.view().drops).toEqual([]);
  expect(alice?.runtime.ledger.countsByKind().get("ping")).toBeGreaterThan(0);
  expect(alice?.view().timeline.map(({ kind }) => kind)).not.toContain("ping");
});

test("members of a private mesh reach each other, and have no address for outsiders", async () => {
  const network = createAppNetwork();
  const joinPrivately = (name: string) => {
    const meshIp = `${name}.${privateDomain}:${meshPort}`;
    const nara = network.join(name, { meshIp });
    network.mesh.list({ name, meshIp, publicKey: nara.runtime.me.publicKey });
    return nara;
  };
  const outsider = network.join("gopher", { meshIp: "100.64.0.9" });
  joinPrivately("bob");
  await network.clock.advance(20_000);
  const alice = joinPrivately("alice");
  await network.clock.advance(20_000);
  void alice.sendPostcard("hello");
  await network.clock.advance(120_000);

  expect(alice.view().postcards.home).toHaveLength(1);
  expect(outsider.view().neighbours).toMatchObject([{ online: "ONLINE" }, { online: "ONLINE" }]);
  expect(JSON.stringify(network.published("nara/"))).not.toContain(privateDomain);
  expect(network.published("nara/newspaper", "alice")[0]).toMatchObject({
    Status: { MeshEnabled: false },
  });
  expect(network.mesh.traffic.filter(({ baseUrl }) => !baseUrl.includes(privateDomain))).toEqual(
    [],
  );
});
