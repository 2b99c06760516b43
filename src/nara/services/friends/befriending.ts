/** The commands with which two users become friends. */

import * as v from "valibot";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { waitAtMost } from "../../base/retry.ts";
import { browserBadge } from "../../identity/flair.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import type { Transaction } from "../../user-data/user-data.ts";
import {
  deleteRequestFrom,
  findFriend,
  friendships,
  invitationLastsMs,
  invitations,
  isBlocked,
  listFriends,
  listOpenInvitations,
  maxFriends,
  maxInvitations,
  profiles,
  requestLastsMs,
  verifyCard,
} from "./contacts.ts";
import { type Conversations, messageRecordId, messages } from "./conversations.ts";
import { type InvitationView, invitationView, ownInvitationView } from "./friends-view.ts";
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
  readonly outbox: MailOutbox;
  myCard(): NaraCard;
}

/** How long a command waits for the server. The work continues in the background. */
const serverTimeoutMs = 8000;

export function befriendingCommands(nara: ServiceContext, deps: BefriendingDeps) {
  const { userData, server } = nara;
  const { conversations, mailbox, outbox, myCard } = deps;
  const texts = () => nara.texts().friends;
  const nowMs = (): number => msOf(nara.clock.nowNs());
  const hasMaxFriends = (): boolean => listFriends(userData).length >= maxFriends;

  /** The invitation expires now. It is not deleted, because an earlier acceptance may still be waiting. */
  const withdraw = (transaction: Transaction, secret: string): void => {
    const invitation = userData.get(invitations, secret);
    if (invitation !== undefined && invitation.expiresAtMs >= nowMs())
      transaction.set(invitations, secret, { ...invitation, expiresAtMs: nowMs() - 1 });
  };
  const abandon = async (secret: string, error: string) => {
    const withdrawn = await userData.update((transaction) => withdraw(transaction, secret));
    return withdrawn.ok ? refuse(error) : withdrawn;
  };

  /** Fails unless the server knows the ticket. Otherwise its holder would be told that it was withdrawn. */
  const createInvitation = async (
    lastsMs: number,
    askedKey?: string,
  ): Promise<Outcome<Invitation>> => {
    const [secret, expiresAtMs] = [newToken(nara.random), nowMs() + lastsMs];
    const stored = await userData.transact((transaction) => {
      const open = listOpenInvitations(userData, nowMs());
      const requests = open.filter((other) => other.askedKey !== undefined);
      // The user cannot withdraw requests, so at the limit the oldest one is replaced.
      const replaced =
        requests.find((other) => other.askedKey === askedKey) ??
        (open.length >= maxInvitations ? requests[0] : undefined);
      if (hasMaxFriends()) return refuse(texts().tooManyFriends(maxFriends));
      if (replaced !== undefined) withdraw(transaction, replaced.secret);
      else if (open.length >= maxInvitations)
        return refuse(texts().tooManyInvitations(maxInvitations));
      return accept(transaction.set(invitations, secret, { expiresAtMs, askedKey }));
    });
    if (!stored.ok) return stored;
    const state = await mailbox.update();
    if (state === "full") return abandon(secret, texts().serverFull);
    if (state === "unreachable") return abandon(secret, nara.texts().refusals.notConnected);
    return accept({ secret, expiresAtMs, from: myCard() });
  };

  const invite = async (): Promise<Outcome<InvitationView>> => {
    const created = await createInvitation(invitationLastsMs);
    return created.ok ? accept(ownInvitationView(created.value, mailbox)) : created;
  };

  const askToBeFriends = async (name: string): Promise<Outcome<void>> => {
    if (nara.settings.hidesStrangers()) return refuse(texts().requestsAreOff);
    const { refusals } = nara.texts();
    const flair = nara.neighbours().find((other) => other.name === name)?.status.flair;
    if (flair && !flair.includes(browserBadge)) return refuse(texts().noPerson(name));
    // The directory also knows the naras that are asleep or live in another village.
    const owners = await server.request("directory.owners", { names: [name] });
    if (!owners.ok && server.state() !== "unsupported") return refuse(refusals.notConnected);
    const key = owners.ok ? owners.value[0]?.publicKey : nara.keyring.keyOf(name);
    if (key === undefined || key === nara.me.publicKey) return refuse(refusals.cannotReach(name));
    if (isBlocked(userData, key)) return refuse(texts().isBlocked);
    const created = await createInvitation(requestLastsMs, key);
    if (!created.ok) return created;
    const { secret, expiresAtMs } = created.value;
    const result = await outbox.sendRequest({ key, name }, { type: "ask", secret, expiresAtMs });
    if (result === "sent") return accept(undefined);
    return abandon(
      secret,
      result === "full" ? texts().tooManyRequests(name) : refusals.cannotReach(name),
    );
  };

  /** Fetches the rest of a short code from the server. */
  const resolveCode = async (code: string): Promise<Outcome<Invitation>> => {
    const full = parseFullCode(code);
    if (full !== undefined) return accept(full);
    const reference = parseCode(code);
    if (reference === undefined || server.state() === "unsupported")
      return refuse(texts().damagedInvitation);
    const { name, secret } = reference;
    const stored = await server.request("invitation.read", { name, ticket: ticketOf(secret) });
    if (!stored.ok) return refuse(nara.texts().refusals.notConnected);
    const invitation = stored.value === null ? undefined : decryptInvitation(stored.value, secret);
    return invitation === undefined ? refuse(texts().unknownInvitation) : accept(invitation);
  };

  const validateInvitation = async (code: string): Promise<Outcome<Invitation>> => {
    const resolved = await resolveCode(code);
    if (!resolved.ok) return resolved;
    const invitation = resolved.value;
    const { from, expiresAtMs } = invitation;
    if (from.key === nara.me.publicKey) return refuse(texts().ownInvitation);
    if (expiresAtMs <= nowMs()) return refuse(texts().expiredInvitation);
    const verdict = await verifyCard(nara, from);
    if (verdict === "unavailable") return refuse(nara.texts().refusals.notConnected);
    if (verdict === "unknown") return refuse(texts().unknownInviter(from.name));
    return verdict === "valid" ? accept(invitation) : refuse(texts().falseInvitation(from.name));
  };

  const inspectInvitation = async (code: string): Promise<Outcome<InvitationView>> => {
    const invitation = await validateInvitation(code);
    return invitation.ok ? accept(invitationView(invitation.value)) : invitation;
  };

  const acceptInvitation = async (code: string): Promise<Outcome<NaraCard>> => {
    const invitation = await validateInvitation(code);
    if (!invitation.ok) return invitation;
    const { from: card, secret } = invitation.value;
    const { key } = card;
    const acceptance = await userData.transact((transaction) => {
      const known = findFriend(userData, key);
      if (!known && hasMaxFriends()) return refuse(texts().tooManyFriends(maxFriends));
      // A friend who invites again may have lost this contact, so mail must carry the secret again.
      transaction.set(friendships, key, { card, sinceMs: nowMs(), ...known, secret });
      transaction.delete(profiles, key);
      deleteRequestFrom(userData, transaction, key);
      const [id, content] = [newToken(nara.random), { type: "accept" } as const];
      return accept(conversations.append(transaction, key, { id, atMs: nowMs(), content }));
    });
    if (!acceptance.ok) return acceptance;
    await waitAtMost(nara, serverTimeoutMs, outbox.flush());
    const state = conversations.stateOf(key, acceptance.value);
    if (state !== "rejected" && state !== "erased") return accept(card);
    const undone = await userData.update((transaction) => {
      transaction.delete(messages, messageRecordId(key, acceptance.value.id));
      if (conversations.with(key).all.length === 1) transaction.delete(friendships, key);
    });
    return undone.ok ? refuse(texts().withdrawnInvitation) : undone;
  };

  const dismissInvitation = async (code: string): Promise<Outcome<void>> => {
    const secret = parseCode(code)?.secret;
    if (secret === undefined) return refuse(texts().damagedInvitation);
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
    /** Creates a code for a link. Everybody who has it can accept, until it expires or is dismissed. */
    invite: command({ takes: [], sends: true, run: invite }),
    /** Sends an invitation to one nara, which may be asleep. It appears in that nara's `requests`. */
    askToBeFriends: command({ takes: [shortText], sends: true, run: askToBeFriends }),
    /** Verifies an invitation and says who it is from, without changing anything. */
    inspectInvitation: command({ takes: [code], sends: false, run: inspectInvitation }),
    acceptInvitation: command({ takes: [code], sends: false, run: acceptInvitation }),
    /** Withdraws one of this nara's invitations, or declines a request. */
    dismissInvitation: command({ takes: [code], sends: false, run: dismissInvitation }),
  };
}
