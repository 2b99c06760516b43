/** Messages that make the keyring keep more than its limits intend. */
import { expect, test } from "vitest";
import {
  createKeyring,
  type KeyConflict,
  maxIntroducedByOne,
} from "../../src/nara/trust/keyring.ts";
import { alice, mallory } from "./attacked-nara.ts";

const longId = "a".repeat(4000);

test("a keyring keeps no long id, whether it is pinned or only claimed", () => {
  const conflicts: KeyConflict[] = [];
  const keyring = createKeyring(alice, () => 0, {
    onConflict: (conflict) => conflicts.push(conflict),
  });
  keyring.claimId(longId, mallory);
  keyring.pin(mallory.name, longId, mallory.publicKey);
  keyring.pin(alice.name, longId, mallory.publicKey);
  expect(keyring.ownersOfId(longId)).toEqual([]);
  expect(conflicts).toEqual([{ name: alice.name, times: 1 }]);
});

test("a message that does not sign the name of its author frees no place for introduced names", () => {
  const keyring = createKeyring(alice, () => 0);
  for (let index = 0; index < maxIntroducedByOne; index++) {
    keyring.pinIntroduced(`key-${index}`, `key ${index}`, mallory.name);
    keyring.pin(`key-${index}`, `id-${index}`, `key ${index}`, false);
  }
  expect(keyring.pinIntroduced("one-more", "its key", mallory.name)).toBe("too_many_introduced");
});
