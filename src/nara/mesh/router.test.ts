import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { createVirtualClock, type VirtualClock } from "../../simulation/virtual-clock.ts";
import { maxBatchBytes, maxFrameBytes, maxPostcardHops } from "../base/limits.ts";
import type { MeshResponse } from "../base/ports.ts";
import { err } from "../base/result.ts";
import { utf8 } from "../codec/utf8.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../events/sync-event.ts";
import { writeImportRequest, zineText } from "../testing/event-lists.ts";
import {
  createMeshNara,
  type MeshNara,
  type MeshNaraSettings,
  testIdentityNamed,
  textOf,
} from "../testing/mesh-nara.ts";
import {
  costOfAdding,
  costOfEvents,
  costOfReading,
  costOfReadingAndSending,
  type WorkBudget,
} from "./endpoints/work-budget.ts";
import { signRequest, verifyResponse } from "./wire/auth.ts";

const alice = testIdentityNamed("alice");
const bob = testIdentityNamed("bob");
const carol = testIdentityNamed("carol");
const noble = createNobleCrypto();

let clock: VirtualClock;
let nara: MeshNara;

const naraBob = (more: Partial<MeshNaraSettings> = {}): MeshNara =>
  createMeshNara({ me: bob, keyPair: bob.keyPair, clock, known: [alice, carol], ...more });

beforeEach(() => {
  clock = createVirtualClock();
  nara = naraBob();
});

type Peer = ReturnType<typeof testIdentityNamed>;

/** Returns a request that `sender` has signed at the current time. */
const signed = (sender: Peer, path: string, body: string | Uint8Array, method = "POST") => ({
  method,
  target: path,
  headers: new Map(signRequest(sender, clock.nowNs(), { method, path })),
  body: typeof body === "string" ? utf8(body) : body,
});

const unsigned = (target: string, method = "GET", body = "") => ({
  method,
  target,
  headers: new Map<string, string>(),
  body: utf8(body),
});

const isSignedByBob = async (response: MeshResponse): Promise<boolean> =>
  (await verifyResponse(response, { keyOf: () => bob.publicKey, crypto: noble })).ok;

const teaseBy = (author: Peer, tsNs = clock.nowNs()): SyncEvent =>
  signSyncEvent(
    newSyncEvent("social", tsNs, {
      type: "tease",
      actor: author.name,
      target: "carol",
      reason: "high-restarts",
    }),
    author.name,
    author.keyPair,
  );

const zineOf = (author: Peer, events: readonly SyncEvent[], nowNs = clock.nowNs()): string =>
  zineText(events, author, nowNs);

test("a request with side effects is accepted once, and again only with another body", async () => {
  const first = signed(alice, "/dm", encodeSyncEvent(teaseBy(alice)));
  expect((await nara.handle(first)).status).toBe(200);
  const again = await nara.handle(first);
  expect([again.status, textOf(again)]).toEqual([
    401,
    "Authentication failed: request was used before\n",
  ]);
  expect(nara.drops).toEqual(["duplicate"]);

  const other = { ...first, body: utf8(encodeSyncEvent(teaseBy(alice, clock.nowNs() - 1n))) };
  expect((await nara.handle(other)).status).toBe(200);
  expect(nara.ledger.count()).toBe(2);
});

test("a replay is detected even if its timestamp is formatted differently", async () => {
  const first = signed(alice, "/dm", encodeSyncEvent(teaseBy(alice)));
  await nara.handle(first);
  const time = first.headers.get("x-nara-timestamp");
  const reformatted = new Map([...first.headers, ["x-nara-timestamp", `+00${time}`]]);
  expect((await nara.handle({ ...first, headers: reformatted })).status).toBe(401);
});

test("two requests for events within one millisecond are both served", async () => {
  const request = signed(alice, "/events/sync", '{"from":"alice","mode":"sample"}');
  expect((await nara.handle(request)).status).toBe(200);
  expect((await nara.handle(request)).status).toBe(200);
});

test("the name in a body must be the verified sender", async () => {
  const responses = [
    await nara.handle(signed(alice, "/events/sync", '{"from":"carol"}')),
    await nara.handle(signed(alice, "/gossip/zine", zineOf(carol, [teaseBy(carol)]))),
    await nara.handle(signed(alice, "/dm", encodeSyncEvent(teaseBy(carol)))),
  ];
  for (const response of responses) {
    expect([response.status, textOf(response)]).toEqual([403, "from is not the sender\n"]);
    expect(await isSignedByBob(response)).toBe(true);
  }
  expect(nara.drops).toEqual(["not_its_author", "not_its_author", "not_its_author"]);
  expect(nara.ledger.count()).toBe(0);
  expect(nara.heardFrom).toEqual([]);
});

