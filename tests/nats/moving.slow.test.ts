/**
 * Tests migrating a server from its data folder to a cluster and back, with `export` and `import`.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test, vi } from "vitest";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { createNara, type Nara } from "../../src/library/node.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { openNatsLink } from "../../src/server/cluster/nats-link.ts";
import { createNatsStore } from "../../src/server/cluster/nats-store.ts";
import { currentFormat, writeFormat } from "../../src/server/store/format.ts";
import { tables } from "../../src/server/store/tables.ts";
import { oldTables } from "../../src/server/store/upgrade-format.ts";
import { admin, adminError } from "../server/support/admin.ts";
import { foldersForFile, residentsOf } from "../server/support/fixtures.ts";
import { type RunningRelay, startRelay } from "../server/support/relay.ts";
import { runServer } from "../server/support/server.ts";
import { entriesIn } from "../support/stored-entries.ts";
import { startNatsCluster, startNatsServer } from "./nats-server.ts";

const newFolder = foldersForFile();
const eventually = <Value>(check: () => Value | Promise<Value>) =>
  vi.waitFor(check, { timeout: 60_000, interval: 200 });

async function startWith(data: readonly string[]) {
  const options = [...data, "--residents", "2", "--village-size", "1"];
  const relay = await startRelay(options, { without: ["--plaza-tcp"] });
  onTestFinished(relay.stop);
  return relay;
}

/**
 * Starts a nara on a new device that has only the soul, so that all its data comes from the server.
 */
async function connect({ server }: RunningRelay, user?: Nara): Promise<Nara> {
  const identity = user && { soul: user.soul, name: user.name };
  const nara = await createNara({ server: server.url, device: createMemoryDevice(), ...identity });
  onTestFinished(nara.stop);
  await nara.start();
  await eventually(() => expect(bootstrapPeersOf(nara)).toHaveLength(2));
  return nara;
}

const keyOf = (nara: Nara): string => nara.view().me.publicKey;
const bootstrapPeersOf = (nara: Nara): string[] =>
  nara
    .view()
    .neighbours.flatMap(({ name, isBootstrapPeer }) => (isBootstrapPeer ? name : []))
    .toSorted();
const lettersOf = async (nara: Nara, friend: Nara) =>
  (await unwrap(nara.historyWith(keyOf(friend))))
    .flatMap(({ type, text }) => (type === "letter" ? text : []))
    .toSorted();
const vapidKeysIn = (folder: string) => entriesIn(folder, tables.pushKeys);

