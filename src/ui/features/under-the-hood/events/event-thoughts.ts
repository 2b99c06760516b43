/** What my nara thinks of others because of an event, in sentences. The numbers are under "Details". */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { EventEffect } from "../../../../nara/view/view.ts";

/** @param timeAgo "3 min ago" */
export const thoughtsOf = (
  { thoughts }: Catalogue["event"],
  effects: readonly EventEffect[],
  myName: string,
  timeAgo: (atMs: number) => string,
): readonly string[] =>
  effects.flatMap(({ about, belief, status, value }) => {
    if (status !== "kept" || about === myName) return [];
    if (belief === "online") return value > 0 ? thoughts.isOnline(about) : thoughts.isAway(about);
    if (value === 0) return [];
    if (belief === "start-time") return thoughts.firstSeen(about, timeAgo(value * 1000));
    if (belief === "last-restart") return thoughts.wokeUp(about, timeAgo(value * 1000));
    if (belief === "clout")
      return value > 0 ? thoughts.thinksMoreOf(about) : thoughts.thinksLessOf(about);
    return [];
  });
