/** The contract tests that every `Store` adapter must pass. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Store, StoreError } from "./store.ts";

export interface StoreUnderTest {
  readonly store: Store;
  /** Advances the store's clock. */
  pass(ms: number): Promise<void>;
}

export const parcels = { name: "parcels", ttlMs: 4_000, maxEntries: 20 };
export const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text);

export function storeAcceptance(name: string, start: () => Promise<StoreUnderTest>): void {
  async function open(maxEntries = parcels.maxEntries) {
    const { store, pass } = await start();
    onTestFinished(() => store.close());
    return { store, pass, table: store.table({ ...parcels, maxEntries }) };
  }
  const [one, two] = [bytesOf("one\n"), bytesOf("two")];

  describe(`the store in ${name}`, () => {
    test("an entry can be put, replaced and deleted once", async () => {
      const { table } = await open();
      expect(await table.get("alice")).toBeUndefined();
      for (const value of [one, new Uint8Array(), new Uint8Array(10_000).fill(255)]) {
        expect(await table.put("alice", value)).toBe("stored");
        expect(await table.get("alice")).toEqual(value);
      }
      const deleted = await Promise.all([table.delete("alice"), table.delete("alice")]);
      expect(deleted).toEqual([true, false]);
      expect(await table.get("alice")).toBeUndefined();
    });

    test("a conditional deletion spares an entry that has changed", async () => {
      const { table } = await open();
      await table.put("alice", two);
      expect([await table.delete("alice", one), await table.get("alice")]).toEqual([false, two]);
      expect([await table.delete("alice", two), await table.list("")]).toEqual([true, []]);
    });

    test("each table reports how full it is", async () => {
      const { store, table } = await open(4);
      for (const key of ["a", "b", "b", "c"]) await table.put(key, one);
      await table.delete("a");
      expect(await table.usage()).toMatchObject({ entries: 2, ratio: 0.5 });
      expect([...(await store.usage())]).toMatchObject([
        [expect.stringMatching(/^parcels/), { entries: 2, ratio: 0.5 }],
      ]);
    });

    test("keys can be any string, and are listed by prefix", async () => {
      const { table } = await open();
      const keys = ["", "a", "A", "a/b", "a.b", "../a", "CON", "*", "\u00e9", "e\u0301"];
      keys.push("🐈".repeat(100), "\0".repeat(400));
      for (const key of keys) await table.put(key, bytesOf(key));
      for (const key of keys) expect(await table.get(key)).toEqual(bytesOf(key));
      expect(new Set(await table.list(""))).toEqual(new Set(keys));
      expect([...(await table.list("a"))].sort()).toEqual(["a", "a.b", "a/b"]);
    });

    test("a prefix may end anywhere, also at a space or a slash", async () => {
      const { table } = await open();
      const keys = ["a", "a ", "a b", "a bc d", "a/", "a//", "a/b/c", "a/bc", "ab/c"];
      for (const key of keys) void table.put(key, one);
      for (const prefix of [...keys, "a/b", "a/b/", "b/"]) {
        const expected = keys.filter((key) => key.startsWith(prefix));
        expect([prefix, (await table.list(prefix)).toSorted()]).toEqual([prefix, expected]);
      }
    });

    test("a value of 1 MB fits", async () => {
      const { table } = await open();
      const large = Buffer.alloc(1_000_000, "a pattern of 23 letters");
      expect(await table.create("alice", large)).toBe("stored");
      expect(large.equals((await table.get("alice")) ?? one)).toBe(true);
    });

    test("tables share entries only if they have the same name", async () => {
      const { store, table } = await open();
      await table.put("alice", one);
      expect(await store.table(parcels).get("alice")).toEqual(one);
      expect(await store.table({ ...parcels, name: "looks" }).get("alice")).toBeUndefined();
    });

    test("of two concurrent creates of the same key, the first wins", async () => {
      const { table } = await open();
      const results = await Promise.all([table.create("alice", one), table.create("alice", two)]);
      expect(results).toEqual(["stored", "exists"]);
      expect(await table.get("alice")).toEqual(one);
    });

    test("replace is a compare-and-swap: the first of two wins, and a missing entry is not replaced", async () => {
      const { table } = await open();
      expect(await table.replace("alice", one, two)).toBe("exists");
      await table.create("alice", one);
      const replacing = [two, bytesOf("three")].map((value) => table.replace("alice", one, value));
      expect(await Promise.all(replacing)).toEqual(["stored", "exists"]);
      expect(await table.get("alice")).toEqual(two);
    });

    test("operations on a key run in call order, even if they are not awaited", async () => {
      const { table } = await open();
      void table.put("alice", one);
      const between = table.get("alice");
      void table.delete("alice");
      void table.create("alice", two);
      expect([await table.get("alice"), await between]).toEqual([two, one]);
    });

    test("a full table rejects new keys, but updates existing ones and reuses freed slots", async () => {
      const { table } = await open(2);
      const results = await Promise.all(["a", "b", "c"].map((key) => table.put(key, one)));
      expect(results).toEqual(["stored", "stored", "full"]);
      expect(await table.put("a", two)).toBe("stored");
      await table.delete("b");
      expect(await table.create("c", one)).toBe("stored");
    });

    test("an entry expires one TTL after its last write, which frees its key and its slot", async () => {
      const { table, pass } = await open(2);
      await Promise.all([table.put("a", one), table.put("b", one)]);
      await pass(parcels.ttlMs * 0.7);
      await table.put("a", two);
      await pass(parcels.ttlMs * 0.7);
      expect(await table.list("")).toEqual(["a"]);
      expect([await table.get("b"), await table.delete("b")]).toEqual([undefined, false]);
      expect(await table.create("c", one)).toBe("stored");
      await pass(parcels.ttlMs * 0.7);
      expect(await table.create("a", one)).toBe("stored");
    });

    test("a scan includes concurrent writes, so data that moves is not missed", async () => {
      const { table } = await open();
      expect((await table.scan()[Symbol.asyncIterator]().next()).done).toBe(true);
      for (const key of ["a", "b/ 🐈", "old"]) await table.put(key, one);
      const seen: [string, Uint8Array][] = [];
      for await (const { key, value } of table.scan()) {
        if (seen.push([key, value]) > 1) continue;
        await table.put("new", one);
        await table.delete("old");
        await table.put("a", two);
      }
      expect(seen).toEqual([
        ["a", one],
        ["b/ 🐈", one],
        ["new", one],
        ["a", two],
      ]);
    });

    test("closing waits for earlier writes, and later writes fail", async () => {
      const { store, table } = await open();
      const earlier = table.put("alice", one);
      await store.close();
      expect(await Promise.race([earlier, setImmediate("unfinished")])).toBe("stored");
      expect(await table.put("alice", two)).toBe("failed");
    });

    test("an operation that cannot run rejects, instead of reporting a missing entry", async () => {
      const { store, table } = await open();
      await table.put("alice", one);
      await store.close();
      await expect(table.get("alice")).rejects.toThrow(StoreError);
      await expect(table.list("")).rejects.toThrow(StoreError);
      await expect(table.delete("alice")).rejects.toThrow(StoreError);
      await expect(table.usage()).rejects.toThrow(StoreError);
      await expect(table.scan()[Symbol.asyncIterator]().next()).rejects.toThrow(StoreError);
    });
  });
}
