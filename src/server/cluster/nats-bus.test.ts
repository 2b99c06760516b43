import { expect, test } from "vitest";
import { maxBusMessageBytes } from "./bus.ts";
import { createPieceJoiner, cutIntoPieces } from "./nats-bus.ts";

const message = Uint8Array.from({ length: 100 }, (_, index) => index);

test("a missing piece loses its message, and no other", () => {
  const join = createPieceJoiner();
  const joined = (pieces: Uint8Array[]) => pieces.flatMap((piece) => join(1, piece) ?? []);
  const pieces = [...cutIntoPieces(message, 50)];
  for (const missing of pieces) {
    const others = pieces.filter((piece) => piece !== missing);
    expect(others.flatMap((piece) => join(2 + pieces.indexOf(missing), piece) ?? [])).toEqual([]);
  }
  expect(joined([...pieces.slice(0, 2), ...cutIntoPieces(message, 50)])).toEqual([message]);
});

test("the oldest unfinished message is forgotten when too many bytes wait", () => {
  const join = createPieceJoiner();
  const [first = message, ...rest] = cutIntoPieces(message, 50);
  const [large = message] = cutIntoPieces(new Uint8Array(maxBusMessageBytes), 50);
  join(1, first);
  for (const receiver of [2, 3, 4, 5]) join(receiver, large);
  expect(rest.flatMap((piece) => join(1, piece) ?? [])).toEqual([]);
});
