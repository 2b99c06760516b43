import { expect, test } from "vitest";
import { loadCatalogue } from "../../../../locales/catalogue.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import { gameSouvenir, postcardSouvenir } from "../../post/album/souvenir.ts";
import { forgottenGames, returnedCards } from "./album-entries.ts";

test("the postcards of the album are added to those that the nara remembers, each once", () => {
  const card = (id: string) => ({ id, message: id, sentAtMs: 0, homeAtMs: 1, hops: [] });
  const album = ["old", "new"].map((id) => postcardSouvenir(card(id), sampleView(1, 0)));
  expect(returnedCards(album, [card("new")]).map(({ id }) => id)).toEqual(["old", "new"]);
});

test("a game of the album has the same words as when the nara remembered it", async () => {
  const words = {
    text: "you and bob played rock-paper-scissors",
    detail: "you showed rock, it showed scissors: you won",
  };
  const line: TimelineEntry = {
    ...{ id: "game", kind: "game", atMs: 0, icon: "🪨", action: "won", about: "bob", ...words },
    ...{ signed: true, isEvent: false, isMine: true },
  };
  const album = [gameSouvenir(line, sampleView(1, 0))];
  expect(forgottenGames(await loadCatalogue("en"), album, [])).toMatchObject([words]);
});
