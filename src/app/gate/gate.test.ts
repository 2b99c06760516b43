import fc from "fast-check";
import { expect, test } from "vitest";
import { postcards } from "../../locales/en/resident-lines.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { withTarget } from "../../nara/events/quips.ts";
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
  erased: { removal: "deleted" },
};
/** A nara's key is its name here. */
const gateOf = (policy: StrangerPolicy) =>
  createGate({
    policy: () => policy,
    tiesOf: ({ name = "", key = name }) => ({ isKnown: key in ties, ...ties[key] }),
  });

const tease = (actor: string, reason: string, isHearsay = false) =>
  ({ type: "tease", actor, target: "me", reason, isMine: true, isHearsay }) as const;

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
  const naras = trends.map((founder) => ({
    name: "custom",
    trend: `${founder}-style`,
    trendEmoji: "Tap 🎉",
  }));
  const admitted = gateOf("folded").admit({ naras }).naras;
  expect(admitted.map(({ trend }) => trend !== "")).toEqual([true, true, false, false]);
  expect(admitted.map(({ trendEmoji }) => trendEmoji)).toEqual(["🎉", "🎉", "", ""]);
});

test("a deleted friend keeps its letters and its name, and loses its nickname and its place", () => {
  const gone = { name: "gone", nickname: "Gina" };
  const view = {
    all: [{ ...gone, key: "gone", lastLetter: { key: "gone", text: "bye" } }],
    neighbours: new Map([["gone", { ...gone, publicKey: "gone" }]]),
    hops: [{ nara: "gone" }, { nara: "erased" }],
  };
  expect(gateOf("folded").admit(view)).toEqual({
    all: [{ ...view.all[0], nickname: "" }],
    neighbours: new Map([["gone", null]]),
    hops: [{ nara: "gone" }, { nara: "?" }],
  });
});

test("the album leaves out the games and replies of a blocked nara, and keeps all else", () => {
  const listAlbumItems = ["game", "stamp", "postcard"].flatMap((kind) =>
    ["muted", "banned", "erased", "gone"].map((nara) => ({
      kind,
      nara: { name: "me" },
      marks: [{ nara: "me" }, { nara }],
    })),
  );
  const admitted = gateOf("folded").admit({ listAlbumItems }).listAlbumItems;
  expect(admitted.map(({ kind, marks }) => `${kind} ${marks[1]?.nara}`).join()).toBe(
    "game ?,game gone,stamp ?,stamp gone,postcard ?,postcard ?,postcard ?,postcard gone",
  );
});

test("a resident's postcard is left out only if it welcomes a nara without a place", () => {
  const cast = Object.values(postcards);
  const welcomes = cast.flatMap(({ welcome, welcomeBack }) => [...welcome, ...welcomeBack]);
  const news = cast.flatMap(({ news }) => news);
  const shownOf = (author: string, name: string) => {
    const from = { name: author, key: author, role: "author" } as const;
    const cards = [...welcomes, ...news].map((text) => ({ from, message: withTarget(text, name) }));
    const quotes = cards.map(({ message }) => ({ authorKey: author, text: message }));
    const admitted = gateOf("hidden").admit({ cards, quotes });
    return [admitted.cards.length, admitted.quotes.filter(({ text }) => text).length];
  };
  const all = welcomes.length + news.length;
  for (const name of ["muted", "banned", "erased", "custom"])
    expect(shownOf("resident", name)).toEqual([news.length, news.length]);
  expect(shownOf("resident", generated)).toEqual([all, all]);
  expect(shownOf("friend", "everybody")).toEqual([all, all]);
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
      const hidden = policy === "hidden" ? /muted|banned|erased|custom/ : /muted|banned|erased/;
      expect(JSON.stringify(admitted)).not.toMatch(hidden);
    }),
    { seed: 1 },
  );
});
