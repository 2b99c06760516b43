/**
 * The keyring: which key and which id belong to a name. The first key that proves itself for a name
 * is pinned. Other keys are refused and recorded as conflicts, which the page shows
 * (docs/reference/differences.md, Presence and Trust; the reference: docs/reference/protocol/identity.md §10).
 *
 * Everybody can read an id on the plaza and claim it. So a claim never refuses a message. If several
 * naras claim one id, it belongs to one that is trusted, and otherwise to the first
 * (docs/explanation/trust-and-life.md).
 */
import type { DropReason } from "../base/drops.ts";
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Crypto, ErasedNaras, SignatureClaim } from "../base/ports.ts";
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

export type PinVerdict = "pinned" | "known" | Extract<DropReason, "key_conflict" | "id_conflict">;

export type Keyring = ReturnType<typeof createKeyring>;

/** Number of pinned names. It is more than the number of lives, so a key is kept for as long as the life of a nara that has stayed. */
export const maxPins = 5_000;
/** An id has up to 44 characters (docs/reference/protocol/identity.md). Much longer ones would only fill the memory. */
const maxIdLength = 100;
/** Anybody can claim any id, so the true owner needs some room beside false ones. */
const maxClaimsOfId = 4;

interface PinnedKey {
  readonly publicKey: string;
  /** Monotonic milliseconds. */
  readonly atMs: number;
  id: string;
  /** A signature with the key covered the name. */
  isNameProven: boolean;
  conflicts: number;
}

interface KeyringOptions {
  /** Default: all naras are new. */
  readonly tierOf?: TierOf;
  /** These naras are never pinned. */
  readonly erasures?: Pick<ErasedNaras, "has"> | undefined;
  /** Gets the exceptions of listeners. */
  readonly log?: ErrorLog;
}

/**
 * @param self name, id and key of this nara, which are always pinned
 * @param nowMs returns monotonic milliseconds
 */
