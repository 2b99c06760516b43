/** Tests the events of custom services in a village, and against an attacker (promises 1, 8 and 11). */
import { expect, test } from "vitest";
import { createListeners } from "../../../src/nara/base/listeners.ts";
import type { MeshTransport } from "../../../src/nara/base/ports.ts";
import { struct, text } from "../../../src/nara/codec/go-types.ts";
import { hashId } from "../../../src/nara/codec/hash-id.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { heyTherePayload } from "../../../src/nara/events/presence.ts";
import type { ServicePayload } from "../../../src/nara/events/service-event.ts";
import {
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { memoryProfile, minMemoryEvents } from "../../../src/nara/identity/host.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { service } from "../../../src/nara/runtime/service.ts";
import { storedEvent } from "../../../src/nara/runtime/stored-event.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { maxChanges, windowSize } from "../../../src/nara/sync/changes.ts";
import { addEvent } from "../../../src/nara/testing/add-event.ts";
import { testIdentityNamed } from "../../../src/nara/testing/mesh-nara.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import type { EventOrigin } from "../../../src/nara/trust/event-verifier.ts";
import { scheduleWrites } from "../../../src/server/residents/persistence.ts";
import { holdNamesOfAuthors } from "../../../src/server/residents/signer-names.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { createStoredNames } from "../../../src/server/store/stored-names.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, type JoinOptions } from "../../support/network.ts";
import { createServer } from "../../support/restartable-server.ts";

const entry = storedEvent("guestbook:entry", struct({ page: text, message: text }), {
  replaces: ({ page }) => page,
});
const services = [service({ name: "guestbook", events: [entry], setup: () => ({}) })];
const crypto = createSimulatedCrypto();

const messagesAt = ({ runtime }: Nara): string[] =>
  runtime.events({ kind: entry }).map(({ payload }) => payload.message);
const sign = ({ runtime }: Nara, message: string) =>
  unwrap(runtime.emit(entry, { page: "/", message }));

/** Returns an entry in the name of `author`, signed with the key of `signer`. */
function craft(
  author: string,
  signer: string,
  tsNs: bigint,
  changes: Partial<ServicePayload> = {},
  signing = crypto,
) {
  const { publicKey, keyPair } = testIdentityNamed(signer, signing);
  const data = entry.encode({ page: "/", message: `by ${signer}` });
  const fields = {
    kind: entry.kind,
    version: 1,
    public_key: publicKey,
    replaces: hashId("/"),
    data,
  };
  const event = newSyncEvent("service", tsNs, { ...fields, author, ...changes });
  return signSyncEvent<SyncEvent>(event, author, keyPair);
}

/** Returns entries by one author, each on its own page. */
const numberedEntries = (author: string, length: number, nowNs: bigint) =>
  Array.from({ length }, (_, index) =>
    craft(author, author, nowNs - BigInt(index), {
      data: entry.encode({ page: `${index}`, message: "" }),
      replaces: hashId(`${index}`),
    }),
  );

async function dropsOf(nara: Nara, events: readonly SyncEvent[], source?: EventOrigin) {
  const { ingest } = nara.runtime.ingestion;
  return Object.fromEntries((await ingest(events, source ?? { path: "sync", from: "x" })).dropped);
}

