import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const load = (options: string) =>
  spawnSync("npm", ["run", "--silent", "load", "--", ...options.split(" ")], { encoding: "utf8" });

test("in the load test, real naras accept light clients as neighbours, and all become friends and write", () => {
  // The two users of the letter probe fill the remaining places of the two villages.
  const { stdout, stderr, status } = load(
    "--visitors 8 --real 2 --minutes 0.4 --arrival 1 --village-size 5 --letters 1200",
  );

  expect(status, stderr).toBe(0);
  expect(stdout).toContain("6 are light clients");
  expect(stdout).toMatch(/^minute 0.4: 8 online, 2 villages, a real nara [1-9]\d* KB, 0 MISSING/m);
  const summary = JSON.parse(stdout.trim().split("\n").at(-1) ?? "");
  // Each real nara sees the four other visitors of its village and at least three residents.
  expect(Math.min(...summary.neighboursOnline)).toBeGreaterThanOrEqual(7);
  expect(summary.friendships).toBe(4);
  expect(summary.lettersPlanned).toBeGreaterThan(0);
  expect(summary.lettersArrived).toBe(summary.lettersPlanned);
  expect(summary.servers[0].peakMegabytes).toBeGreaterThan(0);
});

test("the load test reports an invalid option by name", () => {
  expect(load("--visitors many --minutes 1")).toMatchObject({
    status: 1,
    stderr: '--visitors must be a number from 1 to 60000, not "many". See --help.\n',
  });
});
