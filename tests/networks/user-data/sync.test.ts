/** Tests the sync of user data between the devices of one user (docs/explanation/user-data.md). */

import * as v from "valibot";
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { DeviceStore } from "../../../src/app/base/app-ports.ts";
import type { ApiError, ServerApi } from "../../../src/app/base/server-api.ts";
import { messageRecordId, messages } from "../../../src/app/services/friends/conversations.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { collection } from "../../../src/app/user-data/records.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { err } from "../../../src/nara/base/result.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { encodeJson } from "../../../src/server/store/store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import type { MemoryServerOptions } from "../../../src/server/testing/memory-server.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { createInspectableStore } from "../../support/inspectable-store.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const friendOf = (nara: AppNara) => nara.view().friends.all[0]!;

async function startServer(options: MemoryServerOptions = {}) {
  const base = createAppNetwork();
  const store = createInspectableStore(base.clock);
  const network = await startPostNetwork({ ...options, store }, base);
  const { open, done } = network;
  const laptop = createMemoryDevice();
  const segments = store.table(tables.segments);
  return {
    ...network,
    store,
    openLaptop: () => open("ana", { deviceStore: laptop }),
    write: (nara: AppNara, text: string) => done(nara.writeLetter(friendOf(nara).key, text)),
    lettersOf: async (nara: AppNara) =>
      (await done(nara.historyWith(friendOf(nara).key)))
        .filter(({ type }) => type === "letter")
        .map(({ text }) => text),
    storedBytesOf: async (nara: AppNara) =>
      (await store.snapshot())
        .filter(({ table, key }) => table === segments && key.startsWith(nara.runtime.me.publicKey))
        .reduce((sum, { value }) => sum + value.length, 0),
  };
}

/**
 * Starts Ana on her phone, and her friend Ben. Tests set `faults` to inject failures into the
 * phone, and read its I/O from `cost`.
 */
async function startFriends(options: MemoryServerOptions = {}) {
  const network = await startServer(options);
  const { open, done } = network;
  const faults: { upload?: ApiError; recovery?: ApiError; disk?: true } = {};
  const hooks: { afterUpload?: () => Promise<void> } = {};
  const cost = { written: 0, uploaded: 0, downloads: 0 };
  const requests: string[] = [];
  const disk = createMemoryDevice();
  const write: DeviceStore["write"] = (entries) => {
    cost.written += JSON.stringify(entries).length;
    return faults.disk ? Promise.reject(new Error("no space")) : disk.write(entries);
  };
  const wrapServer = (server: ServerApi): ServerApi => ({
    ...server,
    async request(method, params) {
      requests.push(method);
      cost.uploaded += JSON.stringify(params).length;
      if (method === "sync.read") cost.downloads += 1;
      if (method === "sync.append" && faults.upload) return err(faults.upload);
      if (method === "recovery.set" && faults.recovery) return err(faults.recovery);
      const response = await server.request(method, params);
      if (method === "sync.append") await hooks.afterUpload?.();
      return response;
    },
  });
  const openPhone = () => open("ana", { deviceStore: { ...disk, write }, wrapServer });
  const [phone, ben] = [await openPhone(), await open("ben")];
  await done(ben.acceptInvitation((await done(phone.invite())).code));
  return { ...network, phone, ben, openPhone, faults, hooks, cost, requests, disk };
}

test("nothing is uploaded until the user has created some data", async () => {
  const { open, done, storedBytesOf, store, server, during } = await startServer();
  const ana = await open("ana");
  const key = ana.runtime.me.publicKey;
  await store.table(tables.pats).put(key, encodeJson(1));
  await during(server.api.notify(key), 5);
  expect(ana.view().friends.patCount).toBe(1);
  expect([ana.view().sync.state, await storedBytesOf(ana)]).toEqual(["empty", 0]);
  await done(ana.setPreferences({ nickname: "Ana" }));
  expect(ana.view().sync.state).toBe("synced");
  expect(await storedBytesOf(ana)).toBeGreaterThan(0);
});

test("the soul alone restores everything, including a change made just before stopping", async () => {
  const { phone, ben, openLaptop, close, done, write, lettersOf } = await startFriends();
  await write(ben, "one");
  await done(phone.markRead(friendOf(phone).key, [friendOf(phone).lastLetter!.id]));
  await done(phone.writeNote("water the fern"));
  await phone.setPreferences({ nickname: "Ana" });
  await close(phone);
  await write(ben, "two");
  const laptop = await openLaptop();
  expect(await lettersOf(laptop)).toEqual(["one", "two"]);
  expect(laptop.view()).toMatchObject({
    preferences: { nickname: "Ana" },
    friends: { unreadLetters: 1 },
  });
  expect((await unwrap(laptop.readNote())).note?.text).toBe("water the fern");
});

