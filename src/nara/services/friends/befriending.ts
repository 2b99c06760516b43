/** The commands by which two people become friends. */
import * as v from "valibot";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { browserBadge } from "../../identity/flair.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { command, shortText } from "../../runtime/service-api.ts";
import { addEntry, type Friend, friendIn, isNameTaken } from "./circle.ts";
import type { Courier } from "./courier.ts";
import { type InvitationView, invitationView } from "./friends-view.ts";
import { type Invitation, readInvitation } from "./invitation.ts";
import type { KeptCircle } from "./kept-circle.ts";
import { invitationLastsMs, mailWaitsMs, maxFriends, maxInvitations } from "./limits.ts";
import type { NaraCard } from "./mail.ts";

export interface FriendsTools extends KeptCircle {
  readonly courier: Courier;
  myCard(): NaraCard;
  newToken(): string;
}

export function befriendingCommands(nara: ServiceContext, tools: FriendsTools) {
  const { circle, save, afterLoading, courier, myCard, newToken } = tools;
  const texts = () => nara.texts().friends;
  const nowMs = (): number => msOf(nara.clock.nowNs());

  /** It expires now. It is not deleted, because an older copy of the circle would bring it back. */
  const withdraw = async (secret: string | undefined): Promise<void> => {
    for (const one of circle.invitations)
      if (one.secret === secret) one.expiresAtMs = Math.min(one.expiresAtMs, nowMs() - 1);
    await save();
  };

  /** It exists only if the post office knows it. Otherwise its holder would be told that it was withdrawn. */
  const makeInvitation = async (askedKey: string): Promise<Outcome<Invitation>> => {
    // An acceptance may wait at the post office after its invitation has expired.
    circle.invitations = circle.invitations.filter(
      (one) => one.expiresAtMs + mailWaitsMs > nowMs(),
    );
    if (circle.friends.length >= maxFriends) return refuse(texts().tooManyFriends(maxFriends));
    if (circle.invitations.filter((one) => one.expiresAtMs > nowMs()).length >= maxInvitations)
      return refuse(texts().tooManyInvitations(maxInvitations));
    const made = { secret: newToken(), expiresAtMs: nowMs() + invitationLastsMs };
    circle.invitations.push({ ...made, askedKey, usedBy: [] });
    circle.hasMailbox = true;
    await save();
    await courier.deliver();
    if (courier.postOffice() !== "unreachable") return accept({ ...made, from: myCard() });
    await withdraw(made.secret);
    return refuse(nara.texts().refusals.notConnected);
  };

  const invite = async (): Promise<Outcome<InvitationView>> => {
    const made = await makeInvitation("");
    return made.ok ? accept(invitationView(made.value)) : made;
  };

  const askToBeFriends = async (name: string): Promise<Outcome<void>> => {
    const neighbour = nara.neighbours().find((one) => one.name === name);
    const key = nara.keyring.keyOf(name);
    if (neighbour?.life.online !== "ONLINE" || key === undefined)
      return refuse(texts().asleep(name));
    // Go naras would warn of a message that they do not know.
    if (!neighbour.status.flair.includes(browserBadge)) return refuse(texts().noPerson(name));
    await withdraw(circle.invitations.findLast(({ askedKey }) => askedKey === key)?.secret);
    const made = await makeInvitation(key);
    if (!made.ok) return made;
    const { secret, expiresAtMs } = made.value;
    if (await courier.handTo({ key, name }, { type: "ask", secret, expiresAtMs }))
      return accept(undefined);
    await withdraw(secret);
    return refuse(nara.texts().refusals.cannotReach(name));
  };

  const check = (code: string): Outcome<Invitation> => {
    const invitation = readInvitation(code.trim());
    if (invitation === undefined) return refuse(texts().damagedInvitation);
    const { from, expiresAtMs } = invitation;
    if (from.key === nara.me.publicKey) return refuse(texts().ownInvitation);
    if ((nara.keyring.keyOf(from.name) ?? from.key) !== from.key || isNameTaken(circle, from))
      return refuse(texts().falseInvitation(from.name));
    return expiresAtMs > nowMs() ? accept(invitation) : refuse(texts().expiredInvitation);
  };

  const inspectInvitation = (code: string): Outcome<InvitationView> => {
    const checked = check(code);
    return checked.ok ? accept(invitationView(checked.value)) : checked;
  };

  const acceptInvitation = async (code: string): Promise<Outcome<NaraCard>> => {
    const checked = check(code);
    if (!checked.ok) return checked;
    const { from: card, secret } = checked.value;
    const known = friendIn(circle, card.key);
    if (known === undefined && circle.friends.length >= maxFriends)
      return refuse(texts().tooManyFriends(maxFriends));
    // A friend who invites again may have lost this nara.
    const friend: Friend = known ?? { card, sinceMs: nowMs(), secret, history: [] };
    friend.secret = secret;
    if (known === undefined) circle.friends.push(friend);
    const id = newToken();
    addEntry(friend, {
      id,
      atMs: nowMs(),
      isMine: true,
      deed: { type: "accept" },
      state: "waiting",
    });
    circle.requests = circle.requests.filter(({ from }) => from.key !== card.key);
    circle.hasMailbox = true;
    await save();
    await courier.deliver();
    if (friend.history.find((entry) => entry.id === id)?.state !== "refused") return accept(card);
    friend.history = friend.history.filter((entry) => entry.id !== id);
    circle.friends = circle.friends.filter((one) => one !== friend || one.history.length > 0);
    await save();
    return refuse(texts().withdrawnInvitation);
  };

  const dismissInvitation = async (code: string): Promise<Outcome<void>> => {
    const secret = readInvitation(code)?.secret;
    circle.requests = circle.requests.filter((one) => one.secret !== secret);
    await withdraw(secret);
    await courier.deliver();
    return accept(undefined);
  };

  const code = v.pipe(v.string(), v.maxLength(4000, "this is not an invitation"));
  return {
    /** Makes a code for a link. Everybody who has it can accept, until it expires or is dismissed. */
    invite: command({ takes: [], sends: true, run: afterLoading(invite) }),
    /** Gives an invitation to a neighbour that is online. It appears in its `requests`. */
    askToBeFriends: command({ takes: [shortText], sends: true, run: afterLoading(askToBeFriends) }),
    /** Says who invites, and changes nothing. */
    inspectInvitation: command({
      takes: [code],
      sends: false,
      run: afterLoading(inspectInvitation),
    }),
    acceptInvitation: command({ takes: [code], sends: false, run: afterLoading(acceptInvitation) }),
    /** Withdraws an own invitation, or declines a request. */
    dismissInvitation: command({
      takes: [code],
      sends: false,
      run: afterLoading(dismissInvitation),
    }),
  };
}
