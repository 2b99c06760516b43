import { expect, test } from "vitest";
import { noLife } from "../../../nara/neighbours/life-record.ts";
import type { Neighbour } from "../../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../../nara/neighbours/status.ts";
import { cloutLadder, cloutOrder } from "./clout-ladder.ts";

const online = (name: string): Neighbour => ({
  name,
  status: zeroStatus,
  life: { ...noLife, online: "ONLINE" },
  greetedMe: false,
});

test("the ladder includes this nara and its online neighbours, which need clout for a rank", () => {
  const scores = new Map(Object.entries({ bob: 1.4, carol: -0.4 }));
  const order = cloutOrder({ name: "ann", points: 0 }, ["bob", "dave"].map(online), scores);
  const { steps } = cloutLadder(order, "ann");
  expect(steps.map(({ name }) => name)).toEqual(["bob", "ann", "dave", "carol"]);
  expect(steps.map(({ place }) => place)).toEqual([1, 0, 0, 4]);
});
