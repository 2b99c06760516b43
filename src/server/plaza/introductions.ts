/**
 * Hey_theres and chaus contain the key of their author. So the server can verify them without knowing
 * their author. (docs/reference/protocol/events-and-ledger.md §1, §3)
 */
import type { SignatureClaim } from "../../nara/base/ports.ts";
import { decodeBase64 } from "../../nara/codec/base64.ts";
import {
  decodeSyncEvent,
  eventId,
  isSigned,
  type SyncEventOf,
  signedDigest,
  whyNotAccepted,
} from "../../nara/events/sync-event.ts";

export interface NaraKey {
  readonly name: string;
  /** Base64, 32 bytes. */
  readonly publicKey: string;
}

export interface Introduction {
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
export function readIntroduction(text: string, nowNs: bigint): Introduction | undefined {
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
