/**
 * Fails each store operation of every API method and administration command in turn. The outcome
 * must be the same as without the failure, or an error after which a retry has that outcome.
 */

import { createECDH } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { createSystemRandom } from "../../../src/adapters/random.ts";
import { type ApiMethod, type ApiParams, isUnreadable } from "../../../src/app/base/server-api.ts";
import { err, ok, type Result } from "../../../src/nara/base/result.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { createDoor } from "../../../src/server/access/door.ts";
import { createMembership } from "../../../src/server/access/membership.ts";
import { executeCommand } from "../../../src/server/admin/cli.ts";
import { type AdminCommandName, parseCommandLine } from "../../../src/server/admin/command-line.ts";
import { openPushNotifier } from "../../../src/server/api/push.ts";
import { createVillageHandlers } from "../../../src/server/api/villages.ts";
import { limits } from "../../../src/server/base/limits.ts";
import { createMetrics } from "../../../src/server/base/metrics.ts";
import { createMemoryBus } from "../../../src/server/cluster/bus.ts";
import { parseProgramOptions } from "../../../src/server/options/options.ts";
import { createAppearanceLookUps } from "../../../src/server/residents/appearances.ts";
import { createDailyQuota } from "../../../src/server/store/capacity.ts";
import { openClosedVillages } from "../../../src/server/store/closed-villages.ts";
import { ensureFormat } from "../../../src/server/store/format.ts";
import { createMemoryStore } from "../../../src/server/store/memory-store.ts";
import { openNameRows } from "../../../src/server/store/name-rows.ts";
import type { Store } from "../../../src/server/store/store.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { createMemoryServer } from "../../../src/server/testing/memory-server.ts";
import { openPatCounter } from "../../../src/server/web/embed-routes.ts";
import { allCapabilities } from "../../../src/shared/capabilities.ts";
import { encodeVillageCode } from "../../../src/shared/village-code.ts";
import { createVirtualClock } from "../../../src/simulation/virtual-clock.ts";
import { contentOf, forEachFault, outage, withFaults } from "../../support/faulty-store.ts";
import { storeAppearance } from "../../support/name-rows.ts";
import {
  allowSenders,
  append,
  mailTo,
  newId,
  readSegments,
  send,
  takeMail,
} from "../support/api.ts";
import { foldersForFile } from "../support/fixtures.ts";
import { keyOf } from "../support/relay.ts";

const folder = foldersForFile()();
const [exportFile, importFile] = [join(folder, "export"), join(folder, "import")];
const options = await unwrap(Promise.resolve(parseProgramOptions({ dataDir: folder })));
const keys = { alice: keyOf("alice"), bob: keyOf("bob"), carol: keyOf("carol") };
const [segment, otherSegment] = [newId(), newId()];
const [ticket, recoveryId] = ["a".repeat(64), "b".repeat(64)];
const letter = mailTo("alice");
const pushKeys = {
  p256dh: createECDH("prime256v1").generateKeys("base64url"),
  auth: "A".repeat(22),
};
const deviceAt = (endpoint: string) => ({
  subscription: { endpoint, keys: pushKeys },
  timeZone: "UTC",
  language: "en",
});
const endpoint = "https://push.example/phone";
const reportOf = (nickname: string): ApiParams<"report.send"> => ({
  reported: { name: "bob", key: keys.bob },
  item: { type: "profile", nickname },
  comment: "",
});

