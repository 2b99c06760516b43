import { expect, test } from "vitest";
import { scriptedPayload } from "../events/social.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { changeAt, checkpointAt, restartAt, saidAt } from "../testing/reports-about-bob.ts";
import { reportsAbout, uptimeAmongGoNarasS } from "./go-accounting.ts";
import { approveOrAbstain, maySendToGo } from "./go-naras.ts";

const bobRunsGo = { mayBeGoNara: (name: string) => name === "bob" };
const nobodyRunsGo = { mayBeGoNara: () => false };

test.each(
  Object.entries({
    "a status change": changeAt(100, "ONLINE"),
    "a restart": restartAt(100, 1),
    "a chau": saidAt(100, "chau"),
    "a ping": {
      ...newSyncEvent("ping", 1n, { observer: "carol", target: "bob" }),
      emitter: "carol",
    },
  }),
)("Go naras are told of %s only if it concerns one of our naras", (_title, event) => {
  expect(maySendToGo(event, bobRunsGo)).toBe(false);
  expect(maySendToGo(event, nobodyRunsGo)).toBe(true);
});

test("Go naras receive checkpoints and teases about each other", () => {
  const tease = newSyncEvent("social", 1n, { type: "tease", actor: "carol", target: "bob" });
  expect(maySendToGo({ ...tease, emitter: "carol" }, bobRunsGo)).toBe(true);
  expect(maySendToGo(checkpointAt(100, 50, 0), bobRunsGo)).toBe(true);
});

test("Go naras are spared the residents' scripted gestures", () => {
  const joke = newSyncEvent("social", 1n, scriptedPayload("carol", "bob", "joke random"));
  expect(maySendToGo({ ...joke, emitter: "carol" }, nobodyRunsGo)).toBe(false);
});

test.each([
  { uptime: "the frozen figure of Go voters", proposedS: 500, countedS: 1500, approves: true },
  { uptime: "our count, which Go voters reject", proposedS: 1500, countedS: 1500, approves: false },
  { uptime: "a figure above our count", proposedS: 500, countedS: 100, approves: false },
])("a Go nara proposes $uptime: approved is $approves", ({ approves, proposedS, countedS }) => {
  const ourReport = { ...changeAt(1001, "ONLINE"), sig: "signature" };
  const reports = reportsAbout("bob", [checkpointAt(1000, 500, 0), ourReport]);
  const goFigureS = uptimeAmongGoNarasS(reports, 2_000_000);
  const figures = { proposedS, goFigureS, countedS };
  expect(approveOrAbstain({ approved: true }, figures) !== undefined).toBe(approves);
  expect(approveOrAbstain({ approved: false }, figures)).toBeUndefined();
});
