/** The one measure of trust. trust/trust.ts decides which nara has which tier. */

/** From the least trusted to the most trusted. */
export const trustTiers = ["new", "stayed", "trusted", "guide"] as const;

export type TrustTier = (typeof trustTiers)[number];

/** Returns the tier of the nara with this name; "new" for an unknown one. */
export type TierOf = (name: string) => TrustTier;

/** Whether the reports and votes of such a nara count. */
export const isTrustedTier = (tier: TrustTier): boolean => tier === "trusted" || tier === "guide";

/** The tier of the least trusted of these naras. */
export const lowestTier = (tierOf: TierOf, names: readonly string[]): TrustTier =>
  trustTiers.find((tier) => names.some((name) => tierOf(name) === tier)) ?? "new";
