import { expect, test } from "vitest";
import { createKeyring, type KeyConflict, maxIntroducedByOne } from "./keyring.ts";

const me = { name: "me", id: "my-id", publicKey: "my-key" };

test("the first key for a name is pinned, and any other is refused and recorded", () => {
  const conflicts: KeyConflict[] = [];
  const keyring = createKeyring(me, () => 0, {
    onConflict: (conflict) => void conflicts.push(conflict),
  });
  expect(keyring.pin("alice", "", "key-a")).toBe("pinned");
  expect(keyring.pin("alice", "", "key-a")).toBe("known");
  expect(keyring.pin("alice", "", "key-m")).toBe("key_conflict");
  expect(keyring.keyOf("alice")).toBe("key-a");
  expect(conflicts).toEqual([{ name: "alice", times: 1 }]);
});

test("an id can be added later, and then belongs to its name and key", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alice", "", "key-a");
  expect(keyring.pin("alice", "id-a", "key-a")).toBe("known");
  expect(keyring.idOf("alice")).toBe("id-a");
  expect(keyring.keyOfId("id-a")).toBe("key-a");
  expect(keyring.nameOfId("id-a")).toBe("alice");
  expect(keyring.pin("alice", "id-b", "key-a")).toBe("known");
  expect(keyring.idOf("alice")).toBe("id-a");
});

test("a nara that claims the id of another one is known without an id", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("mallory", "id-a", "key-m");
  expect(keyring.pin("alice", "id-a", "key-a")).toBe("pinned");
  expect([keyring.keyOf("alice"), keyring.idOf("alice")]).toEqual(["key-a", ""]);
  expect(keyring.nameOfId("id-a")).toBe("mallory");
  expect(keyring.conflictsOf("alice")).toBe(1);
});

test("an id belongs to a nara with standing, even if others claimed it first", () => {
  const keyring = createKeyring(me, () => 0, { hasStanding: (publicKey) => publicKey === "key-a" });
  keyring.pin("mallory", "id-a", "key-m");
  keyring.pin("alice", "id-a", "key-a");
  expect(keyring.nameOfId("id-a")).toBe("alice");
  keyring.pin("mallory", "id-a", "key-m");
  expect([keyring.idOf("alice"), keyring.idOf("mallory")]).toEqual(["id-a", ""]);
});

test("false claims do not push out the owner of an id who has standing", () => {
  const keyring = createKeyring(me, () => 0, { hasStanding: (publicKey) => publicKey === "key-v" });
  keyring.claimId("id-v", { name: "voter", publicKey: "key-v" });
  for (let index = 0; index < 9; index++)
    keyring.claimId("id-v", { name: `free-${index}`, publicKey: `key-${index}` });
  expect(keyring.ownersOfId("id-v")[0]?.name).toBe("voter");
});

test("the key of a guide replaces another one, and stays until it is no guide", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("guide", "id-g", "key-m");
  keyring.pinGuides([{ name: "guide", publicKey: "key-g" }]);
  expect([keyring.keyOf("guide"), keyring.idOf("guide")]).toEqual(["key-g", ""]);
  expect(keyring.pin("guide", "", "key-m")).toBe("key_conflict");
  keyring.forget("guide");
  expect(keyring.keyOf("guide")).toBe("key-g");
  keyring.pinGuides([]);
  keyring.forget("guide");
  expect(keyring.keyOf("guide")).toBeUndefined();
});

test("one key can have two names", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alice", "id-a", "key-a");
  expect(keyring.pin("alice-again", "id-b", "key-a")).toBe("pinned");
});

test("an id from a newspaper is given up when its key proves another name", () => {
  const keyring = createKeyring(me, () => 0);
  const nameIsSigned = false;
  expect(keyring.pin("echo", "id-a", "key-a", nameIsSigned)).toBe("pinned");
  expect(keyring.pin("another-echo", "id-a", "key-a", nameIsSigned)).toBe("id_conflict");
  expect(keyring.pin("alice", "", "key-a")).toBe("pinned");
  expect(keyring.pin("alice", "id-a", "key-a", nameIsSigned)).toBe("known");
  expect(keyring.nameOfId("id-a")).toBe("alice");
  expect(keyring.idOf("echo")).toBe("");
  expect(keyring.pin("echo", "id-a", "key-a", nameIsSigned)).toBe("id_conflict");
  keyring.forget("echo");
  expect(keyring.keyOfId("id-a")).toBe("key-a");
});

