/** Derives a nara's ties (gate/standing.ts) from what is known, for the gate and the service worker. */

import type { NaraKind } from "../../nara/identity/nara-kind.ts";
import type { NaraReference, Ties } from "../gate/standing.ts";
import type { CachedNara, RemovalReason } from "./cached-naras.ts";

/** The user's friends and blocks. */
export interface Contacts {
  isFriend(key: string): boolean;
  isBlocked(key: string): boolean;
  /** Returns whether a friend's nara has been deleted. This outlasts the server's tombstone. */
  isDeleted(key: string): boolean;
  /** Returns the key of a friend or a blocked nara that has had this name. */
  keyOf(name: string): string | undefined;
  onChange(listener: () => void): void;
}

export interface TiesSource {
  readonly ownKey: string;
  /** A website's guest has none. */
  readonly contacts?: Contacts;
  isMember?(key: string): boolean;
  readonly records: ReadonlyMap<string, CachedNara>;
  removalOf(nara: NaraReference): RemovalReason | undefined;
  /** Only a running nara has pins and residents. */
  pinnedKeyOf?(name: string): string | undefined;
  kindOf?(name: string): NaraKind;
  readonly residents?: readonly { readonly name: string; readonly publicKey: string }[];
}

export function findTies(source: TiesSource, { name = "", key: statedKey }: NaraReference): Ties {
  const { contacts, residents = [] } = source;
  const cached = source.records.get(name);
  // A name stands for the key that holds it. Without one, it may be that of an absent contact.
  const key =
    (statedKey || undefined) ??
    source.pinnedKeyOf?.(name) ??
    residents.find((resident) => resident.name === name)?.publicKey ??
    contacts?.keyOf(name) ??
    cached?.publicKey;
  if (key === undefined) return { removal: source.removalOf({ name }) };
  return {
    isKnown: true,
    isOwn: key === source.ownKey,
    isBlockedByUser: contacts?.isBlocked(key) === true,
    removal: source.removalOf({ name, key }) ?? (contacts?.isDeleted(key) ? "deleted" : undefined),
    isMember: source.isMember?.(key) === true,
    isFriend: contacts?.isFriend(key) === true,
    // Until the server has listed the residents, those of the last visit count.
    isResident:
      residents.length > 0
        ? residents.some(({ publicKey }) => publicKey === key) ||
          (source.pinnedKeyOf?.(name) === key && source.kindOf?.(name) === "resident")
        : cached?.character !== undefined && cached.publicKey === key,
  };
}
