/**
 * The keyring is the half of the directory (directory.ts) that maps each nara's name to its public
 * key and id. It is the only place that pins: it stores what key-claims.ts decides about each claim,
 * and tells its listeners.
 */
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel, Crypto, ErasedNaras, SignatureClaim } from "../base/ports.ts";
import { createTieredStore, isTrustedTier, type TierOf, type TrustTier } from "../base/tiers.ts";
import { decodeBase64 } from "../codec/base64.ts";
import {
  type ClaimError,
  decideClaim,
  type KeyClaim,
  type KeyRecord,
  type KeySource,
  keySources,
} from "./key-claims.ts";

export interface KeyConflict {
  readonly name: string;
  readonly times: number;
}

export interface IdOwner {
  readonly name: string;
  /** Base64. */
  readonly publicKey: string;
}

/** The read-only face of the directory: the public key and the id of each known nara. */
export interface Keyring {
  /**
   * Returns the base64 public key that is pinned for a name; undefined if the name is unknown.
   */
  keyOf(name: string): string | undefined;
  /** Returns the key of the nara to which an id is pinned. */
  keyOfId(id: string): string | undefined;
  /**
   * Returns the candidate owners of an id: the pinned owner first, then the unproven claimants.
   */
  ownersOfId(id: string): readonly IdOwner[];
  /**
   * Returns when the key of a name was pinned, in monotonic milliseconds; undefined if the name
   * is unknown.
   */
  pinnedAtMs(name: string): number | undefined;
  /** Returns the id that is pinned for a name; undefined if there is none. */
  idOf(name: string): string | undefined;
  nameOfId(id: string): string | undefined;
  /** Calls a listener when a known name or id is used with another key. */
  onConflict(listener: (conflict: KeyConflict) => void): Cancel;
  /** Calls a listener when a key is pinned. */
  onKeyPinned(listener: (pin: IdOwner & { readonly source: KeySource }) => void): Cancel;
  /** Calls a listener when a signature first proves a name. */
  onNameProven(listener: (owner: IdOwner) => void): Cancel;
  /**
   * Calls a listener when a key is unpinned. If a key is replaced, this precedes `onKeyPinned`.
   */
  onKeyForgotten(listener: (name: string, publicKey: string) => void): Cancel;
  /**
   * Returns whether a signature with the pinned key has covered the name. If not, the pin is
   * provisional.
   */
  isProven(name: string): boolean;
  /** Returns how often another key has claimed a name. */
  conflictsOf(name: string): number;
  names(): string[];
  readonly size: number;
}

/** The members of the directory that change keys. */
export interface KeyClaims {
  /**
   * Reports that a source has given a name this key and id, and pins what follows from that. Returns
   * an error if the claim is rejected. The caller must have verified the source's signature.
   *
   * @param id ignored if it is empty or too long
   * @param source default: `howdy`, a message that signs all three
   */
  pin(
    name: string,
    id: string | undefined,
    publicKey: string,
    source?: KeySource,
  ): ClaimError | undefined;
  /** A dry run of `pin`: returns the same result without changing or recording anything. */
  checkPin: KeyClaims["pin"];
  /** Removes a nara's key and id. This nara's own are never removed. */
  forget(name: string): void;
}

/**
 * The capacity of the keyring. It exceeds `maxLives` (life/lives.ts), so that a nara's key is not
 * evicted while its uptime is still tracked.
 */
export const maxPins = 5_000;
/**
 * Longer ids are ignored, to bound memory. A real id has up to 44 characters
 * (docs/reference/protocol/identity.md).
 */
const maxIdLength = 100;
/**
 * The number of claims that are stored per id. Anybody can claim any id, so there must be space for
 * false claims as well as the true owner's claim.
 */
const maxClaimsOfId = 4;

/** Ids come straight from the wire, where a missing id is empty. */
const usableId = (id: string | undefined) => (id && id.length <= maxIdLength ? id : undefined);