test("judge changes nothing", () => {
  const keyring = createKeyring(me, () => 0);
  expect(keyring.judge("alice", "id-a", "key-a")).toBe("pinned");
  expect(keyring.keyOf("alice")).toBeUndefined();
  keyring.pin("alice", "id-a", "key-a");
  expect(keyring.judge("alice", "id-a", "key-m")).toBe("key_conflict");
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
  expect(keyring.pin("alice", "id-a", "key-b")).toBe("pinned");
});

test("the number of recorded conflicts is limited", () => {
  let recorded = 0;
  const keyring = createKeyring(me, () => 0, { onConflict: () => void recorded++ });
  for (let index = 0; index < 2000; index++) {
    keyring.pin(`name-${index}`, "", "key");
    keyring.pin(`name-${index}`, "", "key-m");
  }
  expect(recorded).toBe(500);
});

test("at most ten thousand names are pinned, and none is displaced", () => {
  const keyring = createKeyring(me, () => 0);
  for (let index = 0; index < 10_500; index++) keyring.pin(`name-${index}`, "", "key");
  expect(keyring.size).toBe(10_000);
  expect(keyring.pin("latecomer", "", "key")).toBe("too_many_neighbours");
  expect(keyring.pin("name-0", "id-0", "key")).toBe("known");
});

test("the callback is called for every conflict", () => {
  const conflicts: string[] = [];
  const keyring = createKeyring(me, () => 0, {
    onConflict: ({ name, times }) => void conflicts.push(`${name} ${times}`),
  });
  keyring.pin("alice", "", "key-a");
  keyring.pin("alice", "", "key-m");
  keyring.pin("alice", "", "key-n");
  expect(conflicts).toEqual(["alice 1", "alice 2"]);
});

test("one introducer can add a limited number of names, and others can still add theirs", () => {
  const keyring = createKeyring(me, () => 0);
  for (let index = 0; index < maxIntroducedByOne; index++) {
    expect(keyring.pinIntroduced(`ghost-${index}`, `key-${index}`, "mallory")).toBe("pinned");
  }
  expect(keyring.pinIntroduced("one-more", "key-x", "mallory")).toBe("too_many_introduced");
  expect(keyring.pinIntroduced("ghost-0", "key-0", "mallory")).toBe("known");
  expect(keyring.pinIntroduced("ghost-0", "another-key", "mallory")).toBe("key_conflict");
  expect(keyring.pinIntroduced("carol", "key-c", "bob")).toBe("pinned");
});

test("a nara that sends an event itself, or is forgotten, no longer counts for its introducer", () => {
  const keyring = createKeyring(me, () => 0);
  for (let index = 0; index < maxIntroducedByOne; index++)
    keyring.pinIntroduced(`n-${index}`, "key", "bob");
  expect(keyring.pin("n-0", "id-0", "key")).toBe("known");
  keyring.forget("n-1");
  expect(keyring.pinIntroduced("carol", "key-c", "bob")).toBe("pinned");
  expect(keyring.pinIntroduced("dave", "key-d", "bob")).toBe("pinned");
  expect(keyring.pinIntroduced("erin", "key-e", "bob")).toBe("too_many_introduced");
});

test("introducers without standing can use a quarter of the keyring, and all together half", () => {
  const hasStanding = (publicKey: string) => publicKey.startsWith("key-of-guide");
  const keyring = createKeyring(me, () => 0, { hasStanding });
  const introduceMany = (introducer: string) => {
    for (let index = 0; index < 12_000; index++) {
      const name = `${introducer}-knows-${index}`;
      keyring.pinIntroduced(name, `key-${index}`, `${introducer}-${index % 100}`);
    }
  };
  introduceMany("stranger");
  expect(keyring.size).toBe(2501);
  for (let index = 0; index < 100; index++) {
    keyring.pin(`guide-${index}`, "", `key-of-guide-${index}`);
  }
  introduceMany("guide");
  expect(keyring.size).toBe(5101);
  expect(keyring.pin("alice", "", "key-a")).toBe("pinned");
});

