/**
 * The keyring: which key and which id belong to a name. The first key that proves itself for a name
 * is pinned. Other keys are refused and recorded as conflicts, which the page shows
 * (docs/reference/differences.md, Presence and Trust; the reference: docs/reference/protocol/identity.md §10).
 *
 * Everybody can read an id on the plaza and claim it. So a claim never refuses a message. If several
 * naras claim one id, it belongs to one with standing, and otherwise to the first
 * (docs/explanation/standing.md).
 */
import type { DropReason } from "../base/drops.ts";
import { createListeners } from "../base/listeners.ts";
import type { Guide } from "../base/mesh-transport.ts";
import { createClaimedIds, type IdOwner, maxIdLength } from "./claimed-ids.ts";

export interface KeyConflict {
  readonly name: string;
  readonly times: number;
}

export type PinVerdict =
  | "pinned"
  | "known"
  | Extract<
      DropReason,
      "key_conflict" | "id_conflict" | "too_many_neighbours" | "too_many_introduced"
    >;

export interface Keyring {
  /** Public key that is pinned for a name, base64; undefined if unknown. */
  keyOf(name: string): string | undefined;
  /**
   * Like `keyOf`, but undefined for all names of a key except its main name. That is the first name of the key,
   * or the first proven one. If it is forgotten, the next name that is pinned or confirmed replaces it.
   */
  keyOfMainName(name: string): string | undefined;
  keyOfId(id: string): string | undefined;
  /** The naras to which the id may belong, the most certain one first. */
  ownersOfId(id: string): readonly IdOwner[];
  /** Remembers that the id may belong to this nara, although nobody has proved it. Does nothing if another id is pinned for it. */
  claimId(id: string, owner: IdOwner): void;
  /**
   * Remembers the owner of the id, because its vote has proved a checkpoint. Others will ask for it,
   * also when it has left. False claims cannot push it out.
   */
  keepVoter(id: string, owner: IdOwner): void;
  /** Whether a vote of this id has proved a checkpoint. */
  isVoter(id: string): boolean;
  /** When the key was pinned, in monotonic milliseconds; undefined if unknown. */
  pinnedAtMs(name: string): number | undefined;
  /** Id that is pinned for a name; "" if unknown. */
  idOf(name: string): string;
  nameOfId(id: string): string | undefined;
  /**
   * Pins a key whose signature has been verified. With an empty or too long id only the name is pinned,
   * and the id can be added later. An id that belongs to another key is ignored. One that belongs to
   * another name with the same key is refused: it is a newspaper that somebody has published again
   * under that name. Ignored and refused claims are recorded as conflicts.
   *
   * @param nameIsSigned whether the signature covers the author's name. In newspapers it does not:
   * anybody can publish the newspaper of another nara under a different name. A name or id that was
   * pinned in this way is given to the next key that claims it, until its owner proves it, which
   * takes two minutes at most (docs/explanation/signs-of-life.md)
   */
  pin(name: string, id: string, publicKey: string, nameIsSigned?: boolean): PinVerdict;
  /**
   * Pins a key from a hey_there or chau that another nara sent. Keys are easily invented, so each
   * introducer can add only a limited number. All of them together can use half of the keyring, and
   * introducers without standing a quarter. Otherwise the result is `too_many_introduced`. A nara
   * that sends an event itself no longer counts as introduced.
   *
   * @param introducer name of the nara that sent the event
   * @param nameIsSigned false if only an answer to `/ping` has named the key. See `pin`
   */
  pinIntroduced(
    name: string,
    publicKey: string,
    introducer: string,
    nameIsSigned?: boolean,
  ): PinVerdict;
  /**
   * Pins the keys of the guides, also if their names have other keys already. They are not forgotten
   * while these naras are guides.
   */
  pinGuides(guides: readonly Guide[]): void;
  /**
   * Records that a signature with this key covers the name. From then on no other key can get the
   * name. Returns false if the name has got another key, for example while the signature was verified.
   */
  confirm(name: string, publicKey: string): boolean;
  /** Whether a signature covered the name. If not, the name is only known from newspapers. */
  isProven(name: string): boolean;
  /** Returns what `pin` would return, but changes and records nothing. */
  judge(name: string, id: string, publicKey: string, nameIsSigned?: boolean): PinVerdict;
  /** Calls the listener when a name gets a key. The name may have had another one before. */
  onKeyPinned(listener: (owner: IdOwner) => void): void;
  conflictsOf(name: string): number;
  forget(name: string): void;
  /**
   * If the keyring is nearly full, forgets all keys that are not needed. Introduced keys stay, because they
   * have their own limit.
   */
  makeRoom(isNeeded: (name: string) => boolean): void;
  readonly size: number;
}

