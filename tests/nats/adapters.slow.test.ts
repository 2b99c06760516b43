/** The bus and the store on real NATS nodes, also while nodes fail. */

import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { accept, refuse } from "../../src/nara/base/outcome.ts";
import { maxBusMessageBytes } from "../../src/server/cluster/bus.ts";
import { busAcceptance, neverMs } from "../../src/server/cluster/bus-acceptance.ts";
import { createNatsBus } from "../../src/server/cluster/nats-bus.ts";
import { openNatsLink } from "../../src/server/cluster/nats-link.ts";
import { createNatsStore } from "../../src/server/cluster/nats-store.ts";
import type { Store } from "../../src/server/store/store.ts";
import { bytesOf, storeAcceptance } from "../../src/server/store/store-acceptance.ts";
import { refusalOf } from "../server/support/fixtures.ts";
import { expectLegacyData, writeLegacyData } from "../server/support/legacy-store.ts";
import { startRelay } from "../server/support/relay.ts";
import { startNatsCluster, startNatsServer } from "./nats-server.ts";

const hello = Uint8Array.of(1);
const letters = { name: "letters", keptMs: neverMs, maxEntries: 10_000 };
const log = (): void => {};

async function startNode(...settings: Parameters<typeof startNatsServer>) {
  const node = await startNatsServer(...settings);
  onTestFinished(node.stop);
  return node;
}

async function join(...urls: readonly string[]) {
  const opened = await openNatsLink({ urls, log });
  if (!opened.ok) throw new Error(opened.refusal);
  const link = opened.value;
  const [bus, store] = [createNatsBus(link, log), createNatsStore(link, log)];
  onTestFinished(() => store.close().then(link.close));
  const reconnected = () =>
    new Promise<void>((resolve) => link.onChange(() => link.connection() && resolve()));
  return { bus, store, reconnected };
}
type Joined = Awaited<ReturnType<typeof join>>;

/** Starts `change`, and expects that both servers connect again and reach each other. */
async function expectMove(here: Joined, there: Joined, change: () => unknown) {
  await Promise.all([here.reconnected(), there.reconnected(), change()]);
  // NATS handles a connection in order, so after this the older subscriptions are active again.
  await there.bus.subscribe("other", () => undefined).ready;
  expect(await here.bus.request("echo", hello, neverMs)).toEqual(accept(hello));
  expect(here.bus.trouble()).toBe("");
}

busAcceptance("NATS", async () => {
  const { url } = await startNode();
  return [(await join(url)).bus, (await join(url)).bus];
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

test("one address that works is enough, and a refusal says why, without the password", async () => {
  const [plain, locked] = [
    await startNode([], false),
    await startNode(["--user", "al", "--pass", "s@cret"]),
  ];
  const withPassword = (url: string, password: string) => url.replace("://", `://al:${password}@`);
  await join(plain.url, withPassword(locked.url, "s%40cret"));
  const refusals = {
    [plain.url]: "it has no JetStream",
    [locked.url]: "Authorization Violation",
    "nats://127.0.0.1:1": "connect ECONNREFUSED",
  };
  for (const [url, why] of Object.entries(refusals)) {
    const line = await refusalOf(`--nats ${withPassword(url, "secret")}`);
    expect(line).toContain(`NATS at ${url} cannot be used: ${why}`);
    expect(line).not.toContain("secret");
  }
});

test("without NATS, the bus reaches its own server and the store waits; trouble begins later", async () => {
  const node = await startNode();
  const [here, there] = [await join(node.url), await join(node.url)];
  const table = here.store.table(letters);
  await table.put("alice", hello);
  there.bus.subscribe("echo", async (message) => message);
  await there.bus.subscribe("hangs", () => new Promise(() => {})).ready;
  const open = here.bus.request("hangs", hello, neverMs);
  node.signal("SIGKILL");
  expect(await open).toEqual(refuse("lost"));
  const waiting = Promise.all([table.get("alice"), table.list("a"), table.create("bob", hello)]);
  expect(await there.bus.request("echo", hello, neverMs)).toEqual(accept(hello));
  expect([here.bus.trouble(), here.store.trouble()]).toEqual(["", ""]);
  const reason = await new Promise(here.bus.onLost);
  expect(reason).toBe(`NATS cannot be reached at ${node.url}`);
  expect([here.bus.trouble(), here.store.trouble()]).toEqual([reason, reason]);
  await expectMove(here, there, node.restart);
  expect(await waiting).toEqual([hello, ["alice"], "stored"]);
});

test("closing the store ends the operations that wait", async () => {
  const node = await startNode();
  const { store } = await join(node.url);
  await node.stop();
  const waiting = store.table(letters).put("alice", hello);
  await store.close();
  expect(await waiting).toBe("failed");
});

test("servers leave a node that hangs or ends", async () => {
  const [first, second] = [await startNode(), await startNode()];
  const [here, there] = [await join(first.url, second.url), await join(first.url, second.url)];
  await there.bus.subscribe("echo", async (message) => message).ready;
  await expectMove(here, there, () => {
    first.signal("SIGSTOP");
    here.bus.publish("fills the socket", new Uint8Array(maxBusMessageBytes));
  });
  first.signal("SIGCONT");
  await expectMove(here, there, second.stop);
});

test("a table gets the limits of the server that has started last, and keeps its entries", async () => {
  const { url } = await startNode();
  const small = (await join(url)).store.table({ ...letters, maxEntries: 1 });
  expect([await small.put("a", hello), await small.put("b", hello)]).toEqual(["stored", "full"]);
  const large = (await join(url)).store.table(letters);
  expect([await large.put("b", hello), await large.get("a")]).toEqual(["stored", hello]);
});

test.for(["SIGKILL", "SIGSTOP"] as const)(
  "while a node gets %s, each key is created by one server, and none is lost",
  async (signal) => {
    const { urls, nodes, stop } = await startNatsCluster();
    onTestFinished(stop);
    const servers = [await join(...urls), await join(...urls.toReversed())];
    const keys = Array.from({ length: 40 }, (_, index) => `key ${index}`);
    // The node is the leader of some of these tables.
    const specs = [..."abcdef"].map((name) => ({ ...letters, name }));
    const tables = specs.map((spec) => servers.map(({ store }) => store.table(spec)));
    await Promise.all(tables.flat().map((table) => table.list("")));
    const createAll = async (pair: (typeof tables)[number], index: number) => {
      for (const key of keys) {
        const creating = Promise.all(pair.map((table, at) => table.create(key, bytesOf(`${at}`))));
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

test("names, villages, mailboxes and waiting mail of version 0.2 keep working in NATS", async () => {
  const { url } = await startNode();
  await writeLegacyData((await join(url)).store);
  const relay = await startRelay(["--nats", url], { without: ["--souls"] });
  onTestFinished(relay.stop);
  await expectLegacyData(relay);
});
