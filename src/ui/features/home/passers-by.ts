/**
 * Keeps passers-by out of the diary. Opening the page creates a nara, so everybody who only takes a
 * look, or who then signs in to their own nara, would otherwise leave rows about a stranger.
 */
import type { NeighbourView } from "../../../app/view/view.ts";
import type { Activity } from "../../base/activity.ts";
import type { NaraKind } from "../../base/names.ts";

const maxStayMs = 15 * 60_000;

/**
 * Omits all activities that involve a passer-by: a visitor without a nickname who has left within
 * minutes of first appearing, and has had no dealings with the user.
 *
 * @param activities oldest first
 */
export function withoutPassersBy(
  activities: readonly Activity[],
  neighbours: readonly Pick<NeighbourView, "name" | "nickname" | "online" | "firstSeenAtMs">[],
  kindOf: (name: string) => NaraKind,
): readonly Activity[] {
  const isPasserBy = ({ type, actor: name, atMs: leftAtMs }: Activity): boolean => {
    if (type !== "goodbye" || !["person", "unknown"].includes(kindOf(name))) return false;
    const known = neighbours.find((nara) => nara.name === name);
    if (known?.nickname || known?.online === "ONLINE") return false;
    const own = activities.filter(({ actor, target }) => actor === name || target === name);
    const arrivedAtMs = known?.firstSeenAtMs || (own[0]?.atMs ?? leftAtMs);
    return leftAtMs - arrivedAtMs < maxStayMs && !own.some(isUserInteraction);
  };
  const names = new Set<string | undefined>(
    activities.filter(isPasserBy).map(({ actor }) => actor),
  );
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
