import { expect, test, vi } from "vitest";
import { mintIdentity } from "../../nara/identity/identity.ts";
import { createMemoryValues } from "../testing/memory-values.ts";
import { namedSoulOf } from "./soul-store.ts";
import { createHostStorage } from "./storage.ts";

const alice = namedSoulOf(mintIdentity(new Uint8Array(32).fill(1)));
const bob = namedSoulOf(mintIdentity(new Uint8Array(32).fill(2)));

test.each([
  ["denied", "The user denied permission to access the database."],
  ["full", "QuotaExceededError"],
  ["damaged", "Internal error opening backing store"],
])(
  "%s storage holds values in memory, and persists them when it recovers",
  async (state, error) => {
    const database = createMemoryValues();
    const storage = createHostStorage(database);
    database.failWith(error);
    await storage.set("soul", alice);
    expect([storage.state(), await storage.get("soul")]).toEqual([state, alice]);

    database.failWith(undefined);
    await storage.check();
    expect([storage.state(), database.stored.get("soul")]).toEqual(["working", alice]);
  },
);

test("a damaged database is not mistaken for an empty one", async () => {
  const database = createMemoryValues({ soul: alice });
  database.failWith("Internal error");
  await expect(createHostStorage(database).get("soul")).rejects.toThrow();
});

test("a soul that could not be read is never overwritten", async () => {
  const database = createMemoryValues({ soul: alice });
  const storage = createHostStorage(database);
  database.failWith("denied");
  await storage.set("soul", bob);
  database.failWith(undefined);
  await storage.storeAgain();
  expect([storage.state(), database.stored.get("soul")]).toEqual(["damaged", alice]);
});

test("cleared data is persisted again only on the user's request", async () => {
  const database = createMemoryValues({ soul: alice });
  const storage = createHostStorage(database);
  await storage.get("soul");
  database.stored.clear();
  await storage.set("settings", "new");
  await storage.check();
  expect([storage.state(), database.stored.size]).toEqual(["cleared", 0]);

  await storage.storeAgain();
  expect(storage.state()).toBe("working");
  expect(Object.fromEntries(database.stored)).toEqual({ soul: alice, settings: "new", format: 1 });
});

test("a full storage does not overwrite the old soul while it cannot archive it", async () => {
  const database = createMemoryValues({ soul: alice });
  const noSpace = () => Promise.reject(new Error("QuotaExceededError"));
  const storage = createHostStorage({
    ...database,
    write: (batch) => (batch.every(([key]) => key === "soul") ? database.write(batch) : noSpace()),
    update: (key, change) => (key === "soul" ? database.update(key, change) : noSpace()),
  });
  await storage.get("soul");
  await storage.set("replaced soul", [alice]);
  await storage.set("soul", bob);
  await storage.check();
  expect([storage.state(), database.stored.get("soul")]).toEqual(["full", alice]);
});

async function storageOfAlice(entries = {}) {
  const database = createMemoryValues({ soul: alice, ...entries });
  const storage = createHostStorage(database);
  await storage.get("soul");
  await storage.list("data ");
  return { database, storage };
}

test.each(["QuotaExceededError", "Internal error", "denied"])(
  "user data that fails with %s is rejected, and never reappears",
  async (error) => {
    const { database, storage } = await storageOfAlice({ "data a": "old" });
    database.failWith(error);
    await expect(storage.write([["data a", "new"]])).rejects.toThrow();
    await expect(storage.list("data ")).rejects.toThrow();
    database.failWith(undefined);
    await storage.storeAgain();
    expect(await storage.list("data ")).toEqual([["data a", "old"]]);
  },
);

test("a write does not rewrite other user data, not even after a failure", async () => {
  const { database, storage } = await storageOfAlice({ "data a": "old" });
  database.failWith("QuotaExceededError");
  await storage.check();
  database.failWith(undefined);
  const write = vi.spyOn(database, "write");
  await storage.write([["data b", "1"]]);
  await storage.write([["data c", "2"]]);
  expect(write.mock.calls.map(([batch]) => batch.map(([key]) => key).join())).toEqual([
    "soul,data b,format",
    "data c",
  ]);
});

test("storing again restores the user data that was read or written", async () => {
  const { database, storage } = await storageOfAlice({ "data a": "read", "data b": "deleted" });
  await storage.write([
    ["data b", undefined],
    ["data c", "written"],
  ]);
  const before = new Map(database.stored);
  database.stored.clear();
  await expect(storage.write([["data d", "rejected"]])).rejects.toThrow();
  expect(await storage.list("data ")).toHaveLength(2);
  await storage.storeAgain();
  expect(database.stored).toEqual(before);
});

test("storage that is denied from the start is volatile until it is allowed", async () => {
  const database = createMemoryValues();
  const storage = createHostStorage(database);
  database.failWith("denied");
  await storage.set("soul", alice);
  await storage.write([["data a", "1"]]);
  expect([storage.isVolatile, await storage.list("data ")]).toEqual([true, [["data a", "1"]]]);
  database.failWith(undefined);
  await storage.check();
  expect([storage.isVolatile, database.stored.get("data a")]).toEqual([false, "1"]);
});

test("a soul that could not be read is not overwritten if the database recovers first", async () => {
  const database = createMemoryValues({ soul: alice });
  const storage = createHostStorage(database);
  database.failWith("Internal error");
  await expect(storage.get("soul")).rejects.toThrow();
  database.failWith(undefined);
  await storage.set("soul", bob);
  expect([storage.state(), database.stored.get("soul")]).toEqual(["damaged", alice]);
});

test("unreadable user data is reported until it has been read, even if writes succeed", async () => {
  const { database, storage } = await storageOfAlice();
  database.failWith("Internal error", "data ");
  await expect(storage.list("data ")).rejects.toThrow();
  await storage.set("settings", "new");
  expect(storage.state()).toBe("unreadable");
  database.failWith(undefined);
  await storage.list("data ");
  expect(storage.state()).toBe("working");
});
