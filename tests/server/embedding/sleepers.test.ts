/** The recent guests of a website sleep in its village (docs/explanation/embedding.md). */

import { base58 } from "@scure/base";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { directMail } from "../../../src/app/base/direct-mail.ts";
import type { SleepingGuest } from "../../../src/app/view/sleeping-guest.ts";
import { msOf } from "../../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { chauTopic, heyThereTopic } from "../../../src/nara/events/presence.ts";
import { generateName } from "../../../src/nara/identity/names.ts";
import { type NaraStatus, zeroStatus } from "../../../src/nara/neighbours/status.ts";
import { newspaperTopic } from "../../../src/nara/runtime/greeting-topics.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../../src/nara/services/presence/newspaper.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { openRecentGuests } from "../../../src/server/residents/recent-guests.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { openNameRows } from "../../../src/server/store/name-rows.ts";
import { type Store, StoreError } from "../../../src/server/store/store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { storeAppearance } from "../../support/name-rows.ts";
import { admin, runAdmin } from "../support/admin.ts";
import { filesIn, foldersForFile, nowNs, serverForTest, signerNamed } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import type { StartedServer } from "../support/server.ts";
import { fetchPath } from "../support/web-client.ts";

const newFolder = foldersForFile();
const crypto = createNobleCrypto();
const looks = {
  aura: { primary: "#E8935A", secondary: "#8E6BB5" },
  personality: { agreeableness: 10, sociability: 20, chill: 30 },
};

function guestNamed(name: string, changes: Partial<NaraStatus> = {}) {
  const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
  const publicKey = encodeBase64(keyPair.publicKey);
  const id = base58.encode(keyPair.publicKey);
  const status = {
    ...zeroStatus,
    ...looks,
    version: "1",
    id,
    publicKey,
    extensions: [],
    ...changes,
  };
  return { name, keyPair, status };
}
type Guest = ReturnType<typeof guestNamed>;

const guestsOf = (group: string, length: number): Guest[] =>
  Array.from({ length }, (_, index) => guestNamed(generateName(`${group} ${index}`)));
const guest = (seed: string, changes?: Partial<NaraStatus>) =>
  guestNamed(generateName(seed), changes);
const [ana, ben, cleo] = [guest("ana"), guest("ben", { nickname: "Buy pills" }), guest("cleo")];
const namesOf = (naras: readonly { readonly name: string }[]) => naras.map(({ name }) => name);

const serverIn = (folder: string) => serverForTest(`--data-dir ${folder}`, inProcess);

async function sleepersOf(server: StartedServer, website = "blog.example") {
  const { status, text } = await fetchPath(server, `/village/${website}/sleepers`);
  expect(status).toBe(200);
  const sleepers: SleepingGuest[] = JSON.parse(text);
  return sleepers;
}

/** Returns the data folder of a server that has stopped after these guests came and left. */
async function folderVisitedBy(...guests: readonly Guest[]): Promise<string> {
  const folder = newFolder();
  const server = await serverIn(folder);
  const at = "/mqtt/www.blog.example";
  const client = await joinPlaza(server, "reader", { at, filter: heyThereTopic });
  await client.waitForMessage("hey-there");
  for (const { name, keyPair, status } of guests) {
    const statusText = newspaperStatusText(status);
    const signature = encodeBase64(keyPair.sign(utf8(statusText)));
    client.publish(heyThereTopic, signerNamed(name).heyThere(nowNs()));
    client.publish(newspaperTopic(name), encodeNewspaper({ from: name, statusText, signature }));
    client.publish(chauTopic, signerNamed(name).chau(nowNs()));
  }
  await client.ping();
  await server.stop();
  return folder;
}

test("after a restart, a website's guest sleeps there without its nickname, and nobody else does", async () => {
  const brought = guest("brought", { extensions: [directMail.kind] });
  const folder = await folderVisitedBy(ben, brought, guestNamed("buy-pills"));
  const server = await serverIn(folder);
  const sleepers = [
    { name: ben.name, id: ben.status.id, ...looks, lastSeenAtMs: expect.closeTo(Date.now(), -6) },
  ];
  expect(await sleepersOf(server)).toEqual(sleepers);
  expect(await sleepersOf(server, "www.blog.example")).toEqual(sleepers);
  expect(await sleepersOf(server, "shop.example")).toEqual([]);
  await server.stop();
  const options = `--data-dir ${folder} --embed-on https://shop.example`;
  expect(await sleepersOf(await serverForTest(options, inProcess))).toEqual([]);
});

test("a sleeper that is erased or blocked disappears at once, and an export has only the others", async () => {
  const dora = guest("dora");
  const [folder, copy] = [await folderVisitedBy(ana, ben, cleo, dora), newFolder()];
  const server = await serverIn(folder);
  expect(await sleepersOf(server)).toHaveLength(4);
  await admin("erase", ana.name, "--yes", "--data-dir", folder);
  await admin("block", ben.name, "--data-dir", folder);
  await admin("block", cleo.status.publicKey, "--data-dir", folder);
  expect(namesOf(await sleepersOf(server))).toEqual([dora.name]);

  const { bytes } = await runAdmin(["export", "-", "--data-dir", folder]);
  expect((await runAdmin(["import", "-", "--data-dir", copy], bytes)).code).toBe(0);
  expect(namesOf(await sleepersOf(await serverIn(copy)))).toEqual([dora.name]);
  await admin("sweep", "--data-dir", folder);
  const stored = [folder, copy].flatMap((path) => Object.values(filesIn(path))).join();
  expect([stored.includes(ana.name), stored.includes(dora.name)]).toEqual([false, true]);
});

