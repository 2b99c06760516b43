/**
 * Implements the option `attentive`. A personality derives from the soul, so it cannot be set.
 * Instead, the library chooses among souls, of which two in five ignore no events.
 */

import type { Random } from "../nara/base/ports.ts";
import {
  type Identity,
  mintSuitableIdentity,
  withNextSuitableName,
} from "../nara/identity/identity.ts";
import { isAttentive } from "../nara/trust/personality-filter.ts";
import type { NaraOptions } from "./options.ts";

type Wish = Pick<NaraOptions, "attentive">;

const anyPersonality = (): boolean => true;

/** Creates a soul. An attentive one also has a fallback name with which it stays attentive. */
export function mintAsWished({ attentive = true }: Wish, random: Random): Identity {
  for (;;) {
    const identity = mintSuitableIdentity(random, attentive ? isAttentive : anyPersonality);
    if (renameAsWished({ attentive }, identity, undefined) !== undefined) return identity;
  }
}

/**
 * Returns the identity to use if the nara's name is taken. A new name changes the personality, so an
 * attentive nara prefers a name with which it stays so. With `attentive: true`, it takes no other.
 */
export function renameAsWished(
  { attentive }: Wish,
  identity: Identity,
  ownedName: string | undefined,
): Identity | undefined {
  const staysAttentive = attentive ?? isAttentive(identity.personality);
  const preferred = staysAttentive
    ? withNextSuitableName(identity, ownedName, isAttentive)
    : undefined;
  if (preferred !== undefined || attentive) return preferred;
  return withNextSuitableName(identity, ownedName, anyPersonality);
}

/** @throws TypeError if an existing nara lacks the personality that the options demand */
export function validatePersonality({ attentive }: Wish, identity: Identity): void {
  if (attentive && !isAttentive(identity.personality))
    throw new TypeError(
      `The option "attentive" needs a new soul, because ${identity.name} ignores some events.`,
    );
}
