/**
 * Tests the erasure of a nara under a virtual clock (docs/explanation/server.md).
 * tests/server/user-data/erasure.test.ts covers real servers.
 */

import { expect, test } from "vitest";
import { fingerprintOf } from "../../../src/app/base/removals.ts";
import { err, ok } from "../../../src/nara/base/result.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { singleServerLeases } from "../../../src/server/cluster/leases.ts";
import { openErasures } from "../../../src/server/erasure/erasures.ts";
import { createAppearanceLookUps } from "../../../src/server/residents/appearances.ts";
import { claimNeighbourNames } from "../../../src/server/residents/neighbour-names.ts";
import { openResidentState } from "../../../src/server/residents/persistence.ts";
import { createDailyQuota } from "../../../src/server/store/capacity.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { openNameRows } from "../../../src/server/store/name-rows.ts";
import type { Store } from "../../../src/server/store/store.ts";
import { createStoredNames } from "../../../src/server/store/stored-names.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createMemoryServer } from "../../../src/server/testing/memory-server.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { realCrypto, seedOf } from "../../support/network.ts";
import { startPostNetwork } from "../../support/post-network.ts";
import { tablesWithTraces } from "../../support/traces.ts";

const log = () => {};
const keyOf = (name: string): string =>
  encodeBase64(realCrypto.keyPair(seedOf(`${name} of the seed`)).publicKey);
const alice = { name: "alice-erased", publicKey: keyOf("alice-erased") };

async function contentsOf(store: Store): Promise<Record<string, string>> {
  const contents: Record<string, string> = {};
  for (const spec of Object.values(tables))
    for (const [index, key] of (await store.table(spec).list("")).entries())
      contents[`${spec.name}/${index}`] =
        `${key}\n${fromUtf8((await store.table(spec).get(key))!)}`;
  return contents;
}

const blocklist = { hasNara: () => false };

test("after erasure of an active nara, neither the store nor the residents retain a trace of it, despite gossip", async () => {
  const network = createAppNetwork({ meshLatencyMs: 20 });
  const { clock } = network;
  const [raw, bus] = [createMemoryStore(clock), createMemoryBus()];
  const erasures = await openErasures({ store: raw, bus, leases: singleServerLeases, clock, log });
  const { store } = erasures;
  const post = await startPostNetwork({ store, bus, erasures }, network);
  const bootstrapPeers = [2, 3, 4, 5].map((index) => ({
    name: `resident-${index}`,
    publicKey: keyOf(`resident-${index}`),
  }));
  const rows = openNameRows({ store, clock });
  const residentState = openResidentState({ store, rows, clock, log, residents: bootstrapPeers });
  const assignments = { assignedVillageOf: async () => undefined };
  const embedded = createAppearanceLookUps({ rows, clock, bus, assignments, blocklist });
  const appearances = embedded.serveVillage(1, []);
  const residents = bootstrapPeers.map(({ name }, index) =>
    network.join(name, { meshIp: `100.64.9.${index + 1}`, erasures }),
  );
  for (const resident of residents) {
    await post.during(residentState.restore(resident));
    appearances.add(resident);
  }
  const writeState = () =>
    post.during(Promise.all([residentState.write(residents), appearances.write()]));

  const [erased, bob] = [await post.open(alice.name), await post.open("bob")];
  const { me } = erased.runtime;
  await post.done(bob.acceptInvitation((await post.done(erased.invite())).code));
  await clock.pass({ minutes: 12 });
  await post.done(erased.addLinkKey());
  await post.done(erased.tease("bob"));
  await post.done(bob.wave(alice.name));
  await post.done(erased.sendPostcard("Greetings"));
  // A checkpoint has only the first votes, so it takes several to be sure of one by alice.
  for (const resident of residents) expect((await resident.proposeCheckpoint()).ok).toBe(true);
  await clock.pass({ minutes: 2 });
  await embedded.find(alice.name);
  await post.close(bob);
  await post.done(erased.writeLetter(keyOf("bob"), "Goodbye"));
  await writeState();
  const before = await contentsOf(raw);
  expect(tablesWithTraces(before, me)).toEqual([
    "backup",
    "mail",
    "mailboxes",
    "naras",
    "recovery",
    "recovery-index",
    "registrations",
    "segments",
  ]);
  expect(JSON.stringify(before)).toMatch(new RegExp(`voter_ids[^\\]]*${me.id}`));

  await post.during(erased.stop());
  await post.done(post.connectionOf(erased).request("nara.erase", {}));
  await clock.pass({ minutes: 16 });
  const returned = await post.open("bob");
  expect(returned.view().friends).toMatchObject({
    unreadLetters: 1,
    all: [{ lastLetter: { text: "Goodbye" } }],
  });
  expect(await post.during(returned.writeLetter(alice.publicKey, "Are you there?"))).toEqual(
    err({ code: "erased-recipient", name: alice.name }),
  );
  // Two neighbours are not residents of this server, so they still hold the erased nara's events
  // and keep gossiping them.
  for (const resident of residents) {
    const holder = post.residents[0]!;
    await post.during(resident.restoreEvents(holder.dumpEvents()));
    const source = { path: "sync", from: holder.name } as const;
    await post.during(resident.runtime.ingestion.ingest(holder.dumpEvents(), source));
  }
  // The sweep runs within this time.
  await clock.pass({ minutes: 16 });
  await writeState();

  expect(tablesWithTraces(await contentsOf(raw), me)).toEqual([]);
  expect(await embedded.find(alice.name)).toBeUndefined();
  for (const { runtime, neighbour, dumpEvents } of residents) {
    expect([runtime.keyring.keyOf(alice.name), neighbour(alice.name)]).toEqual([
      undefined,
      undefined,
    ]);
    expect(dumpEvents().map(encodeSyncEvent).join()).not.toContain(alice.name);
    expect(neighbour("bob")?.life.online).toBe("ONLINE");
  }
  expect(Object.values(await contentsOf(raw)).join()).toContain("voter_ids");
});

