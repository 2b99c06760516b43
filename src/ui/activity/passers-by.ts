/**
 * Recognises passers-by. Opening the page creates a nara, so everybody who only takes a look, or
 * who then signs in to their own nara, leaves a stranger behind. The diary omits these naras, and
 * the list of neighbours shows them last.
 */
import type { Activity } from "../../app/activity/activity.ts";
import type { NeighbourView } from "../../app/view/view.ts";
import type { NaraKind } from "../naras/names.ts";

const maxStayMs = 15 * 60_000;

/**
 * Returns the names of the passers-by: visitors without a nickname who have left within minutes of
 * first appearing, and have had no dealings with the user.
 *
 * @param activities oldest first
 */
export function findPassersBy(
  activities: readonly Activity[],
  neighbours: readonly Pick<NeighbourView, "name" | "nickname" | "online" | "firstSeenAtMs">[],
  kindOf: (name: string) => NaraKind,
): ReadonlySet<string> {
  const isPasserBy = ({ type, actor: name, atMs: leftAtMs }: Activity): boolean => {
    if (type !== "goodbye" || !["person", "unknown"].includes(kindOf(name))) return false;
    const known = neighbours.find((nara) => nara.name === name);
    if (known?.nickname || known?.online === "ONLINE") return false;
    const own = activities.filter(({ actor, target }) => actor === name || target === name);
    const arrivedAtMs = known?.firstSeenAtMs || (own[0]?.atMs ?? leftAtMs);
    return leftAtMs - arrivedAtMs < maxStayMs && !own.some(isUserInteraction);
  };
  return new Set(activities.filter(isPasserBy).map(({ actor }) => actor));
}

/** Omits all activities that involve a passer-by. */
export function withoutPassersBy(
  ...[activities, neighbours, kindOf]: Parameters<typeof findPassersBy>
): readonly Activity[] {
  const names: ReadonlySet<string | undefined> = findPassersBy(activities, neighbours, kindOf);
  return activities.filter(({ actor, target }) => !names.has(actor) && !names.has(target));
}

/** Returns whether an activity involves the user's nara, and was a person's choice. */
function isUserInteraction(activity: Activity): boolean {
  if (!activity.isMine) return false;
  if (activity.type === "tease") return !activity.isOwnIdea;
  return (
    activity.mail !== undefined ||
    ["wave", "stamp", "game", "postcard-carried"].includes(activity.type)
  );
}
