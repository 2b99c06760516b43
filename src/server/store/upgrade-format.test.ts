import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import facts from "../../../tests/fixtures/server/facts.json" with { type: "json" };
import { forEachFault, withFaults } from "../../../tests/support/faulty-store.ts";
import { someAppearance } from "../../../tests/support/name-rows.ts";
import { err, ok } from "../../nara/base/result.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { unknownLife } from "../../nara/life/evidence.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { deferUpgrade } from "./deferred-upgrade.ts";
import { ignoreStoreError } from "./failures.ts";
import { currentFormat, ensureFormat, formatKey, readFormat, writeFormat } from "./format.ts";
import { createMemoryStore } from "./memory-store.ts";
import { encodeJson, type Store, StoreError } from "./store.ts";
import { createStoredNames } from "./stored-names.ts";
import { tables } from "./tables.ts";
import { oldTables, upgradeFormat } from "./upgrade-format.ts";
import { encodeSummary } from "./village-state.ts";

const allTables = [...oldTables, ...Object.values(tables)];
const fixture = new URL("../../../tests/fixtures/server/export.gz", import.meta.url);
const entries: { table: string; key: string; value: string; writtenMs: number }[] = String(
  gunzipSync(readFileSync(fixture)),
)
  .trim()
  .split("\n")
  .slice(1, -1)
  .map((line) => JSON.parse(line));
const startMs = facts.writtenAtMs + dayMs;

/** Creates a store with the data of an earlier build, which is a day old. */
async function createOldStore() {
  const clock = createVirtualClock({ startNs: BigInt(startMs) * 1_000_000n });
  const store = createMemoryStore(clock);
  const table = (name: string) => store.table(allTables.find((spec) => spec.name === name)!);
  for (const { key, value, writtenMs, ...entry } of entries)
    await table(entry.table).put(key, Buffer.from(value, "base64"), writtenMs);
  // That build had no lists of signers yet.
  for (const [spec, prefix, name] of [
    [tables.backup, "main", "alice"],
    [tables.villageBackups, "2", "bob"],
  ] as const) {
    const publicKey = fromUtf8((await table("names").get(name))!);
    const line = encodeSummary({
      name,
      publicKey,
      id: undefined,
      isTrusted: false,
      life: unknownLife,
    });
    await store.table(spec).put(`${prefix}/signers/1970/0`, utf8(`${line}\n`));
  }
  await writeFormat(store, 3);
  const upgrade = (through: Store = store, isRunning = false) =>
    upgradeFormat({ store: through, clock, isServerRunning: async () => isRunning, notify() {} });
  const contents = async () => {
    const lines: string[] = [];
    for (const spec of allTables)
      for await (const { key, value } of store.table(spec).scan())
        lines.push(`${spec.name} ${key} ${fromUtf8(value)}`);
    return lines.sort();
  };
  return { clock, store, table, upgrade, contents, names: createStoredNames({ store, clock }) };
}

async function upgraded(): Promise<string[]> {
  const { upgrade, contents } = await createOldStore();
  await upgrade();
  return contents();
}

test("format 4 is renumbered at the first write, and keeps every entry", async () => {
  const { clock, store, upgrade, contents } = await createOldStore();
  await upgrade();
  const before = await contents();
  await writeFormat(store, 4);
  expect(await upgrade(store, true)).toEqual(
    err(expect.stringContaining("older version is using it")),
  );

  const deferred = await deferUpgrade({
    store,
    clock,
    isServerRunning: async () => false,
    notify() {},
  });
  if (!deferred.ok) throw new Error(deferred.error);
  expect(await deferred.value.table(tables.naras).list("")).toContain("alice");
  expect(await readFormat(store)).toEqual(ok(4));

  await deferred.value.table(tables.blocks).delete("nobody");
  expect(await readFormat(store)).toEqual(ok(currentFormat));
  expect(await contents()).toEqual(before);
});

