/** Tests what a user's devices know about their recovery keys (docs/explanation/user-data.md). */
import { expect, test } from "vitest";
import { unwrapSoul } from "../../../src/app/base/ciphers.ts";
import { createMemoryDevice } from "../../../src/app/testing/memory-device.ts";
import { sha256Hex } from "../../../src/nara/codec/sha256.ts";
import { readWrappedSoul } from "../../../src/server/api/sync.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { createInspectableStore } from "../../support/inspectable-store.ts";
import { startPostNetwork } from "../../support/post-network.ts";

test("every device learns the domain of a passkey", async () => {
  const { open, close, done } = await startPostNetwork();
  const phone = await open("ana");
  await done(phone.addLinkKey());
  await done(phone.addPasskey("b2".repeat(32), "nara.example"));
  await close(phone);
  const laptop = await open("ana", { deviceStore: createMemoryDevice() });
  expect(laptop.view().recoveryKeys.all).toMatchObject([
    { type: "link" },
    { type: "passkey", domain: "nara.example" },
  ]);
});

test("a recovery link carries the current nickname, unless that is too long for the server", async () => {
  const network = createAppNetwork();
  const store = createInspectableStore(network.clock);
  const { open, done } = await startPostNetwork({ store }, network);
  const ana = await open("ana");
  const key = await done(ana.addLinkKey());
  for (const [nickname, shown] of [
    ["Ana", "Ana"],
    ["👨‍👩‍👧‍👦".repeat(32), undefined],
  ] as const) {
    await done(ana.setPreferences({ nickname }));
    await done(ana.syncNow());
    const wrapped = await readWrappedSoul(store, sha256Hex(key));
    expect(unwrapSoul(wrapped ?? "", key, createSeededRandom(1))).toMatchObject({
      name: "ana",
      nickname: shown,
    });
  }
});
