import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { listClaim, signList } from "../sync/event-list.ts";
import { testIdentityNamed } from "../testing/mesh-nara.ts";
import { createKeyring, type KeyConflict, maxPins, verifyListAndConfirmName } from "./keyring.ts";

const me = { name: "me", id: "my-id", publicKey: "my-key" };
const keyringThatTrusts = (trusted: string) =>
  createKeyring(me, () => 0, { tierOf: (name) => (name === trusted ? "trusted" : "new") });

test("the first key for a name is pinned, and any other is rejected and recorded", () => {
  const conflicts: KeyConflict[] = [];
  const keyring = createKeyring(me, () => 0);
  keyring.onConflict((conflict) => void conflicts.push(conflict));
  expect(keyring.pin("alice", undefined, "key-a")).toBeUndefined();
  expect(keyring.pin("alice", undefined, "key-a")).toBeUndefined();
  expect(keyring.pin("alice", undefined, "key-m")).toBe("key_conflict");
  expect(keyring.keyOf("alice")).toBe("key-a");
  expect(conflicts).toEqual([{ name: "alice", times: 1 }]);
});

test("an id can be added later, and then belongs to its name and key", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alice", undefined, "key-a");
  expect(keyring.pin("alice", "id-a", "key-a")).toBeUndefined();
  expect(keyring.idOf("alice")).toBe("id-a");
  expect(keyring.keyOfId("id-a")).toBe("key-a");
  expect(keyring.nameOfId("id-a")).toBe("alice");
  expect(keyring.pin("alice", "id-b", "key-a")).toBeUndefined();
  expect(keyring.idOf("alice")).toBe("id-a");
});

test("a nara that claims the id of another one is known without an id", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("mallory", "id-a", "key-m");
  expect(keyring.pin("alice", "id-a", "key-a")).toBeUndefined();
  expect([keyring.keyOf("alice"), keyring.idOf("alice")]).toEqual(["key-a", undefined]);
  expect(keyring.nameOfId("id-a")).toBe("mallory");
  expect(keyring.conflictsOf("alice")).toBe(1);
});

test("an id belongs to a trusted nara, even if others claimed it first", () => {
  const keyring = keyringThatTrusts("alice");
  keyring.pin("mallory", "id-a", "key-m");
  keyring.pin("alice", "id-a", "key-a");
  expect(keyring.nameOfId("id-a")).toBe("alice");
  keyring.pin("mallory", "id-a", "key-m");
  expect([keyring.idOf("alice"), keyring.idOf("mallory")]).toEqual(["id-a", undefined]);
});

test("false claims do not push out the trusted owner of an id", () => {
  const keyring = keyringThatTrusts("voter");
  for (const name of ["voter", ...Array.from({ length: 9 }, (_, index) => `free-${index}`)]) {
    keyring.pin(name, undefined, `key-${name}`);
    keyring.pin(name, "id-v", keyring.keyOf(name)!, "duplicate");
  }
  expect(keyring.ownersOfId("id-v")[0]?.name).toBe("voter");
});

test("a key from the server replaces a pinned key, except this nara's own", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("resident", "id-g", "key-m");
  keyring.pin("resident", undefined, "key-g", "server");
  expect([keyring.keyOf("resident"), keyring.idOf("resident")]).toEqual(["key-g", undefined]);
  expect(keyring.pin("resident", undefined, "key-m")).toBe("key_conflict");
  keyring.pin("me", undefined, "key-g", "server");
  expect(keyring.keyOf("me")).toBe("my-key");
});

test("one key can have two names", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alice", "id-a", "key-a");
  expect(keyring.pin("alice-again", "id-b", "key-a")).toBeUndefined();
});

test("an id from a newspaper is given up when its key proves another name", () => {
  const keyring = createKeyring(me, () => 0);
  expect(keyring.pin("echo", "id-a", "key-a", "newspaper")).toBeUndefined();
  expect(keyring.pin("another-echo", "id-a", "key-a", "newspaper")).toBe("id_conflict");
  expect(keyring.pin("alice", undefined, "key-a")).toBeUndefined();
  expect(keyring.pin("alice", "id-a", "key-a", "newspaper")).toBeUndefined();
  expect(keyring.nameOfId("id-a")).toBe("alice");
  expect(keyring.idOf("echo")).toBeUndefined();
  expect(keyring.pin("echo", "id-a", "key-a", "newspaper")).toBe("id_conflict");
  keyring.forget("echo");
  expect(keyring.keyOfId("id-a")).toBe("key-a");
});

test("a dry run of pinning changes nothing", () => {
  const keyring = createKeyring(me, () => 0);
  expect(keyring.checkPin("alice", "id-a", "key-a")).toBeUndefined();
  expect(keyring.keyOf("alice")).toBeUndefined();
  keyring.pin("alice", "id-a", "key-a");
  expect(keyring.checkPin("alice", "id-a", "key-m")).toBe("key_conflict");
  expect(keyring.conflictsOf("alice")).toBe(0);
});

test("the own name and id cannot be taken or forgotten", () => {
  const keyring = createKeyring(me, () => 0);
  expect(keyring.pin("me", "my-id", "key-m")).toBe("key_conflict");
  keyring.pin("mallory", "my-id", "key-m");
  expect(keyring.nameOfId("my-id")).toBe("me");
  keyring.forget("me");
  expect(keyring.keyOf("me")).toBe("my-key");
});

test("a forgotten name can be pinned to another key", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alice", "id-a", "key-a");
  keyring.forget("alice");
  expect(keyring.pin("alice", "id-a", "key-b")).toBeUndefined();
});

