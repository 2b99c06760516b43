/**
 * The commands with which two users become friends: creating, inspecting, accepting and withdrawing
 * invitations (docs/explanation/friends.md). A friend request is an invitation that is restricted
 * to one key and sent as mail.
 */

import * as v from "valibot";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { err, ok } from "../../../nara/base/result.ts";
import { waitAtMost } from "../../../nara/base/retry.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { directMail } from "../../base/direct-mail.ts";
import { isOverLimit, maxFriends } from "../../base/mail-limits.ts";
import type { Transaction } from "../../user-data/user-data.ts";
import type { NaraGate } from "../gate.ts";
import {
  deleteRequestFrom,
  type FriendsContext,
  findFriend,
  friendRequestTtlMs,
  friendships,
  invitations,
  invitationTtlMs,
  listFriends,
  listOpenInvitations,
  lookUpOwner,
  maxInvitations,
  profiles,
  refusesFriendRequests,
  verifyCard,
} from "./contacts.ts";
import { type Conversations, isRefused, messageRecordId, messages } from "./conversations.ts";
import { invitationView, ownInvitationView } from "./friends-view.ts";
import {
  decryptInvitation,
  type Invitation,
  parseCode,
  parseFullCode,
  ticketOf,
} from "./invitation.ts";
import { type NaraCard, newToken } from "./mail.ts";
import type { Mailbox } from "./mailbox.ts";
import type { MailOutbox } from "./outbox.ts";

export interface BefriendingDeps {
  readonly conversations: Conversations;
  readonly mailbox: Mailbox;
  readonly gate: NaraGate;
  readonly outbox: MailOutbox;
  myCard(): NaraCard;
}

/** How long a command waits for the server. The work continues in the background. */
const serverTimeoutMs = 8000;

const limitCodes = {
  full: "mailbox-full",
  "too-many-friends": "inviter-full",
  quota: "mail-quota",
  "server-full": "server-full",
} as const;

