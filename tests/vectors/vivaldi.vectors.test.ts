/**
 * Compares the computation of coordinates with the reference (docs/reference/protocol/presence-and-life.md
 * §6).
 */
import { expect } from "vitest";
import { distanceMs } from "../../src/nara/identity/barrio.ts";
import { moveByPing } from "../../src/nara/services/coordinates/coordinates.ts";
import { coverSections, testCases } from "./support.ts";

/** [x, y, height, error] */
type CoordinateTuple = readonly [number, number, number, number];

interface VivaldiVector {
  readonly start: CoordinateTuple;
  readonly steps: readonly {
    readonly peer: CoordinateTuple;
    readonly rtt: number;
    readonly predicted: number;
    readonly after: CoordinateTuple;
    readonly returned: number;
  }[];
}

const placed = ([x, y, height, error]: CoordinateTuple) => ({ x, y, height, error });
const noChance = {
  fraction: (): number => {
    throw new Error("nothing is drawn between places that differ");
  },
};

coverSections("life.json", {
  vivaldi: (cases: readonly VivaldiVector[]) =>
    testCases(cases, ({ start, steps }) => {
      let me = placed(start);
      for (const { peer, rtt, predicted, after, returned } of steps) {
        expect(distanceMs(me, placed(peer))).toBe(predicted);
        me = moveByPing(me, placed(peer), rtt, noChance);
        expect(me).toEqual(placed(after));
        expect(me.error).toBe(returned);
      }
    }),
});
