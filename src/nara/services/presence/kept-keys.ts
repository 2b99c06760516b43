/**
 * The keys of neighbours that this nara forgot, because they were away for long or others needed their
 * places, and those that it knew from its memories when it started. It keeps them for a week, so that
 * nobody else can take their names. The keys of naras whose notes it keeps stay as long as their notes.
 */
import { importanceOf, type Neighbourhood } from "../../neighbours/neighbourhood.ts";
import type { ServiceContext } from "../../runtime/service.ts";

export interface KeptKeys {
  /** To be called when a neighbour is forgotten, and at the start for each nara in the memories. */
  keep(name: string): void;
  has(name: string): boolean;
  /** Forgets the keys that were kept for long enough. */
  forgetOld(): void;
}

/** Together with the keys of all neighbours, this is less than half of the keyring. */
export const maxKeptKeys = 2_000;
const keptForMs = 7 * 86_400_000;

interface KeptKey {
  readonly sinceMs: number;
  readonly importance: number;
}

export interface KeptKeysParts {
  readonly nara: Pick<ServiceContext, "clock" | "keyring" | "standing">;
  readonly neighbourhood: Pick<Neighbourhood, "has">;
}

/** @param keepsNoteOf whether this nara keeps a note in its stash for the nara with this name */
export function createKeptKeys(
  { nara: { clock, keyring, standing }, neighbourhood }: KeptKeysParts,
  keepsNoteOf: (name: string) => boolean,
): KeptKeys {
  const kept = new Map<string, KeptKey>();

  const forget = (name: string): void => {
    kept.delete(name);
    if (!neighbourhood.has(name)) keyring.forget(name);
  };

  const forgetLeastImportant = (): void => {
    let [leastName, leastImportance] = ["", Number.POSITIVE_INFINITY];
    for (const [name, { importance }] of kept) {
      if (importance < leastImportance && !keepsNoteOf(name))
        [leastName, leastImportance] = [name, importance];
    }
    forget(leastName);
  };

  return {
    keep(name) {
      if (keyring.keyOf(name) === undefined) return;
      // It may have come back for a moment only, so its earlier importance still counts.
      const importance = Math.max(kept.get(name)?.importance ?? 0, importanceOf(name, standing));
      kept.set(name, { sinceMs: clock.monotonicMs(), importance });
      if (kept.size > maxKeptKeys) forgetLeastImportant();
    },
    has: (name) => kept.has(name),
    forgetOld() {
      const oldestMs = clock.monotonicMs() - keptForMs;
      for (const [name, { sinceMs }] of kept) {
        if (sinceMs < oldestMs && !keepsNoteOf(name)) forget(name);
      }
    },
  };
}
