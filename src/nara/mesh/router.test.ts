import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { maxBatchBytes, maxFrameBytes, maxPostcardHops } from "../base/limits.ts";
import { refuse } from "../base/outcome.ts";
import type { MeshResponse } from "../base/ports.ts";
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
  personNamed,
  textOf,
} from "../testing/mesh-nara.ts";
import { createVirtualClock, type VirtualClock } from "../testing/virtual-clock.ts";
import {
  costOfAdding,
  costOfEvents,
  costOfReading,
  costOfReadingAndSending,
  type WorkBudget,
} from "./endpoints/work-budget.ts";
import { signRequest, verifyResponse } from "./wire/auth.ts";

const alice = personNamed("alice");
const bob = personNamed("bob");
const carol = personNamed("carol");
const noble = createNobleCrypto();

let clock: VirtualClock;
let nara: MeshNara;

const naraBob = (more: Partial<MeshNaraSettings> = {}): MeshNara =>
  createMeshNara({ me: bob, keyPair: bob.keyPair, clock, known: [alice, carol], ...more });

beforeEach(() => {
  clock = createVirtualClock();
  nara = naraBob();
});

type Person = ReturnType<typeof personNamed>;

/** One request by `person`, signed now. */
const signed = (person: Person, path: string, body: string | Uint8Array, method = "POST") => ({
  method,
  target: path,
  headers: new Map(signRequest(person, clock.nowNs(), { method, path })),
  body: typeof body === "string" ? utf8(body) : body,
});

const unsigned = (target: string, method = "GET", body = "") => ({
  method,
  target,
  headers: new Map<string, string>(),
  body: utf8(body),
});

const isSignedByBob = async (answer: MeshResponse): Promise<boolean> =>
  (await verifyResponse(answer, { keyOf: () => bob.publicKey, crypto: noble })).ok;

const teaseBy = (person: Person, tsNs = clock.nowNs()): SyncEvent =>
  signSyncEvent(
    newSyncEvent("social", tsNs, {
      type: "tease",
      actor: person.name,
      target: "carol",
      reason: "high-restarts",
    }),
    person.name,
    person.keyPair,
  );

const zineOf = (person: Person, events: readonly SyncEvent[], nowNs = clock.nowNs()): string =>
  zineText(events, person, nowNs);

test("a request that changes something is accepted once, but again with another body", async () => {
  const first = signed(alice, "/dm", encodeSyncEvent(teaseBy(alice)));
  expect((await nara.ask(first)).status).toBe(200);
  const again = await nara.ask(first);
  expect([again.status, textOf(again)]).toEqual([
    401,
    "Authentication failed: request was used before\n",
  ]);
  expect(nara.drops).toEqual(["duplicate"]);

  const other = { ...first, body: utf8(encodeSyncEvent(teaseBy(alice, clock.nowNs() - 1n))) };
  expect((await nara.ask(other)).status).toBe(200);
  expect(nara.ledger.count()).toBe(2);
});

test("a repeated request is detected with other spellings of signature and time", async () => {
  const first = signed(alice, "/dm", encodeSyncEvent(teaseBy(alice)));
  await nara.ask(first);
  const time = first.headers.get("x-nara-timestamp");
  const spelt = new Map([...first.headers, ["x-nara-timestamp", `+00${time}`]]);
  expect((await nara.ask({ ...first, headers: spelt })).status).toBe(401);
});

test("two requests for events within one millisecond both get an answer", async () => {
  const request = signed(alice, "/events/sync", '{"from":"alice","mode":"sample"}');
  expect((await nara.ask(request)).status).toBe(200);
  expect((await nara.ask(request)).status).toBe(200);
});

test("the name in a body must be the verified sender", async () => {
  const answers = [
    await nara.ask(signed(alice, "/events/sync", '{"from":"carol"}')),
    await nara.ask(signed(alice, "/gossip/zine", zineOf(carol, [teaseBy(carol)]))),
    await nara.ask(signed(alice, "/dm", encodeSyncEvent(teaseBy(carol)))),
  ];
  for (const answer of answers) {
    expect([answer.status, textOf(answer)]).toEqual([403, "from is not the sender\n"]);
    expect(await isSignedByBob(answer)).toBe(true);
  }
  expect(nara.drops).toEqual(["not_its_author", "not_its_author", "not_its_author"]);
  expect(nara.ledger.count()).toBe(0);
  expect(nara.heardFrom).toEqual([]);
});

test("a zine that is six minutes old is refused", async () => {
  const old = zineOf(alice, [teaseBy(alice)], clock.nowNs() - 360_000_000_000n);
  const answer = await nara.ask(signed(alice, "/gossip/zine", old));
  expect([answer.status, textOf(answer)]).toEqual([403, "Zine is not of now\n"]);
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
  const answer = await nara.ask(signed(alice, "/gossip/zine", zineOf(alice, [rumour, tease])));
  expect(nara.ledger.trustOf(rumour.id)).toEqual({ proof: "vouched", vouchers: ["alice"] });
  expect(nara.ledger.trustOf(tease.id)?.proof).toBe("proven");
  expect(textOf(answer)).toContain(tease.id);
  expect(textOf(answer)).not.toContain(rumour.id);
  const told = await nara.ask(signed(carol, "/events/sync", '{"from":"carol","mode":"sample"}'));
  expect(textOf(told)).toContain(tease.id);
  expect(textOf(told)).not.toContain(rumour.id);
  expect(nara.heardFrom).toEqual([`alice ${clock.nowNs() / 1_000_000_000n}`]);
});

