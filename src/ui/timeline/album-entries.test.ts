import { expect, test } from "vitest";
import { postcardSouvenir } from "../souvenirs/souvenir.ts";
import { sampleView } from "../testing/sample-view.ts";
import { returnedCards } from "./album-entries.ts";

test("the postcards of the album are added to those that the nara remembers, each once", () => {
  const card = (id: string) => ({ id, message: id, sentAtMs: 0, homeAtMs: 1, hops: [] });
  const album = ["old", "new"].map((id) => postcardSouvenir(card(id), sampleView(1, 0)));
  expect(returnedCards(album, [card("new")]).map(({ id }) => id)).toEqual(["old", "new"]);
});
