/**
 * Prevents head-of-line blocking. An item of a queue that cannot be processed is set aside: it
 * stays where it is stored, the other items continue, and the queue's next pass tries it again.
 */
import { BoundedMap } from "../base/bounded-map.ts";
import { err, errorMessage, type Result } from "../base/result.ts";
import type { ServiceContext } from "./service.ts";

export interface ItemGuard {
  /** Counts and logs an item, only once however often it fails. The id is not logged. */
  setAside(id: string, reason: string): void;
  /** Processes an item, and sets it aside if that fails or throws. Resolves with true on success. */
  attempt(id: string, process: () => Promise<Result<unknown>>): Promise<boolean>;
}

const maxRememberedItems = 1000;

/** @param item describes an item in the log, such as "a sync segment" */
export function createItemGuard(
  nara: Pick<ServiceContext, "drops" | "log">,
  item: string,
): ItemGuard {
  const reported = new BoundedMap<string, true>(maxRememberedItems);
  const setAside: ItemGuard["setAside"] = (id, reason) => {
    if (reported.has(id)) return;
    reported.set(id, true);
    nara.drops.count("set_aside");
    nara.log.warn(`set aside ${item}: ${reason}`);
  };
  return {
    setAside,
    async attempt(id, process) {
      const result = await process().catch((error: unknown) => err(errorMessage(error)));
      if (result.ok) reported.delete(id);
      else setAside(id, result.error);
      return result.ok;
    },
  };
}