/** Starts the API on a copy of `source`. */
async function start(source?: Store, daily: Partial<typeof limits.daily> = {}) {
  const clock = createVirtualClock();
  const store = withFaults(createMemoryStore(clock));
  for (const spec of Object.values(tables))
    for await (const { key, value } of source?.table(spec).scan() ?? [])
      await store.table(spec).put(key, value);
  const deps = {
    clock,
    store,
    bus: createMemoryBus(),
    random: createSystemRandom(),
    metrics: createMetrics(),
    log() {},
    warn() {},
  };
  const pushed: string[] = [];
  const notifier = await openPushNotifier({
    ...deps,
    publicUrl: [],
    async send(request) {
      pushed.push(request.endpoint);
      return ok({ status: 201 });
    },
  });
  const pats = openPatCounter({ ...deps, notify: async () => {} });
  const assignments = { assignedVillageOf: async () => 2 };
  const closedVillages = openClosedVillages(deps);
  const door = createDoor({
    ...deps,
    closedVillages,
    blocklist: { hasNara: () => false },
    isPrivate: false,
  });
  const villageDeps = { ...deps, rows: openNameRows(deps), closedVillages, door };
  const server = createMemoryServer(clock, {
    ...deps,
    lookUp: createAppearanceLookUps({
      ...deps,
      rows: openNameRows(deps),
      assignments,
      blocklist: { hasNara: () => false },
    }).lookUp,
    notify: notifier.notify,
    pushHandlers: notifier.handlers,
    villageHandlers: createVillageHandlers({
      ...villageDeps,
      membership: createMembership(villageDeps),
      assignments: { findOpenVillage: async () => 2 },
      capabilities: new Set(allCapabilities),
      crypto: { verify: async () => [] },
      notify: undefined,
    }),
  });
  const connect = async (name: keyof typeof keys, village = 1) => {
    const quota = createDailyQuota(clock, { ...limits.daily, ...daily });
    const connection = server.createConnection({ name, key: keys[name], quota, village });
    await connection.connect();
    return connection;
  };
  /** Runs a command, and returns its output. */
  const admin = async (...args: string[]): Promise<Result<string[]>> => {
    const { invocation } = await unwrap(Promise.resolve(parseCommandLine(args)));
    const output: string[] = [];
    const print = (line: string) => void output.push(line);
    const streams = { stdin: new PassThrough(), stdout: new PassThrough() };
    const result = await executeCommand(invocation!, {
      completeAdvice: String,
      ...deps,
      ...streams,
      options,
      print,
      printError: print,
      showProgress() {},
    });
    if (result.ok && args.includes(exportFile)) print(readFileSync(exportFile, "base64"));
    return result.ok ? ok(output) : result;
  };
  return {
    ...deps,
    pats,
    closedVillages,
    pushed,
    admin,
    connect,
    alice: await connect("alice"),
    bob: await connect("bob"),
  };
}
type World = Awaited<ReturnType<typeof start>>;

/** A closed village, which carol keeps. */
const club = 1e9 + 1;

/** Creates a store in which every request and command finds something. */
async function populate(): Promise<Store> {
  const { store, clock, alice, bob, pats, admin, closedVillages } = await start();
  await unwrap(ensureFormat(store));
  await unwrap(allowSenders(alice, "bob"));
  await unwrap(admin("export", importFile));
  const tickets = [{ ticket, expiresAtMs: 8e15, revoked: [], encrypted: "AAAA" }];
  await unwrap(
    bob.request("mailbox.update", { senders: [keys.alice, keys.bob], muted: [], tickets }),
  );
  await send(bob, letter, mailTo("alice"));
  await unwrap(alice.request("mail.sendFriendRequest", mailTo("carol")));
  for (const id of [segment, otherSegment]) await unwrap(append(alice, "old", [], id));
  await unwrap(alice.request("recovery.set", { id: recoveryId, wrappedSoul: "AAAA" }));
  await unwrap(alice.request("push.update", { unsubscribe: [], subscribe: deviceAt(endpoint) }));
  await unwrap(alice.request("report.send", reportOf("rude")));
  await unwrap(admin("block", "bob"));
  await pats.add(keys.alice, "192.0.2.1");
  await storeAppearance(store, clock, "bob", keys.bob);
  await closedVillages.create(club, "The club");
  await closedVillages.addMember(club, { key: keys.carol, name: "carol", isKeeper: true });
  await clock.settle();
  return store;
}
const populated = await populate();
const [reportId = ""] = await populated.table(tables.reports).list("");

