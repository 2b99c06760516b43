/** Tests erasure on a real server by searching its files afterwards (docs/reference/privacy.md). */

import { createECDH } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { chauTopic, heyThereTopic } from "../../../src/nara/events/presence.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { pathsIn } from "../../../src/server/store/data-folder.ts";
import { openDatabase } from "../../../src/server/store/sqlite-file.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { erasedReason } from "../../../src/tunnel/handshake.ts";
import { entriesIn } from "../../support/stored-entries.ts";
import { tablesWithTraces } from "../../support/traces.ts";
import { admin, adminError } from "../support/admin.ts";
import { allowSenders, append, mailTo, send, takeMail } from "../support/api.ts";
import { eventually, filesIn, foldersForFile, residentsOf } from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import { joinPlaza } from "../support/plaza-client.ts";
import {
  chauOf,
  heyThereOf,
  httpRequest,
  keyOf,
  type RunningRelay,
  startRelay,
  until,
} from "../support/relay.ts";

const newFolder = foldersForFile();
const name = "alice-erased";
const alice = { name, id: "4vJ9JU1bJJE96FWSJKvHsmmFADCg4gpZQff4P3bkLKi", publicKey: keyOf(name) };
const recoveryId = sha256Hex("recovery key");

async function start(folder: string, ...options: string[]) {
  const relay = await startRelay(["--data-dir", folder, ...options], inProcess);
  onTestFinished(relay.stop);
  return relay;
}

/** Fills the store: alice and bob exchange mail and sync, and alice sets up recovery and push. */
async function useApi(relay: RunningRelay) {
  const villagePreference = { village: 0, near: "" };
  const [first, bob] = [
    await relay.join(name, { villagePreference }),
    await relay.join("bob", { villagePreference }),
  ];
  await allowSenders(first.server, "bob");
  await allowSenders(bob.server, name, "carol");
  await send(first.server, mailTo("bob"));
  await send(bob.server, mailTo(name));
  await unwrap(first.server.request("mail.sendFriendRequest", mailTo("carol")));
  for (const { server } of [first, bob]) await unwrap(append(server, "AAAA"));
  await unwrap(first.server.request("recovery.set", { id: recoveryId, wrappedSoul: "AAAA" }));
  const keys = { p256dh: createECDH("prime256v1").generateKeys("base64url"), auth: "A".repeat(22) };
  const subscription = { endpoint: "https://push.example/alice", keys };
  const subscribe = { subscription, timeZone: "UTC", language: "en" };
  await unwrap(first.server.request("push.update", { subscribe, unsubscribe: [] }));
  const sites = [{ id: "1".repeat(32), site: "blog.example" }];
  await unwrap(first.server.request("pats.sync", { sites, removed: [], tallies: [] }));
  return { ...first, bob };
}

/** Returns the names of the tables whose entries mention the nara. */
async function tracesIn(folder: string, nara = alice) {
  const contents: Record<string, string> = {};
  for (const spec of Object.values(tables))
    contents[spec.name] = JSON.stringify(await entriesIn(folder, spec));
  return tablesWithTraces(contents, nara);
}

/** Searches the bytes of all files, including the database's unused space and write-ahead log. */
const tracesInFiles = (folder: string) => tablesWithTraces(filesIn(folder), alice);