test("a name that nobody has proved belongs to the key of the latest newspaper", () => {
  const keyring = createKeyring(me, () => 0);
  const nameIsSigned = false;
  keyring.pin("bob", "id-x", "key-x", nameIsSigned);
  expect(keyring.judge("bob", "id-b", "key-b", nameIsSigned)).toBe("pinned");
  expect(keyring.pin("bob", "id-b", "key-b", nameIsSigned)).toBe("pinned");
  expect([keyring.keyOf("bob"), keyring.idOf("bob")]).toEqual(["key-b", "id-b"]);
  expect(keyring.nameOfId("id-x")).toBeUndefined();
  keyring.confirm("bob", "key-b");
  expect(keyring.pin("bob", "id-x", "key-x", nameIsSigned)).toBe("key_conflict");
  expect(keyring.keyOf("bob")).toBe("key-b");
});

test("a name that nobody has proved is given to the first key that proves it, and stays there", () => {
  const keyring = createKeyring(me, () => 0);
  const nameIsSigned = false;
  expect(keyring.pin("bob", "id-x", "key-x", nameIsSigned)).toBe("pinned");
  expect(keyring.judge("bob", "id-b", "key-b")).toBe("pinned");
  expect(keyring.pin("bob", "id-b", "key-b")).toBe("pinned");
  expect([keyring.keyOf("bob"), keyring.idOf("bob")]).toEqual(["key-b", "id-b"]);
  expect(keyring.keyOfId("id-x")).toBeUndefined();
  expect(keyring.pin("bob", "", "key-x", nameIsSigned)).toBe("key_conflict");
  expect(keyring.pin("bob", "", "key-m")).toBe("key_conflict");
  expect(keyring.keyOf("bob")).toBe("key-b");
});

test("a signature proves a name only with the pinned key", () => {
  const keyring = createKeyring(me, () => 0);
  const nameIsSigned = false;
  keyring.pin("carol", "", "key-c", nameIsSigned);
  keyring.confirm("carol", "key-m");
  keyring.confirm("nobody", "key-m");
  expect(keyring.judge("carol", "", "key-m")).toBe("pinned");
  expect(keyring.isProven("carol")).toBe(false);
  keyring.confirm("carol", "key-c");
  expect(keyring.isProven("carol")).toBe(true);
  expect(keyring.pin("carol", "", "key-m")).toBe("key_conflict");
  expect(keyring.keyOf("carol")).toBe("key-c");
});

test("a key keeps its main name if somebody takes over a copy of its newspaper", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alias", "id-a", "key-a", false);
  expect(keyring.keyOfMainName("alias")).toBe("key-a");
  keyring.pinIntroduced("alias", "key-m", "mallory");
  expect(keyring.keyOfId("id-a")).toBeUndefined();
  keyring.pin("alice", "", "key-a");
  expect(keyring.keyOfMainName("alice")).toBe("key-a");
});

test("if the main name of a key is forgotten, the next confirmed name replaces it", () => {
  const keyring = createKeyring(me, () => 0);
  for (const name of ["alice", "alias", "other"]) keyring.pin(name, "", "key-a");
  keyring.forget("alice");
  keyring.pin("alice", "", "key-m");
  keyring.confirm("other", "key-a");
  expect(["alias", "other"].map(keyring.keyOfMainName)).toEqual([undefined, "key-a"]);
});

test("the name of a guide is the main name of its key", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pin("alias", "", "key-a");
  expect(keyring.keyOfMainName("alias")).toBe("key-a");
  keyring.pinGuides([{ name: "alice", publicKey: "key-a" }]);
  expect(keyring.keyOfMainName("alice")).toBe("key-a");
  expect(keyring.keyOfMainName("alias")).toBeUndefined();
});

test("a name that was introduced without a signature does not stay the main name", () => {
  const keyring = createKeyring(me, () => 0);
  keyring.pinIntroduced("alias", "key-a", "mallory", false);
  keyring.pinIntroduced("alias", "key-a", "mallory", false);
  expect(keyring.keyOfMainName("alias")).toBe("key-a");
  keyring.pin("alice", "", "key-a");
  expect(keyring.keyOfMainName("alice")).toBe("key-a");
});

test("a nara whose id is pinned cannot be named as the owner of another id", () => {
  const keyring = createKeyring(me, () => 0);
  const alice = { name: "alice", publicKey: "key-a" };
  keyring.pin("alice", "id-a", "key-a");
  keyring.claimId("id-v", alice);
  expect(keyring.ownersOfId("id-v")).toEqual([]);
  keyring.claimId("id-a", alice);
  keyring.forget("alice");
  expect(keyring.ownersOfId("id-a")).toEqual([alice]);
});
