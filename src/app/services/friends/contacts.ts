/**
 * The user data collections for contacts: friends, invitations, friend requests and blocked naras
 * (docs/explanation/friends.md). A card is a nara's public profile: its key, name and appearance.
 *
 * Facts that two devices can change independently are stored in separate records. For example,
 * incoming mail updates `profiles` but not `friendships`, so it cannot restore a friend who was
 * removed on another device.
 */

import * as v from "valibot";
import { err, ok, type Result } from "../../../nara/base/result.ts";
import { keySchema, validItemsOf } from "../../../nara/base/schemas.ts";
import type { ServiceContext } from "../../../nara/runtime/service.ts";
import type { AppPorts } from "../../base/app-ports.ts";
import { timeSchema, tokenSchema } from "../../base/schemas.ts";
import { isUnreadable } from "../../base/server-api.ts";
import { collection } from "../../user-data/records.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
import type { Contacts } from "../ties.ts";
import { type Invitation, invitationSchema } from "./invitation.ts";
import { cardSchema, type NaraCard } from "./mail.ts";
import type { SealedBox } from "./sealed-box.ts";

/** What the modules of the friends service share: its context, and the services that it needs. */
export interface FriendsContext extends ServiceContext, AppPorts {
  readonly userData: UserData;
  readonly sealedBox: SealedBox;
}

/** The maximum number of unexpired invitations. */
export const maxInvitations = 20;
/** The maximum number of pending incoming friend requests. The oldest is evicted first. */
export const maxRequests = 20;
export const maxBlocked = 500;

export const invitationTtlMs = 7 * 86_400_000;
/** Equals the time for which the server stores undelivered mail. */
export const friendRequestTtlMs = 30 * 86_400_000;

const friendSchema = v.object({
  card: cardSchema,
  sinceMs: timeSchema,
  /**
   * The secret of the invitation that this nara accepted. All outgoing mail carries it until the
   * inviter responds.
   */
  secret: v.optional(tokenSchema),
});
export type Friend = v.InferOutput<typeof friendSchema>;

/** The user's friends, by public key. */
export const friendships = collection("friends", friendSchema);
/**
 * The card from each friend's latest mail, by public key. Absent until the friend has sent mail.
 */
export const profiles = collection("profiles", cardSchema);
/** The set of friends whose nara has been deleted from the server, by public key. */
export const deletedFriends = collection("deleted-friends", v.literal(true), { isAutomatic: true });
/**
 * The invitations that this nara has created, by secret. `askedKey` restricts an invitation to a
 * single nara.
 */
export const invitations = collection(
  "invitations",
  v.object({ expiresAtMs: timeSchema, askedKey: v.optional(keySchema) }),
);
/**
 * The set of redeemed invitations, with ids of the form `SECRET KEY`. A key can redeem an
 * invitation only once, so a removed friend cannot reuse it.
 */
export const redemptions = collection("redemptions", v.literal(true));
/** The names of blocked naras, by public key. The collection's name is stored, and must not change. */
export const blockedNaras = collection("muted", v.string());
/** The card of each blocked nara at the time of blocking, if it was known, by public key. */
export const blockedCards = collection("blocked-cards", cardSchema);
/**
 * All incoming friend requests, in the single record `all`. A deleted record leaves a tombstone, so
 * with one record per request, Sybil identities could fill the storage quota.
 */
export const friendRequests = collection("friend-requests", validItemsOf(invitationSchema), {
  isAutomatic: true,
});

export function findFriend(userData: UserData, key: string): Friend | undefined {
  const friend = userData.get(friendships, key);
  const profile = userData.get(profiles, key);
  if (friend === undefined || profile === undefined) return friend;
  // A friend whose name was taken has a new one, which `verifyCard` has checked.
  return { card: profile, sinceMs: friend.sinceMs };
}

/** Returns all friends, oldest friendship first. */
export const listFriends = (userData: UserData): Friend[] =>
  userData
    .ids(friendships)
    .sort()
    .flatMap((key) => findFriend(userData, key) ?? [])
    .sort((a, b) => a.sinceMs - b.sinceMs);

/**
 * Returns the unexpired invitations in order of expiry, each with the keys that have redeemed it.
 */
export function listOpenInvitations(userData: UserData, nowMs: number) {
  const redeemed = userData.ids(redemptions);
  return userData
    .entries(invitations)
    .filter(([, { expiresAtMs }]) => expiresAtMs > nowMs)
    .map(([secret, invitation]) => ({
      ...invitation,
      secret,
      redeemedBy: v.parse(
        validItemsOf(keySchema),
        redeemed.filter((id) => id.startsWith(secret)).map((id) => id.slice(secret.length + 1)),
      ),
    }))
    .sort((a, b) => a.expiresAtMs - b.expiresAtMs);
}

export const listRequests = (userData: UserData): Invitation[] =>
  userData.get(friendRequests, "all") ?? [];

export function deleteRequestFrom(userData: UserData, transaction: Transaction, key: string): void {
  const requests = listRequests(userData);
  const others = requests.filter(({ from }) => from.key !== key);
  if (others.length < requests.length) transaction.set(friendRequests, "all", others);
}

export const isBlocked = (userData: UserData, key: string): boolean =>
  userData.get(blockedNaras, key) !== undefined;

/** Presents the friends and blocks to the gate. */
export function indexContacts(userData: UserData): Contacts {
  let keys: ReadonlyMap<string, string> | undefined;
  for (const changed of [friendships, profiles, blockedNaras])
    userData.watch(changed, () => {
      keys = undefined;
    });
  return {
    isFriend: (key) => userData.get(friendships, key) !== undefined,
    isBlocked: (key) => isBlocked(userData, key),
    isDeleted: (key) => userData.get(deletedFriends, key) !== undefined,
    keyOf(name) {
      keys ??= new Map([
        ...listFriends(userData).map(({ card }) => [card.name, card.key] as const),
        ...userData.entries(blockedNaras).map(([key, blocked]) => [blocked, key] as const),
      ]);
      return keys.get(name);
    },
    onChange(listener) {
      for (const changed of [friendships, blockedNaras, deletedFriends])
        userData.watch(changed, listener);
    },
  };
}

/** Returns the key that owns a name on the server, or undefined if the name is free. */
export async function lookUpOwner(
  server: FriendsContext["server"],
  name: string,
): Promise<Result<string | undefined>> {
  const owners = await server.request("directory.owners", { names: [name] });
  if (!owners.ok) return owners;
  const [owner] = owners.value;
  return isUnreadable(owner) ? err("unreadable") : ok(owner?.publicKey);
}

/**
 * Checks that the name on a card belongs to its key. Cards are self-asserted, so call this before
 * storing a contact.
 *
 * The server's directory of names is authoritative, because it covers all villages. The local
 * keyring only applies TOFU (trust on first use), so it is the fallback when there is no server.
 */
export async function verifyCard(
  { server, keyring }: FriendsContext,
  { name, key }: NaraCard,
): Promise<"valid" | "impostor" | "unknown" | "unavailable"> {
  const owner = await lookUpOwner(server, name);
  if (!owner.ok && server.state() !== "unsupported") return "unavailable";
  const knownKey = owner.ok ? owner.value : (keyring.keyOf(name) ?? key);
  if (knownKey === undefined) return "unknown";
  return knownKey === key ? "valid" : "impostor";
}

/** In a closed village, the server lets only members ask each other. */
export const refusesFriendRequests = ({ strangerPolicy, mesh }: FriendsContext): boolean =>
  strangerPolicy.current() === "hidden" && !mesh.isVillageClosed();