test("a zine that contains the chau of its author is no sign of life", async () => {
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
  const answer = await nara.ask(signed(alice, "/gossip/zine", zineOf(alice, [chau])));
  expect(answer.status).toBe(200);
  expect(nara.ledger.has(chau.id)).toBe(true);
  expect(nara.heardFrom).toEqual([]);
});

test("a runtime message is only accepted from its author, and the answer is always the same", async () => {
  const heard: string[] = [];
  nara = naraBob({
    more: {
      receiveMessage: async (text) => {
        heard.push(text);
      },
    },
  });
  const mine = `{"id":"x","kind":"stash:request","version":1,"from":"${alice.name}"}`;
  const hers = mine.replace(alice.name, carol.name);
  for (const body of [mine, hers]) {
    const answer = await nara.ask(signed(alice, "/mesh/message", body));
    expect([answer.status, textOf(answer)]).toEqual([200, ""]);
  }
  expect(heard).toEqual([mine]);
  expect(nara.drops).toEqual(["not_its_author"]);
});

test("a body that is too large is refused with a signed answer, and not read", async () => {
  for (const [path, bound] of [
    ["/dm", maxFrameBytes],
    ["/events/sync", maxFrameBytes],
    ["/mesh/message", maxFrameBytes],
    ["/gossip/zine", maxBatchBytes],
  ] as const) {
    const answer = await nara.ask(signed(alice, path, new Uint8Array(bound + 1)));
    expect([path, answer.status, textOf(answer)]).toEqual([path, 413, "Request body too large\n"]);
    expect(await isSignedByBob(answer)).toBe(true);
  }
  const restored = {
    ...unsigned("/api/events/import", "POST"),
    body: new Uint8Array(maxBatchBytes + 1),
  };
  expect((await nara.ask(restored)).status).toBe(413);
});

test("an import only warns about events that are not proven, not about ignored ones", async () => {
  nara = naraBob({ personality: { chill: 99, sociability: 50, agreeableness: 50 } });
  const ignored = newSyncEvent("social", clock.nowNs(), {
    ...{ type: "tease", actor: "alice", target: "carol", reason: "random" },
  });
  const forged = { ...teaseBy(alice), sig: teaseBy(carol).sig };
  const events = [
    signSyncEvent(ignored, "alice", alice.keyPair),
    forged,
    teaseBy(alice, clock.nowNs() - 1n),
  ];
  const body = writeImportRequest(events, bob.keyPair, clock.nowNs());
  const answer = await nara.ask(unsigned("/api/events/import", "POST", body));
  expect(JSON.parse(textOf(answer))).toEqual({
    ...{ success: true, imported: 1, duplicates: 0, warnings: 1 },
  });
});

test("the answer to an import says how many checkpoints could not be proved", async () => {
  const checkpoint = newSyncEvent("checkpoint", clock.nowNs(), {
    ...{ version: 2n, subject: "dave", subject_id: "id-of-dave" },
    ...{ voter_ids: ["one", "two"], signatures: ["", ""] },
    as_of_time: clock.nowNs() / 1_000_000_000n,
  });
  const body = writeImportRequest([checkpoint], bob.keyPair, clock.nowNs());
  const answer = await nara.ask(unsigned("/api/events/import", "POST", body));
  expect(JSON.parse(textOf(answer))).toEqual({
    ...{ success: true, imported: 0, duplicates: 0 },
    error: "checkpoints whose subjects or voters are not known well enough: 1",
  });
});

test("the key of an unknown caller is looked up before it gets an answer", async () => {
  const resolveKey = async (name: string): Promise<void> =>
    void nara.keyring.pin(name, alice.id, alice.publicKey);
  nara = naraBob({ known: [], more: { resolveKey } });
  const answer = await nara.ask(signed(alice, "/events/sync", '{"from":"alice"}'));
  expect(answer.status).toBe(200);
  expect(nara.drops).toEqual([]);
});

test("a postcard with thousands of hops makes a nara look for few keys", async () => {
  let lookups = 0;
  const resolveKey = async (): Promise<void> => void lookups++;
  nara = naraBob({ more: { resolveKey, carryPostcard: async () => refuse("too many hops") } });
  await nara.ask(signed(alice, "/world/relay", JSON.stringify({ hops: Array(5000).fill({}) })));
  expect(lookups).toBe(maxPostcardHops + 2);
});

