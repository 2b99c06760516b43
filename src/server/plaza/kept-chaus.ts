/**
 * Publishes the chau that a nara has left with the server, if the nara disappears without saying chau
 * (docs/explanation/hosts.md). A chau belongs to a name and a key. It waits in the store, so that it is
 * also published if the server is killed meanwhile and starts again.
 */
import { nsOfMs } from "../../nara/base/nanoseconds.ts";
import type { Cancel, SignatureClaim } from "../../nara/base/ports.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  eventId,
  isSigned,
  type SyncEventOf,
  signedDigest,
  whyNotAccepted,
} from "../../nara/events/sync-event.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { type Store, tables } from "../store/store.ts";

export type KeptChaus = ReturnType<typeof createKeptChaus>;

export interface KeptChausDeps extends Pick<ServerContext, "clock" | "crypto"> {
  readonly store: Store;
  /** Its label. */
  readonly village: string;
  publish(chau: Uint8Array): void;
}

interface WaitingChau {
  readonly chau: PresenceEvent;
  readonly stopTimer: Cancel;
}

/** A nara that has lost the plaza is back within 34 s, and leaves a new chau within 5 s more. */
export const returnToPlazaMs = 45_000;

export function createKeptChaus(deps: KeptChausDeps) {
  const { clock, crypto, village } = deps;
  const table = deps.store.table(tables.chaus);
  const waiting = new Map<string, WaitingChau>();
  const checks = new Set<Promise<void>>();
  let isFlushed = false;

  const keyOf = ({ name, publicKey }: NaraKey): string => `${village}/${name} ${publicKey}`;
  /** A kept chau is dated ahead, to the time when it is published. */
  const read = (text: string): PresenceEvent | undefined => {
    const chau = readIntroduction(text, clock.nowNs() + nsOfMs(returnToPlazaMs));
    return chau?.event.kind === "chau" ? chau : undefined;
  };
  const isLatestValid = async (chau: PresenceEvent): Promise<boolean> => {
    const [isValid] = await crypto.verify([chau.claim()]);
    const earlier = waiting.get(keyOf(chau.author))?.chau;
    return isValid === true && chau.event.tsNs > (earlier?.event.tsNs ?? 0n);
  };
  const cancel = (nara: NaraKey): void => {
    waiting.get(keyOf(nara))?.stopTimer();
    if (waiting.delete(keyOf(nara))) void table.delete(keyOf(nara));
  };
  const publish = ({ author, event }: PresenceEvent): void => {
    cancel(author);
    deps.publish(utf8(encodeSyncEvent(event)));
  };

  const keep = async (waitMs: number, text: string, owner?: NaraKey): Promise<void> => {
    const chau = read(text);
    if (chau === undefined || keyOf(owner ?? chau.author) !== keyOf(chau.author)) return;
    if (!(await isLatestValid(chau)) || waiting.size >= limits.store.chaus.maxEntries) return;
    cancel(chau.author);
    waiting.set(keyOf(chau.author), { chau, stopTimer: clock.after(waitMs, () => publish(chau)) });
    void table.put(keyOf(chau.author), utf8(text));
  };
  /**
   * A nara's connection has ended. Its chau is published after this time, if it is valid.
   *
   * @param owner the nara whose chau it must be, if the connection has proven one
   */
  const publishAfter = async (waitMs: number, text: string, owner?: NaraKey): Promise<void> => {
    if (isFlushed) return;
    const check = keep(waitMs, text, owner);
    checks.add(check);
    await check;
    checks.delete(check);
  };
  const resume = async (): Promise<void> => {
    for (const key of await table.list(`${village}/`)) {
      const stored = await table.get(key);
      if (stored !== undefined) await publishAfter(returnToPlazaMs, fromUtf8(stored));
    }
  };
  void resume();

  return {
    publishAfter,
    /** The nara has proven that it is still there. */
    cancel,
    /** The same, if this is a valid chau that is later than the waiting one. Anybody can copy an earlier one. */
    async cancelByLater(text: string, mayVerify: () => boolean): Promise<void> {
      const chau = waiting.size === 0 ? undefined : read(text);
      if (chau === undefined || !waiting.has(keyOf(chau.author)) || !mayVerify()) return;
      if (await isLatestValid(chau)) cancel(chau.author);
    },
    /** Publishes all waiting chaus now, and keeps no further ones. */
    async flush(): Promise<void> {
      isFlushed = true;
      await Promise.all(checks);
      for (const { chau } of [...waiting.values()]) publish(chau);
    },
  };
}

export interface NaraKey {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
}

/**
 * Hey_theres and chaus contain the key of their author. So the server can verify them without knowing
 * their author. (docs/reference/protocol/events-and-ledger.md §1, §3)
 */
export interface PresenceEvent {
  readonly event: SyncEventOf<"hey-there" | "chau">;
  readonly author: NaraKey;
  /** What to verify before you believe anything in the event. */
  claim(): SignatureClaim;
}

/** A hey_there or chau with the longest fields that naras accept is smaller. */
export const maxIntroductionBytes = 4 * 1024;
/** An older one was probably recorded, and sent again by somebody else. */
const maxAgeNs = 300_000_000_000n;

/** Undefined for other texts, and for events that are invalid, too old or from the future. */
export function readIntroduction(text: string, nowNs: bigint): PresenceEvent | undefined {
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) return undefined;
  const event = decoded.value;
  if (event.kind !== "hey-there" && event.kind !== "chau") return undefined;
  if (!isSigned(event) || event.tsNs < nowNs - maxAgeNs) return undefined;
  if (whyNotAccepted(event, nowNs) !== undefined || event.id !== eventId(event)) return undefined;
  const { From: name, PublicKey: key } = event.payload;
  const publicKey = decodeBase64(key);
  const signature = decodeBase64(event.sig);
  if (publicKey?.length !== 32 || signature?.length !== 64) return undefined;
  return {
    event,
    author: { name, publicKey: key },
    claim: () => ({ publicKey, message: signedDigest(event), signature }),
  };
}
