/** Tests the cost, the failures and the sweep of erasure, on a store that records its operations. */

import { PassThrough } from "node:stream";
import { buffer } from "node:stream/consumers";
import { setImmediate } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import { trendNameOf } from "../../../src/nara/base/appearance.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { sleep } from "../../../src/nara/base/retry.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { sha256, sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { eraseCommand, inspectCommand } from "../../../src/server/admin/erasure-commands.ts";
import { exportCommand } from "../../../src/server/admin/export-import.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { createLeases } from "../../../src/server/cluster/leases.ts";
import { openErasures } from "../../../src/server/erasure/erasures.ts";
import { parseProgramOptions } from "../../../src/server/options/options.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { encodeJson, type Store, StoreError } from "../../../src/server/store/store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createMemoryServer } from "../../../src/server/testing/memory-server.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { reserveName, storeAppearance } from "../../support/name-rows.ts";

const naraOf = (name: string) => ({ name, publicKey: encodeBase64(sha256(name)) });
const [alice, bob] = [naraOf("alice"), naraOf("bob")];
const recoveryOf = (name: string) => ({ id: sha256Hex(`key of ${name}`), wrappedSoul: "AAAA" });
/** The tables in which bob's entries mention alice. */
const mentions = ["mail", "mailboxes"];

/** Creates a store with two friends, alice and bob, each with a request from the other. */
async function setUp() {
  const clock = createVirtualClock();
  const raw = createMemoryStore(clock);
  const errors: string[] = [];
  const spy = {
    /** Each is `METHOD TABLE KEY`. */
    operations: [] as string[],
    listedKeys: 0,
    fails: (_operation: string): boolean | Promise<boolean> => false,
  };
  const fails = (operation: string) => {
    spy.operations.push(operation.trim());
    return spy.fails(operation.trim());
  };
  const check = async (operation: string) => {
    if (await fails(operation)) throw new StoreError("injected");
  };
  const store: Store = {
    ...raw,
    scrub: async () => ((await fails("scrub")) ? "deferred" : "scrubbed"),
    compact: () => check("compact"),
    table(spec) {
      const table = raw.table(spec);
      const write = async <Output>(key: string, run: () => Promise<Output>) =>
        (await fails(`write ${spec.name} ${key}`)) ? ("failed" as const) : run();
      return {
        ...table,
        get: (key) => check(`get ${spec.name} ${key}`).then(() => table.get(key)),
        delete: (key) => check(`delete ${spec.name} ${key}`).then(() => table.delete(key)),
        put: (...args) => write(args[0], () => table.put(...args)),
        create: (...args) => write(args[0], () => table.create(...args)),
        replace: (...args) => write(args[0], () => table.replace(...args)),
        async list(prefix) {
          await check(`list ${spec.name} ${prefix}`);
          const keys = await table.list(prefix);
          spy.listedKeys += keys.length;
          return keys;
        },
        async *scan() {
          for await (const entry of table.scan())
            yield check(`scan ${spec.name}`).then(() => entry);
        },
      };
    },
  };
  // Virtual time stands still while the store is in use.
  let settledOperations = 0;
  clock.beforeNext(() => {
    if (settledOperations === spy.operations.length) return undefined;
    settledOperations = spy.operations.length;
    return setImmediate();
  });
  const deps = { store, clock, bus: createMemoryBus() };

  const connect = async (name: string) => {
    const connection = createMemoryServer(clock, deps).createConnection({
      name,
      key: naraOf(name).publicKey,
    });
    await connection.connect();
    return connection;
  };
  const addUser = async (name: string, friend = bob) => {
    const { publicKey } = naraOf(name);
    await unwrap((await connect(name)).request("recovery.set", recoveryOf(name)));
    await storeAppearance(raw, clock, name, publicKey);
    await raw.table(tables.segments).put(`${publicKey} 1 4`, utf8("AAAA"));
    await raw.table(tables.mailboxes).put(publicKey, encodeJson({ senders: [friend.publicKey] }));
    await raw.table(tables.mail).put(`${publicKey} request ${friend.publicKey} 1`, utf8("{}"));
  };
  await addUser("alice", bob);
  await addUser("bob", alice);
  await raw.table(tables.chaus).put(`village 1/alice ${alice.publicKey}`, utf8("{}"));
  spy.operations.length = 0;

  return {
    clock,
    raw,
    spy,
    errors,
    connect,
    addUser,
    count: (wanted: string) => spy.operations.filter((operation) => operation === wanted).length,
    startServer: (bus = deps.bus) =>
      openErasures({
        ...deps,
        bus,
        leases: createLeases({ clock, random: createSystemRandom() }, raw),
        log: ({ text }) => void errors.push(text),
      }),
    async run(command: typeof eraseCommand, operand: string, stdout = new PassThrough()) {
      const options = await unwrap(Promise.resolve(parseProgramOptions({})));
      const terminal = {
        stdin: new PassThrough(),
        stdout,
        print() {},
        printError() {},
        completeAdvice: String,
      };
      return command
        .run(
          { operands: [operand], switches: new Set(["yes"]) },
          { ...deps, ...terminal, options, showProgress() {} },
        )
        .catch(err);
    },
  };
}

