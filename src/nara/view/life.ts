/** How a nara lives: when it was online, who its friends are, and its place on the ladder of clout. */
import type { Lives } from "../life/lives.ts";
import { uptimePeriods } from "../life/reports.ts";
import type { Projections } from "../projections/projections.ts";
import type { CloutLadderParts } from "./clout-ladder.ts";
import type { LifeView } from "./view.ts";

export interface LifeParts extends Pick<CloutLadderParts, "cloutOrder"> {
  readonly lives: Pick<Lives, "believedEventsAbout">;
  readonly projections: Pick<Projections, "teases">;
}

/** The newest periods that a page shows. */
const maxPeriods = 200;

export const lifeViewOf = (name: string, parts: LifeParts): LifeView => ({
  bestFriends: parts.projections.teases.clearFriendsOf(name),
  place: parts.cloutOrder().find((one) => one.name === name)?.place ?? 0,
  online: uptimePeriods(name, parts.lives.believedEventsAbout(name))
    .filter(({ isOnline }) => isOnline)
    .slice(-maxPeriods)
    .map(({ startS, endS }) => ({ fromMs: startS * 1000, toMs: endS && endS * 1000 })),
});
