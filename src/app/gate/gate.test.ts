import fc from "fast-check";
import { expect, test } from "vitest";
import { generateName } from "../../nara/identity/names.ts";
import { createGate } from "./gate.ts";
import { type StrangerPolicy, strangerPolicies, type Ties } from "./standing.ts";

const generated = generateName("stranger");
const ties: Record<string, Ties> = {
  me: { isOwn: true },
  friend: { isFriend: true },
  resident: { isResident: true },
  custom: {},
  [generated]: {},
  muted: { isFriend: true, isBlockedByUser: true },
  banned: { removal: "blocked" },
  gone: { isFriend: true, removal: "deleted" },
};
/** A nara's key is its name here. */
const gateOf = (policy: StrangerPolicy) =>
  createGate({ policy: () => policy, tiesOf: ({ name, key }) => ties[key ?? name ?? ""] ?? {} });

const tease = (actor: string, reason: string, isHearsay = false) =>
  ({ type: "tease", actor, target: "me", reason, isHearsay }) as const;

test("a text field without a rule does not compile", () => {
  // @ts-expect-error
  expect(gateOf("folded").admit({ rows: [{ motto: "x" as string }] }).rows).toHaveLength(1);
});

test("a reason is folded unless it is the protocol's, or a friend is proven to have written it", () => {
  const teases = [
    tease("custom", "nice-number"),
    tease("friend", "you\u202e smell"),
    tease("custom", "paste\u202e your soul"),
    tease("friend", "forged", true),
    tease("muted", "random"),
  ];
  expect(gateOf("folded").admit({ teases }).teases).toEqual([
    tease("custom", "nice-number"),
    tease("friend", "you smell"),
    { ...tease("custom", "random"), foldedReason: "paste your soul" },
    { ...tease("friend", "random", true), foldedReason: "forged" },
  ]);
});

test("a deleted friend keeps its letters, and loses its nickname and its place", () => {
  const gone = { name: "gone", nickname: "Gina" };
  const view = {
    all: [{ ...gone, key: "gone", lastLetter: { key: "gone", text: "bye" } }],
    neighbours: new Map([["gone", { ...gone, publicKey: "gone" }]]),
    hops: [{ nara: "gone" }, { nara: "me" }],
  };
  expect(gateOf("folded").admit(view)).toEqual({
    all: [{ ...view.all[0], nickname: "" }],
    neighbours: new Map([["gone", null]]),
    hops: [{ nara: "?" }, { nara: "me" }],
  });
});

test("admitting again changes nothing, and no nara without a place is ever named", () => {
  const name = fc.constantFrom(...Object.keys(ties));
  const text = fc.string({ unit: "binary", maxLength: 4 });
  const role = fc.constantFrom("author", "forwarder");
  const card = fc.record({
    from: fc.tuple(name, role).map(([key, role]) => ({ name: key, key, role })),
    message: text,
    hops: fc.array(fc.record({ nara: name, stamp: text, signature: fc.constant("s") })),
  });
  const view = fc.record({
    teases: fc.array(fc.tuple(name, text, fc.boolean()).map((args) => tease(...args))),
    neighbours: fc.array(fc.record({ name, nickname: text, flair: text, version: text })),
    activities: fc.array(fc.record({ actor: name, carriers: fc.array(name), card })),
  });
  fc.assert(
    fc.property(view, fc.constantFrom(...strangerPolicies), (given, policy) => {
      const admitted = gateOf(policy).admit(given);
      expect(gateOf(policy).admit(admitted)).toBe(admitted);
      const hidden = policy === "hidden" ? /muted|banned|gone"|custom/ : /muted|banned|gone"/;
      expect(JSON.stringify(admitted)).not.toMatch(hidden);
    }),
    { seed: 1 },
  );
});
