/** Reads the events that arrive on the plaza, and passes them to the intake. */
import type { BoundedSet } from "../base/bounded-map.ts";
import type { DropReason } from "../base/drops.ts";
import { noSharing, type Sharing } from "../base/ports.ts";
import { actorOf, decodeSyncEvent, type SyncEvent, targetOf } from "../events/sync-event.ts";
import type { Intake } from "../trust/intake.ts";
import type { Arrival, EventBehaviour, StageTools } from "./behaviour.ts";
import type { OpenResult } from "./inbox.ts";

export interface EventReaderParts {
  readonly intake: Intake;
  /** The name of this nara. */
  readonly me: string;
  /** Ids of the messages that were accepted before. */
  readonly verifiedIds: Pick<BoundedSet, "has" | "add">;
  readonly isWithinRate: StageTools["isWithinRate"];
  readonly sharing?: Sharing;
}

export type EventReader = (behaviour: EventBehaviour, text: string, arrival: Arrival) => OpenResult;

export function createEventReader({
  intake,
  me,
  verifiedIds,
  isWithinRate,
  sharing = noSharing,
}: EventReaderParts): EventReader {
  return ({ kind, plaza }, text, arrival) => {
    const dropped = (reason: DropReason, missingId?: string): OpenResult => ({
      type: "dropped",
      reason,
      kind,
      missingId,
    });
    const decoded = sharing.once("event", arrival, () => decodeSyncEvent(text));
    if (!decoded.ok) return dropped(decoded.refusal);
    const event = decoded.value;
    if (event.kind !== kind || plaza === undefined) return dropped("wrong_topic");
    if (arrival.path === "plaza" && arrival.retained) return dropped("retained");
    const author = authorOf(event);
    // Others sign checkpoints about this nara, and a relay may publish its chau. So it must read
    // those that it does not know.
    const mayBeNews = event.kind === "checkpoint" || event.kind === "chau";
    const isEcho = !mayBeNews || intake.whyNotWanted(event) !== undefined;
    if (author === me && isEcho) return dropped("own_echo");
    const reason =
      (verifiedIds.has(event.id) ? "duplicate" : undefined) ??
      // The kind was compared above, so this is the payload that belongs to it.
      plaza.whyRefused?.(event.payload as never) ??
      intake.whyNotWanted(event);
    if (reason !== undefined) return dropped(reason);

    const addToLedger = intake.begin(event, { path: "plaza" }, () => {
      if (!isWithinRate(`${kind} ${author}`, plaza.perMinute, event.tsNs)) return "rate_limited";
      if (verifiedIds.has(event.id)) return "duplicate";
      verifiedIds.add(event.id);
      return undefined;
    });
    return {
      type: "opened",
      from: author,
      async finish() {
        const refusal = await addToLedger();
        if (refusal === undefined) return { type: "accepted" };
        return { type: "dropped", kind, ...refusal };
      },
    };
  };
}

/** Nobody signs a checkpoint as a whole. Its subject counts as its author. */
const authorOf = (event: SyncEvent): string => event.emitter || actorOf(event) || targetOf(event);
