/** Tests how naras without a tunnel get their names (docs/explanation/relay.md). */
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { nsOfMs } from "../../../src/nara/base/nanoseconds.ts";
import { ok } from "../../../src/nara/base/result.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { heyThereTopic } from "../../../src/nara/events/presence.ts";
import { dayMs } from "../../../src/relay/base/limits.ts";
import { claimNamesOfClient } from "../../../src/relay/plaza/name-claims.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createDailyQuota } from "../../../src/server/store/capacity.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { createStoredNames } from "../../../src/server/store/stored-names.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { eventually, residentsOf, serverForTest } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { chatTopic, joinPlaza } from "../support/plaza-client.ts";
import { heyThereOf, httpRequest, keyOf, startRelay, until } from "../support/relay.ts";

const relay = await startRelay(["--residents", "1", "--passive-residents"], inProcess);
afterAll(relay.stop);
const website = { at: "/mqtt/blog.example", filter: heyThereTopic };

async function expectReserved(name: string, at = relay): Promise<void> {
  const { server } = await at.join("observer");
  await eventually(async () =>
    expect(await server.request("directory.owners", { names: [name] })).toEqual(
      ok([{ name, publicKey: keyOf(name) }]),
    ),
  );
}

test("only a website's guest itself can open a tunnel under its name", async () => {
  const guest = await joinPlaza(relay.server, "gina", website);
  guest.publish(heyThereTopic, heyThereOf("gina", ""));
  await expectReserved("gina");
  expect((await relay.handshake("gina", { keyOwner: "mallory" })).outcome).toContain("another key");
  await relay.join("gina");
});

test("an erasure silences its own key in a website village, but no guest with the same name", async () => {
  const { server, client } = await relay.join("gus", { keyOwner: "eve" });
  await server.request("nara.erase", {});
  await until(() => client.unreachableReason() !== undefined);
  const guest = await joinPlaza(relay.server, "gus", website);
  for (const owner of ["eve", "gus"]) guest.publish(heyThereTopic, heyThereOf("gus", "", owner));
  expect((await guest.waitForMessage('"emitter":"gus"')).text).toContain(keyOf("gus"));
});

test("a nara on an external broker owns the name that it announces", async () => {
  const broker = await serverForTest("--residents 0", inProcess);
  const own = await startRelay(["--plaza", `mqtt://127.0.0.1:${broker.mqttPort}`], inProcess);
  onTestFinished(own.stop);
  (await joinPlaza(broker, "gopher")).publish(heyThereTopic, heyThereOf("gopher", ""));
  await expectReserved("gopher", own);
});

test("a visitor cannot use up the quota of the naras on an external broker", async () => {
  const quota = vi.spyOn(limits.daily, "names", "get").mockReturnValue({ entries: 2, bytes: 0 });
  onTestFinished(() => quota.mockRestore());
  const broker = await serverForTest("--residents 0", inProcess);
  const own = await startRelay(["--plaza", `mqtt://127.0.0.1:${broker.mqttPort}`], inProcess);
  onTestFinished(own.stop);
  const hoarder = await joinPlaza(own.server, "hoarder", {
    from: "127.9.9.8",
    filter: heyThereTopic,
  });
  for (let count = 0; count < 6; count++) {
    hoarder.publish(heyThereTopic, heyThereOf(`hoarded-${count}`, ""));
    await hoarder.waitForMessage(`hoarded-${count}`);
  }
  (await joinPlaza(broker, "gopher")).publish(heyThereTopic, heyThereOf("gopher", ""));
  await expectReserved("gopher", own);
});

test("beyond its client IP's quota, a nara that residents and embeds know reserves nothing", async () => {
  const quota = vi.spyOn(limits.daily, "names", "get").mockReturnValue({ entries: 1, bytes: 0 });
  onTestFinished(() => quota.mockRestore());
  const from = "127.9.9.9";
  const hoarder = await joinPlaza(relay.server, "hoarder", {
    at: "tcp",
    from,
    filter: heyThereTopic,
  });
  await hoarder.waitForMessage(residentsOf(relay.server)[0] ?? "");
  hoarder.publish(heyThereTopic, heyThereOf("first", ""));
  await expectReserved("first");
  hoarder.publish(heyThereTopic, heyThereOf("second", ""));
  const pat = { method: "POST", path: "/embed/second/pat" };
  await eventually(async () => expect((await httpRequest(relay.address, pat)).status).toBe(204));

  await relay.join("second", { keyOwner: "alice" });
  expect((await relay.handshake("third", { from })).outcome).toBe(
    "1013 too many new naras from your address",
  );
});

test("an MQTT client keeps its name while it publishes, and a forged hey_there reserves none", async () => {
  let days = 0;
  const clock = { ...createVirtualClock(), nowNs: () => nsOfMs(Date.now() + days * dayMs) };
  const names = createStoredNames({ clock, store: createMemoryStore(clock) });
  const publish = claimNamesOfClient(
    { clock, names, crypto: createNobleCrypto(), quotaOf: () => createDailyQuota(clock) },
    { onQuotaExceeded() {}, mayRequest: () => true, hold: () => () => true },
  );
  await publish(heyThereTopic, utf8(heyThereOf("gopher", "")));
  await publish(heyThereTopic, utf8(heyThereOf("alice", "", "alice", "mallory")));
  expect(await names.ownerOf("alice")).toBeUndefined();
  for (; days < 30; days += 5) await publish(chatTopic, utf8("{}")).then(clock.settle);
  expect(await names.ownerOf("gopher")).toBe(keyOf("gopher"));
});