async function expectCorrectOrError(
  act: (world: World) => Promise<Result<unknown, string>>,
  error: unknown,
) {
  const reference = await start(populated);
  const expected = ok(await unwrap(act(reference)));
  await reference.clock.settle();
  const content = await contentOf(reference.store);
  await forEachFault(async (fault) => {
    const world = await start(populated);
    const result = await world.store.during(fault, () => act(world).finally(world.clock.settle));
    expect(result).toEqual(result.ok ? expected : err(error));
    if (!result.ok) await act(world).finally(world.clock.settle);
    expect(await contentOf(world.store)).toEqual(content);
  });
}

type AtLeastOne<Case> = readonly [Case, ...Case[]];

/** The server has its removals in memory, and what a founding stores is random. */
type StoreMethod = Exclude<ApiMethod, "directory.removals" | "village.found">;

/** Alice's requests, and a keeper's. The type requires every method that uses the store. */
const requests: { readonly [Method in StoreMethod]: AtLeastOne<ApiParams<Method>> } = {
  "mailbox.update": [{ senders: [keys.carol], muted: [keys.bob], tickets: [] }],
  "mail.send": [{ mails: [mailTo("bob"), mailTo("carol"), mailTo("bob")] }],
  "mail.sendFriendRequest": [mailTo("bob"), mailTo("carol")],
  "invitation.read": [{ name: "bob", ticket }],
  "mail.fetch": [{ skip: [] }],
  "mail.acknowledge": [{ slots: [`${keys.bob} ${letter.id}`, "missing"] }],
  "pats.sync": [
    { sites: [], removed: [], tallies: [] },
    { sites: [{ id: segment, site: "blog.example" }], removed: [otherSegment], tallies: [] },
  ],
  "sync.list": [{}],
  "sync.read": [{ id: segment }],
  "sync.append": [
    { id: newId(), data: "new", replaces: [] },
    { id: newId(), data: "new", replaces: [segment, otherSegment] },
  ],
  "recovery.set": [
    { id: ticket, wrappedSoul: "BBBB" },
    { id: recoveryId, wrappedSoul: "BBBB" },
    { id: recoveryId, wrappedSoul: null },
  ],
  "nara.erase": [{}],
  "push.update": [
    { unsubscribe: [], subscribe: deviceAt("https://push.example/laptop") },
    { unsubscribe: [endpoint] },
  ],
  "report.send": [reportOf("ruder")],
  "village.read": [{ former: 1e9 }],
  "village.inspect": [{ code: encodeVillageCode(1e9, segment) }],
  "village.join": [{ code: encodeVillageCode(1e9, segment) }],
  "village.move": [{}],
  "village.manage": [{ type: "rename", name: "The chess club" }],
  "directory.owners": [{ names: ["bob", "nobody"] }],
  "directory.presence": [{ names: ["bob", "nobody"] }],
};

test.for(Object.keys(requests) as StoreMethod[])("%s is correct or unavailable", async (method) => {
  for (const params of requests[method])
    await expectCorrectOrError(async ({ alice, connect }) => {
      const caller = method === "village.manage" ? await connect("carol", club) : alice;
      const result = await caller.request(method, params);
      // An item that is marked as unreadable is an error too.
      return result.ok && [result.value].flat().some(isUnreadable) ? err("unavailable") : result;
    }, "unavailable");
});

/** The arguments of every command but `repair`, which works on the file, and `keeper-link`, whose output is random. */
const commands: Readonly<
  Record<Exclude<AdminCommandName, "repair" | "keeper-link">, AtLeastOne<string[]>>
> = {
  status: [[]],
  reports: [[], [reportId], [reportId, "--dismiss"]],
  block: [[], ["alice"], ["nobody"]],
  unblock: [["bob"]],
  inspect: [["alice"]],
  erase: [["alice", "--yes"]],
  sweep: [[]],
  export: [[exportFile]],
  import: [[importFile, "--replace"]],
};

