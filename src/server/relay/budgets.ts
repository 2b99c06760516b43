/** One budget for each name or address. It is remembered until it would be full again. */
import { limitFactors, type NetworkSource, sourceOfAddress } from "../entry/sources.ts";
import { createTokenBucket, type Rate, type TokenBucketWithDebt } from "../entry/token-bucket.ts";
import { maxSources, maxTargets } from "./limits.ts";

export interface Budgets<Budget> {
  of(key: string): Budget;
  /** Whether this key has been used recently. */
  has(key: string): boolean;
  count(): number;
}

export interface BudgetsParts<Budget> {
  readonly nowMs: () => number;
  /** An unused budget is full again after this time, so it can be forgotten. */
  readonly fullAfterMs: number;
  /** Limit of budgets. Above it, the least recently used one is forgotten. */
  readonly maxKept: number;
  create(): Budget;
}

export function createBudgets<Budget>(parts: BudgetsParts<Budget>): Budgets<Budget> {
  // Ordered by last use, the oldest first.
  const kept = new Map<string, { readonly budget: Budget; usedAtMs: number }>();
  /** No budget was last used before this time. */
  let oldestUseMs = Number.NEGATIVE_INFINITY;
  const mayKeep = (usedAtMs: number, now: number): boolean =>
    kept.size <= parts.maxKept && now - usedAtMs <= parts.fullAfterMs;
  const forgetOldest = (now: number): void => {
    for (const [key, { usedAtMs }] of kept) {
      oldestUseMs = usedAtMs;
      if (mayKeep(usedAtMs, now)) return;
      kept.delete(key);
    }
  };
  return {
    of: (key) => {
      const now = parts.nowMs();
      const entry = kept.get(key) ?? { budget: parts.create(), usedAtMs: now };
      entry.usedAtMs = now;
      kept.delete(key);
      kept.set(key, entry);
      if (!mayKeep(oldestUseMs, now)) forgetOldest(now);
      return entry.budget;
    },
    has: (key) => {
      const entry = kept.get(key);
      return entry !== undefined && parts.nowMs() - entry.usedAtMs <= parts.fullAfterMs;
    },
    count: () => kept.size,
  };
}

/**
 * Creates a token bucket for each key.
 *
 * @param most how many keys are remembered.
 */
export const createRateBudgets = (
  nowMs: () => number,
  { perSecond, burst }: Rate,
  most: number,
): Budgets<TokenBucketWithDebt> =>
  createBudgets({
    nowMs,
    fullAfterMs: (burst / perSecond) * 1_000,
    maxKept: most,
    create: () => createTokenBucket(perSecond, burst, nowMs),
  });

export interface SourceBudgets {
  /**
   * Takes `amount` (by default 1) from the budget of each network that the source belongs to. False
   * if one of them has too little.
   */
  take(source: NetworkSource, amount?: number): boolean;
  /** Whether none of these budgets is empty or in debt. */
  hasSome(source: NetworkSource): boolean;
  /** Takes `amount` from each of these budgets, even if that brings them into debt. */
  spend(source: NetworkSource, amount: number): void;
}

/**
 * Creates budgets for sources from the rate of one address. Larger networks get more (sources.ts).
 * Networks of each size are stored separately, so a network with many addresses cannot push out its
 * own budget. The smallest network pays first. So when it has used up its budget, its neighbours in
 * the larger networks lose nothing.
 *
 * @param ofAll the rate of all sources together. A network gets at most half of it, or the rate of
 *   one address if that is more.
 */
export function createSourceBudgets(
  ratePerAddress: Rate,
  nowMs: () => number,
  ofAll: Rate = { perSecond: Number.POSITIVE_INFINITY, burst: Number.POSITIVE_INFINITY },
): SourceBudgets {
  const bySize = limitFactors.map((factor) => {
    const rate = {
      perSecond: partOfNetwork(ratePerAddress.perSecond, factor, ofAll.perSecond),
      burst: partOfNetwork(ratePerAddress.burst, factor, ofAll.burst),
    };
    return createRateBudgets(nowMs, rate, maxSources);
  });
  return {
    take: ({ keys }, amount = 1) =>
      keys.every((key, index) => bySize[index]?.of(key).take(amount) ?? true),
    hasSome: ({ keys }) => keys.every((key, index) => bySize[index]?.of(key).hasSome() ?? true),
    spend: ({ keys }, amount) => {
      for (const [index, key] of keys.entries()) bySize[index]?.of(key).spend(amount);
    },
  };
}

/** The limit of a network whose limit is `factor` times that of one address. */
export const partOfNetwork = (ofAddress: number, factor: number, ofAll: number): number =>
  Math.max(ofAddress, Math.min(ofAddress * factor, ofAll / 2));

/** Makes keys for a separate budget, so that the source has one budget for each purpose. */
export const sourceFor = (purpose: string, source: NetworkSource): NetworkSource => ({
  address: source.address,
  keys: source.keys.map((key) => `${purpose} ${key}`),
});

export interface SharedBudgets {
  /**
   * Takes one from the budget of the target. False if it is empty, or if the source has used up its
   * part.
   */
  take(target: string, source: NetworkSource): boolean;
}

/**
 * Creates a budget for each target, which all sources share. One address can use at most a quarter
 * of it. Residents have a budget of the same size for themselves.
 *
 * @param alwaysPerAddress what one address can use in addition, whatever others use.
 */
export function createSharedBudgets(
  ofAll: Rate,
  nowMs: () => number,
  alwaysPerAddress?: Rate,
): SharedBudgets {
  const quarter = { perSecond: ofAll.perSecond / 4, burst: ofAll.burst / 4 };
  const shares = alwaysPerAddress && createSourceBudgets(alwaysPerAddress, nowMs);
  const ofSources = createSourceBudgets(quarter, nowMs, ofAll);
  const budgets = createRateBudgets(nowMs, ofAll, maxTargets);
  return {
    take: (target, source) => {
      // Other relays have no keys either, but their requests only go to naras here and never use these
      // budgets (routes.ts).
      const isResident = source.keys.length === 0;
      if (isResident) return budgets.of(`residents ${target}`).take(1);
      const ofTarget = sourceFor(target, source);
      if (shares?.take(ofTarget) === true) return true;
      // Takes from the source's budget first, so that refused requests take nothing from others.
      return ofSources.take(ofTarget) && budgets.of(target).take(1);
    },
  };
}

/**
 * The guaranteed rate from one address to one outside target: a fortieth of the rate of all. Of `toTarget`
 * that is 15 requests at the same time, and then one in 2 s, which is enough for gossip.
 */
export const shareOfAddress = ({ perSecond, burst }: Rate): Rate => ({
  perSecond: perSecond / 40,
  burst: burst / 40,
});

/**
 * Shared budgets for IP addresses as targets, from the rate of one of them. The networks that an IPv6
 * address belongs to have budgets, too, because one machine may have all of their addresses.
 */
export function createAddressBudgets(ratePerAddress: Rate, nowMs: () => number): SharedBudgets {
  const bySize = limitFactors.map((factor) => {
    const { perSecond, burst } = ratePerAddress;
    const rate = { perSecond: perSecond * factor, burst: burst * factor };
    return createSharedBudgets(rate, nowMs, shareOfAddress(rate));
  });
  return {
    take: (address, source) =>
      sourceOfAddress(address).keys.every((key, index) => bySize[index]?.take(key, source) ?? true),
  };
}
