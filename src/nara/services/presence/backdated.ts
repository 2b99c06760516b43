/** A new key can sign a hey_there with any old time, to look like the oldest nara of all. */
import { newForMs } from "../../base/limits.ts";
import { msOf } from "../../base/nanoseconds.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";

type Observer = Pick<ServiceContext, "clock" | "keyring">;

/** The time from the date of an event until this nara first heard of its author. Negative for later events. */
export function msBeforeFirstContact(
  { clock, keyring }: Observer,
  { emitter, tsNs }: SyncEvent,
): number {
  const knownForMs = clock.monotonicMs() - (keyring.pinnedAtMs(emitter) ?? 0);
  return msOf(clock.nowNs() - tsNs) - knownForMs;
}

/** Whether an event is dated well before this nara first heard of its author. */
export const isBackdated = (nara: Observer, event: SyncEvent): boolean =>
  msBeforeFirstContact(nara, event) > newForMs;