test.for(Object.entries(commands))("nara-tab %s is correct or fails", async ([name, cases]) => {
  const noClaimOfAbsence = expect.not.stringMatching(/there is no|nothing is stored|is not in|\n/);
  for (const args of cases)
    await expectCorrectOrError(({ admin }) => admin(name, ...args), noClaimOfAbsence);
});

test("a failed append leaves the old or the new data, and uses no quota", () =>
  forEachFault(async (fault) => {
    const { store, alice } = await start(populated, { segments: { entries: 1, bytes: 6 } });
    const result = await store.during(fault, () => append(alice, "larger", [segment]));
    expect((await readSegments(alice)).length).toBeGreaterThanOrEqual(2);
    expect((await append(alice, "second")).ok).toBe(!result.ok);
  }));

test("mail that was sent causes one push notification once the store has recovered", () =>
  forEachFault(async (fault) => {
    const { store, clock, bob, pushed } = await start(populated);
    const sent = await store.during(fault, () =>
      bob.request("mail.send", { mails: [mailTo("alice")] }).finally(clock.settle),
    );
    await clock.pass({ minutes: 1 });
    if (sent.ok) expect(pushed).toEqual([endpoint]);
  }));

test("data that has no registration is renewed, even if the first attempt fails", () =>
  forEachFault(async (fault) => {
    const { store, clock, connect } = await start();
    const carol = await connect("carol");
    await unwrap(append(carol, "data").finally(clock.settle));
    for (const spec of [tables.registrations, tables.naras])
      await store.table(spec).delete("carol");
    await clock.sleep({ ms: tables.segments.ttlMs - 1000 });
    await carol.connect();
    const visit = () => carol.request("sync.list", {}).finally(clock.settle);
    await store.during(fault, visit);
    await visit();
    await clock.sleep({ days: 1 });
    expect(await readSegments(carol)).toEqual(["data"]);
  }));

test("--sync off deletes the synced data once the store has recovered", async () => {
  const { store, clock, alice } = await start(populated);
  await store.during(outage, () => {
    createMemoryServer(clock, { store, capabilities: new Set(["mailboxes"]) });
    return clock.pass({ seconds: 5 });
  });
  await clock.pass({ minutes: 1 });
  expect(await readSegments(alice)).toEqual([]);
});

const damaged = utf8("{");

test("a damaged mailbox is an error until its owner replaces it, and other mail is delivered", async () => {
  const { store, alice, bob } = await start(populated);
  await store.table(tables.mailboxes).put(keys.alice, damaged);
  const mails = [mailTo("alice"), mailTo("bob")];
  expect(await bob.request("mail.send", { mails })).toEqual(err("unavailable"));
  expect(await bob.request("invitation.read", { name: "alice", ticket })).toEqual(
    err("unavailable"),
  );
  expect(await takeMail(bob)).toHaveLength(1);
  await allowSenders(alice, "bob");
  expect(await send(bob, mailTo("alice"))).toEqual(["sent"]);
});

test("a damaged recovery entry is neither overwritten nor reported as deleted", async () => {
  const { store, bob } = await start(populated);
  await store.table(tables.recovery).put(recoveryId, damaged);
  for (const wrappedSoul of ["BBBB", null])
    expect(await bob.request("recovery.set", { id: recoveryId, wrappedSoul })).toEqual(
      err("unavailable"),
    );
});

test("a damaged report is listed, and can be dismissed", async () => {
  const { store, admin } = await start(populated);
  await store.table(tables.reports).put(reportId, damaged);
  expect(await admin("reports")).toEqual(ok([`Report ${reportId} is damaged.`]));
  await unwrap(admin("reports", reportId, "--dismiss"));
  expect(await admin("reports")).toEqual(ok(["There are no reports."]));
});
