import { expect, test } from "vitest";
import { createScrubHandlers } from "./scrub.ts";

test.each([
  ["a tap", [[1, 1]], "pointerup", [1]],
  [
    "a sideways drag",
    [
      [3, 0],
      [20, 4],
    ],
    "pointerup",
    [20, 20],
  ],
  [
    "a scroll",
    [
      [2, 5],
      [9, 14],
    ],
    "pointercancel",
    [],
  ],
])("what %s selects", (_, moves, end, expected) => {
  const selected: number[] = [];
  const handlers = createScrubHandlers(({ clientX }) => selected.push(clientX));
  const touch = { pointerType: "touch", button: 0, currentTarget: { setPointerCapture() {} } };
  const at = (type: string, [clientX, clientY]: number[]) =>
    ({ ...touch, type, clientX, clientY }) as never;
  handlers.onPointerDown(at("pointerdown", [0, 0]));
  for (const move of moves) handlers.onPointerMove(at("pointermove", move));
  if (end === "pointerup") handlers.onPointerUp(at(end, moves.at(-1)!));
  handlers.onLostPointerCapture();
  expect(selected).toEqual(expected);
});
