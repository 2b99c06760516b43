/** About a minute of random faults, with fixed seeds (docs/explanation/testing.md). */
import { expect, test } from "vitest";
import type { NetworkKind } from "../../src/lab/faults/schedule.ts";
import { generateSchedule } from "../sim/fuzz/fuzz.ts";
import { runSchedule } from "../sim/fuzz/run-schedule.ts";

const seedsOf = (network: NetworkKind, count: number) =>
  Array.from({ length: count }, (_, index) => ({ network, seed: index + 1 }));

test.each([...seedsOf("peers", 8), ...seedsOf("village", 2), ...seedsOf("go", 2)])(
  "npm run sim -- --fuzz --network $network --seed $seed --runs 1",
  async ({ network, seed }) => {
    expect((await runSchedule(generateSchedule(network, seed))).findings).toEqual([]);
  },
);