test("a failed save is an error, and incoming mail stays on the server until storage works again", async () => {
  const { phone, ben, faults, write, lettersOf, clock } = await startFriends();
  faults.disk = true;
  await expect(write(phone, "lost")).rejects.toThrow("write-failed");
  await write(ben, "waits");
  expect(friendOf(ben).lastLetter?.state).toBe("sent");
  delete faults.disk;
  await clock.pass({ seconds: 30 });
  expect([await lettersOf(phone), await lettersOf(ben)]).toEqual([["waits"], ["waits"]]);
});

test.each([
  ["unavailable", "offline"],
  ["quota", "quota"],
] as const)(
  "mail is shown but not acknowledged while uploads fail with %s",
  async (error, state) => {
    const { phone, ben, faults, write, lettersOf, close, openLaptop } = await startFriends();
    faults.upload = error;
    const texts = Array.from({ length: 12 }, (_, index) => `letter ${index}`);
    for (const text of texts) await write(ben, text);
    expect(await lettersOf(phone)).toEqual(texts);
    expect(phone.view().sync.state).toBe(state);
    expect(friendOf(ben).lastLetter?.state).toBe("sent");
    await close(phone);
    await close(ben);
    expect(await lettersOf(await openLaptop())).toEqual(texts);
  },
);

test("a device that was offline does not lock out a friend who was added on another device", async () => {
  const { phone, open, openPhone, openLaptop, close, done, write } = await startFriends();
  await close(phone);
  const [laptop, carl] = [await openLaptop(), await open("carl")];
  await done(laptop.acceptInvitation((await done(carl.invite())).code));
  await close(laptop);
  await close(await openPhone());
  await write(carl, "hello");
  expect(friendOf(carl).lastLetter?.state).toBe("sent");
});

test.each(["wiped", "rolled back"])("a device repairs a server that was %s", async (fault) => {
  const { phone, store, openPhone, openLaptop, close, write, lettersOf } = await startFriends();
  const older = await store.snapshot();
  await write(phone, "one");
  await close(phone);
  await store.restore(fault === "wiped" ? [] : older);
  await close(await openPhone());
  expect(await lettersOf(await openLaptop())).toEqual(["one"]);
});

test("a device pulls once when it connects, and a letter then costs one upload", async () => {
  const { phone, openPhone, close, write, requests } = await startFriends();
  const takeSyncRequests = () => requests.splice(0).filter((method) => method.startsWith("sync."));
  await close(phone);
  takeSyncRequests();
  const reopened = await openPhone();
  expect(takeSyncRequests()).toEqual(["sync.list"]);
  await write(reopened, "one");
  expect(takeSyncRequests()).toEqual(["sync.append"]);
});

test("an upload reveals that the server has lost a segment while the device was connected", async () => {
  const { phone, store, openLaptop, close, done } = await startFriends();
  const [large, value] = [collection("large", v.string()), "x".repeat(30_000)];
  const older = await store.snapshot();
  await done(phone.runtime.apiOf(userDataService).update(({ set }) => set(large, "lost", value)));
  await store.restore(older);
  await done(phone.setPreferences({ nickname: "Ana" }));
  await close(phone);
  expect((await openLaptop()).runtime.apiOf(userDataService).get(large, "lost")).toBe(value);
});

test("a device downloads again only if one of its records is corrupt", async () => {
  const { phone, openPhone, close, write, lettersOf, cost, disk } = await startFriends();
  await write(phone, "precious");
  await close(phone);
  await close(await openPhone());
  expect(cost.downloads).toBe(0);
  const [key] = [...(await disk.list(""))].find(([, value]) => value.includes("precious"))!;
  await disk.write([[key, "damaged"]]);
  expect(await lettersOf(await openPhone())).toEqual(["precious"]);
});

test("disabling sync deletes the server's copy and applies to all devices, until one enables it again", async () => {
  const { phone, ben, openPhone, openLaptop, close, done, write, lettersOf, storedBytesOf } =
    await startFriends();
  await close(phone);
  const laptop = await openLaptop();
  await done(laptop.setSyncEnabled(false));
  await close(laptop);
  const reopened = await openPhone();
  await write(ben, "one");
  expect(reopened.view().sync).toMatchObject({ state: "off", isEnabled: false });
  expect(await storedBytesOf(reopened)).toBeLessThan(200);
  expect(friendOf(ben).lastLetter?.state).toBe("delivered");
  await done(reopened.setSyncEnabled(true));
  await close(reopened);
  expect(await lettersOf(await openLaptop())).toEqual(["one"]);
});

test("letters are delivered on a server without sync", async () => {
  const { phone, ben, write, storedBytesOf } = await startFriends({
    capabilities: new Set(["mailboxes"]),
  });
  await write(ben, "one");
  expect(friendOf(ben).lastLetter?.state).toBe("delivered");
  expect([phone.view().sync.state, await storedBytesOf(phone)]).toEqual(["unsupported", 0]);
});

