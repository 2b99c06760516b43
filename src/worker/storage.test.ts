import { expect, test } from "vitest";
import { mintIdentity } from "../nara/identity/identity.ts";
import { namedSoulOf } from "./identities.ts";
import { createHostStorage } from "./storage.ts";
import { createMemoryValues } from "./testing/memory-values.ts";

const alice = namedSoulOf(mintIdentity(new Uint8Array(32).fill(1)));
const bob = namedSoulOf(mintIdentity(new Uint8Array(32).fill(2)));

test.each([
  ["denied", "The user denied permission to access the database."],
  ["full", "QuotaExceededError"],
  ["damaged", "Internal error opening backing store"],
])("%s storage keeps values in memory, and stores them when it works", async (state, error) => {
  const database = createMemoryValues();
  const storage = createHostStorage(database);
  database.failWith(error);
  await storage.set("soul", alice);
  expect([storage.state(), await storage.get("soul")]).toEqual([state, alice]);

  database.failWith(undefined);
  await storage.check();
  expect([storage.state(), database.stored.get("soul")]).toEqual(["working", alice]);
});

test("a damaged database is not taken for an empty one", async () => {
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

test("what was cleared is stored again only if the person wants it", async () => {
  const database = createMemoryValues({ soul: alice });
  const storage = createHostStorage(database);
  await storage.get("soul");
  database.stored.clear();
  await storage.set("settings", "new");
  await storage.check();
  expect([storage.state(), database.stored.size]).toEqual(["cleared", 0]);

  await storage.storeAgain();
  expect(storage.state()).toBe("working");
  expect(Object.fromEntries(database.stored)).toEqual({ soul: alice, settings: "new" });
});

test("a full storage keeps the old soul while it has no space for its copy", async () => {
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
