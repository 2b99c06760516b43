/** How an event appears in the timeline and in other lists of a page. */
import { msOf } from "../../base/nanoseconds.ts";
import type { CurrentTexts, Texts } from "../../base/texts.ts";
import type { EventDescription } from "../../events/event-kind.ts";
import { isEvidence, isNotice, isOwnIdea, socialAction } from "../../events/social.ts";
import { jokeKeyOfReason } from "../../events/social-reasons.ts";
import { actorOf, describeEvent, type SyncEvent, targetOf } from "../../events/sync-event.ts";
import type { Ledger } from "../../ledger/ledger-types.ts";
import type { TimelineEntry } from "./recall-view.ts";

export interface EntryParts {
  readonly myName: string;
  readonly texts: CurrentTexts;
  readonly ledger: Pick<Ledger, "trustOf">;
}

/** The entry of an event that the nara remembers. */
export const entryOf = (
  event: SyncEvent,
  { myName, texts, ledger }: EntryParts,
): TimelineEntry => ({
  ...descriptionOf(event, texts()),
  ...lineOf(event, myName),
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
