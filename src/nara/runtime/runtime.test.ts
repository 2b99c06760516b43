import { expect, test } from "vitest";
import { sampleStash, stashAck, stashStore } from "../../../tests/support/sample-stash.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import type { Crypto } from "../base/ports.ts";
import { decodeBase64 } from "../codec/base64.ts";
import { createMockRuntime } from "../testing/mock-runtime.ts";
import { builtInService, type Service } from "./service.ts";

const crypto = createNobleCrypto();
const store = {
  owner_id: "bob-id-0000",
  owner: "bob",
  nonce: new Uint8Array(24),
  ciphertext: Uint8Array.of(1, 2, 3),
  ts: 1_767_225_600,
};

test("a store message is handled, and its sender gets an acknowledgement", async () => {
  const stash = sampleStash();
  const mock = createMockRuntime({ services: [stash.service], crypto });
  const bob = mock.peer("bob");
  const result = await mock.deliver(bob, stashStore, store);
  expect(result.type).toBe("accepted");
  expect(stash.kept.get(bob.id)?.ciphertext).toEqual(Uint8Array.of(1, 2, 3));
  expect(mock.sent).toHaveLength(1);
  expect(mock.sent[0]?.toId).toBe(bob.id);
  expect(mock.sent[0]?.text).toContain('"success":true');
});

test("the same content at the same time has the same id; any change gives another", () => {
  const mock = createMockRuntime({ services: [sampleStash().service], crypto });
  const bob = mock.peer("bob");
  const idOf = (text: string): unknown => JSON.parse(text).id;
  const first = idOf(bob.say(stashStore, store));
  expect(idOf(bob.say(stashStore, store))).toBe(first);
  expect(idOf(bob.say(stashStore, { ...store, ts: 1 }))).not.toBe(first);
  expect(idOf(bob.say(stashStore, store, { tsNs: 1n }))).not.toBe(first);
});

test("what a nara signs verifies under its key, and nothing else does", async () => {
  const mock = createMockRuntime({ services: [sampleStash().service], crypto });
  const bob = mock.peer("bob");
  const text = bob.say(stashStore, store);
  expect((await mock.runtime.receiveFromPeer(text)).type).toBe("accepted");
  const forged = text.replace('"ts":1767225600', '"ts":1767225601');
  expect(await mock.runtime.receiveFromPeer(forged)).toMatchObject({
    type: "dropped",
    reason: "id_mismatch",
  });
  const mallory = mock.stranger("bob");
  const signature = JSON.parse(mallory.say(stashStore, store, { tsNs: 5n })).signature;
  const resigned = bob
    .say(stashStore, { ...store, ts: 3 })
    .replace(/"signature":"[^"]*"/, `"signature":"${signature}"`);
  expect(await mock.runtime.receiveFromPeer(resigned)).toMatchObject({
    reason: "invalid_signature",
  });
});

test("a message is dropped if its author's key changes during verification", async () => {
  const replacingKey: Crypto = {
    ...crypto,
    verify(claims) {
      mock.runtime.directory.forget("bob");
      mock.runtime.directory.pin("bob", bob.id, "the key of the real bob");
      return crypto.verify(claims);
    },
  };
  const mock = createMockRuntime({ services: [sampleStash().service], crypto: replacingKey });
  const bob = mock.peer("bob");
  expect(await mock.deliver(bob, stashStore, store)).toMatchObject({ reason: "key_conflict" });
});

test("an unknown sender, a duplicate, an unknown kind and a newer version are dropped and counted", async () => {
  const mock = createMockRuntime({ services: [sampleStash().service], crypto });
  const bob = mock.peer("bob");
  const reasons = [];
  for (const text of [
    mock.stranger("carol").say(stashStore, store),
    bob.say(stashStore, store),
    bob.say(stashStore, store),
    bob.say(stashStore, store).replace("stash:store", "stash:burn"),
    bob.say(stashStore, store).replace('"version":1', '"version":2'),
    "{",
  ]) {
    const result = await mock.runtime.receiveFromPeer(text);
    reasons.push(result.type === "dropped" ? result.reason : result.type);
  }
  expect(reasons).toEqual([
    "unknown_sender",
    "accepted",
    "duplicate",
    "unknown_kind",
    "unsupported_version",
    "malformed",
  ]);
  expect(mock.runtime.drops.of("duplicate")).toBe(1);
  expect(mock.runtime.drops.total).toBe(5);
});

