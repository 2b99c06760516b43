import { expect, test } from "vitest";
import { loadCatalogue } from "../../../../locales/catalogue.ts";
import { jokes as jokeTexts } from "../../../../locales/en/scene.ts";
import { jokes as spanishJokes } from "../../../../locales/es/scene.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import { handIcons } from "../../../../worker/protocol.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import { gameSouvenir, postcardSouvenir } from "../../post/album/souvenir.ts";
import { type DiaryAndPostcards, searchDiaryAndPostcards } from "./diary-search.ts";

const english = await loadCatalogue("en");
const nowMs = new Date(2026, 5, 10, 12).getTime();

const line = (id: string, parts: Partial<TimelineEntry>): TimelineEntry => ({
  ...{ id, kind: "social", atMs: nowMs - 9000, icon: "", text: id, detail: "", about: "owl" },
  ...{ signed: true, isEvent: true, isMine: true, ...parts },
});
const returned = (id: string, message: string, homeAtMs: number) => ({
  ...{ id, message, homeAtMs, sentAtMs: 0 },
  hops: [{ nara: "heron", stamp: "🌸", atMs: 0, signature: "" }],
});
const home = returned("home", "Greetings from the hill", nowMs - 2000);
const seen = sampleView(1, 0);
const game = line("game", { kind: "game", icon: handIcons.rock, action: "won", about: "lynx" });
const contents: DiaryAndPostcards = {
  myName: "ann",
  nowMs,
  timeline: [
    line("tease", {
      ...{ text: "owl teases ann", detail: "soup" },
      ...{ action: "tease", actor: "owl", target: "ann" },
    }),
    ...["fox", "bear"].map((about) => line(about, { kind: "howdy", about, isEvent: false })),
    ...Array.from({ length: 20 }, (_, at) => line(`wave ${at}`, { about: "elk" })),
  ],
  postcards: {
    home: [home],
    underWay: [
      {
        id: "sent",
        message: "greetings!",
        sentAtMs: nowMs,
        takenBy: "",
        seenBy: [],
        isLost: false,
      },
    ],
    carried: 3,
    carriedCards: ["rain", "snow", "more greetings"].map((message) => ({
      ...{ id: message, message, from: "crow", atMs: nowMs - 1000, answer: "", hops: [] },
    })),
  },
  album: [
    ...[home, returned("album", "old greetings", 1000)].map((card) => postcardSouvenir(card, seen)),
    gameSouvenir(game, seen),
  ],
};

const search = (words: string, kinds: readonly string[] = [], catalogue = english) =>
  searchDiaryAndPostcards(catalogue, contents, { kinds, name: "", words });
const idsOf = (...query: Parameters<typeof search>) =>
  search(...query).map(({ entry }) => entry.id);

test("each postcard with the words is found once, the latest first, with a link to it", () => {
  expect(search("GREETINGS").map(({ link }) => link)).toEqual([
    { view: "postcard", subject: "sent" },
    { view: "post", search: "?answer=crow" },
    { view: "postcard", subject: "home" },
    { view: "postcard", subject: "album" },
  ]);
});

test("a tease is found by its joke, by the words of the diary and by the words of the event", () => {
  for (const words of [jokeTexts.about.soup, "owl teases you", "owl teases ann"]) {
    expect(idsOf(words)).toEqual(["tease"]);
  }
});

test("a Spanish page finds the Spanish words", async () => {
  const spanish = await loadCatalogue("es");
  expect(idsOf(spanishJokes.about.soup, [], spanish)).toEqual(["tease"]);
  expect(idsOf(jokeTexts.about.soup, [], spanish)).toEqual([]);
});

test("a story about several naras is found by its words", () => {
  expect(search("two neighbours").map(({ entry }) => entry.detail)).toEqual(["fox, bear"]);
});

test("a name finds the postcards that this nara has stamped", () => {
  const found = searchDiaryAndPostcards(english, contents, { kinds: [], name: "heron", words: "" });
  expect(found.map(({ entry }) => entry.id)).toEqual(["home", "album"]);
});

test("postcards count as social events for the filter of kinds", () => {
  expect(idsOf("hill", ["social"])).toEqual(["home"]);
  expect(idsOf("hill", ["ping"])).toEqual([]);
});

test("nothing is found without a name or words", () => {
  expect(idsOf("")).toEqual([]);
});

const searchIn = (timeline: readonly TimelineEntry[], words: string) =>
  searchDiaryAndPostcards(english, { ...contents, timeline }, { kinds: [], name: "", words });

test("a game of the album is found, and only once if the nara remembers it too", () => {
  expect(searchIn([], "scissors")).toMatchObject([{ entry: { kind: "game", about: "lynx" } }]);
  expect(searchIn([{ ...game, text: "scissors" }], "scissors")).toHaveLength(1);
});

test("an answer to a postcard is found by the word stamp", () => {
  const answer = line("answer", { action: "stamp", about: "ann", actor: "ann", target: "owl" });
  expect(searchIn([answer], "stamp")).toHaveLength(1);
});

test("a game is found by the word for games, in both languages", async () => {
  const spanish = await loadCatalogue("es");
  for (const found of [search("game"), search("Games lynx"), search("partida", [], spanish)]) {
    expect(found).toMatchObject([{ entry: { kind: "game", about: "lynx" } }]);
  }
});

test("a trend is found by the word trend, although its line says style", () => {
  const trend = line("style", { kind: "trend", text: "you copy owl's style", isEvent: false });
  expect(searchIn([trend], "trend")).toHaveLength(1);
});
