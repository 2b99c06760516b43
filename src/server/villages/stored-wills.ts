/** Persists pending last wills in the store, so that they survive a crash of the server. */

import type { Clock } from "../../nara/base/ports.ts";
import { retry } from "../../nara/base/retry.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { LastWillStorage } from "../../relay/plaza/last-wills.ts";
import { ignoreStoreError, onStoreError, storeBackoff } from "../store/failures.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";

/** The retries span about as much time as a last will is pending. */
const maxWriteRetries = 5;

/** @param village the label of the village, such as "village 2". It prefixes the keys */
export function createStoredWills(
  { store, clock }: { readonly store: Store; readonly clock: Clock },
  village: string,
): LastWillStorage {
  const table = store.table(tables.chaus);
  const prefix = `${village}/`;

  const write = async (key: string, text: string | undefined): Promise<boolean> => {
    if (text !== undefined) return (await table.put(key, utf8(text))) !== "failed";
    return table.delete(key).then(
      () => true,
      onStoreError(() => false),
    );
  };
  const load = async (restore: (text: string) => Promise<void>): Promise<void> => {
    for (const key of await table.list(prefix)) {
      const stored = await table.get(key).catch(ignoreStoreError);
      if (stored !== undefined) await restore(fromUtf8(stored));
    }
  };

  return {
    update: (key, read) =>
      void retry(() => write(prefix + key, read()), {
        ...storeBackoff,
        clock,
        maxRetries: maxWriteRetries,
      }),
    // Do not retry: a nara that reconnects meanwhile could not cancel a will that is not loaded yet.
    // Without its last will, a nara that has left is only noticed later.
    load: (restore) => void load(restore).catch(ignoreStoreError),
  };
}
