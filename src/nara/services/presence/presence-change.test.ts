import { expect, test } from "vitest";
import { noLife } from "../../neighbours/life-record.ts";
import { withOpinion } from "./adopt-opinions.ts";
import { seenAlive, stranger } from "./presence-change.ts";

const lifeWith = (restarts: number) => ({ startTimeS: 1000, restarts, lastRestartS: 0 });

/** Bob comes back, and later the reports about him say `reportedLater`. */
function restartsAfterReturn(counts: {
  believed: number;
  reported: number;
  reportedLater: number;
}) {
  const life = { ...noLife, ...lifeWith(counts.believed), online: "OFFLINE" as const };
  const opinion = lifeWith(counts.reported);
  const receiver = { myName: "alice", nowS: 2000, booting: false, opinion };
  const { neighbour } = seenAlive({ ...stranger("bob"), life }, true, 2000, receiver);
  return neighbour && withOpinion(neighbour, lifeWith(counts.reportedLater), 0).life.restarts;
}

test("reports correct a number of restarts that only a howdy has told, also after a return", () => {
  expect(restartsAfterReturn({ believed: 2, reported: 0, reportedLater: 2 })).toBe(2);
});

test("reports that lack a return which this nara has seen do not lower its count", () => {
  expect(restartsAfterReturn({ believed: 2, reported: 2, reportedLater: 2 })).toBe(3);
});