test("an erased nara leaves no trace, cannot return, and nobody can claim its name", async () => {
  const folder = newFolder();
  const relay = await start(folder);
  const { client, server, bob } = await useApi(relay);
  await eventually(async () =>
    expect(await tracesIn(folder)).toEqual([
      "active-users",
      "mail",
      "mailboxes",
      "naras",
      "pats",
      "push-subscriptions",
      "recovery",
      "recovery-index",
      "registrations",
      "segments",
    ]),
  );

  await server.request("nara.erase", {});
  await until(() => client.unreachableReason() !== undefined);
  // A friend's device may still list the erased key as an allowed sender.
  await unwrap(allowSenders(bob.server, "carol", name));
  expect(await send(bob.server, mailTo(name))).toEqual(["erased"]);
  // Alice's letter is still delivered. Her friend request is hidden until the sweep removes it.
  expect(await tracesIn(folder)).toEqual(["mail"]);
  expect(await takeMail(bob.server)).toHaveLength(1);
  await admin("sweep", "--data-dir", folder);
  expect(tracesInFiles(folder)).toEqual([]);
  expect(await unwrap(bob.server.request("sync.list", {}))).toHaveLength(1);
  expect(await send((await relay.join("carol")).server, mailTo("bob"))).toEqual(["sent"]);
  await relay.stop();

  const restarted = await start(folder);
  const outcomeOf = async (claimed: string, keyOwner: string) =>
    (await restarted.handshake(claimed, { keyOwner })).outcome;
  expect(await outcomeOf(name, name)).toBe(`1008 ${erasedReason}`);
  expect(await outcomeOf("another-name", name)).toBe(`1008 ${erasedReason}`);
  expect(await outcomeOf(name, "mallory")).toContain("belongs to another key");
  const recovered = await httpRequest(restarted.address, { path: `/recovery/souls/${recoveryId}` });
  expect([recovered.status, recovered.text]).toEqual([410, "erased"]);

  const listener = await joinPlaza(restarted.server, "tool", { filter: heyThereTopic });
  await restarted.publishHeyThere(heyThereOf(name, "", "mallory"));
  await restarted.publishHeyThere(heyThereOf("bob", ""));
  expect((await listener.waitForMessage('"emitter"')).text).toContain('"emitter":"bob"');
  expect(tracesInFiles(folder)).toEqual([]);
});

test("the operator inspects and erases naras, while the server runs and while it is stopped", async () => {
  const folder = newFolder();
  const relay = await start(folder, "--residents", "1");
  const data = ["--data-dir", folder];
  const { client, bob } = await useApi(relay);
  await takeMail(bob.server);
  const shown = await admin("inspect", name, ...data);
  expect(shown).toContain(`key      ${alice.publicKey}\nvillage  1`);
  expect(shown).toMatch(/^mail +1 /m);
  expect(shown).not.toMatch(/AAAA|push\.example/);
  expect(await adminError("erase", name, ...data)).toMatch(/`.* erase .* --yes`/);
  expect(await adminError("erase", "nobody", "--yes", ...data)).toContain("nothing is stored");
  const [resident = ""] = residentsOf(relay.server);
  expect(await adminError("erase", resident, "--yes", ...data)).toContain("is a resident");
  expect(client.unreachableReason()).toBeUndefined();

  expect(await admin("erase", name, "--yes", ...data)).toContain(`Erased ${name}.`);
  await until(() => client.unreachableReason() !== undefined);
  // The erased nara's chau must still be forwarded, or others would keep routing postcards through
  // it.
  const listener = await joinPlaza(relay.server, "tool", { filter: chauTopic });
  listener.publish(chauTopic, chauOf(name));
  await listener.waitForMessage(name);
  expect(await admin("inspect", name, ...data)).toMatch(/^erased .* reserved until/m);
  // The residents persist their state on shutdown, so search the files only after that.
  await relay.stop();
  await admin("sweep", ...data);
  expect(tracesInFiles(folder)).toEqual([]);

  await admin("block", "bob", ...data);
  expect(await admin("erase", "bob", "--yes", ...data)).toMatch(/^blocks +2 .*not erased/m);
  expect(await tracesIn(folder, { ...alice, publicKey: keyOf("bob") })).toEqual(["blocks"]);
});

test("the tunnel reports an erasure only after the nara's own entries are deleted", async () => {
  const folder = newFolder();
  const relay = await start(folder);
  const { client, server } = await useApi(relay);
  const database = openDatabase(pathsIn(folder).database);
  onTestFinished(() => database.close());
  const toggleDamage = () =>
    database.exec("UPDATE entries SET checksum = ~checksum WHERE table_name = 'recovery'");

  toggleDamage();
  expect((await server.request("nara.erase", {})).ok).toBe(false);
  await until(() => client.unreachableReason() !== undefined);
  expect(client.isErased()).toBe(false);
  expect((await relay.handshake(name)).outcome).toContain("cannot finish deleting");

  toggleDamage();
  expect((await relay.handshake(name)).outcome).toBe(`1008 ${erasedReason}`);
  expect(await tracesIn(folder)).toEqual(["mail", "mailboxes"]);
});
