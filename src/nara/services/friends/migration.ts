/**
 * Migrates friends and letters from version 0.2, which stored them in a single JSON document, to
 * user data records.
 * A user may have several such documents, on different devices and in backup files. Records merge
 * by last-writer-wins, so the migration assigns artificial timestamps. They let the most recent
 * state among the documents win, and they are older than any change made after the migration.
 */
import * as v from "valibot";
import { keySchema, parseJsonAs, timeSchema, tokenSchema } from "../../base/schemas.ts";
import type { Migration } from "../../user-data/user-data.ts";
import * as contacts from "./contacts.ts";
import { messageRecordId, messageSchema, messageStates, messages } from "./conversations.ts";
import { invitationSchema } from "./invitation.ts";
import { cardSchema, contentSchema } from "./mail.ts";

const entrySchema = v.object({
  ...v.pick(messageSchema, ["atMs", "isMine", "hidden"]).entries,
  id: tokenSchema,
  deed: contentSchema,
  state: v.string(),
});

const documentSchema = v.object({
  ...contacts.patsSchema.entries,
  friends: v.array(
    v.object({
      card: cardSchema,
      sinceMs: timeSchema,
      secret: v.string(),
      history: v.array(entrySchema),
    }),
  ),
  removed: v.array(v.object({ key: keySchema, sinceMs: timeSchema })),
  invitations: v.array(
    v.object({
      secret: tokenSchema,
      expiresAtMs: timeSchema,
      askedKey: v.string(),
      usedBy: v.array(keySchema),
    }),
  ),
  requests: v.array(invitationSchema),
  muted: v.array(v.object({ key: keySchema, name: v.string() })),
  push: v.string(),
});

/**
 * Converts a time to seconds. Used as a millisecond timestamp, the result lies in 1970, so it
 * preserves order but precedes every real change.
 */
const seconds = (timeMs: number): number => Math.min(Math.floor(timeMs / 1000), 2 ** 32);

export const migrateFriends: Migration = (json, { set, setLocal, delete: remove }) => {
  const old = parseJsonAs(documentSchema, json);
  if (old === undefined) return false;
  for (const { key, sinceMs } of old.removed)
    remove(contacts.friendships, key, seconds(sinceMs) + 1);
  for (const { card, sinceMs, secret, history } of old.friends) {
    const friend = { card, sinceMs, secret: secret || undefined };
    set(contacts.friendships, card.key, friend, seconds(sinceMs));
    if (secret === "") set(contacts.profiles, card.key, card, history.length);
    for (const { id, deed: content, state, ...entry } of history) {
      const recordId = messageRecordId(card.key, id);
      // Version 0.2 ordered conversations by time, so the time becomes the Lamport clock value.
      set(messages, recordId, { ...entry, content, sequence: entry.atMs }, 0);
      if (state === "delivered" || state === "read") set(messageStates, recordId, state, 0);
    }
  }
  for (const { secret, expiresAtMs, askedKey, usedBy } of old.invitations) {
    // Version 0.2 withdrew an invitation by shortening its lifetime. An earlier expiry therefore
    // gets a later timestamp.
    const invitation = { expiresAtMs, askedKey: askedKey || undefined };
    set(contacts.invitations, secret, invitation, 2 ** 32 - seconds(expiresAtMs));
    for (const key of usedBy) set(contacts.redemptions, `${secret} ${key}`, true, 0);
  }
  for (const { key, name } of old.muted) set(contacts.blockedNaras, key, name, 0);
  set(contacts.friendRequests, "all", old.requests, old.requests.length);
  set(contacts.receivedPats, "all", { pats: old.pats, patCount: old.patCount }, old.patCount);
  if (old.push !== "") setLocal("push", old.push);
  return true;
};
