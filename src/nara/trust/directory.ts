/**
 * The directory answers who a nara is: which key holds its name, how it looks, and of what kind it
 * is (identity/nara-kind.ts). Callers say what they have learned, and from which source. Only the
 * directory decides. The model for keys is in key-claims.ts, and code that only reads them gets a
 * `Keyring`.
 *
 * The sources of an appearance, in descending rank:
 *
 * | source | what it is |
 * |---|---|
 * | `status` | the nara's own howdy or newspaper, received since this nara started |
 * | `server` | the latest Status that the residents have seen |
 * | `card` | what a friend has signed about itself |
 * | `cache` | what this device has stored in an earlier session |
 *
 * Invariants:
 * 1. An offer counts only while its key holds the name. It may arrive before that key is pinned.
 * 2. An offer never pins a key or an id, and never displaces the offer of another source.
 * 3. Each field comes from the highest source that states it, whatever the order of arrival. An
 *    empty nickname is a statement too.
 * 4. The pinned id outranks every offer, and an id that is pinned for another nara is never shown.
 * 5. A key's offers are deleted when it is unpinned.
 */

import { appearanceIn, unknownAppearance } from "../base/appearance.ts";
import { BoundedMap } from "../base/bounded-map.ts";
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel, KnownAppearance } from "../base/ports.ts";
import { kindByFlair, type NaraKind } from "../identity/nara-kind.ts";
import { type IdOwner, type KeyClaims, type Keyring, maxPins } from "./keyring.ts";
import type { KindEvidence } from "./kind-evidence.ts";

const sourcesByRank = ["status", "server", "card", "cache"] as const;
export type AppearanceSource = (typeof sourcesByRank)[number];

/** What one source says about a name and key. It omits the fields that it does not know. */
export type AppearanceOffer = IdOwner & Partial<KnownAppearance>;

export interface AppearanceChange {
  readonly name: string;
  /** The source of the offer that has caused the change. After a pin, the highest source. */
  readonly source: AppearanceSource;
}

/** The keys and appearances of the known naras. */
export interface Directory extends Keyring, KeyClaims {
  /**
   * Records what a source says about a nara's appearance. The fields that the offer omits stay as
   * the same source has stated them before.
   */
  offerAppearance(offer: AppearanceOffer, source: AppearanceSource): void;
  /**
   * Returns how the holder of a name looks, and the highest source that has described it. Fields
   * that no source has stated are empty. Undefined if nothing was offered for the pinned key.
   */
  appearanceOf(name: string): (KnownAppearance & { readonly source: AppearanceSource }) | undefined;
  kindOf(name: string): NaraKind;
  /**
   * Calls a listener when `appearanceOf` has a new answer, after an offer or a pin. A lost answer is
   * reported by `onKeyForgotten`.
   */
  onAppearanceChange(listener: (change: AppearanceChange) => void): Cancel;
}

type Offers = Partial<Record<AppearanceSource, AppearanceOffer>>;

/** Adds the appearances and kinds to a keyring. */
export function createDirectory(
  keyring: Keyring & KeyClaims,
  evidence: Omit<KindEvidence, "hasOwnPlaza">,
  log?: ErrorLog,
): Directory {
  /** Has room for all pinned names, and for as many whose key is yet to be pinned. */
  const offersByName = new BoundedMap<string, Offers>(2 * maxPins);
  const changes = createListeners<AppearanceChange>(log);

  const appearanceOf: Directory["appearanceOf"] = (name) => {
    const found = mergeOffers(offersByName.get(name) ?? {}, keyring.keyOf(name));
    return found && { ...found, id: idToShow(keyring, name, found.id) };
  };

  const notifyIfChanged = (
    name: string,
    before?: KnownAppearance,
    source?: AppearanceSource,
  ): void => {
    const after = appearanceOf(name);
    if (after !== undefined && JSON.stringify(after) !== JSON.stringify(before))
      changes.notify({ name, source: source ?? after.source });
  };

  keyring.onKeyPinned(({ name }) => notifyIfChanged(name));
  keyring.onKeyForgotten((name, publicKey) => {
    const offers = Object.entries(offersByName.get(name) ?? {});
    const others = offers.filter(([, offer]) => offer.publicKey !== publicKey);
    if (others.length === 0) offersByName.delete(name);
    else offersByName.set(name, Object.fromEntries(others));
  });

  return Object.assign(keyring, {
    offerAppearance(offer: AppearanceOffer, source: AppearanceSource): void {
      const { name, publicKey } = offer;
      const [offers, before] = [offersByName.get(name), appearanceOf(name)];
      const earlier = offers?.[source];
      const isSameKey = earlier?.publicKey === publicKey;
      if (!isSameKey && earlier !== undefined && earlier.publicKey === keyring.keyOf(name)) return;
      offersByName.set(name, { ...offers, [source]: isSameKey ? { ...earlier, ...offer } : offer });
      notifyIfChanged(name, before, source);
    },
    appearanceOf,
    kindOf(name: string): NaraKind {
      if (evidence.isResident(name)) return "resident";
      if (evidence.isGoNara(name)) return "go";
      // A card has no flair, so it cannot tell a person from a program.
      const { card: _, ...offers } = offersByName.get(name) ?? {};
      const described = mergeOffers(offers, keyring.keyOf(name));
      return described === undefined ? "unknown" : kindByFlair(described);
    },
    onAppearanceChange: changes.add,
  });
}

/** Returns the id to show for a nara that is said to have `statedId`, or "" (invariant 4). */
export const idToShow = (keyring: Keyring, name: string, statedId: string): string =>
  keyring.idOf(name) ?? ((keyring.nameOfId(statedId) ?? name) === name ? statedId : "");

/** Combines the offers for one key (invariants 1 and 3). */
function mergeOffers(offers: Offers, publicKey: string | undefined) {
  let merged: ReturnType<Directory["appearanceOf"]>;
  for (const source of [...sourcesByRank].reverse()) {
    const offer = offers[source];
    if (offer === undefined || offer.publicKey !== publicKey) continue;
    const all = { ...(merged ?? { ...unknownAppearance, flair: "", nickname: "" }), ...offer };
    const { name, flair, nickname } = all;
    merged = { name, publicKey, ...appearanceIn(all), flair, nickname, source };
  }
  return merged;
}
