import { expect, test } from "vitest";
import { mapNames, type TextFields } from "./text-fields.ts";

interface Game {
  readonly name: string;
  readonly state: "open" | "over";
  readonly rounds:
    | readonly ({ readonly number: number } | { readonly winners?: string[] })[]
    | null;
}
const game: Game = { name: "chess", state: "over", rounds: [{ number: 1 }, { winners: ["ann"] }] };

test("names are found by their declaration, however their fields are spelled", () => {
  const fields: TextFields<Game> = { name: "other", rounds: { winners: "name" } };
  expect(mapNames(game, fields, () => "?")).toEqual({
    ...game,
    rounds: [{ number: 1 }, { winners: ["?"] }],
  });
});

test("a string that is not classified does not compile, even in one member of a union", () => {
  // @ts-expect-error `winners` is missing.
  const fields: TextFields<Game> = { name: "other", rounds: {} };
  expect(mapNames(game, fields, () => "?")).toEqual(game);
});
