/**
 * The keyring maps each nara's name to its public key and id, with trust on first use (TOFU).
 *
 * Not every signed message includes its author's name in the signed bytes. A pin is provisional
 * until a message that does so has been verified. From then on the name is proven: other keys are
 * rejected, and recorded as conflicts that the UI shows (docs/reference/differences.md, Presence
 * and Trust; for the reference, see docs/reference/protocol/identity.md §10).
 *
 * Ids are public, and any nara can claim any id. So a competing claim by another key never causes a
 * message to be dropped. A contested id goes to a trusted nara, and otherwise to the first claimant
 * (docs/explanation/trust-and-life.md).
 */
import type { DropReason } from "../base/drops.ts";
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel, Crypto, ErasedNaras, SignatureClaim } from "../base/ports.ts";
import { createTieredStore, isTrustedTier, type TierOf, type TrustTier } from "../base/tiers.ts";
import { decodeBase64 } from "../codec/base64.ts";

export interface KeyConflict {
  readonly name: string;
  readonly times: number;
}

export interface IdOwner {
  readonly name: string;
  /** Base64. */
  readonly publicKey: string;
}

export interface NewPin extends IdOwner {
  /** Whether this nara's own server has provided the key, or the key is trusted on first use. */
  readonly source: "server" | "first-use";
}

export type PinResult = "pinned" | "known" | Extract<DropReason, "key_conflict" | "id_conflict">;

/** The public key and the id of each known nara, pinned to its name on first use. */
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
   * Records an unproven claim that `id` belongs to `name`. Checkpoint votes identify their voters
   * by id, so the signature of a vote can later show which claim is true. Does nothing if the
   * name has no key, or already has an id.
   */
  claimId(id: string | undefined, name: string): void;
  /**
   * Returns when the key of a name was pinned, in monotonic milliseconds; undefined if the name
   * is unknown.
   */
  pinnedAtMs(name: string): number | undefined;
  /** Returns the id that is pinned for a name; undefined if there is none. */
  idOf(name: string): string | undefined;
  nameOfId(id: string): string | undefined;
  /** A dry run of `pin`: returns the same result without changing or recording anything. */
  checkPin(
    name: string,
    id: string | undefined,
    publicKey: string,
    nameIsSigned?: boolean,
  ): PinResult;
  /**
   * Pins a key whose signature has been verified.
   * - If the id is missing, empty or too long, only the key is pinned. The id can be added later.
   * - If the id belongs to another key, the id is ignored.
   * - If the id belongs to the same key under another name, the call fails, because that
   *   indicates a newspaper replayed under a different name. If that name is provisional, it may be
   *   the replay itself, so it gives way once its newspapers have stopped.
   * Ignored and rejected claims are recorded as conflicts.
   * @param nameIsSigned whether the signature covers the author's name. A newspaper's signature
   *   does not. If false, the pin is provisional: another key can replace it until `confirm` is
   *   called
   */
  pin(
    name: string,
    claimedId: string | undefined,
    publicKey: string,
    nameIsSigned?: boolean,
  ): PinResult;
  /**
   * Pins a key that this nara's own server has provided, replacing any other key for that name.
   * This nara's own key is never replaced.
   */
  pinFromServer(owner: IdOwner): void;
  /**
   * Marks a name as proven, because a signature with `publicKey` has covered it. From then on,
   * other keys for that name are rejected. Returns false if the name is pinned to another key,
   * for example because the pin changed during verification.
   */
  confirm(name: string, publicKey: string): boolean;
  /** Calls a listener when a known name or id is used with another key. */
  onConflict(listener: (conflict: KeyConflict) => void): Cancel;
  /** Calls a listener when a key is pinned. */
  onKeyPinned(listener: (pin: NewPin) => void): Cancel;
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
  /** Removes a nara's key and id. This nara's own are never removed. */
  forget(name: string): void;
  names(): string[];
  readonly size: number;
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
/** A provisional name reserves its key for this long. Newspapers renew it at least twice as often. */
const provisionalTtlMs = 660_000;

/** Ids come straight from the wire, where a missing id is empty. */
const isUsableId = (id: string | undefined): id is string =>
  id !== undefined && id !== "" && id.length <= maxIdLength;

