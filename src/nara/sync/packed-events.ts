/**
 * The format in which our naras send each other history. It omits what the receiver can compute: an
 * event's id is a hash of the rest, its emitter is its actor, and its kind follows from its payload's key.
 *
 * The format is columnar, so that compression leaves little more than the signatures.
 */

import type { ValueOf } from "../codec/go-types.ts";
import { encodeGo, type GoType, int64, list, raw, struct, text } from "../codec/go-types.ts";
import { utf8Length } from "../codec/utf8.ts";
import {
  actorOf,
  eventBody,
  eventKinds,
  newSyncEvent,
  type SyncEvent,
  withKnownId,
} from "../events/sync-event.ts";

export const maxPackedEvents = 2000;
/** The limit for the events of one response. Any single event is smaller, and so are 2,000 teases. */
export const maxPackedBytes = 576 * 1024;
/** What an event takes besides its body and signature: its time, quotes and separators. */
const overheadBytes = 25;

const columns = <Body>(body: GoType<Body>) =>
  struct({
    bodies: list(body, maxPackedEvents),
    /** In nanoseconds, each relative to the previous one, and the first to the Unix epoch. */
    times: list(int64, maxPackedEvents),
    signatures: list(text, maxPackedEvents),
  });

export const packedEvents = columns(eventBody);
export type PackedEvents = ValueOf<typeof packedEvents>;
/** The same format, with bodies that are already serialised. */
export const printedEvents = columns(raw);
export type PrintedEvents = ValueOf<typeof printedEvents>;

/** @param idOf returns the known id of a nara, which is filled into its greetings */
export function createPacker(idOf: (name: string) => string | undefined) {
  const packed = { bodies: [] as string[], times: [] as bigint[], signatures: [] as string[] };
  const noBody = eventBody.zero();
  let bytes = 0;
  let previousNs = 0n;
  return {
    packed,
    /** Returns false, and adds nothing, if the event no longer fits. */
    add(event: SyncEvent): boolean {
      const { kind, payload, sig, tsNs } = withKnownId(event, idOf);
      const body = encodeGo(eventBody, { ...noBody, [eventKinds[kind].payloadKey]: payload });
      bytes += utf8Length(body) + sig.length + overheadBytes;
      if (bytes > maxPackedBytes || packed.bodies.length === maxPackedEvents) return false;
      packed.bodies.push(body);
      packed.times.push(tsNs - previousNs);
      packed.signatures.push(sig);
      previousNs = tsNs;
      return true;
    },
  };
}

/** Returns the events, which are not verified yet. Those of an unknown kind are skipped. */
export function unpackEvents({ bodies, times, signatures }: PackedEvents): readonly SyncEvent[] {
  const kinds = Object.values(eventKinds);
  let tsNs = 0n;
  return (bodies ?? []).flatMap((body, index) => {
    tsNs += times?.[index] ?? 0n;
    const found = kinds.find(({ payloadKey }) => body[payloadKey] !== undefined);
    if (found === undefined) return [];
    const event = newSyncEvent(found.kind, tsNs, body[found.payloadKey] ?? {});
    const sig = signatures?.[index] ?? "";
    return sig === "" ? event : { ...event, sig, emitter: actorOf(event) };
  });
}