test("each name gets one row, with the remaining lifetimes of its entries", async () => {
  const { store, table, upgrade, contents, names } = await createOldStore();
  const looks = { ...someAppearance, publicKey: facts.aliceKey, nickname: "Alice" };
  await table("met-looks").put("alice", encodeJson(looks), startMs - 80 * dayMs);
  await table("embedded-looks").put("alice", encodeJson(looks), startMs - 300 * dayMs);
  await table("met-looks").put("bob", encodeJson(looks));
  await table("embedded-looks").put("sleeper", encodeJson(looks));
  await table("met-looks").put("website 1", encodeJson({ guests: [] }));
  await table("names").put("damaged", utf8("{"));
  expect([await upgrade(), await ensureFormat(store)]).toEqual([ok(undefined), ok(undefined)]);

  const endOf = (name: string, days: number) =>
    entries.findLast((entry) => entry.table === name && entry.key === "alice")!.writtenMs +
    days * dayMs;
  expect(await names.rows.read("alice")).toMatchObject({
    key: facts.aliceKey,
    village: 1,
    appearance: someAppearance,
    nickname: "Alice",
    untilMs: {
      used: endOf("names", 7),
      housed: endOf("homes", 90),
      registered: endOf("registrations", 395),
      signedInFirst: expect.any(Number),
      met: startMs + 10 * dayMs,
      embedded: startMs + 65 * dayMs,
    },
  });
  const bob = await names.rows.read("bob");
  expect(bob).toMatchObject({ village: 2, untilMs: { signedAtHome: expect.any(Number) } });
  expect([bob.appearance, bob.nickname]).toEqual([undefined, undefined]);
  expect((await names.rows.read("sleeper")).appearance).toEqual(someAppearance);
  expect(await names.ownerOf("sleeper")).toBeUndefined();
  await expect(names.ownerOf("damaged")).rejects.toThrow(StoreError);
  expect(await store.table(tables.guests).list("")).toEqual(["website 1"]);
  const isOld = (line: string) => /^(names|homes|\w+-looks) |^\S+ \w+\/signers/.test(line);
  expect((await contents()).filter(isOld)).toEqual([]);
});

test("a signer keeps its name if the upgrade comes after years of downtime", async () => {
  const { clock, upgrade, names } = await createOldStore();
  await clock.sleep({ days: 1000 });
  await upgrade();
  expect(await names.ownerOf("alice")).toBe(facts.aliceKey);
});

test("wherever an upgrade is interrupted, no server starts, and the next one completes it", async () => {
  const expected = await upgraded();
  await forEachFault(async (fault) => {
    const { store, upgrade, contents } = await createOldStore();
    const faulty = withFaults(store);
    await faulty.during(fault, () => upgrade(faulty).catch(ignoreStoreError));
    if ((await ensureFormat(store)).ok) expect(await contents()).toEqual(expected);
    expect(await upgrade()).toEqual(ok(undefined));
    expect(await contents()).toEqual(expected);
  });
});

test("two servers can upgrade at once, however far one is ahead", async () => {
  const expected = await upgraded();
  for (let lead = 0; lead < 1000; lead += 13) {
    const { upgrade, contents } = await createOldStore();
    const first = upgrade();
    for (let step = 0; step < lead; step++) await undefined;
    expect(await Promise.all([first, upgrade()])).toEqual([ok(undefined), ok(undefined)]);
    expect(await contents()).toEqual(expected);
  }
});

test("data that an older server is using stays as it is", async () => {
  const { store, upgrade, contents } = await createOldStore();
  const before = await contents();
  expect(await upgrade(store, true)).toEqual(err(expect.stringContaining("Stop all servers")));
  expect([await readFormat(store), await contents()]).toEqual([ok(3), before]);
});

test("old data that has lost its format version is upgraded too", async () => {
  const { store, upgrade, contents } = await createOldStore();
  await store.table(tables.meta).delete(formatKey);
  await upgrade();
  expect(await contents()).toEqual(await upgraded());
});

test("without transactions, a failed upgrade says that the next start resumes it", async () => {
  const { store, upgrade } = await createOldStore();
  const faulty = withFaults(store);
  const result = await faulty.during(
    ({ method }) => (method === "delete" ? "before" : undefined),
    () => upgrade(faulty),
  );
  expect(result).toEqual(err(expect.stringContaining("unfinished, and resumes at the next start")));
});
