/**
 * Implements the option `attentive`. A personality derives from the soul, so it cannot be set.
 * Instead, the library chooses among souls, of which two in five ignore no events.
 */

import type { Random } from "../nara/base/ports.ts";
import { type Identity, mintIdentity, withNextName } from "../nara/identity/identity.ts";
import { isAttentive } from "../nara/trust/personality-filter.ts";
import type { NaraOptions } from "./options.ts";

type Wish = Pick<NaraOptions, "attentive">;

const suits = ({ attentive }: Wish, { personality }: Identity): boolean =>
  !attentive || isAttentive(personality);

export function mintSuitableIdentity(wish: Wish, random: Random): Identity {
  const identity = mintIdentity(random.bytes(32));
  return suits(wish, identity) ? identity : mintSuitableIdentity(wish, random);
}

/** Like `withNextName`. A new name changes the soul, and with it the personality. */
export function withNextSuitableName(
  wish: Wish,
  identity: Identity,
  ownedName: string | undefined,
): Identity | undefined {
  const renamed = withNextName(identity, ownedName);
  if (renamed === undefined || suits(wish, renamed)) return renamed;
  return ownedName === undefined ? withNextSuitableName(wish, renamed, undefined) : undefined;
}

/** @throws TypeError if an existing nara lacks the personality that the options ask for */
export function validatePersonality(wish: Wish, identity: Identity): void {
  if (!suits(wish, identity))
    throw new TypeError(
      `The option "attentive" needs a new soul, because ${identity.name} ignores some events.`,
    );
}
