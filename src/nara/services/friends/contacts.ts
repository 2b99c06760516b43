/**
 * The user data about other people (docs/explanation/friends.md). Facts that two devices can change
 * independently are separate records. For example, new mail updates `profiles` but not `friendships`,
 * so it cannot bring back a friend who was removed on another device.
 */

import * as v from "valibot";
import { keySchema, timeSchema, tokenSchema } from "../../base/schemas.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { collection } from "../../user-data/records.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
import { type Invitation, invitationSchema } from "./invitation.ts";
import { cardSchema, type NaraCard } from "./mail.ts";

export const maxFriends = 100;
/** Invitations that have not expired. */
export const maxInvitations = 20;
/** Requests of other naras that wait for an answer. The oldest make room. */
export const maxRequests = 20;
export const maxBlocked = 500;

export const invitationLastsMs = 7 * 86_400_000;
/** As long as the server stores mail for a recipient who is away. */
export const requestLastsMs = 30 * 86_400_000;

const friendSchema = v.object({
  card: cardSchema,
  sinceMs: timeSchema,
  /** The secret of the invitation that this nara accepted. All mail carries it until the inviter responds. */
  secret: v.optional(tokenSchema),
});
export type Friend = v.InferOutput<typeof friendSchema>;

/** By public key. */
export const friendships = collection("friends", friendSchema);
/** The card in each friend's latest mail, by public key. Absent until the friend has sent any. */
export const profiles = collection("profiles", cardSchema);
/** This nara's invitations, by secret. `askedKey` restricts one to a single nara. */
export const invitations = collection(
  "invitations",
  v.object({ expiresAtMs: timeSchema, askedKey: v.optional(keySchema) }),
);
/** `SECRET KEY`. A key can redeem an invitation only once, so a removed friend cannot return with it. */
export const redemptions = collection("redemptions", v.literal(true));
/** The names of blocked naras, by public key. The stored name dates from when blocking was called muting. */
export const blockedNaras = collection("muted", v.string());
/** How each blocked nara looked when it was blocked, if that was known. By public key. */
export const blockedCards = collection("blocked-cards", cardSchema);
/** The single record `all`. With one record each, Sybil identities could fill the quota with tombstones. */
export const friendRequests = collection("friend-requests", v.array(invitationSchema), {
  isAutomatic: true,
});

export const patsSchema = v.object({
  /** The latest pats from visitors and from readers of embeds, oldest first. */
  pats: v.array(v.object({ atMs: timeSchema, count: v.number(), isRead: v.boolean() })),
  patCount: v.number(),
});
export type Pats = v.InferOutput<typeof patsSchema>;
/** The single record `all`. */
export const receivedPats = collection("pats", patsSchema, { isAutomatic: true });

export function findFriend(userData: UserData, key: string): Friend | undefined {
  const friend = userData.get(friendships, key);
  const profile = userData.get(profiles, key);
  if (friend === undefined || profile === undefined) return friend;
  // The name was verified when the friendship began, so later mail cannot change it.
  return { card: { ...profile, name: friend.card.name }, sinceMs: friend.sinceMs };
}

/** In the order in which they became friends. */
export const listFriends = (userData: UserData): Friend[] =>
  userData
    .ids(friendships)
    .sort()
    .flatMap((key) => findFriend(userData, key) ?? [])
    .sort((a, b) => a.sinceMs - b.sinceMs);

/** The invitations that have not expired, oldest first, with the keys that have redeemed them. */
export const listOpenInvitations = (userData: UserData, nowMs: number) =>
  userData
    .entries(invitations)
    .filter(([, { expiresAtMs }]) => expiresAtMs > nowMs)
    .map(([secret, invitation]) => ({
      ...invitation,
      secret,
      redeemedBy: userData
        .ids(redemptions)
        .filter((id) => id.startsWith(secret))
        .map((id) => id.slice(secret.length + 1)),
    }))
    .sort((a, b) => a.expiresAtMs - b.expiresAtMs);

export const listRequests = (userData: UserData): Invitation[] =>
  userData.get(friendRequests, "all") ?? [];

export function deleteRequestFrom(userData: UserData, transaction: Transaction, key: string): void {
  const requests = listRequests(userData);
  const others = requests.filter(({ from }) => from.key !== key);
  if (others.length < requests.length) transaction.set(friendRequests, "all", others);
}

export const isBlocked = (userData: UserData, key: string): boolean =>
  userData.get(blockedNaras, key) !== undefined;

export const readPats = (userData: UserData): Pats =>
  userData.get(receivedPats, "all") ?? { pats: [], patCount: 0 };

/**
 * Checks that the name on a card belongs to its key. Anybody can write any card, so this precedes
 * storing a contact. The server's directory covers all villages, and all naras that it has met on its plaza.
 * The keyring trusts on first use and reserves no name, so it decides only if there is no server.
 */
export async function verifyCard(
  { server, keyring }: ServiceContext,
  { name, key }: NaraCard,
): Promise<"valid" | "impostor" | "unknown" | "unavailable"> {
  const owners = await server.request("directory.owners", { names: [name] });
  if (!owners.ok && server.state() !== "unsupported") return "unavailable";
  const knownKey = owners.ok ? owners.value[0]?.publicKey : (keyring.keyOf(name) ?? key);
  if (knownKey === undefined) return "unknown";
  return knownKey === key ? "valid" : "impostor";
}
