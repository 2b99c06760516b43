/** Tests the bus and the store on real NATS nodes, including node failures. */

import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { err, ok } from "../../src/nara/base/result.ts";
import { createRelayContext } from "../../src/relay/base/context.ts";
import { maxBusMessageBytes } from "../../src/server/cluster/bus.ts";
import { busAcceptance, neverMs } from "../../src/server/cluster/bus-acceptance.ts";
import { createNatsBus } from "../../src/server/cluster/nats-bus.ts";
import { openNatsLink } from "../../src/server/cluster/nats-link.ts";
import { createNatsStore } from "../../src/server/cluster/nats-store.ts";
import type { Store } from "../../src/server/store/store.ts";
import { bytesOf, storeAcceptance } from "../../src/server/store/store-acceptance.ts";
import { startupErrorOf } from "../server/support/fixtures.ts";
import { startNatsCluster, startNatsServer } from "./nats-server.ts";

const hello = Uint8Array.of(1);
const letters = { name: "letters", ttlMs: neverMs, maxEntries: 10_000 };
const log = (): void => {};

async function startNode(...settings: Parameters<typeof startNatsServer>) {
  const node = await startNatsServer(...settings);
  onTestFinished(node.stop);
  return node;
}

async function join(...urls: readonly string[]) {
  const opened = await openNatsLink({ urls, log });
  if (!opened.ok) throw new Error(opened.error);
  const link = opened.value;
  const [bus, store] = [
    createNatsBus(link, log, createRelayContext(log).boundaryAt("bus")),
    createNatsStore(link, log),
  ];
  onTestFinished(() => store.close().then(link.close));
  const reconnected = () =>
    new Promise<void>((resolve) => link.onChange(() => link.connection() && resolve()));
  return { bus, store, reconnected };
}
type Joined = Awaited<ReturnType<typeof join>>;

/** Calls `change`, and expects both servers to reconnect and to reach each other again. */
async function expectReconnect(here: Joined, there: Joined, change: () => unknown) {
  await Promise.all([here.reconnected(), there.reconnected(), change()]);
  // NATS processes a connection's commands in order, so the older subscriptions are active again
  // once this one is.
  await there.bus.subscribe("other", () => undefined).ready;
  expect(await here.bus.request("echo", hello, neverMs)).toEqual(ok(hello));
  expect(here.bus.outage()).toBeUndefined();
}

busAcceptance("NATS", async () => {
  const { url } = await startNode();
  return [(await join(url)).bus, (await join(url)).bus];
});

test("a handler that throws on a message from NATS still gets the next one", async () => {
  const { url } = await startNode();
  const [here, there] = [await join(url), await join(url)];
  await there.bus.subscribe("echo", async (message) => {
    if (message.length === 0) throw new Error("planted bug");
    return message;
  }).ready;
  here.bus.publish("echo", new Uint8Array());
  expect(await here.bus.request("echo", hello, neverMs)).toEqual(ok(hello));
});

storeAcceptance("one NATS node", async () => ({
  store: (await join((await startNode()).url)).store,
  pass: sleep,
}));

const shared = await startNatsCluster();
afterAll(shared.stop);
let stores = 0;

storeAcceptance("three NATS nodes", async () => {
  stores += 1;
  const { store } = await join(shared.urls[stores % 3] ?? "");
  const table: Store["table"] = (spec) => store.table({ ...spec, name: `${spec.name}-${stores}` });
  return { store: { ...store, table }, pass: sleep };
});

test("one working address is enough, and a connection error gives the reason without the password", async () => {
  const [plain, locked] = [
    await startNode([], false),
    await startNode(["--user", "al", "--pass", "s@cret"]),
  ];
  const withPassword = (url: string, password: string) => url.replace("://", `://al:${password}@`);
  await join(plain.url, withPassword(locked.url, "s%40cret"));
  const errorsByUrl = {
    [plain.url]: "JetStream is not enabled",
    [locked.url]: "Authorization Violation",
    "nats://127.0.0.1:1": "connect ECONNREFUSED",
  };
  for (const [url, reason] of Object.entries(errorsByUrl)) {
    const line = await startupErrorOf(`--nats ${withPassword(url, "secret")}`);
    expect(line).toContain(`NATS at ${url} cannot be used: ${reason}`);
    expect(line).not.toContain("secret");
  }
});

