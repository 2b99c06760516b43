/**
 * Provides the view `neighbours` for a page, in place of neighbour-list.ts. It has one entry for each
 * name, and differs from the village's list in two ways:
 *
 * 1. Friends are always listed, even if the nara has forgotten them or they live in another village.
 *    A friend replaces a stranger with the same name.
 * 2. A nara that is neither online nor cached, and has no face, is only a name in somebody's event.
 *    It is not listed.
 */
import { builtInService } from "../../nara/runtime/service.ts";
import { friendsService } from "../services/friends/friends.ts";
import { isPersonalityKnown, withFriends } from "./absent-neighbour.ts";
import { followVillage, neighbourListService, villageNeeds } from "./neighbour-list.ts";
import type { NeighbourView } from "./view.ts";

const service = builtInService({
  name: neighbourListService.name,
  needs: { ...villageNeeds, friends: friendsService },
  setup(nara, needs) {
    const { friends } = needs;
    const send = (name: string): void =>
      nara.patchView(() => ({ neighbours: new Map([[name, entryOf(name) ?? null]]) }));
    const village = followVillage(nara, needs, send);
    const records = needs.cache.recordsOfVillage;

    const isMet = (entry: NeighbourView): boolean =>
      entry.online === "ONLINE" ||
      isPersonalityKnown(entry) ||
      records.get(entry.name)?.publicKey === entry.publicKey;

    const entryOf = (name: string): NeighbourView | undefined => {
      const entry = village.entryOf(name);
      return withFriends(entry && isMet(entry) ? entry : undefined, friends.named(name));
    };

    friends.onProfileChange(send);

    return {
      start: village.start,
      views: {
        neighbours: () =>
          [...new Set([...village.names(), ...friends.names()])].flatMap(
            (name) => entryOf(name) ?? [],
          ),
      },
    };
  },
});

export const pageNeighboursService: typeof service = { ...service, isProvider: true };
