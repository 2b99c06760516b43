/** Tests that an item that cannot be processed blocks no other item, and is not lost. */

import { expect, test, vi } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import type { ServerApi } from "../../../src/app/base/server-api.ts";
import { redemptions } from "../../../src/app/services/friends/contacts.ts";
import { messageRecordId, messages } from "../../../src/app/services/friends/conversations.ts";
import { parseCode } from "../../../src/app/services/friends/invitation.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { userDataService } from "../../../src/app/user-data/user-data.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { createMetrics } from "../../../src/server/base/metrics.ts";
import { StoreError, type Table } from "../../../src/server/store/store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createMemoryServer } from "../../../src/server/testing/memory-server.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { append, readSegments } from "../../server/support/api.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { startPostNetwork } from "../../support/post-network.ts";

const keyOf = (nara: AppNara): string => nara.runtime.me.publicKey;
const setAsideBy = (nara: AppNara): number => nara.runtime.drops.of("set_aside");
const anyKey = `${"A".repeat(43)}=`;

/** Makes the entries with a prefix unreadable until they are overwritten, like a bad checksum. */
async function damage(table: Table, prefix: string): Promise<void> {
  for (const key of await table.list(prefix)) await table.put(key, new Uint8Array());
  const { get } = table;
  vi.spyOn(table, "get").mockImplementation(async (key) => {
    const value = await get(key);
    if (value?.length === 0) throw new StoreError("checksum mismatch");
    return value;
  });
}

/** Starts Ana with her friends Ben and Carl. */
async function startFriends() {
  const [metrics, warn] = [createMetrics(), vi.fn()];
  const network = await startPostNetwork({ metrics, warn });
  const { open, done } = network;
  const [ana, ben, carl] = [await open("ana"), await open("ben"), await open("carl")];
  const { code } = await done(ana.invite());
  for (const friend of [ben, carl]) await done(friend.acceptInvitation(code));
  const write = (from: AppNara, to: AppNara, text: string) =>
    done(from.writeLetter(keyOf(to), text));
  const letters = async (reader: AppNara, friend: AppNara) =>
    (await done(reader.historyWith(keyOf(friend))))
      .filter(({ type }) => type === "letter")
      .map(({ text }) => text);
  return { ...network, ana, ben, carl, code, metrics, warn, write, letters };
}

test("a friend request whose sender cannot be looked up waits, while letters arrive", async () => {
  const { ana, ben, open, close, done, write, letters, clock } = await startFriends();
  await close(ana);
  await done((await open("mallory")).sendFriendRequest("ana"));
  await write(ben, ana, "hello");
  let isBroken = true;
  const wrapServer = (server: ServerApi): ServerApi => ({
    ...server,
    async request(method, params) {
      if (isBroken && method === "directory.owners") return err("invalid");
      return server.request(method, params);
    },
  });
  const reopened = await open("ana", { wrapServer });
  expect([await letters(reopened, ben), setAsideBy(reopened)]).toEqual([["hello"], 1]);
  isBroken = false;
  await clock.pass({ minutes: 1 });
  expect(reopened.view().friends.requests).toHaveLength(1);
});

test("a full page of unreadable mail is skipped and reported, until its sender replaces it", async () => {
  const { ana, ben, carl, open, close, write, letters, store, metrics, warn } =
    await startFriends();
  await close(ana);
  const texts = [..."0123456789"];
  for (const text of texts) await write(ben, ana, text);
  await close(ben);
  await damage(store.table(tables.mail), `${keyOf(ana)} `);
  await write(carl, ana, "hello");
  const reopened = await open("ana");
  expect([await letters(reopened, carl), setAsideBy(reopened)]).toEqual([["hello"], 10]);
  expect(warn).toHaveBeenCalledWith("mail", expect.stringContaining("set aside"));
  const relay = { mesh: "private", outbound: "unknown", inbound: "unknown" } as const;
  expect(await metrics.text({ gauges: {}, relay, tables: new Map() })).toContain('{queue="mail"}');
  await open("ben");
  expect(await letters(reopened, ben)).toEqual(texts);
});

test("a friend's unreadable mailbox delays only the letters to that friend", async () => {
  const { ana, ben, carl, open, close, write, letters, store, clock } = await startFriends();
  await close(ben);
  await damage(store.table(tables.mailboxes), keyOf(ben));
  await write(ana, ben, "one");
  await write(ana, carl, "two");
  expect(await letters(carl, ana)).toEqual(["two"]);
  const reopened = await open("ben");
  await clock.pass({ minutes: 1 });
  expect(await letters(reopened, ana)).toEqual(["one"]);
});

test("a letter that the server rejects as invalid stays, and the rest of its batch is sent", async () => {
  const { ana, ben, done, letters } = await startFriends();
  const texts = ["x".repeat(20_000), "short"];
  const stored = ana.runtime.apiOf(userDataService).update(({ set }) => {
    for (const [sequence, text] of texts.entries()) {
      const id = messageRecordId(keyOf(ben), String(sequence).repeat(32));
      set(messages, id, { sequence, atMs: 0, isMine: true, content: { type: "letter", text } });
    }
  });
  await done(stored, 10);
  expect([await letters(ben, ana), await letters(ana, ben)]).toEqual([["short"], texts]);
});

