import { expect, test } from "vitest";
import { loadCatalogue } from "../../../../locales/catalogue.ts";
import type { Activity } from "../../../base/activity.ts";
import { samplePostcard } from "../../../testing/sample-postcard.ts";
import { sampleChain, sampleView } from "../../../testing/sample-view.ts";
import {
  checkpointSouvenir,
  gameSouvenir,
  postcardOf,
  postcardSouvenir,
  type Souvenir,
  souvenirsIn,
  souvenirsOf,
} from "../souvenir.ts";
import { wordsOf } from "./draw-souvenir.ts";

const english = await loadCatalogue("en");
const spanish = await loadCatalogue("es");
const view = sampleView(6, 1_800_000_000_000);
const [card] = view.postcards.home;
if (card === undefined) throw new Error("the sample has no postcard");
const postcard = postcardSouvenir(card, view);
const base = { id: "", atMs: 0, actor: "bob", isMine: true };
const played = {
  ...base,
  type: "game",
  game: { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" },
  isPlayedByUser: true,
} as const;
const game = (atMs: number) => gameSouvenir({ ...played, atMs }, view);

test("a game that my nara has played by itself is no souvenir", () => {
  expect(souvenirsIn([{ ...played, isPlayedByUser: false }, played], [], view)).toEqual([game(0)]);
});

test("the souvenirs of a nara that lived here before are not those of my nara", () => {
  const earlier = { ...game(1), nara: { ...game(1).nara, id: "earlier" } };
  expect(souvenirsOf([earlier, postcard], view.me.id)).toEqual([postcard]);
});

test("the album shows a postcard as the nara remembered it", () => {
  expect(postcardOf(postcard)).toMatchObject(card);
});

test("a game says which hands were played", () => {
  const { marks } = game(1);
  expect(wordsOf(english, game(1), String).text).toContain("Your rock blunts bob's scissors");
  expect(marks.map(({ stamp }) => stamp)).toEqual(["🪨", "✂️"]);
});

test("stored games and checkpoints are shown in the language of the page", () => {
  const [checkpoint] = sampleChain(["alice", "bob"], 1_800_000_000_000);
  const figures = { restarts: 1, uptimeS: 60, firstSeenAtMs: 0 };
  const kept = [checkpointSouvenir({ ...checkpoint!, figures }, view), game(1)];
  expect(kept.map((one) => wordsOf(spanish, one, String).text)).toEqual([
    "Los vecinos confirman: despierto durante 1 min.",
    "Tu piedra aplasta la tijera de bob. Quiere la revancha.",
  ]);
  expect(kept.map((one) => wordsOf(spanish, one, String).title)).toEqual([
    "Diploma, firmado por 2 naras",
    "Partida con bob",
  ]);
  expect(wordsOf(spanish, postcard, String).text).toBe(card.message);
});

test("a game of an earlier version is translated, and a checkpoint without figures keeps its text", () => {
  const checkpoint: Souvenir = { ...postcard, kind: "checkpoint", text: "7 restarts." };
  const kept = [{ ...game(1), text: "your rock blunts the scissors of bob." }, checkpoint];
  expect(kept.map((one) => wordsOf(spanish, one, String).text)).toEqual([
    expect.stringMatching(/^Tu piedra/),
    "7 restarts.",
  ]);
});

test("a checkpoint has a mark of each nara that signed it", () => {
  const [checkpoint] = sampleChain(["alice", "bob"], 1_800_000_000_000);
  const { marks, kind } = checkpointSouvenir(checkpoint!, view);
  expect(kind).toBe("checkpoint");
  expect(marks.map(({ nara }) => nara)).toEqual(["alice", "bob"]);
});

const signedByBob = { ...card, hops: [{ nara: "bob", stamp: "⭐", atMs: 1, signature: "" }] };
const answerOf = (actor: string, atMs: number): Activity => ({
  ...base,
  type: "stamp",
  stamp: "🌸",
  atMs,
  actor,
  target: view.me.name,
});
const stampsOf = (received: readonly Activity[], answers: readonly string[] = []) => {
  const carried = answers.map((answer, at): Activity => {
    const card = samplePostcard("crow", "rain", { id: `card ${at}`, atMs: at, answer });
    return { ...base, type: "postcard-carried", card };
  });
  return souvenirsIn([...carried, ...received], [signedByBob], view);
};
const told = (one: Souvenir) => [
  wordsOf(english, one, String).title,
  wordsOf(english, one, String).text,
];

test("a stamp with which the person has answered is kept with the words of the postcard", () => {
  expect(stampsOf([], ["", "🌙"]).map(told)).toEqual([
    ["Stamp for crow", "crow wrote: “rain”\nYou replied with 🌙"],
  ]);
});

test("a quote that an earlier version stored names no author, because none was proven", () => {
  const earlier = stampsOf([], ["🌙"]).map(({ authorKey, ...souvenir }) => souvenir);
  expect(earlier.map(told)).toEqual([
    ["Stamp for crow", "The postcard said: “rain”\nYou replied with 🌙"],
  ]);
});

test("one answer to a postcard is kept of each nara that has signed it, and none of others", () => {
  const stamps = stampsOf([answerOf("bob", 2), answerOf("bob", 3), answerOf("stranger", 4)]);
  expect(new Set(stamps.map(({ id }) => id)).size).toBe(1);
  expect(stamps.slice(-1).map(told)).toEqual([
    ["Stamp from bob", "bob replied to your postcard with 🌸"],
  ]);
});
