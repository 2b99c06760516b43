import { expect, test } from "vitest";
import { type LifeRecord, noLife } from "../../neighbours/life-record.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import { noOpinion } from "../../testing/no-opinion.ts";
import { withOpinion } from "./adopt-opinions.ts";
import { stranger } from "./presence-change.ts";

const neighbour = (life: Partial<LifeRecord>, noticedRestarts = 0): Neighbour => ({
  ...stranger("bob"),
  life: { ...noLife, online: "ONLINE", ...life },
  noticedRestarts,
});

test("an opinion replaces the facts that it contains, and leaves the others", () => {
  const bob = neighbour({ startTimeS: 50, restarts: 9, lastSeenS: 7 });
  const { life } = withOpinion(bob, { startTimeS: 40, restarts: 3, lastRestartS: 0 }, 0);
  expect(life).toEqual({ ...bob.life, startTimeS: 40, restarts: 3 });
  expect(withOpinion(bob, noOpinion, 0)).toBe(bob);
});

test("the time of a restart is only adopted together with its count", () => {
  const bob = neighbour({ startTimeS: 40, restarts: 1, lastRestartS: 500 });
  const opinion = { startTimeS: 40, restarts: 1, lastRestartS: 900 };
  expect(withOpinion(bob, opinion, 0)).toBe(bob);
  const { life } = withOpinion(bob, { ...opinion, restarts: 2 }, 0);
  expect(life).toEqual({ ...bob.life, restarts: 2, lastRestartS: 900 });
});

test("a restart that is no longer believed does not look counted", () => {
  const bob = neighbour({ startTimeS: 40, restarts: 1, lastRestartS: 500 });
  const { life } = withOpinion(bob, { startTimeS: 40, restarts: 0, lastRestartS: 500 }, 0);
  expect(life).toEqual({ ...bob.life, restarts: 0, lastRestartS: 0 });
});

test("reports do not lower the number of restarts that a nara has noticed itself", () => {
  const bob = neighbour({ startTimeS: 40, restarts: 2, lastRestartS: 500 }, 2);
  expect(withOpinion(bob, { startTimeS: 40, restarts: 1, lastRestartS: 300 }, 0)).toBe(bob);
});

test("a restart of an absent nara is not adopted, because its return will be counted", () => {
  const bob = neighbour({ startTimeS: 40, online: "MISSING" });
  expect(withOpinion(bob, { startTimeS: 40, restarts: 1, lastRestartS: 300 }, 0)).toBe(bob);
});

test("the restarts of a nara that has left are adopted only if the last one was before its chau", () => {
  const bob = neighbour({ startTimeS: 40, online: "OFFLINE" });
  const opinion = { startTimeS: 40, restarts: 1, lastRestartS: 300 };
  expect(withOpinion(bob, opinion, 370).life.restarts).toBe(1);
  expect(withOpinion(bob, opinion, 290)).toBe(bob);
  expect(withOpinion(bob, { ...opinion, lastRestartS: 0 }, 370)).toBe(bob);
});
