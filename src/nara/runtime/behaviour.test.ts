import { describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { safeInt, struct, text } from "../codec/go-types.ts";
import { utf8 } from "../codec/utf8.ts";
import { createMockRuntime } from "../testing/mock-runtime.ts";
import { type Behaviour, createRegistry } from "./behaviour.ts";
import { ephemeral, local, meshRequest } from "./message-patterns.ts";
import { peerTopic } from "./plaza-connection.ts";
import { builtInService } from "./service.ts";

const crypto = createNobleCrypto();
const words = struct({ words: text });
const amount = struct({ amount: safeInt });
const hello = { words: "hello" };
const limits = { perMinute: 10, alsoOverPlaza: true };
const topic = "nara/custom/news";

async function startWith(...messages: Behaviour[]) {
  const probe = builtInService({ name: "probe", messages, setup: (nara) => ({ nara }) });
  const mock = createMockRuntime({ services: [probe], crypto });
  await mock.runtime.start();
  await mock.clock.advance(1000);
  const receive = async (on: string, wire: string) => {
    if (on === "mesh") await mock.runtime.receiveFromPeer(wire);
    else mock.plaza.inject(on, utf8(wire));
    await mock.clock.advance(100);
  };
  return { mock, receive, bob: mock.peer("bob"), nara: mock.runtime.apiOf(probe).nara };
}

describe("versions", () => {
  describe.for([
    { path: topic, declare: ephemeral },
    { path: "mesh", declare: meshRequest as typeof ephemeral },
    { path: peerTopic("alice"), declare: meshRequest as typeof ephemeral },
  ])("over $path", ({ path, declare }) => {
    const v1 = declare("news", words, { ...limits, topic });
    const v2 = declare("news", amount, { ...limits, topic, version: 2 });

    test("each handler receives only its own version", async () => {
      const { mock, bob, receive } = await startWith(v1, v2);
      const received = [mock.record(v1), mock.record(v2)];
      await receive(path, bob.say(v1, hello));
      await receive(path, bob.say(v2, { amount: 3 }));
      expect(received).toMatchObject([
        [{ version: 1, payload: hello }],
        [{ version: 2, payload: { amount: 3 } }],
      ]);
    });

    test.for([[v1], [v1, v2]])("an unknown version is dropped and counted (%#)", async (known) => {
      const { mock, bob, receive } = await startWith(...known);
      const received = mock.record(v1);
      await receive(path, bob.say(v1, hello, { version: 3 }));
      expect(received).toEqual([]);
      expect(mock.runtime.drops.all()).toEqual([{ reason: "unsupported_version", count: 1 }]);
    });

    test("a message cannot be relabelled as a version with other fields", async () => {
      const { mock, bob, receive } = await startWith(v1, v2);
      await receive(path, bob.say(v1, hello, { version: 2 }));
      expect(mock.runtime.drops.all()).toEqual([{ reason: "id_mismatch", count: 1 }]);
    });
  });

  const replyV1 = meshRequest("reply", words, limits);
  const replyV2 = meshRequest("reply", amount, { ...limits, version: 2 });
  const callV1 = meshRequest("call", words, { ...limits, response: replyV1 });
  const callV2 = meshRequest("call", amount, { ...limits, version: 2, response: replyV2 });

  test("each version of a request gets its own version of the response", async () => {
    const { mock, bob, nara, receive } = await startWith(callV1, callV2);
    nara.onRequest(callV1, ({ payload }) => payload);
    nara.onRequest(callV2, ({ payload }) => ({ amount: payload.amount + 1 }));
    await receive("mesh", bob.say(callV1, hello));
    await receive("mesh", bob.say(callV2, { amount: 1 }));
    expect(mock.sent.map((sent) => JSON.parse(sent.text))).toMatchObject([
      { kind: "reply", version: 1, payload: hello },
      { kind: "reply", version: 2, payload: { amount: 2 } },
    ]);
  });

  test("a response of another version does not resolve a request", async () => {
    const { mock, bob, nara } = await startWith(callV1, callV2);
    const response = nara.request(callV2, { amount: 1 }, { to: bob, timeoutMs: 1000 });
    await mock.clock.advance(0);
    const inReplyTo = JSON.parse(mock.sent[0]!.text).id;
    await mock.deliver(bob, replyV1, hello, { inReplyTo });
    await mock.deliver(bob, replyV2, { amount: 2 }, { inReplyTo });
    expect(await response).toMatchObject({ value: { payload: { amount: 2 } } });
  });

  test.for([
    [meshRequest("call", amount, limits), "declared twice"],
    [local("call", amount, { version: 2 }), "same transport"],
    [ephemeral("call", amount, { ...limits, topic, version: 2 }), "same transport"],
  ] as const)("conflicting declarations are rejected (%#)", ([other, message]) => {
    expect(() => createRegistry([callV1, other])).toThrow(message);
  });
});

describe("a local message", () => {
  const thought = local("thought", words);

  test("reaches the handlers of its version at once, even if one throws, and is not sent", async () => {
    const { mock, bob, nara } = await startWith(thought);
    nara.on(thought, () => {
      throw new Error("broken");
    });
    const received = [mock.record(thought), mock.record(local("thought", amount, { version: 2 }))];
    expect(nara.emit(thought, hello, { to: bob }).ok).toBe(true);
    expect(received).toMatchObject([[{ from: "alice", payload: hello }], []]);
    await mock.clock.advance(1000);
    expect([...mock.sent, ...mock.plaza.traffic]).toEqual([]);
  });

  test("is delivered in read-only mode", async () => {
    const { mock, nara } = await startWith(thought);
    nara.settings.preferences = { ...nara.settings.preferences, readOnly: true };
    const received = mock.record(thought);
    nara.emit(thought, hello);
    expect(received).toHaveLength(1);
  });

  test("may be declared by two copies of a module", async () => {
    const copy = local("thought", words);
    const { mock, nara } = await startWith(thought, copy);
    const received = mock.record(copy);
    nara.emit(thought, hello);
    expect(received).toHaveLength(1);
  });

  test.for(["mesh", peerTopic("alice"), topic])("cannot be injected over %s", async (path) => {
    const news = [1, 2].map((version) => ephemeral("news", words, { ...limits, topic, version }));
    const { mock, bob, receive } = await startWith(thought, ...news);
    const received = mock.record(thought);
    await receive(path, bob.say(thought, hello));
    expect(received).toEqual([]);
    expect(mock.runtime.drops.all()).toEqual([{ reason: "unknown_kind", count: 1 }]);
  });

  test("cannot be imitated by a network message with the same name", async () => {
    const namesake = meshRequest("thought", words, limits);
    const { mock, bob } = await startWith(namesake);
    const received = mock.record(thought);
    await mock.deliver(bob, namesake, hello);
    expect(received).toEqual([]);
  });
});