/** Returns the names of the tables that contain alice's name or key. */
async function tracesIn(store: Store): Promise<string[]> {
  const found = new Set<string>();
  for (const spec of Object.values(tables))
    for await (const { key, value } of store.table(spec).scan())
      if (Object.values(alice).some((trace) => (key + fromUtf8(value)).includes(trace)))
        found.add(spec.name);
  return [...found].sort();
}

test("startup, inspection and erasure cost the same, however many other users there are", async () => {
  const costs = [];
  for (const users of [0, 50]) {
    const { addUser, spy, startServer, run, clock, raw } = await setUp();
    for (let index = 0; index < users; index++) await addUser(`user-${index}`);
    spy.operations.length = 0;
    await startServer();
    await unwrap(run(inspectCommand, "alice"));
    await unwrap(run(eraseCommand, "alice"));
    expect([spy.operations.at(-1), await tracesIn(raw)]).toEqual(["scrub", mentions]);
    await startServer();
    await clock.pass({ minutes: 1 });
    costs.push([spy.operations.length, spy.listedKeys]);
  }
  expect(costs[1]).toEqual(costs[0]);
});

/** Yields one store for each operation of `nara-tab erase`, in which that operation has failed. */
async function* failedErasures() {
  for (let failing = 1; ; failing++) {
    const context = await setUp();
    const { spy, run } = context;
    spy.fails = () => spy.operations.length === failing;
    const result = await run(eraseCommand, "alice");
    // The last operation is the scrub, which cannot fail.
    if (spy.operations.length <= failing) return;
    expect(result.ok, spy.operations[failing - 1]).toBe(false);
    yield context;
  }
}

test("whichever operation fails, the erasure reports an error, and a retry completes it", async () => {
  for await (const { run, raw } of failedErasures()) {
    await unwrap(run(eraseCommand, "alice"));
    expect(await tracesIn(raw)).toEqual(mentions);
  }
});

test("an interrupted erasure has either changed nothing, or is completed by the next server", async () => {
  const untouched = await tracesIn((await setUp()).raw);
  for await (const { startServer, raw, clock } of failedErasures()) {
    const server = await startServer();
    if (!server.has(alice.name, alice.publicKey)) {
      expect(await tracesIn(raw)).toEqual(untouched);
      continue;
    }
    expect(await tracesIn(server.store)).toEqual([]);
    await clock.pass({ minutes: 21 });
    expect(await tracesIn(raw)).toEqual([]);
    expect([server.hasName(alice.name), server.hasKey(alice.publicKey)]).toEqual([true, true]);
  }
});

test("the API confirms an erasure whose scrub is deferred, and the next server scrubs again", async () => {
  const { connect, spy, startServer, count } = await setUp();
  const connection = await connect("alice");
  spy.fails = (operation) => operation === "scrub";
  expect(await connection.request("nara.erase", {})).toEqual(ok({}));
  await startServer();
  expect(count("scrub")).toBe(2);
});

