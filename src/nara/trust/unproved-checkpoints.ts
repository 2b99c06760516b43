import type { DropReason } from "../base/drops.ts";

const reasons = ["unknown_subject", "unknown_voter", "untrusted_voters"] as const;

/** How many checkpoints were dropped because their subject is unknown, or too few voters are trusted. */
export const countUnprovedCheckpoints = (
  droppedFor: (reason: DropReason) => number | undefined,
): number => reasons.reduce((sum, reason) => sum + (droppedFor(reason) ?? 0), 0);
