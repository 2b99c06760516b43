import { expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { noLife } from "../../src/nara/neighbours/life-record.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import type { Draft, Message } from "../../src/nara/runtime/behaviour.ts";
import { builtInService } from "../../src/nara/runtime/service.ts";
import { howdy } from "../../src/nara/services/presence/howdy.ts";
import { createMockRuntime } from "../../src/nara/testing/mock-runtime.ts";
import { sampleStash, stashStore } from "../support/sample-stash.ts";
import { changeValue, tsNs } from "./support.ts";

const crypto = createNobleCrypto();

test("runtime messages: id, kind, author, target, time and payload are signed", async () => {
  const mock = createMockRuntime({ services: [sampleStash().service], crypto });
  const bob = mock.peer("bob");
  const payload = {
    owner_id: bob.id,
    owner: "bob",
    ts: 5,
    nonce: new Uint8Array(24),
    ciphertext: Uint8Array.of(1),
  };
  const text = bob.say(stashStore, payload);
  const { signature } = JSON.parse(text);
  const changes: readonly Partial<Draft>[] = [
    { toId: "another" },
    { tsNs: 5n },
    { toId: undefined },
    { fromId: "another" },
  ];
  for (const change of changes) {
    const altered = bob
      .say(stashStore, payload, change)
      .replace(/"signature":"[^"]*"/, `"signature":"${signature}"`);
    expect((await mock.runtime.receiveFromPeer(altered)).type).toBe("dropped");
  }
  for (const [field, value] of Object.entries(payload)) {
    const other = value instanceof Uint8Array ? Uint8Array.of(9) : changeValue(value);
    const altered = bob
      .say(stashStore, { ...payload, [field]: other })
      .replace(/"signature":"[^"]*"/, `"signature":"${signature}"`);
    expect(await mock.runtime.receiveFromPeer(altered)).toMatchObject({
      reason: "invalid_signature",
    });
  }
  const renamed = text.replace('"kind":"stash:store"', '"kind":"stash:ack"');
  expect((await mock.runtime.receiveFromPeer(renamed)).type).toBe("dropped");
  expect((await mock.runtime.receiveFromPeer(text)).type).toBe("accepted");
});

test("a handler cannot change a message or its nested values", async () => {
  const attempts: string[] = [];
  const attempt = (change: () => unknown): void => {
    try {
      change();
      attempts.push("altered");
    } catch (error) {
      attempts.push(error instanceof TypeError ? "rejected" : "other");
    }
  };
  const changingService = builtInService({
    name: "meddler",
    messages: [howdy],
    setup(nara) {
      nara.on(howdy, (message) => {
        const { payload } = message;
        const observations = payload.me.observations as Map<string, unknown>;
        attempt(() => Object.assign(message, { from: "mallory" }));
        attempt(() => Object.assign(payload, { to: "mallory" }));
        attempt(() => Object.assign(payload.me.personality, { chill: 0 }));
        attempt(() => Object.assign(observations.get("carol") as object, { restarts: 9 }));
        attempt(() => observations.set("carol", noLife));
        attempt(() => observations.delete("carol"));
        attempt(() => observations.clear());
      });
      return {};
    },
  });
  const mock = createMockRuntime({ services: [changingService], crypto });
  await mock.runtime.start();
  await mock.clock.advance(10);
  const bob = mock.peer("bob");
  const observations = new Map([["carol", noLife]]);
  const me = { ...zeroStatus, publicKey: bob.publicKey, id: bob.id, observations };
  const payload = { from: "bob", to: "carol", seq: 1, you: noLife, neighbours: [] };
  const overrides: Partial<Draft> = { to: "carol" };
  const draft = {
    kind: "howdy",
    version: 1,
    tsNs,
    from: "bob",
    fromId: "",
    toId: undefined,
    inReplyTo: undefined,
    id: "",
    contentKey: undefined,
    signature: "",
    to: "carol",
    ...overrides,
    payload: { ...payload, me, signature: "" },
  } satisfies Message;
  const signature = encodeBase64(bob.keyPair.sign(howdy.envelope.signedBytes(draft)));
  const text = howdy.envelope.encode({ ...draft, signature });
  mock.plaza.inject("nara/plaza/howdy", utf8(text));
  await mock.clock.advance(10);
  await mock.runtime.settled();
  expect(attempts).toEqual(Array.from({ length: 7 }, () => "rejected"));
});
