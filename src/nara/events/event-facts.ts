/**
 * Says what an event means. The wire format spreads that over the kind, a type and a reason, and has
 * several encodings for some facts.
 */
import type { NaraName, TextBy } from "../base/authorship.ts";
import { signersOf } from "./checkpoint.ts";
import { stamps } from "./gestures.ts";
import { journeyStepOf } from "./journey-steps.ts";
import type { ObservationPayload } from "./observation.ts";
import { isServiceKindName } from "./service-event.ts";
import { isHeartbeat, isUserTease, type SocialPayload, waves } from "./social.ts";
import type { SyncEvent } from "./sync-event.ts";

/**
 * The naras that take part in something, by name.
 *
 * @category Events
 */
export interface Participants {
  /** The nara that acts, or to which something happens. */
  readonly actor: NaraName;
  /** The nara at which the action is directed. */
  readonly target?: NaraName;
  /** The nara that reports what it saw of the actor. */
  readonly observer?: NaraName;
}

/**
 * What an event says, discriminated by `type`.
 *
 * @category Events
 */
export type EventFacts = Participants &
  (
    | { readonly type: "arrival" | "goodbye" | "heartbeat" }
    | {
        /** A backfill restates a known start time and restart count. */
        readonly type: "online" | "offline" | "missing" | "first-seen" | "backfill";
        readonly observer: NaraName;
      }
    | { readonly type: "restart"; readonly observer: NaraName; readonly restarts: number }
    | {
        readonly type: "checkpoint";
        /** The number of naras that have signed it, including the actor. */
        readonly signers: number;
        readonly restarts: number;
        readonly uptimeS: number;
      }
    | {
        /** A resident's scripted joke counts as a tease too, although it changes no clout. */
        readonly type: "tease";
        readonly target: NaraName;
        /** Selects the joke. The sender can choose any text. */
        readonly reason: TextBy<"subject">;
        /** A stranger's own text, to be shown only after a tap. `reason` is then `"random"`. */
        readonly foldedReason?: TextBy<"subject">;
        /** False if the actor's user asked for the tease. */
        readonly isOwnIdea: boolean;
      }
    | {
        readonly type: "gossip";
        readonly target: NaraName;
        readonly reason: TextBy<"subject">;
        /** A stranger's own text, to be shown only after a tap. `reason` is then empty. */
        readonly foldedReason?: TextBy<"subject">;
      }
    | {
        readonly type: "wave" | "note-kept";
        readonly target: NaraName;
        /** Set for the wave that a nara sends by itself when its user returns. */
        readonly isOwnIdea?: boolean;
      }
    | { readonly type: "stamp"; readonly target: NaraName; readonly stamp: TextBy<"anybody"> }
    | {
        /** The actor has passed a postcard on, seen it return, or given up waiting for that. */
        readonly type: "postcard-hop" | "postcard-return" | "postcard-lost";
        /** The postcard's author. */
        readonly target: NaraName;
      }
    | { readonly type: "ping"; readonly target: NaraName; readonly rttMs: number }
    | { readonly type: "seen"; readonly target: NaraName; readonly via: TextBy<"subject"> }
    | {
        /** An event of a kind that a service has declared. Query that kind to get the payload. */
        readonly type: "service";
        /** The name of the declared kind, such as `poll:vote`. */
        readonly serviceKind: string;
      }
  );

/**
 * What an event says, such as `"tease"` or `"restart"`.
 *
 * @category Events
 * @useDeclaredType
 */
export type EventType = EventFacts["type"];

/** The keys are all types of events. */
export const eventTypes: Readonly<Record<EventType, true>> = {
  arrival: true,
  goodbye: true,
  heartbeat: true,
  online: true,
  offline: true,
  missing: true,
  "first-seen": true,
  backfill: true,
  restart: true,
  checkpoint: true,
  tease: true,
  gossip: true,
  wave: true,
  stamp: true,
  "note-kept": true,
  "postcard-hop": true,
  "postcard-return": true,
  "postcard-lost": true,
  ping: true,
  seen: true,
  service: true,
};

export function factsOf({ kind, payload }: SyncEvent): EventFacts {
  switch (kind) {
    case "hey-there":
      return { type: "arrival", actor: payload.From };
    case "chau":
      return { type: "goodbye", actor: payload.From };
    case "social":
      return socialFacts(payload);
    case "observation":
      return observationFacts(payload);
    case "ping":
      return { type: kind, actor: payload.observer, target: payload.target, rttMs: payload.rtt };
    case "seen":
      return { type: kind, actor: payload.observer, target: payload.subject, via: payload.via };
    case "service": {
      // The event may be a rejected one, whose sender has chosen any text.
      const serviceKind = isServiceKindName(payload.kind) ? payload.kind : "?";
      return { type: kind, actor: payload.author, serviceKind };
    }
    case "checkpoint":
      return {
        type: kind,
        actor: payload.subject,
        signers: signersOf(payload).size,
        restarts: Number(payload.observation.restarts),
        uptimeS: Number(payload.observation.total_uptime),
      };
  }
}

/** Source: docs/reference/protocol/events-and-ledger.md §2, Actually emitted. */
function socialFacts(payload: SocialPayload): EventFacts {
  const { type, actor, target, reason } = payload;
  if (type === "tease") return { type, actor, target, reason, isOwnIdea: !isUserTease(payload) };
  if (isHeartbeat(payload)) return { type: "heartbeat", actor };
  if (reason === "online" || reason === "offline")
    return { type: reason, actor: target, observer: actor };
  const step = journeyStepOf(reason);
  if (step !== undefined) return { type: step, actor, target };
  if (reason === "stash-stored") return { type: "note-kept", actor, target };
  if (type === "observation") {
    if (reason === "wave-on-return") return { type: "wave", actor, target, isOwnIdea: true };
    if (waves.some((wave) => wave === reason)) return { type: "wave", actor, target };
    const topic = /^joke (.+)/.exec(reason)?.[1];
    if (topic !== undefined)
      return { type: "tease", actor, target, reason: topic, isOwnIdea: true };
    const stamp = stamps.find((known) => reason === `stamp ${known}`);
    if (stamp !== undefined) return { type: "stamp", actor, target, stamp };
  }
  return { type: "gossip", actor, target, reason };
}

function observationFacts(payload: ObservationPayload): EventFacts {
  const { type, subject: actor, observer, online_state: state } = payload;
  if (payload.is_backfill && type === "restart") return { type: "backfill", actor, observer };
  if (type === "restart") return { type, actor, observer, restarts: Number(payload.restart_num) };
  if (type === "first-seen") return { type, actor, observer };
  if (state === "ONLINE") return { type: "online", actor, observer };
  return { type: state === "OFFLINE" ? "offline" : "missing", actor, observer };
}
