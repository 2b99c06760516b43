/**
 * The post office is a service of the residents. It keeps sealed mail in the store until its receiver fetches it
 * (docs/explanation/friends.md). The residents of all villages share the tables, so a nara may ask any of them.
 *
 * - A mailbox belongs to a key. Only messages that this key has signed change it or fetch from it.
 * - Only the senders that it lists, and the holders of its tickets, can leave mail.
 */

import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept } from "../../nara/base/outcome.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import {
  decodeGo,
  encodeGo,
  type GoType,
  safeInt,
  struct,
  text,
} from "../../nara/codec/go-types.ts";
import { plazaLimits } from "../../nara/codec/json-reader.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type Service, service } from "../../nara/runtime/service.ts";
import { maxSealedBytes } from "../../nara/services/friends/limits.ts";
import {
  bell,
  collect,
  type FarNara,
  find,
  type LeavingResult,
  type LeftMail,
  leave,
  type Mailbox,
  mailboxType,
  mailsPerCall,
  type Notice,
  namesPerCall,
  notices,
  type WaitingMail,
  waitingMailType,
} from "../../nara/services/friends/messages.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import type { Store, Table } from "../store/store.ts";
import type { Bells, Correspondent, Ring } from "./bells.ts";
import { bellTimeoutMs } from "./bells.ts";
import type { EmbeddedNaras } from "./embedded-naras.ts";

export interface PostOfficeParts {
  readonly store: Store;
  /** Without it, a bell rings only in the village in which the mail was left. */
  readonly bells?: Bells | undefined;
  /** Without it, no nara is known to live in another village. */
  readonly lookUp?: EmbeddedNaras["lookUp"];
  /** Without it, nobody is notified. */
  readonly notifier?: PostNotifier | undefined;
  /** The number of pats since the last call for this nara. */
  takePats?(nara: Correspondent): Promise<number>;
}

/** Tells people of their mail while they do not look at their nara. */
export interface PostNotifier {
  /** The key with which browsers subscribe. */
  readonly publicKey: string;
  /**
   * Never rejects.
   *
   * @param mail `push` is from the mailbox, so it may be any text. The key of a sender who is no friend yet is ""
   * @returns "dead" if this `push` will never work again
   */
  notify(mail: {
    readonly to: Correspondent;
    readonly from: Correspondent;
    readonly notice: Notice;
    readonly push: string;
  }): Promise<"dead" | undefined>;
}

/** `month` changes, so a mailbox in use is written again before it expires. */
const keptMailboxType = struct({ name: text, month: safeInt, mailbox: mailboxType });
const monthMs = 30 * 86_400_000;
/** A bell is lost while its nara connects or a server fails, so it rings again for a minute if the mail still waits. */
const bellPausesMs = [10_000, 10_000, 15_000, 20_000];
const isToken = /^[0-9a-f]{32}$/;
/** JSON makes other characters longer, so that a few mails would not fit into an answer. */
const isBase64 = /^[A-Za-z0-9+/]+={0,2}$/;

