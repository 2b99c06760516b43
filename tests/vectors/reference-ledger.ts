/**
 * Prepares inputs for the tests of projections: the events in the reference's ledger after each operation
 * of a vector (docs/reference/protocol/events-and-ledger.md §5). The vectors do not list them, so this file
 * imitates the reference's pruning and compaction, which differ from ours.
 *
 * It may only prepare inputs. No test asserts anything about it: verdicts must come from production code.
 * It throws if it departs from the vector, because the inputs would then be wrong.
 */
import {
  actorOf,
  decodeSyncEvent,
  mentionsOf,
  priorityOf,
  type SyncEvent,
  targetOf,
} from "../../src/nara/events/sync-event.ts";
import type { AddedEvent, ForgottenEvent, Ledger } from "../../src/nara/ledger/ledger.ts";

export type LedgerOp =
  | { readonly op: "add"; readonly e: number; readonly r: boolean; readonly n: number }
  | { readonly op: "remove"; readonly name: string; readonly n: number }
  | { readonly op: "prune"; readonly n: number };

export interface LedgerVector {
  readonly capacity: number;
  readonly events: readonly string[] | null;
  /** Ids in the order of the ledger. */
  readonly stored: readonly string[] | null;
}

/** The part of a ledger that projections need. All events count as proven. */
export interface ReferenceLedger extends Pick<Ledger, "about" | "events" | "onAdd" | "onForget"> {
  apply(op: LedgerOp): void;
}

const maxPings = 5;
const maxPerPair = 20;

export function createReferenceLedger({ capacity, events: texts }: LedgerVector): ReferenceLedger {
  const told = eventsOf(texts);
  let events: SyncEvent[] = [];
  const addListeners: ((added: AddedEvent) => void)[] = [];
  const forgetListeners: ((forgotten: ForgottenEvent) => void)[] = [];

  const forget = (leaving: readonly SyncEvent[]): void => {
    events = events.filter((event) => !leaving.includes(event));
    for (const event of leaving) {
      for (const listener of forgetListeners) listener({ event, reason: "removed", ...proven });
    }
  };

  const add = (event: SyncEvent, isTaken: boolean): void => {
    if (event.kind === "observation") forget(compacted(events, event));
    if (!isTaken) return;
    if (event.kind === "ping") forget(outlivedPing(events, event));
    events.push(event);
    for (const listener of addListeners) listener({ event, forgotten: undefined, ...proven });
    if (event.kind !== "observation") prune();
  };

  /** If there are no known names, no nara counts as unknown. */
  const prune = (): void => {
    const surplus = Math.max(0, events.length - capacity);
    const order = events.toSorted((a, b) => priorityOf(b) - priorityOf(a) || compareTime(a, b));
    const precious = order.findIndex((event) => priorityOf(event) === 0);
    const leaving = order.slice(0, precious < 0 ? surplus : Math.min(surplus, precious));
    if (leaving.length > 0) events = events.toSorted(compareTime);
    forget(leaving);
  };

  return {
    apply(op) {
      if (op.op === "add") add(told[op.e] as SyncEvent, op.r);
      else if (op.op === "prune") prune();
      else {
        forget(events.filter((event) => [...mentionsOf(event), event.emitter].includes(op.name)));
      }
      if (events.length !== op.n)
        throw new Error(`Wrong input: ${events.length} of ${op.n} events`);
    },
    events: () => events,
    about: (name) => events.filter((event) => [actorOf(event), targetOf(event)].includes(name)),
    onAdd: (listener) => listening(addListeners, listener),
    onForget: (listener) => listening(forgetListeners, listener),
  };
}

export const eventsOf = (texts: readonly string[] | null): readonly SyncEvent[] =>
  (texts ?? []).map((text) => {
    const decoded = decodeSyncEvent(text);
    if (!decoded.ok) throw new Error(`${decoded.refusal}: ${text}`);
    return decoded.value;
  });

const proven = { proof: "proven", vouchers: [] } as const;

function listening<News>(listeners: ((news: News) => void)[], listener: (news: News) => void) {
  listeners.push(listener);
  return () => void listeners.splice(listeners.indexOf(listener), 1);
}

const compareTime = (one: SyncEvent, other: SyncEvent): number =>
  one.tsNs < other.tsNs ? -1 : one.tsNs > other.tsNs ? 1 : 0;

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
