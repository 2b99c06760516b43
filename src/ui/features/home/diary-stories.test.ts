import { expect, test } from "vitest";
import { loadCatalogue } from "../../../locales/catalogue.ts";
import { type Activity, fromReturnedCard } from "../../base/activity.ts";
import type { NaraKind } from "../../base/names.ts";
import { samplePostcard } from "../../testing/sample-postcard.ts";
import { sampleView } from "../../testing/sample-view.ts";
import { activitiesIn, gameSouvenir, postcardSouvenir } from "../post/souvenir.ts";
import { byImportance, storiesOf } from "./diary-stories.ts";

const catalogue = await loadCatalogue("en");
const evening = new Date(2026, 5, 10, 20).getTime();
const kinds: Record<string, NaraKind> = { mochi: "me", ben: "person" };

const base = (minutesAgo: number, actor: string) => ({
  id: `${minutesAgo} ${actor}`,
  atMs: evening - minutesAgo * 60_000,
  actor,
  isMine: true,
});
const tease = (minutesAgo: number, actor: string, target: string, isOwnIdea = false): Activity => ({
  ...base(minutesAgo, actor),
  type: "tease",
  target,
  joke: "boo",
  isOwnIdea,
  isMine: [actor, target].includes("mochi"),
});

const stories = (activities: readonly Activity[]) =>
  byImportance(
    storiesOf(activities, {
      catalogue,
      myName: "mochi",
      myShownName: "Ana",
      startedAtMs: 0,
      kindOf: (name) => kinds[name] ?? "resident",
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
    "mochi teases owl / unprompted: “boo”",
    "ben teases you / unprompted: “boo”",
    "you tease owl / “boo”",
  ]);
});

test("a joke that residents repeat has one row", () => {
  expect(told([tease(20, "owl", "mochi", true), tease(1, "fox", "mochi", true)])).toEqual([
    "fox teases you / “boo”",
  ]);
});

test("the howdys of residents are one story, and a person has its own", () => {
  const howdys = ["fox", "ben", "owl", "fox"].map(
    (actor, at): Activity => ({ ...base(9 - at, actor), type: "howdy" }),
  );
  expect(told(howdys)).toEqual([
    "ben says howdy / and waves",
    "two neighbours say howdy / fox and owl",
  ]);
});

const game = {
  ...base(1, "owl"),
  type: "game",
  game: { name: "owl", mine: "rock", theirs: "scissors", outcome: "won" },
  isPlayedByUser: true,
} as const;

test("a game that my nara has played by itself has no story", () => {
  expect(told([{ ...game, isPlayedByUser: false }])).toEqual([]);
});

test("games and postcards are told once, whether the nara or only the album remembers them", () => {
  const card = { id: "1", message: "hello", sentAtMs: 0, homeAtMs: evening, hops: [] };
  const view = sampleView(1, 0);
  const kept = activitiesIn([gameSouvenir(game, view), postcardSouvenir(card, view)], "mochi");
  const expected = [
    "your postcard is back / hello",
    expect.stringMatching(/^a game with owl . rock/),
  ];
  expect(told(kept)).toEqual(expected);
  expect(told([...kept, game, fromReturnedCard(card, "mochi")])).toEqual(expected);
});

test("the letters of one friend are one row, which waits while one is sealed, like a game", () => {
  const mail = { friendKey: "key", isUnread: true };
  const letter = (minutesAgo: number): Activity => ({
    ...base(minutesAgo, "ben"),
    type: "letter",
    isSealed: true,
    mail,
  });
  const rows = stories([letter(3), letter(2), { ...base(1, "ben"), type: "my-turn", mail }]);
  expect(rows.slice(0, -1)).toMatchObject([
    { text: "ben made a move", link: { view: "game", subject: "key" }, isWaiting: true },
    { text: "ben wrote to you", link: { view: "letters", subject: "key" }, isWaiting: true },
  ]);
});

test("the pats of one day are added up", () => {
  const pats = [1, 2].map(
    (count): Activity => ({ ...base(count, "mochi"), type: "pats", count, isUnread: true }),
  );
  expect(told(pats)).toEqual([expect.stringMatching(/^three \w+ patted you/i)]);
});

test("a resident's postcard is about me if it has the name that I chose", () => {
  const isAboutMe = (message: string) => {
    const card = samplePostcard("owl", message);
    return stories([{ ...base(0, "owl"), type: "postcard-carried", card }])[0]?.isAboutMe;
  };
  expect([isAboutMe("welcome, Ana!"), isAboutMe("welcome, Ben!")]).toEqual([true, false]);
});
