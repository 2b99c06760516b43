import { expect, test } from "vitest";
import { computeBuildId } from "../../../scripts/loading-plugins.ts";
import {
  describeSchedule,
  networkKinds,
  parseSchedule,
  type Schedule,
} from "../../../src/lab/faults/schedule.ts";
import { replay } from "../../lab/replay.ts";
import { parseOptions } from "../options.ts";
import { generateSchedule, replaySchedule } from "./fuzz.ts";
import { labLinkOf } from "./lab-link.ts";

const split: Schedule = {
  network: "peers",
  seed: 1,
  residents: 0,
  naras: [
    { name: "ana", joinS: 0 },
    { name: "ben", joinS: 0 },
    { name: "cy", joinS: 0 },
    { name: "dot", joinS: 15 },
  ],
  faults: [
    { type: "crash", nara: "cy", atS: 30 },
    { type: "partition", naras: ["ana", "dot"], direction: "both", atS: 20, forS: 15 },
  ],
};

test.each(networkKinds)(
  "generated schedules for %s can be replayed, and use every fault",
  (network) => {
    const schedules = Array.from({ length: 200 }, (_, seed) => generateSchedule(network, seed));
    for (const schedule of schedules)
      expect(parseSchedule(JSON.parse(JSON.stringify(schedule)))).toEqual({
        ok: true,
        value: schedule,
      });
    const types = new Set(schedules.flatMap(({ faults }) => faults.map(({ type }) => type)));
    expect(types.size).toBe(network === "peers" ? 10 : 12);
    expect(generateSchedule(network, 7)).toEqual(schedules[7]);
  },
);

test("a schedule is described in words, in order of time", () => {
  expect(describeSchedule(split)).toEqual([
    "at 0 s, ana, ben and cy join",
    "at 15 s, dot joins",
    "at 20 s, a partition cuts off ana and dot for 15 s",
    "at 30 s, cy crashes and is down",
  ]);
});

test("a schedule has a link that the lab reproduces, unless the lab lacks one of its faults", async () => {
  const printed: unknown[] = [];
  const link = await labLinkOf(split);
  expect(await replay(link!, computeBuildId(), (line) => printed.push(line))).toBe(0);
  expect(printed.join()).toContain('{"type":"partition","naras":["mochi","lola"]}');
  const sleep = { type: "sleep", nara: "ana", atS: 5, forS: 5 } as const;
  expect(await labLinkOf({ ...split, faults: [sleep] })).toBeUndefined();
});

test.each([
  ["{", "JSON"],
  ["absent.json", "absent.json"],
  [JSON.stringify({ ...split, faults: [{ type: "flood", atS: 1 }] }), "faults.0.type"],
  [JSON.stringify({ ...split, naras: split.naras.slice(0, 3) }), "a fault names dot"],
  [JSON.stringify({ ...split, network: "village" }), "a village needs residents"],
])("an invalid schedule is rejected with its problem (%#)", async (source, problem) => {
  const printed: string[] = [];
  expect(await replaySchedule(source, (line) => printed.push(line))).toBe(2);
  expect(printed.join()).toContain(problem);
});

test.each([
  ["--runs 5", "--runs needs --fuzz"],
  ["--fuzz --hours 2", "--hours cannot be combined with --fuzz"],
  ["--fuzz --network moon", '--network must be one of peers, village, go, not "moon"'],
  ["--days 2 --hours 2", "--hours cannot be combined with --days"],
  ["--days 2 --village noisy", '--village must be one of quiet, busy, not "noisy"'],
  ["--days 2 --data-dir src", '--data-dir must be a new folder, not "src"'],
  ["--fuzz --seed abc", "--seed must be a whole number"],
])("the options %s are rejected", (args, reason) => {
  expect(parseOptions(args.split(" "), [], "1")).toEqual({
    type: "error",
    reason: expect.stringContaining(reason),
  });
});
