/**
 * Types of the messages that contain lists of events, as Go reads and prints them
 * (docs/reference/protocol/events-and-ledger.md §6, §7).
 */
import { int64, list, omitEmpty, raw, struct, text } from "../codec/go-types.ts";

/** Its events are already printed as JSON. */
export const zine = struct({
  from: text,
  /** Unix seconds. */
  created_at: int64,
  events: list(raw),
  signature: text,
});

export const syncRequest = struct({
  from: text,
  services: list(text),
  subjects: list(text),
  /** "sample", "page" or "recent". Anything else means the old mode. */
  mode: omitEmpty(text),
  sample_size: omitEmpty(int64),
  /** Decimal nanoseconds. */
  cursor: omitEmpty(text),
  page_size: omitEmpty(int64),
  limit: omitEmpty(int64),
  /** Nanoseconds. */
  since_time: omitEmpty(int64),
  slice_index: omitEmpty(int64),
  slice_total: omitEmpty(int64),
  max_events: omitEmpty(int64),
});

/** Its events are already printed as JSON. */
export const syncResponse = struct({
  from: text,
  events: list(raw),
  next_cursor: omitEmpty(text),
  /** Unix seconds. */
  ts: omitEmpty(int64),
  sig: omitEmpty(text),
});

/** Topic on the plaza: `nara/ledger/{peer}/request`. */
export const ledgerRequest = struct({ From: text, Subjects: list(text) });

/** A social event in such a response. It has another form than other events. */
export const legacyEvent = struct({
  ID: text,
  /** Nanoseconds. */
  Timestamp: int64,
  Type: text,
  Actor: text,
  Target: text,
  Reason: text,
  Witness: text,
  Signature: text,
});

/** Topic on the plaza: `nara/ledger/{From}/response`. */
export const ledgerResponse = struct({ From: text, Events: list(legacyEvent) });
