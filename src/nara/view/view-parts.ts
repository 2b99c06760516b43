/**
 * The parts of the view of a nara. Most of them are sent as a whole. {@link viewParts} declares those
 * that are sent as patches, for example item by item. The view, its deltas and the page's store are
 * derived from both.
 */
import type { ServiceViews } from "../services/service-list.ts";
import type { DropCount, MeView, NeighbourView, PlazaView, TimelineEntry } from "./view.ts";

/** Lines of the timeline that are kept (docs/reference/protocol/ui-and-api.md §a, Timeline). */
const timelineLength = 100;
/** So many personal lines are kept, even if they are older. Routine fills the timeline in minutes. */
const personalLength = 50;

export const viewParts = {
  /** One for each name, in any order. */
  neighbours: listBy<NeighbourView>("name"),
  /** Oldest first. */
  timeline: newestLines(),
  /** One for each reason. */
  drops: listBy<DropCount>("reason"),
};

/** The parts that are sent as a whole. Those of view/live-views.ts are listed, because it imports this file. */
type UnpatchedView = ServiceViews & {
  readonly me: MeView;
  readonly plaza: PlazaView;
  /**
   * The clock of this nara minus the median of its neighbours' clocks, in ms; null if nothing was
   * received.
   */
  readonly clockSkewMs: number | null;
};

type ViewPartTable = typeof viewParts;
export type ViewPartName = keyof NaraView;

export type NaraView = UnpatchedView & {
  readonly [Name in keyof ViewPartTable]: ReturnType<ViewPartTable[Name]["apply"]>;
};

/** The changes since the last snapshot or delta. Parts that did not change are missing. */
export type NaraViewDelta = Partial<UnpatchedView> & {
  readonly [Name in keyof ViewPartTable]?: Parameters<ViewPartTable[Name]["apply"]>[1];
};

interface ViewPart<Value, Change> {
  /** The field that identifies the items of a list, in this part or inside it. */
  readonly key: string;
  /** Combines several changes, which are in order, into one. There is at least one. */
  merge(changes: readonly Change[]): Change;
  apply(value: Value, change: Change): Value;
}

/** A part that is sent as a whole when it has changed. */
const whole: ViewPart<unknown, unknown> = {
  key: "id",
  merge: (changes) => changes.at(-1),
  apply: (_, change) => change,
};

/**
 * A list of which only changed items are sent, by their key. Null means that the item was removed.
 */
function listBy<Item extends object>(
  key: keyof Item & string,
): ViewPart<readonly Item[], ReadonlyMap<string, Item | null>> {
  return {
    key,
    merge: (changes) => new Map(changes.flatMap((change) => [...change])),
    apply: (items, change) => {
      const byKey = new Map(items.map((item) => [String(item[key]), item]));
      for (const [name, item] of change) {
        if (item === null) byKey.delete(name);
        else byKey.set(name, item);
      }
      return [...byKey.values()];
    },
  };
}

/**
 * The newest lines in order of time. Only new lines are sent. They may be older than others, for
 * example if they were fetched after a sleep.
 */
function newestLines(): ViewPart<readonly TimelineEntry[], readonly TimelineEntry[]> {
  const newest = (lists: readonly (readonly TimelineEntry[])[]) => {
    // `flat` is many times slower, and this runs for each line of the timeline.
    const all = ([] as TimelineEntry[])
      .concat(...lists)
      .sort((one, other) => one.atMs - other.atMs);
    const personal = all.filter(isPersonal).slice(-personalLength);
    return all.filter((line, at) => at >= all.length - timelineLength || personal.includes(line));
  };
  return { key: "id", merge: newest, apply: (items, added) => newest([items, added]) };
}

/** How the changes of a part are sent. The type can be used in a loop. */
export const viewPartOf = (name: string): ViewPart<unknown, unknown> =>
  name in viewParts ? viewParts[name as keyof ViewPartTable] : whole;

const changedParts = (delta: NaraViewDelta): readonly ViewPartName[] =>
  (Object.keys(delta) as ViewPartName[]).filter((name) => delta[name] !== undefined);

/** The view after a delta. Parts that did not change stay the same objects. */
export function withDelta<View extends NaraView>(view: View, delta: NaraViewDelta): View {
  const changed: { [Name in ViewPartName]?: unknown } = {};
  for (const name of changedParts(delta)) {
    changed[name] = viewPartOf(name).apply(view[name], delta[name]);
  }
  return { ...view, ...changed } as View;
}

/** Combines several deltas, which are in order, into one. */
export function mergeDeltas(deltas: readonly NaraViewDelta[]): NaraViewDelta {
  const merged: { [Name in ViewPartName]?: unknown } = {};
  for (const name of new Set(deltas.flatMap(changedParts))) {
    const changes = deltas.map((delta) => delta[name]).filter((change) => change !== undefined);
    merged[name] = viewPartOf(name).merge(changes);
  }
  return merged as NaraViewDelta;
}

/**
 * The lines that the timeline and the diary keep longest: games that the user played, and the
 * checkpoints, teases, waves and stamps of the user's nara.
 */
export const isPersonal = ({
  isMine,
  isChallenger,
  kind,
  action = "",
}: Pick<TimelineEntry, "isMine" | "isChallenger" | "kind" | "action">): boolean =>
  isMine && (isChallenger || kind === "checkpoint" || ["tease", "wave", "stamp"].includes(action));
