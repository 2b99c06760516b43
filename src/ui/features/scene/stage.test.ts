import fc from "fast-check";
import { expect, test } from "vitest";
import { type Bubble, bottomOf, placeBubble } from "./stage.ts";

const between = (min: number, max: number) => fc.integer({ min, max });
const request: fc.Arbitrary<Bubble> = fc.record({
  left: between(0, 400),
  width: between(20, 500),
  height: between(15, 200),
  tail: between(5, 30),
  top: between(0, 300),
  speakerTop: between(0, 500),
  startMs: between(0, 3000),
  endMs: between(3001, 6000),
});

const overlap = (a: Bubble, b: Bubble): boolean =>
  a.left < b.left + b.width &&
  b.left < a.left + a.width &&
  a.top < bottomOf(b) &&
  b.top < bottomOf(a);

test("bubbles and their tails never overlap, whatever their sizes and the size of the stage", () => {
  fc.assert(
    fc.property(fc.array(request), between(60, 600), (requests, stageHeight) => {
      const placed: Bubble[] = [];
      for (const wanted of requests) {
        const bubble = placeBubble(wanted, placed, stageHeight);
        if (bubble === undefined) continue;
        expect(placed.filter((other) => overlap(bubble, other))).toEqual([]);
        placed.push(bubble);
      }
    }),
  );
});

const first = {
  left: 0,
  width: 100,
  height: 30,
  tail: 10,
  top: 100,
  speakerTop: 140,
  startMs: 0,
  endMs: 1000,
};

test("a bubble avoids one that is shown at the same time, but not one that has ended", () => {
  expect(placeBubble({ ...first, top: 90 }, [first], 300)?.top).toBe(57);
  expect(placeBubble({ ...first, startMs: 1000, endMs: 2000 }, [first], 300)?.top).toBe(100);
});

test("omits a bubble that does not fit", () => {
  const tall = { ...first, top: 0, height: 80 };
  expect(placeBubble(tall, [tall], 120)).toBeUndefined();
});

test("no bubble covers a name", () => {
  fc.assert(
    fc.property(request, fc.array(request), between(60, 600), (wanted, boxes, stageHeight) => {
      const names = boxes.map(({ left, top }) => ({ left, top, width: 70, height: 15 }));
      const bubble = placeBubble(wanted, [], stageHeight, names);
      if (bubble === undefined) return;
      expect(names.filter((name) => overlap(bubble, { ...first, ...name, tail: 0 }))).toEqual([]);
    }),
  );
  const name = { left: 60, top: 125, width: 70, height: 15 };
  expect(placeBubble(first, [], 300, [name])?.top).toBe(82);
});
