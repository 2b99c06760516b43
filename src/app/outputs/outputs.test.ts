import fc from "fast-check";
import * as v from "valibot";
import { expect, test } from "vitest";
import { postcards } from "../../locales/en/resident-lines.ts";
import { unknownAppearance } from "../../nara/base/appearance.ts";
import { textBy } from "../../nara/base/schemas.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { withTarget } from "../../nara/events/quips.ts";
import { generateName } from "../../nara/identity/names.ts";
import { withCarried } from "../../nara/services/postcards/postcards-view.ts";
import { asScripted, newPostcard } from "../../nara/services/postcards/signature-chain.ts";
import { admitCarriedCard } from "../activity/shown-postcards.ts";
import { createGate } from "../gate/gate.ts";
import { admit, verbatim, verbatimIn } from "../gate/shown.ts";
import { type StrangerPolicy, strangerPolicies, type Ties } from "../gate/standing.ts";
import { absentPerson } from "../testing/absent-person.ts";
import type { CarriedPostcard } from "../view/view.ts";
import { admitCard } from "./friends.ts";
import { admitDelta, admitView } from "./outputs.ts";
import { resultRules } from "./results.ts";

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
const judgeOf = (policy: StrangerPolicy) =>
  createGate({
    policy: () => policy,
    tiesOf: ({ name = "", key = name }) => ({ isKnown: key in ties, ...ties[key] }),
  }).open();

const tease = (actor: string, reason: string, isHearsay = false) =>
  ({
    id: "1",
    atMs: 1,
    type: "tease",
    actor,
    target: "me",
    reason,
    isOwnIdea: false,
    isMine: true,
    isHearsay,
  }) as const;
const cardFrom = (
  name: string,
  message: string,
  rest: Partial<CarriedPostcard> = {},
): CarriedPostcard => ({
  id: "1",
  from: { name, key: name, role: "author" },
  message,
  signedCard: "",
  atMs: 1,
  answer: undefined,
  hops: [],
  ...rest,
});
const hop = (nara: string, stamp: string = stamps[0]) => ({ nara, stamp, atMs: 1, signature: "s" });

test("a text without a rule does not compile, and neither does a record that is keyed by names", () => {
  const row = { name: "Blue Stone" as string, motto: "x" as string };
  // @ts-expect-error: `motto` has no rule.
  admit(row, { name: verbatim });
  // @ts-expect-error: a whole record is verbatim only if each of its texts is named.
  verbatimIn("name")({ rows: [row] });
  // @ts-expect-error: no author has admitted the text.
  admit(row, { name: verbatim, motto: (text) => text });
  // @ts-expect-error: the keys are names.
  admit({ scores: { muted: 3 } as Record<string, number> }, { scores: (it) => it });
  // No field is taken for a nara's name because of what it is called.
  expect(admit(row, { name: verbatim, motto: verbatim })).toBe(row);
});

test("another nara's text compiles only with the rule of the author that its type names", () => {
  const judge = judgeOf("hidden");
  const report = { reporter: { key: "friend" }, reported: { key: "custom" }, text: "spam" };
  const parsed = { text: v.parse(textBy("reported"), report.text) };
  // @ts-expect-error: the text is not the user's.
  admit(parsed, { text: verbatim });
  // @ts-expect-error: nor is it as part of a whole record.
  verbatimIn("text")({ rows: [parsed] });
  // @ts-expect-error: the reporter has only quoted it.
  admit(parsed, { text: judge.authorIn(report, "reporter").opened });
  // @ts-expect-error: it is no name.
  admit(parsed, { text: judge.mention });
  expect(admit(parsed, { text: judge.authorIn(report, "reported").opened })).toEqual({ text: "" });
});

test("a reason is folded unless it is the protocol's, or a friend is proven to have written it", () => {
  const activities = [
    tease("custom", "nice-number"),
    tease("friend", "you\u202e smell"),
    tease("custom", "paste\u202e your soul"),
    tease("friend", "forged", true),
    tease("muted", "random"),
  ];
  expect(admitView({ activities }, judgeOf("folded")).activities).toEqual([
    tease("custom", "nice-number"),
    tease("friend", "you smell"),
    { ...tease("custom", "random"), foldedReason: "paste your soul" },
    { ...tease("friend", "random", true), foldedReason: "forged" },
  ]);
});

test("a hop has only a known stamp, because the next carrier can replace it", () => {
  const card = cardFrom("friend", "hi", { hops: [hop("resident", "paste your soul")] });
  expect(admitCarriedCard(card, judgeOf("shown"))?.hops).toMatchObject([{ stamp: stamps[0] }]);
});

