/**
 * Keeps passers-by out of the diary. Opening the page creates a nara, so everybody who only takes a
 * look, or who then signs in to their own nara, leaves a stranger behind.
 */
import type { Activity } from "../../app/activity/activity.ts";
import { isRegular } from "../../app/gate/regulars.ts";
import type { NeighbourView } from "../../app/view/view.ts";
import type { NaraKind } from "../naras/names.ts";

/**
 * Omits all activities that involve a passer-by who has no nickname, and has had no dealings with the
 * user.
 *
 * @param activities oldest first
 */
export function withoutPassersBy(
  activities: readonly Activity[],
  neighbours: readonly Pick<
    NeighbourView,
    "name" | "nickname" | "online" | "firstSeenAtMs" | "isRegular"
  >[],
  kindOf: (name: string) => NaraKind,
): readonly Activity[] {
  const isOmitted = ({ type, actor: name, atMs: lastSeenAtMs }: Activity): boolean => {
    if (type !== "goodbye" || !["person", "unknown"].includes(kindOf(name))) return false;
    const known = neighbours.find((nara) => nara.name === name);
    if (known?.nickname || known?.online === "ONLINE") return false;
    const own = activities.filter(({ actor, target }) => actor === name || target === name);
    const firstSeenAtMs = known?.firstSeenAtMs || (own[0]?.atMs ?? lastSeenAtMs);
    return !isRegular({ ...known, firstSeenAtMs, lastSeenAtMs }) && !own.some(isUserInteraction);
  };
  const names = new Set<string | undefined>(activities.filter(isOmitted).map(({ actor }) => actor));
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
