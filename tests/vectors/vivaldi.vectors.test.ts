/**
 * Compares the Vivaldi network coordinates with the Go reference
 * (docs/reference/protocol/presence-and-life.md §6).
 */
import { expect } from "vitest";
import { distanceMs } from "../../src/nara/identity/barrio.ts";
import { updateCoordinate } from "../../src/nara/services/coordinates/coordinates.ts";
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

const toCoordinate = ([x, y, height, error]: CoordinateTuple) => ({ x, y, height, error });
const noRandom = {
  fraction: (): number => {
    throw new Error("no random number is needed if the coordinates differ");
  },
};

coverSections("life.json", {
  vivaldi: (cases: readonly VivaldiVector[]) =>
    testCases(cases, ({ start, steps }) => {
      let me = toCoordinate(start);
      for (const { peer, rtt, predicted, after, returned } of steps) {
        expect(distanceMs(me, toCoordinate(peer))).toBe(predicted);
        me = updateCoordinate(me, toCoordinate(peer), rtt, noRandom);
        expect(me).toEqual(toCoordinate(after));
        expect(me.error).toBe(returned);
      }
    }),
});
