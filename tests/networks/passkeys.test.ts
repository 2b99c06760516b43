/** Tests what a user's devices know about their passkeys (docs/explanation/user-data.md). */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { createMemoryDevice } from "../../src/app/testing/memory-device.ts";
import { sha256Hex } from "../../src/nara/codec/sha256.ts";
import { readWrappedSoul } from "../../src/server/api/sync.ts";
import { createAppNetwork } from "../support/app-network.ts";
import { createInspectableStore } from "../support/inspectable-store.ts";
import { startPostNetwork } from "../support/post-network.ts";

test("every device learns the domain of a passkey", async () => {
  const { open, close, done } = await startPostNetwork();
  const phone = await open("ana");
  await done(phone.addLinkKey());
  await done(phone.addPasskey("b2".repeat(32), "nara.example"));
  await close(phone);
  const laptop = await open("ana", { deviceStore: createMemoryDevice() });
  expect(laptop.view().recoveryKeys.passkeyDomains).toEqual(["nara.example"]);
});

test("a passkey of commit 844327d5 stays registered, but counts on no domain", async () => {
  const { key, userData } = JSON.parse(
    readFileSync("tests/fixtures/844327d5/passkey.json", "utf8"),
  );
  const network = createAppNetwork();
  const store = createInspectableStore(network.clock);
  const { open, done } = await startPostNetwork({ store }, network);
  const ana = await open("ana");
  await done(ana.importUserData(JSON.stringify(userData)));
  await done(ana.syncNow());
  expect(await readWrappedSoul(store, sha256Hex(key))).toBeDefined();
  expect(ana.view().recoveryKeys.passkeyDomains).toEqual([]);
});
