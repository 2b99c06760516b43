/** A new key can sign a hey_there with any old time, to look like the oldest nara of all. */
import { newForMs } from "../../base/limits.ts";
import { msOf } from "../../base/nanoseconds.ts";
import type { SyncEvent } from "../../events/sync-event.ts";
import type { ServiceContext } from "../../runtime/service.ts";

/** Whether an event is dated well before this nara first heard of its author. */
export function isBackdated(
  { clock, keyring }: Pick<ServiceContext, "clock" | "keyring">,
  { emitter, tsNs }: SyncEvent,
): boolean {
  const knownForMs = clock.monotonicMs() - (keyring.pinnedAtMs(emitter) ?? 0);
  return msOf(clock.nowNs() - tsNs) > knownForMs + newForMs;
}
