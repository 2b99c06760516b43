import { expect, test } from "vitest";
import { english } from "../base/texts.ts";
import { renamedIdentity } from "./given-identity.ts";
import { createIdentity, type Identity } from "./identity.ts";
import { bindSoul } from "./soul.ts";

function renamed(identity: Identity, name: string): Identity {
  const outcome = renamedIdentity(identity, name, english);
  if (!outcome.ok) throw new Error(outcome.refusal);
  return outcome.value;
}

test("a new name gets a new seed, and the earlier name gets its soul back", () => {
  const alice = createIdentity(bindSoul(new Uint8Array(32).fill(7), "alice"), "alice");
  const carol = renamed(renamed(alice, "bob"), "carol");
  expect(carol.soul.seed).not.toEqual(alice.soul.seed);
  expect(renamed(carol, "alice").soulText).toBe(alice.soulText);
});