test("a rejected recovery key is an error, but does not block mail", async () => {
  const { phone, ben, faults, done, during, write } = await startFriends();
  faults.recovery = "quota";
  await done(phone.addLinkKey());
  expect(await during(phone.syncNow())).toEqual(err({ code: "sync-quota" }));
  await write(ben, "Hello");
  expect(friendOf(ben).lastLetter?.state).toBe("delivered");
});

test("syncing with a server that has no sync reports that the data is only on the device", async () => {
  const { open, during } = await startServer({ capabilities: new Set(["mailboxes"]) });
  const ana = await open("ana");
  expect(await during(ana.syncNow())).toEqual(err({ code: "only-on-device" }));
});

test("mail that is only in memory is not acknowledged", async () => {
  const { open, close, done, during, write, lettersOf } = await startServer({
    capabilities: new Set(["mailboxes"]),
  });
  const deviceStore = createMemoryDevice();
  const ana = await open("ana", { deviceStore: { ...deviceStore, isVolatile: true } });
  const ben = await open("ben");
  await done(ben.acceptInvitation((await done(ana.invite())).code));
  await write(ben, "Hello");
  expect(await lettersOf(ana)).toEqual(["Hello"]);
  expect(friendOf(ben).lastLetter?.state).not.toBe("delivered");
  expect(await during(ana.syncNow())).toEqual(err(expect.objectContaining({ code: "not-stored" })));
  await close(ana);
  await open("ana", { deviceStore });
  expect(friendOf(ben).lastLetter?.state).toBe("delivered");
});

test("a letter costs as much after 10,000 others as after 10, and deleting them frees space", async () => {
  const { phone, cost, write, done, storedBytesOf } = await startFriends();
  const { key } = friendOf(phone);
  const measureAfter = async (count: number) => {
    const filled = phone.runtime.apiOf(userDataService).update((transaction) => {
      const content = { type: "letter", text: "word ".repeat(40) } as const;
      for (let sequence = 0; sequence < count; sequence++)
        transaction.set(messages, messageRecordId(key, String(sequence)), {
          sequence,
          atMs: 0,
          isMine: false,
          content,
        });
    });
    await done(filled, 10);
    Object.assign(cost, { written: 0, uploaded: 0 });
    for (let index = 0; index < 30; index++) await write(phone, "Hello!");
    return { ...cost };
  };
  const [small, large] = [await measureAfter(10), await measureAfter(10_000)];
  expect(large.written).toBeLessThan(1.5 * small.written);
  expect(large.uploaded).toBeLessThan(1.5 * small.uploaded);
  const before = await storedBytesOf(phone);
  await done(phone.removeFriend(key), 10);
  expect(await storedBytesOf(phone)).toBeLessThan(before / 3);
});

test("large records are merged too, so that they do not exhaust the number of segments", async () => {
  const { phone, store, done } = await startFriends();
  const large = collection("large", v.string());
  for (let index = 0; index < 40; index++) {
    const value = "x".repeat(6000);
    await done(
      phone.runtime
        .apiOf(userDataService)
        .update((changes) => changes.set(large, `${index}`, value)),
    );
  }
  const stored = (await store.snapshot()).filter(
    ({ table }) => table === store.table(tables.segments),
  );
  expect(stored.length).toBeLessThan(12);
});

test("an upload after a deletion frees space, even while other records are pending", async () => {
  const { phone, done, hooks, storedBytesOf } = await startFriends();
  const userData = phone.runtime.apiOf(userDataService);
  const large = collection("large", v.string());
  const store = (sizesKb: Record<string, number>) =>
    done(
      userData.update((changes) => {
        for (const [id, kb] of Object.entries(sizesKb))
          changes.set(large, id, "x".repeat(kb * 1000));
      }),
    );
  await store({ kept: 36, deleted: 24 });
  await store({ other: 30 });
  const before = await storedBytesOf(phone);
  const sizes: number[] = [];
  hooks.afterUpload = async () => void sizes.push(await storedBytesOf(phone));
  await store({ deleted: 0, added: 15 });
  expect(sizes[0]).toBeLessThan(before);
});

test("restoring an old backup reverts nothing, and an invalid backup is rejected", async () => {
  const { phone, ben, done, write, lettersOf } = await startFriends();
  const backup = await done(phone.exportUserData());
  await write(ben, "later");
  await done(phone.dismissInvitation(phone.view().friends.invitations[0]!.code));
  await done(phone.importUserData(backup));
  expect(await lettersOf(phone)).toEqual(["later"]);
  await done(phone.removeFriend(friendOf(phone).key));
  await done(phone.importUserData(backup));
  expect(phone.view().friends).toMatchObject({ all: [], invitations: [] });
  await expect(done(phone.importUserData(backup.slice(0, -9)))).rejects.toThrow("damaged-backup");
  await expect(done(ben.importUserData(backup))).rejects.toThrow("foreign-backup");
});
