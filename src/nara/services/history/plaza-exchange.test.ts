import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../events/sync-event.ts";
import { builtInService } from "../../runtime/service.ts";
import { readLedgerResponse, writeLedgerResponse } from "../../sync/legacy-ledger.ts";
import { addEvent } from "../../testing/add-event.ts";
import { createMockRuntime, type MockPeer } from "../../testing/mock-runtime.ts";
import { createPlazaExchange } from "./plaza-exchange.ts";

const exchangeService = builtInService({ name: "exchange", setup: createPlazaExchange });

async function setUp() {
  const mock = createMockRuntime({ services: [exchangeService], crypto: createNobleCrypto() });
  const exchange = mock.runtime.apiOf(exchangeService);
  const bob = mock.peer("bob");
  const { clock, runtime, plaza } = mock;
  await runtime.start();
  await clock.advance(1);
  const teaseBy = (by: MockPeer, target: string, ageNs = 0n): SyncEvent =>
    signSyncEvent(
      newSyncEvent("social", clock.nowNs() - ageNs, {
        type: "tease",
        actor: by.name,
        target,
        reason: "comeback",
      }),
      by.name,
      by.keyPair,
    );
  const inject = async (topic: string, text: string): Promise<void> => {
    plaza.inject(topic, utf8(text));
    await clock.advance(5);
    await runtime.settled();
    await clock.advance(5);
  };
  const published = (topic: string): readonly string[] =>
    plaza.traffic
      .filter((message) => message.topic === topic)
      .map(({ payload }) => fromUtf8(payload));
  const respond = (from: string, events: readonly SyncEvent[]): Promise<void> =>
    inject(
      "nara/ledger/alice/response",
      writeLedgerResponse({ from: "alice", subjects: ["carol", "bob"] }, events, from),
    );
  return { exchange, mock, runtime, bob, clock, teaseBy, inject, published, respond };
}

test("the response to a request contains the signed social events about the named naras", async () => {
  const { runtime, bob, teaseBy, inject, published } = await setUp();
  const about = teaseBy(bob, "carol");
  addEvent(runtime.ledger, about);
  addEvent(runtime.ledger, teaseBy(bob, "dave"));
  await inject("nara/ledger/alice/request", '{"From":"zoe","Subjects":["carol"]}');
  const [text = ""] = published("nara/ledger/zoe/response");
  const read = readLedgerResponse(text);
  expect(read.ok && read.value.events).toEqual([about]);
});

test("requests are rate-limited per sender, and across all senders", async () => {
  const { runtime, inject, published } = await setUp();
  for (let index = 0; index < 6; index++) {
    await inject("nara/ledger/alice/request", '{"From":"zoe","Subjects":[]}');
  }
  expect(published("nara/ledger/zoe/response")).toHaveLength(2);
  for (let index = 0; index < 20; index++) {
    await inject("nara/ledger/alice/request", `{"From":"ghost-${index}","Subjects":[]}`);
  }
  expect(published("nara/ledger/ghost-0/response")).toHaveLength(1);
  expect(published("nara/ledger/ghost-19/response")).toHaveLength(0);
  expect(runtime.drops.of("rate_limited")).toBe(4 + 18);
  await inject("nara/ledger/alice/request", '{"From":"a/b","Subjects":[]}');
  expect(runtime.drops.of("bad_name")).toBe(1);
});

test("the subjects are partitioned among the neighbours, and valid events are stored", async () => {
  const { exchange, runtime, bob, teaseBy, published, respond } = await setUp();
  const subjects = ["carol", "dave", "erin", "frank"];
  expect(exchange.requestEvents(["bob", "alice", "a/b", "luz"], subjects)).toBe(2);
  const requests = ["bob", "luz"].flatMap((name) => published(`nara/ledger/${name}/request`));
  const shared = requests.flatMap((text) => JSON.parse(text).Subjects as string[]);
  expect(shared.toSorted()).toEqual(subjects);
  await respond("bob", [teaseBy(bob, "carol")]);
  expect(runtime.ledger.count()).toBe(1);
});

test("an unsigned copy is dropped without suspicion, and the signed original is still accepted", async () => {
  const { exchange, runtime, bob, teaseBy, respond } = await setUp();
  const original = teaseBy(bob, "carol");
  exchange.requestEvents(["bob"], ["carol"]);
  await respond("bob", [{ ...original, emitter: "", sig: "" }]);
  expect(runtime.ledger.count()).toBe(0);
  expect(runtime.drops.all()).toEqual([{ reason: "unsigned_history", count: 1 }]);
  exchange.requestEvents(["bob"], ["carol"]);
  await respond("bob", [original]);
  expect(runtime.ledger.get(original.id)).toEqual(original);
});

test("unsolicited, repeated and late responses are dropped", async () => {
  const { exchange, runtime, bob, teaseBy, respond, clock } = await setUp();
  await respond("bob", [teaseBy(bob, "carol")]);
  expect(runtime.drops.of("redundant")).toBe(1);
  exchange.requestEvents(["bob", "dave"], ["carol", "erin", "frank", "grace"]);
  await respond("bob", []);
  await respond("bob", [teaseBy(bob, "carol")]);
  expect(runtime.drops.of("stale")).toBe(1);
  exchange.requestEvents(["bob"], ["carol"]);
  await clock.pass({ seconds: 61 });
  await respond("bob", [teaseBy(bob, "carol")]);
  expect(runtime.drops.of("redundant")).toBe(2);
  expect(runtime.ledger.count()).toBe(0);
});

test("no request is sent while the plaza is closed", () => {
  const { runtime } = createMockRuntime({
    services: [exchangeService],
    crypto: createNobleCrypto(),
  });
  expect(runtime.apiOf(exchangeService).requestEvents(["bob"], ["carol"])).toBe(0);
});
