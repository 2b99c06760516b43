/**
 * The notice on the plaza that a postcard has come home (docs/reference/protocol/mesh-runtime-checkpoints.md §2,
 * Hearing it; Weaknesses 6). It counts only for journeys that this nara remembers.
 *
 * It has no signature of its own, but the last hop, which the originator has signed, covers everything
 * else in it. That hop is verified if the originator's key is known.
 */
import { accept, refuse } from "../../base/outcome.ts";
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
import { digestAt, hopsOf } from "./chain.ts";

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

/**
 * @param isPending whether this nara has carried the postcard, and its journey has not ended. Other
 * messages are ignored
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
  signedBytes: ({ payload }) => welcomeDigest(payload),
  encode: ({ payload }) => encodeGo(journeyNotice, payload),
  decode(text, { atNs }) {
    const payload = readNotice(text, "");
    if (payload === undefined) return refuse("malformed");
    const message = {
      ...onlyInRuntimeMessages,
      kind: "journey-complete",
      tsNs: atNs,
      payload,
      id: payload.journey_id,
      from: payload.reported_by,
      signature: lastHopOf(payload)?.signature ?? "",
    };
    return accept({ message, signedBytes: welcomeDigest(payload) });
  },
};

/** Stages see messages of their own behaviour only, so the payload is the one declared here. */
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
    if (context.tools.keyring.keyOf(notice.originator) === undefined) return proceed;
    if (lastHopOf(notice)?.nara !== notice.originator) return drop("not_its_author");
    return signedByOriginator.run(context);
  },
};

const lastHopOf = ({ hops }: JourneyNotice) => (hops ?? []).at(-1);

const welcomeDigest = (notice: JourneyNotice): Uint8Array => {
  const { journey_id: id, message, originator, hops } = notice;
  const card = { id, message, originator, hops };
  return digestAt(card, hopsOf(card).length - 1);
};
