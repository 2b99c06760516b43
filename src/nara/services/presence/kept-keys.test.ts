import { expect, test } from "vitest";
import { createNeighbourhood, maxNeighbours } from "../../neighbours/neighbourhood.ts";
import { createVirtualClock } from "../../testing/virtual-clock.ts";
import { createKeyring, maxIntroduced, nearlyFullPins } from "../../trust/keyring.ts";
import { createStanding } from "../../trust/standing.ts";
import { createKeptKeys, maxKeptKeys } from "./kept-keys.ts";
import { stranger } from "./presence-change.ts";

function setUp() {
  const clock = createVirtualClock();
  const me = { name: "bob", id: "bob's id", publicKey: "bob's key" };
  const keyring = createKeyring(me, clock.monotonicMs);
  const standing = createStanding({ me: me.publicKey, keyring });
  standing.setGuides(["a guide's key"]);
  const neighbourhood = createNeighbourhood({ standing });
  const ownersOfNotes = new Set<string>();
  const keptKeys = createKeptKeys({ nara: { clock, keyring, standing }, neighbourhood }, (name) =>
    ownersOfNotes.has(name),
  );
  const pinAndKeep = (name: string): void => {
    keyring.pin(name, "", `${name}'s key`);
    keptKeys.keep(name);
  };
  return { clock, keyring, standing, neighbourhood, ownersOfNotes, keptKeys, pinAndKeep };
}

test("a key is kept for a week", async () => {
  const { clock, keyring, keptKeys, pinAndKeep } = setUp();
  pinAndKeep("alice");
  await clock.pass({ hours: 7 * 24 });
  keptKeys.forgetOld();
  expect(keyring.keyOf("alice")).toBe("alice's key");
  await clock.pass({ minutes: 1 });
  keptKeys.forgetOld();
  expect(keyring.keyOf("alice")).toBeUndefined();
});

test("a key is kept as long as the note of its owner", async () => {
  const { clock, keyring, ownersOfNotes, keptKeys, pinAndKeep } = setUp();
  pinAndKeep("alice");
  ownersOfNotes.add("alice");
  await clock.pass({ hours: 200 });
  keptKeys.forgetOld();
  expect(keyring.keyOf("alice")).toBe("alice's key");
  ownersOfNotes.clear();
  keptKeys.forgetOld();
  expect(keyring.keyOf("alice")).toBeUndefined();
});

test("the key of a nara that is a neighbour again is not forgotten", async () => {
  const { clock, keyring, neighbourhood, keptKeys, pinAndKeep } = setUp();
  pinAndKeep("alice");
  neighbourhood.put(stranger("alice"));
  await clock.pass({ hours: 7 * 24 + 1 });
  keptKeys.forgetOld();
  expect(keptKeys.has("alice")).toBe(false);
  expect(keyring.keyOf("alice")).toBe("alice's key");
});

test("if there are too many keys, those of naras that were online for longest are kept", () => {
  const { keyring, standing, keptKeys, pinAndKeep } = setUp();
  keyring.pin("alice", "", "alice's key");
  standing.minutePassed([{ name: "alice", isOnline: true }]);
  keptKeys.keep("alice");
  for (let count = 0; count < maxKeptKeys; count++) pinAndKeep(`invented-${count}`);
  expect(keyring.keyOf("alice")).toBe("alice's key");
  expect(keyring.keyOf("invented-0")).toBeUndefined();
  expect(keyring.keyOf("invented-1")).toBe("invented-1's key");
});

test("many other keys cannot push out the key of a nara whose note is kept", () => {
  const { keyring, ownersOfNotes, pinAndKeep } = setUp();
  ownersOfNotes.add("alice");
  pinAndKeep("alice");
  for (let at = 0; at < maxKeptKeys; at++) pinAndKeep(`free-${at}`);
  expect(keyring.keyOf("alice")).toBe("alice's key");
  expect(keyring.keyOf("free-0")).toBeUndefined();
});

test("the keys of neighbours, kept keys and introduced keys together do not make the keyring nearly full", () => {
  expect(maxNeighbours + maxKeptKeys + maxIntroduced).toBeLessThan(nearlyFullPins);
});
