/** Tests basic mesh requests between naras that have met on the plaza. */

import { expect, test } from "vitest";
import { createAppNetwork } from "../../support/app-network.ts";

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

test("duplicate events are not shown as dropped, and pings are not in the feed", async () => {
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
  expect(alice?.view().activities.map(({ type }) => type)).not.toContain("ping");
});