test("users in two villages lose no data in a migration to a cluster and back, and keep their names", async () => {
  const [first, last, file] = [newFolder(), newFolder(), join(newFolder(), "export.gz")];
  const nats = await startNatsCluster();
  onTestFinished(nats.stop);
  const [inFirst, inNats, inLast] = [
    ["--data-dir", first],
    ["--nats", nats.urls.join()],
    ["--data-dir", last],
  ];

  const original = await startWith(inFirst);
  const alice = await connect(original);
  const bob = await connect(original);
  const villages = [bootstrapPeersOf(alice), bootstrapPeersOf(bob)];
  expect(villages[0]).not.toEqual(villages[1]);
  await unwrap(alice.acceptInvitation((await unwrap(bob.invite())).code));
  await eventually(() => expect(bob.view().friends.all).toHaveLength(1));

  const letters: string[] = [];
  /**
   * Writes two letters and stops both naras. The first letter reaches the recipient's synced data,
   * and the second stays pending in the mailbox.
   */
  async function writeAndLeave(writer: Nara, reader: Nara, data: string[]) {
    const write = async (): Promise<void> => {
      letters.push(`letter ${letters.length}`);
      await unwrap(writer.writeLetter(keyOf(reader), letters.at(-1) ?? ""));
    };
    const countMail = async () =>
      Number(/^mail +(\d+)/m.exec(await admin("status", "--verbose", ...data))?.[1]);
    await write();
    await eventually(async () => expect(await lettersOf(reader, writer)).toEqual(letters));
    await unwrap(reader.syncNow());
    await eventually(async () => expect(await countMail()).toBe(0));
    await reader.stop();
    await write();
    await eventually(async () => expect(await countMail()).toBeGreaterThan(0));
    await unwrap(writer.syncNow());
    await writer.stop();
  }

  /** Bob returns first, so he would be assigned Alice's village if his own assignment were lost. */
  async function expectNothingLost(relays: readonly [RunningRelay, RunningRelay]) {
    for (const relay of relays) {
      expect(residentsOf(relay.server)).toEqual(residentsOf(original.server));
      expect((await relay.handshake("eve")).outcome).toMatch(/^1008 blocked/);
      for (const name of [alice.name, bob.name, ...villages.flat()]) {
        const { outcome } = await relay.handshake(name, { keyOwner: "mallory" });
        expect(outcome).toBe(`1008 the name ${name} belongs to another key here`);
      }
    }
    const reader = await connect(relays[0], bob);
    await eventually(async () => expect(await lettersOf(reader, alice)).toEqual(letters));
    const writer = await connect(relays[1], alice);
    await eventually(async () => expect(await lettersOf(writer, bob)).toEqual(letters));
    expect([bootstrapPeersOf(writer), bootstrapPeersOf(reader)]).toEqual(villages);
    return { writer, reader };
  }

  await writeAndLeave(alice, bob, inFirst);
  await admin("block", "eve", ...inFirst);
  await original.stop();
  await admin("export", file, ...inFirst);
  await admin("import", file, ...inNats);
  const cluster = await Promise.all([startWith(inNats), startWith(inNats)]);
  const { writer, reader } = await expectNothingLost(cluster);
  const status = await admin("status", ...inNats);
  expect(status).toMatch(/^servers +2 running.*\nusers +2 with/m);
  expect(status).toMatch(/^blocks +1 name, .*\ndisk +[1-9][\d.]+ [kM]B used by each replica$/m);
  expect(await adminError("import", file, "--replace", ...inNats)).toContain("Stop it first");

  await writeAndLeave(writer, reader, inNats);
  // Export while the cluster is running, as a backup would.
  await admin("export", file, ...inNats);
  await Promise.all(cluster.map((relay) => relay.stop()));
  await admin("import", file, ...inLast);
  const single = await startWith(inLast);
  await expectNothingLost([single, single]);
  expect(await vapidKeysIn(last)).toEqual(await vapidKeysIn(first));
  await single.stop();

  // Importing the same file restores the cluster. It brings back a lifted block, and lifts none.
  await admin("unblock", "eve", ...inNats);
  await admin("block", "bob-later", ...inNats);
  expect(await adminError("import", file, ...inNats)).toContain("not empty");
  await admin("import", file, "--replace", ...inNats);
  expect(await admin("block", ...inNats)).toMatch(/^(?=.* eve$)(?=.* bob-later$)/ms);
  const restored = await startWith(inNats);
  await expectNothingLost([restored, restored]);
}, 300_000);

test("the server and the commands reject data of a newer format in NATS, and leave it intact", async () => {
  const node = await startNatsServer();
  onTestFinished(node.stop);
  const link = await unwrap(openNatsLink({ urls: [node.url], log: () => {} }));
  onTestFinished(link.close);
  const store = createNatsStore(link, () => {});
  await writeFormat(store, currentFormat + 1);
  // Simulate a newer version that allows more entries than the current one.
  const maxEntries = tables.pushKeys.maxEntries + 1;
  const larger = store.table({ ...tables.pushKeys, maxEntries });
  for (let key = 0; key < maxEntries; key += 1) await larger.put(`${key}`, Uint8Array.of(1));
  // With NATS 2.9, a warning precedes the error.
  expect(await runServer(["--nats", node.url])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^nara-tab: .*written by a newer version.*\n$/m),
  });
  expect(await adminError("status", "--nats", node.url)).toContain("written by a newer version");
  expect(await larger.list("")).toHaveLength(maxEntries);
});

test("two servers that start at once upgrade format 3 in NATS, unless an older server is running", async () => {
  const node = await startNatsServer();
  onTestFinished(node.stop);
  const link = await unwrap(openNatsLink({ urls: [node.url], log: () => {} }));
  onTestFinished(link.close);
  const store = createNatsStore(link, () => {});
  const specs = [...oldTables, ...Object.values(tables)];
  const file = readFileSync(new URL("../fixtures/server/export.gz", import.meta.url));
  for (const line of String(gunzipSync(file)).trim().split("\n").slice(1, -1)) {
    const { table, key, value } = JSON.parse(line);
    const spec = specs.find(({ name }) => name === table)!;
    await store.table(spec).put(key, Buffer.from(value, "base64"));
  }
  await writeFormat(store, 3);
  await store.table(tables.leases).put("village 1", Uint8Array.of(1));
  expect(await adminError("status", "--nats", node.url)).toContain("Stop all servers");
  await store.table(tables.leases).delete("village 1");

  const relays = await Promise.all([1, 2].map(() => startWith(["--nats", node.url])));
  for (const relay of relays)
    expect((await relay.handshake("bob")).outcome).toContain("another key");
  expect(await admin("inspect", "bob", "--nats", node.url)).toMatch(/^village +2$/m);
  for (const spec of oldTables) expect(await store.table(spec).list("")).toEqual([]);
});
