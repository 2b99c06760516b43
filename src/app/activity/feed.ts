/**
 * The activity feed: the recent activities that are worth showing, grouped and without duplicates.
 * Other services fill it.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { service } from "../../nara/runtime/service.ts";
import type { Activity, ServiceFacts } from "./activity.ts";
import { isOneOf } from "./activity.ts";
import { findJourneys, isJourneyEvent, type Journey } from "./journeys.ts";

/** The number of newest activities that are retained. */
const maxNewest = 100;
/** Personal activities have their own capacity, or others would displace them within minutes. */
const maxPersonal = 50;
/** Observations of the same thing are duplicates if they are this close in time. */
const sameObservationMs = 600_000;
/** A restart that is reported within this time of the same nara's arrival is a duplicate. */
const sameStartMs = 300_000;

type Source = () => readonly Activity[];

export const activityFeedService = service({
  name: "activity-feed",
  viewIntervalMs: 100,
  setup(nara) {
    let retained: readonly Activity[] = [];
    /** The cached activities of each source. Undefined after a change. */
    const sources = new Map<Source, readonly Activity[] | undefined>();
    let recordCount = 0;

    const add = (activity: Activity): void => {
      if (retained.some((other) => isSameObservation(activity, other))) return;
      const all = [...retained.filter(({ id }) => id !== activity.id), activity].sort(byTime);
      const personal = new Set(all.filter(isPersonal).slice(-maxPersonal));
      retained = all.filter((item, index) => index >= all.length - maxNewest || personal.has(item));
      nara.viewChanged();
    };

    const list = (): readonly Activity[] => {
      for (const [source, cached] of sources) sources.set(source, cached ?? source());
      const listed = [retained, ...sources.values()].flatMap((activities = []) => activities);
      const all = [...new Map(listed.map((activity) => [activity.id, activity])).values()];
      return group(all, nara.me.name).toSorted(byTime);
    };

    return {
      /** Adds an activity, or replaces the one with the same id. */
      add,
      /** Removes the activities of which the nara `name` is the source. */
      removeFrom(name: string): void {
        const others = retained.filter(({ observer, actor }) => (observer ?? actor) !== name);
        if (others.length === retained.length) return;
        retained = others;
        nara.viewChanged();
      },
      /** Adds something that has just happened to this nara. */
      record(facts: ServiceFacts): void {
        recordCount += 1;
        const atMs = msOf(nara.clock.nowNs());
        add({ ...facts, id: `${facts.type} ${atMs} ${recordCount}`, atMs, isMine: true });
      },
      /**
       * Includes activities that derive from a service's state.
       *
       * @returns a function to call whenever that state changes
       */
      addSource(source: Source): () => void {
        sources.set(source, undefined);
        return () => {
          sources.set(source, undefined);
          nara.viewChanged();
        };
      },
      views: { activities: list },
    };
  },
});

/** Returns whether an activity matters to the user personally, and is therefore retained longer. */
export const isPersonal = (activity: Activity): boolean =>
  activity.type === "game"
    ? activity.isPlayedByUser
    : activity.isMine &&
      !isJourneyEvent(activity) &&
      !isOneOf(activity, ["howdy", "trend", "note-kept"]);

const byTime = (a: Activity, b: Activity): number => a.atMs - b.atMs;

const isNear = (a: Activity, b: Activity, spanMs: number): boolean =>
  a.actor === b.actor && Math.abs(a.atMs - b.atMs) < spanMs;

const isSameObservation = (a: Activity, b: Activity): boolean =>
  a.observer !== undefined && a.type === b.type && isNear(a, b, sameObservationMs);

/** Replaces the events of each journey with its summary, and omits what the nara saw for itself. */
function group(all: readonly Activity[], myName: string): readonly Activity[] {
  const repeatsArrival = (activity: Activity): boolean =>
    activity.type === "restart" &&
    all.some((other) => other.type === "arrival" && isNear(activity, other, sameStartMs));
  // Only the card itself proves that this nara's postcard is back.
  const isOwnReturn = ({ actor, state }: Journey["summary"]) =>
    actor === myName && state === "home";
  return [
    ...all.filter((activity) => !isJourneyEvent(activity) && !repeatsArrival(activity)),
    ...findJourneys(all).flatMap(({ summary, route }) =>
      route || isOwnReturn(summary) ? [] : summary,
    ),
  ];
}
