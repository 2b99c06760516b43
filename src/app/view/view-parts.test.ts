import fc from "fast-check";
import { expect, test } from "vitest";
import type { DropReason } from "../../nara/base/drops.ts";
import { sampleView } from "../../ui/testing/sample-view.ts";
import type { NeighbourView } from "./view.ts";
import { mergeDeltas, type NaraView, type NaraViewDelta, withDelta } from "./view-parts.ts";

const start = sampleView(0, 0);

test("applying a merged delta equals applying its deltas in order", () => {
  fc.assert(
    fc.property(fc.array(delta(), { maxLength: 12 }), (deltas) => {
      const oneByOne = deltas.reduce(withDelta, start);
      expect(sorted(withDelta(start, mergeDeltas(deltas)))).toEqual(sorted(oneByOne));
    }),
  );
});

test("a merged delta only contains the last state of a neighbour", () => {
  const came = { neighbours: new Map([["fox", neighbour("fox", 1)]]) };
  const went = { neighbours: new Map([["fox", null]]) };
  expect(mergeDeltas([went, came])).toEqual(came);
  expect(mergeDeltas([came, went])).toEqual(went);
});

test("neighbours are added, changed and removed by name", () => {
  const [fox, owl, elk] = ["fox", "owl", "elk"].map((name) => neighbour(name, 1));
  const view = { ...start, neighbours: [fox!, owl!] };
  const changed = neighbour("fox", 9);
  const change = new Map([
    ["fox", changed],
    ["owl", null],
    ["elk", elk!],
  ]);
  const later = withDelta(view, { neighbours: change });
  expect(later.neighbours).toEqual([changed, elk]);
  expect(later.me).toBe(view.me);
});

test("an unchanged part stays the same object", () => {
  expect(withDelta(start, {}).neighbours).toBe(start.neighbours);
});

test("without changes, the delta is empty", () => {
  expect(mergeDeltas([])).toEqual({});
});

function delta(): fc.Arbitrary<NaraViewDelta> {
  const name = fc.constantFrom("fox", "owl", "elk");
  return fc.record(
    {
      me: fc.nat(9).map((buzz) => ({ ...start.me, buzz })),
      neighbours: changes(name, (key) => fc.nat(9).map((buzz) => neighbour(key, buzz))),
      plaza: fc
        .nat(9)
        .map((attempt) => ({ state: "connecting", address: "ws://plaza", attempt }) as const),
      drops: changes(name, (reason) =>
        fc.nat(99).map((count) => ({ reason: reason as DropReason, count })),
      ),
      mesh: fc.nat(9).map((peers) => ({ ...start.mesh, peers })),
      postcards: fc.nat(9).map((carried) => ({ ...start.postcards, carried })),
      stash: fc.nat(9).map((savedAtMs) => ({ ...start.stash, savedAtMs })),
      memory: fc.nat(9).map((held) => ({ ...start.memory, held })),
    },
    { requiredKeys: [] },
  );
}

/** Generates a patch that sets and removes items by key. */
function changes<Item>(
  key: fc.Arbitrary<string>,
  itemOf: (key: string) => fc.Arbitrary<Item>,
): fc.Arbitrary<ReadonlyMap<string, Item | null>> {
  const change = key.chain((itemKey) => fc.tuple(fc.constant(itemKey), fc.option(itemOf(itemKey))));
  return fc.array(change).map((all) => new Map(all));
}

function neighbour(name: string, buzz: number): NeighbourView {
  return {
    ...start.me,
    name,
    nickname: "",
    kind: "person",
    buzz,
    online: "ONLINE",
    lastSeenAtMs: 0,
    firstSeenAtMs: 0,
    lastRestartAtMs: 0,
    restarts: 0,
    version: "",
    memoryMode: "",
    greetedMe: false,
    supports: { games: "supported", friends: "supported" },
    userMayTeaseAtMs: 0,
    isBootstrapPeer: false,
    keyConflicts: 0,
  };
}

/** Sorts the neighbours and drops, whose order is unspecified, so that views can be compared. */
function sorted(view: NaraView): NaraView {
  const byName = (a: { name: string }, b: { name: string }) => a.name.localeCompare(b.name);
  const byReason = (a: { reason: string }, b: { reason: string }) =>
    a.reason.localeCompare(b.reason);
  return {
    ...view,
    neighbours: [...view.neighbours].sort(byName),
    drops: [...view.drops].sort(byReason),
  };
}
