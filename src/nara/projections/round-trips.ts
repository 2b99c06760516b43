/**
 * The usual round trip between naras, which is the side of a barrio (docs/reference/protocol/identity.md §6).
 */
import type { SyncEvent } from "../events/sync-event.ts";
import { gridSize } from "../identity/barrio.ts";
import { byValue, createSortedList } from "./sorted-list.ts";

export interface RoundTrips {
  add(event: SyncEvent): void;
  /** Removes an event that the ledger has forgotten. */
  remove(event: SyncEvent): void;
  /** Side of a cell in the barrio grid, from the median of the round trips, ms. */
  gridMs(): number;
}

export function createRoundTrips(): RoundTrips {
  const rttsMs = createSortedList(byValue);
  let gridMs: number | undefined;
  return {
    add(event) {
      if (event.kind !== "ping") return;
      rttsMs.add(event.payload.rtt);
      gridMs = undefined;
    },
    remove(event) {
      if (event.kind !== "ping") return;
      rttsMs.remove(event.payload.rtt);
      gridMs = undefined;
    },
    gridMs() {
      gridMs ??= gridSize(rttsMs.items());
      return gridMs;
    },
  };
}