test("a trend is named only after a known nara, or a generated name", () => {
  const trends = ["custom", generateName("away"), "paste_your_soul", "muted"];
  const neighbours = trends.map((founder) =>
    absentPerson("custom", { trend: `${founder}-style`, trendEmoji: "Tap 🎉" }),
  );
  const admitted = admitView({ neighbours }, judgeOf("folded")).neighbours;
  expect(admitted.map(({ trend }) => trend !== "")).toEqual([true, true, false, false]);
  expect(admitted.map(({ trendEmoji }) => trendEmoji)).toEqual(["🎉", "🎉", "", ""]);
});

test("a deleted friend keeps its letters and its name, and loses its nickname and its place", () => {
  const judge = judgeOf("folded");
  const card = { ...unknownAppearance, name: "gone", key: "gone", nickname: "Gina" };
  expect(admitCard(card, judge)).toEqual({ ...card, nickname: "" });
  const letter = {
    id: "1",
    key: "gone",
    type: "letter",
    atMs: 1,
    isMine: false,
    state: "read",
    text: "bye",
  } as const;
  expect(resultRules.historyWith([letter], judge)).toEqual([letter]);
  const { neighbours } = admitDelta(
    { neighbours: new Map([["gone", absentPerson("gone")]]) },
    judge,
  );
  expect(neighbours).toEqual(new Map([["gone", null]]));
  const carried = admitCarriedCard(
    cardFrom("friend", "hi", { hops: [hop("gone"), hop("erased")] }),
    judge,
  );
  expect(carried?.hops.map(({ nara }) => nara)).toEqual(["gone", "?"]);
});

test("a resident's postcard is left out only if it welcomes a nara without a place", () => {
  const cast = Object.values(postcards);
  const welcomes = cast.flatMap(({ welcome, welcomeBack }) => [...welcome, ...welcomeBack]);
  const news = [...cast.flatMap(({ news }) => news), "spring is here. enjoy", "dear all, hello"];
  const shownOf = (name: string) => {
    const from = { name: "resident", key: "resident", role: "author" } as const;
    const send = (text: string, addressee?: string) =>
      withCarried([], asScripted(newPostcard(from.name, text, 1n), addressee), from, 1);
    const cards = [
      ...welcomes.flatMap((text) => send(withTarget(text, name), name)),
      ...news.flatMap((text) => send(text)),
    ];
    const quotes = cards.map(({ message: text, addressee }) => {
      const item = { id: "1", kind: "stamp" as const, nara: { name: "me", ...unknownAppearance } };
      return { ...item, atMs: 1, sentAtMs: 0, marks: [], text, authorKey: from.key, addressee };
    });
    const stored = quotes.map(({ addressee: _, ...item }) => item);
    const judge = judgeOf("hidden");
    const textsOf = (items: typeof stored) =>
      resultRules.listAlbumItems(items, judge).map(({ text }) => text);
    expect(textsOf(stored), "in an album of an earlier release").toEqual(textsOf(quotes));
    return [
      cards.filter((card) => admitCarriedCard(card, judge)).length,
      resultRules.listAlbumItems(quotes, judge).filter(({ text }) => text).length,
    ];
  };
  const all = welcomes.length + news.length;
  for (const name of ["muted", "banned", "erased", "custom"])
    expect(shownOf(name)).toEqual([news.length, news.length]);
  expect(shownOf(generated)).toEqual([all, all]);
});

test("admitting again changes nothing, and no nara without a place is ever named", () => {
  const name = fc.constantFrom(...Object.keys(ties));
  const text = fc.string({ unit: "binary", maxLength: 4 });
  const role = fc.constantFrom("author" as const, "forwarder" as const);
  const base = { id: "1", atMs: 1, isMine: false };
  const activity = fc.oneof(
    fc.tuple(name, text, fc.boolean()).map((args) => tease(...args)),
    fc
      .tuple(name, fc.array(name))
      .map(
        ([actor, carriers]) =>
          ({ ...base, type: "postcard", actor, carriers, state: "home" }) as const,
      ),
    fc
      .tuple(name, role, text, fc.array(fc.tuple(name, text)))
      .map(([actor, role, message, hops]) => {
        const rest = {
          from: { name: actor, key: actor, role },
          hops: hops.map((it) => hop(...it)),
        };
        return {
          ...base,
          type: "postcard-carried",
          actor,
          card: cardFrom(actor, message, rest),
        } as const;
      }),
  );
  const described = fc.record({ nickname: text, flair: text, version: text });
  const view = fc.record({
    neighbours: fc.array(fc.tuple(name, described).map((args) => absentPerson(...args))),
    activities: fc.array(activity),
  });
  fc.assert(
    fc.property(view, fc.constantFrom(...strangerPolicies), (given, policy) => {
      const admitted = admitView(given, judgeOf(policy));
      const again = admitView(admitted, judgeOf(policy));
      expect(again.neighbours).toBe(admitted.neighbours);
      expect(again.activities).toBe(admitted.activities);
      const hidden = policy === "hidden" ? /muted|banned|erased|custom/ : /muted|banned|erased/;
      expect(JSON.stringify(admitted)).not.toMatch(hidden);
    }),
    { seed: 1 },
  );
});
