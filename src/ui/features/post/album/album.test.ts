import { expect, test } from "vitest";
import type { Activity } from "../../../../app/activity/activity.ts";
import {
  albumItemsFromActivities,
  requestedCheckpointId,
} from "../../../../app/device/album-collector.ts";
import {
  type AlbumItem,
  albumItemsOf,
  createCheckpointItem,
  createGameItem,
  createPostcardItem,
  postcardOf,
} from "../../../../app/view/album-items.ts";
import { languages, loadCatalogue } from "../../../../locales/catalogue.ts";
import { asShownName } from "../../../../shared/display-name.ts";
import { samplePostcard } from "../../../testing/sample-postcard.ts";
import { sampleChain, sampleView } from "../../../testing/sample-view.ts";
import { describeAlbumItem } from "./draw-album-item.ts";

const english = { ...(await loadCatalogue("en")), ...(await languages.en.loadViewTexts()) };
const spanish = { ...(await loadCatalogue("es")), ...(await languages.es.loadViewTexts()) };
const view = sampleView(6, 1_800_000_000_000);
const [card] = view.postcards.home;
if (card === undefined) throw new Error("the sample has no postcard");
const postcard = createPostcardItem(card, view);
const base = { id: "", atMs: 0, actor: "bob", isMine: true };
const played = {
  ...base,
  type: "game",
  game: { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" },
  isPlayedByUser: true,
} as const;
const game = (atMs: number) => createGameItem({ ...played, atMs }, view);

test("a game that the nara played autonomously is not added to the album", () => {
  expect(
    albumItemsFromActivities([{ ...played, isPlayedByUser: false }, played], [], view),
  ).toEqual([game(0)]);
});

test("filters out the album items of a previous nara", () => {
  const earlier = { ...game(1), nara: { ...game(1).nara, id: "earlier" } };
  expect(albumItemsOf([earlier, postcard], view.me.id)).toEqual([postcard]);
});

test("a postcard survives the round trip through an album item", () => {
  expect(postcardOf(postcard)).toMatchObject(card);
});

test("the item of a game shows which hands were played", () => {
  const { marks } = game(1);
  expect(describeAlbumItem(english, game(1), asShownName).text).toContain(
    "Your rock blunts bob's scissors",
  );
  expect(marks.map(({ stamp }) => stamp)).toEqual(["🪨", "✂️"]);
});

test("stored games and checkpoints are shown in the language of the page", () => {
  const [checkpoint] = sampleChain(["alice", "bob"], 1_800_000_000_000);
  const stats = { restarts: 1, uptimeS: 60, firstSeenAtMs: 0 };
  const items = [createCheckpointItem({ ...checkpoint!, stats }, view), game(1)];
  expect(items.map((item) => describeAlbumItem(spanish, item, asShownName).text)).toEqual([
    "Los vecinos confirman: 1 min en pie.",
    "Tu piedra aplasta la tijera de bob. Quiere la revancha.",
  ]);
  expect(
    items.map((item) => describeAlbumItem(spanish, item, asShownName).title.toString()),
  ).toEqual(["Diploma, firmado por 2 naras", "Partida con bob"]);
  expect(describeAlbumItem(spanish, postcard, asShownName).text).toBe(card.message);
});

test("a checkpoint has a postmark for each nara that signed it", () => {
  const [checkpoint] = sampleChain(["alice", "bob"], 1_800_000_000_000);
  const { marks, kind } = createCheckpointItem(checkpoint!, view);
  expect(kind).toBe("checkpoint");
  expect(marks.map(({ nara }) => nara)).toEqual(["alice", "bob"]);
});

test("a checkpoint is added to the album only if the user requested it", () => {
  const agreed = {
    ...view.checkpoints.ballot!,
    outcome: { status: "agreed", id: "c", signers: 6 },
  } as const;
  expect(requestedCheckpointId({ ...agreed, trigger: "user" })).toBe("c");
  expect(requestedCheckpointId({ ...agreed, trigger: "schedule" })).toBeUndefined();
});

const signedByBob = { ...card, hops: [{ nara: "bob", stamp: "⭐", atMs: 1, signature: "" }] };
const stampReplyFrom = (actor: string, atMs: number): Activity => ({
  ...base,
  type: "stamp",
  stamp: "🌸",
  atMs,
  actor,
  target: view.me.name,
});
const stampsOf = (received: readonly Activity[], answers: readonly (string | undefined)[] = []) => {
  const carried = answers.map((answer, index): Activity => {
    const card = samplePostcard("crow", "rain", { id: `card ${index}`, atMs: index, answer });
    return { ...base, type: "postcard-carried", card };
  });
  return albumItemsFromActivities([...carried, ...received], [signedByBob], view);
};
const titleAndText = (item: AlbumItem) => [
  describeAlbumItem(english, item, asShownName).title.toString(),
  describeAlbumItem(english, item, asShownName).text,
];

test("stores the user's stamp reply together with the text of the postcard", () => {
  expect(stampsOf([], [undefined, "🌙"]).map(titleAndText)).toEqual([
    ["Stamp for crow", "crow wrote: “rain”\nYou replied with 🌙"],
  ]);
});

test("stores one stamp reply per nara that signed the postcard, and ignores other naras", () => {
  const stamps = stampsOf([
    stampReplyFrom("bob", 2),
    stampReplyFrom("bob", 3),
    stampReplyFrom("stranger", 4),
  ]);
  expect(new Set(stamps.map(({ id }) => id)).size).toBe(1);
  expect(stamps.slice(-1).map(titleAndText)).toEqual([
    ["Stamp from bob", "bob replied to your postcard with 🌸"],
  ]);
});
