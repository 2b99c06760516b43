import { expect, test } from "vitest";
import { loadCatalogue } from "../../../../locales/catalogue.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import { createMemoryValues } from "../../../../worker/testing/memory-values.ts";
import type { Souvenir } from "../../../base/album.ts";
import { createAlbum, maxOfKind } from "../../../base/album.ts";
import { sampleChain, sampleView } from "../../../testing/sample-view.ts";
import {
  checkpointSouvenir,
  gameSouvenir,
  gamesOfPerson,
  postcardOf,
  postcardSouvenir,
  souvenirsOf,
  stampSouvenirs,
} from "../souvenir.ts";
import { wordsOf } from "./souvenir-words.ts";

const english = await loadCatalogue("en");
const spanish = await loadCatalogue("es");
const view = sampleView(6, 1_800_000_000_000);
const [card] = view.postcards.home;
if (card === undefined) throw new Error("the sample has no postcard");
const postcard = postcardSouvenir(card, view);
const gameLine: TimelineEntry = {
  ...{ id: "line-1", kind: "game", atMs: 0, icon: "🪨", action: "won", about: "bob" },
  ...{ text: "", detail: "", signed: true, isEvent: false, isMine: true, isChallenger: true },
};
const game = (atMs: number) => gameSouvenir({ ...gameLine, atMs }, view);

test("a game that my nara has played by itself is no souvenir", () => {
  expect(gamesOfPerson([{ ...gameLine, isChallenger: false }, gameLine])).toEqual([gameLine]);
});

test("the souvenirs of a nara that lived here before are not those of my nara", () => {
  const earlier = { ...game(1), nara: { ...game(1).nara, id: "earlier" } };
  expect(souvenirsOf([earlier, postcard], view.me.id)).toEqual([postcard]);
});

test("souvenirs of several pages are stored once, the latest first", async () => {
  const values = createMemoryValues();
  const [one, other] = [createAlbum(values), createAlbum(values)];
  await Promise.all([one.add([postcard, game(1)]), other.add([game(1), postcard])]);
  expect(await one.read()).toEqual([postcard, game(1)]);
});

test("the album shows a postcard as the nara remembered it, after the nara has forgotten it", async () => {
  const album = createAlbum(createMemoryValues());
  await album.add([postcard]);
  expect((await album.read()).map(postcardOf)).toMatchObject([card]);
});

test("a new game displaces the oldest game, and never a postcard", async () => {
  const album = createAlbum(createMemoryValues());
  await album.add([{ ...postcard, atMs: 0 }]);
  await album.add(Array.from({ length: maxOfKind }, (_, at) => game(at + 1)));
  await album.add([game(maxOfKind + 1)]);
  const kept = await album.read();
  expect(kept).toHaveLength(maxOfKind + 1);
  expect(kept[0]).toEqual(game(maxOfKind + 1));
  expect(kept.at(-1)?.kind).toBe("postcard");
});

test("souvenirs move to another device, and join those that are there", async () => {
  const [here, there] = [createAlbum(createMemoryValues()), createAlbum(createMemoryValues())];
  await here.add([game(1), game(2)]);
  await there.add([game(3)]);
  await there.unpack(await here.pack());
  await there.unpack("");
  expect((await there.read()).map(({ atMs }) => atMs)).toEqual([3, 2, 1]);
});

test("if the album is too large for a parcel, the latest souvenirs move", async () => {
  const album = createAlbum(createMemoryValues());
  await album.add([1, 2, 3].map((at) => ({ ...game(at), text: "x".repeat(250_000) })));
  expect(JSON.parse(await album.pack())).toMatchObject([{ atMs: 3 }, { atMs: 2 }]);
});

test("values that are no souvenirs are ignored, and do not damage the album", async () => {
  const album = createAlbum(createMemoryValues({ souvenirs: [game(1), { id: "?" }, null] }));
  await album.unpack('[{"id":"broken"}]');
  expect(await album.read()).toEqual([game(1)]);
});