test("a zine that is six minutes old is rejected", async () => {
  const old = zineOf(alice, [teaseBy(alice)], clock.nowNs() - 360_000_000_000n);
  const response = await nara.handle(signed(alice, "/gossip/zine", old));
  expect([response.status, textOf(response)]).toEqual([403, "Zine is not of now\n"]);
  expect(nara.ledger.count()).toBe(0);
});

test("unsigned observations in a zine count as hearsay of its sender, and are not passed on", async () => {
  const rumour = newSyncEvent("observation", clock.nowNs(), {
    observer: "alice",
    subject: "carol",
    type: "status-change",
    importance: 2n,
    online_state: "MISSING",
  });
  const tease = teaseBy(alice);
  const response = await nara.handle(signed(alice, "/gossip/zine", zineOf(alice, [rumour, tease])));
  expect(nara.ledger.trustOf(rumour.id)).toEqual({ proof: "vouched", vouchers: ["alice"] });
  expect(nara.ledger.trustOf(tease.id)?.proof).toBe("proven");
  expect(textOf(response)).toContain(tease.id);
  expect(textOf(response)).not.toContain(rumour.id);
  const synced = await nara.handle(
    signed(carol, "/events/sync", '{"from":"carol","mode":"sample"}'),
  );
  expect(textOf(synced)).toContain(tease.id);
  expect(textOf(synced)).not.toContain(rumour.id);
  expect(nara.heardFrom).toEqual([`alice ${clock.nowNs() / 1_000_000_000n}`]);
});

test("a zine that contains the chau of its author is not liveness evidence", async () => {
  const chau = signSyncEvent(
    newSyncEvent("chau", clock.nowNs(), {
      From: "alice",
      PublicKey: alice.publicKey,
      ID: alice.id,
      Signature: "",
    }),
    "alice",
    alice.keyPair,
  );
  const response = await nara.handle(signed(alice, "/gossip/zine", zineOf(alice, [chau])));
  expect(response.status).toBe(200);
  expect(nara.ledger.has(chau.id)).toBe(true);
  expect(nara.heardFrom).toEqual([]);
});

test("a runtime message is accepted only from its author, and the response is always the same", async () => {
  const received: string[] = [];
  nara = naraBob({
    more: {
      receiveMessage: async (text) => {
        received.push(text);
      },
    },
  });
  const mine = `{"id":"x","kind":"stash:request","version":1,"from":"${alice.name}"}`;
  const hers = mine.replace(alice.name, carol.name);
  for (const body of [mine, hers]) {
    const response = await nara.handle(signed(alice, "/mesh/message", body));
    expect([response.status, textOf(response)]).toEqual([200, ""]);
  }
  expect(received).toEqual([mine]);
  expect(nara.drops).toEqual(["not_its_author"]);
});

test("an oversized body is rejected with a signed response, and is not parsed", async () => {
  for (const [path, bound] of [
    ["/dm", maxFrameBytes],
    ["/events/sync", maxFrameBytes],
    ["/mesh/message", maxFrameBytes],
    ["/gossip/zine", maxBatchBytes],
  ] as const) {
    const response = await nara.handle(signed(alice, path, new Uint8Array(bound + 1)));
    expect([path, response.status, textOf(response)]).toEqual([
      path,
      413,
      "Request body too large\n",
    ]);
    expect(await isSignedByBob(response)).toBe(true);
  }
  const restored = {
    ...unsigned("/api/events/import", "POST"),
    body: new Uint8Array(maxBatchBytes + 1),
  };
  expect((await nara.handle(restored)).status).toBe(413);
});

test("an import only warns about events that are not proven, not about ignored ones", async () => {
  nara = naraBob({ personality: { chill: 99, sociability: 50, agreeableness: 50 } });
  const ignored = newSyncEvent("social", clock.nowNs(), {
    type: "tease",
    actor: "alice",
    target: "carol",
    reason: "random",
  });
  const forged = { ...teaseBy(alice), sig: teaseBy(carol).sig };
  const events = [
    signSyncEvent(ignored, "alice", alice.keyPair),
    forged,
    teaseBy(alice, clock.nowNs() - 1n),
  ];
  const body = writeImportRequest(events, bob.keyPair, clock.nowNs());
  const response = await nara.handle(unsigned("/api/events/import", "POST", body));
  expect(JSON.parse(textOf(response))).toEqual({
    success: true,
    imported: 1,
    duplicates: 0,
    warnings: 1,
  });
});

