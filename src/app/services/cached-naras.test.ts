import fc from "fast-check";
import { expect, test } from "vitest";
import { indexRemovals, type Removal, removalIdOf } from "./cached-naras.ts";

test("a name counts as removed for as long as any removal under it is in force", () => {
  const change = fc.record({
    name: fc.constantFrom("ann", "bob"),
    key: fc.constantFrom(undefined, "first key", "second key"),
    reason: fc.constantFrom(undefined, "blocked" as const, "deleted" as const),
  });
  fc.assert(
    fc.property(fc.array(change), (changes) => {
      const removals = indexRemovals();
      for (const { reason, ...nara } of changes) {
        const removal: Removal | undefined = reason && { ...nara, reason, atMs: 0 };
        removals.set(removalIdOf(nara), removal);
        for (const name of ["ann", "bob"]) {
          const latest = [...removals.byId.values()].findLast((it) => it.name === name);
          expect(removals.removalOf({ name })).toBe(latest?.reason);
        }
      }
    }),
  );
});
