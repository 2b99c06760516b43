/** Tests that an attacker cannot make the keyring use more memory than its limits allow. */
import { expect, test } from "vitest";
import { createKeyring, type KeyConflict, maxPins } from "../../src/nara/trust/keyring.ts";
import { alice, mallory, repeat } from "./attacked-nara.ts";

const longId = "a".repeat(4000);

test("a keyring stores no oversized id, whether pinned or only claimed", () => {
  const conflicts: KeyConflict[] = [];
  const keyring = createKeyring(alice, () => 0);
  keyring.onConflict((conflict) => conflicts.push(conflict));
  keyring.pin(mallory.name, longId, mallory.publicKey);
  keyring.pin(mallory.name, longId, keyring.keyOf(mallory.name)!, "duplicate");
  keyring.pin(alice.name, longId, mallory.publicKey);
  expect(keyring.ownersOfId(longId)).toEqual([]);
  expect(conflicts).toEqual([{ name: alice.name, times: 1 }]);
});

test("Sybil names and their ids stay within the capacity of the keyring", () => {
  const keyring = createKeyring(alice, () => 0);
  for (let index = 0; index < 2 * maxPins; index++) {
    keyring.pin(`key-${index}`, `id-${index}`, `key ${index}`, "newspaper");
  }
  expect(keyring.size).toBeLessThanOrEqual(maxPins);
  const ids = repeat(2 * maxPins, (index) => `id-${index}`).filter(keyring.nameOfId);
  expect(ids.length).toBeLessThan(maxPins);
});
