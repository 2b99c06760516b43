/** Events and ledgers for the ledger's tests. */
import type { TierOf } from "../base/tiers.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import { addEvent } from "./add-event.ts";

export const tease = (tsNs: bigint, actor = "alice", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target });
export const ping = (tsNs: bigint, observer = "alice", target = "bob") =>
  newSyncEvent("ping", tsNs, { observer, target, rtt: 5 });
export const restart = (tsNs: bigint, observer = "alice", subject = "bob") =>
  newSyncEvent("observation", tsNs, {
    observer,
    subject,
    type: "restart",
    importance: 3n,
    restart_num: tsNs,
    start_time: 1n,
  });
export const change = (tsNs: bigint, observer = "alice", subject = "bob") =>
  newSyncEvent("observation", tsNs, {
    observer,
    subject,
    type: "status-change",
    importance: 2n,
    online_state: "ONLINE",
  });
export const signed = (event: SyncEvent): SyncEvent => ({
  ...event,
  emitter: "alice",
  sig: "c2ln",
});
export const hearsay = (voucher: string) => ({ proof: "vouched", voucher }) as const;
export const trustedIf =
  (isTrusted: (name: string) => boolean): TierOf =>
  (name) =>
    isTrusted(name) ? "trusted" : "new";
export const allButMallory = { tierOf: trustedIf((name) => name !== "mallory") };
export const ledgerOf = (capacity: number, ...events: readonly SyncEvent[]): Ledger => {
  const ledger = createLedger({ capacity });
  for (const event of events) addEvent(ledger, event);
  return ledger;
};
export const times = (count: number, event: (tsNs: bigint) => SyncEvent): readonly SyncEvent[] =>
  Array.from({ length: count }, (_, index) => event(BigInt(index + 1)));
