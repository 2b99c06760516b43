/** The limits of friends and their mail. Pages import this file, so it has no other code. */
import type { TextLimit } from "../../codec/written-text.ts";

/** The bytes are enough for 1,000 characters of any script, or as many flags. */
export const letterLimit: TextLimit = { characters: 1000, bytes: 8000 };
export const maxFriends = 100;
/** Invitations that have not expired. */
export const maxInvitations = 20;
/** Requests of other naras that wait for an answer. The oldest make room. */
export const maxRequests = 20;
export const maxBlocked = 500;

export const invitationLastsMs = 7 * 86_400_000;
/** As long as the server stores mail for a recipient who is away. */
export const requestLastsMs = 30 * 86_400_000;