test("a caller whose key is not found within 3 s is refused", async () => {
  nara = naraBob({ known: [], more: { resolveKey: () => new Promise(() => {}) } });
  const answer = nara.ask(signed(alice, "/dm", "{}"));
  await clock.pass({ seconds: 3 });
  expect(textOf(await answer)).toBe("Authentication failed: unknown sender: alice\n");
  expect(nara.drops).toEqual(["unknown_sender"]);
});

test("paths are compared decoded, and unclean ones are redirected with their query", async () => {
  const asked = async (target: string, method = "POST") => {
    const { status, headers } = await nara.ask(unsigned(target, method));
    return [status, headers.get("location") ?? ""];
  };
  expect(await asked("/%70ing")).toEqual([200, ""]);
  expect(await asked("/ping?x=1")).toEqual([200, ""]);
  expect(await asked("/ping/")).toEqual([404, ""]);
  expect(await asked("/events%2Fsync")).toEqual([404, ""]);
  expect(await asked("/dm/../ping?x=1")).toEqual([307, "/ping?x=1"]);
  expect(await asked("/./ping")).toEqual([307, "/ping"]);
  expect(await asked("//")).toEqual([307, "/"]);
  expect(await asked("/%zz")).toEqual([400, ""]);
  expect(await asked("ping")).toEqual([400, ""]);
});

test("a redirect has an empty body", async () => {
  const answer = await nara.ask(unsigned('//ping?"><script>alert(1)</script>'));
  expect(answer.status).toBe(307);
  expect(answer.headers.get("content-type")).toBeUndefined();
  expect(answer.body).toHaveLength(0);
});

test("an unproven key is not told to others, and no redirect leads to this nara", async () => {
  const neighbours = [
    { name: "rumoured", meshIp: "100.64.0.9", isOnline: false },
    { name: "bob", meshIp: "100.64.0.2", isOnline: true },
    { name: "carol", meshIp: "100.64.0.3", isOnline: true },
  ];
  nara = naraBob({ neighbours });
  const answer = await nara.ask(unsigned("/peer/query?target=rumoured&asked=alice"));
  expect(answer.status).toBe(307);
  expect(answer.headers.get("x-nara-redirect-to")).toBe("carol");
  expect((await nara.ask(unsigned("/peer/query?target=rumoured&asked=carol"))).status).toBe(404);
});

test("an exception in an endpoint becomes an answer with status 500", async () => {
  nara = naraBob({
    more: {
      meshIp: () => {
        throw new Error("lost");
      },
    },
  });
  expect((await nara.ask(unsigned("/ping"))).status).toBe(500);
  expect((await nara.ask(unsigned("/coordinates"))).status).toBe(200);
});

test("a directly sent event is kept if it is signed, valid and new", async () => {
  const tease = teaseBy(alice);
  const success = async () => textOf(await nara.ask(signed(alice, "/dm", encodeSyncEvent(tease))));
  expect(await success()).toBe('{"from":"bob","success":true}\n');
  await clock.advance(1);
  expect(await success()).toBe('{"from":"bob","success":false}\n');
  const ahead = encodeSyncEvent(teaseBy(alice, clock.nowNs() + 61_000_000_000n));
  expect(textOf(await nara.ask(signed(alice, "/dm", ahead)))).toContain('"success":false');
  expect(nara.ledger.count()).toBe(1);
  expect(nara.drops).toEqual(["duplicate", "future"]);
});

/** What bob charges for a request: the sum of his estimates, and the credit of each measured part. */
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
  const carryPostcard = async () => refuse("not valid");
  await naraBob({ more: { workBudget, carryPostcard } }).ask(signed(alice, path, body));
  return charge;
}

test("work for an answer is counted once, by an estimate or by the measured time", async () => {
  const zine = zineOf(alice, [teaseBy(alice)]);
  const readingMs = costOfReading(zine.length);
  // The last measured parts are adding the event, the sign of life, making the answer, and signing it.
  expect(await chargeFor("/gossip/zine", zine)).toEqual({
    estimateMs: readingMs + costOfAdding(1, 0),
    creditsMs: [readingMs, readingMs, costOfAdding(1, 0), readingMs, readingMs, 0],
  });
  expect(await chargeFor("/events/sync", '{"from":"alice","mode":"sample"}')).toEqual({
    estimateMs: 0,
    creditsMs: [0, 0],
  });
});

test("a sender pays for the real time if its body is slower to read than estimated", async () => {
  expect((await chargeFor("/dm", "{}")).creditsMs).toEqual([costOfEvents(2), 0]);
  for (const path of ["/world/relay", "/mesh/message"]) {
    expect((await chargeFor(path, "{}")).creditsMs).toEqual([costOfReadingAndSending(2), 0]);
  }
  // The first part, four steps of reading, and the signature.
  const zine = `{"events":[${Array(1000).fill("{}")}]}`;
  expect((await chargeFor("/gossip/zine", zine)).creditsMs).toHaveLength(6);
});

test("a sender pays for each hop of a postcard and each vote of a checkpoint", async () => {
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
  expect((await nara.ask({ ...unsigned("/ping"), body })).status).toBe(200);
  expect(decode).not.toHaveBeenCalledWith(body);
});