/** Sends a request from alice to bob, which expects a `stash:ack`. */
function sendRequestToBob() {
  const caller = builtInService({
    name: "caller",
    messages: [stashStore, stashAck],
    setup: ({ request }) => ({ request }),
  });
  const mock = createMockRuntime({ services: [caller], crypto });
  const bob = mock.peer("bob");
  const response = mock.runtime
    .apiOf(caller)
    .request(stashStore, store, { to: bob, timeoutMs: 30_000 });
  const inReplyTo: string = JSON.parse(mock.sent[0]?.text ?? "{}").id;
  const ack = { owner_id: bob.id, stored_at: 1, success: true, reason: "" };
  return { mock, bob, response, inReplyTo, ack };
}

test("a request is resolved only by a response from its recipient", async () => {
  const { mock, bob, response, inReplyTo, ack } = sendRequestToBob();
  await mock.deliver(mock.peer("carol"), stashAck, ack, { inReplyTo });
  await mock.deliver(bob, stashAck, ack, { inReplyTo });
  expect(await response).toMatchObject({ ok: true, value: { from: "bob", inReplyTo } });
});

test("a request is resolved only by a response of the declared kind", async () => {
  const { mock, bob, response, inReplyTo, ack } = sendRequestToBob();
  await mock.deliver(bob, stashStore, store, { inReplyTo });
  await mock.deliver(bob, stashAck, ack, { inReplyTo });
  expect(await response).toMatchObject({ ok: true, value: { kind: "stash:ack", payload: ack } });
});

test("a response that arrives too late is counted as stale", async () => {
  const { mock, bob, inReplyTo, ack } = sendRequestToBob();
  await mock.clock.advance(30_000);
  await mock.deliver(bob, stashAck, ack, { inReplyTo });
  expect(mock.runtime.drops.of("stale")).toBe(1);
});

test("a request without a response times out, and one that cannot be sent fails with the reason", async () => {
  const results: Promise<unknown>[] = [];
  const startRequest = (mesh?: { send(): Promise<string | undefined> }) => {
    let sendRequest = (): void => {};
    const caller = builtInService({
      name: "caller",
      messages: [stashStore],
      setup(nara) {
        sendRequest = () =>
          void results.push(
            nara.request(stashStore, store, {
              to: { name: "bob", id: "bob-id-0000" },
              timeoutMs: 30_000,
            }),
          );
        return {};
      },
    });
    const mock = createMockRuntime({ services: [caller], crypto, ...(mesh ? { mesh } : {}) });
    mock.peer("bob");
    sendRequest();
    return mock;
  };
  await startRequest().clock.advance(30_000);
  startRequest({ send: async () => "no address" });
  expect(await results[0]).toEqual({
    ok: false,
    error: { code: "timed-out", message: "call timed out" },
  });
  expect(await results[1]).toEqual({
    ok: false,
    error: { code: "not-sent", message: "no address" },
  });
});

test("when one service cannot start, those before it are stopped, in reverse", async () => {
  const calls: string[] = [];
  const named = (name: string, starts: boolean): Service =>
    builtInService({
      name,
      setup: () => ({
        start() {
          calls.push(`${name} starts`);
          if (!starts) throw new Error("no coffee");
        },
        stop: () => void calls.push(`${name} stops`),
      }),
    });
  const { runtime } = createMockRuntime({
    services: [named("one", true), named("two", true), named("three", false), named("four", true)],
    crypto,
  });
  expect(await runtime.start()).toEqual({
    ok: false,
    error: "three failed to start: no coffee",
    cause: new Error("no coffee"),
  });
  expect(calls).toEqual(["one starts", "two starts", "three starts", "two stops", "one stops"]);
});

test("an exception in a handler is logged with the name of its service, and other handlers still run", async () => {
  const clumsy = builtInService({
    name: "clumsy",
    messages: [stashStore],
    setup(nara) {
      nara.on(stashStore, () => {
        throw new Error("butterfingers");
      });
      return {};
    },
  });
  const mock = createMockRuntime({ services: [clumsy], crypto });
  expect((await mock.deliver(mock.peer("bob"), stashStore, store)).type).toBe("accepted");
  expect(mock.log).toEqual([
    {
      level: "error",
      service: "clumsy",
      text: "The handler of stash:store failed: butterfingers",
      error: new Error("butterfingers"),
    },
  ]);
});

test("emitting a direct message without a recipient fails with the reason", () => {
  let result: unknown;
  const lost = builtInService({
    name: "lost",
    messages: [stashStore],
    setup(nara) {
      result = nara.emit(stashStore, store);
      return {};
    },
  });
  createMockRuntime({ services: [lost], crypto });
  expect(result).toMatchObject({
    ok: false,
    error: { code: "not-sent", message: expect.stringContaining("toId is empty") },
  });
});

test("signatures on the wire are base64 of 64 bytes", () => {
  const mock = createMockRuntime({ services: [sampleStash().service], crypto });
  const { signature } = JSON.parse(mock.peer("bob").say(stashStore, store));
  expect(decodeBase64(signature)).toHaveLength(64);
});
