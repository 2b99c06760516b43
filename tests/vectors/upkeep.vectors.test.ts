/**
 * Compares the pruning of naras and the following of trends with the Go reference
 * (docs/reference/protocol/presence-and-life.md §5, §7).
 */

import { expect } from "vitest";
import type { OnlineState } from "../../src/nara/base/appearance.ts";
import { isLongGone } from "../../src/nara/life/lives.ts";
import {
  joinsBelow,
  leavesBelow,
  startsBelow,
  trendBuzz,
  trendSides,
} from "../../src/nara/services/trends.ts";
import { checkLongGone } from "./long-gone.ts";
import { nowS } from "./presence-receiver.ts";
import { coverSections, testCases } from "./support.ts";

interface RecordWire {
  readonly online?: OnlineState;
  readonly start_time?: number;
  readonly last_seen?: number;
}

interface GhostCase {
  readonly now: number;
  readonly mine: RecordWire;
  readonly ghost: boolean;
  readonly deletable: boolean;
}

interface PruneCase {
  /** Seconds before now. -1 means unknown, and other negative numbers are in the future. */
  readonly startAgo: number;
  readonly seenAgo: number;
  readonly online: OnlineState;
  readonly kept: boolean;
  readonly observationKept: boolean;
}

type TrendFollowCase = { readonly sides: number } & (
  | {
      readonly name: "join";
      readonly agreeableness: number;
      readonly sameVibe: number;
      readonly roll: number;
      readonly yes: boolean;
    }
  | {
      readonly name: "leave";
      readonly chill: number;
      readonly onlineOthersInTrend: number;
      readonly roll: number;
      readonly yes: boolean;
      readonly buzzChange: number;
    }
  | {
      readonly name: "start";
      readonly agreeableness: number;
      readonly sociability: number;
      readonly followers: Readonly<Record<string, number>> | null;
      readonly online: number;
      readonly startsWhenRollBelow: number;
    }
);

coverSections("presence.json", {
  // A ghost is a nara about which nothing is known. Unlike the reference, this port queries no
  // witnesses: every nara without a known start, including each ghost, expires after a day.
  ghost: (cases: readonly GhostCase[]) =>
    testCases(cases, ({ now, mine, ghost, deletable }) => {
      const { online, start_time: startTimeS = 0, last_seen: lastSeenS = 0 } = mine;
      // The reference deletes at exactly one day, and this port one second later.
      const isGone = isLongGone({ online, startTimeS, lastSeenS }, now + 1);
      if (deletable) expect(isGone).toBe(true);
      if (ghost || startTimeS <= 0)
        expect(isGone).toBe(online !== "ONLINE" && now - lastSeenS >= 86_400);
      else if (now - lastSeenS < 86_400) expect(isGone).toBe(false);
      else expect(deletable).toBe(false);
    }),

  prune: (cases: readonly PruneCase[]) =>
    testCases(cases, ({ online, startAgo, seenAgo, kept, observationKept }) => {
      expect(observationKept).toBe(kept);
      checkLongGone({ online, startTimeS: ago(startAgo), lastSeenS: ago(seenAgo) }, nowS, kept);
    }),
});

coverSections("life.json", {
  trends: (cases: readonly TrendFollowCase[]) =>
    testCases(cases, (vector) => {
      expect(vector.sides).toBe(trendSides[vector.name]);
      if (vector.name === "join") {
        expect(vector.roll < joinsBelow(vector, vector.sameVibe)).toBe(vector.yes);
      } else if (vector.name === "leave") {
        const leaves = vector.roll < leavesBelow(vector, vector.onlineOthersInTrend);
        expect(leaves).toBe(vector.yes);
        expect(leaves ? trendBuzz.leave : 0).toBe(vector.buzzChange);
      } else {
        const followers = Object.values(vector.followers ?? {});
        expect(startsBelow(vector, followers, vector.online)).toBe(vector.startsWhenRollBelow);
      }
    }),
});

const ago = (seconds: number): number => (seconds === -1 ? 0 : nowS - seconds);
