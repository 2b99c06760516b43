/**
 * Tests attacks on the stash. Hostile messages must be rejected and counted, and memory use must
 * stay bounded.
 */
import { expect, test } from "vitest";
import { trustTiers } from "../../src/nara/base/tiers.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { createVault } from "../../src/nara/identity/seal.ts";
import { createNoteStore } from "../../src/nara/services/stash/confidant.ts";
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
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";

const crypto = createSimulatedCrypto();
const stashRefresh = createStashRefresh(() => true);

function createScene() {
  const vault = createVault(new Uint8Array(32).fill(7), createSeededRandom(3));
  const mock = createMockRuntime({ services: [stashService], crypto, vault });
  const stash = mock.runtime.apiOf(stashService);
  /** Returns the payload of the last response that the nara has sent. */
  const latestResponse = async () => {
    await mock.clock.advance(0);
    return JSON.parse(mock.sent.at(-1)?.text ?? "{}").payload as Record<string, unknown>;
  };
  return { stash, mock, vault, latestResponse, drops: mock.runtime.drops };
}

const storePayloadOf = (owner: MockPeer, changes = {}) => ({
  owner_id: owner.id,
  owner: owner.name,
  ts: 1_767_225_600,
  nonce: new Uint8Array(24),
  ciphertext: utf8("sealed"),
  ...changes,
});

test("a stash of 50 MB is dropped before it is decoded", async () => {
  const { stash, mock, drops } = createScene();
  const bob = mock.peer("bob");
  const text = bob
    .say(stashStore, storePayloadOf(bob))
    .replace('"ciphertext":"', `"ciphertext":"${"A".repeat(50 * 1024 * 1024)}`);
  expect(await mock.runtime.receiveFromPeer(text)).toMatchObject({
    type: "dropped",
    reason: "too_large",
  });
  expect([drops.of("too_large"), stash.stats().stored]).toEqual([1, 0]);
});

test("a stash of the maximum size is stored, and one byte more is rejected with a reason", async () => {
  const { stash, mock, latestResponse, drops } = createScene();
  const bob = mock.peer("bob");
  await mock.deliver(
    bob,
    stashStore,
    storePayloadOf(bob, { ciphertext: new Uint8Array(maxStashBytes) }),
  );
  expect(await latestResponse()).toMatchObject({ success: true });
  const larger = { ciphertext: new Uint8Array(maxStashBytes + 1), ts: 1_767_225_601 };
  await mock.deliver(bob, stashStore, storePayloadOf(bob, larger));
  expect(await latestResponse()).toMatchObject({
    success: false,
    reason: `a stash may have at most ${maxStashBytes} bytes`,
  });
  expect(drops.of("too_large")).toBe(1);
  expect(stash.stats().bytes).toBe(24 + maxStashBytes);
});

test("the other fields of a stash message have a length limit", async () => {
  const { mock } = createScene();
  const bob = mock.peer("bob");
  const text = bob
    .say(stashStore, storePayloadOf(bob))
    .replace('"from":"', `"from":"${"b".repeat(5000)}`);
  expect(await mock.runtime.receiveFromPeer(text)).toMatchObject({ reason: "too_long" });
});

test("a store with five slots accepts only five of ten thousand owners", async () => {
  const noteStore = createNoteStore(() => 5);
  const payload = { owner: "", nonce: new Uint8Array(24), ciphertext: utf8("sealed"), ts: 1 };
  let rejected = 0;
  for (let index = 0; index < 10_000; index++) {
    const id = `owner-${index}`;
    const result = await noteStore.store({ name: id, id }, { ...payload, owner_id: id }, 1);
    if (!result.ok && result.error.reason === "stash_full") rejected += 1;
  }
  expect([noteStore.count, rejected]).toEqual([5, 9_995]);
  expect(noteStore.bytes).toBe(5 * (24 + 6));
});

