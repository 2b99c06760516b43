import { expect, test } from "vitest";
import { loadCatalogue } from "../../../../locales/catalogue.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import type { NaraKind } from "../../../base/names.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import { gameSouvenir, postcardSouvenir } from "../../post/souvenir.ts";
import { byImportance, type StorySources, storiesOf } from "./stories.ts";

const catalogue = await loadCatalogue("en");
const evening = new Date(2026, 5, 10, 20).getTime();
const kinds: Record<string, NaraKind> = { mochi: "me", ben: "person" };

const entry = (minutesAgo: number, more: Partial<TimelineEntry>): TimelineEntry => ({
  ...{
    id: JSON.stringify([minutesAgo, more]),
    kind: "social",
    atMs: evening - minutesAgo * 60_000,
  },
  ...{ icon: "", text: "", detail: "", about: "", signed: true, isEvent: true, isMine: false },
  ...more,
});
const tease = (minutesAgo: number, actor: string, target: string, isOwnIdea = false) =>
  entry(minutesAgo, {
    ...{ action: "tease", actor, target, isOwnIdea, detail: "boo" },
    isMine: [actor, target].includes("mochi"),
  });

const stories = (timeline: readonly TimelineEntry[], more: Partial<StorySources> = {}) =>
  byImportance(
    storiesOf(catalogue, {
      ...{ myName: "mochi", startedAtMs: 0, timeline, souvenirs: [] },
      postcards: { home: [], carriedCards: [] },
      kindOf: (name) => kinds[name] ?? "resident",
      ...more,
    }),
  );
/** Without the start of my nara, which is always last here. */
const told = (...parts: Parameters<typeof stories>) =>
  stories(...parts)
    .slice(0, -1)
    .map(({ text, detail, message }) => `${text} / ${message ?? detail}`);

test("a newborn has a story", () => {
  expect(stories([])).toMatchObject([{ text: "mochi wakes up" }]);
});

test("what a person did to my nara comes first, also after a night, then what is about my nara", () => {
  expect(
    told([
      tease(600, "ben", "mochi"),
      tease(30, "owl", "mochi", true),
      tease(1, "owl", "fox", true),
    ]),
  ).toEqual(["ben teases you / “boo”", "owl teases you / “boo”", "owl teases fox / “boo”"]);
});

test("a tease that the nara of a person made by itself is told as its own idea", () => {
  expect(
    told([
      tease(3, "mochi", "owl"),
      tease(1, "mochi", "owl", true),
      tease(2, "ben", "mochi", true),
    ]),
  ).toEqual([
    "mochi teases owl / its own idea: “boo”",
    "ben teases you / its own idea: “boo”",
    "you tease owl / “boo”",
  ]);
});

test("the howdys of residents are one story, and a person has its own", () => {
  const howdys = ["fox", "ben", "owl", "fox"].map((about, at) =>
    entry(9 - at, { kind: "howdy", about }),
  );
  expect(told(howdys)).toEqual([
    "ben says howdy / and waves",
    "two neighbours say howdy / fox and owl",
  ]);
});

test("events of the protocol have no story", () => {
  const technical = ["ping", "seen", "checkpoint", "observation", "plaza", "key-conflict"] as const;
  expect(told(technical.map((kind) => entry(1, { kind, isMine: true })))).toEqual([]);
});

test("games and postcards are told once, whether the nara or only the album remembers them", () => {
  const words = {
    text: "a game with owl",
    detail: "rock against scissors: a win",
  };
  const game = entry(1, {
    ...{ kind: "game", icon: "🪨", action: "won", about: "owl", isChallenger: true, ...words },
  });
  const card = { id: "1", message: "hello", sentAtMs: 0, homeAtMs: evening, hops: [] };
  const view = sampleView(1, 0);
  const souvenirs = [gameSouvenir(game, view), postcardSouvenir(card, view)];
  const expected = ["your postcard is home / hello", `${words.text} / ${words.detail}`];
  expect(told([], { souvenirs })).toEqual(expected);
  expect(told([game], { souvenirs, postcards: { home: [card], carriedCards: [] } })).toEqual(
    expected,
  );
});
