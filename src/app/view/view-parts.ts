/**
 * Defines the view of a nara (the state that pages can see), and how deltas are merged and applied.
 * Most parts of the view are sent whole when they change. {@link viewParts} declares the parts that
 * are sent as patches. The types of the view, of its deltas and of the page's store are derived
 * from these declarations.
 */
import type { Activity } from "../activity/activity.ts";
import type { ServiceViews } from "../services/service-list.ts";
import type { DropCount, MeView, NeighbourView, PlazaView } from "./view.ts";

export const viewParts = {
  /** One item per name, in no particular order. */
  neighbours: listBy<NeighbourView>("name"),
  /** One item per drop reason. */
  drops: listBy<DropCount>("reason"),
};

/**
 * The parts of every page's view that are sent whole. They are spelled out here, because
 * inferring them would create an import cycle.
 */
type UnpatchedView = {
  readonly me: MeView;
  readonly plaza: PlazaView;
  /** Oldest first. */
  readonly activities: readonly Activity[];
};

type ViewPartTable = typeof viewParts;
export type ViewPartName = keyof NaraView;

export type NaraView = BaseView & ServiceViews;

/** The parts that every page gets, whichever services its nara runs. */
export type BaseView = UnpatchedView & {
  readonly [Name in keyof ViewPartTable]: ReturnType<ViewPartTable[Name]["apply"]>;
};

/** The changes since the last snapshot or delta. Unchanged parts are omitted. */
export type NaraViewDelta = Partial<UnpatchedView & ServiceViews> & {
  readonly [Name in keyof ViewPartTable]?: Parameters<ViewPartTable[Name]["apply"]>[1];
};

interface ViewPart<Value, Change> {
  /** The name of the field that identifies an item in any list of this part. */
  readonly key: string;
  /** Combines one or more consecutive changes into one. */
  merge(changes: readonly Change[]): Change;
  apply(value: Value, change: Change): Value;
}

/** The strategy for a part that is replaced whole. */
const whole: ViewPart<unknown, unknown> = {
  key: "id",
  merge: (changes) => changes.at(-1),
  apply: (_, change) => change,
};

/**
 * Creates the strategy for a keyed list. A patch contains only the changed items, and null marks a
 * removed item.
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
 * Returns the patch strategy of a part. The types are erased, so that callers can loop over all
 * parts.
 */
export const viewPartOf = (name: string): ViewPart<unknown, unknown> =>
  name in viewParts ? viewParts[name as keyof ViewPartTable] : whole;

const changedParts = (delta: NaraViewDelta): readonly ViewPartName[] =>
  (Object.keys(delta) as ViewPartName[]).filter((name) => delta[name] !== undefined);

/** Applies a delta to a view. Unchanged parts keep their object identity. */
export function withDelta<View extends Partial<NaraView>>(view: View, delta: NaraViewDelta): View {
  const changed: { [Name in ViewPartName]?: unknown } = {};
  for (const name of changedParts(delta)) {
    changed[name] = viewPartOf(name).apply(view[name], delta[name]);
  }
  return { ...view, ...changed } as View;
}

/** Combines consecutive deltas into one. */
export function mergeDeltas(deltas: readonly NaraViewDelta[]): NaraViewDelta {
  const merged: { [Name in ViewPartName]?: unknown } = {};
  for (const name of new Set(deltas.flatMap(changedParts))) {
    const changes = deltas.map((delta) => delta[name]).filter((change) => change !== undefined);
    merged[name] = viewPartOf(name).merge(changes);
  }
  return merged as NaraViewDelta;
}

/** Returns whether the nara is connected to the plaza or the mesh. */
export const isConnected = ({ plaza, mesh }: Pick<NaraView, "plaza" | "mesh">): boolean =>
  plaza.state === "open" || (mesh.address !== undefined && mesh.error === undefined);

/**
 * Returns whether the nara has lost the plaza and is also unreachable over the mesh, in which case
 * it cannot know who is online. Returns false during the first connection attempt.
 */
export const isCutOff = ({ plaza, mesh }: Pick<NaraView, "plaza" | "mesh">): boolean =>
  mesh.error !== undefined &&
  (plaza.state === "connecting" ? plaza.attempt > 1 : plaza.state !== "open");