interface PinnedKey {
  record: KeyRecord;
  /** When the key was pinned, by the monotonic clock. */
  readonly atMs: number;
  /** When a message last carried this name, key and id, by the monotonic clock. */
  renewedAtMs: number;
  conflicts: number;
}

interface KeyringOptions {
  /** Returns a nara's level of trust. Default: the lowest level for all naras. */
  readonly tierOf?: TierOf;
  /** The naras that the server's operator has erased. Their keys are never pinned. */
  readonly erasures?: Pick<ErasedNaras, "has"> | undefined;
  /** Returns the key that has signed the stored events in a name. */
  readonly storedKeyOf?: (name: string) => string | undefined;
  /** Receives the exceptions of listeners. */
  readonly log?: ErrorLog;
}

/**
 * Creates the keys of a directory.
 *
 * @param self the name, id and key of this nara, which are always pinned
 * @param nowMs returns monotonic milliseconds
 */
export function createKeyring(
  self: { readonly name: string; readonly id: string; readonly publicKey: string },
  nowMs: () => number,
  { tierOf = () => "new", erasures, storedKeyOf, log }: KeyringOptions = {},
): Keyring & KeyClaims {
  const nameOfId = new Map<string, string>();
  const conflictListeners = createListeners<KeyConflict>(log);
  const pinListeners = createListeners<IdOwner & { source: KeySource }>(log);
  const proofListeners = createListeners<IdOwner>(log);
  const forgetListeners = createListeners<IdOwner>(log);

  const onForgotten = (name: string, { record: { id, publicKey } }: PinnedKey): void => {
    if (id !== undefined) nameOfId.delete(id);
    forgetListeners.notify({ name, publicKey });
  };
  const byName = createTieredStore<PinnedKey>({
    max: maxPins,
    tierOf: (name): TrustTier => (name === self.name ? "bootstrap" : tierOf(name)),
    onEvicted: onForgotten,
  });
  /** The unproven claimants of each id: trusted naras first, then the most recent claims. */
  const claimants = createTieredStore<readonly IdOwner[]>({
    max: maxPins,
    tierOf: (_id, [first]) => (first === undefined ? "new" : tierOf(first.name)),
  });

  const keyOf = (name: string) => byName.get(name)?.record.publicKey;
  const isTrusted = (name: string): boolean => isTrustedTier(tierOf(name));
  const holderOf = (id: string | undefined) => {
    const name = id === undefined ? undefined : nameOfId.get(id);
    const pin = name === undefined ? undefined : byName.get(name);
    return name === undefined || pin === undefined ? undefined : { name, pin };
  };

  const decide = (name: string, claim: KeyClaim) => {
    const holder = holderOf(claim.id);
    return decideClaim(claim, {
      record: byName.get(name)?.record,
      storedKey: storedKeyOf?.(name),
      isOwnName: name === self.name,
      isErased: erasures?.has(name, claim.publicKey) === true,
      rival:
        holder === undefined || holder.name === name
          ? undefined
          : {
              ...holder.pin.record,
              silentForMs: nowMs() - holder.pin.renewedAtMs,
              isOutranked: holder.name !== self.name && isTrusted(name) && !isTrusted(holder.name),
            },
    });
  };

  const forget = (name: string): void => {
    const pin = byName.get(name);
    if (name === self.name || pin === undefined) return;
    byName.delete(name);
    onForgotten(name, pin);
  };

  /** Stores a name's record, and takes its id from any other name. */
  const store = (name: string, record: KeyRecord, source: KeySource): void => {
    const { publicKey, id } = record;
    if (keyOf(name) !== publicKey) forget(name);
    const known = byName.get(name);
    const wasProven = known?.record.isProven === true;
    if (id !== undefined && id !== known?.record.id) {
      const loser = holderOf(id)?.pin;
      if (loser !== undefined) loser.record = { ...loser.record, id: undefined };
      nameOfId.set(id, name);
    }
    const pin = known ?? { record, atMs: nowMs(), renewedAtMs: nowMs(), conflicts: 0 };
    pin.record = record;
    if (keySources[source].id === "certain") pin.renewedAtMs = nowMs();
    // Writing defers the name's eviction, which a message under a foreign name must not do.
    if (known === undefined || keySources[source].provesName) byName.set(name, pin);
    if (known === undefined) pinListeners.notify({ name, publicKey, source });
    if (record.isProven && !wasProven && source !== "server")
      proofListeners.notify({ name, publicKey });
  };

  const addClaimant = (id: string, claimant: IdOwner): void => {
    const others = (claimants.get(id) ?? []).filter((it) => it.publicKey !== claimant.publicKey);
    const owners = [claimant, ...others].sort(
      (a, b) => Number(isTrusted(b.name)) - Number(isTrusted(a.name)),
    );
    claimants.set(id, owners.slice(0, maxClaimsOfId));
  };

  const noteConflict = (name: string): void => {
    const pin = byName.get(name);
    if (pin !== undefined) pin.conflicts += 1;
    if (pin !== undefined || storedKeyOf?.(name) !== undefined)
      conflictListeners.notify({ name, times: pin?.conflicts ?? 1 });
  };

  store(self.name, { publicKey: self.publicKey, id: self.id, isProven: true }, "server");

  return {
    pin(name, claimedId, publicKey, source = "howdy") {
      const id = usableId(claimedId);
      const decision = decide(name, { publicKey, id, source });
      if (decision.error === undefined) {
        store(name, decision.record, source);
        const isCandidate =
          keySources[source].id === "unsigned" && decision.record.id === undefined;
        if (id !== undefined && isCandidate) addClaimant(id, { name, publicKey });
      }
      if (decision.isConflict) noteConflict(name);
      return decision.error;
    },
    checkPin: (name, id, publicKey, source = "howdy") =>
      decide(name, { publicKey, id: usableId(id), source }).error,
    forget,
    keyOf,
    keyOfId: (id) => holderOf(id)?.pin.record.publicKey,
    ownersOfId(id) {
      const holder = holderOf(id);
      const pinned = holder && { name: holder.name, publicKey: holder.pin.record.publicKey };
      const claimed = (claimants.get(id) ?? []).filter(
        ({ name, publicKey }) => keyOf(name) === publicKey && publicKey !== pinned?.publicKey,
      );
      return pinned === undefined ? claimed : [pinned, ...claimed];
    },
    pinnedAtMs: (name) => byName.get(name)?.atMs,
    idOf: (name) => byName.get(name)?.record.id,
    nameOfId: (id) => nameOfId.get(id),
    onConflict: conflictListeners.add,
    onKeyPinned: pinListeners.add,
    onNameProven: proofListeners.add,
    onKeyForgotten: (listener) =>
      forgetListeners.add(({ name, publicKey }) => listener(name, publicKey)),
    isProven: (name) => byName.get(name)?.record.isProven === true,
    conflictsOf: (name) => byName.get(name)?.conflicts ?? 0,
    names: () => Array.from(byName.entries(), ([name]) => name),
    get size() {
      return byName.size;
    },
  };
}

/**
 * Verifies the signature of a zine or sync response with the key that is pinned for `name`. The
 * signature covers the name, so success also marks the name as proven. Resolves with false if the
 * signature is invalid, or if the pin changed during verification.
 */
export async function verifyListAndConfirmName(
  {
    directory,
    crypto,
  }: { directory: Pick<Keyring & KeyClaims, "keyOf" | "pin">; crypto: Pick<Crypto, "verify"> },
  name: string,
  claimOf: (publicKey: Uint8Array) => SignatureClaim | undefined,
): Promise<boolean> {
  const key = directory.keyOf(name);
  if (key === undefined) return false;
  const publicKey = decodeBase64(key);
  const claim = publicKey && claimOf(publicKey);
  const isValid = claim !== undefined && (await crypto.verify([claim]))[0] === true;
  return isValid && directory.pin(name, undefined, key, "signature") === undefined;
}
