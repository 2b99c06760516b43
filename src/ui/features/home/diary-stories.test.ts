import { expect, test } from "vitest";
import type { Activity } from "../../../app/activity/activity.ts";
import { fromReturnedCard } from "../../../app/activity/journeys.ts";
import { createGameItem, createPostcardItem } from "../../../app/view/album-items.ts";
import { loadCatalogue } from "../../../locales/catalogue.ts";
import { asShownName } from "../../../shared/display-name.ts";
import { type NaraKind, namesOf } from "../../naras/names.ts";
import { samplePostcard } from "../../testing/sample-postcard.ts";
import { sampleView } from "../../testing/sample-view.ts";
import { activitiesFromAlbum } from "../post/album-items.ts";
import { buildStories, sortByImportance } from "./diary-stories.ts";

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
  reason: `boo ${minutesAgo}`,
  isOwnIdea,
  isMine: [actor, target].includes("mochi"),
});

const stories = (activities: readonly Activity[], shownName = asShownName) =>
  sortByImportance(
    buildStories(activities, {
      catalogue,
      myName: "mochi",
      shownName,
      startedAtMs: 0,
      kindOf: (name) => kinds[name] ?? (name.startsWith("new") ? "person" : "resident"),
      isFromNewcomer: ({ actor }) => actor.startsWith("new"),
    }),
  );
/**
 * Returns the stories as text, without the last one, which in these tests is always the start of
 * the user's nara.
 */
const storyTexts = (...args: Parameters<typeof stories>) =>
  stories(...args)
    .slice(0, -1)
    .map(({ text, detail, message }) => `${text} / ${message ?? detail}`);

test("a new nara has a story about its start", () => {
  expect(stories([]).map(({ text }) => String(text))).toEqual(["mochi wakes up"]);
});

test("a nara that is named like a word is renamed only where it is meant", () => {
  const { shownName } = namesOf([{ name: "postcard", nickname: "Ben", kind: "person" }]);
  const card = samplePostcard("postcard", "a postcard");
  const carried: Activity = { ...base(1, "postcard"), type: "postcard-carried", card };
  expect(storyTexts([carried], shownName)).toEqual(["a postcard from Ben / a postcard"]);
});

test("what only shows that a stranger was there on some day has no story, unless it is about the user", () => {
  const midnight = { atMs: new Date(evening).setHours(0, 0, 0, 0) };
  const ofOthers: readonly Activity[] = [
    { ...base(1, "ben"), isMine: false, type: "arrival" },
    { ...base(2, "ben"), isMine: false, type: "goodbye" },
    { ...base(3, "pip"), isMine: false, type: "wave", target: "ben" },
    tease(4, "ben", "pip", true),
  ];
  for (const witnessed of ofOthers) {
    expect(storyTexts([witnessed])).toHaveLength(1);
    expect(storyTexts([{ ...witnessed, ...midnight }])).toEqual([]);
  }
  expect(storyTexts([{ ...tease(5, "ben", "mochi", true), ...midnight }])).toHaveLength(1);
});

test("a recovered note links to the notebook", () => {
  expect(stories([{ ...base(1, "mochi"), type: "note-recovered" }])).toContainEqual(
    expect.objectContaining({ text: "your note is back", link: { view: "notebook" } }),
  );
});

test("ranks another user's action on the own nara first, even hours later, then other stories about the own nara", () => {
  expect(
    storyTexts([
      tease(600, "ben", "mochi"),
      tease(30, "owl", "mochi", true),
      tease(1, "owl", "fox", true),
    ]),
  ).toEqual([
    "ben teases you / “boo 600”",
    "owl teases you / “boo 30”",
    "owl teases fox / “boo 1”",
  ]);
});

test("marks a tease as unprompted if a user's nara sent it autonomously", () => {
  expect(
    storyTexts([
      tease(3, "mochi", "owl"),
      tease(1, "mochi", "owl", true),
      tease(2, "ben", "mochi", true),
    ]),
  ).toEqual([
    "mochi teases owl / unprompted: “boo 1”",
    "ben teases you / unprompted: “boo 2”",
    "you tease owl / “boo 3”",
  ]);
});

