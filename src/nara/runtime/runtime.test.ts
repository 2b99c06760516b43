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
  const verdict = await mock.deliver(bob, stashStore, store);
  expect(verdict.type).toBe("accepted");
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

test("a message is refused if its author gets another key during the verification", async () => {
  const replacingKey: Crypto = {
    ...crypto,
    verify(claims) {
      mock.runtime.keyring.forget("bob");
      mock.runtime.keyring.pin("bob", bob.id, "the key of the real bob");
      return crypto.verify(claims);
    },
  };
  const mock = createMockRuntime({ services: [sampleStash().service], crypto: replacingKey });
  const bob = mock.peer("bob");
  expect(await mock.deliver(bob, stashStore, store)).toMatchObject({ reason: "key_conflict" });
});

test("a stranger, a repetition, an unknown kind and a newer version are refused and counted", async () => {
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
    const verdict = await mock.runtime.receiveFromPeer(text);
    reasons.push(verdict.type === "dropped" ? verdict.reason : verdict.type);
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

/** Alice calls bob, and waits for a stash:ack. */
function callBob() {
  const caller = builtInService({
    name: "caller",
    messages: [stashStore, stashAck],
    setup: ({ call }) => ({ call }),
  });
  const mock = createMockRuntime({ services: [caller], crypto });
  const bob = mock.peer("bob");
  const answer = mock.runtime.apiOf(caller).call(stashStore, store, { to: bob, timeoutMs: 30_000 });
  const inReplyTo: string = JSON.parse(mock.sent[0]?.text ?? "{}").id;
  const ack = { owner_id: bob.id, stored_at: 1, success: true, reason: "" };
  return { mock, bob, answer, inReplyTo, ack };
}

test("a call is answered only by the peer that was asked", async () => {
  const { mock, bob, answer, inReplyTo, ack } = callBob();
  await mock.deliver(mock.peer("carol"), stashAck, ack, { inReplyTo });
  await mock.deliver(bob, stashAck, ack, { inReplyTo });
  expect(await answer).toMatchObject({ ok: true, value: { from: "bob", inReplyTo } });
});

test("a call is answered only by a message of the declared kind", async () => {
  const { mock, bob, answer, inReplyTo, ack } = callBob();
  await mock.deliver(bob, stashStore, store, { inReplyTo });
  await mock.deliver(bob, stashAck, ack, { inReplyTo });
  expect(await answer).toMatchObject({ ok: true, value: { kind: "stash:ack", payload: ack } });
});

test("an answer that arrives too late is counted as stale", async () => {
  const { mock, bob, inReplyTo, ack } = callBob();
  await mock.clock.advance(30_000);
  await mock.deliver(bob, stashAck, ack, { inReplyTo });
  expect(mock.runtime.drops.of("stale")).toBe(1);
});

test("a call without an answer times out, and one that cannot be sent contains the reason", async () => {
  const asked: Promise<unknown>[] = [];
  const calling = (mesh?: { send(): Promise<string | undefined> }) => {
    let ask = (): void => {};
    const caller = builtInService({
      name: "caller",
      messages: [stashStore],
      setup(nara) {
        ask = () =>
          void asked.push(
            nara.call(stashStore, store, {
              to: { name: "bob", id: "bob-id-0000" },
              timeoutMs: 30_000,
            }),
          );
        return {};
      },
    });
    const mock = createMockRuntime({ services: [caller], crypto, ...(mesh ? { mesh } : {}) });
    mock.peer("bob");
    ask();
    return mock;
  };
  await calling().clock.advance(30_000);
  calling({ send: async () => "no address" });
  expect(await asked[0]).toEqual({ ok: false, refusal: { type: "timed-out" } });
  expect(await asked[1]).toEqual({ ok: false, refusal: { type: "not-sent", why: "no address" } });
});

test("when one service cannot start, those before it are stopped, in reverse", async () => {
  const diary: string[] = [];
  const named = (name: string, starts: boolean): Service =>
    builtInService({
      name,
      setup: () => ({
        start() {
          diary.push(`${name} starts`);
          if (!starts) throw new Error("no coffee");
        },
        stop: () => void diary.push(`${name} stops`),
      }),
    });
  const { runtime } = createMockRuntime({
    services: [named("one", true), named("two", true), named("three", false), named("four", true)],
    crypto,
  });
  expect(await runtime.start()).toEqual({ ok: false, refusal: "three could not start: no coffee" });
  expect(diary).toEqual(["one starts", "two starts", "three starts", "two stops", "one stops"]);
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
    { level: "error", service: "clumsy", text: "The handler of stash:store failed: butterfingers" },
  ]);
});

test("a message without a receiver is refused with the reason", () => {
  let outcome: unknown;
  const lost = builtInService({
    name: "lost",
    messages: [stashStore],
    setup(nara) {
      outcome = nara.emit(stashStore, store);
      return {};
    },
  });
  createMockRuntime({ services: [lost], crypto });
  expect(outcome).toMatchObject({ ok: false, refusal: expect.stringContaining("toId is empty") });
});

test("signatures on the wire are base64 of 64 bytes", () => {
  const mock = createMockRuntime({ services: [sampleStash().service], crypto });
  const { signature } = JSON.parse(mock.peer("bob").say(stashStore, store));
  expect(decodeBase64(signature)).toHaveLength(64);
});
