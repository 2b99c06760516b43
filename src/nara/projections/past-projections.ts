/** What a nara would have concluded about another one at an earlier time. */
import type { Ledger } from "../ledger/ledger-types.ts";
import { createProjections, type Projections } from "./projections.ts";
import type { TrustedReporters } from "./reports.ts";
import type { CloutGiver } from "./social-weight.ts";

export interface PastParts {
  readonly ledger: Pick<Ledger, "about" | "trustOf">;
  readonly giver: CloutGiver;
  readonly trusted: TrustedReporters;
}

/**
 * The projections of the events about one nara until a certain time. They know nothing about other
 * naras. Events that were forgotten since then are missing.
 *
 * @param atNs Unix nanoseconds
 */
export function pastProjections(
  name: string,
  atNs: bigint,
  { ledger, giver, trusted }: PastParts,
): Projections {
  const nothingMore = () => () => {};
  const ledgerThen = {
    events: () => ledger.about(name).filter(({ tsNs }) => tsNs <= atNs),
    trustOf: ledger.trustOf,
    onAdd: nothingMore,
    onForget: nothingMore,
    onVouch: nothingMore,
  };
  return createProjections(ledgerThen, giver, { nowNs: () => atNs }, trusted);
}
