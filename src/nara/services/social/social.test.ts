import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { utf8 } from "../../codec/utf8.ts";
import { social } from "../../events/social.ts";
import { eventKinds } from "../../events/sync-event.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { createMockRuntime } from "../../testing/mock-runtime.ts";

const chilled = { agreeableness: 50, sociability: 50, chill: 90 };
const tease = (actor: string, reason: string) => ({
  ...eventKinds.social.payload.zero(),
  type: "tease",
  actor,
  target: "carol",
  reason,
});

async function startListener() {
  const received: string[] = [];
  const contexts: ServiceContext[] = [];
  const listener = builtInService({
    name: "listener",
    setup(nara) {
      contexts.push(nara);
      nara.on(social, ({ payload }) => void received.push(payload.reason));
      return {};
    },
  });
  const crypto = createNobleCrypto();
  const mock = createMockRuntime({ services: [listener], crypto, personality: chilled });
  await mock.runtime.start();
  await mock.clock.advance(1);
  return { mock, received, nara: contexts[0]! };
}

test("incoming events are stored if the personality accepts them, and counted as drops otherwise", async () => {
  const { mock, received } = await startListener();
  const bob = mock.peer("bob");
  for (const reason of ["random", "comeback"]) {
    mock.plaza.inject("nara/plaza/social", utf8(bob.say(social, tease("bob", reason))));
  }
  await mock.clock.advance(10);
  await mock.runtime.settled();
  expect(received).toEqual(["comeback"]);
  expect(mock.runtime.drops.of("filtered")).toBe(1);
  expect(mock.runtime.ledger.count()).toBe(1);
});

test("own events are always published, but stored only if the personality accepts them", async () => {
  const { mock, nara } = await startListener();
  expect(nara.emit(social, tease("alice", "random")).ok).toBe(true);
  expect(mock.runtime.ledger.count()).toBe(0);
  expect(nara.emit(social, tease("alice", "comeback")).ok).toBe(true);
  expect(mock.runtime.ledger.count()).toBe(1);
  expect(mock.runtime.drops.total).toBe(0);
});

test("incoming teases are rate-limited to sixty per author and minute", async () => {
  const { mock, received } = await startListener();
  const bob = mock.peer("bob");
  for (let nth = 0; nth < 200; nth++) {
    const words = { ...tease("bob", "comeback"), target: `friend-${nth}` };
    mock.plaza.inject("nara/plaza/social", utf8(bob.say(social, words)));
  }
  await mock.clock.advance(10);
  await mock.runtime.settled();
  expect(received).toHaveLength(60);
  expect(mock.runtime.drops.of("rate_limited")).toBe(140);
  expect(mock.runtime.ledger.count()).toBe(60);
});