test("the response to an import says how many checkpoints could not be proved", async () => {
  const checkpoint = newSyncEvent("checkpoint", clock.nowNs(), {
    version: 2n,
    subject: "dave",
    subject_id: "id-of-dave",
    voter_ids: ["one", "two"],
    signatures: ["", ""],
    as_of_time: clock.nowNs() / 1_000_000_000n,
  });
  const body = writeImportRequest([checkpoint], bob.keyPair, clock.nowNs());
  const response = await nara.handle(unsigned("/api/events/import", "POST", body));
  expect(JSON.parse(textOf(response))).toEqual({
    success: true,
    imported: 0,
    duplicates: 0,
    error: "checkpoints whose subjects or voters are not known well enough: 1",
  });
});

test("the key of an unknown caller is looked up before the request is handled", async () => {
  const resolveKey = async (name: string): Promise<void> =>
    void nara.keyring.pin(name, alice.id, alice.publicKey);
  nara = naraBob({ known: [], more: { resolveKey } });
  const response = await nara.handle(signed(alice, "/events/sync", '{"from":"alice"}'));
  expect(response.status).toBe(200);
  expect(nara.drops).toEqual([]);
});

test("a postcard with thousands of hops causes only a few key lookups", async () => {
  let lookups = 0;
  const resolveKey = async (): Promise<void> => void lookups++;
  nara = naraBob({ more: { resolveKey, carryPostcard: async () => err("too many hops") } });
  await nara.handle(signed(alice, "/world/relay", JSON.stringify({ hops: Array(5000).fill({}) })));
  expect(lookups).toBe(maxPostcardHops + 2);
});

test("a caller whose key is not found within 3 s is rejected", async () => {
  nara = naraBob({ known: [], more: { resolveKey: () => new Promise(() => {}) } });
  const response = nara.handle(signed(alice, "/dm", "{}"));
  await clock.pass({ seconds: 3 });
  expect(textOf(await response)).toBe("Authentication failed: unknown sender: alice\n");
  expect(nara.drops).toEqual(["unknown_sender"]);
});

test("paths are compared decoded, and unclean ones are redirected with their query", async () => {
  const statusAndLocation = async (target: string, method = "POST") => {
    const { status, headers } = await nara.handle(unsigned(target, method));
    return [status, headers.get("location") ?? ""];
  };
  expect(await statusAndLocation("/%70ing")).toEqual([200, ""]);
  expect(await statusAndLocation("/ping?x=1")).toEqual([200, ""]);
  expect(await statusAndLocation("/ping/")).toEqual([404, ""]);
  expect(await statusAndLocation("/events%2Fsync")).toEqual([404, ""]);
  expect(await statusAndLocation("/dm/../ping?x=1")).toEqual([307, "/ping?x=1"]);
  expect(await statusAndLocation("/./ping")).toEqual([307, "/ping"]);
  expect(await statusAndLocation("//")).toEqual([307, "/"]);
  expect(await statusAndLocation("/%zz")).toEqual([400, ""]);
  expect(await statusAndLocation("ping")).toEqual([400, ""]);
});

test("a redirect has an empty body", async () => {
  const response = await nara.handle(unsigned('//ping?"><script>alert(1)</script>'));
  expect(response.status).toBe(307);
  expect(response.headers.get("content-type")).toBeUndefined();
  expect(response.body).toHaveLength(0);
});

test("an unproven key is not disclosed, and no redirect leads to this nara", async () => {
  const neighbours = [
    { name: "rumoured", meshIp: "100.64.0.9", isOnline: false },
    { name: "bob", meshIp: "100.64.0.2", isOnline: true },
    { name: "carol", meshIp: "100.64.0.3", isOnline: true },
  ];
  nara = naraBob({ neighbours });
  const response = await nara.handle(unsigned("/peer/query?target=rumoured&asked=alice"));
  expect(response.status).toBe(307);
  expect(response.headers.get("x-nara-redirect-to")).toBe("carol");
  expect((await nara.handle(unsigned("/peer/query?target=rumoured&asked=carol"))).status).toBe(404);
});