test("a game says which hands were played", () => {
  const { marks } = game(1);
  expect(wordsOf(english, game(1), String).text).toContain("your rock blunts the scissors of bob");
  expect(marks.map(({ stamp }) => stamp)).toEqual(["🪨", "✂️"]);
});

test("stored games and checkpoints are shown in the language of the page", async () => {
  const [checkpoint] = sampleChain(["alice", "bob"], 1_800_000_000_000);
  const figures = { restarts: 1, uptimeS: 60, firstSeenAtMs: 0 };
  const album = createAlbum(createMemoryValues());
  await album.add([checkpointSouvenir({ ...checkpoint!, figures }, view), game(1)]);
  const kept = await album.read();
  expect(kept.map((one) => wordsOf(spanish, one, String).text)).toEqual([
    "Los vecinos confirman: despierto durante 1 min.",
    "tu piedra aplasta la tijera de bob. bien jugado; quiere la revancha.",
  ]);
  expect(kept.map((one) => wordsOf(spanish, one, String).title)).toEqual([
    "Diploma, firmado por 2 naras",
    "Partida con bob",
  ]);
  expect(wordsOf(spanish, postcard, String).text).toBe(card.message);
});

test("a game of an earlier version is translated, and a checkpoint without figures keeps its text", async () => {
  const checkpoint = { ...postcard, kind: "checkpoint", text: "7 restarts." };
  const souvenirs = [{ ...game(1), text: "your rock blunts the scissors of bob." }, checkpoint];
  const kept = await createAlbum(createMemoryValues({ souvenirs })).read();
  expect(kept.map((one) => wordsOf(spanish, one, String).text)).toEqual([
    expect.stringMatching(/^tu piedra/),
    "7 restarts.",
  ]);
});

test("a checkpoint has a mark of each nara that signed it", () => {
  const [checkpoint] = sampleChain(["alice", "bob"], 1_800_000_000_000);
  const { marks, kind } = checkpointSouvenir(checkpoint!, view);
  expect(kind).toBe("checkpoint");
  expect(marks.map(({ nara }) => nara)).toEqual(["alice", "bob"]);
});

test("an album that the browser refuses to open is empty, and adds nothing", async () => {
  const album = createAlbum({
    ...createMemoryValues(),
    get: () => Promise.reject(new Error("no")),
  });
  expect(await album.read()).toEqual([]);
  await expect(album.add([])).rejects.toThrow();
});

const signedByBob = { ...card, hops: [{ nara: "bob", stamp: "⭐", atMs: 1, signature: "" }] };
const answerOf = (actor: string, atMs: number): TimelineEntry => ({
  ...gameLine,
  ...{ id: `${actor} ${atMs}`, kind: "social", action: "stamp", icon: "🌸", atMs, actor },
  target: view.me.name,
});
const stampsOf = (timeline: readonly TimelineEntry[], answers: readonly string[] = []) => {
  const carriedCards = answers.map((answer, at) => ({
    ...{ id: `card ${at}`, from: "crow", message: "rain", atMs: at, answer, hops: [] },
  }));
  const postcards = { ...view.postcards, carriedCards };
  return stampSouvenirs([signedByBob], { ...view, timeline, postcards });
};
const told = (one: Souvenir) => [
  wordsOf(english, one, String).title,
  wordsOf(english, one, String).text,
];

test("a stamp with which the person has answered is kept with the words of the postcard", () => {
  expect(stampsOf([], ["", "🌙"]).map(told)).toEqual([
    ["Stamp for crow", "crow wrote: “rain”\nYou answered with 🌙"],
  ]);
});

test("one answer to a postcard is kept of each nara that has signed it, and none of others", async () => {
  const album = createAlbum(createMemoryValues());
  await album.add(stampsOf([answerOf("bob", 2), answerOf("bob", 3), answerOf("stranger", 4)]));
  expect((await album.read()).map(told)).toEqual([
    ["Stamp from bob", "bob answered your postcard with 🌸"],
  ]);
});
