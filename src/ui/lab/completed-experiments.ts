/** The list of finished experiments, which is the only thing that the lab stores. */
import { type Accessor, createMemo } from "solid-js";
import { type ExperimentId, experimentIds } from "../../lab/contract/script.ts";

/** With the app's prefix, so that *Sign out* deletes it. */
const storageKey = "nara-tab:lab-completed";

/** Adds each value of `finished` to the list. If storage is denied, the list lasts until a reload. */
export const createCompletedExperiments = (
  finished: Accessor<ExperimentId | undefined>,
): Accessor<readonly ExperimentId[]> => {
  const latest = createMemo(finished);
  return createMemo<readonly ExperimentId[]>((before) => {
    const ids = new Set<string | undefined>([...before, latest()]);
    try {
      // Another tab may have added to the list.
      for (const id of localStorage.getItem(storageKey)?.split(",") ?? []) ids.add(id);
      if (latest())
        localStorage.setItem(storageKey, experimentIds.filter((id) => ids.has(id)).join());
    } catch {
      // An iframe on another website may have no storage.
    }
    return experimentIds.filter((id) => ids.has(id));
  }, []);
};
