import { expect, test } from "vitest";
import { mintSoul } from "../testing/mint-soul.ts";
import {
  createIdentity,
  type Identity,
  identityNamed,
  mintIdentity,
  renamedIdentity,
} from "./identity.ts";
import { bindSoul } from "./soul.ts";

const soul = mintSoul(new Uint8Array(32).fill(3), "alice");

test("the same soul and name give the same nara", () => {
  expect(createIdentity(soul, "alice")).toEqual(createIdentity({ ...soul }, "alice"));
});

test("under another name a nara keeps its personality, but not its id and bond", () => {
  const alice = createIdentity(soul, "alice");
  const impostor = createIdentity(soul, "bob");
  expect(impostor.personality).toEqual(alice.personality);
  expect(impostor.id).not.toBe(alice.id);
  expect([alice.bondValid, impostor.bondValid]).toEqual([true, false]);
});

test("a soul that is bound to a new name has a valid bond again", () => {
  expect(createIdentity(bindSoul(soul.seed, "bob"), "bob").bondValid).toBe(true);
});

test("a new nara has a name from its soul, and keeps it when its soul is read again", () => {
  const minted = mintIdentity(new Uint8Array(32).fill(1));
  expect(minted.name).toMatch(/^[a-z]+-[a-z]+-\d{3}$/);
  expect(minted.bondValid).toBe(true);
  for (const givenName of ["", "localhost", minted.name]) {
    expect(identityNamed(minted.soul, givenName)).toEqual({ ...minted, isNewborn: false });
  }
});

test("a soul accepts any valid own name, but a name that only peers may have requires a valid bond", () => {
  expect(identityNamed(soul, "bob")).toMatchObject({ name: "bob", bondValid: false });
  expect(identityNamed(soul, "Río")).toBeUndefined();
  expect(identityNamed(bindSoul(soul.seed, "Río"), "Río")).toMatchObject({ name: "Río" });
  expect(identityNamed(bindSoul(soul.seed, "a b"), "a b")).toBeUndefined();
});

function renamed(identity: Identity, name: string): Identity {
  const result = renamedIdentity(identity, name);
  if (!result.ok) throw new Error(result.error.code);
  return result.value;
}

test("renaming changes the seed, and renaming back restores the original soul", () => {
  const alice = createIdentity(bindSoul(new Uint8Array(32).fill(7), "alice"), "alice");
  const carol = renamed(renamed(alice, "bob"), "carol");
  expect(carol.soul.seed).not.toEqual(alice.soul.seed);
  expect(renamed(carol, "alice").soulText).toBe(alice.soulText);
});
