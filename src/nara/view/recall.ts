/**
 * Answers a page's questions about the memory of a nara: single events, and how much
 * it remembers and has forgotten.
 */
import type { EventKindName } from "../events/sync-event.ts";
import type { MemoryMode } from "../identity/host.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import { createDetails, type Details, type DetailsParts } from "./details.ts";
import type { MemoryOfKind, MemoryView } from "./view.ts";

export interface Recall {
  readonly details: Details;
  memory(mode: MemoryMode): MemoryView;
}

export type RecallParts = DetailsParts & { readonly ledger: Remembered };

type Remembered = Pick<
  Ledger,
  "capacity" | "count" | "countNaming" | "countsByKind" | "forgotten" | "vouchedCount"
>;

export function createRecall(parts: RecallParts): Recall {
  const { ledger } = parts;
  return {
    details: createDetails(parts),
    memory: (mode) => ({
      mode,
      capacity: ledger.capacity,
      held: ledger.count(),
      hearsay: ledger.vouchedCount(),
      kinds: kindsIn(ledger),
    }),
  };
}

/** Whether a newer or better proven event says the same (see `LossReason`). */
const isReplaced = (reason: string): boolean =>
  reason === "ping_retention" || reason === "replaced";

function kindsIn(ledger: Remembered): readonly MemoryOfKind[] {
  const held = ledger.countsByKind();
  return Object.entries(ledger.forgotten())
    .map(([kind, reasons]) => ({
      kind: kind as EventKindName,
      held: held.get(kind as EventKindName) ?? 0,
      forgotten: Object.fromEntries(
        Object.entries(reasons).filter(([reason, count]) => count > 0 && !isReplaced(reason)),
      ) as MemoryOfKind["forgotten"],
    }))
    .filter((of) => of.held > 0 || Object.keys(of.forgotten).length > 0)
    .sort((one, other) => (one.kind < other.kind ? -1 : 1));
}