test("without NATS, the bus still delivers locally and store operations wait; the outage is reported later", async () => {
  const node = await startNode();
  const [here, there] = [await join(node.url), await join(node.url)];
  const table = here.store.table(letters);
  await table.put("alice", hello);
  there.bus.subscribe("echo", async (message) => message);
  await there.bus.subscribe("hangs", () => new Promise(() => {})).ready;
  const pending = here.bus.request("hangs", hello, neverMs);
  node.signal("SIGKILL");
  expect(await pending).toEqual(err("lost"));
  const waiting = Promise.all([table.get("alice"), table.list("a"), table.create("bob", hello)]);
  expect(await there.bus.request("echo", hello, neverMs)).toEqual(ok(hello));
  expect([here.bus.outage(), here.store.outage()]).toEqual([undefined, undefined]);
  const reason = await new Promise(here.bus.onLost);
  expect(reason).toBe(`NATS cannot be reached at ${node.url}`);
  expect([here.bus.outage(), here.store.outage()]).toEqual([reason, reason]);
  await expectReconnect(here, there, node.restart);
  expect(await waiting).toEqual([hello, ["alice"], "stored"]);
});

test("closing the store fails its pending operations", async () => {
  const node = await startNode();
  const { store } = await join(node.url);
  await node.stop();
  const waiting = store.table(letters).put("alice", hello);
  await store.close();
  expect(await waiting).toBe("failed");
});

test("servers fail over from a node that hangs or exits", async () => {
  const [first, second] = [await startNode(), await startNode()];
  const [here, there] = [await join(first.url, second.url), await join(first.url, second.url)];
  await there.bus.subscribe("echo", async (message) => message).ready;
  await expectReconnect(here, there, () => {
    first.signal("SIGSTOP");
    here.bus.publish("fills the socket", new Uint8Array(maxBusMessageBytes));
  });
  first.signal("SIGCONT");
  await expectReconnect(here, there, second.stop);
});

test("a table gets the limits of the most recently started server, and keeps its entries", async () => {
  const { url } = await startNode();
  const small = (await join(url)).store.table({ ...letters, maxEntries: 1 });
  expect([await small.put("a", hello), await small.put("b", hello)]).toEqual(["stored", "full"]);
  const large = (await join(url)).store.table(letters);
  expect([await large.put("b", hello), await large.get("a")]).toEqual(["stored", hello]);
});

test("a server with a much lower capacity deletes no entry", async () => {
  const { url } = await startNode();
  const large = (await join(url)).store.table(letters);
  await Promise.all(Array.from({ length: 2500 }, (_, index) => large.put(`${index}`, hello)));
  const small = (await join(url)).store.table({ ...letters, maxEntries: 1 });
  expect(await small.put("new", hello)).toBe("full");
  expect(await small.usage()).toEqual({ entries: 2500, ratio: 1, bytes: expect.any(Number) });
});

test.for(["SIGKILL", "SIGSTOP"] as const)(
  "when a node receives %s, each key is created by exactly one server, and none is lost",
  async (signal) => {
    const { urls, nodes, stop } = await startNatsCluster();
    onTestFinished(stop);
    const servers = [await join(...urls), await join(...urls.toReversed())];
    const keys = Array.from({ length: 40 }, (_, index) => `key ${index}`);
    // With six tables, the failing node is the leader of some of them.
    const specs = [..."abcdef"].map((name) => ({ ...letters, name }));
    const tables = specs.map((spec) => servers.map(({ store }) => store.table(spec)));
    await Promise.all(tables.flat().map((table) => table.list("")));
    const createAll = async (pair: (typeof tables)[number], index: number) => {
      for (const key of keys) {
        const creating = Promise.all(
          pair.map((table, server) => table.create(key, bytesOf(`${server}`))),
        );
        if (index === 0 && key === "key 10") nodes[0]?.signal(signal);
        const results = await creating;
        expect(results.toSorted()).toEqual(["exists", "stored"]);
        expect(await pair[0]?.get(key)).toEqual(bytesOf(`${results.indexOf("stored")}`));
      }
      expect(new Set(await pair[1]?.list("key "))).toEqual(new Set(keys));
    };
    await Promise.all(tables.map(createAll));
  },
);
