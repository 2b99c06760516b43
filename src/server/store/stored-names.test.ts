import { expect, test, vi } from "vitest";
import { encodeBase64 } from "../../nara/codec/base64.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { limits } from "../base/limits.ts";
import { createDailyQuota } from "./capacity.ts";
import { createMemoryStore } from "./memory-store.ts";
import { register as registerIn } from "./name-row.ts";
import { StoreError } from "./store.ts";
import { createStoredNames } from "./stored-names.ts";
import { tables } from "./tables.ts";

const keyOf = (name: string): string => encodeBase64(utf8(name.padEnd(32)));
const nara = (name: string, owner = name) => ({ name, publicKey: keyOf(owner) });
const bothTables = ["naras", "registrations"] as const;

function start(dailyNames = 10) {
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  const names = createStoredNames({ store, clock });
  const quota = createDailyQuota(clock, {
    ...limits.daily,
    names: { entries: dailyNames, bytes: 0 },
  });
  const claim = (name: string, owner = name) => names.claim(nara(name, owner), quota);
  const register = (name: string) =>
    names.rows.update(name, (row, nowMs) => registerIn(row, keyOf(name), nowMs, nowMs));
  return { clock, store, names, quota, claim, register };
}

test("of two keys that claim a name on two servers at once, one gets it", async () => {
  const { claim, quota, ...deps } = start();
  const rival = createStoredNames(deps).claim(nara("alice", "mallory"), quota);
  expect((await Promise.all([claim("alice"), rival])).sort()).toEqual(["granted", "taken"]);
});

test("reservations and renewals are charged once a day, and owners get in without quota", async () => {
  const { claim, clock, names } = start(1);
  expect(await Promise.all([claim("alice"), claim("alice")])).toEqual(["granted", "granted"]);
  expect(await claim("bob")).toBe("quota");
  await clock.sleep({ days: 5 });
  expect([await claim("bob"), await claim("alice")]).toEqual(["granted", "granted"]);
  await clock.sleep({ days: 5 });
  expect(await names.ownerOf("alice")).toBeUndefined();
  expect([await claim("bob"), await claim("alice")]).toEqual(["granted", "quota"]);
});

test.each(bothTables)(
  "a full table %s keeps out newcomers, but not users or residents",
  async (id) => {
    const { store, claim, register, names } = start();
    await Promise.all([claim("alice"), register("bob")]);
    vi.spyOn(store.table(tables[id]), "usage").mockResolvedValue({ entries: 1, ratio: 1 });
    vi.spyOn(store.table(tables[id]), "create").mockResolvedValue("full");
    expect(await claim("carol")).toBe("full");
    expect([await claim("alice"), await claim("bob")]).toEqual(["granted", "granted"]);
    expect(await names.claim(nara("resident"), "server")).toBe("granted");
    expect(await claim("resident", "mallory")).toBe("taken");
  },
);

test("a failed read grants no name", async () => {
  const { store, claim, register } = start();
  await register("alice");
  vi.spyOn(store.table(tables.naras), "get").mockRejectedValueOnce(new StoreError("EIO"));
  expect(await claim("alice", "mallory")).toBe("failed");
  expect(await claim("alice", "mallory")).toBe("taken");
});

test("a damaged row is an error, not a free name", async () => {
  const { store, claim, names } = start();
  await store.table(tables.naras).put("alice", utf8("{"));
  expect(await claim("alice", "mallory")).toBe("failed");
  await expect(names.ownerOf("alice")).rejects.toThrow(StoreError);
});

test("one client IP cannot use up a small capacity, not even over many days", async () => {
  const [clock, maxUsers] = [createVirtualClock(), 40];
  const store = createMemoryStore(clock, maxUsers);
  const names = createStoredNames({ store, clock });
  /** Registers a user a day from a new client IP, and returns their number and the refusal. */
  const registerUntilRefused = async (prefix: string) => {
    const quota = createDailyQuota(clock, limits.daily, { maxUsers });
    for (let users = 0; ; users++) {
      const result = await names.claim(nara(prefix + users), quota);
      if (result !== "granted") return [users, result];
      const put = () => store.table(tables.registrations).put(prefix + users, utf8(""));
      await quota.write("registrations", { entries: 1, bytes: 0 }, put);
      await clock.sleep({ days: 1 });
    }
  };
  expect(await registerUntilRefused("eve")).toEqual([30, "quota"]);
  expect(await registerUntilRefused("bob")).toEqual([10, "full"]);
});

test("an owner is known and gets in while the renewal of its name waits for the store", async () => {
  const { store, clock, claim, names } = start();
  await claim("alice");
  await clock.sleep({ days: 2 });
  const [table, never] = [store.table(tables.naras), new Promise<never>(() => {})];
  vi.spyOn(table, "replace").mockImplementation(() => {
    vi.spyOn(table, "get").mockReturnValue(never);
    return never;
  });
  await claim("alice");
  await clock.settle();
  expect(table.replace).toHaveBeenCalledOnce();
  expect([await claim("alice"), await names.ownerOf("alice")]).toEqual(["granted", keyOf("alice")]);
});
