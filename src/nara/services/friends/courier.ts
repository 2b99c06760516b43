/**
 * Carries the mail of this nara in rounds, one at a time (docs/explanation/friends.md). A round collects mail at
 * the post office, leaves what has no receipt yet, and hands over to online friends what the office does not keep.
 *
 * - Mail is deleted at the post office, and gets a receipt, only after the device has stored it.
 * - Own mail is left again after each new connection and each hour, because the server may have lost it.
 */

import { msOf } from "../../base/nanoseconds.ts";
import type { Cancel } from "../../base/ports.ts";
import { browserBadge } from "../../identity/flair.ts";
import { namePrefix } from "../../runtime/message.ts";
import type { Addressee, ServiceContext } from "../../runtime/service.ts";
import { type Friend, friendIn, type HistoryEntry, isMutedIn } from "./circle.ts";
import { isOnlineHere } from "./far-friends.ts";
import { ticketOf } from "./invitation.ts";
import type { KeptCircle } from "./kept-circle.ts";
import { type Mail, type NaraCard, noticeOf, readMail } from "./mail.ts";
import {
  collect,
  handOver,
  type LeftMail,
  leave,
  leavingResults,
  type Mailbox,
  mailsPerCall,
} from "./messages.ts";

/** `none`: this nara has no guides, as on a static host. Then mail arrives only while both friends are online. */
export type PostOfficeState = "open" | "unreachable" | "none";

export interface Courier {
  /** Begins a round. Resolves when one has succeeded, or after some seconds. */
  deliver(): Promise<void>;
  /** The connection is new. */
  reconnected(): void;
  /** Takes mail that was handed over directly. */
  receive(sealed: string): Promise<void>;
  /** Sends to a nara that is online. Resolves with whether it has answered. */
  handTo(card: Pick<NaraCard, "key" | "name">, content: Mail["content"]): Promise<boolean>;
  postOffice(): PostOfficeState;
  /** The key with which browsers subscribe to the notifications of this server; "" if unknown. */
  pushKey(): string;
}

export interface CourierParts {
  readonly kept: KeptCircle;
  myCard(): NaraCard;
  newToken(): string;
  /** @param arrivedAtMs at the post office, or else here. @returns whether the mail deserves a receipt */
  take(mail: Mail, arrivedAtMs: number): boolean;
  takePats(count: number): void;
  /** A round at this post office has succeeded. */
  onVisited(office: Addressee): void;
}

/** A mail on its way. A receipt has no entry. */
interface OutgoingMail {
  readonly friend: Friend;
  readonly id: string;
  readonly content: Mail["content"];
  readonly entry?: HistoryEntry;
}

const timeoutMs = 5000;
/** Between rounds. The bell of the post office makes most of them needless. */
const pauseMs = { afterFailure: 1000, whileWaiting: 30_000, idle: 300_000 };
const leaveAgainMs = 3_600_000;
/** How long a command waits to tell what has become of its mail. */
const maxWaitMs = 8000;
/** Their ids fit into the size of a letter. */
const idsPerReceipt = 200;