interface PinnedKey {
  readonly publicKey: string;
  /** When the key was pinned, by the monotonic clock. */
  readonly atMs: number;
  /** When a message last carried this name and key, by the monotonic clock. */
  renewedAtMs: number;
  id: string | undefined;
  /** Whether a signature with this key has covered the name. */
  isNameProven: boolean;
  conflicts: number;
}

interface KeyringOptions {
  /** Returns a nara's level of trust. Default: the lowest level for all naras. */
  readonly tierOf?: TierOf;
  /** The naras that the server's operator has erased. Their keys are never pinned. */
  readonly erasures?: Pick<ErasedNaras, "has"> | undefined;
  /**
   * Returns the key of a nara whose pin may have been forgotten, while data that it has signed is still
   * held. Only the server can give the name to another key.
   */
  readonly formerKeyOf?: (name: string) => string | undefined;
  /** Receives the exceptions of listeners. */
  readonly log?: ErrorLog;
}

/**
 * Creates a keyring.
 *
 * @param self the name, id and key of this nara, which are always pinned
 * @param nowMs returns monotonic milliseconds
 */
export function createKeyring(
  self: { readonly name: string; readonly id: string; readonly publicKey: string },
  nowMs: () => number,
  { tierOf = () => "new", erasures, formerKeyOf, log }: KeyringOptions = {},
): Keyring {
  const nameOfId = new Map<string, string>();
  const conflictListeners = createListeners<KeyConflict>(log);
  const pinListeners = createListeners<NewPin>(log);
  const proofListeners = createListeners<IdOwner>(log);
  const forgetListeners = createListeners<IdOwner>(log);

  const onForgotten = (name: string, { id, publicKey }: PinnedKey): void => {
    if (id !== undefined) nameOfId.delete(id);
    forgetListeners.notify({ name, publicKey });
  };
  const byName = createTieredStore<PinnedKey>({
    max: maxPins,
    tierOf: (name): TrustTier => (name === self.name ? "bootstrap" : tierOf(name)),
    onEvicted: onForgotten,
  });
  /** The unproven claimants of each id: trusted naras first, then the most recent claims. */
  const claims = createTieredStore<readonly IdOwner[]>({
    max: maxPins,
    tierOf: (_id, [first]) => (first === undefined ? "new" : tierOf(first.name)),
  });

  const newPin = (publicKey: string): PinnedKey => ({
    publicKey,
    atMs: nowMs(),
    renewedAtMs: nowMs(),
    id: undefined,
    isNameProven: false,
    conflicts: 0,
  });
  byName.set(self.name, { ...newPin(self.publicKey), id: self.id, isNameProven: true });
  nameOfId.set(self.id, self.name);

  const ownerOf = (id: string): PinnedKey | undefined => {
    const name = nameOfId.get(id);
    return name === undefined ? undefined : byName.get(name);
  };
  const isTrusted = (name: string): boolean => isTrustedTier(tierOf(name));
  const hasKey = ({ name, publicKey }: IdOwner): boolean =>
    byName.get(name)?.publicKey === publicKey;

  const checkPin = (
    name: string,
    id: string | undefined,
    publicKey: string,
    nameIsSigned = true,
  ): PinResult => {
    if (erasures?.has(name, publicKey)) return "key_conflict";
    const current = byName.get(name);
    const isSameKey = current?.publicKey === publicKey;
    if (current?.isNameProven === true && !isSameKey) return "key_conflict";
    if (!isSameKey && (formerKeyOf?.(name) ?? publicKey) !== publicKey) return "key_conflict";
    const owner = id === undefined ? undefined : ownerOf(id);
    if (owner !== undefined && owner !== current && owner.publicKey === publicKey) {
      const isNamed = nameIsSigned || current?.isNameProven === true;
      const isReserved = nowMs() - owner.renewedAtMs < provisionalTtlMs;
      if (owner.isNameProven || (isReserved && !isNamed)) return "id_conflict";
    }
    return isSameKey ? "known" : "pinned";
  };

  /**
   * Returns whether a claimant gets an id. The claimant wins if the id is free, if the current
   * owner has the same key, or if only the claimant is trusted.
   */
  const winsId = (id: string, { name, publicKey }: IdOwner): boolean => {
    const ownerName = nameOfId.get(id);
    if (ownerName === undefined || byName.get(ownerName)?.publicKey === publicKey) return true;
    return isTrusted(name) && !isTrusted(ownerName);
  };

  const forget = (name: string): void => {
    const pin = byName.get(name);
    if (name === self.name || pin === undefined) return;
    byName.delete(name);
    onForgotten(name, pin);
  };

  const confirm = (name: string, publicKey: string): boolean => {
    const pin = byName.get(name);
    if (pin?.publicKey !== publicKey) return false;
    const wasProven = pin.isNameProven;
    pin.isNameProven = true;
    byName.set(name, pin);
    if (!wasProven) proofListeners.notify({ name, publicKey });
    return true;
  };

  /** Pins a key to a name, replacing any other key. A new pin is provisional. */
  const setKey = (name: string, publicKey: string, source: NewPin["source"]): PinnedKey => {
    const known = byName.get(name);
    if (known?.publicKey === publicKey) return known;
    forget(name);
    const pin = newPin(publicKey);
    byName.set(name, pin);
    pinListeners.notify({ name, publicKey, source });
    return pin;
  };

  const noteConflict = (name: string): void => {
    const pin = byName.get(name);
    if (pin !== undefined) pin.conflicts += 1;
    if (pin !== undefined || formerKeyOf?.(name) !== undefined)
      conflictListeners.notify({ name, times: pin?.conflicts ?? 1 });
  };

  return {
    keyOf: (name) => byName.get(name)?.publicKey,
    keyOfId: (id) => ownerOf(id)?.publicKey,
    ownersOfId(id) {
      const [name, pin] = [nameOfId.get(id), ownerOf(id)];
      const pinned = name && pin ? [{ name, publicKey: pin.publicKey }] : [];
      const claimed = (claims.get(id) ?? []).filter(hasKey);
      return [...pinned, ...claimed.filter(({ publicKey }) => publicKey !== pin?.publicKey)];
    },
    claimId(id, name) {
      const pin = byName.get(name);
      if (pin === undefined || pin.id !== undefined || !isUsableId(id)) return;
      const { publicKey } = pin;
      const others = (claims.get(id) ?? []).filter((claim) => claim.publicKey !== publicKey);
      const owners = [{ name, publicKey }, ...others].sort(
        (a, b) => Number(isTrusted(b.name)) - Number(isTrusted(a.name)),
      );
      claims.set(id, owners.slice(0, maxClaimsOfId));
    },
    pinnedAtMs: (name) => byName.get(name)?.atMs,
    idOf: (name) => byName.get(name)?.id,
    nameOfId: (id) => nameOfId.get(id),
    checkPin,
    pin(name, claimedId, publicKey, nameIsSigned = true) {
      const id = isUsableId(claimedId) ? claimedId : undefined;
      const result = checkPin(name, id, publicKey, nameIsSigned);
      if (result !== "pinned" && result !== "known") {
        noteConflict(name);
        return result;
      }
      const pin = setKey(name, publicKey, "first-use");
      pin.renewedAtMs = nowMs();
      if (nameIsSigned) confirm(name, publicKey);
      if (id === undefined || id === pin.id) return result;
      if (pin.id !== undefined || !winsId(id, { name, publicKey })) {
        noteConflict(name);
        return result;
      }
      const earlier = ownerOf(id);
      if (earlier !== undefined) earlier.id = undefined;
      pin.id = id;
      nameOfId.set(id, name);
      return result;
    },
    pinFromServer({ name, publicKey }) {
      if (name !== self.name && !erasures?.has(name, publicKey))
        setKey(name, publicKey, "server").isNameProven = true;
    },
    confirm,
    onConflict: conflictListeners.add,
    onKeyPinned: pinListeners.add,
    onNameProven: proofListeners.add,
    onKeyForgotten: (listener) =>
      forgetListeners.add(({ name, publicKey }) => listener(name, publicKey)),
    isProven: (name) => byName.get(name)?.isNameProven === true,
    conflictsOf: (name) => byName.get(name)?.conflicts ?? 0,
    forget,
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
    keyring,
    crypto,
  }: { keyring: Pick<Keyring, "keyOf" | "confirm">; crypto: Pick<Crypto, "verify"> },
  name: string,
  claimOf: (publicKey: Uint8Array) => SignatureClaim | undefined,
): Promise<boolean> {
  const key = keyring.keyOf(name);
  if (key === undefined) return false;
  const publicKey = decodeBase64(key);
  const claim = publicKey && claimOf(publicKey);
  const isValid = claim !== undefined && (await crypto.verify([claim]))[0] === true;
  return isValid && keyring.confirm(name, key);
}
