/** Converts events to the entries that pages show in the timeline and in event lists. */
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { english, type Texts } from "../../../nara/base/texts.ts";
import type { EventDescription } from "../../../nara/events/event-kind.ts";
import { jokeKeyOfReason } from "../../../nara/events/gestures.ts";
import { isHeartbeat, isOwnIdea, isSighting, socialAction } from "../../../nara/events/social.ts";
import {
  actorOf,
  describeEvent,
  type EventKindName,
  type SyncEvent,
  targetOf,
} from "../../../nara/events/sync-event.ts";
import type { ReaderDeps, TimelineNote } from "../../../nara/runtime/service.ts";

/**
 * The kind of a timeline entry: an event kind, or a kind of local notification.
 *
 * @category View
 * @useDeclaredType
 */
export type TimelineKind =
  | EventKindName
  | TimelineNote["kind"]
  | "game"
  | "plaza"
  | "key-conflict"
  | "stash";

/**
 * One entry of the timeline (docs/reference/protocol/ui-and-api.md §b, event table).
 *
 * @category View
 */
export interface TimelineEntry {
  readonly id: string;
  readonly kind: TimelineKind;
  readonly atMs: number;
  readonly icon: string;
  readonly text: string;
  readonly detail: string;
  /** The name of the nara that the entry is about, if any, for its link and colour. */
  readonly about: string | undefined;
  /** False if the event lacks its author's signature, and is known only from a peer's report. */
  readonly signed: boolean;
  /** Whether the entry represents an event. Other entries are local, and never in the ledger. */
  readonly isEvent: boolean;
  /** Whether this nara is the entry's subject or target. */
  readonly isMine: boolean;
  /** The subtype, for kinds that have one. Examples: "tease", "restart", "MISSING". */
  readonly action?: string | undefined;
  /** The nara that acted or observed. Only for events. */
  readonly actor?: string;
  /** The nara that was acted on or observed. Only for events. */
  readonly target?: string;
  /** Whether the actor teased automatically, and not at its user's request. Only for teases. */
  readonly isOwnIdea?: boolean;
  /** Set only for heartbeats. */
  readonly isHeartbeat?: true;
  /**
   * Whether this nara started the game, in which case the user chose the hand. Only for games of
   * rock-paper-scissors.
   */
  readonly isChallenger?: boolean;
  /** The subject's total uptime, as signed by the voters. Only for checkpoints. */
  readonly uptimeS?: number;
}

/** Builds the entry for an event in the ledger. */
export const entryOf = (event: SyncEvent, { me, ledger }: ReaderDeps<"ledger">): TimelineEntry => ({
  ...descriptionOf(event, english),
  ...entryFieldsOf(event, me.name),
  id: event.id,
  atMs: msOf(event.tsNs),
  signed: ledger.trustOf(event.id)?.proof !== "vouched",
});

/**
 * Returns the icon and localised text of an event. For a tease, `detail` is the translation key of
 * its joke.
 */
export function descriptionOf(event: SyncEvent, texts: Texts): EventDescription {
  if (event.kind === "social" && isHeartbeat(event.payload)) {
    return { icon: "🕯️", ...texts.events.stillHere(event.payload.actor) };
  }
  const description = describeEvent(event, texts);
  return { ...description, detail: jokeKeyOfEvent(event) ?? description.detail };
}

const jokeKeyOfEvent = ({ kind, payload, id }: SyncEvent): string | undefined =>
  kind === "social" && payload.type === "tease" ? jokeKeyOfReason(payload.reason, id) : undefined;

/** Returns the fields of an event's entry that do not depend on the language or the ledger. */
export function entryFieldsOf(
  event: SyncEvent,
  myName: string,
): Omit<TimelineEntry, "id" | "atMs" | "signed" | keyof EventDescription> {
  const [actor, target] = [actorOf(event), targetOf(event)];
  const about = isReport(event) ? target : actor || target;
  return {
    kind: event.kind,
    about,
    actor,
    target,
    action: actionOf(event),
    ...(event.kind === "checkpoint" && { uptimeS: Number(event.payload.observation.total_uptime) }),
    ...(event.kind === "social" &&
      event.payload.type === "tease" && { isOwnIdea: isOwnIdea(event.payload) }),
    ...(event.kind === "social" && isHeartbeat(event.payload) && { isHeartbeat: true }),
    isEvent: true,
    // An observation is about its target, so `isMine` is false if this nara is only the observer.
    isMine: about === myName || target === myName,
  };
}

/** Returns the subtype of an event, or undefined if its kind has none. */
function actionOf({ kind, payload }: SyncEvent): string | undefined {
  if (kind === "social") return socialAction(payload);
  if (kind !== "observation") return undefined;
  if (payload.is_backfill) return "backfill";
  return payload.type === "status-change" ? payload.online_state : payload.type;
}

/** Returns whether the event records its author's observation of another nara. */
export const isReport = (event: SyncEvent): boolean =>
  event.kind === "observation" || (event.kind === "social" && isSighting(event.payload));
