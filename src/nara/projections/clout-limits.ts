/**
 * Limits the clout that a nara can give or take unless it is believed in full (promise 5). Keys are
 * free, and so is time online, so the limits apply to the nara that receives the clout.
 *
 * | where | believed in full |
 * |---|---|
 * | on a server's own plaza | the residents. Any client can pose as a Go nara there |
 * | with residents on an external broker | the residents, and the trusted Go naras that the relay last heard through that broker |
 * | among equal peers | the trusted naras |
 *
 * | source | the events | count for |
 * |---|---|---|
 * | `trusted` | are signed by a nara that is believed in full, and not as a service for one that is not | what the protocol's formula says |
 * | `own` | are signed likewise by any other nara that they credit, such as its teases | at most its allowance, which grows with its age |
 * | `strangers` | are all others | at most a point either way |
 *
 * Invariants:
 * 1. Where there are residents, no visitor is believed in full, whatever its tier. On a shared
 *    broker, that includes the visitors of other servers, but not a script that poses as a Go nara
 *    there: nothing tells it from a real one.
 * 2. So all visitors together move another nara's clout by at most a point, and each its own by at
 *    most its allowance. Time online changes neither bound, and the allowance grows gradually.
 * 3. A limit applies to a sum, so neither the events' dates nor their order of arrival can evade it.
 * 4. Only a nara itself can sign its own events, so nobody else can use up its allowance.
 *
 * The reference has no limits (docs/reference/differences.md, Social life).
 */

import type { Personality } from "../base/appearance.ts";

export type CloutSource = "trusted" | "own" | "strangers";

/** What the limits need to know about other naras. */
export interface CloutTrust {
  /** Returns whether what a nara signs counts without limits. This nara is no exception. */
  isBelievedInFull(name: string): boolean;
  /**
   * Returns the limits that a giver applies to a nara's clout (trust/clout-allowance.ts), now or at
   * the earlier time `atS`.
   */
  cloutLimitsOf(name: string, giver: Personality, atS?: number): CloutLimits;
}

/** The signer of an event and, for a service such as storing a stash, the nara that requested it. */
export interface EventParties {
  readonly signer: string;
  readonly client: string | undefined;
}

export function sourceOf(
  recipient: string,
  { signer, client }: EventParties,
  { isBelievedInFull }: Pick<CloutTrust, "isBelievedInFull">,
): CloutSource {
  if (client !== undefined && !isBelievedInFull(client)) return "strangers";
  if (isBelievedInFull(signer)) return "trusted";
  return signer === recipient ? "own" : "strangers";
}

/** The most points that one nara can gain from its own events, and gain or lose from strangers. */
export interface CloutLimits {
  readonly allowance: number;
  readonly strangerGain: number;
  readonly strangerLoss: number;
}

/** A part of one nara's clout. */
export interface CloutTerm {
  readonly source: CloutSource;
  readonly points: number;
}

/** A term after the limits. */
export type LimitedTerm<Term extends CloutTerm = CloutTerm> = Term & {
  /** The points by the protocol's formula. They differ from `points` only if a limit applies. */
  readonly formulaPoints: number;
};

/**
 * Scales down the terms that exceed a limit together, each by the same factor.
 *
 * @param terms all terms of one nara's clout, by the protocol's formula
 */
export function applyLimits<Term extends CloutTerm>(
  terms: readonly Term[],
  limits: CloutLimits,
): readonly LimitedTerm<Term>[] {
  const limit = createLimiter(terms, limits);
  // V8 is much slower at adding a property after a spread.
  return terms.map((term) =>
    Object.assign({}, term, { formulaPoints: term.points, points: limit(term) }),
  );
}

/** Returns the sum of the terms after `applyLimits`. */
export function sumLimited(terms: readonly CloutTerm[], limits: CloutLimits): number {
  const limit = createLimiter(terms, limits);
  return terms.reduce((sum, term) => sum + limit(term), 0);
}

/** Returns a function that gives the points of one of the terms after the limits. */
function createLimiter(
  terms: readonly CloutTerm[],
  { allowance, strangerGain, strangerLoss }: CloutLimits,
): (term: CloutTerm) => number {
  const sums = { trusted: noPoints(), own: noPoints(), strangers: noPoints() };
  for (const { source, points } of terms)
    if (points > 0) sums[source].gain += points;
    else sums[source].loss -= points;
  const { own, strangers } = sums;
  const share = (amount: number, limit: number): number => (amount > limit ? limit / amount : 1);
  const shares = {
    trusted: { gain: 1, loss: 1 },
    // The allowance caps the net sum, so losses make room for gains.
    own: { gain: share(own.gain, allowance + own.loss), loss: 1 },
    // With a cap on the net sum, forged losses could also cancel the gains from honest strangers.
    strangers: {
      gain: share(strangers.gain, strangerGain),
      loss: share(strangers.loss, strangerLoss),
    },
  };
  return ({ source, points }) => points * (points > 0 ? shares[source].gain : shares[source].loss);
}

const noPoints = () => ({ gain: 0, loss: 0 });

export const sumPoints = (terms: readonly { readonly points: number }[]): number =>
  terms.reduce((sum, { points }) => sum + points, 0);
