/** Admission control over real sockets (docs/explanation/relay.md). */
import { expect, onTestFinished, test } from "vitest";
import { createNara } from "../../../src/library/node.ts";
import { busyReason, parseBusyReason } from "../../../src/tunnel/busy-reason.ts";
import { tunnelVersion } from "../../../src/tunnel/version.ts";
import { createTunnelProxy } from "../../e2e/support/tunnel-proxy.ts";
import { attacker } from "../support/bystander.ts";
import { joinPlaza, openWebSocket } from "../support/plaza-client.ts";
import { startRelay, until } from "../support/relay.ts";

const tunnel = `/tunnel?version=${tunnelVersion}`;

test.for([
  ["the server", tunnel, {}],
  ["the server", "/mqtt/blog.example", {}],
  ["the relay", tunnel, { command: "relay" }],
] as const)("%s gives a crowd on %s a retry time, and serves others", async ([, at, overrides]) => {
  const relay = await startRelay([], overrides);
  onTestFinished(relay.stop);
  const protocol = at === tunnel ? "nara-tunnel" : "mqtt";
  const crowd = Array.from({ length: 400 }, () =>
    openWebSocket(relay.server, { at, from: attacker }, protocol),
  );
  const { code, reason } = await Promise.race(crowd.map(({ closed }) => closed));
  expect(code).toBe(1013);
  expect(parseBusyReason(reason ?? "")).toBeGreaterThan(0);
  if (!("command" in overrides)) expect(await relay.metric("waiting_client_ips")).toBe(1);
  await relay.join("alice");
  await joinPlaza(relay.server, "go", { at: "/mqtt", from: attacker });
});

test("a library nara waits for its turn, and names the cause if its timeout ends first", async () => {
  const relay = await startRelay();
  onTestFinished(relay.stop);
  await using proxy = await createTunnelProxy(`http://${relay.address}`);
  proxy.refuseWith(1013, busyReason(200));
  await using alice = await createNara({ server: proxy.url });
  await using bob = await createNara({ server: proxy.url });
  const states = new Set<string>();
  for (const part of ["sync", "plaza"] as const)
    alice.watch(part, ({ state }) => void states.add(state));
  const starting = alice.start({ timeoutMs: 120_000 });
  await until(() => alice.view().plaza.state === "waiting");
  await expect(bob.start({ timeoutMs: 3000 })).rejects.toMatchObject({ code: "busy" });
  expect(alice.view().sync.state).toBe("waiting");

  proxy.forward();
  await starting;
  expect((await alice.invite()).ok).toBe(true);
  expect(states).not.toContain("offline");
});