/**
 * Number of recorded conflicts. An attacker can cause any number, but a person reads only the first
 * ones.
 */
const maxConflicts = 500;
/**
 * Number of pinned names. Services remove the keys of naras that they forget, so this limit is
 * rarely reached.
 */
const maxPins = 10_000;
/** Must stay above `maxNeighbours` + `maxKeptKeys` + `maxIntroduced`, the keys that `makeRoom` keeps. */
export const nearlyFullPins = 9_500;
/** Number of names that all introducers together can add. */
export const maxIntroduced = maxPins / 2;
/** An introducer without standing can only add names up to this number. */
const maxIntroducedWithoutStanding = maxPins / 4;
/** Number of names that one introducer can add: twice the largest planned network (500 naras). */
export const maxIntroducedByOne = 1000;

interface PinnedKey {
  readonly publicKey: string;
  /** Monotonic milliseconds. */
  readonly atMs: number;
  id: string;
  /** A signature with the key covered the name. */
  isNameProven: boolean;
  /** The nara that introduced it; "" if the owner sent an event itself. */
  introducer: string;
}

interface KeyringOptions {
  readonly onConflict?: ((conflict: KeyConflict) => void) | undefined;
  /** Whether the owner of this key, base64, has standing (standing.ts). Default: nobody has. */
  hasStanding?(publicKey: string): boolean;
}

/**
 * @param self name, id and key of this nara, which are always pinned
 * @param nowMs returns monotonic milliseconds
 */
