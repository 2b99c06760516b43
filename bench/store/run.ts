/**
 * Measures whether the cost of a start, a sync and an erasure depends on the number of users. It
 * compares the built server on a full data folder with the same server on an empty one.
 */
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WebSocket as NodeWebSocket } from "ws";
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createTunnelClient } from "../../src/adapters/mesh/tunnel-client.ts";
import { createSystemRandom } from "../../src/adapters/random.ts";
import type { ServerApi } from "../../src/app/base/server-api.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { openDataFolder, pathsIn } from "../../src/server/store/data-folder.ts";
import { encodeJson, type Store } from "../../src/server/store/store.ts";
import { defaultMaxUsers, type TableSpec, tables } from "../../src/server/store/tables.ts";
import { type BuiltServer, resourcesOf, startBuiltServer } from "../support/built-server.ts";
import type { BenchOptions } from "../support/options.ts";
import { median, printMeasurement, type Unit } from "../support/report.ts";

const sizes = { full: { users: 100_000, starts: 5 }, small: { users: 2000, starts: 1 } };
const usersPerBatch = 100;
/** The system counts CPU time in steps of 10 ms, so several erasures are measured together. */
const erasuresPerStart = 10;
const maxRatio = 1.5;

const hex = (bytes: number): string => randomBytes(bytes).toString("hex");
const base64 = (bytes: number): string => randomBytes(bytes).toString("base64");

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const { users, starts } = isSmall ? sizes.small : sizes.full;
  const root = mkdtempSync(join(tmpdir(), "nara-store-"));
  try {
    await fill(join(root, "empty"), 0);
    await fill(join(root, "full"), users);
    // The starts alternate, so that background load affects both equally.
    const [empty, full]: [Sample[], Sample[]] = [[], []];
    for (let start = 0; start < starts; start++) {
      empty.push(await measure(join(root, "empty")));
      full.push(await measure(join(root, "full")));
    }
    const report = (name: string, field: keyof Sample, unit: Unit): void => {
      const value = median(full.map((sample) => sample[field]));
      const baseline = median(empty.map((sample) => sample[field]));
      printMeasurement({ name, value, unit, baseline, budget: { maxRatio } });
    };
    console.log("  Compared with an empty store:");
    report(`from the start to the first sync, with ${users} users`, "firstSyncMs", "ms");
    report("peak memory", "peakMegabytes", "MB");
    report("CPU time to erase one user's own entries", "erasureMs", "ms");
  } finally {
    rmSync(root, { recursive: true });
  }
}

async function fill(folder: string, users: number): Promise<void> {
  const deps = {
    folder,
    clock: createSystemClock(),
    log: console.error,
    maxUsers: defaultMaxUsers,
  };
  const store = await unwrap(openDataFolder(deps));
  for (let first = 0; first < users; first += usersPerBatch)
    await Promise.all(
      Array.from({ length: usersPerBatch }, (_, index) => storeUser(store, first + index)),
    );
  if (users > 0) {
    const startMs = performance.now();
    await store.compact();
    const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
    const megabytes = Math.round(statSync(pathsIn(folder).database).size / 1024 ** 2);
    console.log(`  The database has ${megabytes} MB, and rebuilding it takes ${seconds} s.`);
  }
  await store.close();
}

/** Stores the entries of a user with a friend, a recovery key, synced data and a pending letter. */
async function storeUser(store: Store, index: number): Promise<void> {
  const [name, key, friend] = [`user-${index}`, base64(32), base64(32)];
  const [village, slot, data] = [1 + (index % 100), `${friend} ${hex(16)}`, base64(1500)];
  const mailbox = { senders: [friend], tickets: [], muted: [] };
  const entries: readonly [TableSpec, string, Uint8Array][] = [
    [tables.names, name, utf8(key)],
    [tables.homes, name, utf8(`${village}`)],
    [tables.registrations, name, encodeJson({ key, village, renewedAtMs: Date.now() })],
    [tables.mailboxes, key, encodeJson({ name, month: 0, mailbox })],
    [tables.mail, `${key} ${slot}`, encodeJson({ slot, sealed: base64(300), left_ms: Date.now() })],
    [tables.recovery, hex(32), encodeJson({ owner: key, wrappedSoul: base64(90), month: 0 })],
    [tables.segments, `${key} ${hex(16)} ${data.length}`, utf8(data)],
    [tables.segments, `${key} ${hex(16)} ${data.length}`, utf8(data)],
  ];
  const writes = entries.map(([spec, ...entry]) => store.table(spec).put(...entry));
  const failure = (await Promise.all(writes)).find((result) => result !== "stored");
  if (failure !== undefined) throw new Error(`${name} was not stored: ${failure}`);
}

interface Sample {
  readonly firstSyncMs: number;
  readonly peakMegabytes: number;
  readonly erasureMs: number;
}

async function measure(folder: string): Promise<Sample> {
  // Measure a second start, because the first one also checks the build and looks for free ports.
  const first = await startBuiltServer(["--data-dir", folder, "--residents", "0"]);
  await first.stop();
  const startMs = performance.now();
  const server = await first.startAgain();
  const clients = [];
  try {
    clients.push(await connectAndSync(server));
    const firstSyncMs = performance.now() - startMs;
    while (clients.length < erasuresPerStart) clients.push(await connectAndSync(server));
    for (const client of clients) await storeMore(client.server);

    const before = resourcesOf(server);
    for (const client of clients) {
      // The server may close the tunnel as erased before the response arrives.
      const response = await client.server.request("nara.erase", {});
      if (!response.ok && !client.isErased())
        throw new Error(`the erasure failed: ${response.error}`);
    }
    const { cpuS, peakMegabytes } = resourcesOf(server);
    return {
      firstSyncMs,
      peakMegabytes,
      erasureMs: (1000 * (cpuS - before.cpuS)) / clients.length,
    };
  } finally {
    for (const client of clients) client.stop();
    await server.stop();
  }
}

async function connectAndSync({ port }: BuiltServer) {
  const random = createSystemRandom();
  const seed = random.bytes(32);
  const client = createTunnelClient({
    url: `ws://127.0.0.1:${port}/tunnel`,
    identity: { name: `new-${hex(6)}`, id: "A1ice", keyPair: createNobleCrypto().keyPair(seed) },
    seed,
    clock: createSystemClock(),
    random,
    openSocket: (url, protocol) => new NodeWebSocket(url, protocol) as unknown as WebSocket,
  });
  client.serve(async () => ({ status: 404, headers: new Map(), body: new Uint8Array() }));
  await new Promise<void>((resolve) => client.onChange(resolve));
  await unwrap(client.server.request("sync.list", {}));
  await appendSegment(client.server);
  return client;
}

const appendSegment = (api: ServerApi) =>
  unwrap(api.request("sync.append", { id: hex(16), data: base64(15_000), replaces: [] }));

async function storeMore(api: ServerApi): Promise<void> {
  for (let segment = 0; segment < 4; segment++) await appendSegment(api);
  await unwrap(api.request("mailbox.update", { senders: [base64(32)], muted: [], tickets: [] }));
  await unwrap(api.request("recovery.set", { id: hex(32), wrappedSoul: base64(90) }));
}