/** @returns creates the service for one resident */
export function openPostOffice(parts: PostOfficeParts): (village?: number) => Service {
  const { store, bells, lookUp, notifier, takePats } = parts;
  const mailboxes = store.table({ name: "mailboxes", ...limits.store.mailboxes });
  /** The key of a mail is `RECEIVER SENDER ID`. The last two are its slot. */
  const mails = store.table({ name: "mail", ...limits.store.mail });

  const keepMailbox = async ({ key, name }: Correspondent, mailbox: Mailbox, nowMs: number) => {
    const kept = encodeGo(keptMailboxType, { name, month: Math.floor(nowMs / monthMs), mailbox });
    const before = await mailboxes.get(key);
    if (before === undefined || fromUtf8(before) !== kept) await mailboxes.put(key, utf8(kept));
  };

  const waitingFor = async (key: string): Promise<readonly WaitingMail[]> => {
    const keys = (await mails.list(`${key} `)).slice(0, mailsPerCall);
    const found = await Promise.all(keys.map((one) => read(mails, one, waitingMailType)));
    return found.filter((one) => one !== undefined);
  };

  const keep = async (
    from: Correspondent,
    { to, id, ticket, sealed }: LeftMail,
    { senders, tickets }: Mailbox,
    nowMs: number,
  ): Promise<LeavingResult | "new"> => {
    const isListed = (key: string): boolean => senders?.includes(key) === true;
    const hasTicket = tickets?.some(
      (one) => one.ticket === ticket && one.expires_ms > nowMs && !one.refused?.includes(from.key),
    );
    const slot = `${from.key} ${id}`;
    const waiting = await mails.list(`${to} `);
    const waitingFrom = waiting.map((key) => key.split(" ")[1] ?? "");
    // Who has accepted in time goes on writing until the inviter returns.
    const mayWrite = isListed(from.key) || hasTicket || waitingFrom.includes(from.key);
    if (!mayWrite || !isToken.test(id) || !isBase64.test(sealed)) return "refused";
    if (waiting.includes(`${to} ${slot}`)) return "kept";
    const isFull =
      waitingFrom.length >= limits.post.mailbox ||
      waitingFrom.filter((key) => key === from.key).length >= limits.post.sender ||
      (!isListed(from.key) &&
        waitingFrom.filter((key) => !isListed(key)).length >= limits.post.invited);
    if (isFull) return "full";
    const mail = utf8(encodeGo(waitingMailType, { slot, sealed, left_ms: nowMs }));
    const results = { stored: "new", exists: "kept", full: "full", failed: "full" } as const;
    return results[await mails.create(`${to} ${slot}`, mail)];
  };

  /** Mail is counted before it is stored, so one is stored at a time. */
  const inTurn = pLimit(1);

  return (village = firstVillage) =>
    service("post-office", [collect, leave, find, bell], (nara) => {
      const nowMs = (): number => msOf(nara.clock.nowNs());
      /** The runtime has verified each message with the key of its name. */
      const senderOf = (name: string): Correspondent => ({
        name,
        key: nara.keyring.keyOf(name) ?? "",
      });

      const isHere = ({ key, name }: Correspondent): boolean =>
        nara.keyring.keyOf(name) === key && nara.lives.lifeOf(name).online === "ONLINE";
      /**
       * Answers and bells need the nara's address. After a restart, its tunnel is back long before its hey_there.
       *
       * @returns whether the relay knows it
       */
      const locate = async ({ key, name }: Correspondent): Promise<boolean> => {
        const found = (await nara.mesh.hints(name)).find(({ publicKey }) => publicKey === key);
        if (found !== undefined) nara.mesh.peers.addHint(name, found.meshIp);
        return found !== undefined;
      };
      const ring: Ring = async (receiver) => {
        const to =
          (await locate(receiver)) || isHere(receiver) ? nara.contact(receiver.name) : undefined;
        const answer = to && (await nara.call(bell, {}, { to, timeoutMs: bellTimeoutMs }));
        return answer?.ok === true && answer.value.payload.in_front;
      };
      const isInFront: Ring = (to) => (isHere(to) || !bells ? ring(to) : bells.ring(to));

      const announce = async (key: string, from: Correspondent, notice?: Notice) => {
        const kept = await read(mailboxes, key, keptMailboxType);
        if (kept === undefined) return;
        const [to, { push, muted, senders }] = [{ key, name: kept.name }, kept.mailbox];
        if (
          (await isInFront(to)) ||
          notice === undefined ||
          push === "" ||
          muted?.includes(from.key)
        )
          return;
        // Keys are free, so all who come with an invitation count as one sender.
        const about = senders?.includes(from.key)
          ? { from, notice }
          : { from: { ...from, key: "" }, notice: "accepted" as const };
        if ((await notifier?.notify({ to, push, ...about })) !== "dead") return;
        const latest = (await read(mailboxes, key, keptMailboxType))?.mailbox;
        if (latest?.push === push) await keepMailbox(to, { ...latest, push: "" }, nowMs());
      };

      /** By the key of the receiver. */
      const reminders = new Map<string, Cancel>();
      const ringAgain = (
        key: string,
        from: Correspondent,
        [pauseMs, ...later]: readonly number[],
      ): void => {
        reminders.get(key)?.();
        reminders.delete(key);
        if (pauseMs === undefined) return;
        const remind = async (): Promise<void> => {
          ringAgain(key, from, later);
          if ((await mails.list(`${key} `)).length > 0) await announce(key, from);
        };
        reminders.set(
          key,
          nara.after(pauseMs, () => void remind()),
        );
      };

      nara.answer(collect, async ({ from: name, payload: { mailbox, done } }) => {
        const owner = senderOf(name);
        // Each round of a nara begins here.
        await locate(owner);
        for (const slot of done ?? []) await mails.delete(`${owner.key} ${slot}`);
        if (mailbox !== undefined && utf8(encodeGo(mailboxType, mailbox)).length <= maxSealedBytes)
          await keepMailbox(owner, mailbox, nowMs());
        return {
          mails: mailbox === undefined ? [] : await waitingFor(owner.key),
          pats: (await takePats?.(owner)) ?? 0,
          push_key: notifier?.publicKey ?? "",
        };
      });

      nara.answer(leave, async ({ from: name, payload }) => {
        const from = senderOf(name);
        const results: LeavingResult[] = [];
        /** The receivers of new mail, with the first notice for each. */
        const receivers = new Map<string, Notice | undefined>();
        for (const mail of payload.mails ?? []) {
          const kept = await read(mailboxes, mail.to, keptMailboxType);
          const result = kept
            ? await inTurn(keep, from, mail, kept.mailbox, nowMs())
            : "no-mailbox";
          results.push(result === "new" ? "kept" : result);
          if (result === "new" || result === "kept") ringAgain(mail.to, from, bellPausesMs);
          if (result === "new")
            receivers.set(
              mail.to,
              receivers.get(mail.to) ?? notices.find((one) => one === mail.notice),
            );
        }
        for (const [key, notice] of receivers) void announce(key, from, notice);
        return { results };
      });

      const findFar = async (name: string): Promise<readonly FarNara[]> => {
        const found = await lookUp?.(name);
        if (found === undefined || (found.village ?? firstVillage) === village) return [];
        // A nara chooses its own looks, and long ones would not fit into the answer.
        const short = (text: string): string => (text.length > 64 ? "" : text);
        const { publicKey: key, isOnline: awake, aura, trend, trendEmoji } = found;
        const [primary, secondary] = [short(aura.primary), short(aura.secondary)];
        const hat = { trend: short(trend), trend_emoji: short(trendEmoji) };
        return [{ key, awake, primary, secondary, ...hat }];
      };
      nara.answer(find, async ({ payload: { names } }) => ({
        naras: (await Promise.all((names ?? []).slice(0, namesPerCall).map(findFar))).flat(),
      }));

      let stopRinging: Cancel | undefined;
      return {
        start() {
          stopRinging = bells?.ringIn(village, ring);
          return accept(undefined);
        },
        stop: () => stopRinging?.(),
      };
    });
}

/** Undefined if the entry is absent or damaged. */
async function read<Value>(
  table: Table,
  key: string,
  type: GoType<Value>,
): Promise<Value | undefined> {
  const bytes = await table.get(key);
  const decoded =
    bytes && decodeGo(type, fromUtf8(bytes), { ...plazaLimits, stringBytes: maxSealedBytes });
  return decoded?.ok ? decoded.value : undefined;
}