test("a full store evicts the most recently added owner of the lowest tier, but only for an owner of a higher tier", () => {
  const noteStore = createNoteStore(
    () => 3,
    (name) => trustTiers.find((tier) => name.startsWith(tier)) ?? "new",
  );
  const names = new Set<string>();
  /** Tries to store a stash for `name`, and returns the owners that have a slot afterwards. */
  const store = (name: string): string[] => {
    const payload = { owner: "", nonce: new Uint8Array(24), ciphertext: utf8("sealed"), ts: 1 };
    void noteStore.store({ name, id: name }, { ...payload, owner_id: name }, 1);
    return [...names.add(name)].filter((owner) => noteStore.of(owner) !== undefined);
  };
  for (const name of ["new-1", "new-2", "stayed-1", "new-1"]) store(name);
  expect(store("new-3")).toEqual(["new-1", "new-2", "stayed-1"]);
  expect(store("stayed-2")).toEqual(["new-1", "stayed-1", "stayed-2"]);
  expect(store("trusted-1")).toEqual(["stayed-1", "stayed-2", "trusted-1"]);
  expect(store("stayed-3")).toEqual(["stayed-1", "stayed-2", "trusted-1"]);
  expect(store("bootstrap-1")).toEqual(["stayed-1", "trusted-1", "bootstrap-1"]);
});

test("a full store rejects a new owner, but existing owners can still update their stash", async () => {
  const { stash, mock, latestResponse, drops } = createScene();
  const peers = Array.from({ length: 6 }, (_, index) => mock.peer(`owner-${index}`));
  for (const peer of peers) await mock.deliver(peer, stashStore, storePayloadOf(peer));
  expect(await latestResponse()).toMatchObject({ success: false, reason: "storage limit reached" });
  expect([stash.stats().stored, drops.of("stash_full")]).toEqual([5, 1]);
  const [first] = peers as [MockPeer];
  await mock.deliver(first, stashStore, storePayloadOf(first, { ts: 1_767_225_601 }));
  expect(await latestResponse()).toMatchObject({ success: true });
});

test("a nara cannot store or request the stash of another nara", async () => {
  const { stash, mock, latestResponse, drops } = createScene();
  const [bob, mallory] = [mock.peer("bob"), mock.peer("mallory")];
  await mock.deliver(mallory, stashStore, storePayloadOf(bob));
  expect(await latestResponse()).toMatchObject({
    success: false,
    reason: "owner_id is not the sender's id",
  });
  expect(stash.stats().stored).toBe(0);
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  await mock.deliver(mallory, stashRequest, { owner_id: bob.id, request_id: "" });
  expect(await latestResponse()).toEqual({ owner_id: bob.id, found: false });
  await mock.deliver(
    mallory,
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: undefined, toId: undefined },
  );
  expect([drops.of("not_its_author"), drops.of("not_for_me")]).toEqual([2, 1]);
  await mock.deliver(mallory, stashStore, storePayloadOf(mallory));
  await mock.deliver(
    mallory,
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: undefined, toId: undefined },
  );
  expect(drops.of("not_its_author")).toBe(3);
});

test("a stash that is older than the stored one, or from the future, is rejected", async () => {
  const { mock, latestResponse, drops } = createScene();
  const bob = mock.peer("bob");
  const store = async (ts: number) => {
    await mock.deliver(bob, stashStore, storePayloadOf(bob, { ts, ciphertext: utf8(`of ${ts}`) }));
    return latestResponse();
  };
  const now = 1_767_225_600;
  expect(await store(now)).toMatchObject({ success: true });
  // An equal timestamp is accepted, because a probe and the note after it may be sent in the same
  // second.
  expect(await store(now)).toMatchObject({ success: true });
  expect(await store(now - 1)).toMatchObject({ success: false, reason: "older than what is kept" });
  expect(await store(now + 61)).toMatchObject({ success: false, reason: "ts lies in the future" });
  expect([drops.of("stale"), drops.of("future")]).toEqual([1, 1]);
  await mock.deliver(bob, stashRequest, { owner_id: bob.id, request_id: "r" });
  expect(await latestResponse()).toMatchObject({ ciphertext: btoa(`of ${now}`), request_id: "r" });
});

