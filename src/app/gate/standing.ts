/**
 * The rule for what a user may see of another nara (promise 12 of the threat model).
 *
 * | standing | has a place | nickname | free text |
 * |---|---|---|---|
 * | `own`, `friend`, `resident`, `member` | yes | shown | shown |
 * | `stranger`, under the policy `shown` | yes | shown | shown |
 * | `stranger`, under the policy `folded` | yes | shown | folded: shown after a tap |
 * | `stranger`, under the policy `hidden` | only with a generated name | removed | removed |
 * | `blocked`, `deleted` | no | removed | removed |
 * | `deleted`, in a friend's correspondence | yes | removed | shown |
 *
 * A nara with a place may be listed and named. Its free text is whatever else it can choose, such as
 * a postcard or the reason of a tease.
 *
 * Invariants:
 * 1. A nara has exactly one standing: the first in `standingOf` that applies.
 * 2. What may be shown depends only on that standing, the policy and the form of the name.
 * 3. The user's block and the operator's have the same effect.
 */

/**
 * How the server has its users see strangers, meaning naras that are neither friends nor residents
 * (`--strangers`).
 */
export const strangerPolicies = ["shown", "folded", "hidden"] as const;
export type StrangerPolicy = (typeof strangerPolicies)[number];

export const defaultStrangerPolicy: StrangerPolicy = "folded";

/** Replaces a name that may not be shown. No nara can have it, and the page says "somebody". */
export const maskedName = "?";

/** A key identifies a nara. A name does so only where the key is unknown. */
export interface NaraReference {
  readonly name?: string | undefined;
  readonly key?: string | undefined;
}

export type Standing =
  | "own"
  | "blocked"
  | "deleted"
  | "friend"
  | "resident"
  | "member"
  | "stranger";

/** What determines a standing. An absent member is false. */
export interface Ties {
  /** Whether a key is known for the nara. It does not affect the standing. */
  readonly isKnown?: boolean;
  readonly isOwn?: boolean;
  readonly isBlockedByUser?: boolean;
  /** What the server has said about the nara. */
  readonly removal?: "deleted" | "blocked" | undefined;
  readonly isFriend?: boolean;
  readonly isResident?: boolean;
  /** Whether it is a member of the user's closed village. */
  readonly isMember?: boolean;
}

export function standingOf(ties: Ties): Standing {
  if (ties.isOwn) return "own";
  if (ties.isBlockedByUser) return "blocked";
  if (ties.removal !== undefined) return ties.removal;
  if (ties.isFriend) return "friend";
  if (ties.isResident) return "resident";
  return ties.isMember ? "member" : "stranger";
}

/** Returns whether the user may know when such a nara is there, whatever its kind. */
export const isFamiliar = (standing: Standing): boolean =>
  standing === "own" || standing === "friend" || standing === "resident";

export interface Visibility {
  /** `if-generated`: only a name from the fixed word lists is safe to show. */
  readonly place: "yes" | "if-generated" | "no";
  readonly showsNickname: boolean;
  readonly text: "shown" | "folded" | "removed";
}

const visibilities = {
  shown: { place: "yes", showsNickname: true, text: "shown" },
  folded: { place: "yes", showsNickname: true, text: "folded" },
  hidden: { place: "if-generated", showsNickname: false, text: "removed" },
  absent: { place: "no", showsNickname: false, text: "removed" },
} as const satisfies Record<string, Visibility>;

export function visibilityOf(standing: Standing, policy: StrangerPolicy): Visibility {
  if (standing === "blocked" || standing === "deleted") return visibilities.absent;
  return visibilities[standing === "stranger" ? policy : "shown"];
}

/** A friend keeps the letters of a deleted nara. */
export const deletedFriend: Visibility = { place: "yes", showsNickname: false, text: "shown" };
