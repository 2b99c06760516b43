/** Tests the handlers of the server API under virtual time: mail, sync, quotas and TTLs. */

import { expect, test, vi } from "vitest";
import { apiLimits } from "../../../src/app/base/server-api.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { dayMs } from "../../../src/relay/base/limits.ts";
import type { UnseenMail } from "../../../src/server/api/mail.ts";
import { readWrappedSoul } from "../../../src/server/api/sync.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { createDailyQuota, type QuotaTable } from "../../../src/server/store/capacity.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { termsMs } from "../../../src/server/store/name-row.ts";
import { defaultMaxUsers, maxEntriesOf, tables } from "../../../src/server/store/tables.ts";
import { createMemoryServer } from "../../../src/server/testing/memory-server.ts";
import { createVillageAssignments } from "../../../src/server/villages/assignments.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import {
  allowSenders,
  append,
  mailTo,
  newId,
  readSegments,
  segmentIds,
  send,
  takeMail,
} from "../support/api.ts";
import { keyOf } from "../support/relay.ts";

const recoveryKey = { id: "a".repeat(64), wrappedSoul: "c291bA==" };

/**
 * Starts an in-memory server. All naras share one client IP, and therefore one daily quota.
 *
 * @param capacity overrides the maximum number of entries of tables, by table name.
 */
function start(daily: Partial<typeof limits.daily> = {}, capacity: Record<string, number> = {}) {
  const clock = createVirtualClock();
  const [store, bus] = [createMemoryStore(clock), createMemoryBus()];
  const table = (name: string, maxEntries = 0) => store.table({ name, ttlMs: dayMs, maxEntries });
  for (const [name, maxEntries] of Object.entries(capacity)) table(name, maxEntries);
  const quota = createDailyQuota(clock, { ...limits.daily, ...daily });
  const pushed: UnseenMail[] = [];
  const notify = async (mail: UnseenMail) => pushed.push(mail);
  const server = createMemoryServer(clock, { store, bus, notify });
  const join = async (name: string, ownQuota = quota) => {
    const connection = server.createConnection({ name, key: keyOf(name), quota: ownQuota });
    await connection.connect();
    return connection;
  };
  return { ...server, clock, bus, table, pushed, join };
}

test("mail is deduplicated, accepted only from allowed senders, and limited per sender", async () => {
  const { join } = start();
  const [alice, bob, eve] = [await join("alice"), await join("bob"), await join("eve")];
  await allowSenders(bob, "alice");
  const mail = mailTo("bob");
  expect(await send(alice, mail, mail, mailTo("eve"))).toEqual(["sent", "sent", "no-mailbox"]);
  expect(await send(eve, mail)).toEqual(["rejected"]);
  expect(await takeMail(eve)).toEqual([]);
  expect(await takeMail(bob)).toHaveLength(1);
  const results = await Promise.all(Array.from({ length: 60 }, () => send(alice, mailTo("bob"))));
  expect(results.flat().filter((result) => result === "sent")).toHaveLength(limits.mail.sender);
});

test("a slow write to one mailbox does not delay another", async () => {
  const { join, table, clock } = start();
  const [alice, bob] = [await join("alice"), await join("bob")];
  await Promise.all([allowSenders(alice, "bob"), allowSenders(bob, "alice")]);
  vi.spyOn(table("mail"), "create").mockReturnValueOnce(new Promise(() => {}));
  void send(alice, mailTo("bob"));
  await clock.settle();
  expect(await send(bob, mailTo("alice"))).toEqual(["sent"]);
});

test("only new, accepted mail for an absent user triggers a push, and ticket holders count as one sender", async () => {
  const { join, clock, pushed } = start();
  const [alice, bob] = [await join("alice"), await join("bob")];
  const ticket = "b".repeat(64);
  await bob.request("mailbox.update", {
    senders: [keyOf("alice"), keyOf("carol")],
    muted: [keyOf("carol")],
    tickets: [{ ticket, expiresAtMs: 8e15, revoked: [keyOf("eve")] }],
  });
  const seen = mailTo("bob");
  bob.setFocused(true);
  await send(alice, seen);
  await clock.settle();
  bob.setFocused(false);
  await send(alice, seen);
  for (const name of ["alice", "carol", "dave", "eve"])
    await send(await join(name), mailTo("bob", { ticket }));
  await clock.settle();
  expect(pushed.map(({ from, notice }) => [from.key, notice])).toEqual([
    [keyOf("alice"), "letter"],
    [undefined, "accepted"],
  ]);
});

