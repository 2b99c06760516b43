/**
 * Declares howdys and newspapers. Both contain the key that verifies them, and this key is pinned.
 * (docs/reference/protocol/presence-and-life.md §1, §2; docs/reference/differences.md, Presence)
 */

import { accept } from "../../base/outcome.ts";
import { hashId } from "../../codec/hash-id.ts";
import { utf8 } from "../../codec/utf8.ts";
import {
  behaviour,
  type Envelope,
  type Message,
  onlyInRuntimeMessages,
} from "../../runtime/behaviour.ts";
import {
  type AuthorClaims,
  matchesKnownKey,
  notMyOwn,
  notRetained,
  once,
  pinsKey,
  rateLimited,
  signed,
  toPlaza,
  verified,
} from "../../runtime/stages.ts";
import { decodeHowdy, encodeHowdy, type Howdy, howdyText, howdyTopic } from "./howdy.ts";
import {
  decodeNewspaper,
  encodeNewspaper,
  type Newspaper,
  newspaperFilter,
  newspaperTopic,
} from "./newspaper.ts";

/**
 * Newspapers of one author that are accepted in a minute. The reference publishes one every 30 s at
 * most (presence-and-life §2). The limit is higher, because refused newspapers are lost.
 */
const newspapersPerMinute = 20;

/**
 * Stages for a message that contains the key of its author: they verify it with this key, compare
 * the key with the known one, and pin it at the end.
 */
function stagesWithOwnKey<Payload>(introduction: (message: Message<Payload>) => AuthorClaims) {
  // Stages see messages of their own behaviour only, so the payload is the one declared here.
  const introduce = introduction as (message: Message) => AuthorClaims;
  return {
    verify: verified((message) => ({ publicKey: introduce(message).publicKey })),
    key: matchesKnownKey(introduce),
    pin: pinsKey(introduce),
  };
}

/** Only `From`, `To` and `Seq` are signed. The id is the hash of the whole text. */
const howdyEnvelope: Envelope<Howdy> = {
  id: (draft) => hashId(encodeHowdy({ ...draft.payload, signature: "" })),
  signedBytes: ({ payload }) => utf8(howdyText(payload)),
  encode: (message) => encodeHowdy({ ...message.payload, signature: message.signature }),
  decode(text, { atNs }) {
    const decoded = decodeHowdy(text);
    if (!decoded.ok) return decoded;
    const howdy = decoded.value;
    const signedBytes = utf8(howdyText(howdy));
    const message = undated("howdy", howdy.from, hashId(text), atNs, howdy, howdy.signature);
    return accept({ message: { ...message, to: howdy.to }, signedBytes });
  },
};

const howdyStages = stagesWithOwnKey<Howdy>(({ payload }) => ({
  name: payload.from,
  nameIsSigned: true,
  id: "",
  publicKey: payload.me.publicKey,
}));

/**
 * Howdys have no limit for each author: anybody can change the unsigned part of old ones, and would
 * use up the limit of their author. For the same reason their ids are not remembered. Only one howdy
 * of each author counts for each hey_there (howdy-coordinator.ts).
 */
export const howdy = behaviour<Howdy>("howdy", {
  envelope: howdyEnvelope,
  plaza: { filter: howdyTopic, topic: () => howdyTopic, qos: 0 },
  emit: [signed, toPlaza],
  receive: [notRetained, notMyOwn, howdyStages.verify, howdyStages.key, howdyStages.pin],
});

/** The signature covers the text of the Status exactly as it was sent. */
const newspaperEnvelope: Envelope<Newspaper> = {
  id: (draft) => newspaperId(draft.payload),
  signedBytes: ({ payload }) => utf8(payload.statusText),
  encode: (message) => encodeNewspaper({ ...message.payload, signature: message.signature }),
  decode(text, { topic, atNs }) {
    const decoded = decodeNewspaper(topic, text);
    if (!decoded.ok) return decoded;
    const received = decoded.value;
    const id = newspaperId(received);
    const message = undated("newspaper", received.from, id, atNs, received, received.signature);
    return accept({ message, signedBytes: utf8(received.statusText) });
  },
};

const newspaperStages = stagesWithOwnKey<Newspaper>(({ payload }) => ({
  name: payload.from,
  nameIsSigned: false,
  id: payload.status.id,
  publicKey: payload.status.publicKey,
}));

export const newspaper = behaviour<Newspaper>("newspaper", {
  envelope: newspaperEnvelope,
  plaza: {
    filter: newspaperFilter,
    topic: ({ from }) => newspaperTopic(from),
    qos: 0,
  },
  emit: [signed, toPlaza],
  receive: [
    ...[notRetained, notMyOwn, newspaperStages.verify, newspaperStages.key],
    ...[rateLimited(newspapersPerMinute), once, newspaperStages.pin],
  ],
});

/** Copies of one newspaper have the same id, whoever sends them. */
const newspaperId = ({ from, statusText }: Newspaper): string => hashId(`${from}\n${statusText}`);

/** A message without a date. It gets the time at which it was received. */
function undated<Payload>(
  kind: string,
  from: string,
  id: string,
  tsNs: bigint,
  payload: Payload,
  signature: string,
): Message<Payload> {
  return { ...onlyInRuntimeMessages, kind, from, id, tsNs, payload, signature };
}