test("a flood of names evicts no trusted nara, and leaves capacity for a latecomer", () => {
  const keyring = keyringThatTrusts("alice");
  keyring.pin("alice", undefined, "key-a");
  for (let index = 0; index < 2 * maxPins; index++) keyring.pin(`name-${index}`, undefined, "key");
  expect(keyring.size).toBeLessThanOrEqual(maxPins);
  expect([keyring.keyOf("me"), keyring.keyOf("alice")]).toEqual(["my-key", "key-a"]);
  expect(keyring.pin("latecomer", undefined, "key")).toBeUndefined();
});

test("the callback is called for every conflict", () => {
  const conflicts: string[] = [];
  const keyring = createKeyring(me, () => 0);
  keyring.onConflict(({ name, times }) => void conflicts.push(`${name} ${times}`));
  keyring.pin("alice", undefined, "key-a");
  keyring.pin("alice", undefined, "key-m");
  keyring.pin("alice", undefined, "key-n");
  expect(conflicts).toEqual(["alice 1", "alice 2"]);
});

test("a name that nobody has proved belongs to the key of the latest newspaper", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("bob", "id-x", "key-x", "newspaper");
  expect(keyring.checkPin("bob", "id-b", "key-b", "newspaper")).toBeUndefined();
  expect(keyring.pin("bob", "id-b", "key-b", "newspaper")).toBeUndefined();
  expect([keyring.keyOf("bob"), keyring.idOf("bob")]).toEqual(["key-b", "id-b"]);
  expect(keyring.nameOfId("id-x")).toBeUndefined();
  keyring.pin("bob", undefined, "key-b", "signature");
  expect(keyring.pin("bob", "id-x", "key-x", "newspaper")).toBe("key_conflict");
  expect(keyring.keyOf("bob")).toBe("key-b");
});

test("a name that nobody has proved is given to the first key that proves it, and stays there", () => {
  const keyring = createKeyring(me, () => 0);
  expect(keyring.pin("bob", "id-x", "key-x", "newspaper")).toBeUndefined();
  expect(keyring.checkPin("bob", "id-b", "key-b")).toBeUndefined();
  expect(keyring.pin("bob", "id-b", "key-b")).toBeUndefined();
  expect([keyring.keyOf("bob"), keyring.idOf("bob")]).toEqual(["key-b", "id-b"]);
  expect(keyring.keyOfId("id-x")).toBeUndefined();
  expect(keyring.pin("bob", undefined, "key-x", "newspaper")).toBe("key_conflict");
  expect(keyring.pin("bob", undefined, "key-m")).toBe("key_conflict");
  expect(keyring.keyOf("bob")).toBe("key-b");
});

test("a signature proves a name only with the pinned key", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("carol", undefined, "key-c", "newspaper");
  keyring.pin("carol", undefined, "key-m", "signature");
  keyring.pin("nobody", undefined, "key-m", "signature");
  expect(keyring.checkPin("carol", undefined, "key-m")).toBeUndefined();
  expect(keyring.isProven("carol")).toBe(false);
  keyring.pin("carol", undefined, "key-c", "signature");
  expect(keyring.isProven("carol")).toBe(true);
  expect(keyring.pin("carol", undefined, "key-m")).toBe("key_conflict");
  expect(keyring.keyOf("carol")).toBe("key-c");
});

test("a nara whose id is pinned cannot be named as the owner of another id", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alice", "id-a", "key-a");
  keyring.pin("alice", "id-v", keyring.keyOf("alice")!, "duplicate");
  expect(keyring.ownersOfId("id-v")).toEqual([]);
});

const bob = testIdentityNamed("bob");

/** Starts verifying a list in bob's name, while his key is pinned only provisionally. */
function beginVerification(signer = bob) {
  const keyring = createKeyring(testIdentityNamed("alice"), () => 0);
  keyring.pin("bob", undefined, bob.publicKey, "newspaper");
  const signature = signList("bob", [], signer.keyPair);
  const isSigned = verifyListAndConfirmName(
    { directory: keyring, crypto: createNobleCrypto() },
    "bob",
    (publicKey) => listClaim("bob", [], signature, publicKey),
  );
  return { keyring, isSigned };
}

test("a valid signature proves the name", async () => {
  const { keyring, isSigned } = beginVerification();
  expect([await isSigned, keyring.isProven("bob")]).toEqual([true, true]);
});

test("the signature of another key proves nothing", async () => {
  const { keyring, isSigned } = beginVerification(testIdentityNamed("mallory"));
  expect([await isSigned, keyring.isProven("bob")]).toEqual([false, false]);
});

test("a list is rejected if the name's key changes during verification", async () => {
  const { keyring, isSigned } = beginVerification();
  keyring.pin("bob", undefined, "the key of the real bob");
  expect(await isSigned).toBe(false);
});

test("a provisional name keeps its key from other names only while its newspapers arrive", () => {
  let nowMs = 0;
  const keyring = createKeyring({ name: "me", id: "my id", publicKey: "my key" }, () => nowMs);
  const receiveNewspaper = (name: string) => keyring.pin(name, "id", "key", "newspaper");
  for (; nowMs < 3_600_000; nowMs += 300_000) receiveNewspaper("alias");
  expect(receiveNewspaper("bob")).toBe("id_conflict");
  nowMs += 600_000;
  expect(receiveNewspaper("bob")).toBeUndefined();
  expect(keyring.nameOfId("id")).toBe("bob");
});
