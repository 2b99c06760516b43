/** Attacks on the stash. They are refused, counted, and use limited memory. */
import { expect, test } from "vitest";
import { trustTiers } from "../../src/nara/base/tiers.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { createVault } from "../../src/nara/identity/seal.ts";
import { createKeeper } from "../../src/nara/services/stash/keeper.ts";
import {
  createStashRefresh,
  maxStashBytes,
  stashAck,
  stashRequest,
  stashResponse,
  stashStore,
} from "../../src/nara/services/stash/messages.ts";
import { notePlaintext } from "../../src/nara/services/stash/note.ts";
import { stashService } from "../../src/nara/services/stash/stash.ts";
import {
  createMockRuntime,
  type MockPeer,
  mockAddressOf,
} from "../../src/nara/testing/mock-runtime.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";

const crypto = createSimulatedCrypto();
const stashRefresh = createStashRefresh(() => true);

function createScene() {
  const vault = createVault(new Uint8Array(32).fill(7), createSeededRandom(3));
  const mock = createMockRuntime({ services: [stashService], crypto, vault });
  const stash = mock.runtime.apiOf(stashService);
  /** The payload of the latest answer. */
  const latestAnswer = async () => {
    await mock.clock.advance(0);
    return JSON.parse(mock.sent.at(-1)?.text ?? "{}").payload as Record<string, unknown>;
  };
  return { stash, mock, vault, answer: latestAnswer, drops: mock.runtime.drops };
}

const storePayloadOf = (owner: MockPeer, changes = {}) => ({
  ...{ owner_id: owner.id, owner: owner.name, ts: 1_767_225_600 },
  ...{ nonce: new Uint8Array(24), ciphertext: utf8("sealed") },
  ...changes,
});

test("a stash of 50 MB is refused before it is decoded", async () => {
  const { stash, mock, drops } = createScene();
  const bob = mock.peer("bob");
  const text = bob
    .say(stashStore, storePayloadOf(bob))
    .replace('"ciphertext":"', `"ciphertext":"${"A".repeat(50 * 1024 * 1024)}`);
  expect(await mock.runtime.receiveFromPeer(text)).toMatchObject({
    type: "dropped",
    reason: "too_large",
  });
  expect([drops.of("too_large"), stash.figures().stored]).toEqual([1, 0]);
});

test("the largest stash is kept, and one byte more is refused with the reason", async () => {
  const { stash, mock, answer, drops } = createScene();
  const bob = mock.peer("bob");
  await mock.deliver(
    bob,
    stashStore,
    storePayloadOf(bob, { ciphertext: new Uint8Array(maxStashBytes) }),
  );
  expect(await answer()).toMatchObject({ success: true });
  const larger = { ciphertext: new Uint8Array(maxStashBytes + 1), ts: 1_767_225_601 };
  await mock.deliver(bob, stashStore, storePayloadOf(bob, larger));
  expect(await answer()).toMatchObject({
    success: false,
    reason: `a stash may have at most ${maxStashBytes} bytes`,
  });
  expect(drops.of("too_large")).toBe(1);
  expect(stash.figures().bytes).toBe(24 + maxStashBytes);
});

test("the other fields of a message with a stash must be short", async () => {
  const { mock } = createScene();
  const bob = mock.peer("bob");
  const text = bob
    .say(stashStore, storePayloadOf(bob))
    .replace('"from":"', `"from":"${"b".repeat(5000)}`);
  expect(await mock.runtime.receiveFromPeer(text)).toMatchObject({ reason: "too_long" });
});

test("of ten thousand owners only five can store, with the memory for five", () => {
  const keeper = createKeeper(() => 5);
  const payload = { owner: "", nonce: new Uint8Array(24), ciphertext: utf8("sealed"), ts: 1 };
  let refused = 0;
  for (let at = 0; at < 10_000; at++) {
    const id = `owner-${at}`;
    const outcome = keeper.store({ name: id, id }, { ...payload, owner_id: id }, 1);
    if (!outcome.ok && outcome.refusal.reason === "stash_full") refused += 1;
  }
  expect([keeper.count, refused]).toEqual([5, 9_995]);
  expect(keeper.bytes).toBe(5 * (24 + 6));
});

