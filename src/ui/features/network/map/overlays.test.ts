import { expect, test } from "vitest";
import type { BallotView } from "../../../../app/view/view.ts";
import { errors } from "../../../../locales/en/errors.ts";
import { map as texts } from "../../../../locales/en/network/map.ts";

import { asShownName } from "../../../../shared/display-name.ts";
import {
  ballotOverlay,
  isOutdated,
  type Overlay,
  postcardOverlay,
  stashOverlay,
} from "./overlays.ts";

const deps = { me: "me", texts, shownName: asShownName };
const arrowsOf = ({ links }: Overlay) => links.map(({ from, to }) => `${from}>${to}`);

const stats = { restarts: 7, uptimeS: 60, firstSeenAtMs: 1000 };
const vote = (name: string, restarts = 7) => ({
  name,
  agrees: restarts === 7,
  signed: { ...stats, restarts },
});
const ballot = (change: Partial<BallotView>) => {
  const votes = [vote("bob"), vote("carol"), vote("dave", 9)];
  return ballotOverlay(
    {
      trigger: "user",
      round: 1,
      proposed: stats,
      endsAtMs: 0,
      expected: 7,
      votes,
      outcome: null,
      endedAtMs: null,
      ...change,
    },
    deps,
    errors,
  );
};

test("an open vote shows each vote so far, and names the second round", () => {
  const overlay = ballot({});
  expect(overlay.status).toBe("Votes: 3 of 7.");
  expect(arrowsOf(overlay)).toEqual(["bob>me", "carol>me", "dave>me"]);
  expect(overlay.details.at(-1)).toMatch(/^dave: disagrees \(9 restarts/);
  expect(ballot({ round: 2 }).status).toMatch(/^Round 2/);
});

test("a finished vote shows its result", () => {
  const outcome = { status: "agreed", id: "b", signers: 3 } as const;
  expect(ballot({ outcome }).status).toBe(
    "Checkpoint recorded: 3 naras agreed on your nara's uptime, counting itself.",
  );
  expect(ballot({ outcome, votes: [vote("bob", 9), vote("carol", 9)] }).status).toContain(
    "their own figures",
  );
  expect(
    ballot({ outcome: { status: "failed", error: { code: "too-few-votes", votes: 4, needed: 5 } } })
      .status,
  ).toBe("Checkpoint failed: only 4 of the 5 required votes came in.");
});

test("a vote without a first-seen date is not counted as agreement", () => {
  const votes = [{ ...vote("bob"), signed: { ...stats, firstSeenAtMs: 0 } }];
  expect(ballot({ votes }).badges.get("bob")?.text).toBe("not counted");
});

test("the latest postcard shows only as much of its route as is known", () => {
  const hops = ["bob", "carol", "me"].map((nara) => ({ nara, stamp: "", atMs: 0, signature: "" }));
  const home = [{ id: "a", message: "", sentAtMs: 5, homeAtMs: 6, hops }];
  const pending = { id: "b", message: "", takenBy: "dave", seenBy: ["bob"], isLost: false };
  const arrowsAt = (sentAtMs: number) =>
    arrowsOf(postcardOverlay({ home, underWay: [{ ...pending, sentAtMs }] }, deps));
  expect(arrowsAt(1)).toEqual(["me>bob", "bob>carol", "carol>me"]);
  expect(arrowsAt(9)).toEqual(["me>dave"]);
});

test("a result is outdated after a minute, but an open vote never is", () => {
  const outcome = { status: "agreed", id: "b", signers: 3 } as const;
  const home = [{ id: "a", message: "", sentAtMs: 0, homeAtMs: 5000, hops: [] }];
  const overlays = [
    ballot({ outcome, endedAtMs: 5000 }),
    postcardOverlay({ home, underWay: [] }, deps),
    ballot({}),
  ];
  const outdatedAt = (nowMs: number) => overlays.map((overlay) => isOutdated(overlay, nowMs));
  expect(outdatedAt(60_000)).toEqual([false, false, false]);
  expect(outdatedAt(70_000)).toEqual([true, true, false]);
});

test("the stash shows only confirmed copies", () => {
  const stash = (...confidants: string[]) =>
    stashOverlay({ confidants, wanted: 3, exists: true }, deps);
  expect(stash().status).toBe("Waiting for a neighbour to confirm a copy…");
  expect(stash("bob").status).toMatch(/^1 of 3/);
  expect(arrowsOf(stash("bob"))).toEqual(["me>bob"]);
});
