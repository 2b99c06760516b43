import type { CloutTrust } from "../projections/clout-limits.ts";

/** Trusts every nara, so that no limit applies, and clout is that of the reference. */
export const unlimited: CloutTrust = {
  isBelievedInFull: () => true,
  cloutLimitsOf: () => ({ allowance: 0, strangerGain: 0, strangerLoss: 0 }),
};