async function startPeers(options: JoinOptions = {}) {
  const network = createNetwork({ crypto, meshLatencyMs: 10 });
  const [ana, bob] = ["ana", "bob"].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}`, services, ...options }),
  ) as [Nara, Nara];
  await network.clock.pass({ minutes: 1 });
  return { ...network, ana, bob };
}

async function startGuestbook() {
  const server = createServer({ names: ["rita", "rosa"] });
  await server.start({ services });
  const visit = async (name: string, message?: string): Promise<string[]> => {
    const page = server.openPage(name, services);
    await server.clock.pass({ seconds: 10 });
    const found = messagesAt(page);
    if (message !== undefined) await sign(page, message);
    await server.clock.pass({ seconds: 1 });
    await server.crashPage(page);
    return found;
  };
  await server.clock.pass({ minutes: 1 });
  await visit("erin", "Hello");
  await visit("fred", "Hola");
  return { ...server, visit };
}

test("entries outlive their authors' absence, and restarts of the server", async () => {
  const server = await startGuestbook();
  await server.stop();
  await server.start({ services });
  for (let day = 0; day < 8; day++) {
    await server.clock.sleep({ hours: 24 });
    await server.clock.pass({ minutes: 11 });
  }
  for (const { runtime } of server.residents())
    expect(runtime.keyring.keyOf("erin")).toBeUndefined();
  expect(await server.visit("gina")).toEqual(["Hello", "Hola"]);
  await server.stop();
  await server.start({ services });
  expect(await server.visit("erin", "Back again")).toEqual(["Hello", "Hola"]);
  expect(await server.visit("hugo")).toEqual(["Hola", "Back again"]);
  expect(server.network.errors).toEqual([]);
});

test("a run without the plugin serves no entries, but does not lose them", async () => {
  const server = await startGuestbook();
  await server.stop();
  await server.start();
  expect(await server.visit("gina")).toEqual([]);
  expect(server.logged).toContainEqual(
    expect.stringContaining("no plugin declares guestbook:entry@1"),
  );
  await server.stop();
  await server.start({ services });
  expect(await server.visit("hugo")).toEqual(["Hello", "Hola"]);
});

test("a page gets all entries, however many more they are than its window", async () => {
  const server = await startGuestbook();
  const authors = Array.from({ length: 2 * windowSize + 1 }, (_, index) => `guest-${index}`);
  const entries = authors.map((name) =>
    craft(name, name, server.clock.nowNs() - 10n ** 15n, {}, server.crypto),
  );
  for (const resident of server.residents())
    expect(await resident.restoreEvents(entries)).toMatchObject({
      added: authors.length,
      dropped: new Map(),
    });
  expect(await server.visit("gina")).toHaveLength(authors.length + 2);
});

const historyOf = ({ runtime }: Nara) => runtime.apiOf(historyService);

/** Signs, and returns a function that reads the outcome of the delivery so far. */
async function signAndWatch(page: Nara, message: string, pageId = "/") {
  const { id } = await unwrap(page.runtime.emit(entry, { page: pageId, message }));
  let outcome = "pending";
  void historyOf(page)
    .deliveryOf(id)
    .then((result) => (outcome = result.ok ? "delivered" : result.error));
  return () => outcome;
}

test("another page's copy is no confirmation, and the author persists until a resident has one", async () => {
  const server = await startGuestbook();
  const [gina, hugo] = [server.openPage("gina", services), server.openPage("hugo", services)];
  await server.clock.pass({ minutes: 1 });
  const addresses = server.residents().map(({ runtime }) => runtime.mesh.address() ?? "");
  addresses.forEach(server.network.mesh.unplug);
  const outcome = await signAndWatch(gina, "Hi");
  await server.clock.pass({ minutes: 2 });
  expect(outcome()).toBe("pending");
  addresses.forEach(server.network.mesh.plugIn);
  await server.clock.pass({ seconds: 5 });
  expect(outcome()).toBe("delivered");
  await Promise.all([gina, hugo].map(server.crashPage));
  expect(await server.visit("ivan")).toContain("Hi");
});

test("a burst is confirmed, although several pages have frozen", async () => {
  const server = await startGuestbook();
  const others = ["a", "b", "c", "d"].map((name) => server.openPage(`page-${name}`, services));
  const gina = server.openPage("gina", services);
  await server.clock.pass({ minutes: 1 });
  for (const { runtime } of others)
    server.network.mesh.join(runtime.mesh.address() ?? "").serve(() => new Promise(() => {}));
  const outcomes = await Promise.all(
    Array.from({ length: 30 }, (_, index) => signAndWatch(gina, "Hi", `/${index}`)),
  );
  await server.clock.pass({ seconds: 3 });
  expect(new Set(outcomes.map((read) => read()))).toEqual(new Set(["delivered"]));
  await Promise.all([gina, ...others].map(server.crashPage));
  expect(await server.visit("ivan")).toHaveLength(32);
});

const successor = storedEvent("guestbook:entry", struct({ message: text }), { version: 2 });
test.each([
  ["no plugin", []],
  ["another version", [service({ name: "guestbook", events: [successor], setup: () => ({}) })]],
])("a server with %s refuses an entry at once, although a page stores it", async (_, plugins) => {
  const server = createServer({ names: ["rita", "rosa"] });
  await server.start({ services: plugins });
  const [erin, fred] = [server.openPage("erin", services), server.openPage("fred", services)];
  await server.clock.pass({ minutes: 1 });
  const outcome = await signAndWatch(erin, "Hello");
  await server.clock.pass({ ms: 200 });
  expect([outcome(), messagesAt(fred)]).toEqual(["unknown-kind", ["Hello"]]);
  const [history] = await Promise.all([
    historyOf(fred).waitUntilComplete(),
    server.clock.pass({ seconds: 1 }),
  ]);
  expect(history).toMatchObject({ error: { code: "unknown-kind" } });
});

test("a resident whose memory is full refuses an entry that it cannot keep", async () => {
  const server = await startGuestbook();
  const page = server.openPage("gina", services);
  await server.clock.pass({ seconds: 10 });
  for (const resident of server.residents()) {
    resident.setMemory({ ...memoryProfile("custom"), maxEvents: minMemoryEvents });
    const laterNs = server.clock.nowNs() + 20_000_000_000n;
    const authors = Array.from({ length: minMemoryEvents / 4 }, (_, index) => `guest-${index}`);
    await resident.restoreEvents(
      authors.map((name) => craft(name, name, laterNs, {}, server.crypto)),
    );
  }
  const outcome = await signAndWatch(page, "Hi");
  await server.clock.pass({ seconds: 1 });
  expect(outcome()).toBe("refused");
});

test("entries that pile up during an outage are all confirmed, despite the rate limit", async () => {
  const server = await startGuestbook();
  const page = server.openPage("gina", services);
  await server.clock.pass({ seconds: 10 });
  const addresses = server.residents().map(({ runtime }) => runtime.mesh.address() ?? "");
  addresses.forEach(server.network.mesh.unplug);
  const outcomes: (() => string)[] = [];
  while (outcomes.length < 90) {
    outcomes.push(await signAndWatch(page, "Hi", `/${outcomes.length}`));
    await server.clock.pass({ seconds: 2 });
  }
  addresses.forEach(server.network.mesh.plugIn);
  await server.clock.pass({ minutes: 1 });
  expect(new Set(outcomes.map((read) => read()))).toEqual(new Set(["delivered"]));
});

test("the history includes an entry that is replaced while it is being fetched", async () => {
  const server = await startGuestbook();
  const page = server.openPage("gina", services);
  const [resident] = server.residents() as [Nara];
  const newer = craft("ivan", "ivan", server.clock.nowNs(), {}, server.crypto);
  await resident.restoreEvents([craft("ivan", "ivan", newer.tsNs - 1n, {}, server.crypto)]);
  // The page traces a request when its response arrives, and the first ones list the events.
  page.trace((traced) => {
    if (traced.type === "sent" && traced.message.kind === "sync")
      addEvent(resident.runtime.ledger, newer);
  });
  await server.clock.pass({ ms: 100 });
  const loaded = historyOf(page)
    .waitUntilComplete()
    .then(() => messagesAt(page));
  await server.clock.pass({ seconds: 5 });
  expect(await loaded).toContain("by ivan");
});

test("a resident that is stopping confirms nothing, because it may have persisted its ledger", async () => {
  const server = await startGuestbook();
  const page = server.openPage("gina", services);
  await server.clock.pass({ seconds: 10 });
  const outcome = await signAndWatch(page, "Hi");
  await server.stop();
  expect(outcome()).toBe("pending");
});

test("a replaced entry leaves the outbox, although an older one is stuck", async () => {
  const { join, clock } = createNetwork({ crypto });
  const ana = join("ana", { meshIp: "100.64.0.1", services });
  const outcomes = [await signAndWatch(ana, "Stuck", "/other"), await signAndWatch(ana, "Helo")];
  await sign(ana, "Hello");
  await clock.pass({ seconds: 1 });
  expect(outcomes.map((read) => read())).toEqual(["pending", "forgotten"]);
});

test("a page has the history within a second, without waiting for howdys", async () => {
  const server = await startGuestbook();
  const page = server.openPage("gina", services);
  await server.clock.pass({ ms: 100 });
  let found: string[] | undefined;
  void historyOf(page)
    .waitUntilComplete()
    .then(() => (found = messagesAt(page)));
  await server.clock.pass({ seconds: 1 });
  expect(found).toEqual(["Hello", "Hola"]);
});

test("a resident that is restoring its ledger supplies no history, and confirms nothing", async () => {
  const server = await startGuestbook();
  let finish = (): void => {};
  const rita = new Promise<void>((resolve) => {
    finish = resolve;
  });
  await server.stop();
  await server.start({ services, restoresAfter: { rita } });
  const [page] = [server.openPage("gina", services), server.openPage("hugo", services)];
  let found: string[] | undefined;
  void historyOf(page)
    .waitUntilComplete()
    .then(() => (found = messagesAt(page)));
  await server.clock.pass({ seconds: 1 });
  const outcome = await signAndWatch(page, "Hi");
  await server.clock.pass({ seconds: 20 });
  expect([found, outcome()]).toEqual([undefined, "pending"]);
  finish();
  await server.clock.pass({ seconds: 20 });
  expect([found, outcome()]).toEqual([["Hello", "Hola", "Hi"], "delivered"]);
});

test("a confirmed entry survives a stop before the last resident is restored", async () => {
  const server = await startGuestbook();
  await server.stop();
  await server.start({ services, restoresAfter: { rosa: new Promise(() => {}) } });
  const page = server.openPage("gina", services);
  await server.clock.pass({ seconds: 1 });
  const outcome = await signAndWatch(page, "Hi");
  await server.clock.pass({ seconds: 1 });
  expect(outcome()).toBe("delivered");
  await server.crashPage(page);
  await server.stop();
  await server.start({ services });
  expect(await server.visit("hugo")).toEqual(["Hello", "Hola", "Hi"]);
});

test("pages exchange entries that no resident stores", async () => {
  const server = createServer({ names: ["rita", "rosa"] });
  await server.start();
  const erin = server.openPage("erin", services);
  await server.clock.pass({ minutes: 1 });
  await sign(erin, "Hello");
  await server.clock.pass({ minutes: 10 });
  const fred = server.openPage("fred", services);
  await server.clock.pass({ minutes: 5 });
  expect(messagesAt(fred)).toEqual(["Hello"]);
});

test("no zine, broadcast or sync mode of the specification carries an entry", async () => {
  const { ana, bob, join, clock, mesh, broker } = await startPeers();
  const { id } = await sign(ana, "Hello");
  const { sig } = ana.runtime.ledger.get(id)!;
  const other = join("cleo", { meshIp: "100.64.0.9" });
  await clock.pass({ minutes: 40 });
  for (const mode of ["sample", "page", "recent", undefined] as const) {
    const fetching = other.runtime.mesh.client.fetchEvents("ana", { mode, kinds: ["service"] });
    await clock.pass({ seconds: 1 });
    expect((await unwrap(fetching)).ids).toEqual([]);
  }
  const carriers = mesh.traffic.filter(({ request, response }) =>
    [request, response].some(({ body }) => [id, sig].some((it) => fromUtf8(body).includes(it))),
  );
  expect(messagesAt(bob)).toEqual(["Hello"]);
  expect(carriers.map(({ from, baseUrl }) => `${from} ${baseUrl}`).join()).not.toContain(".0.9");
  expect(new Set(carriers.map(({ request }) => request.target))).toEqual(
    new Set(["/dm", "/events/feed"]),
  );
  expect(broker.traffic.filter(({ payload }) => fromUtf8(payload).includes(id))).toEqual([]);
});

test("a nara without a mesh cannot emit", () => {
  const { runtime } = createNetwork({ crypto }).join("ana", { services });
  expect(runtime.emit(entry, { page: "/", message: "Hello" })).toMatchObject({
    error: { code: "no-mesh" },
  });
});

test("forged, altered and malformed entries are dropped", async () => {
  const { ana, clock } = await startPeers();
  const nowNs = clock.nowNs();
  const mine = (changes: Partial<ServicePayload>) => craft("mallory", "mallory", nowNs, changes);
  const public_key = ana.runtime.keyring.keyOf("bob") ?? "";
  const cases = [
    [craft("bob", "mallory", nowNs), "key_conflict"],
    [craft("ana", "mallory", nowNs), "key_conflict"],
    [craft("bob", "mallory", nowNs, { public_key }), "invalid_signature"],
    [{ ...mine({}), tsNs: nowNs - 1n }, "id_mismatch"],
    [{ ...mine({}), sig: "" }, "unsigned"],
    [{ ...mine({}), emitter: "bob" }, "not_its_author"],
    [mine({ replaces: hashId("a second vote") }), "invalid"],
    [mine({ replaces: "" }), "invalid"],
    [mine({ data: '{"page":"/","message":7}' }), "invalid"],
    [mine({ data: `{"page":"/","message":"${"<".repeat(400)}"}` }), "invalid"],
    [mine({ version: 2 }), "no_handler"],
  ] as const;
  for (const [event, reason] of cases) expect(await dropsOf(ana, [event])).toEqual({ [reason]: 1 });
  expect(await dropsOf(ana, [mine({})], { path: "zine", from: "bob" })).toEqual({ wrong_topic: 1 });
  expect(messagesAt(ana)).toEqual([]);
});

test("direct deliveries are limited for each author", async () => {
  const { ana, clock } = await startPeers();
  const flood = Array.from({ length: 100 }, (_, index) =>
    craft("mallory", "mallory", clock.nowNs() + BigInt(index)),
  );
  expect(await dropsOf(ana, flood, { path: "direct" })).toEqual({ rate_limited: 40 });
});

test("nobody takes the name of an author whose key is forgotten, unless the server says so", async () => {
  const { ana, clock } = await startPeers();
  const nowNs = clock.nowNs();
  await dropsOf(ana, [craft("erin", "erin", nowNs - 1n)]);
  ana.runtime.directory.forget("erin");
  const impostor = { ...testIdentityNamed("mallory", crypto), name: "erin", meshIp: "" };
  const greeting = newSyncEvent("hey-there", nowNs, heyTherePayload(impostor));
  const forged = [
    craft("erin", "mallory", nowNs),
    signSyncEvent(greeting, "erin", impostor.keyPair),
  ];
  expect(await dropsOf(ana, forged)).toEqual({ key_conflict: 2 });
  expect(messagesAt(ana)).toEqual(["by erin"]);
  ana.runtime.directory.pin(impostor.name, undefined, impostor.publicKey, "server");
  expect(messagesAt(ana)).toEqual([]);
});

/** Starts Ana on a server that knows the given owners of names, beside a peer that holds `held`. */
async function startWithOwners(owners: Map<string, string>, held: (nowNs: bigint) => SyncEvent[]) {
  const network = createNetwork({ crypto, meshLatencyMs: 10 });
  const { clock, join } = network;
  const holder = join("holder", { meshIp: "100.64.0.1", services });
  await Promise.all([holder.restoreEvents(held(clock.nowNs())), clock.pass({ minutes: 1 })]);
  const findOwners = async (names: readonly string[]) =>
    [...owners].flatMap(([name, publicKey]) =>
      names.includes(name) ? { name, publicKey, meshIp: "" } : [],
    );
  const wrapMesh = (mesh: MeshTransport) => ({ ...mesh, findOwners });
  return { ...network, holder, ana: join("ana", { meshIp: "100.64.0.2", services, wrapMesh }) };
}

test("no handler sees an entry in a name that only the server knows to be another's", async () => {
  const owners = new Map([["erin", testIdentityNamed("erin", crypto).publicKey]]);
  const { ana, clock } = await startWithOwners(owners, (nowNs) => [
    craft("erin", "mallory", nowNs),
    craft("fred", "fred", nowNs),
  ]);
  const authors: string[] = [];
  ana.runtime.ledger.onAdd(({ event }) => event.kind === "service" && authors.push(event.emitter));
  await clock.pass({ minutes: 2 });
  expect(authors).toEqual(["fred"]);
});

test("an equal peer confirms an entry only after the server has checked its author's name", async () => {
  const owners = new Map([["erin", testIdentityNamed("erin", crypto).publicKey]]);
  const { ana, clock } = await startWithOwners(owners, () => []);
  await clock.pass({ seconds: 10 });
  const entries = [craft("erin", "mallory", clock.nowNs()), craft("fred", "fred", clock.nowNs())];
  const deliver = async () =>
    (await Promise.all([dropsOf(ana, entries, { path: "direct" }), clock.pass({ seconds: 2 })]))[0];
  expect(await deliver()).toEqual({ unknown_sender: 2 });
  expect(await deliver()).toEqual({ key_conflict: 1 });
  expect(messagesAt(ana)).toEqual(["by fred"]);
});

test.each(["pinned", "forgotten"])(
  "an entry whose key is %s does not lock out the name's next owner",
  async (state) => {
    const owners = new Map<string, string>();
    const { ana, join, clock } = await startWithOwners(owners, (nowNs) => [
      craft("nina", "mallory", nowNs),
    ]);
    await clock.pass({ minutes: 2 });
    expect(messagesAt(ana)).toEqual(["by mallory"]);
    if (state === "forgotten") ana.runtime.directory.forget("nina");
    owners.set("nina", join("nina", { meshIp: "100.64.0.3" }).runtime.me.publicKey);
    await clock.pass({ minutes: 3 });
    expect([ana.neighbour("nina")?.life.online, messagesAt(ana)]).toEqual(["ONLINE", []]);
  },
);

test("the history is not loaded until an equal peer has supplied all pages of its feed", async () => {
  const { ana, join, clock } = await startPeers();
  const entries = numberedEntries("guest", 2.5 * maxChanges, clock.nowNs());
  await Promise.all([ana.restoreEvents(entries), clock.pass({ seconds: 1 })]);
  const reader = join("fred", { meshIp: "100.64.0.9", services });
  const counted = historyOf(reader)
    .waitUntilComplete()
    .then(() => messagesAt(reader).length);
  await clock.pass({ minutes: 2 });
  expect(await counted).toBe(entries.length);
});

test("without persistence, the server keeps an author's name reserved, but reserves none because of an event", async () => {
  const network = createNetwork({ crypto });
  const { clock } = network;
  const resident = network.join("rita", { services });
  const names = createStoredNames({ store: createMemoryStore(clock), clock });
  const erin = testIdentityNamed("erin", crypto);
  for (const owner of [erin, testIdentityNamed("gina", crypto)]) await names.claim(owner, "server");
  const entries = ["erin", "fred"].map((name) => craft(name, name, clock.nowNs()));
  await Promise.all([resident.restoreEvents(entries), clock.pass({ seconds: 1 })]);
  for (const name of ["erin", "fred"]) resident.runtime.directory.forget(name);
  const hold = holdNamesOfAuthors({ rows: names.rows, clock, village: 1, residents: [] });
  scheduleWrites(clock, () => hold([resident]));
  for (let round = 0; round < 2; round++) {
    await clock.sleep({ hours: 5 * 24 });
    await clock.pass({ minutes: 61 });
  }
  const owners = await Promise.all(["erin", "fred", "gina"].map(names.ownerOf));
  expect(owners).toEqual([erin.publicKey, undefined, undefined]);
});

test("the history counts as loaded once a peer responds, however late that is", async () => {
  const { join, clock, mesh } = await startPeers();
  for (const address of ["100.64.0.1", "100.64.0.2"]) mesh.unplug(address);
  let isLoaded = false;
  const { runtime } = join("cleo", { meshIp: "100.64.0.9" });
  void runtime
    .apiOf(historyService)
    .waitUntilComplete()
    .then(() => (isLoaded = true));
  await clock.pass({ minutes: 4 });
  expect(isLoaded).toBe(false);
  for (const address of ["100.64.0.1", "100.64.0.2"]) mesh.plugIn(address);
  await clock.pass({ minutes: 5 });
  expect(isLoaded).toBe(true);
});

test("an erasure deletes an entry, even if only the key of a forgotten author is named", async () => {
  const [erasedKeys, changes] = [new Set<string | undefined>(), createListeners<void>()];
  const has = (_name: string, key?: string) => erasedKeys.has(key);
  const { ana, clock } = await startPeers({ erasures: { has, onChange: changes.add } });
  const entries = ["erin", "fred"].map((name) => craft(name, name, clock.nowNs()));
  await dropsOf(ana, entries);
  ana.runtime.directory.forget("erin");
  erasedKeys.add(testIdentityNamed("erin", crypto).publicKey);
  changes.notify();
  await dropsOf(ana, entries);
  expect(messagesAt(ana)).toEqual(["by fred"]);
});
