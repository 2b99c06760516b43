/** Tests what the trace reports, and what it must neither reveal nor change. */
import { expect, test } from "vitest";
import { createTestNetwork } from "../../../src/library/testing.ts";
import { fromUtf8 } from "../../../src/nara/codec/utf8.ts";
import { social } from "../../../src/nara/events/social.ts";
import { newSyncEvent, signSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../../src/nara/identity/host.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { builtInService } from "../../../src/nara/runtime/service.ts";
import type { TraceEntry } from "../../../src/nara/runtime/trace.ts";
import { responseOf } from "../../../src/nara/services/stash/confidant.ts";
import { stashResponse } from "../../../src/nara/services/stash/messages.ts";
import { browserHost as host } from "../../support/lively-village.ts";
import { createNetwork, realCrypto, seedOf } from "../../support/network.ts";
import { startPostNetwork } from "../../support/post-network.ts";

function traceOf(nara: Pick<Nara, "trace">): TraceEntry[] {
  const entries: TraceEntry[] = [];
  nara.trace((entry) => entries.push(entry));
  return entries;
}

const messagesIn = (trace: readonly TraceEntry[], type: TraceEntry["type"]) =>
  trace.flatMap((entry) => (entry.type === type && "message" in entry ? entry.message : []));

const eventIdsIn = (trace: readonly TraceEntry[], type: TraceEntry["type"]) =>
  trace.flatMap((entry) => (entry.type === type && "event" in entry ? entry.event.id : []));

const probe = builtInService({ name: "probe", setup: (nara) => ({ nara }) });

function createPair() {
  const network = createNetwork({ meshLatencyMs: 20 });
  const ana = network.join("ana", { meshIp: "100.64.0.1" });
  const ben = network.join("ben", { meshIp: "100.64.0.2", services: [probe] });
  return { ...network, ana, ben, asBen: ben.runtime.apiOf(probe).nara };
}

test("a traced network does exactly what an untraced one does", async () => {
  const run = async (prepare: (nara: Nara) => unknown) => {
    const { ana, ben, clock, broker } = createPair();
    for (const nara of [ana, ben]) prepare(nara);
    await clock.pass({ minutes: 10 });
    const published = broker.traffic.map(({ payload }) => fromUtf8(payload));
    return [
      published,
      [ana, ben].map((nara) => [nara.dumpEvents(), nara.view(), nara.runtime.drops.all()]),
    ];
  };
  expect(await run(traceOf)).toEqual(await run(() => {}));
});

test("the trace agrees with the peer's trace, the drop counters and the ledger", async () => {
  const { ana, ben, clock } = createPair();
  const [ofAna, ofBen] = [traceOf(ana), traceOf(ben)];
  await clock.pass({ minutes: 10 });

  const lists = (trace: TraceEntry[], type: "sent" | "received", peer: string) =>
    messagesIn(trace, type)
      .filter((message) => message.peer === peer && message.eventCount !== undefined)
      .map(
        ({ kind, isResponse, eventCount }) =>
          `${kind} ${isResponse ? "response" : "request"} ${eventCount}`,
      )
      .sort();
  expect(lists(ofAna, "sent", "ben")).toEqual(lists(ofBen, "received", "ana"));
  expect(lists(ofAna, "sent", "ben").join()).toMatch(
    /sync response [1-9].*zine request.*zine response/,
  );
  expect(messagesIn(ofAna, "received")).toContainEqual({
    kind: "howdy",
    transport: "plaza",
    peer: "ben",
  });
  // Anybody can claim a name in a ping.
  expect(messagesIn(ofAna, "received")).toContainEqual({ kind: "ping", transport: "mesh" });
  expect(ofAna.filter(({ type }) => type === "dropped")).toHaveLength(ana.runtime.drops.total);

  ana.setMemory({ ...memoryProfile("short"), maxEvents: 3 });
  expect(ofAna.at(-1)).toMatchObject({ type: "forgotten", reason: "capacity", isProven: true });
  const remaining = ana.runtime.ledger.events().map(({ id }) => id);
  expect([...remaining, ...eventIdsIn(ofAna, "forgotten")].sort()).toEqual(
    eventIdsIn(ofAna, "stored").sort(),
  );
});

test("a forged event is dropped on every path, and its alleged author is never the sender", async () => {
  const { ana, asBen, clock, join } = createPair();
  join("cleo");
  await clock.pass({ seconds: 20 });
  const payload = { type: "tease", actor: "cleo", target: "ana", reason: "comeback" };
  const draft = newSyncEvent("social", clock.nowNs(), payload);
  const event = signSyncEvent(draft, "cleo", realCrypto.keyPair(seedOf("forger")));
  const trace = traceOf(ana);
  for (const send of [
    () => asBen.publish(social, event as typeof draft),
    () => asBen.mesh.client.sendEvent("ana", event),
    () => ana.restoreEvents([event]),
  ])
    await Promise.all([send(), clock.pass({ ms: 100 })]);

  expect(trace.filter((entry) => "event" in entry && entry.event.id === event.id)).toMatchObject(
    ["plaza", "direct", "import"].map((path) => ({
      type: "dropped",
      reason: "invalid_signature",
      isProven: false,
      origin: { path },
    })),
  );
  expect(messagesIn(trace, "received").filter(({ eventId }) => eventId === event.id)).toMatchObject(
    [{ peer: "ben" }],
  );
});

test("a message that a service rejects is dropped with its sender", async () => {
  const { ana, asBen, clock } = createPair();
  await clock.pass({ seconds: 20 });
  const trace = traceOf(ana);
  asBen.emit(stashResponse, responseOf("somebody else", "1", undefined), {
    to: asBen.contact("ana")!,
  });
  await clock.pass({ ms: 100 });
  expect(messagesIn(trace, "dropped")).toContainEqual({
    kind: "stash:response",
    transport: "mesh",
    peer: "ben",
  });
});

test("a message that cannot go out is not reported as sent", async () => {
  const { ana, ben, clock } = createPair();
  await clock.pass({ seconds: 20 });
  ana.setTransport("gossip");
  await Promise.all([ben.stopWithoutChau(), clock.pass({ seconds: 1 })]);
  const trace = traceOf(ana);
  await Promise.all([
    ana.tease("ben"),
    ana.runtime.mesh.client.ping("ben"),
    clock.pass({ minutes: 5 }),
  ]);
  expect(eventIdsIn(trace, "stored")).not.toEqual([]);
  expect(messagesIn(trace, "sent")).toEqual([]);
});

test("the trace reveals no letter, note or secret, not even in encrypted form", async () => {
  const { open, done, residents } = await startPostNetwork();
  const [ana, ben] = [await open("ana", { host }), await open("ben", { host })];
  const traces = [ana, ben, ...residents].map(traceOf);
  const { code } = await done(ana.invite());
  await done(ben.acceptInvitation(code));
  await done(ben.writeLetter(ana.runtime.me.publicKey, "a private letter"));
  await done(ana.writeNote("a private note"), 60);

  const messages = traces.flat().flatMap((entry) => ("message" in entry ? entry.message : []));
  expect(messages.map(({ kind }) => kind)).toContain("stash:store");
  const allowed = ["kind", "transport", "peer", "isResponse", "eventCount", "eventId"];
  expect(messages.flatMap(Object.keys).filter((key) => !allowed.includes(key))).toEqual([]);
  const text = JSON.stringify(traces, (_, value) => (typeof value === "bigint" ? 0 : value));
  for (const secret of ["private", code]) expect(text).not.toContain(secret);
});

test("a program traces its nara, until it cancels", async () => {
  const network = createTestNetwork();
  const nara = network.create();
  const batches: unknown[] = [];
  const cancel = nara.trace((batch) => batches.push(batch));
  await network.run(nara.start());
  await network.clock.advance(10_000);
  cancel();
  const text = JSON.stringify(batches.splice(0));
  expect(text).toContain('"type":"arrival"');
  expect(text).not.toContain(nara.soul);
  await network.clock.advance(60_000);
  expect(batches).toEqual([]);
});
