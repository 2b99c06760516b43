/**
 * Injects store failures into a whole server: its startup, handshake, routes and background work.
 * The server runs in this process, so an unhandled rejection fails the test run.
 */

import { expect, onTestFinished, test } from "vitest";
import { err } from "../../../src/nara/base/result.ts";
import { sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { blocksChangedSubject } from "../../../src/server/access/blocklist.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { singleServerLeases } from "../../../src/server/cluster/leases.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import {
  contentOf,
  forEachFault,
  type Operation,
  outage,
  withFaults,
} from "../../support/faulty-store.ts";
import { seededBytes } from "../../support/seeds/seeded-process.ts";
import { append, newId, readSegments } from "../support/api.ts";
import { foldersForFile, residentsOf } from "../support/fixtures.ts";
import { inProcessOn } from "../support/in-process.ts";
import { chauOf, keyOf, startRelay, until } from "../support/relay.ts";
import { runServer } from "../support/server.ts";

/** The folder stays empty, but without one the residents would not persist their state. */
const dataDir = foldersForFile()();
const villagePreference = { village: 0, near: "" };
const newHash = (): string => seededBytes(32).toString("hex");

/** Creates a store that outlives the servers that are started on it. */
function createHost() {
  // The store outlives the servers that use it, so they may offer sync.
  const store = withFaults({ ...createMemoryStore(createVirtualClock()), isDurable: true });
  const bus = createMemoryBus();
  const overrides = inProcessOn({ store, bus, leases: singleServerLeases, close: async () => {} });
  return {
    store,
    bus,
    startAndStop: () => runServer(["--residents", "1"], overrides),
    async start(...options: string[]) {
      const relay = await startRelay(["--data-dir", dataDir, ...options], overrides);
      onTestFinished(relay.stop);
      return relay;
    },
  };
}

test.for(["first", "later"])(
  "a %s start fails in one line, or has stored its souls and keys",
  (which) =>
    forEachFault(async (fault) => {
      const { store, startAndStop } = createHost();
      const readSecrets = () =>
        Promise.all([
          store.table(tables.souls).get("1"),
          store.table(tables.pushKeys).get("vapid"),
        ]);
      if (which === "later") await startAndStop();
      const before = await readSecrets();
      const { code, stderr, stdout } = await store.during(fault, startAndStop);
      if (code !== 0) expect(stderr).toMatch(/^nara-tab: .*\n$/);
      else {
        expect(await readSecrets()).not.toContain(undefined);
        expect(stdout).toContain((await contentOf(store))["souls 1"]?.split(" ")[0]);
      }
      if (which === "later") expect(await readSecrets()).toEqual(before);
    }),
);

test.for([
  ["souls", "1"],
  ["pushKeys", "vapid"],
] as const)("damaged %s stop the start, and stay as they are", async ([id, key]) => {
  const { store, startAndStop } = createHost();
  await store.table(tables[id]).put(key, utf8("{"));
  expect(await startAndStop()).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("damaged"),
  });
  expect(await store.table(tables[id]).get(key)).toEqual(utf8("{"));
});

test("startup, the handshake and sync read no whole table that grows with the users", async () => {
  const { store, start } = createHost();
  const operations: Operation[] = [];
  await store.during(
    (operation) => void operations.push(operation),
    async () => {
      const { server } = await (await start("--residents", "1")).join("alice", {
        villagePreference,
      });
      await unwrap(append(server, "data"));
      await readSegments(server);
    },
  );
  const scans = operations.filter(
    ({ method, key }) => method === "scan" || (method === "list" && !/[ /]/.test(key)),
  );
  // These grow only with the operator's blocks and with erasures.
  const exempt = [tables.blocks.name, tables.erasures.name];
  expect(scans.filter(({ table }) => !exempt.includes(table))).toEqual([]);
});

