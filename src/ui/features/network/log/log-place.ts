/** Records the reader's place in the log, and returns to it when the same view is shown again. */

import { createEffect, createSignal, on, onCleanup } from "solid-js";
import * as v from "valibot";
import { listen } from "../../../base/scoped.ts";
import type { PlaceStore } from "../base/source.ts";
import type { ListPosition } from "./log-list.tsx";
import type { Row } from "./log-search.ts";

const placeSchema = v.object({
  view: v.string(),
  /** The keys of an item of the open group, and of the item that is unfolded in its row. */
  unfolded: v.object({ group: v.optional(v.string()), item: v.optional(v.string()) }),
  top: v.optional(v.object({ key: v.string(), atMs: v.number(), offsetPx: v.number() })),
});
type Place = v.InferOutput<typeof placeSchema>;
export type Unfolded = Place["unfolded"];

interface LogPlaceDeps {
  readonly store: PlaceStore | undefined;
  /** Identifies the moment, the search and the filters. */
  view(): string;
  rows(): readonly Row[];
  /** Returns whether the rows reach back beyond a time. */
  hasLoaded(atMs: number): boolean;
  unfolded(): Unfolded;
}

/** Safari allows 100 changes of the history in 30 seconds. */
const restMs = 400;

export function createLogPlace({ store, view, rows, hasLoaded, unfolded }: LogPlaceDeps) {
  const [wanted, setWanted] = createSignal<Place["top"]>();
  const [target, setTarget] = createSignal<ListPosition<Row>>();
  let top: Place["top"];
  let timer: number | undefined;

  const cancel = (): void => {
    clearTimeout(timer);
    timer = undefined;
  };
  const flush = (): void => {
    if (timer === undefined) return;
    cancel();
    store?.write({ view: view(), unfolded: unfolded(), top } satisfies Place);
  };
  const writeSoon = (): void => {
    cancel();
    timer = window.setTimeout(flush, restMs);
  };
  onCleanup(cancel);
  // A click may lead to another entry of the history.
  listen(window, "click", flush, { capture: true });
  createEffect(on(unfolded, writeSoon, { defer: true }));

  createEffect(() => {
    const place = wanted();
    if (place === undefined || !hasLoaded(place.atMs)) return;
    const same = rows().find(({ key }) => key === place.key);
    const row = same ?? rows().find(({ atMs }) => atMs <= place.atMs) ?? rows().at(-1);
    setWanted(undefined);
    setTarget(row && { row, offsetPx: same ? place.offsetPx : 0 });
  });

  return {
    /** Call it when the view has changed. Returns what was unfolded at the stored place. */
    restore(): Unfolded | undefined {
      const stored = store?.read();
      const place = v.is(placeSchema, stored) && stored.view === view() ? stored : undefined;
      top = place?.top;
      setWanted(top);
      setTarget(undefined);
      // The place in another view must not come back later.
      if (stored !== undefined) writeSoon();
      return place?.unfolded;
    },
    /** Whether more rows are needed to reach the stored place. */
    isRestoring: (): boolean => wanted() !== undefined,
    target,
    track(position: ListPosition<Row> | undefined): void {
      if (wanted() !== undefined) return;
      const { row, offsetPx = 0 } = position ?? {};
      top = row && { key: row.key, atMs: row.atMs, offsetPx };
      writeSoon();
    },
  };
}