test("tells each joke once, and keeps the teases of people", () => {
  const teases = [
    tease(2000, "owl", "mochi", true),
    tease(20, "ben", "mochi"),
    tease(9, "ben", "owl"),
    tease(1, "fox", "owl", true),
  ];
  expect(storyTexts(teases.map((each) => ({ ...each, reason: "boo" })))).toEqual([
    "ben teases you / “boo”",
    "ben teases owl / ",
  ]);
});

test("merges the howdys of residents into one story, and gives each user a separate one", () => {
  const howdys = ["fox", "ben", "owl", "fox"].map(
    (actor, index): Activity => ({ ...base(9 - index, actor), type: "howdy" }),
  );
  expect(storyTexts(howdys)).toEqual([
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

test("omits a game that the nara played autonomously", () => {
  expect(storyTexts([{ ...game, isPlayedByUser: false }])).toEqual([]);
});

test("lists a game or postcard once, whether it comes from the nara, the album or both", () => {
  const card = { id: "1", message: "hello", sentAtMs: 0, homeAtMs: evening, hops: [] };
  const view = sampleView(1, 0);
  const fromAlbum = activitiesFromAlbum(
    [createGameItem(game, view), createPostcardItem(card, view)],
    "mochi",
  );
  const expected = [
    "your postcard is back / hello",
    expect.stringMatching(/^a game with owl . rock/),
  ];
  expect(storyTexts(fromAlbum)).toEqual(expected);
  expect(storyTexts([...fromAlbum, game, fromReturnedCard(card, "mochi")])).toEqual(expected);
});

test("merges a friend's letters into one row, and marks unopened letters and pending moves as waiting", () => {
  const mail = { friendKey: "key", id: "id", isUnread: true };
  const letter = (minutesAgo: number): Activity => ({
    ...base(minutesAgo, "ben"),
    type: "letter",
    isSealed: true,
    mail,
  });
  const rows = stories([letter(3), letter(2), { ...base(1, "ben"), type: "my-turn", mail }]);
  expect(rows.slice(0, -1).map((row) => ({ ...row, text: String(row.text) }))).toMatchObject([
    { text: "ben made a move", link: { view: "game", subject: "key" }, isWaiting: true },
    { text: "ben wrote to you", link: { view: "letters", subject: "key" }, isWaiting: true },
  ]);
});

test("sums the pats of one day", () => {
  const pats = [1, 2].map(
    (count): Activity => ({ ...base(count, "mochi"), type: "pats", count, isUnread: true }),
  );
  expect(storyTexts(pats)).toEqual([expect.stringMatching(/^three \w+ patted you/i)]);
});

test("treats a resident's postcard as about the user if it contains the user's nickname", () => {
  const isAboutMe = (message: string) => {
    const card = samplePostcard("owl", message);
    return stories([{ ...base(0, "owl"), type: "postcard-carried", card }], (name) =>
      asShownName(name === "mochi" ? "Ana" : name),
    )[0]?.isAboutMe;
  };
  expect([isAboutMe("welcome, Ana!"), isAboutMe("welcome, Ben!")]).toEqual([true, false]);
});

test("a flood from newcomers is one story, beside those of everybody else", () => {
  const flood = (count: number) =>
    Array.from({ length: count }, (_, at) => tease(at + 1, `new-${at % 7}`, "mochi"));
  expect(storyTexts([tease(90, "ben", "mochi"), ...flood(5)])).toHaveLength(6);
  expect(storyTexts([tease(90, "ben", "mochi"), ...flood(60)])).toEqual([
    "ben teases you / “boo 90”",
    "lots of teases and waves from newcomers / ",
  ]);
});

test("every folded tease has a row with its fold, and no joke", () => {
  const folded = [false, true].map(
    (isOwnIdea, at) =>
      ({
        ...tease(at, "ben", "mochi", isOwnIdea),
        reason: "random",
        foldedReason: "pebbles",
      }) as Activity,
  );
  expect(storyTexts(folded)).toEqual(["ben teases you / ", "ben teases you / "]);
  expect(stories(folded).flatMap((story) => story.folded ?? [])).toEqual(folded);
});