test("a newcomer is welcomed with a stored name and village, or told to try later", async () => {
  const { store, start } = createHost();
  const { handshake, metric } = await start();
  await forEachFault(async (fault) => {
    const name = newId();
    const { outcome, socket } = await store.during(fault, () =>
      handshake(name, { villagePreference }),
    );
    socket.close();
    expect(outcome).toMatch(/^\{|^1013 /);
    if (outcome.startsWith("{"))
      expect(JSON.parse((await contentOf(store))[`naras ${name}`] ?? "{}")).toMatchObject({
        key: keyOf(name),
        village: 1,
        untilMs: { used: expect.any(Number) },
      });
  });
  await expect.poll(() => metric("visitors")).toBe(0);
});

test("a registered name is never granted to a stranger, nor said to be free or another's", async () => {
  const { store, start } = createHost();
  const { handshake, join, metric } = await start();
  const [alice, bob] = [await join("alice"), await join("bob")];
  await unwrap(append(alice.server, "data"));
  alice.client.stop();
  await until(async () => (await metric("tunnels")) === 1);
  const connectAs = async (keyOwner: string) => {
    const { outcome, socket, closed } = await handshake("alice", { keyOwner, villagePreference });
    socket.close();
    await closed;
    return outcome;
  };
  await forEachFault(async (fault) => {
    expect(await store.during(fault, () => connectAs("eve"))).toMatch(/^1013 |another key/);
  });
  await forEachFault(async (fault) => {
    const owners = await store.during(fault, async () => bob.client.findOwners?.(["alice"]));
    if (owners !== undefined) expect(owners).toMatchObject([{ publicKey: keyOf("alice") }]);
  });
  await forEachFault(async (fault) => {
    expect(await store.during(fault, () => connectAs("alice"))).toMatch(/^\{|^1013 /);
  });
  await until(async () => (await metric("tunnels")) === 1);
  await store.table(tables.naras).put("alice", utf8("{"));
  expect(await connectAs("eve")).toMatch(/^1013 /);
});

test("every route that uses the store responds correctly or with 503", async () => {
  const { store, start } = createHost();
  const { join, server } = await start("--residents", "1");
  const [[resident], key] = [residentsOf(server), newHash()];
  const alice = await join("alice");
  await unwrap(alice.server.request("recovery.set", { id: sha256Hex(key), wrappedSoul: "AAAA" }));
  const statusOf = async (path: string, init?: RequestInit) => {
    const response = await fetch(`${server.url}/${path}`, init);
    await response.body?.cancel();
    return response.status;
  };
  await until(async () => (await statusOf(`card/${resident}.png`)) === 200);
  const headers = { origin: server.url, cookie: `nara-recovery=${key}` };
  const routes: [status: number, path: string, init?: RequestInit][] = [
    [200, `recovery/souls/${sha256Hex(key)}`],
    [410, `recovery/souls/${newHash()}`],
    [200, `recovery/cookie/${server.port}`, { method: "POST", headers }],
    [200, `card/${resident}.png`],
    [200, `embed/${resident}/news`],
    [204, `embed/${resident}/pat`, { method: "POST" }],
    [200, "metrics"],
  ];
  for (const [status, path, init] of routes)
    await forEachFault(async (fault) => {
      expect([status, 503], path).toContain(await store.during(fault, () => statusOf(path, init)));
    });
  await forEachFault((fault) =>
    store.during(fault, async () => {
      const path = `rendezvous/${newHash()}`;
      const uploaded = await statusOf(path, { method: "PUT", body: "soul" });
      expect([201, 503]).toContain(uploaded);
      if (uploaded === 201) expect([200, 503]).toContain(await statusOf(path));
    }),
  );
  await store.table(tables.recovery).put(sha256Hex(key), utf8("{"));
  expect(await statusOf(`recovery/souls/${sha256Hex(key)}`)).toBe(503);
});

test("a server keeps its connections and blocks during an outage, recovers, and can stop during the next", async () => {
  const { store, bus, start } = createHost();
  await store.table(tables.blocks).put("eve", utf8("{}"));
  const relay = await start("--residents", "1", "--village-size", "2");
  const alice = await relay.join("alice", { villagePreference });
  await store.during(outage, async () => {
    bus.publish(blocksChangedSubject, new Uint8Array());
    alice.client.setLastWill?.(chauOf("alice"));
    expect(await append(alice.server, "data")).toEqual(err("unavailable"));
  });
  expect((await relay.handshake("eve")).outcome).toContain("blocked");
  await unwrap(append(alice.server, "data"));

  const inSecondVillage = { villagePreference: { village: 2, near: "" } };
  for (const failing of ["get", "create"]) {
    const refused = await store.during(
      ({ table, method }) =>
        table === tables.souls.name && method === failing ? "before" : undefined,
      () => relay.handshake("bob", inSecondVillage),
    );
    expect(refused.outcome).toMatch(/^1013 /);
  }
  const { guides } = await relay.openRawTunnel("bob", inSecondVillage);
  expect((await contentOf(store))["souls 2"]).toContain(guides[0]!.name);
  await expect.poll(() => relay.metric("villages_hosted")).toBe(2);

  // A resident has state to write once it has announced itself.
  await until(() => relay.metric("announcements"));
  await store.during(outage, relay.stop);
  expect(await relay.server.ended).toBe(0);
  expect(relay.server.stderr()).toContain("the residents' state cannot be written");
});