test("an erased key that returns under another nara's name deletes nothing of that nara", async () => {
  const { startServer, raw } = await setUp();
  const server = await startServer();
  await server.erase(alice);
  expect(await server.complete({ ...alice, name: "bob" })).toBe("erased");
  for (const spec of [tables.naras, tables.registrations])
    expect(await raw.table(spec).list("")).toEqual(["bob"]);
});

test("mentions are hidden from reads and exports before the sweep", async () => {
  const { startServer, run } = await setUp();
  const { store, erase } = await startServer();
  await erase(alice);
  expect(await store.table(tables.mail).list(`${bob.publicKey} `)).toEqual([]);
  const stdout = new PassThrough();
  const exported = unwrap(run(exportCommand, "-", stdout)).finally(() => stdout.end());
  const [file] = await Promise.all([buffer(stdout), exported]);
  const text = String(gunzipSync(file)).replace(/"value":"(.*)"/g, (_, value) => atob(value));
  expect(text).toContain(bob.publicKey);
  expect(text).not.toContain(alice.publicKey);
});

test("conditional writes compare with what their caller has read", async () => {
  const { startServer, raw, clock } = await setUp();
  await reserveName(raw, clock, "alias", alice.publicKey);
  const { store, erase } = await startServer();
  await erase(alice);
  const [mailboxes, names] = [store.table(tables.mailboxes), store.table(tables.naras)];
  const redacted = (await mailboxes.get(bob.publicKey))!;
  expect(fromUtf8(redacted)).toBe('{"senders":[]}');
  expect(await names.get("alias")).toBeUndefined();
  for (const expected of ["stored", "exists"]) {
    expect(await mailboxes.replace(bob.publicKey, redacted, utf8("{}"))).toBe(expected);
    expect(await names.create("alias", utf8(bob.publicKey))).toBe(expected);
  }
});

test("a deleted or rejected recovery entry leaves nothing in the index", async () => {
  const { raw, connect, spy } = await setUp();
  const { request } = await connect("alice");
  await unwrap(request("recovery.set", { ...recoveryOf("alice"), wrappedSoul: null }));
  spy.fails = (operation) => operation.startsWith("write recovery ");
  expect(await request("recovery.set", recoveryOf("other"))).toEqual(err("unavailable"));
  expect(await tracesIn(raw)).not.toContain("recovery-index");
});

test("one server of a cluster sweeps, once, and a restart does not repeat it", async () => {
  const { startServer, raw, clock, count } = await setUp();
  const [server] = [await startServer(), await startServer(), await startServer()];
  await server.erase(alice);
  await clock.pass({ hours: 7 });
  await startServer();
  await clock.pass({ hours: 1 });
  expect([count("list mail"), count("compact"), await tracesIn(raw)]).toEqual([1, 1, []]);
});

test("a stream of erasures causes one sweep in six hours, and the last erasure is swept too", async () => {
  const { startServer, raw, clock, count } = await setUp();
  const server = await startServer();
  for (let index = 0; index < 20; index++) {
    await server.erase(naraOf(`user-${index}`));
    await clock.pass({ minutes: 15 });
  }
  await server.erase(alice);
  await clock.pass({ hours: 2 });
  expect([count("list mail"), await tracesIn(raw)]).toEqual([2, []]);
});

test("a clock that was a year fast does not delay the next sweep", async () => {
  const { startServer, raw, clock, count } = await setUp();
  const server = await startServer();
  const { nowNs } = clock;
  clock.nowNs = () => nowNs() + 365n * 86_400_000_000_000n;
  await server.erase(naraOf("carol"));
  await clock.pass({ minutes: 21 });
  await server.erase(alice);
  clock.nowNs = nowNs;
  await clock.pass({ hours: 7 });
  expect([count("compact"), await tracesIn(raw)]).toEqual([2, []]);
});

