import { expect, test } from "vitest";
import type { Coordinate } from "../identity/barrio.ts";
import { noLife } from "../neighbours/life-record.ts";
import type { Neighbour } from "../neighbours/neighbour.ts";
import { zeroStatus } from "../neighbours/status.ts";
import { distances } from "./details.ts";

const here: Coordinate = { x: 0, y: 0, height: 0, error: 1 };
const neighbour = (name: string, averageMs: number, place?: Coordinate): Neighbour => ({
  name,
  status: { ...zeroStatus, coordinates: place },
  life: { ...noLife, online: "ONLINE" },
  ...(averageMs > 0 && { roundTrip: { lastMs: averageMs, averageMs, measuredAtS: 1 } }),
  greetedMe: false,
});

test("the nearest neighbour comes first, and a measured distance counts more than an estimate", () => {
  const found = distances(here, [
    neighbour("far", 80, { ...here, x: 3 }),
    neighbour("estimated", 0, { ...here, y: 20 }),
    neighbour("unknown", 0),
    neighbour("near", 2),
  ]);
  expect(found).toMatchObject([
    { name: "near", rttMs: 2, isEstimated: false, direction: 0 },
    { name: "estimated", isEstimated: true, direction: Math.PI / 2 },
    { name: "far", rttMs: 80, isEstimated: false },
  ]);
});
