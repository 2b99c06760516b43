/**
 * Implements the option `attentive`. A personality derives from the soul, so it cannot be set.
 * Instead, the library chooses among souls, of which two in five ignore no events.
 */

import type { Personality } from "../nara/identity/appearance.ts";
import type { Identity } from "../nara/identity/identity.ts";
import { isAttentive } from "../nara/trust/personality-filter.ts";
import type { NaraOptions } from "./options.ts";

type Wish = Pick<NaraOptions, "attentive">;

/** Returns a predicate for the personalities that the options allow. */
export const suitsWish =
  ({ attentive }: Wish) =>
  (personality: Personality): boolean =>
    !attentive || isAttentive(personality);

/** @throws TypeError if an existing nara lacks the personality that the options ask for */
export function validatePersonality(wish: Wish, identity: Identity): void {
  if (!suitsWish(wish)(identity.personality))
    throw new TypeError(
      `The option "attentive" needs a new soul, because ${identity.name} ignores some events.`,
    );
}