test("a full stash replaces the last added owner of the lowest tier, but only for an owner of a higher one", () => {
  const keeper = createKeeper(
    () => 3,
    (name) => trustTiers.find((tier) => name.startsWith(tier)) ?? "new",
  );
  const names = new Set<string>();
  /** @returns the owners after the attempt */
  const store = (name: string): string[] => {
    const payload = { owner: "", nonce: new Uint8Array(24), ciphertext: utf8("sealed"), ts: 1 };
    keeper.store({ name, id: name }, { ...payload, owner_id: name }, 1);
    return [...names.add(name)].filter((owner) => keeper.of(owner) !== undefined);
  };
  for (const name of ["new-1", "new-2", "stayed-1", "new-1"]) store(name);
  expect(store("new-3")).toEqual(["new-1", "new-2", "stayed-1"]);
  expect(store("stayed-2")).toEqual(["new-1", "stayed-1", "stayed-2"]);
  expect(store("trusted-1")).toEqual(["stayed-1", "stayed-2", "trusted-1"]);
  expect(store("stayed-3")).toEqual(["stayed-1", "stayed-2", "trusted-1"]);
  expect(store("guide-1")).toEqual(["stayed-1", "trusted-1", "guide-1"]);
});

test("a new owner is refused if there is no room, and known owners may still update their stash", async () => {
  const { stash, mock, answer, drops } = createScene();
  const peers = Array.from({ length: 6 }, (_, at) => mock.peer(`owner-${at}`));
  for (const peer of peers) await mock.deliver(peer, stashStore, storePayloadOf(peer));
  expect(await answer()).toMatchObject({ success: false, reason: "storage limit reached" });
  expect([stash.figures().stored, drops.of("stash_full")]).toEqual([5, 1]);
  const [first] = peers as [MockPeer];
  await mock.deliver(first, stashStore, storePayloadOf(first, { ts: 1_767_225_601 }));
  expect(await answer()).toMatchObject({ success: true });
});

test("a nara cannot store or request the stash of another one", async () => {
  const { stash, mock, answer, drops } = createScene();
  const [bob, mallory] = [mock.peer("bob"), mock.peer("mallory")];
  await mock.deliver(mallory, stashStore, storePayloadOf(bob));
  expect(await answer()).toMatchObject({
    success: false,
    reason: "owner_id is not the sender's id",
  });
  expect(stash.figures().stored).toBe(0);
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  await mock.deliver(mallory, stashRequest, { owner_id: bob.id, request_id: "" });
  expect(await answer()).toEqual({ owner_id: bob.id, found: false });
  await mock.deliver(
    mallory,
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: "", toId: "" },
  );
  expect([drops.of("not_its_author"), drops.of("not_for_me")]).toEqual([2, 1]);
  await mock.deliver(mallory, stashStore, storePayloadOf(mallory));
  await mock.deliver(
    mallory,
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: "", toId: "" },
  );
  expect(drops.of("not_its_author")).toBe(3);
});

test("a stash that is older than the kept one or from the future is refused", async () => {
  const { mock, answer, drops } = createScene();
  const bob = mock.peer("bob");
  const store = async (ts: number) => {
    await mock.deliver(bob, stashStore, storePayloadOf(bob, { ts, ciphertext: utf8(`of ${ts}`) }));
    return answer();
  };
  const now = 1_767_225_600;
  expect(await store(now)).toMatchObject({ success: true });
  // The probe and the note after it may have the same time in seconds.
  expect(await store(now)).toMatchObject({ success: true });
  expect(await store(now - 1)).toMatchObject({ success: false, reason: "older than what is kept" });
  expect(await store(now + 61)).toMatchObject({ success: false, reason: "ts lies in the future" });
  expect([drops.of("stale"), drops.of("future")]).toEqual([1, 1]);
  await mock.deliver(bob, stashRequest, { owner_id: bob.id, request_id: "r" });
  expect(await answer()).toMatchObject({ ciphertext: btoa(`of ${now}`), request_id: "r" });
});

test("a repeated message is a duplicate, and a message for another nara is ignored", async () => {
  const { mock } = createScene();
  const bob = mock.peer("bob");
  const text = bob.say(stashStore, storePayloadOf(bob));
  expect((await mock.runtime.receiveFromPeer(text)).type).toBe("accepted");
  expect(await mock.runtime.receiveFromPeer(text)).toMatchObject({ reason: "duplicate" });
  const others = bob.say(stashStore, storePayloadOf(bob, { ts: 1_767_225_601 }), {
    toId: "carol-id",
  });
  expect(await mock.runtime.receiveFromPeer(others)).toMatchObject({ reason: "not_for_me" });
});

