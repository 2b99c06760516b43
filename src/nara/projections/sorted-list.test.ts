import fc from "fast-check";
import { expect, test } from "vitest";
import { SortedList } from "./sorted-list.ts";

test("the list stays sorted after any additions and removals", () => {
  const steps = fc.array(fc.tuple(fc.boolean(), fc.integer({ min: 0, max: 20 })));
  fc.assert(
    fc.property(steps, (history) => {
      const list = new SortedList();
      let expected: number[] = [];
      for (const [isAddition, value] of history) {
        if (isAddition) {
          list.add(value);
          expected = [...expected, value].sort((left, right) => left - right);
        } else {
          const index = expected.indexOf(value);
          expect(list.remove(value)).toBe(index >= 0);
          if (index >= 0) expected = expected.toSpliced(index, 1);
        }
        expect(list.size).toBe(expected.length);
      }
      expect(list.items()).toEqual(expected);
    }),
  );
});
