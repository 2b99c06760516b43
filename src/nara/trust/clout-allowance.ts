/** Sets the limits on the clout of naras that are not believed in full (projections/clout-limits.ts). */

import type { Personality } from "../base/appearance.ts";
import type { CloutLimits } from "../projections/clout-limits.ts";
import { storesPostcards, storesSocial } from "./personality-filter.ts";

/** The first allowance for postcards, and again for teases. Their sum grows by one point a day. */
const initialAllowance = 1.5;
const maxAllowance = 10;

/**
 * Returns the limits that a giver applies to a nara. A giver that ignores postcards or teases gives
 * even regulars little, so it allows newcomers and strangers less.
 *
 * @param daysKnown the days between the nara's first and latest appearance
 */
export function limitsFor(giver: Personality, daysKnown: number): CloutLimits {
  const [postcards, teases] = [storesPostcards(giver), storesSocial(giver, "tease", "random")];
  const initial = initialAllowance * (Number(postcards) + Number(teases));
  return {
    // In tenths, as the page shows it.
    allowance: Math.min(maxAllowance, initial + Math.floor(10 * daysKnown) / 10),
    // Carrying a postcard is the usual way in which an honest stranger adds clout.
    strangerGain: postcards ? 1 : 0,
    strangerLoss: 1,
  };
}
