/** How an event appears in the timeline and in other lists of a page. */
import { msOf } from "../../base/nanoseconds.ts";
import type { Texts } from "../../base/texts.ts";
import type { EventDescription } from "../../events/event-kind.ts";
import { jokeKeyOfReason } from "../../events/gestures.ts";
import { isEvidence, isNotice, isOwnIdea, socialAction } from "../../events/social.ts";
import {
  actorOf,
  describeEvent,
  type EventKindName,
  type SyncEvent,
  targetOf,
} from "../../events/sync-event.ts";
import type { ReaderDeps, TimelineNote } from "../../runtime/service.ts";

/** The kind of an event, or what else a line of the timeline is about. */
type TimelineKind = EventKindName | TimelineNote["kind"] | "plaza" | "key-conflict";

/** One line of the timeline (docs/reference/protocol/ui-and-api.md §b, event table). */
export interface TimelineEntry {
  readonly id: string;
  readonly kind: TimelineKind;
  readonly atMs: number;
  readonly icon: string;
  readonly text: string;
  readonly detail: string;
  /** The nara that the line is about, for its link and colour; "" for none. */
  readonly about: string;
  /** False for hearsay: an event that its author did not sign. */
  readonly signed: boolean;
  /** Whether the line tells an event. Other lines are never in the nara's memory. */
  readonly isEvent: boolean;
  /** Whether my nara did it, or it happened to my nara. */
  readonly isMine: boolean;
  /** What happened exactly, for kinds that tell different things: "tease", "restart", "MISSING". */
  readonly action?: string;
  /** The nara that did it or noticed it. Only events have it. */
  readonly actor?: string;
  /** The nara to which it was done. Only events have it. */
  readonly target?: string;
  /** Only teases have it: the nara teased by itself, and its person did not ask for it. */
  readonly isOwnIdea?: boolean;
  /** Only games have it: my nara has begun the game, so its owner has chosen the hand. */
  readonly isChallenger?: boolean;
  /** Only checkpoints have it: how long the voters say that the nara was awake in total. */
  readonly uptimeS?: number;
}

/** The entry of an event that the nara remembers. */
export const entryOf = (
  event: SyncEvent,
  { me, texts, ledger }: ReaderDeps<"ledger" | "texts">,
): TimelineEntry => ({
  ...descriptionOf(event, texts()),
  ...lineOf(event, me.name),
  id: event.id,
  atMs: msOf(event.tsNs),
  signed: ledger.trustOf(event.id)?.proof !== "vouched",
});

/** The icon and the words of an event in the timeline. */
export function descriptionOf(event: SyncEvent, texts: Texts): EventDescription {
  if (event.kind === "social" && isEvidence(event.payload)) {
    return { icon: "🕯️", ...texts.events.stillHere(event.payload.actor) };
  }
  const description = describeEvent(event, texts);
  return { ...description, detail: jokeKeyOfEvent(event) ?? description.detail };
}

export const jokeKeyOfEvent = ({ kind, payload, id }: SyncEvent): string | undefined =>
  kind === "social" && payload.type === "tease" ? jokeKeyOfReason(payload.reason, id) : undefined;

/** A timeline entry without its icon and words. */
export function lineOf(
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
    isEvent: true,
    // What my nara noticed about another one is not about my nara.
    isMine: about === myName || target === myName,
  };
}

/** What happened exactly, for kinds that tell different things. */
function actionOf({ kind, payload }: SyncEvent): string {
  if (kind === "social") return socialAction(payload);
  if (kind !== "observation") return "";
  if (payload.is_backfill) return "backfill";
  return payload.type === "status-change" ? payload.online_state : payload.type;
}

/** Whether the event tells what its author noticed about another nara. */
export const isReport = (event: SyncEvent): boolean =>
  event.kind === "observation" || (event.kind === "social" && isNotice(event.payload));