test("an interrupted sweep resumes, and leaves later erasures to the next one", async () => {
  const { startServer, raw, clock, count, spy, run, errors } = await setUp();
  const server = await startServer();
  await server.erase(naraOf("carol"));
  spy.fails = (operation) => {
    if (operation === "list mail") server.stop();
    return false;
  };
  await clock.pass({ minutes: 16 });
  await unwrap(run(eraseCommand, "alice"));
  await clock.pass({ hours: 1 });
  await startServer();
  await clock.pass({ seconds: 1 });
  expect([count("list mailboxes"), count("list mail")]).toEqual([1, 2]);
  await clock.pass({ hours: 7 });
  expect([await tracesIn(raw), errors]).toEqual([[], []]);
});

test("a sweep pauses in proportion to its work", async () => {
  const { startServer, clock, spy, count } = await setUp();
  await (await startServer()).erase(alice);
  spy.fails = (operation) => operation === "list naras" && sleep(clock, 100).then(() => false);
  await clock.pass({ minutes: 10, ms: 450 });
  expect([count("list naras"), count("list mail")]).toEqual([1, 0]);
  await clock.pass({ ms: 100 });
  expect(count("list mail")).toBe(1);
});

test("an unreadable entry is reported and retried, and does not stop the sweep", async () => {
  const { startServer, raw, clock, spy, errors, addUser } = await setUp();
  await addUser("carol", alice);
  await (await startServer()).erase(alice);
  spy.fails = (operation) => operation === `get mailboxes ${bob.publicKey}`;
  await clock.pass({ hours: 1 });
  const mailbox = await raw.table(tables.mailboxes).get(naraOf("carol").publicKey);
  expect([fromUtf8(mailbox!), await tracesIn(raw)]).toEqual(['{"senders":[]}', ["mailboxes"]]);
  expect(errors).toEqual([expect.stringContaining("mailboxes")]);
  spy.fails = () => false;
  await clock.pass({ hours: 6 });
  expect(await tracesIn(raw)).toEqual([]);
});

test("a failed compaction is reported, and retried with the next sweep", async () => {
  const { startServer, clock, spy, count, errors } = await setUp();
  await (await startServer()).erase(alice);
  spy.fails = (operation) => operation === "compact";
  await clock.pass({ hours: 7 });
  expect([count("compact"), errors.length]).toEqual([2, 2]);
});

test("imported tombstones are swept once", async () => {
  const { startServer, raw, clock, count } = await setUp();
  for (const key of [`name ${sha256Hex(alice.name)}`, `key ${sha256Hex(alice.publicKey)}`])
    await raw.table(tables.erasures).put(key, utf8("1"));
  await startServer();
  await clock.pass({ hours: 7 });
  expect([count("list mail"), await tracesIn(raw)]).toEqual([1, []]);
});

test("a reload finds missed tombstones and drops expired ones, but forgets nothing if it fails", async () => {
  const { startServer, raw, clock, spy, run } = await setUp();
  const server = await startServer(createMemoryBus());
  const isErasedLater = () => clock.pass({ minutes: 6 }).then(() => server.has(alice.name));
  await unwrap(run(eraseCommand, "alice"));
  expect(await isErasedLater()).toBe(true);
  spy.fails = () => true;
  expect(await isErasedLater()).toBe(true);
  await expect(startServer()).rejects.toThrow(StoreError);
  spy.fails = () => false;
  const table = raw.table(tables.erasures);
  for (const key of await table.list("")) await table.delete(key);
  expect(await isErasedLater()).toBe(false);
});

test("erasing a name that is also a word in stored data affects no other nara, but clears the trend named after it", async () => {
  const { startServer, raw, clock } = await setUp();
  const [mail, appearances] = [raw.table(tables.mail), raw.table(tables.naras)];
  await mail.put(`${bob.publicKey} request ${alice.publicKey} 2`, utf8("{}"));
  await storeAppearance(raw, clock, "bob", bob.publicKey, trendNameOf("request"));
  await (await startServer()).erase(naraOf("request"));
  await clock.pass({ minutes: 16 });
  expect(await mail.list("")).toHaveLength(3);
  expect(JSON.parse(fromUtf8((await appearances.get("bob"))!))).toMatchObject({
    key: bob.publicKey,
    appearance: { trend: "" },
  });
});
