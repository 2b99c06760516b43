/** Emits observation events, and reads what the ledger says about a nara. */
import { eventKinds } from "../../events/event-kinds.ts";
import type { ObservationPayload } from "../../events/observation.ts";
import { observation } from "../../events/observation.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import { oldestFirst } from "../../events/time-order.ts";
import type { EmitEventOptions } from "../../runtime/service.ts";
import { reportedRecentlyNs } from "./mark-online.ts";
import type { PresenceState } from "./state.ts";

/**
 * Emits an observation event. Only the mesh carries it, in zines.
 *
 * @param options `atNs`: when it happened. Default: now
 */
export function emitObservation(
  { nara }: Pick<PresenceState, "nara">,
  fields: Partial<ObservationPayload>,
  options?: EmitEventOptions,
): void {
  const zero = eventKinds.observation.payload.zero();
  nara.emit(observation, { ...zero, observer: nara.me.name, ...fields }, options);
}

/**
 * Whether another nara has just reported that `subject` is missing.
 *
 * @param events about `subject`
 */
export const isReportedMissing = (
  events: readonly SyncEvent[],
  { me, subject }: { readonly me: string; readonly subject: string },
  nowNs: bigint,
): boolean =>
  events.some(
    (event) =>
      event.kind === "observation" &&
      event.payload.type === "status-change" &&
      event.payload.online_state === "MISSING" &&
      event.payload.subject === subject &&
      event.payload.observer !== me &&
      event.tsNs > nowNs - reportedRecentlyNs,
  );

/** What a nara has said, the oldest first. Observations are left out, because they may be backdated. */
export const eventsEmittedBy = (
  { nara }: Pick<PresenceState, "nara">,
  name: string,
): readonly SyncEvent[] =>
  oldestFirst(
    nara.ledger
      .about(name)
      .filter(({ emitter, kind }) => emitter === name && kind !== "observation"),
  );
