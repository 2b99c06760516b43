/** Collects one nara's own view and trace for the frames. */

import { type TraceBatch, watchTrace } from "../app/view/trace-view.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import type { InspectedNara } from "./contract/player-api.ts";
import type { CastName } from "./contract/script.ts";
import type { LabRun } from "./run/run.ts";

/** While the page accepts no frames, older batches are dropped. */
const maxBatches = 10;

/** Returns a function that reads a nara's data, and traces that nara until the next call. */
export function createInspection(clock: Pick<Clock, "after">, onBatch: () => void) {
  let watched: ReturnType<LabRun["instance"]> | undefined;
  let stopWatching: Cancel | undefined;
  let batches: TraceBatch[] = [];
  let generation = 0;

  const addBatch = (batch: TraceBatch): void => {
    batches = [...batches, batch].slice(-maxBatches);
    onBatch();
  };

  return (run: LabRun, name: CastName | undefined): InspectedNara | undefined => {
    const nara = name && run.instance(name);
    if (nara !== watched) {
      stopWatching?.();
      stopWatching = nara && watchTrace(nara, clock, addBatch);
      watched = nara;
      batches = [];
      generation += 1;
    }
    if (name === undefined || nara === undefined) return undefined;
    const { me, neighbours, plaza, mesh, memory, checkpoints, postcards, stash } = nara.view();
    const view = { me, neighbours, plaza, mesh, memory, checkpoints, postcards, stash };
    return { key: String(generation), name, view, trace: batches.splice(0) };
  };
}