export function befriendingCommands(nara: FriendsContext, deps: BefriendingDeps) {
  const { userData, server } = nara;
  const { conversations, mailbox, outbox, myCard, gate } = deps;
  const nowMs = (): number => msOf(nara.clock.nowNs());
  const hasMaxFriends = (): boolean => listFriends(userData).length >= maxFriends;

  /**
   * Withdraws an invitation by making it expire now. The record stays, because someone may already
   * have accepted the invitation with a mail that this nara has not fetched yet.
   */
  const withdraw = (transaction: Transaction, secret: string): void => {
    const invitation = userData.get(invitations, secret);
    if (invitation !== undefined && invitation.expiresAtMs >= nowMs())
      transaction.set(invitations, secret, { ...invitation, expiresAtMs: nowMs() - 1 });
  };
  const abandon = async <const Reason>(secret: string, error: Reason) => {
    const withdrawn = await userData.update((transaction) => withdraw(transaction, secret));
    return withdrawn.ok ? err(error) : withdrawn;
  };

  /**
   * Creates an invitation and registers it with the server. Fails if the registration fails,
   * because the server reports an unregistered invitation as withdrawn.
   */
  const createInvitation = async (ttlMs: number, askedKey?: string) => {
    const [secret, expiresAtMs] = [newToken(nara.random), nowMs() + ttlMs];
    const stored = await userData.transact((transaction) => {
      const open = listOpenInvitations(userData, nowMs());
      const requests = open.filter((invitation) => invitation.askedKey !== undefined);
      // The user cannot withdraw friend requests, so at the limit the oldest one is evicted.
      const replaced =
        requests.find((request) => request.askedKey === askedKey) ??
        (open.length >= maxInvitations ? requests[0] : undefined);
      if (hasMaxFriends()) return err({ code: "too-many-friends", max: maxFriends });
      if (replaced !== undefined) withdraw(transaction, replaced.secret);
      else if (open.length >= maxInvitations)
        return err({ code: "too-many-invitations", max: maxInvitations });
      return ok(transaction.set(invitations, secret, { expiresAtMs, askedKey }));
    });
    if (!stored.ok) return stored;
    const state = await mailbox.update();
    if (state === "full") return abandon(secret, { code: "server-full" });
    if (state === "unreachable") return abandon(secret, { code: "not-connected" });
    return ok<Invitation>({ secret, expiresAtMs, from: myCard() });
  };

  const invite = async () => {
    const created = await createInvitation(invitationTtlMs);
    return created.ok ? ok(ownInvitationView(created.value, mailbox)) : created;
  };

  const sendFriendRequest = async (name: string) => {
    if (refusesFriendRequests(nara)) return err({ code: "friend-requests-off" });
    const kind = nara.directory.kindOf(name);
    const hasNoUser = kind !== "person" && kind !== "unknown";
    if (hasNoUser || nara.supportOf(name, directMail) === "unsupported")
      return err({ code: "not-a-user", name });
    // Use the server's directory, which also knows naras that are offline or in another village.
    const owner = await lookUpOwner(server, name);
    if (!owner.ok && server.state() !== "unsupported") return err({ code: "not-connected" });
    const key = owner.ok ? owner.value : nara.keyring.keyOf(name);
    if (key === undefined || key === nara.me.publicKey) return err({ code: "unreachable", name });
    const refusal = gate.validateRecipient(name, key);
    if (refusal !== undefined) return refusal;
    const created = await createInvitation(friendRequestTtlMs, key);
    if (!created.ok) return created;
    const { secret, expiresAtMs } = created.value;
    const result = await outbox.sendRequest({ key, name }, { type: "ask", secret, expiresAtMs });
    if (result === "sent") return ok(undefined);
    const codes = {
      ...limitCodes,
      full: "too-many-friend-requests",
      erased: "erased-recipient",
      unreachable: "unreachable",
    } as const;
    return abandon(secret, { code: codes[result], name });
  };

  /** Resolves a code to its invitation. A short code is looked up on the server. */
  const resolveCode = async (code: string) => {
    const full = parseFullCode(code);
    if (full !== undefined) return ok(full);
    const reference = parseCode(code);
    if (reference === undefined || server.state() === "unsupported")
      return err({ code: "damaged-invitation" });
    const { name, secret } = reference;
    const stored = await server.request("invitation.read", { name, ticket: ticketOf(secret) });
    if (!stored.ok) return err({ code: "not-connected" });
    const invitation = stored.value === null ? undefined : decryptInvitation(stored.value, secret);
    return invitation === undefined ? err({ code: "unknown-invitation" }) : ok(invitation);
  };

  const validateInvitation = async (code: string) => {
    const resolved = await resolveCode(code);
    if (!resolved.ok) return resolved;
    const invitation = resolved.value;
    const { from, expiresAtMs } = invitation;
    if (from.key === nara.me.publicKey) return err({ code: "own-invitation" });
    if (expiresAtMs <= nowMs()) return err({ code: "expired-invitation" });
    const verdict = await verifyCard(nara, from);
    if (verdict === "unavailable") return err({ code: "not-connected" });
    if (verdict === "unknown") return err({ code: "unknown-inviter", name: from.name });
    return verdict === "valid"
      ? ok(invitation)
      : err({ code: "false-invitation", name: from.name });
  };

  /** Returns the friend whose invitation with this code the user has accepted. */
  const findInviter = (code: string): NaraCard | undefined => {
    const secret = parseCode(code)?.secret;
    const [key] =
      userData.entries(friendships).find(([, it]) => secret && it.secret === secret) ?? [];
    return key === undefined ? undefined : findFriend(userData, key)?.card;
  };

  const inspectInvitation = async (code: string) => {
    const [invitation] = await Promise.all([validateInvitation(code), userData.load()]);
    const from = findInviter(code);
    if (invitation.ok)
      return ok({ ...invitationView(invitation.value), isAccepted: from !== undefined });
    return from === undefined ? invitation : ok({ code, from, expiresAtMs: 0, isAccepted: true });
  };

  const acceptInvitation = async (code: string) => {
    const invitation = await validateInvitation(code);
    if (!invitation.ok) return invitation;
    const { from: card, secret } = invitation.value;
    const { key } = card;
    // A deleted nara that has returned with its soul may invite again.
    const refusal = gate.standingOf(card) === "blocked" && gate.validateRecipient(card.name, key);
    if (refusal) return refusal;
    const before = userData.get(friendships, key);
    const acceptance = await userData.transact((transaction) => {
      const known = findFriend(userData, key);
      if (!known && hasMaxFriends()) return err({ code: "too-many-friends", max: maxFriends });
      // Store the invitation's secret even for an existing friend. The friend may have lost its
      // contact list. In that case, the friend rejects all mail that lacks the secret.
      transaction.set(friendships, key, { card, sinceMs: nowMs(), ...known, secret });
      transaction.delete(profiles, key);
      deleteRequestFrom(userData, transaction, key);
      const [id, content] = [newToken(nara.random), { type: "accept" } as const];
      return ok(conversations.append(transaction, key, { id, atMs: nowMs(), content }));
    });
    if (!acceptance.ok) return acceptance;
    await waitAtMost(nara, serverTimeoutMs, outbox.flush());
    const state = conversations.stateOf(key, acceptance.value);
    if (!isRefused(state) && !isOverLimit(state) && state !== "erased") return ok(card);
    const undone = await userData.update((transaction) => {
      transaction.delete(messages, messageRecordId(key, acceptance.value.id));
      if (conversations.with(key).all.length === 1) transaction.delete(friendships, key);
      else if (before !== undefined) transaction.set(friendships, key, before);
    });
    if (!undone.ok) return undone;
    const { name } = card;
    if (isOverLimit(state)) return err({ code: limitCodes[state], name });
    if (state === "erased") return err({ code: "erased-recipient", name });
    // The server resolves a short code only while its invitation is open.
    const isOpen = parseFullCode(code) === undefined || before?.secret === secret;
    return isOpen
      ? err({ code: "refused-invitation", name })
      : err({ code: "withdrawn-invitation" });
  };

  const dismissInvitation = async (code: string) => {
    const secret = parseCode(code)?.secret;
    if (secret === undefined) return err({ code: "damaged-invitation" });
    const stored = await userData.update((transaction) => {
      const sender = parseFullCode(code)?.from;
      if (sender !== undefined) deleteRequestFrom(userData, transaction, sender.key);
      withdraw(transaction, secret);
    });
    await waitAtMost(nara, serverTimeoutMs, mailbox.update());
    return stored;
  };

  const code = v.pipe(v.string(), v.maxLength(4000, "this is not an invitation"));
  return {
    /**
     * Creates an invitation code for a link. Anyone who has the code can accept it until it expires
     * or is withdrawn.
     */
    invite: command({ takes: [], sends: true, run: invite }),
    /**
     * Sends a friend request to a nara, which may be offline. It appears in the recipient's
     * `FriendsView.requests`.
     */
    sendFriendRequest: command({ takes: [shortText], sends: true, run: sendFriendRequest }),
    /**
     * Validates an invitation and returns its sender, without changing any state. One that the user has
     * accepted stays valid.
     */
    inspectInvitation: command({ takes: [code], sends: false, run: inspectInvitation }),
    acceptInvitation: command({ takes: [code], sends: false, run: acceptInvitation }),
    /** Withdraws an invitation that this nara created, or declines an incoming friend request. */
    dismissInvitation: command({ takes: [code], sends: false, run: dismissInvitation }),
  };
}