test("a new-mail notification that the bus loses is retried until it arrives", async () => {
  const { join, clock, bus } = start();
  const [bob, onMail] = [await join("bob"), vi.fn()];
  bob.onMail(onMail);
  await allowSenders(bob, "alice");
  vi.spyOn(bus, "request")
    .mockResolvedValueOnce(err("lost"))
    .mockResolvedValueOnce(err("no-responders"));
  await send(await join("alice"), mailTo("bob"));
  await clock.pass({ minutes: 5 });
  expect(onMail).toHaveBeenCalledOnce();
});

test("an append is idempotent, private to its user, and changes nothing if it fails", async () => {
  const { join, table } = start();
  const [alice, eve, id] = [await join("alice"), await join("eve"), newId()];
  await unwrap(append(alice, "old", [], id));
  await unwrap(append(alice, "old", [id], id));
  await unwrap(append(eve, "evil", [id]));
  expect(await eve.request("sync.read", { id })).toEqual(ok(null));
  vi.spyOn(table("segments"), "put").mockResolvedValueOnce("failed");
  expect(await append(alice, "new", [id])).toEqual(err("unavailable"));
  vi.spyOn(table("segments"), "delete").mockResolvedValueOnce(false);
  expect(await append(alice, "new", [id])).toEqual(err("unavailable"));
  expect(await readSegments(alice)).toEqual(["old"]);
});

test.each([
  ["user", apiLimits.segments, {}, {}],
  ["client IP in entries", 3, { segments: { entries: 3, bytes: 1000 } }, {}],
  ["client IP in bytes", 3, { segments: { entries: 1000, bytes: 12 } }, {}],
  ["table", 3, {}, { segments: 3 }],
])(
  "at the quota of the %s, only appends that do not increase usage succeed",
  async (_, count, daily, capacity) => {
    const alice = await start(daily, capacity).join("alice");
    for (let index = 0; index < count; index++) await unwrap(append(alice, "data"));
    expect(await append(alice, "more")).toEqual(err("quota"));
    await unwrap(append(alice, "same", (await segmentIds(alice)).slice(0, 1)));
    await unwrap(append(alice, "less", await segmentIds(alice)));
    await unwrap(append(alice, "more"));
    expect((await readSegments(alice)).toSorted()).toEqual(["less", "more"]);
  },
);

test("only its creator can change a recovery entry", async () => {
  const { join, store } = start();
  const [alice, eve, { id }] = [await join("alice"), await join("eve"), recoveryKey];
  await alice.request("recovery.set", recoveryKey);
  for (const wrappedSoul of [null, "evil"]) await eve.request("recovery.set", { id, wrappedSoul });
  expect(await readWrappedSoul(store, id)).toBe(recoveryKey.wrappedSoul);
  await alice.request("recovery.set", { id, wrappedSoul: null });
  expect(await readWrappedSoul(store, id)).toBeUndefined();
});

test("a server with sync disabled deletes the synced data and the wrapped souls", async () => {
  const { join, store, clock } = start();
  const alice = await join("alice");
  await Promise.all([append(alice, "data"), alice.request("recovery.set", recoveryKey)]);
  createMemoryServer(clock, { store, capabilities: new Set(["mailboxes"]) });
  await clock.settle();
  expect(await segmentIds(alice)).toEqual([]);
  expect(await readWrappedSoul(store, recoveryKey.id)).toBeUndefined();
});

test("a user's data expires a year after the last session, and an unused name after a week", async () => {
  const { join, store, clock, names, table } = start();
  const { assignedVillageOf, storeAssignment } = createVillageAssignments({
    rows: names.rows,
    door: { isPrivate: false, isClosed: () => false, mayEnter: async () => true },
    villageSize: 1,
    villages: { seat: vi.fn(), sizeOf: vi.fn() },
  });
  const connectAndLeaveFor = async (days: number) => {
    const alice = await join("alice");
    await Promise.all([
      segmentIds(alice),
      allowSenders(alice),
      alice.request("recovery.set", recoveryKey),
    ]);
    await clock.settle();
    await clock.sleep({ days });
  };
  const remains = async () =>
    [
      await names.ownerOf("alice"),
      await assignedVillageOf("alice"),
      await readWrappedSoul(store, recoveryKey.id),
      await table("mailboxes").get(keyOf("alice")),
      (await table("segments").list(""))[0],
    ].filter(Boolean);
  await append(await join("alice"), "data");
  await storeAssignment("alice", 7);
  await join("passer-by");
  await connectAndLeaveFor(8);
  expect(await names.ownerOf("passer-by")).toBeUndefined();
  const renewals = vi.spyOn(table("segments"), "replace");
  for (const days of [21, 365, 365]) await connectAndLeaveFor(days);
  expect(renewals).toHaveBeenCalledOnce();
  expect(await remains()).toHaveLength(5);
  await clock.sleep({ days: 31 });
  expect(await remains()).toEqual([]);
});

