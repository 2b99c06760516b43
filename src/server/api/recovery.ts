/** Stores wrapped souls under the hashes of their recovery keys. Only the creator of an entry may change it. */

import * as v from "valibot";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { erasedMarker } from "../../shared/erasure.ts";
import { growthOf } from "../store/daily-quota.ts";
import type { Store } from "../store/store.ts";
import { decodeJson, encodeJson } from "../store/stored-json.ts";
import { tables } from "../store/tables.ts";
import { type ApiHandlers, currentMonth, responseTo } from "./handler.ts";

export interface RecoveryDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
}

const entrySchema = v.object({ owner: v.string(), wrappedSoul: v.string(), month: v.number() });

export const recoveryTable = (store: Store) => store.table(tables.recovery);

/** Returns base64, or undefined if there is no such entry. */
export const readWrappedSoul = async (store: Store, id: string): Promise<string | undefined> =>
  decodeJson(entrySchema, await recoveryTable(store).get(id))?.wrappedSoul;

/** Whether the entry belonged to a nara that has been erased. */
export const isErasedEntry = async (store: Store, id: string): Promise<boolean> =>
  fromUtf8((await recoveryTable(store).get(id)) ?? new Uint8Array()) === erasedMarker;

export function createRecoveryHandlers({
  store,
  clock,
}: RecoveryDeps): ApiHandlers<"recovery.set"> {
  const table = recoveryTable(store);
  return {
    async "recovery.set"({ id, wrappedSoul }, { key: owner, quota }) {
      const stored = await table.get(id);
      const entry = decodeJson(entrySchema, stored);
      if (wrappedSoul === null) {
        const isGone = entry?.owner !== owner || (await table.delete(id));
        return isGone ? accept({}) : refuse("unavailable");
      }
      if (entry !== undefined && entry.owner !== owner) return refuse("invalid");
      const month = currentMonth(clock);
      if (entry?.wrappedSoul === wrappedSoul && entry.month === month) return accept({});
      const value = encodeJson({ owner, wrappedSoul, month });
      const write = () => (stored ? table.replace(id, stored, value) : table.create(id, value));
      return responseTo(await quota.write("recovery", growthOf(stored, value), write));
    },
  };
}