test("a letter is delivered even if its author is deleted before the inviter has seen the acceptance", async () => {
  const network = createAppNetwork({ meshLatencyMs: 20 });
  const { clock } = network;
  const [raw, bus] = [createMemoryStore(clock), createMemoryBus()];
  const erasures = await openErasures({ store: raw, bus, leases: singleServerLeases, clock, log });
  const deleted = [alice.name, alice.publicKey].map(fingerprintOf);
  const removals = {
    find: () => ({ blocked: [], deleted: erasures.hasKey(alice.publicKey) ? deleted : [] }),
    onChange: () => () => {},
  };
  const post = await startPostNetwork({ store: erasures.store, bus, erasures, removals }, network);
  const bob = await post.open("bob");
  const { code } = await post.done(bob.invite());
  await post.close(bob);
  const erased = await post.open(alice.name);
  await post.done(erased.acceptInvitation(code));
  await post.done(erased.writeLetter(keyOf("bob"), "Goodbye"));
  await post.during(erased.stop());
  await post.done(post.connectionOf(erased).request("nara.erase", {}));
  await clock.sleep({ days: 29 });
  expect((await post.open("bob")).view().friends.all).toMatchObject([
    { standing: "deleted", lastLetter: { text: "Goodbye" } },
  ]);
});

test("a newspaper that is replayed under another name does not tie its key to that name", async () => {
  const [home, elsewhere] = [createAppNetwork(), createAppNetwork()];
  home.join(alice.name);
  const [resident, bob] = [elsewhere.join("resident"), elsewhere.join("bob")];
  for (const { clock } of [home, elsewhere]) await clock.pass({ minutes: 2 });
  const [store, bus] = [createMemoryStore(elsewhere.clock), createMemoryBus()];
  const embedded = createAppearanceLookUps({
    rows: openNameRows({ store, clock: elsewhere.clock }),
    clock: elsewhere.clock,
    bus,
    assignments: { assignedVillageOf: async () => undefined },
    blocklist,
  });
  const appearances = embedded.serveVillage(1, []);
  appearances.add(resident);
  const newspaper = home.broker.traffic.findLast(({ topic }) =>
    topic.endsWith(`newspaper/${alice.name}`),
  );
  const replayed = fromUtf8(newspaper!.payload).replace(`"${alice.name}"`, '"rude-name"');
  elsewhere.broker.inject("nara/newspaper/rude-name", utf8(replayed));
  await elsewhere.clock.pass({ seconds: 5 });
  await appearances.write();
  await elsewhere.clock.settle();

  expect((await embedded.find("rude-name"))?.publicKey).toBe(alice.publicKey);
  const { clock } = elsewhere;
  const names = createStoredNames({ store, clock });
  claimNeighbourNames({ clock, names, broker: "external" }).add(resident);
  await clock.pass({ minutes: 1 });
  expect(await names.ownerOf("rude-name")).toBeUndefined();
  expect(await names.ownerOf("bob")).toBe(bob.runtime.me.publicKey);
});

test("a resident's neighbour has its name at once, also if it has left, so nobody else can erase it", async () => {
  const network = createAppNetwork();
  const { clock } = network;
  const [resident, early] = [network.join("resident"), network.join("early")];
  await clock.pass({ minutes: 1 });
  await Promise.all([early.stop(), clock.pass({ minutes: 1 })]);

  const names = createStoredNames({ store: createMemoryStore(clock), clock });
  claimNeighbourNames({ clock, names, broker: "external" }).add(resident);
  const late = network.join("late");
  await clock.pass({ seconds: 10 });
  for (const { name, runtime } of [early, late])
    expect(await names.ownerOf(name)).toBe(runtime.me.publicKey);
});

test("one client IP cannot fill the tombstone table", async () => {
  const clock = createVirtualClock();
  const server = createMemoryServer(clock);
  const quota = createDailyQuota(clock, { ...limits.daily, erasures: { entries: 2, bytes: 0 } });
  const results = [];
  for (const name of ["first", "second"]) {
    const connection = server.createConnection({ name, key: keyOf(name), quota });
    await connection.connect();
    results.push(await connection.request("nara.erase", {}));
  }
  expect(results).toEqual([ok({}), err("quota")]);
});

test("a friend request fails if its recipient is erased after the look-up", async () => {
  const network = createAppNetwork();
  const { clock } = network;
  const [store, bus] = [createMemoryStore(clock), createMemoryBus()];
  const erasures = await openErasures({ store, bus, leases: singleServerLeases, clock, log });
  const post = await startPostNetwork({ store: erasures.store, bus, erasures }, network);
  const recipient = post.server.createConnection({ name: "ana", key: keyOf("ana"), village: 1 });
  await recipient.connect();
  const bob = await post.open("bob", {
    wrapServer: (connection) => ({
      ...connection,
      async request(method, params) {
        if (method === "mail.sendFriendRequest") await recipient.request("nara.erase", {});
        return connection.request(method, params);
      },
    }),
  });
  expect(await post.during(bob.sendFriendRequest("ana"))).toEqual(
    err({ code: "erased-recipient", name: "ana" }),
  );
  expect(bob.view().friends.invitations).toEqual([]);
});
