/**
 * Last wills. A nara can leave a signed chau with the server, which publishes it if the nara
 * disconnects without saying chau and does not come back in time (docs/explanation/browser.md).
 *
 * There is at most one pending last will per village, name and public key. With a `LastWillStorage`,
 * pending wills are still published if the server crashes and restarts.
 */

import { msOf, nsOfMs } from "../../nara/base/nanoseconds.ts";
import type { Cancel, SignatureClaim } from "../../nara/base/ports.ts";
import { decodeBase64, decodePublicKey } from "../../nara/codec/base64.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  eventId,
  isSigned,
  type SyncEventOf,
  signedDigest,
  validateIncomingEvent,
} from "../../nara/events/sync-event.ts";
import type { RelayContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";

/** The pending last wills of one plaza. */
export interface LastWills {
  /**
   * Verifies the last will of a nara that has disconnected, and publishes it after a delay, but
   * not before its date: Go naras count several restarts if a nara starts before its chau's date.
   * An invalid last will is ignored.
   *
   * @param text the chau event as JSON
   * @param owner the identity that the connection has authenticated, if any. It must be the author
   */
  publishAfter(delayMs: number, text: string, owner?: NaraKey): Promise<void>;
  /** Like `publishAfter` without a delay, but it also works after `flush`. */
  publishNow(text: string, owner?: NaraKey): Promise<void>;
  /** Cancels the pending last will of a nara that has authenticated again. */
  cancel(nara: NaraKey): void;
  /**
   * Cancels a pending last will if `text` is a valid and newer chau by the same nara. An older or
   * equal chau proves nothing, because anybody can replay it.
   *
   * @param mayVerify a rate limit, consulted before the signature is verified
   */
  cancelIfSuperseded(text: string, mayVerify: () => boolean): Promise<void>;
  /** Publishes all pending last wills immediately, and ignores new ones from then on. */
  flush(): Promise<void>;
}

/** Persists the pending last wills of one plaza. Failures are not reported. */
export interface LastWillStorage {
  /** Stores the text that `read` returns at the time of the write, or deletes the entry. */
  update(key: string, read: () => string | undefined): void;
  /** Calls `restore` with each stored last will. */
  load(restore: (text: string) => Promise<void>): void;
}

export interface LastWillsDeps extends Pick<RelayContext, "clock" | "crypto"> {
  readonly storage?: LastWillStorage | undefined;
  /** A further check, besides that of the signature. */
  readonly mayPublish?: ((chau: Uint8Array) => Promise<boolean>) | undefined;
  publish(chau: Uint8Array): void;
}

interface PendingWill {
  readonly chau: PresenceEvent;
  readonly text: string;
  readonly stopTimer: Cancel;
}

/**
 * The grace period before the last will of a disconnected MQTT client is published. It covers a
 * nara's longest reconnection delay (34 s) plus the time until the nara sends a new last will (5
 * s).
 */
export const reconnectGraceMs = 45_000;

export function createLastWills(deps: LastWillsDeps): LastWills {
  const { clock, crypto, storage } = deps;
  const pending = new Map<string, PendingWill>();
  const verifications = new Set<Promise<void>>();
  let isFlushed = false;

  const keyOf = ({ name, publicKey }: NaraKey): string => `${name} ${publicKey}`;
  /**
   * Parses a last will. Its timestamp may be in the future, because a nara sets the timestamp to
   * the expected time of publication.
   */
  const parseChau = (text: string): PresenceEvent | undefined => {
    const chau = parsePresenceEvent(text, clock.nowNs() + nsOfMs(reconnectGraceMs));
    return chau?.event.kind === "chau" ? chau : undefined;
  };
  const isValidAndNewer = async (chau: PresenceEvent): Promise<boolean> => {
    const [isValid] = await crypto.verify([chau.claim()]);
    const earlier = pending.get(keyOf(chau.author))?.chau;
    return isValid === true && chau.event.tsNs > (earlier?.event.tsNs ?? 0n);
  };
  const persist = (key: string) => storage?.update(key, () => pending.get(key)?.text);
  const cancel = (nara: NaraKey): void => {
    pending.get(keyOf(nara))?.stopTimer();
    if (pending.delete(keyOf(nara))) persist(keyOf(nara));
  };
  const publish = ({ author, event }: PresenceEvent): void => {
    cancel(author);
    deps.publish(utf8(encodeSyncEvent(event)));
  };

  const verify = async (text: string, owner?: NaraKey): Promise<PresenceEvent | undefined> => {
    const chau = parseChau(text);
    if (chau === undefined || keyOf(owner ?? chau.author) !== keyOf(chau.author)) return undefined;
    if (deps.mayPublish && !(await deps.mayPublish(utf8(text)))) return undefined;
    return (await isValidAndNewer(chau)) ? chau : undefined;
  };
  const schedule = async (delayMs: number, text: string, owner?: NaraKey): Promise<void> => {
    const chau = await verify(text, owner);
    if (chau === undefined || pending.size >= limits.server.connections) return;
    cancel(chau.author);
    const dueInMs = Math.min(msOf(chau.event.tsNs - clock.nowNs()), reconnectGraceMs);
    pending.set(keyOf(chau.author), {
      chau,
      text,
      stopTimer: clock.after(Math.max(delayMs, dueInMs), () => publish(chau)),
    });
    persist(keyOf(chau.author));
  };
  const publishAfter = async (delayMs: number, text: string, owner?: NaraKey): Promise<void> => {
    if (isFlushed) return;
    const verification = schedule(delayMs, text, owner);
    verifications.add(verification);
    await verification.finally(() => verifications.delete(verification));
  };
  storage?.load((text) => publishAfter(reconnectGraceMs, text));

  return {
    publishAfter,
    async publishNow(text: string, owner?: NaraKey): Promise<void> {
      const chau = await verify(text, owner);
      if (chau !== undefined) publish(chau);
    },
    cancel,
    async cancelIfSuperseded(text: string, mayVerify: () => boolean): Promise<void> {
      const chau = pending.size === 0 ? undefined : parseChau(text);
      if (chau === undefined || !pending.has(keyOf(chau.author)) || !mayVerify()) return;
      if (await isValidAndNewer(chau)) cancel(chau.author);
    },
    async flush(): Promise<void> {
      isFlushed = true;
      await Promise.allSettled(verifications);
      for (const { chau } of [...pending.values()]) publish(chau);
    },
  };
}

export interface NaraKey {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
}

/**
 * A parsed hey_there or chau. These events contain their author's public key, so the server can
 * verify them without knowing the author (docs/reference/protocol/events-and-ledger.md §1, §3).
 */
export interface PresenceEvent {
  readonly event: SyncEventOf<"hey-there" | "chau">;
  readonly author: NaraKey;
  /** Returns the signature to verify. Nothing in the event is trustworthy before that. */
  claim(): SignatureClaim;
}

/** An upper bound on the size of a hey_there or chau that naras accept. */
export const maxPresenceEventBytes = 4 * 1024;
/** Events older than five minutes are treated as replays. */
const maxAgeNs = 300_000_000_000n;

/**
 * Parses a hey_there or chau, without verifying its signature. Returns undefined for any other
 * text, and for an event that is malformed, unsigned, too old or from the future.
 */
export function parsePresenceEvent(text: string, nowNs: bigint): PresenceEvent | undefined {
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) return undefined;
  const event = decoded.value;
  if (event.kind !== "hey-there" && event.kind !== "chau") return undefined;
  if (!isSigned(event) || event.tsNs < nowNs - maxAgeNs) return undefined;
  if (validateIncomingEvent(event, nowNs) !== undefined || event.id !== eventId(event))
    return undefined;
  const { From: name, PublicKey: key } = event.payload;
  const publicKey = decodePublicKey(key);
  const signature = decodeBase64(event.sig);
  if (publicKey === undefined || signature?.length !== 64) return undefined;
  return {
    event,
    author: { name, publicKey: key },
    claim: () => ({ publicKey, message: signedDigest(event), signature }),
  };
}
