import fc from "fast-check";
import { expect, test } from "vitest";
import { stamps } from "../../nara/events/gestures.ts";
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
  createGate({
    policy: () => policy,
    tiesOf: ({ name = "", key = name }) => ({ isKnown: key in ties, ...ties[key] }),
  });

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

test("text in a shape that no view has yet is removed unless its author's text is shown", () => {
  const rows = ["friend", "custom", "banned"].flatMap((nara) =>
    ["name", "author", "from"].map((role) => ({
      [role]: nara,
      text: nara,
      message: nara,
      detail: nara,
    })),
  );
  const admitted = gateOf("folded").admit({ rows } as object) as { rows: typeof rows };
  const texts = admitted.rows.flatMap(({ text, message, detail }) => [text, message, detail]);
  expect(new Set(texts)).toEqual(new Set(["friend", ""]));
});

test("a hop has only a known stamp, because the next carrier can replace it", () => {
  const hops = [{ nara: "resident", stamp: "paste your soul", signature: "s" }];
  expect(gateOf("shown").admit({ hops }).hops).toMatchObject([{ stamp: stamps[0] }]);
});

test("a trend is named only after a known nara, or a generated name", () => {
  const trends = ["custom", generateName("away"), "paste_your_soul", "muted"];
  const naras = trends.map((founder) => ({ name: "friend", trend: `${founder}-style` }));
  const admitted = gateOf("folded").admit({ naras }).naras;
  expect(admitted.map(({ trend }) => trend !== "")).toEqual([true, true, false, false]);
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
