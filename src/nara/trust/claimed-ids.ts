/**
 * Remembers to whom an id may belong. Nobody needs to prove it here: a vote names the id of its
 * voter, so its signature shows which key is the right one. This is how votes of naras that have
 * left can still be verified (docs/explanation/checkpoint-proof.md).
 */

export interface IdOwner {
  readonly name: string;
  /** Base64. */
  readonly publicKey: string;
}

export interface ClaimedIds {
  /** Somebody says that this id belongs to this nara. */
  claim(id: string, owner: IdOwner): void;
  /** The last claims: first those of naras with standing, then the newest. */
  ownersOf(id: string): readonly IdOwner[];
}

/**
 * Anybody can claim any id, so the true owner needs some room beside false ones. False claims cannot
 * push out an owner with standing, and the votes of others do not count.
 */
const maxOwnersOfId = 4;
/** An id has up to 44 characters (docs/reference/protocol/identity.md). Much longer ones would only fill the memory. */
export const maxIdLength = 100;
/** More than the neighbours and the former neighbours whose keys are kept (keyring.ts). */
const maxIds = 5000;

/** @param hasStanding whether the owner of this key, base64, has standing (standing.ts) */
export function createClaimedIds(hasStanding: (publicKey: string) => boolean): ClaimedIds {
  const ownersById = new Map<string, readonly IdOwner[]>();
  const rankOf = ({ publicKey }: IdOwner): number => (hasStanding(publicKey) ? 0 : 1);

  /**
   * Forgets half of the ids of the owner that has most, the oldest first. Owners without standing count
   * as one. So invented naras push out only each other, and copies of a hey_there with other ids push
   * out only ids of its author.
   */
  const forgetSome = (): void => {
    const idsByOwner = new Map<string, string[]>();
    for (const [id, [first]] of ownersById) {
      const owner = first !== undefined && hasStanding(first.publicKey) ? first.publicKey : "";
      const ids = idsByOwner.get(owner) ?? [];
      ids.push(id);
      idsByOwner.set(owner, ids);
    }
    const [most = []] = [...idsByOwner.values()].sort((one, other) => other.length - one.length);
    for (const id of most.slice(0, Math.ceil(most.length / 2))) ownersById.delete(id);
  };

  return {
    claim(id, owner) {
      if (id === "" || id.length > maxIdLength || owner.publicKey === "") return;
      const others = (ownersById.get(id) ?? []).filter(
        ({ publicKey }) => publicKey !== owner.publicKey,
      );
      const owners = [owner, ...others].sort((one, other) => rankOf(one) - rankOf(other));
      ownersById.delete(id);
      ownersById.set(id, owners.slice(0, maxOwnersOfId));
      if (ownersById.size > maxIds) forgetSome();
    },
    ownersOf: (id) => ownersById.get(id) ?? [],
  };
}