test("a flood of refreshes causes one answer and is counted", async () => {
  const { mock, drops } = createScene();
  const bob = mock.peer("bob");
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  await mock.clock.advance(0);
  const before = mock.sent.length;
  for (let at = 0; at < 500; at++) {
    await mock.deliver(
      bob,
      stashRefresh,
      { owner_id: bob.id, owner: "bob" },
      { to: "", toId: "", tsNs: mock.clock.nowNs() + BigInt(at) },
    );
  }
  await mock.clock.advance(60_000);
  expect(mock.sent.length - before).toBe(1);
  expect(drops.of("rate_limited")).toBe(500 - 6);
});

test("a refresh of a nara without a stash here is not verified", async () => {
  const { mock } = createScene();
  const bob = mock.stranger("bob");
  const said = bob.say(stashRefresh, { owner_id: bob.id, owner: "bob" }, { to: "", toId: "" });
  expect(await mock.runtime.receiveFromPeer(said)).toMatchObject({ reason: "not_for_me" });
});

test("an old refresh is not answered", async () => {
  const { mock, drops } = createScene();
  const bob = mock.peer("bob");
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  await mock.clock.advance(0);
  const before = mock.sent.length;
  await mock.deliver(
    bob,
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: "", toId: "", tsNs: mock.clock.nowNs() - 61_000_000_000n },
  );
  await mock.clock.advance(60_000);
  expect([mock.sent.length - before, drops.of("stale")]).toEqual([0, 1]);
});

test("the number of stash messages of each author is limited", async () => {
  const { stash, mock, drops } = createScene();
  const bob = mock.peer("bob");
  for (let at = 0; at < 100; at++) {
    await mock.deliver(bob, stashStore, storePayloadOf(bob, { ts: 1_767_225_500 + at }));
  }
  expect([stash.figures().stored, drops.of("rate_limited")]).toEqual([1, 70]);
});

test("a returned probe is not used as the note, and an older note does not replace a newer one", async () => {
  const { stash, mock, vault } = createScene();
  const give = (from: string, plaintext: Uint8Array) =>
    mock.deliver(mock.peer(from), stashResponse, {
      ...{ owner_id: mock.me.id, request_id: "", found: true, stored_at: 1_767_225_600 },
      ...vault.seal(plaintext),
    });
  await give("bob", utf8('{"test":"probe","timestamp":1767225600}'));
  expect(stash.note()).toBeUndefined();
  const note = (text: string, savedAtMs: number) => notePlaintext({ text, savedAtMs }, mock.me.id);
  await give("bob", note("second", 2000));
  await give("carol", note("first", 1000));
  await give("dave", utf8('{"test":"probe","timestamp":1767225600}'));
  expect(stash.note()).toEqual({ text: "second", savedAtMs: 2000 });
});

test("a stash of the reference for the same soul is shown as JSON", async () => {
  const { stash, mock, vault } = createScene();
  await mock.deliver(mock.peer("bob"), stashResponse, {
    ...{ owner_id: mock.me.id, request_id: "", found: true, stored_at: 1_767_225_600 },
    ...vault.seal(utf8('{"trips":["a","b"]}')),
  });
  expect(stash.note()).toEqual({ text: '{"trips":["a","b"]}', savedAtMs: 1_767_225_600 });
});

test("other data that the soul has sealed cannot replace a note, whatever its date", async () => {
  const { stash, mock, vault } = createScene();
  await stash.write("water the fern");
  await mock.deliver(mock.peer("bob"), stashResponse, {
    ...{ owner_id: mock.me.id, request_id: "", found: true, stored_at: 9e15 },
    ...vault.seal(utf8('{"trips":[]}')),
  });
  expect(stash.note()?.text).toBe("water the fern");
});

test("answers without a request are ignored", async () => {
  const { stash, mock, drops } = createScene();
  const bob = mock.peer("bob");
  const ack = { owner_id: mock.me.id, stored_at: 1, success: true, reason: "" };
  await mock.deliver(bob, stashAck, ack, { inReplyTo: "nobody-asked" });
  const none = { nonce: null, ciphertext: null, stored_at: 0, request_id: "" };
  await mock.deliver(bob, stashResponse, { owner_id: mock.me.id, found: false, ...none });
  await mock.deliver(bob, stashResponse, { owner_id: "carol-id", found: true, ...none });
  expect(stash.note()).toBeUndefined();
  expect(stash.views.stash().confidants).toEqual([]);
  expect(drops.of("not_for_me")).toBe(1);
});

