import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { msOf } from "../../base/nanoseconds.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { createMockRuntime } from "../../testing/mock-runtime.ts";
import { createNoteReturns, createNoteStore } from "./confidant.ts";
import { stashResponse } from "./messages.ts";

/**
 * Sets up a confidant that stores a note for bob. Bob rejects messages from unknown senders until
 * `opensAtMs`.
 */
function scene(opensAtMs: number) {
  let nara: ServiceContext | undefined;
  const triesMs: number[] = [];
  const startMs = 1_767_225_600_000;
  const mock = createMockRuntime({
    services: [
      builtInService({
        name: "returns",
        messages: [stashResponse],
        setup(context) {
          nara = context;
          return {};
        },
      }),
    ],
    crypto: createNobleCrypto(),
    mesh: {
      async send() {
        const atMs = msOf(mock.clock.nowNs()) - startMs;
        triesMs.push(atMs);
        return atMs < opensAtMs ? "server returned 401: unknown sender" : undefined;
      },
    },
  });
  const bob = mock.peer("bob");
  const noteStore = createNoteStore(() => 5);
  const sealed = { nonce: new Uint8Array(24), ciphertext: Uint8Array.of(1, 2, 3) };
  void noteStore.store(bob, { owner_id: bob.id, owner: "bob", ...sealed, ts: 1 }, 1);
  if (nara === undefined) throw new Error("no runtime");
  return { mock, bob, triesMs, returns: createNoteReturns(nara, noteStore) };
}

test("a note is sent back once, 100 to 599 ms after its owner has returned", async () => {
  const { mock, bob, triesMs, returns } = scene(0);
  returns.push(bob.name);
  returns.push(bob.name);
  await mock.clock.advance(60_000);
  expect(triesMs).toHaveLength(1);
  expect(triesMs[0]).toBeGreaterThanOrEqual(100);
  expect(triesMs[0]).toBeLessThan(600);
  expect(JSON.parse(mock.sent[0]?.text ?? "").payload).toMatchObject({ found: true, stored_at: 1 });
});

test("a rejected note is retried four times with exponential backoff", async () => {
  const { mock, bob, triesMs, returns } = scene(Number.POSITIVE_INFINITY);
  returns.push(bob.name);
  await mock.clock.advance(600_000);
  const [first = 0, ...later] = triesMs;
  expect(later.map((atMs) => atMs - first)).toEqual([2500, 7500, 17_500, 37_500]);
});

test("an accepted note is not sent again until the owner returns again", async () => {
  const { mock, bob, triesMs, returns } = scene(2000);
  returns.push(bob.name);
  await mock.clock.advance(60_000);
  expect(triesMs).toHaveLength(2);
  returns.push(bob.name);
  await mock.clock.advance(60_000);
  expect(triesMs).toHaveLength(3);
});

test("nothing is sent to an owner without a stored note", async () => {
  const { mock, triesMs, returns } = scene(0);
  returns.push("carol");
  await mock.clock.advance(60_000);
  expect(triesMs).toEqual([]);
});

test("a flood of hey_theres causes one more copy after 45 s", async () => {
  const { mock, bob, triesMs, returns } = scene(0);
  for (let count = 0; count < 100; count++) returns.pushAfterRestart(bob.name);
  await mock.clock.advance(600_000);
  expect(triesMs.map((atMs) => Math.floor(atMs / 1000))).toEqual([0, 45]);
});

test("a note that is deleted while it is being written stays deleted", async () => {
  const archived = new Set<string>();
  const noteStore = createNoteStore(() => 5);
  noteStore.useArchive({
    takeNotes: () => [],
    async save({ owner }) {
      noteStore.delete(owner.name);
      return archived.add(owner.name).size > 0;
    },
    delete: (name) => void archived.delete(name),
  });
  const store = (name: string) => {
    const sealed = { nonce: new Uint8Array(24), ciphertext: Uint8Array.of(1) };
    return noteStore.store(
      { name, id: name },
      { owner_id: name, owner: name, ...sealed, ts: 1 },
      1,
    );
  };
  expect((await store("bob")).ok).toBe(true);
  await expect.poll(() => [noteStore.count, archived.size]).toEqual([0, 0]);
});
