/**
 * Detects repeated requests. The signature of a request covers the name, time, method and path, but
 * neither the receiver nor the body. So a nara that gets a request from alice can send her headers
 * to others, with another body. But two honest requests within one millisecond have the same
 * signature, too.
 *
 * So one signature is valid for a few requests. Only the first of them is paid by alice's work
 * budget (router.ts). A request that changes something is accepted only once. (docs/reference/differences.md,
 * HTTP between naras)
 */
import { sha256 } from "#sha256";
import type { Clock } from "../base/ports.ts";
import { encodeBase64 } from "../codec/base64.ts";
import type { SignedBy } from "./wire/auth.ts";

/** Whether a signature was used for the first time, again for another request, or too often. */
export type SignatureUse = "first" | "again" | "refused";

export interface ReplayGuard {
  /**
   * Records a request whose signature was verified. Other spellings of the signature and the time
   * make no difference.
   *
   * @param path method and path
   * @param body of a request that changes something; undefined for one that only reads
   */
  recordUse(signed: SignedBy, path: string, body: Uint8Array | undefined): SignatureUse;
  readonly size: number;
}

/** A signature is valid for 30 s before and after its time. */
const keptMs = 60_000;
/**
 * Length of the beginning and the end of a long body that are compared. The end contains the
 * signature of lists and events.
 */
const endBytes = 1024;
/**
 * Number of remembered signatures. The oldest are deleted first. Honest naras send fewer in a
 * minute.
 */
const maxSignatures = 20_000;
/** The reference requests 16 samples when it starts (docs/reference/protocol/events-and-ledger.md §6). */
const maxUses = 16;

interface SignatureUses {
  readonly atMs: number;
  /** Digest of the body of each request; "" for one that only reads. */
  readonly bodies: string[];
}

export function createReplayGuard(clock: Pick<Clock, "monotonicMs">): ReplayGuard {
  /** By name, time, method and path; oldest first. */
  const uses = new Map<string, SignatureUses>();

  const forgetOld = (nowMs: number): void => {
    for (const [key, { atMs }] of uses) {
      if (nowMs - atMs <= keptMs && uses.size <= maxSignatures) return;
      uses.delete(key);
    }
  };

  return {
    recordUse({ name, atMs }, path, body) {
      const key = `${name} ${atMs} ${path}`;
      const nowMs = clock.monotonicMs();
      forgetOld(nowMs);
      const used = uses.get(key);
      if (used !== undefined && used.bodies.length >= maxUses) return "refused";
      const digest = body === undefined ? "" : digestOf(body);
      if (used === undefined) {
        uses.set(key, { atMs: nowMs, bodies: [digest] });
        return "first";
      }
      if (body !== undefined && used.bodies.includes(digest)) return "refused";
      used.bodies.push(digest);
      return "again";
    },
    get size() {
      return uses.size;
    },
  };
}

/**
 * Identifies a body. For a long one, its length and its ends are enough: a list of events ends with
 * a signature of the whole list. Hashing megabytes would block everything else.
 */
function digestOf(body: Uint8Array): string {
  if (body.length <= 2 * endBytes) return encodeBase64(sha256(body));
  const ends = sha256(body.subarray(0, endBytes), body.subarray(-endBytes));
  return `${body.length} ${encodeBase64(ends)}`;
}