/** The server's memory of guests, under virtual time. */
function openWebsites(wrap = (store: Store) => store) {
  const clock = createVirtualClock();
  const store = createMemoryStore(clock);
  const blocklist = { hasNara: () => false };
  const rows = openNameRows({ store, clock });
  const recent = openRecentGuests({ store: wrap(store), rows, clock, blocklist, warn() {} });
  const table = store.table(tables.guests);
  // Every guest claims to be old.
  const life = { restarts: 0, startTimeS: 1, lastRestartS: 0, online: "OFFLINE" } as const;
  return {
    clock,
    store,
    table,
    /** Reports that these guests have just left. */
    visit(guests: readonly Guest[], website = "blog.example") {
      const lastSeenS = Math.floor(msOf(clock.nowNs()) / 1000);
      return recent.remember(
        website,
        guests.map((nara) => ({ ...nara, life: { ...life, lastSeenS } })),
      );
    },
    sleepers: async (website = "blog.example") => namesOf(await recent.list(website)),
    storedText: async () => {
      const values = await Promise.all((await table.list("")).map((key) => table.get(key)));
      return values.map((value) => Buffer.from(value ?? []).toString()).join();
    },
  };
}

test("thousands of passers-by take no regular's place, and little room", async () => {
  const { clock, visit, sleepers, storedText } = openWebsites();
  await visit([ana, ben]);
  await clock.pass({ minutes: 14 });
  await visit([ben]);
  await clock.pass({ minutes: 1 });
  await visit([ana]);
  await clock.pass({ minutes: 1 });
  await visit(Array.from({ length: 3000 }, (_, n) => ({ ...cleo, name: generateName(`${n}`) })));
  const names = await sleepers();
  expect(names).toHaveLength(limits.website.recentGuests);
  expect(names[0]).toBe(ana.name);
  expect(names).not.toContain(ben.name);
  expect((await storedText()).length).toBeLessThan(4096);
});

test("where regulars have all places, a passer-by gets one only by coming back", async () => {
  const { clock, visit, sleepers } = openWebsites();
  for (const guests of [guestsOf("regular", 10), guestsOf("regular", 10), [ana]]) {
    await visit(guests);
    await clock.pass({ hours: 1 });
  }
  expect(await sleepers()).not.toContain(ana.name);
  await visit([ana]);
  expect((await sleepers())[0]).toBe(ana.name);
});

test("another key cannot take over a sleeper's name", async () => {
  const { clock, visit, storedText } = openWebsites();
  await visit([ana]);
  const before = await storedText();
  await clock.pass({ hours: 1 });
  await visit([{ ...ben, name: ana.name }]);
  expect(await storedText()).toBe(before);
});

test("a guest is deleted a week after its last visit, even if nobody opens the website", async () => {
  const { clock, table, visit, sleepers, storedText } = openWebsites();
  await visit([ana, ben]);
  await clock.pass({ days: 3 });
  await visit([ben]);
  await clock.pass({ days: 4 });
  expect(await sleepers()).toEqual([ben.name]);
  await clock.pass({ hours: 1 });
  expect(await storedText()).not.toContain(ana.name);
  await clock.pass({ days: 3 });
  expect(await table.list("")).toEqual([]);
});

test("a guest that has moved into the app no longer sleeps on the website", async () => {
  const { store, clock, visit, sleepers } = openWebsites();
  await visit([ana, ben]);
  await storeAppearance(store, clock, ana.name, ana.status.publicKey);
  expect(await sleepers()).toEqual([ben.name]);
});

test("invented websites cannot fill the table, or displace a website that has guests", async () => {
  const { table, visit, sleepers } = openWebsites();
  await visit([ana]);
  for (let index = 0; index < limits.website.remembered + 10; index++)
    await visit([cleo], `${index}.${"long".repeat(200)}.example`);
  expect(await table.list("")).toHaveLength(limits.website.remembered);
  await visit([ben]);
  expect(await sleepers()).toEqual([ana.name, ben.name]);
});

test("a failed read is neither reported as an empty village, nor replaces the sleepers", async () => {
  let isFailing = false;
  const { visit, sleepers } = openWebsites((store) => ({
    ...store,
    table: (spec) => ({
      ...store.table(spec),
      get: (key) =>
        isFailing ? Promise.reject(new StoreError("down")) : store.table(spec).get(key),
    }),
  }));
  await visit([ana]);
  isFailing = true;
  await expect(sleepers()).rejects.toThrow(StoreError);
  await visit([ben]);
  isFailing = false;
  expect(await sleepers()).toEqual([ana.name]);
});
