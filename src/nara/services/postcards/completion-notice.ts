/**
 * The completion notice, which announces on the plaza that a postcard has returned to its
 * originator (docs/reference/protocol/mesh-runtime-checkpoints.md §2, Complete; Weaknesses 6). A
 * nara accepts a notice only for a postcard that it has forwarded.
 * Each nara that receives a postcard appends a signed entry (a hop). The originator's hop comes
 * last. It signs the same content as the notice, so the notice needs no signature of its own. That
 * hop is verified if the originator's key is known.
 */
import { err, ok } from "../../base/result.ts";
import {
  decodeGo,
  encodeGo,
  list,
  omitEmpty,
  struct,
  text,
  type ValueOf,
} from "../../codec/go-types.ts";
import { type Postcard, postcardHop } from "../../mesh/wire/protocol.ts";
import {
  type Behaviour,
  behaviour,
  drop,
  type Envelope,
  onlyInRuntimeMessages,
  proceed,
  type ReceiveContext,
  type ReceiveStage,
} from "../../runtime/behaviour.ts";
import { notMyOwn, notRetained, toPlaza, verified } from "../../runtime/stages.ts";
import { digestAt, hopsOf } from "./signature-chain.ts";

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

/** Parses a notice. Returns undefined if it is malformed, or was reported by `myName`. */
export function parseNotice(source: string, myName?: string): JourneyNotice | undefined {
  const decoded = decodeGo(journeyNotice, source);
  if (!decoded.ok) return undefined;
  const { journey_id, originator, reported_by } = decoded.value;
  const isComplete = journey_id !== "" && originator !== "" && reported_by !== "";
  return isComplete && reported_by !== myName ? decoded.value : undefined;
}

/**
 * Declares the behaviour of the notice.
 *
 * @param isPending Returns whether this nara has forwarded the postcard, and its journey is
 *   unfinished. Notices about other postcards are dropped.
 */
export const journeyComplete = (isPending: (id: string) => boolean): Behaviour<JourneyNotice> =>
  behaviour<JourneyNotice>("journey-complete", {
    envelope,
    plaza: { filter: noticeTopic, topic: () => noticeTopic, qos: 0 },
    emit: [toPlaza],
    receive: [notRetained, notMyOwn, isPendingHere(isPending), completedByOriginator],
  });

const envelope: Envelope<JourneyNotice> = {
  id: ({ payload }) => payload.journey_id,
  signedBytes: ({ payload }) => lastHopDigest(payload),
  encode: ({ payload }) => encodeGo(journeyNotice, payload),
  decode(text, { atNs }) {
    const payload = parseNotice(text);
    if (payload === undefined) return err("malformed");
    const message = {
      ...onlyInRuntimeMessages,
      kind: "journey-complete",
      tsNs: atNs,
      payload,
      id: payload.journey_id,
      from: payload.reported_by,
      signature: lastHopOf(payload)?.signature ?? "",
    };
    return ok({ message, signedBytes: lastHopDigest(payload) });
  },
};

/**
 * Returns the message's payload. The cast is safe: a stage only receives messages of the behaviour
 * that lists it.
 */
const noticeIn = ({ message }: Pick<ReceiveContext, "message">): JourneyNotice =>
  message.payload as JourneyNotice;

const isPendingHere = (isPending: (id: string) => boolean): ReceiveStage => ({
  name: "came by here",
  prepare: (context) => (isPending(noticeIn(context).journey_id) ? proceed : drop("not_for_me")),
  run: (context) => (isPending(noticeIn(context).journey_id) ? proceed : drop("not_for_me")),
});

const signedByOriginator = verified((message, keyring) => {
  const publicKey = keyring.keyOf(noticeIn({ message }).originator);
  return publicKey === undefined ? { reason: "unknown_sender" } : { publicKey };
});

const completedByOriginator: ReceiveStage = {
  name: "welcomed",
  async run(context) {
    const notice = noticeIn(context);
    if (context.tools.directory.keyOf(notice.originator) === undefined) return proceed;
    if (lastHopOf(notice)?.nara !== notice.originator) return drop("not_its_author");
    return signedByOriginator.run(context);
  },
};

const lastHopOf = ({ hops }: JourneyNotice) => (hops ?? []).at(-1);

const lastHopDigest = (notice: JourneyNotice): Uint8Array => {
  const { journey_id: id, message, originator, hops } = notice;
  const card = { id, message, originator, hops };
  return digestAt(card, hopsOf(card).length - 1);
};
