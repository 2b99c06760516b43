/** How a nara lives: when it was online, who its friends are, and its place on the ladder of clout. */
import { secondsOf } from "../base/nanoseconds.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { type FactReader, provenOnly } from "../ledger/queries.ts";
import type { Projections } from "../projections/projections.ts";
import { uptimePeriods } from "../projections/uptime-periods.ts";
import type { CloutLadderParts } from "./clout-ladder.ts";
import type { LifeView, OnlinePeriod } from "./view.ts";

export interface LifeParts extends Pick<CloutLadderParts, "clock" | "cloutOrder"> {
  readonly ledger: FactReader & Pick<Ledger, "trustOf">;
  readonly projections: Pick<Projections, "teases" | "uptimes">;
  /** Whether the words of this nara count (docs/explanation/standing.md). */
  hasStanding(name: string): boolean;
}

/** The newest periods that a page shows. */
const maxPeriods = 200;

export const lifeOf = (name: string, parts: LifeParts): LifeView => ({
  bestFriends: parts.projections.teases.clearFriendsOf(name),
  place: parts.cloutOrder().find((one) => one.name === name)?.place ?? 0,
  online: onlinePeriods(name, parts),
});

/**
 * A checkpoint says how long a nara was awake, but not when. So it is only used if the nara was
 * awake for nine tenths of its life. Otherwise the events before it say when.
 */
const checkpointWithoutSleep = (name: string, { uptimes }: LifeParts["projections"]) => {
  const checkpoint = uptimes.checkpointOf(name);
  if (checkpoint === undefined) return undefined;
  const { as_of_time, observation } = checkpoint.payload;
  const lifeS = as_of_time - observation.start_time;
  return observation.total_uptime * 10n >= lifeS * 9n ? checkpoint : undefined;
};

const onlinePeriods = (
  name: string,
  { clock, ledger, projections, hasStanding }: LifeParts,
): readonly OnlinePeriod[] =>
  uptimePeriods(
    name,
    {
      ledger: provenOnly(ledger),
      projections: { uptimes: { checkpointOf: () => checkpointWithoutSleep(name, projections) } },
    },
    secondsOf(clock.nowNs()),
    ({ emitter }) => emitter === name || hasStanding(emitter),
  )
    .periods.filter(({ type }) => type !== "offline")
    .slice(-maxPeriods)
    .map(({ startS, endS }) => ({
      fromMs: Number(startS) * 1000,
      toMs: endS === 0n ? undefined : Number(endS) * 1000,
    }));