test("a replayed message is a duplicate, and a message for another nara is ignored", async () => {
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

test("a flood of refreshes gets one response, and the drops are counted", async () => {
  const { mock, drops } = createScene();
  const bob = mock.peer("bob");
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  await mock.clock.advance(0);
  const before = mock.sent.length;
  for (let index = 0; index < 500; index++) {
    await mock.deliver(
      bob,
      stashRefresh,
      { owner_id: bob.id, owner: "bob" },
      { to: undefined, toId: undefined, tsNs: mock.clock.nowNs() + BigInt(index) },
    );
  }
  await mock.clock.advance(60_000);
  expect(mock.sent.length - before).toBe(1);
  expect(drops.of("rate_limited")).toBe(500 - 6);
});

test("a refresh from a nara that has no stash here is dropped without verification", async () => {
  const { mock } = createScene();
  const bob = mock.stranger("bob");
  const refresh = bob.say(
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: undefined, toId: undefined },
  );
  expect(await mock.runtime.receiveFromPeer(refresh)).toMatchObject({ reason: "not_for_me" });
});

test("a stale refresh gets no response", async () => {
  const { mock, drops } = createScene();
  const bob = mock.peer("bob");
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  await mock.clock.advance(0);
  const before = mock.sent.length;
  await mock.deliver(
    bob,
    stashRefresh,
    { owner_id: bob.id, owner: "bob" },
    { to: undefined, toId: undefined, tsNs: mock.clock.nowNs() - 61_000_000_000n },
  );
  await mock.clock.advance(60_000);
  expect([mock.sent.length - before, drops.of("stale")]).toEqual([0, 1]);
});

test("stash messages are rate-limited per author", async () => {
  const { stash, mock, drops } = createScene();
  const bob = mock.peer("bob");
  for (let index = 0; index < 100; index++) {
    await mock.deliver(bob, stashStore, storePayloadOf(bob, { ts: 1_767_225_500 + index }));
  }
  expect([stash.stats().stored, drops.of("rate_limited")]).toEqual([1, 70]);
});

test("a returned probe is not used as the note, and an older note does not replace a newer one", async () => {
  const { stash, mock, vault } = createScene();
  const respondWith = (from: string, plaintext: Uint8Array) =>
    mock.deliver(mock.peer(from), stashResponse, {
      owner_id: mock.me.id,
      request_id: "",
      found: true,
      stored_at: 1_767_225_600,
      ...vault.seal(plaintext),
    });
  await respondWith("bob", utf8('{"test":"probe","timestamp":1767225600}'));
  expect(stash.note()).toBeUndefined();
  const note = (text: string, savedAtMs: number) => notePlaintext({ text, savedAtMs }, mock.me.id);
  await respondWith("bob", note("second", 2000));
  await respondWith("carol", note("first", 1000));
  await respondWith("dave", utf8('{"test":"probe","timestamp":1767225600}'));
  expect(stash.note()).toEqual({ text: "second", savedAtMs: 2000 });
});

test("a stash that the Go implementation wrote for the same soul is shown as JSON", async () => {
  const { stash, mock, vault } = createScene();
  await mock.deliver(mock.peer("bob"), stashResponse, {
    owner_id: mock.me.id,
    request_id: "",
    found: true,
    stored_at: 1_767_225_600,
    ...vault.seal(utf8('{"trips":["a","b"]}')),
  });
  expect(stash.note()).toEqual({ text: '{"trips":["a","b"]}', savedAtMs: 1_767_225_600 });
});

test("other data sealed by the same soul cannot replace a note, whatever its timestamp", async () => {
  const { stash, mock, vault } = createScene();
  await stash.write("water the fern");
  await mock.deliver(mock.peer("bob"), stashResponse, {
    owner_id: mock.me.id,
    request_id: "",
    found: true,
    stored_at: 9e15,
    ...vault.seal(utf8('{"trips":[]}')),
  });
  expect(stash.note()?.text).toBe("water the fern");
});

test("unsolicited responses are ignored", async () => {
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

test("an oversized note is rejected, and the old note is unchanged", async () => {
  const { stash } = createScene();
  expect(await stash.write("x".repeat(8 * 1024 + 1))).toEqual({
    ok: false,
    error: { code: "too-large", detail: "a note may have at most 8192 bytes" },
  });
  expect(stash.note()).toBeUndefined();
});

test("a note of the maximum length fits into a stash, whatever its characters", () => {
  for (const character of ["\u0001", "<", '"', "\u2028"]) {
    const text = character.repeat(Math.floor((8 * 1024) / utf8(character).length));
    const plaintext = notePlaintext({ text, savedAtMs: 1_767_225_600_000 }, "x".repeat(44));
    expect(plaintext.length + 16).toBeLessThanOrEqual(maxStashBytes);
  }
});

test("the owner of a key can set its own id once, and cannot take the id of another nara", async () => {
  const { mock, drops } = createScene();
  const bob = mock.peer("bob");
  const carol = mock.stranger("carol");
  mock.runtime.directory.pin("carol", undefined, carol.publicKey);
  expect((await mock.deliver(carol, stashStore, storePayloadOf(carol))).type).toBe("accepted");
  expect(mock.runtime.keyring.idOf("carol")).toBe(carol.id);
  const stolen = await mock.deliver(carol, stashStore, storePayloadOf(bob), { fromId: bob.id });
  expect(stolen).toMatchObject({ reason: "id_conflict" });
  // The sender's name is unsigned, so an attacker can replay the message under another name. The
  // replay must be dropped without blocking the original.
  mock.runtime.directory.pin("dave", undefined, carol.publicKey, "newspaper");
  const original = carol.say(stashStore, storePayloadOf(carol, { ts: 1_767_225_601 }));
  const renamed = await mock.runtime.receiveFromPeer(
    original.replace('"from":"carol"', '"from":"dave"'),
  );
  expect(renamed).toMatchObject({ reason: "id_conflict" });
  expect((await mock.runtime.receiveFromPeer(original)).type).toBe("accepted");
  expect(drops.of("id_conflict")).toBe(2);
});

test("a nara that claims the id of an owner does not get its note, and nobody can use the id of the receiver", async () => {
  const { mock, latestResponse } = createScene();
  const [bob, mallory] = [mock.peer("bob"), mock.stranger("mallory")];
  mock.runtime.directory.pin("mallory", undefined, mallory.publicKey);
  mock.runtime.mesh.peers.setProven("mallory", mockAddressOf("mallory"));
  await mock.deliver(bob, stashStore, storePayloadOf(bob));
  const requestAs = (fromId: string) =>
    mock.deliver(mallory, stashRequest, { owner_id: fromId, request_id: "" }, { fromId });
  await requestAs(bob.id);
  expect(await latestResponse()).toEqual({ owner_id: bob.id, found: false });
  expect(await requestAs(mock.me.id)).toMatchObject({ reason: "id_conflict" });
});

test.for(["id", "name"])(
  "a response to a nara that uses bob's %s as its id cannot be forwarded to bob",
  async (claim) => {
    const { mock } = createScene();
    const bob = mock.peer("bob");
    const fromId = claim === "id" ? bob.id : "@bob";
    const mallory = mock.stranger("mallory");
    mock.runtime.directory.pin("mallory", undefined, mallory.publicKey);
    mock.runtime.mesh.peers.setProven("mallory", mockAddressOf("mallory"));
    await mock.deliver(mallory, stashRequest, { owner_id: fromId, request_id: "" }, { fromId });
    await mock.clock.advance(0);
    expect(JSON.parse(mock.sent.at(-1)?.text ?? "")).toMatchObject({ to_id: "@mallory" });
  },
);

test("a message that is addressed by name is accepted only by the nara with that name", async () => {
  const { mock } = createScene();
  const bob = mock.peer("bob");
  const storeAt = (toId: string) => mock.deliver(bob, stashStore, storePayloadOf(bob), { toId });
  expect(await storeAt("@mallory")).toMatchObject({ reason: "not_for_me" });
  expect(await storeAt(`@${mock.me.name}`)).toMatchObject({ type: "accepted" });
});
