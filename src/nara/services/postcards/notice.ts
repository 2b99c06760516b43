/**
 * The format of the notice that a postcard has come home. It is not signed, so it only counts for
 * journeys that this nara remembers (docs/reference/protocol/mesh-runtime-checkpoints.md §2, Hearing it).
 */
import { decodeGo, list, omitEmpty, struct, text, type ValueOf } from "../../codec/go-types.ts";
import { type Postcard, postcardHop } from "../../mesh/wire/postcard.ts";

export const noticeTopic = "nara/plaza/journey_complete";

export const journeyNotice = struct({
  journey_id: text,
  originator: text,
  reported_by: text,
  message: omitEmpty(text),
  hops: omitEmpty(list(postcardHop)),
});

export type JourneyNotice = ValueOf<typeof journeyNotice>;

export const noticeOf = (card: Postcard, reportedBy: string): JourneyNotice => ({
  journey_id: card.id,
  originator: card.originator,
  reported_by: reportedBy,
  message: card.message,
  hops: card.hops,
});

/** Reads a notice. Undefined if it is invalid or from this nara. */
export function readNotice(source: string, myName: string): JourneyNotice | undefined {
  const read = decodeGo(journeyNotice, source);
  if (!read.ok) return undefined;
  const { journey_id, originator, reported_by } = read.value;
  return journey_id === "" || originator === "" || reported_by === myName ? undefined : read.value;
}