test("an exception in an endpoint is reported, and becomes a response with status 500", async () => {
  const errors: unknown[] = [];
  nara = naraBob({
    more: {
      onRequestError: (error) => errors.push(error),
      meshIp: () => {
        throw new Error("lost");
      },
    },
  });
  expect((await nara.handle(unsigned("/ping"))).status).toBe(500);
  expect(errors).toEqual([new Error("lost")]);
  expect((await nara.handle(unsigned("/coordinates"))).status).toBe(200);
});

test("a directly sent event is stored if it is signed, valid and new", async () => {
  const tease = teaseBy(alice);
  const success = async () =>
    textOf(await nara.handle(signed(alice, "/dm", encodeSyncEvent(tease))));
  expect(await success()).toBe('{"from":"bob","success":true}\n');
  await clock.advance(1);
  expect(await success()).toBe('{"from":"bob","success":false}\n');
  const ahead = encodeSyncEvent(teaseBy(alice, clock.nowNs() + 61_000_000_000n));
  expect(textOf(await nara.handle(signed(alice, "/dm", ahead)))).toContain('"success":false');
  expect(nara.ledger.count()).toBe(1);
  expect(nara.drops).toEqual(["duplicate", "future"]);
});

/**
 * Returns what bob charges for a request: the sum of his estimates, and the prepaid credit of each
 * measured step.
 */
async function chargeFor(path: string, body: string) {
  const charge = { estimateMs: 0, creditsMs: [] as number[] };
  const workBudget: WorkBudget = {
    retryAfterS: () => undefined,
    spend: (_, workMs) => {
      charge.estimateMs += workMs;
    },
    measure: (_, work, credit) => {
      charge.creditsMs.push(credit?.workMs ?? 0);
      return work();
    },
  };
  const carryPostcard = async () => err("not valid");
  await naraBob({ more: { workBudget, carryPostcard } }).handle(signed(alice, path, body));
  return charge;
}

test("the work for a request is charged once, by estimate or by measured time", async () => {
  const zine = zineOf(alice, [teaseBy(alice)]);
  const readingMs = costOfReading(zine.length);
  // The last measured steps are: storing the event, recording the liveness evidence, building the
  // response, and signing it.
  expect(await chargeFor("/gossip/zine", zine)).toEqual({
    estimateMs: readingMs + costOfAdding(1, 0),
    creditsMs: [readingMs, readingMs, costOfAdding(1, 0), readingMs, readingMs, 0],
  });
  expect(await chargeFor("/events/sync", '{"from":"alice","mode":"sample"}')).toEqual({
    estimateMs: 0,
    creditsMs: [0, 0],
  });
});

test("a sender is charged the measured time if parsing takes longer than estimated", async () => {
  expect((await chargeFor("/dm", "{}")).creditsMs).toEqual([costOfEvents(2), 0]);
  for (const path of ["/world/relay", "/mesh/message"]) {
    expect((await chargeFor(path, "{}")).creditsMs).toEqual([costOfReadingAndSending(2), 0]);
  }
  // The measured steps are: the start of the handler, four parsing steps, and signing the response.
  const zine = `{"events":[${Array(1000).fill("{}")}]}`;
  expect((await chargeFor("/gossip/zine", zine)).creditsMs).toHaveLength(6);
});

test("a sender is charged for each hop of a postcard and each vote of a checkpoint", async () => {
  const card = `{"hops":[${Array(200).fill("{}")}]}`;
  expect((await chargeFor("/world/relay", card)).estimateMs).toBeGreaterThan(costOfAdding(200, 0));
  const checkpoint = newSyncEvent("checkpoint", clock.nowNs(), { signatures: Array(20).fill("") });
  const zine = zineOf(alice, Array(10).fill(checkpoint));
  expect((await chargeFor("/gossip/zine", zine)).estimateMs).toBeGreaterThan(costOfAdding(200, 0));
});

test("a body that the endpoint does not use is not decoded, because anybody may send megabytes", async () => {
  const decode = vi.spyOn(TextDecoder.prototype, "decode");
  onTestFinished(() => decode.mockRestore());
  const body = new Uint8Array(1000).fill(0xff);
  expect((await nara.handle({ ...unsigned("/ping"), body })).status).toBe(200);
  expect(decode).not.toHaveBeenCalledWith(body);
});