export function createKeyring(
  self: { readonly name: string; readonly id: string; readonly publicKey: string },
  nowMs: () => number,
  { onConflict, hasStanding = () => false }: KeyringOptions = {},
): Keyring {
  const byName = new Map<string, PinnedKey>();
  const nameOfId = new Map<string, string>();
  const mainNameOfKey = new Map<string, string>();
  /** The number of conflicts for each name. */
  const conflicts = new Map<string, number>();
  const claimedIds = createClaimedIds(hasStanding);
  const voters = createClaimedIds(hasStanding);
  const pinListeners = createListeners<IdOwner>();
  let guideNames: ReadonlySet<string> = new Set();
  byName.set(self.name, {
    publicKey: self.publicKey,
    atMs: nowMs(),
    id: self.id,
    isNameProven: true,
    introducer: "",
  });
  nameOfId.set(self.id, self.name);
  mainNameOfKey.set(self.publicKey, self.name);

  const introducedBy = new Map<string, number>();
  let introducedCount = 0;

  /** @param change +1 or −1 */
  const countIntroduced = (introducer: string, change: number): void => {
    if (introducer === "") return;
    introducedCount += change;
    const count = (introducedBy.get(introducer) ?? 0) + change;
    if (count === 0) introducedBy.delete(introducer);
    else introducedBy.set(introducer, count);
  };

  const ownerOf = (id: string): PinnedKey | undefined => byName.get(nameOfId.get(id) ?? "");

  const judge = (name: string, id: string, publicKey: string, nameIsSigned = true): PinVerdict => {
    const current = byName.get(name);
    const isSameKey = current?.publicKey === publicKey;
    if (current?.isNameProven === true && !isSameKey) return "key_conflict";
    const owner = ownerOf(id);
    if (owner !== undefined && owner !== current && owner.publicKey === publicKey) {
      const isNamed = nameIsSigned || current?.isNameProven === true;
      if (!isNamed || owner.isNameProven) return "id_conflict";
    }
    if (isSameKey) return "known";
    return current === undefined && byName.size >= maxPins ? "too_many_neighbours" : "pinned";
  };

  /** Whether this key gets an id that several naras claim. */
  const winsId = (id: string, publicKey: string): boolean => {
    const owner = ownerOf(id);
    if (owner === undefined || owner.publicKey === publicKey) return true;
    return hasStanding(publicKey) && !hasStanding(owner.publicKey);
  };

  const forget = (name: string): void => {
    const pin = byName.get(name);
    if (name === self.name || guideNames.has(name) || pin === undefined) return;
    byName.delete(name);
    if (mainNameOfKey.get(pin.publicKey) === name) mainNameOfKey.delete(pin.publicKey);
    countIntroduced(pin.introducer, -1);
    if (pin.id !== "") nameOfId.delete(pin.id);
  };

  const keyOfMainName = (name: string): string | undefined => {
    const publicKey = byName.get(name)?.publicKey;
    return mainNameOfKey.get(publicKey ?? "") === name ? publicKey : undefined;
  };

  const confirm = (name: string, publicKey: string): boolean => {
    const pin = byName.get(name);
    if (pin?.publicKey !== publicKey) return false;
    const mainPin = byName.get(mainNameOfKey.get(publicKey) ?? "");
    if (!mainPin?.isNameProven) mainNameOfKey.set(publicKey, name);
    pin.isNameProven = true;
    return true;
  };

  /** Gives the name this key, unless it has it already. A new pin is unproven. */
  const giveKey = (name: string, publicKey: string, introducer = ""): PinnedKey => {
    let pin = byName.get(name);
    if (pin?.publicKey !== publicKey) {
      forget(name);
      pin = { publicKey, atMs: nowMs(), id: "", isNameProven: false, introducer };
      byName.set(name, pin);
      countIntroduced(introducer, 1);
      pinListeners.notify({ name, publicKey });
    }
    if (!mainNameOfKey.has(publicKey)) mainNameOfKey.set(publicKey, name);
    return pin;
  };

  const noteConflict = (name: string): void => {
    if (!conflicts.has(name) && conflicts.size >= maxConflicts) return;
    const times = (conflicts.get(name) ?? 0) + 1;
    conflicts.set(name, times);
    onConflict?.({ name, times });
  };

  return {
    keyOf: (name) => byName.get(name)?.publicKey,
    keyOfMainName,
    keyOfId: (id) => ownerOf(id)?.publicKey,
    ownersOfId(id) {
      const name = nameOfId.get(id);
      const pin = byName.get(name ?? "");
      const pinned = name === undefined || pin === undefined ? [] : [{ ...pin, name }];
      const byKey = new Map<string, IdOwner>();
      for (const owner of [...pinned, ...voters.ownersOf(id), ...claimedIds.ownersOf(id)]) {
        const { publicKey } = owner;
        if (!byKey.has(publicKey)) byKey.set(publicKey, { name: owner.name, publicKey });
      }
      return [...byKey.values()];
    },
    claimId(id, owner) {
      const pin = byName.get(owner.name);
      const hasOtherId = pin?.publicKey === owner.publicKey && pin.id !== "" && pin.id !== id;
      if (!hasOtherId) claimedIds.claim(id, owner);
    },
    keepVoter: voters.claim,
    isVoter: (id) => voters.ownersOf(id).length > 0,
    pinnedAtMs: (name) => byName.get(name)?.atMs,
    idOf: (name) => byName.get(name)?.id ?? "",
    nameOfId: (id) => nameOfId.get(id),
    judge,
    pin(name, claimedId, publicKey, nameIsSigned = true) {
      const id = claimedId.length > maxIdLength ? "" : claimedId;
      const verdict = judge(name, id, publicKey, nameIsSigned);
      if (verdict === "too_many_neighbours") return verdict;
      if (verdict !== "pinned" && verdict !== "known") {
        noteConflict(name);
        return verdict;
      }
      const pin = giveKey(name, publicKey);
      if (nameIsSigned) {
        countIntroduced(pin.introducer, -1);
        pin.introducer = "";
        confirm(name, publicKey);
      }
      if (id === "" || id === pin.id) return verdict;
      if (pin.id !== "" || !winsId(id, publicKey)) {
        noteConflict(name);
        return verdict;
      }
      const earlier = ownerOf(id);
      if (earlier !== undefined) earlier.id = "";
      pin.id = id;
      nameOfId.set(id, name);
      return verdict;
    },
    pinIntroduced(name, publicKey, introducer, nameIsSigned = true) {
      const verdict = judge(name, "", publicKey);
      if (verdict === "key_conflict") noteConflict(name);
      if (nameIsSigned) confirm(name, publicKey);
      if (verdict !== "pinned") return verdict;
      const introducerKey = keyOfMainName(introducer);
      const hasTrustedIntroducer = introducerKey !== undefined && hasStanding(introducerKey);
      if (
        introducedCount >= (hasTrustedIntroducer ? maxIntroduced : maxIntroducedWithoutStanding) ||
        (introducedBy.get(introducer) ?? 0) >= maxIntroducedByOne
      ) {
        return "too_many_introduced";
      }
      giveKey(name, publicKey, introducer);
      if (nameIsSigned) confirm(name, publicKey);
      return verdict;
    },
    pinGuides(guides) {
      guideNames = new Set();
      for (const { name, publicKey } of guides) {
        giveKey(name, publicKey).isNameProven = true;
        mainNameOfKey.set(publicKey, name);
      }
      guideNames = new Set(guides.map(({ name }) => name));
    },
    confirm,
    onKeyPinned: pinListeners.add,
    isProven: (name) => byName.get(name)?.isNameProven === true,
    conflictsOf: (name) => conflicts.get(name) ?? 0,
    forget,
    makeRoom(isNeeded) {
      if (byName.size < nearlyFullPins) return;
      for (const [name, { introducer }] of byName) if (!introducer && !isNeeded(name)) forget(name);
    },
    get size() {
      return byName.size;
    },
  };
}