export function createKeyring(
  self: { readonly name: string; readonly id: string; readonly publicKey: string },
  nowMs: () => number,
  { tierOf = () => "new", erasures, log }: KeyringOptions = {},
) {
  const nameOfId = new Map<string, string>();
  const conflictListeners = createListeners<KeyConflict>(log);
  const pinListeners = createListeners<IdOwner>(log);
  const forgetListeners = createListeners<string>(log);

  const onForgotten = (name: string, { id }: PinnedKey): void => {
    nameOfId.delete(id);
    forgetListeners.notify(name);
  };
  const byName = createTieredStore<PinnedKey>({
    max: maxPins,
    tierOf: (name): TrustTier => (name === self.name ? "guide" : tierOf(name)),
    onEvicted: onForgotten,
  });
  /** For each id, those that claim it: trusted naras first, then the newest claims. */
  const claims = createTieredStore<readonly IdOwner[]>({
    max: maxPins,
    tierOf: (_id, [first]) => tierOf(first?.name ?? ""),
  });

  const newPin = (publicKey: string): PinnedKey => ({
    publicKey,
    atMs: nowMs(),
    id: "",
    isNameProven: false,
    conflicts: 0,
  });
  byName.set(self.name, { ...newPin(self.publicKey), id: self.id, isNameProven: true });
  nameOfId.set(self.id, self.name);

  const ownerOf = (id: string): PinnedKey | undefined => byName.get(nameOfId.get(id) ?? "");
  const isTrusted = (name: string): boolean => isTrustedTier(tierOf(name));
  const hasKey = ({ name, publicKey }: IdOwner): boolean =>
    byName.get(name)?.publicKey === publicKey;

  const judge = (name: string, id: string, publicKey: string, nameIsSigned = true): PinVerdict => {
    if (erasures?.has(name, publicKey)) return "key_conflict";
    const current = byName.get(name);
    const isSameKey = current?.publicKey === publicKey;
    if (current?.isNameProven === true && !isSameKey) return "key_conflict";
    const owner = ownerOf(id);
    if (owner !== undefined && owner !== current && owner.publicKey === publicKey) {
      const isNamed = nameIsSigned || current?.isNameProven === true;
      if (!isNamed || owner.isNameProven) return "id_conflict";
    }
    return isSameKey ? "known" : "pinned";
  };

  /** Whether this nara gets an id that several naras claim. */
  const winsId = (id: string, { name, publicKey }: IdOwner): boolean => {
    const owner = ownerOf(id);
    if (owner === undefined || owner.publicKey === publicKey) return true;
    return isTrusted(name) && !isTrusted(nameOfId.get(id) ?? "");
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
    pin.isNameProven = true;
    byName.set(name, pin);
    return true;
  };

  /** Gives the name this key, unless it has it already. A new pin is unproven. */
  const giveKey = (name: string, publicKey: string): PinnedKey => {
    const known = byName.get(name);
    if (known?.publicKey === publicKey) return known;
    forget(name);
    const pin = newPin(publicKey);
    byName.set(name, pin);
    pinListeners.notify({ name, publicKey });
    return pin;
  };

  const noteConflict = (name: string): void => {
    const pin = byName.get(name);
    if (pin === undefined) return;
    pin.conflicts += 1;
    conflictListeners.notify({ name, times: pin.conflicts });
  };

  return {
    /** Public key that is pinned for a name, base64; undefined if unknown. */
    keyOf: (name: string) => byName.get(name)?.publicKey,
    keyOfId: (id: string) => ownerOf(id)?.publicKey,
    /** The naras to which the id may belong, the most certain one first. */
    ownersOfId(id: string): readonly IdOwner[] {
      const [name, pin] = [nameOfId.get(id), ownerOf(id)];
      const pinned = name && pin ? [{ name, publicKey: pin.publicKey }] : [];
      const claimed = (claims.get(id) ?? []).filter(hasKey);
      return [...pinned, ...claimed.filter(({ publicKey }) => publicKey !== pin?.publicKey)];
    },
    /**
     * Remembers that the id may belong to this name, although nobody has proved it. A vote names its voter by id, so
     * its signature shows which claim is true. Does nothing if the name has no key, or another id.
     */
    claimId(id: string, name: string): void {
      const pin = byName.get(name);
      if (pin === undefined || pin.id !== "" || id === "" || id.length > maxIdLength) return;
      const { publicKey } = pin;
      const others = (claims.get(id) ?? []).filter((other) => other.publicKey !== publicKey);
      const owners = [{ name, publicKey }, ...others].sort(
        (one, other) => Number(isTrusted(other.name)) - Number(isTrusted(one.name)),
      );
      claims.set(id, owners.slice(0, maxClaimsOfId));
    },
    /** When the key was pinned, in monotonic milliseconds; undefined if unknown. */
    pinnedAtMs: (name: string) => byName.get(name)?.atMs,
    /** Id that is pinned for a name; "" if unknown. */
    idOf: (name: string) => byName.get(name)?.id ?? "",
    nameOfId: (id: string) => nameOfId.get(id),
    /** Returns what `pin` would return, but changes and records nothing. */
    judge,
    /**
     * Pins a key whose signature has been verified. With an empty or too long id only the name is pinned,
     * and the id can be added later. An id that belongs to another key is ignored. One that belongs to
     * another name with the same key is refused: it is a newspaper that somebody has published again
     * under that name. Ignored and refused claims are recorded as conflicts.
     *
     * @param nameIsSigned whether the signature covers the author's name. In newspapers it does not:
     * anybody can publish the newspaper of another nara under a different name. A name or id that was
     * pinned in this way is given to the next key that claims it, until its owner proves it, which
     * takes two minutes at most
     */
    pin(name: string, claimedId: string, publicKey: string, nameIsSigned = true): PinVerdict {
      const id = claimedId.length > maxIdLength ? "" : claimedId;
      const verdict = judge(name, id, publicKey, nameIsSigned);
      if (verdict !== "pinned" && verdict !== "known") {
        noteConflict(name);
        return verdict;
      }
      const pin = giveKey(name, publicKey);
      if (nameIsSigned) confirm(name, publicKey);
      if (id === "" || id === pin.id) return verdict;
      if (pin.id !== "" || !winsId(id, { name, publicKey })) {
        noteConflict(name);
        return verdict;
      }
      const earlier = ownerOf(id);
      if (earlier !== undefined) earlier.id = "";
      pin.id = id;
      nameOfId.set(id, name);
      return verdict;
    },
    /** Pins a key that the own server names, also if the name has another one. The name of this nara keeps its key. */
    pinFromServer({ name, publicKey }: IdOwner): void {
      if (name !== self.name && !erasures?.has(name, publicKey))
        giveKey(name, publicKey).isNameProven = true;
    },
    /**
     * Records that a signature with this key covers the name. From then on no other key can get the
     * name. Returns false if the name has got another key, for example while the signature was verified.
     */
    confirm,
    /** Calls the listener when somebody uses a known name or id with another key. */
    onConflict: conflictListeners.add,
    /** Calls the listener when a name gets a key. */
    onKeyPinned: pinListeners.add,
    /** Calls the listener when a name loses its key, also before it gets another one. */
    onKeyForgotten: forgetListeners.add,
    /** Whether a signature covered the name. If not, the name is only known from newspapers. */
    isProven: (name: string) => byName.get(name)?.isNameProven === true,
    conflictsOf: (name: string) => byName.get(name)?.conflicts ?? 0,
    forget,
    names: () => Array.from(byName.entries(), ([name]) => name),
    get size() {
      return byName.size;
    },
  };
}

/**
 * Whether the pinned key of this name has signed a zine or a sync response. The signature covers the name, so the name is
 * proven afterwards. False if the name got another key during the verification.
 */
export async function verifyListAndConfirmName(
  {
    keyring,
    crypto,
  }: { keyring: Pick<Keyring, "keyOf" | "confirm">; crypto: Pick<Crypto, "verify"> },
  name: string,
  claimOf: (publicKey: Uint8Array) => SignatureClaim | undefined,
): Promise<boolean> {
  const key = keyring.keyOf(name) ?? "";
  const publicKey = decodeBase64(key);
  const claim = publicKey && claimOf(publicKey);
  const isValid = claim !== undefined && (await crypto.verify([claim]))[0] === true;
  return isValid && keyring.confirm(name, key);
}
