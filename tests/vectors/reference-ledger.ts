/**
 * Prepares inputs for the projection tests: the events in the Go reference's ledger after each
 * operation of a vector (docs/reference/protocol/events-and-ledger.md §5). The vectors do not list
 * these events, so this file imitates the reference's pruning and compaction, which differ from
 * this port's.
 *
 * This file may only prepare inputs: every result that a test asserts must come from production
 * code. The ledger throws if it diverges from the vector, because the inputs would then be wrong.
 */
import {
  actorOf,
  decodeSyncEvent,
  mentionsOf,
  priorityOf,
  type SyncEvent,
  targetOf,
} from "../../src/nara/events/sync-event.ts";
import type { AddedEvent, Ledger, RemovedEvent } from "../../src/nara/ledger/ledger.ts";

export type LedgerOp =
  | { readonly op: "add"; readonly e: number; readonly r: boolean; readonly n: number }
  | { readonly op: "remove"; readonly name: string; readonly n: number }
  | { readonly op: "prune"; readonly n: number };

export interface LedgerVector {
  readonly capacity: number;
  readonly events: readonly string[] | null;
  /** The ids of the stored events, in ledger order. */
  readonly stored: readonly string[] | null;
}

/** The part of a ledger that projections need. All events count as proven. */
export interface ReferenceLedger extends Pick<Ledger, "about" | "events" | "onAdd" | "onRemove"> {
  apply(op: LedgerOp): void;
}

const maxPings = 5;
const maxPerPair = 20;

export function createReferenceLedger({ capacity, events: texts }: LedgerVector): ReferenceLedger {
  const recorded = eventsOf(texts);
  let events: SyncEvent[] = [];
  const addListeners: ((added: AddedEvent) => void)[] = [];
  const removeListeners: ((forgotten: RemovedEvent) => void)[] = [];

  const remove = (leaving: readonly SyncEvent[]): void => {
    events = events.filter((event) => !leaving.includes(event));
    for (const event of leaving) {
      for (const listener of removeListeners) listener({ event, reason: "removed", ...proven });
    }
  };

  const add = (event: SyncEvent, isAccepted: boolean): void => {
    if (event.kind === "observation") remove(compacted(events, event));
    if (!isAccepted) return;
    if (event.kind === "ping") remove(outlivedPing(events, event));
    events.push(event);
    for (const listener of addListeners) listener({ event, removed: undefined, ...proven });
    if (event.kind !== "observation") prune();
  };

  /**
   * Prunes by priority and age. The vectors set no known names, so the reference's rule for unknown
   * naras does not apply.
   */
  const prune = (): void => {
    const surplus = Math.max(0, events.length - capacity);
    const order = events.toSorted((a, b) => priorityOf(b) - priorityOf(a) || compareTime(a, b));
    const firstCritical = order.findIndex((event) => priorityOf(event) === 0);
    const leaving = order.slice(0, firstCritical < 0 ? surplus : Math.min(surplus, firstCritical));
    if (leaving.length > 0) events = events.toSorted(compareTime);
    remove(leaving);
  };

  return {
    apply(op) {
      if (op.op === "add") add(recorded[op.e] as SyncEvent, op.r);
      else if (op.op === "prune") prune();
      else {
        remove(events.filter((event) => [...mentionsOf(event), event.emitter].includes(op.name)));
      }
      if (events.length !== op.n)
        throw new Error(`Wrong input: ${events.length} of ${op.n} events`);
    },
    events: () => events,
    about: (name) => events.filter((event) => [actorOf(event), targetOf(event)].includes(name)),
    onAdd: (listener) => subscribe(addListeners, listener),
    onRemove: (listener) => subscribe(removeListeners, listener),
  };
}

export const eventsOf = (texts: readonly string[] | null): readonly SyncEvent[] =>
  (texts ?? []).map((text) => {
    const decoded = decodeSyncEvent(text);
    if (!decoded.ok) throw new Error(`${decoded.error}: ${text}`);
    return decoded.value;
  });

const proven = { proof: "proven", vouchers: [] } as const;

function subscribe<News>(listeners: ((news: News) => void)[], listener: (news: News) => void) {
  listeners.push(listener);
  return () => void listeners.splice(listeners.indexOf(listener), 1);
}

const compareTime = (a: SyncEvent, b: SyncEvent): number =>
  a.tsNs < b.tsNs ? -1 : a.tsNs > b.tsNs ? 1 : 0;

function outlivedPing(
  events: readonly SyncEvent[],
  ping: SyncEvent & { kind: "ping" },
): readonly SyncEvent[] {
  const others = events.filter(
    (event) => event.kind === "ping" && event.payload.target === ping.payload.target,
  );
  return others.length < maxPings ? [] : others.toSorted(compareTime).slice(0, 1);
}

function compacted(
  events: readonly SyncEvent[],
  { payload }: SyncEvent & { kind: "observation" },
): readonly SyncEvent[] {
  const pair = events.filter(
    (event): event is SyncEvent & { kind: "observation" } =>
      event.kind === "observation" &&
      event.payload.observer === payload.observer &&
      event.payload.subject === payload.subject,
  );
  if (pair.length < maxPerPair) return [];
  const oldestFirst = pair.toSorted(compareTime);
  const others = oldestFirst.filter((event) => event.payload.type !== "restart");
  const isCheckpointed = events.some(
    (event) => event.kind === "checkpoint" && event.payload.subject === payload.subject,
  );
  if (others.length > 0) return others.slice(0, 1);
  return isCheckpointed ? oldestFirst.slice(0, 1) : [];
}
