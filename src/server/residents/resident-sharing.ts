/** What the residents of one village share (nara/base/sharing.ts). */
import { isDeepStrictEqual } from "node:util";
import type { Sharing } from "../../nara/base/sharing.ts";
import type { Ledger } from "../../nara/ledger/ledger.ts";

/** @param ledgers of the residents. They are the only place in which events are kept */
export function createResidentSharing(ledgers: () => readonly Pick<Ledger, "get">[]): Sharing {
  const results = new WeakMap<object, Map<string, unknown>>();
  return {
    once<Value>(purpose: string, key: object, compute: () => Value): Value {
      const ofKey = results.get(key) ?? new Map<string, unknown>();
      if (!ofKey.has(purpose)) results.set(key, ofKey.set(purpose, compute()));
      return ofKey.get(purpose) as Value;
    },
    keptCopyOf(event) {
      for (const ledger of ledgers()) {
        const kept: unknown = ledger.get(event.id);
        // An id covers neither the signer nor all fields.
        if (kept !== undefined && isDeepStrictEqual(kept, event)) return kept as typeof event;
      }
      return event;
    },
  };
}
