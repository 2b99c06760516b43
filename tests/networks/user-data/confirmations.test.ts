/** Tests that what a resident has confirmed survives a crash of its server (promise 9). */
import fc from "fast-check";
import { expect, test } from "vitest";
import { isGestureTo } from "../../../src/app/activity/activity.ts";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { struct, text } from "../../../src/nara/codec/go-types.ts";
import { newSyncEvent, signSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { service } from "../../../src/nara/runtime/service.ts";
import { storedEvent } from "../../../src/nara/runtime/stored-event.ts";
import { historyService } from "../../../src/nara/services/history/history.ts";
import { stashService } from "../../../src/nara/services/stash/stash.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { tables } from "../../../src/server/store/tables.ts";
import { contentOf, type Fault, noFault, outage } from "../../support/faulty-store.ts";
import { seedOf } from "../../support/network.ts";
import { createServer } from "../../support/restartable-server.ts";
import { openSleepyVillage } from "../../support/sleepy-village.ts";

const entry = storedEvent("guestbook:entry", struct({ page: text, message: text }), {
  replaces: ({ page }) => page,
});
const services = [service({ name: "guestbook", events: [entry], setup: () => ({}) })];

async function openGuestbook(names = ["alice", "bob", "carol"]) {
  const server = createServer({ names });
  await server.start({ services });
  const author = server.openPage("ana", services);
  await server.clock.pass({ seconds: 20 });
  const confirmed = new Set<string>();
  return {
    server,
    author,
    confirmed,
    sign(page: string, message: string): void {
      void unwrap(author.runtime.emit(entry, { page, message }))
        .then(({ id }) => author.runtime.apiOf(historyService).deliveryOf(id))
        .then(({ ok }) => ok && confirmed.add(`${page} ${message}`));
    },
    /** Ends the server and the only page, and returns the entries that the residents then have. */
    async crash(): Promise<string[]> {
      await Promise.all([server.crash(), server.crashPage(author)]);
      const [resident] = await server.start({ services });
      const events = resident.runtime.events({ kind: entry });
      return events.map(({ payload }) => `${payload.page} ${payload.message}`);
    },
  };
}

const step = fc.record({
  page: fc.constantFrom("a", "b", "c"),
  waitMs: fc.constantFrom(1, 30, 100, 600),
  writesState: fc.boolean(),
  /** The store fails from this operation on. */
  failsFrom: fc.option(fc.nat(12), { freq: 2 }),
  timing: fc.constantFrom("before" as const, "after" as const),
});

test("whenever the store fails and the server crashes, no entry is older than the confirmed one", () =>
  fc.assert(
    fc.asyncProperty(fc.array(step, { minLength: 3, maxLength: 10 }), async (steps) => {
      const { server, sign, confirmed, crash } = await openGuestbook(["alice", "bob"]);
      sign("a", "0");
      await server.clock.pass({ seconds: 1 });
      for (const [index, { page, waitMs, writesState, failsFrom, timing }] of steps.entries()) {
        let count = 0;
        const fault: Fault = () => (count++ >= (failsFrom ?? Infinity) ? timing : undefined);
        await server.store.during(fault, async () => {
          sign(page, `${index + 1}`);
          await server.clock.pass({ ms: waitMs });
          if (writesState) await server.write();
        });
      }
      const restored = new Map((await crash()).map((text) => [text[0], Number(text.slice(2))]));
      expect(confirmed).toContain("a 0");
      for (const text of confirmed)
        expect(restored.get(text[0])).toBeGreaterThanOrEqual(Number(text.slice(2)));
    }),
    { seed: 1, numRuns: 15 },
  ));

test("an entry is confirmed only when the store works again", async () => {
  const { server, sign, confirmed, crash } = await openGuestbook();
  await server.store.during(outage, async () => {
    sign("a", "Hello");
    await server.clock.pass({ seconds: 20 });
  });
  expect([...confirmed]).toEqual([]);
  await server.clock.pass({ seconds: 5 });
  expect([...confirmed]).toEqual(["a Hello"]);
  expect(await crash()).toEqual(["a Hello"]);
});

test("authors share a write, which is all that a confirmation costs, and the journal is emptied", async () => {
  const { server, sign, confirmed } = await openGuestbook();
  const others = Array.from({ length: 5 }, (_, index) => server.openPage(`p${index}`, services));
  await server.clock.pass({ seconds: 20 });
  const operations: string[] = [];
  await server.store.during(
    ({ method, key }) => void operations.push(`${method} ${key}`),
    async () => {
      sign("a", "Hello");
      for (const { runtime } of others) runtime.emit(entry, { page: "a", message: "Hello" });
      await server.clock.pass({ ms: 200 });
      expect(confirmed.size).toBe(1);
      await server.clock.pass({ seconds: 2 });
    },
  );
  expect(operations.filter((text) => !text.startsWith("create main/journal/"))).toEqual([]);
  expect(operations.length).toBeLessThanOrEqual(2);
  expect(await server.table.list("main/journal/")).not.toEqual([]);
  await server.write();
  expect(await server.table.list("main/journal/")).toEqual([]);
});

test("a withdrawal from a fast clock is in force right after the crash", async () => {
  const { server, author, sign, confirmed, crash } = await openGuestbook();
  sign("a", "Hello");
  await server.clock.pass({ seconds: 1 });
  await server.write();
  const keyPair = server.crypto.keyPair(seedOf("ana of the seed"));
  const [signed] = author.runtime.ledger.ofKind("service");
  const payload = { ...signed!.payload, data: entry.encode({ page: "a", message: "" }) };
  const ahead = newSyncEvent("service", server.clock.nowNs() + 50_000_000_000n, payload);
  const sending = author.runtime.mesh.client.sendEvent(
    "alice",
    signSyncEvent(ahead, "ana", keyPair),
  );
  await server.clock.pass({ seconds: 1 });
  expect([await unwrap(sending), confirmed.size]).toEqual([true, 1]);
  expect(await crash()).toEqual(["a "]);
});

test.for([
  ["works", noFault, 3],
  ["fails", outage, 0],
] as const)(
  "if the store %s, a note has as many confidants as survive a crash",
  async ([, fault, count]) => {
    const { server, author, crash } = await openGuestbook();
    await server.store.during(fault, async () => {
      void author.writeNote("water the fern");
      await server.clock.pass({ seconds: 60 });
    });
    expect(author.view().stash.confidants).toHaveLength(count);
    await server.store.during(fault, () => server.crashPage(author));
    await crash();
    const holders = server
      .residents()
      .filter(({ runtime }) => runtime.apiOf(stashService).hasNoteOf("ana"));
    expect(holders).toHaveLength(count);
    expect(await server.store.table(tables.stashes).list("")).toHaveLength(count);
    expect(JSON.stringify(await contentOf(server.store))).not.toContain("fern");
    const returned = server.openPage("ana", services);
    await server.clock.pass({ seconds: 30 });
    expect(returned.runtime.apiOf(stashService).note()?.text).toBe(
      count ? "water the fern" : undefined,
    );
  },
);

test("a tease and a wave for a sleeper survive a crash, although the state has neither nara", async () => {
  const village = await openSleepyVillage(1);
  const { server, clock, during } = village;
  const [ana, ben] = [village.addPerson("ana"), village.addPerson("ben")];
  ana.start();
  ben.start();
  await clock.pass({ seconds: 12 });
  await village.close(ben);
  const page = ana.instance() as AppNara;
  const sent = await during(Promise.all([page.tease("ben"), page.wave("ben")]), 1);
  expect(sent).toMatchObject(Array(2).fill({ value: { route: "neighbour", isStored: true } }));
  ana.crash();
  server.crash();
  server.start();
  await clock.pass({ seconds: 30 });
  const { activities } = (await village.open(ben)).view();
  const received = activities.filter((it) => isGestureTo(it, "ben") && it.actor === "ana");
  expect(received.map(({ type }) => type).sort()).toEqual(["tease", "wave"]);
});

test.for([
  ["an entry", 0],
  ["a wave", 60],
] as const)(
  "the author of %s is not taken for a Go nara, whom a restart would await",
  async ([what, seconds]) => {
    const { server, author, sign, crash } = await openGuestbook();
    await server.clock.pass({ seconds });
    if (what === "an entry") sign("a", "Hello");
    else void author.wave("alice");
    await server.clock.pass({ seconds: 1 });
    await crash();
    const { lives } = server.residents()[0]!.runtime;
    expect([lives.has("ana"), lives.mayBeGoNara("ana")]).toEqual([true, false]);
  },
);
