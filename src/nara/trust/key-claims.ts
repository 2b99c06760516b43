/**
 * Decides what a claim does to the keyring. A claim says "this name has this key, and this id", and
 * its weight depends only on its source. In descending rank:
 *
 * | source | what it is | key | proves the name | id |
 * |---|---|---|---|---|
 * | `server` | the word of this nara's own server, its residents or their backup | overrides | yes | certain |
 * | `howdy` | a message that carries its key, and signs name and id | first use | yes | certain |
 * | `event` | an event that carries its key, such as a hey_there, or one in the ledger | first use | yes | unsigned |
 * | `newspaper` | a message that carries its key, and signs the id but not the name | first use | no | certain |
 * | `lookup` | a neighbour's hint, which an unsigned ping has repeated | first use | no | unsigned |
 * | `signature` | an event or a list that was verified with the pinned key | must match | yes | unsigned |
 * | `vote` | a checkpoint message or vote, which signs the id but not the name | must match | no | certain |
 * | `duplicate` | an unverified copy of a stored event | must match | no | unsigned |
 *
 * Invariants:
 * 1. This nara's own key and id never change, and an erased key is never pinned.
 * 2. Only the server takes a name from a key that has proven it, or whose events in that name are
 *    still stored. Any other pin is provisional, and yields to the next key (trust on first use).
 * 3. A rejected claim changes no key, proof or id.
 * 4. A name has at most one id, and an id at most one name. An unsigned id is never pinned. It only
 *    makes its nara a candidate for the votes under that id.
 * 5. Ids are public, so another key's hold on an id never rejects a claim. A contested id goes to a
 *    trusted nara, and otherwise stays with the first claimant.
 * 6. A key and its id under a second name are a replayed newspaper, and are rejected. If the first
 *    name is provisional, it may be the replay itself. It then yields to a signed name, and to any
 *    name once its newspapers have stopped.
 *
 * For the reference, see docs/reference/protocol/identity.md §10 and docs/reference/differences.md.
 */
import type { DropReason } from "../base/drops.ts";

export const keySources = {
  server: { key: "overrides", provesName: true, id: "certain" },
  howdy: { key: "first use", provesName: true, id: "certain" },
  event: { key: "first use", provesName: true, id: "unsigned" },
  newspaper: { key: "first use", provesName: false, id: "certain" },
  lookup: { key: "first use", provesName: false, id: "unsigned" },
  signature: { key: "must match", provesName: true, id: "unsigned" },
  vote: { key: "must match", provesName: false, id: "certain" },
  duplicate: { key: "must match", provesName: false, id: "unsigned" },
} as const;

export type KeySource = keyof typeof keySources;
export type ClaimError = Extract<DropReason, "key_conflict" | "id_conflict">;

export interface KeyClaim {
  /** Base64. */
  readonly publicKey: string;
  readonly id: string | undefined;
  readonly source: KeySource;
}

/** What is pinned for a name. */
export interface KeyRecord {
  readonly publicKey: string;
  readonly id: string | undefined;
  /** Whether a source has proven the name for this key. */
  readonly isProven: boolean;
}

/** What a nara knows about the name and the id of a claim. */
export interface ClaimFacts {
  readonly record: KeyRecord | undefined;
  /** The key that has signed the stored events in this name, which may outlive the record. */
  readonly storedKey: string | undefined;
  readonly isOwnName: boolean;
  readonly isErased: boolean;
  /** The other name to which the claimed id is pinned, if any. */
  readonly rival: Rival | undefined;
}

interface Rival extends KeyRecord {
  /** The time since a message last carried the rival's id. */
  readonly silentForMs: number;
  /** Whether the claimant is trusted, and the rival is not. */
  readonly isOutranked: boolean;
}

export type Decision = {
  /** Whether the claim contradicts what is pinned, in a way that the user should see. */
  readonly isConflict: boolean;
} & ({ readonly error: ClaimError } | { readonly error?: undefined; readonly record: KeyRecord });

/** A provisional name reserves its key for this long. Newspapers renew it at least twice as often. */
export const provisionalTtlMs = 660_000;

/** Returns the name's record after a claim, or the reason for rejecting the claim. */
export function decideClaim(claim: KeyClaim, facts: ClaimFacts): Decision {
  const { publicKey, id } = claim;
  const { rival } = facts;
  const source = keySources[claim.source];
  const known = facts.record?.publicKey === publicKey ? facts.record : undefined;
  if (facts.isErased || (known === undefined && !mayTakeName(claim, facts)))
    return { error: "key_conflict", isConflict: source.key === "first use" };

  const record = { publicKey, id: known?.id, isProven: source.provesName || !!known?.isProven };
  if (source.id === "unsigned" || id === undefined || id === record.id)
    return { record, isConflict: false };

  const isServer = source.key === "overrides";
  const isSameKey = rival?.publicKey === publicKey;
  const isReplay =
    isSameKey && (rival.isProven || (!record.isProven && rival.silentForMs < provisionalTtlMs));
  if (isReplay && !isServer) return { error: "id_conflict", isConflict: true };
  const isAvailable = rival === undefined || (isSameKey ? !isReplay : rival.isOutranked);
  return record.id === undefined && isAvailable
    ? { record: { ...record, id }, isConflict: false }
    : { record, isConflict: !isServer };
}

/** Returns whether a key that is not pinned for a name may become so (invariants 1 and 2). */
function mayTakeName({ publicKey, source }: KeyClaim, facts: ClaimFacts): boolean {
  const { key } = keySources[source];
  if (facts.isOwnName || key === "must match") return false;
  const isTaken = facts.record?.isProven || (facts.storedKey ?? publicKey) !== publicKey;
  return key === "overrides" || !isTaken;
}
