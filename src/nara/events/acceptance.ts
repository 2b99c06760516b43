/**
 * Additional rules for events of other naras. The reference does not check them. Here are all that
 * need neither keys nor the ledger (docs/reference/differences.md, Presence and Trust;
 * docs/reference/protocol/events-and-ledger.md, Traps).
 */

import type { DropReason } from "../base/drops.ts";
import { maxFieldBytes, maxFutureNs } from "../base/limits.ts";
import { utf8Length } from "../codec/utf8.ts";
import { isValidPeerName } from "../identity/names.ts";
import { isSigned, kindOf, type SyncEvent, whyInvalid } from "./sync-event.ts";

/** One second after the beginning of 1970. */
const firstNs = 1_000_000_000n;

/** The first reason to drop the event; undefined if it is accepted. The id is checked elsewhere. */
export function whyNotAccepted(event: SyncEvent, nowNs: bigint): DropReason | undefined {
  if (whyInvalid(event) !== undefined) return "invalid";
  if (hasLongText(event)) return "too_long";
  if (event.tsNs > nowNs + maxFutureNs) return "future";
  const kind = kindOf(event);
  if (event.tsNs < firstNs) return "out_of_range";
  if (kind.isPossible?.(event.payload, event.tsNs) === false) return "out_of_range";
  for (const name of kind.mentions(event.payload)) if (!isValidPeerName(name)) return "bad_name";
  if (event.emitter !== "" && !isValidPeerName(event.emitter)) return "bad_name";
  for (const word of kind.freeTexts(event.payload)) if (word.includes(":")) return "invalid";
  const actor = kind.actor(event.payload);
  return isSigned(event) && actor !== "" && event.emitter !== actor ? "not_its_author" : undefined;
}

/** Checks all texts that the ledger would keep. */
function hasLongText({ emitterId, sig, payload }: SyncEvent): boolean {
  // A valid signature is ASCII text.
  if (isLong(emitterId) || sig.length > maxFieldBytes) return true;
  for (const field in payload) {
    const value: unknown = payload[field as keyof typeof payload];
    if (typeof value === "string" ? isLong(value) : Array.isArray(value) && value.some(isLong)) {
      return true;
    }
  }
  return false;
}

/** One UTF-16 unit has three bytes at most. */
const isLong = (text: string): boolean =>
  text.length * 3 > maxFieldBytes && utf8Length(text) > maxFieldBytes;