test("a note that is too long is refused, and the old one stays", async () => {
  const { stash } = createScene();
  expect(await stash.write("x".repeat(8 * 1024 + 1))).toEqual({
    ok: false,
    refusal: "a note may have at most 8192 bytes",
  });
  expect(stash.note()).toBeUndefined();
});

test("the longest note fits into a stash with any characters", () => {
  for (const letter of ["\u0001", "<", '"', "\u2028"]) {
    const text = letter.repeat(Math.floor((8 * 1024) / utf8(letter).length));
    const plaintext = notePlaintext({ text, savedAtMs: 1_767_225_600_000 }, "x".repeat(44));
    expect(plaintext.length + 16).toBeLessThanOrEqual(maxStashBytes);
  }
});

test("the owner of a key can set its own id once, and cannot take the id of another nara", async () => {
  const { mock, drops } = createScene();
  const bob = mock.peer("bob");
  const carol = mock.stranger("carol");
  mock.runtime.keyring.pin("carol", "", carol.publicKey);
  expect((await mock.deliver(carol, stashStore, storePayloadOf(carol))).type).toBe("accepted");
  expect(mock.runtime.keyring.idOf("carol")).toBe(carol.id);
  const stolen = await mock.deliver(carol, stashStore, storePayloadOf(bob), { fromId: bob.id });
  expect(stolen).toMatchObject({ reason: "id_conflict" });
  // The name is not signed. A copy with another name is refused and does not block the original.
  mock.runtime.keyring.pin("dave", "", carol.publicKey, false);
  const again = carol.say(stashStore, storePayloadOf(carol, { ts: 1_767_225_601 }));
  const renamed = await mock.runtime.receiveFromPeer(
    again.replace('"from":"carol"', '"from":"dave"'),
  );
  expect(renamed).toMatchObject({ reason: "id_conflict" });
  expect((await mock.runtime.receiveFromPeer(again)).type).toBe("accepted");
  expect(drops.of("id_conflict")).toBe(2);
});

test("a nara that claims the id of an owner does not get its note, and nobody can use the id of the receiver", async () => {
  const { mock, answer } = createScene();
  const [bob, mallory] = [mock.peer("bob"), mock.stranger("mallory")];
  mock.runtime.keyring.pin("mallory", "", mallory.publicKey);
  mock.runtime.mesh.peers.setProven("mallory", mockAddressOf("mallory"));
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  const requestAs = (fromId: string) =>
    mock.deliver(mallory, stashRequest, { owner_id: fromId, request_id: "" }, { fromId });
  await requestAs(bob.id);
  expect(await answer()).toEqual({ owner_id: bob.id, found: false });
  expect(await requestAs(mock.me.id)).toMatchObject({ reason: "id_conflict" });
});

test.for(["id", "name"])(
  "an answer to a nara that uses the %s of bob as its id cannot be forwarded to bob",
  async (claim) => {
    const { mock } = createScene();
    const bob = mock.peer("bob");
    const fromId = claim === "id" ? bob.id : "@bob";
    const mallory = mock.stranger("mallory");
    mock.runtime.keyring.pin("mallory", "", mallory.publicKey);
    mock.runtime.mesh.peers.setProven("mallory", mockAddressOf("mallory"));
    await mock.deliver(mallory, stashRequest, { owner_id: fromId, request_id: "" }, { fromId });
    await mock.clock.advance(0);
    expect(JSON.parse(mock.sent.at(-1)?.text ?? "")).toMatchObject({ to_id: "@mallory" });
  },
);

test("a message that names its receiver is accepted only by this nara", async () => {
  const { mock } = createScene();
  const bob = mock.peer("bob");
  const storeAt = (toId: string) => mock.deliver(bob, stashStore, storePayloadOf(bob), { toId });
  expect(await storeAt("@mallory")).toMatchObject({ reason: "not_for_me" });
  expect(await storeAt(`@${mock.me.name}`)).toMatchObject({ type: "accepted" });
});
