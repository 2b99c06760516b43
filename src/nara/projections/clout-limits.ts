/**
 * Limits the clout that naras can give or take before they are trusted (promise 5). Keys are free,
 * so the limits apply to the nara that receives the clout, however many keys have signed.
 *
 * | source | the events | count for |
 * |---|---|---|
 * | `trusted` | are signed by a trusted nara, and not as a service for an untrusted one | what the protocol's formula says |
 * | `own` | are signed likewise by the untrusted nara that they credit, such as its teases | at most its allowance, which grows with its age |
 * | `strangers` | are all others | at most a point either way |
 *
 * A limit applies to a sum, so neither the events' dates nor their order of arrival can evade it.
 * Only a nara itself can sign its own events, so nobody else can use up its allowance. The reference
 * has no limits (docs/reference/differences.md, Social life).
 */

import type { Personality } from "../identity/appearance.ts";

export type CloutSource = "trusted" | "own" | "strangers";

/** What the limits need to know about other naras. */
export interface CloutTrust {
  /** Returns whether a nara is trusted. Unlike in `tierOf`, this nara is not trusted automatically. */
  hasEarnedTrust(name: string): boolean;
  /** Returns the limits that a giver applies to a nara's clout (trust/clout-allowance.ts). */
  cloutLimitsOf(name: string, giver: Personality): CloutLimits;
}

/** The signer of an event and, for a service such as storing a stash, the nara that requested it. */
export interface EventParties {
  readonly signer: string;
  readonly client: string | undefined;
}

export function sourceOf(
  recipient: string,
  { signer, client }: EventParties,
  { hasEarnedTrust }: CloutTrust,
): CloutSource {
  if (client !== undefined && !hasEarnedTrust(client)) return "strangers";
  if (hasEarnedTrust(signer)) return "trusted";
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
  { allowance, strangerGain, strangerLoss }: CloutLimits,
): readonly LimitedTerm<Term>[] {
  const sum = (source: CloutSource, sign: 1 | -1): number =>
    terms.reduce(
      (total, term) => total + (term.source === source ? Math.max(0, sign * term.points) : 0),
      0,
    );
  const share = (amount: number, limit: number): number => (amount > limit ? limit / amount : 1);
  const shares = {
    trusted: { gain: 1, loss: 1 },
    // The allowance caps the net sum, so losses make room for gains.
    own: { gain: share(sum("own", 1), allowance + sum("own", -1)), loss: 1 },
    // With a cap on the net sum, forged losses could also cancel the gains from honest strangers.
    strangers: {
      gain: share(sum("strangers", 1), strangerGain),
      loss: share(sum("strangers", -1), strangerLoss),
    },
  };
  return terms.map((term) => ({
    ...term,
    formulaPoints: term.points,
    points: term.points * shares[term.source][term.points > 0 ? "gain" : "loss"],
  }));
}

export const sumPoints = (terms: readonly { readonly points: number }[]): number =>
  terms.reduce((sum, { points }) => sum + points, 0);