export function createCourier(nara: ServiceContext, parts: CourierParts): Courier {
  const { clock, me } = nara;
  const { circle, load, save } = parts.kept;
  const nowMs = (): number => msOf(clock.nowNs());
  /** When each mail was last left at the post office, in monotonic ms. */
  const leftAtMs = new Map<string, number>();
  /** The ids that still need a receipt, by the key of their sender. */
  const owed = new Map<string, Set<string>>();
  let round: "idle" | "running" | "to be repeated" = "idle";
  let cancelNext: Cancel = () => {};
  let waiting: (() => void)[] = [];
  let failures = 0;
  let pushKey = "";

  const offices = () => (nara.trust.tierOf(me.name) === "guide" ? [] : nara.mesh.guides());
  /** Any guide will do, because they share one store. After a failure, the next one is asked. */
  let officeNumber = Number.parseInt(me.id.slice(-2), 36) || 0;
  const addresseeOf = (name: string): Addressee =>
    nara.contact(name) ?? { name, id: namePrefix + name };

  /** Anybody can make an invitation in the name of a Go nara, which would warn of messages that it does not know. */
  const takesMail = ({ card, secret }: Friend): boolean =>
    isOnlineHere(nara, card) &&
    (secret === "" ||
      nara
        .neighbours()
        .some(({ name, status }) => name === card.name && status.flair.includes(browserBadge)));

  const seal = (toKey: string, mail: Omit<Mail, "from">) =>
    nara.airmail.seal(toKey, JSON.stringify({ ...mail, from: parts.myCard() }));
  const sealOutgoing = async ({ friend, id, content, entry }: OutgoingMail): Promise<string> =>
    (await seal(friend.card.key, {
      id,
      atMs: entry?.atMs ?? nowMs(),
      secret: friend.secret,
      content,
    })) ?? "";

  const callNara = async (name: string, sealed: string): Promise<boolean> =>
    (await nara.call(handOver, { sealed }, { to: addresseeOf(name), timeoutMs })).ok;

  /** @returns whether all is stored on the device */
  const takeAll = async (mails: readonly { sealed: string; left_ms: number }[]) => {
    const taken: Mail[] = [];
    for (const { sealed, left_ms } of mails) {
      const opened = await nara.airmail.open(sealed);
      const mail = opened && readMail(opened.text);
      if (mail === undefined || mail.from.key !== opened?.fromKey) nara.countDrop("malformed");
      else if (parts.take(mail, left_ms)) taken.push(mail);
    }
    if (!(await save())) return false;
    for (const { from, id } of taken) owed.set(from.key, (owed.get(from.key) ?? new Set()).add(id));
    return true;
  };

  const mailbox = (): Mailbox => ({
    senders: circle.friends.map(({ card }) => card.key),
    tickets: circle.invitations
      .filter(({ expiresAtMs }) => expiresAtMs > nowMs())
      .map(({ secret, expiresAtMs, usedBy }) => ({
        ticket: ticketOf(secret),
        expires_ms: expiresAtMs,
        refused: usedBy.filter((key) => friendIn(circle, key) === undefined),
      })),
    muted: circle.friends.map(({ card }) => card.key).filter((key) => isMutedIn(circle, key)),
    push: circle.push,
  });

  const undelivered = (): readonly OutgoingMail[] =>
    circle.friends.flatMap((friend) =>
      friend.history
        .filter(({ isMine, state }) => isMine && state !== "delivered")
        .map((entry) => ({ friend, id: entry.id, content: entry.deed, entry })),
    );

  /** A receipt is sent once. If it is lost, its mail comes again. */
  const takeReceipts = (): readonly OutgoingMail[] => {
    const receipts = [...owed].flatMap(([key, ids]) => {
      const friend = friendIn(circle, key);
      const content = { type: "receipt" as const, ids: [...ids].slice(0, idsPerReceipt) };
      return friend === undefined ? [] : { friend, id: parts.newToken(), content };
    });
    owed.clear();
    return receipts;
  };

  const isDue = ({ id, entry }: OutgoingMail): boolean =>
    clock.monotonicMs() - (leftAtMs.get(id) ?? -Infinity) >=
    (entry?.state === "kept" ? leaveAgainMs : pauseMs.whileWaiting);

  /** @returns the mails that the office does not keep; undefined if it has not answered */
  const leaveAt = async (to: Addressee, batch: readonly OutgoingMail[]) => {
    const mails: LeftMail[] = [];
    for (const one of batch) {
      const { friend, id, content } = one;
      const open = { ticket: ticketOf(friend.secret), notice: noticeOf[content.type] ?? "" };
      mails.push({ to: friend.card.key, id, ...open, sealed: await sealOutgoing(one) });
    }
    const answer = await nara.call(leave, { mails }, { to, timeoutMs });
    if (!answer.ok) return undefined;
    const notKept = batch.filter(({ id, entry }, at) => {
      const result = leavingResults.find((one) => one === answer.value.payload.results?.[at]);
      if (entry !== undefined && entry.state !== "delivered") {
        entry.state = result ?? "waiting";
        leftAtMs.set(id, clock.monotonicMs());
      }
      return result !== "kept";
    });
    void save();
    return notKept;
  };

  /** @returns false if the office has not answered */
  const sendAll = async (office: Addressee | undefined): Promise<boolean> => {
    const due = [...takeReceipts(), ...undelivered().filter(isDue)];
    const silent = new Set<Friend>();
    let isAnswered = true;
    for (let at = 0; at < due.length; at += mailsPerCall) {
      const batch = due.slice(at, at + mailsPerCall);
      const notKept: readonly OutgoingMail[] | undefined =
        office === undefined || !isAnswered ? batch : await leaveAt(office, batch);
      isAnswered &&= notKept !== undefined;
      for (const one of notKept ?? batch) {
        const { friend } = one;
        if (silent.has(friend) || !takesMail(friend)) continue;
        if (!(await callNara(friend.card.name, await sealOutgoing(one)))) silent.add(friend);
        else if (one.entry !== undefined) leftAtMs.set(one.id, clock.monotonicMs());
      }
    }
    return isAnswered;
  };

  /** @returns false if the office has not answered */
  const visit = async (office: Addressee): Promise<boolean> => {
    let done: readonly string[] = [];
    do {
      const request = { mailbox: circle.hasMailbox ? mailbox() : undefined, done };
      const answer = await nara.call(collect, request, { to: office, timeoutMs });
      if (!answer.ok) return sendAll(undefined).then(() => false);
      const { mails, pats, push_key } = answer.value.payload;
      pushKey = push_key;
      if (pats > 0) parts.takePats(pats);
      done = mails?.length && (await takeAll(mails)) ? mails.map(({ slot }) => slot) : [];
    } while (done.length > 0);
    // Now one receipt is enough, and it gets a place before the letters.
    return sendAll(office);
  };

  const runRound = async (): Promise<void> => {
    const isLoaded = await load();
    const office = offices()[officeNumber % offices().length];
    // A nara with a device belongs to a person, who may have got pats.
    const needsOffice = circle.hasMailbox || nara.device !== undefined;
    const served = waiting;
    waiting = [];
    const isDone =
      isLoaded &&
      (await (office && needsOffice ? visit(addresseeOf(office.name)) : sendAll(undefined)));
    if (isDone && office) parts.onVisited(addresseeOf(office.name));
    failures = isDone ? 0 : failures + 1;
    if (isDone) for (const resolve of served) resolve();
    else {
      officeNumber += 1;
      waiting.push(...served);
    }
    nara.viewChanged();
  };

  const nextPauseMs = (): number => {
    if (failures > 0)
      return Math.min(pauseMs.afterFailure * 1.5 ** (failures - 1), pauseMs.whileWaiting);
    const isWaiting = undelivered().some(({ entry }) => entry?.state !== "kept");
    return isWaiting ? pauseMs.whileWaiting : pauseMs.idle;
  };

  const beginRound = (): void => {
    if (round !== "idle") {
      round = "to be repeated";
      return;
    }
    round = "running";
    cancelNext();
    void runRound()
      .catch((error: unknown) => nara.log.error(`the mail was not carried: ${error}`))
      .then(() => {
        const delayMs = round === "to be repeated" ? 0 : nextPauseMs();
        round = "idle";
        cancelNext = nara.after(delayMs, beginRound);
      });
  };

  return {
    deliver: () =>
      new Promise((resolve) => {
        waiting.push(resolve);
        nara.after(maxWaitMs, resolve);
        beginRound();
      }),
    reconnected() {
      leftAtMs.clear();
      failures = Math.min(failures, 1);
      beginRound();
    },
    async receive(sealed) {
      if (!(await load())) return;
      await takeAll([{ sealed, left_ms: nowMs() }]);
      if (owed.size > 0) beginRound();
    },
    async handTo(card, content) {
      const mail = { id: parts.newToken(), atMs: nowMs(), secret: "", content };
      const sealed = isOnlineHere(nara, card) ? await seal(card.key, mail) : undefined;
      return sealed !== undefined && callNara(card.name, sealed);
    },
    postOffice() {
      // A nara learns of its guides when it connects.
      if (offices().length === 0) return nara.plazaIsOpen() ? "none" : "unreachable";
      return failures > 0 ? "unreachable" : "open";
    },
    pushKey: () => pushKey,
  };
}
