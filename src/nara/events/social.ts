/**
 * The social event: teases, waves, heartbeats, and what one nara saw or heard of another
 * (docs/reference/protocol/events-and-ledger.md §1, §2).
 */

import { omitEmpty, struct, text, type ValueOf } from "../codec/go-types.ts";
import { distinctNames, eventKind, type Retention, regular } from "./event-kind.ts";
import type { Stamp } from "./gestures.ts";

const payload = struct({
  /** "tease", "observed", "gossip", "observation" or "service". */
  type: text,
  actor: omitEmpty(text),
  actor_id: omitEmpty(text),
  target: omitEmpty(text),
  target_id: omitEmpty(text),
  reason: omitEmpty(text),
  witness: omitEmpty(text),
});

export type SocialPayload = ValueOf<typeof payload>;

const socialTypes = ["tease", "observed", "gossip", "observation", "service"];

const stillHere = "still-here";

/**
 * Returns the payload of a heartbeat: a periodic social event by a nara about itself
 * (services/presence/heartbeats.ts).
 *
 * The protocol has no heartbeat, so this uses the type `observation` with a reason that Go naras do
 * not know. Go naras filter most social events by their personality, but always store this kind.
 * They mark its actor ONLINE and change nobody's clout
 * (docs/reference/protocol/events-and-ledger.md §5 social filter, §8 online and clout).
 */
export const heartbeatPayload = (myName: string) => ({
  type: "observation",
  actor: myName,
  target: myName,
  reason: stillHere,
});

/** Returns whether a social event is a heartbeat. */
export const isHeartbeat = (payload: SocialPayload): boolean =>
  payload.type === "observation" &&
  payload.actor === payload.target &&
  payload.reason === stillHere;

/**
 * The reasons of a wave. A nara sends `wave-on-return` when its user comes back after an absence
 * during which the nara stayed online.
 */
export const waves = ["wave", "wave-on-return"] as const;
export type Wave = (typeof waves)[number];

/** A gesture that a user can send to another nara: a wave, or a stamp in reply to a postcard. */
export type WaveOrStamp = Wave | `stamp ${Stamp}`;

/**
 * Returns the payload of a wave or stamp. Like a heartbeat, such an event is stored by naras of
 * every personality, and changes nobody's clout.
 */
export const waveOrStampPayload = (myName: string, target: string, action: WaveOrStamp) => ({
  type: "observation",
  actor: myName,
  target,
  reason: action,
});

/**
 * Returns the payload of a tease that the user requested. Such a tease is marked by setting
 * `witness` to the actor. The field is signed, and Go naras preserve but ignore it, so they treat
 * the tease like any other.
 */
export const userTeasePayload = (myName: string, target: string, reason = "random") => ({
  type: "tease",
  actor: myName,
  target,
  reason,
  witness: myName,
});

export const isUserTease = ({ type, actor, witness }: SocialPayload): boolean =>
  type === "tease" && witness === actor;

/**
 * Returns whether an event is marked as chatter, by setting `witness` to the target. Residents mark
 * their teases and gestures in this way. They never sleep, so these events would otherwise crowd out
 * those of people. A ledger retains only the latest.
 */
const isChatter = ({ witness, target }: SocialPayload): boolean => witness === target;

/** What a resident can do to entertain visitors. A joke has a topic, and is shown as a tease. */
export type ScriptedGesture = WaveOrStamp | `joke ${string}`;

/** Returns the payload of a scripted gesture. Like any wave, it changes nobody's clout. */
export const scriptedPayload = (myName: string, target: string, gesture: ScriptedGesture) => ({
  type: "observation",
  actor: myName,
  target,
  reason: gesture,
  witness: target,
});

/**
 * Returns whether a social event matters only while it is fresh: a heartbeat or a scripted gesture.
 * Changes feeds offer such events only to a starting nara, and Go naras, which would store all of them, are spared them.
 */
export const isTransient = (payload: SocialPayload): boolean =>
  isHeartbeat(payload) || (payload.type === "observation" && isChatter(payload));

function retentionOf(payload: SocialPayload): Retention {
  // Three heartbeats cover the five minutes for which they count as liveness evidence.
  if (isHeartbeat(payload)) return { class: "replaceable", series: "heartbeat", limit: 3 };
  if (!isChatter(payload)) return regular;
  // A personality may ignore some reasons. With a series for each, all ledgers retain the same teases.
  const sort = payload.type === "tease" ? payload.reason : "gesture";
  return { class: "replaceable", series: `chatter ${payload.actor} ${sort}`, limit: 2 };
}

export const social = eventKind("social", {
  /**
   * Only heartbeats are published on the plaza automatically (services/presence/heartbeats.ts).
   * A tease is published only if its target is away or unreachable (services/gossip/direct-delivery.ts).
   */
  plaza: {
    filter: "nara/plaza/social",
    ownTopic: "nara/plaza/heartbeat",
    qos: 0,
    perMinute: 60,
    isPublished: isHeartbeat,
  },
  payloadKey: "social",
  payload,
  content: (p) => `${p.type}:${p.actor}:${p.target}:${p.reason}:${p.witness}`,
  validate: (p) => {
    if (!socialTypes.includes(p.type)) return `"${p.type}" is not a type of social event`;
    return p.actor === "" || p.target === "" ? "actor and target must not be empty" : undefined;
  },
  withoutUnsignedFields: (p) =>
    p.actor_id === "" && p.target_id === "" ? p : { ...p, actor_id: "", target_id: "" },
  actor: (p) => p.actor,
  target: (p) => p.target,
  mentions: (p) => distinctNames(p.actor, p.target, p.witness),
  freeTexts: (p) => [p.reason],
  priority: () => 2,
  retention: retentionOf,
  determinesLives: false,
});