test("malformed keys in the user data do not invalidate the allowlist", async () => {
  const { ana, code, done } = await startFriends();
  for (const key of [`${anyKey}\n`, "no key"])
    await done(
      ana.runtime
        .apiOf(userDataService)
        .update(({ set }) => set(redemptions, `${parseCode(code)?.secret} ${key}`, true)),
    );
  await expect(done(ana.invite())).resolves.toBeDefined();
});

test.each(["read", "decrypted"])(
  "a segment that cannot be %s locks no friend out, and another device repairs it",
  async (fault) => {
    const { ana, ben, open, close, done, write, letters, store } = await startFriends();
    await write(ana, ben, "old");
    await close(ana);
    const [segments, prefix] = [store.table(tables.segments), `${keyOf(ana)} `];
    if (fault === "read") await damage(segments, prefix);
    else for (const key of await segments.list(prefix)) await segments.put(key, utf8("AAAA"));

    const deviceStore = createMemoryDevice();
    const laptop = await open("ana", { deviceStore });
    expect(laptop.view().sync.state).toBe("incomplete");
    const dora = await open("dora");
    await done(dora.acceptInvitation((await done(laptop.invite())).code));
    await write(ben, ana, "new");
    await close(ben);
    expect(laptop.view().sync.state).toBe("incomplete");
    await close(laptop);

    const phone = await open("ana");
    expect(phone.view().friends.all).toHaveLength(3);
    await close(phone);
    const repaired = await open("ana", { deviceStore });
    expect([repaired.view().sync.state, await letters(repaired, ben)]).toEqual([
      "synced",
      ["old", "new"],
    ]);
  },
);

test("turning sync off and on gives up an unreadable segment", async () => {
  const { ana, open, close, done, store } = await startFriends();
  await close(ana);
  await damage(store.table(tables.segments), `${keyOf(ana)} `);
  const laptop = await open("ana", { deviceStore: createMemoryDevice() });
  for (const isOn of [false, true]) await done(laptop.setSyncEnabled(isOn));
  expect(laptop.view().sync.state).toBe("synced");
});

test("an unreadable recovery entry is an error, but blocks neither other keys nor mail", async () => {
  const { ana, ben, open, close, done, during, write, store } = await startFriends();
  await done(ana.addLinkKey());
  await close(ana);
  await damage(store.table(tables.recovery), "");
  const reopened = await open("ana");
  await done(reopened.addCookieKey());
  await write(ben, ana, "hello");
  expect(await store.table(tables.recovery).list("")).toHaveLength(2);
  expect(ben.view().friends.all[0]?.lastLetter?.state).toBe("delivered");
  expect((await during(reopened.syncNow())).ok).toBe(false);
});

test("an unreadable segment does not let the other segments or the name expire", async () => {
  const clock = createVirtualClock();
  const { store, createConnection } = createMemoryServer(clock);
  const ana = createConnection({ name: "ana", key: anyKey });
  await ana.connect();
  await append(ana, "lost", [], "0".repeat(32)).finally(clock.settle);
  await damage(store.table(tables.segments), "");
  await append(ana, "safe");
  await clock.sleep({ days: 300 });
  await ana.request("sync.list", {}).finally(clock.settle);
  await clock.sleep({ days: 300 });
  expect(await store.table(tables.registrations).list("")).toEqual(["ana"]);
  expect(await readSegments(ana)).toEqual(["safe"]);
});

test("a look-up marks the names that it cannot read, and returns canonical keys for the rest", async () => {
  const owners: Record<string, string> = { odd: `${anyKey}\n`, invalid: "no key" };
  const ana = createMemoryServer(createVirtualClock(), {
    ownerOf: async (name) => owners[name] ?? Promise.reject(new StoreError("checksum mismatch")),
  }).createConnection({ name: "ana", key: anyKey });
  await ana.connect();
  expect(await ana.request("directory.owners", { names: ["damaged", "invalid", "odd"] })).toEqual(
    ok([{ unreadable: "damaged" }, { unreadable: "invalid" }, { name: "odd", publicKey: anyKey }]),
  );
});

test("a name that the relay cannot check does not shield an impostor", async () => {
  const { join, clock } = createAppNetwork();
  const findOwners = async (names: readonly string[]) =>
    names.includes("damaged") ? undefined : [{ name: "ben", publicKey: anyKey, meshIp: "" }];
  const ana = join("ana", { meshIp: "100.64.0.1", wrapMesh: (mesh) => ({ ...mesh, findOwners }) });
  for (const name of ["damaged", "ben"]) {
    join(name);
    await clock.pass({ seconds: 30 });
  }
  expect(ana.runtime.keyring.keyOf("ben")).toBe(anyKey);
});