test("a client IP that has reached its quota gets errors until the next day, while others are served", async () => {
  const upTo = (entries: number) => ({ entries, bytes: 10_000 });
  const { join, clock } = start({
    names: upTo(2),
    mailboxes: upTo(1),
    mail: upTo(1),
    recovery: upTo(0),
  });
  const [alice, bob] = [await join("alice"), await join("bob")];
  expect((await join("carol")).state()).toBe("disconnected");
  await allowSenders(bob, "alice");
  expect(await allowSenders(alice)).toEqual(err("quota"));
  expect(await alice.request("recovery.set", recoveryKey)).toEqual(err("quota"));
  expect(await send(alice, mailTo("bob"), mailTo("bob"))).toEqual(["sent", "quota"]);
  await takeMail(bob);
  expect(await send(alice, mailTo("bob"))).toEqual(["sent"]);
  await unwrap(allowSenders(await join("dave", createDailyQuota(clock))));
  await clock.sleep({ days: 1 });
  await unwrap(allowSenders(await join("carol")));
});

test("a session that has outlasted its name can neither register nor erase it", async () => {
  const { join, clock, names, table } = start();
  const former = await join("alice");
  await clock.sleep({ days: 8 });
  await names.claim({ name: "alice", publicKey: keyOf("bob") }, createDailyQuota(clock));
  await allowSenders(former);
  await clock.settle();
  expect(await table("registrations").list("")).toEqual([]);
  expect(await former.request("nara.erase", {})).toEqual(err("invalid"));
});

test("when the tables are full, no name is granted and a mailbox update fails", async () => {
  const { join } = start({}, { naras: 1, mailboxes: 0 });
  expect(await allowSenders(await join("alice"))).toEqual(err("quota"));
  expect((await join("bob")).state()).toBe("disconnected");
});

test("an active school class of 100 fits into the quota of one client IP", async () => {
  const { join } = start();
  for (let index = 0; index < 100; index++) {
    const name = `pupil-${index}`;
    const [pupil, letter] = [await join(name), mailTo(name, { sealed: "A".repeat(1000) })];
    await unwrap(allowSenders(pupil, name));
    for (let round = 0; round < 6; round++) {
      await unwrap(pupil.request("recovery.set", { ...recoveryKey, id: newId() + newId() }));
      await unwrap(append(pupil, "A".repeat(40_000)));
      await send(pupil, ...Array.from({ length: 10 }, () => ({ ...letter, id: newId() })));
      expect(await takeMail(pupil)).toHaveLength(10);
    }
  }
});

test("entries expire before the daily quota of one client IP fills their table", () => {
  const { names, ...others } = limits.daily;
  // A visit keeps a row for 100 days at most, and appearances have a share of their own.
  const rows = names.entries * (termsMs.signedAtHome / dayMs + 1) + defaultMaxUsers;
  const share = 1 - limits.names.appearanceShare;
  expect(rows).toBeLessThan(share * maxEntriesOf(tables.naras, defaultMaxUsers));
  for (const [name, { entries }] of Object.entries(others)) {
    const spec = tables[name as Exclude<QuotaTable, "names">];
    const maxEntries = maxEntriesOf(spec, defaultMaxUsers);
    expect(entries * (spec.ttlMs / dayMs + 1), name).toBeLessThan(0.8 * maxEntries);
  }
});

test("one client IP cannot fill an in-memory table, even over many days", async () => {
  const { clock, store, table, join } = start();
  const ana = await join("ana");
  await unwrap(append(ana, "before"));
  const quota = createDailyQuota(clock, limits.daily, { maxTableBytes: store.maxTableBytes });
  const value = new Uint8Array(32 * 1024 * 1024);
  const results = [];
  for (let day = 0; day < 9; day++) {
    const put = () => table("segments").put(`eve ${day}`, value);
    results.push(await quota.write("segments", { entries: 1, bytes: value.length }, put));
    await clock.sleep({ days: 1 });
  }
  expect(new Set(results)).toEqual(new Set(["stored", "full"]));
  await unwrap(append(await join("ben"), "after"));
  expect(await readSegments(ana)).toEqual(["before"]);
});

test("a nara that got its name before the server filled up is refused storage, and stores nothing", async () => {
  const { join, table } = start({}, { registrations: 1 });
  const [ana, ben] = [await join("ana"), await join("ben")];
  const storeData = (server: typeof ana, id: string) =>
    Promise.all([
      append(server, "data"),
      allowSenders(server, "cleo"),
      server.request("recovery.set", { ...recoveryKey, id: id.repeat(64) }),
    ]);
  expect(await storeData(ana, "a")).toMatchObject([ok({}), ok({}), ok({})]);
  expect(await storeData(ben, "b")).toEqual([err("quota"), err("quota"), err("quota")]);
  for (const name of ["segments", "mailboxes", "recovery"])
    expect(await table(name).list("")).toHaveLength(1);
});
