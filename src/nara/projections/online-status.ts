/**
 * Which naras are online. The newest event that shows a nara's presence decides. ONLINE expires
 * after `missingAfterNs` (docs/reference/protocol/events-and-ledger.md §8, Online). When an event is forgotten,
 * the next newest one decides.
 */
import type { SyncEvent } from "../events/sync-event.ts";
import type { OnlineState } from "../identity/looks.ts";
import type { Reason } from "./reasons.ts";
import { allReportersCount, type TrustedReporters } from "./reports.ts";
import { byTime, createSortedList, type SortedList } from "./sorted-list.ts";

/** A nara is MISSING if the newest event that shows it ONLINE is older than this, ns. */
export const missingAfterNs = 300_000_000_000n;
/**
 * Observations of others that are this much later than a chau may be from before it. For example, a
 * ping has the time at which its answer arrived.
 */
const overtakenByChauNs = 5_000_000_000n;

/** What the newest event about a nara's presence says. */
export interface LatestPresence {
  readonly state: Exclude<OnlineState, "">;
  /** Time of the event, Unix ns. Never later than the time at which the event arrived. */
  readonly tsNs: bigint;
  /** Kind of the event. */
  readonly kind: SyncEvent["kind"];
  /** Name of the nara that observed it. */
  readonly observer: string;
}

export interface OnlineStatus {
  /**
   * Adds an event. The order of calls matters only for events with exactly the same time. The first
   * of them counts. Events from the future count as if they had happened at `arrivedAtNs`
   * (docs/reference/differences.md, Presence).
   */
  add(event: SyncEvent, arrivedAtNs: bigint): void;
  /** Removes an event that the ledger has forgotten. */
  remove(event: SyncEvent): void;
  /** "" if nothing is known. */
  statusOf(name: string, nowNs: bigint): OnlineState;
  /** @param ignoredId the id of an event that does not count */
  latestPresenceOf(name: string, ignoredId?: string): LatestPresence | undefined;
  /** All naras about which something is known. */
  names(): readonly string[];
  /** The latest `limit` events about the nara's presence, the newest first. */
  why(name: string, limit: number): readonly Reason[];
}

/** @param trusted whose reports about others count */
export function createOnlineStatus(
  trusted: Pick<TrustedReporters, "has"> = allReportersCount,
): OnlineStatus {
  const eventsByName = new Map<string, SortedList<SyncEvent>>();
  /** Events from the future by id, with the time at which they arrived, Unix ns. */
  const fromFuture = new Map<string, bigint>();

  const listOf = (name: string): SortedList<SyncEvent> => {
    const list = eventsByName.get(name) ?? createSortedList<SyncEvent>(newestLast);
    eventsByName.set(name, list);
    return list;
  };

  const withArrivalTime = (event: SyncEvent): SyncEvent => {
    const tsNs = fromFuture.size === 0 ? undefined : fromFuture.get(event.id);
    return tsNs === undefined ? event : { ...event, tsNs };
  };

  /** What a nara signs itself always counts. */
  const counts = (name: string, event: SyncEvent): boolean =>
    event.emitter === name || trusted.has(event.emitter);

  const latestOf = (name: string, ignoredId?: string): SyncEvent | undefined => {
    const events = eventsByName.get(name);
    const last = events?.last();
    const isUsed = (event: SyncEvent): boolean => event.id !== ignoredId && counts(name, event);
    const latest = last === undefined || isUsed(last) ? last : events?.items().findLast(isUsed);
    if (latest === undefined || observerOf(latest, name) === name) return latest;
    const sinceNs = latest.tsNs - overtakenByChauNs;
    const said = events
      ?.items()
      .findLast(
        (event) => event.tsNs < sinceNs || (isUsed(event) && observerOf(event, name) === name),
      );
    return said?.kind === "chau" && said.tsNs >= sinceNs ? said : latest;
  };

  const latestPresenceOf = (name: string, ignoredId?: string): LatestPresence | undefined => {
    const event = latestOf(name, ignoredId);
    return event === undefined ? undefined : presenceIn(event, name);
  };

  return {
    add(event, arrivedAtNs) {
      if (event.tsNs > arrivedAtNs) fromFuture.set(event.id, arrivedAtNs);
      const entry = withArrivalTime(event);
      for (const name of narasShownBy(event)) listOf(name).add(entry);
    },
    remove(event) {
      const entry = withArrivalTime(event);
      for (const name of narasShownBy(event)) {
        const list = eventsByName.get(name);
        list?.remove(entry);
        if (list?.size === 0) eventsByName.delete(name);
      }
      fromFuture.delete(event.id);
    },
    statusOf(name, nowNs) {
      const event = latestOf(name);
      if (event === undefined) return "";
      const state = stateIn(event);
      return state === "ONLINE" && nowNs - event.tsNs > missingAfterNs ? "MISSING" : state;
    },
    latestPresenceOf,
    names: () => [...eventsByName.keys()],
    why(name, limit) {
      const events = eventsByName.get(name)?.items().slice(-limit).reverse() ?? [];
      const latest = latestOf(name);
      return events.map((event) => {
        const { state, observer } = presenceIn(event, name);
        return {
          id: event.id,
          status: event === latest ? "kept" : "superseded",
          reporter: observer,
          value: state === "ONLINE" ? 1 : 0,
        };
      });
    },
  };
}

const newestLast = byTime("before");

/** The names of all naras whose presence the event shows, each once, without "". */
function narasShownBy(event: SyncEvent): readonly string[] {
  switch (event.kind) {
    case "hey-there":
    case "chau":
      return event.payload.From === "" ? [] : [event.payload.From];
    case "seen":
      return event.payload.subject === "" ? [] : [event.payload.subject];
    case "social":
      return event.payload.actor === "" ? [] : [event.payload.actor];
    case "ping": {
      const { observer, target } = event.payload;
      const both = observer === target ? [observer] : [observer, target];
      return both.filter((name) => name !== "");
    }
    case "observation": {
      const { subject, type, online_state } = event.payload;
      const tells = type === "restart" || type === "first-seen" || isState(online_state);
      return tells && subject !== "" ? [subject] : [];
    }
    default:
      return [];
  }
}

/** @param name one of the names in `narasShownBy` */
function presenceIn(event: SyncEvent, name: string): LatestPresence {
  const { tsNs, kind } = event;
  return { state: stateIn(event), tsNs, kind, observer: observerOf(event, name) };
}

/** Who observed the presence of `name`: another nara, or itself. */
function observerOf({ kind, payload }: SyncEvent, name: string): string {
  return kind === "seen" || kind === "ping" || kind === "observation" ? payload.observer : name;
}

function stateIn(event: SyncEvent): LatestPresence["state"] {
  if (event.kind === "chau") return "OFFLINE";
  if (event.kind !== "observation") return "ONLINE";
  const { type, online_state } = event.payload;
  const isStart = type === "restart" || type === "first-seen";
  return !isStart && isState(online_state) ? online_state : "ONLINE";
}

const isState = (text: string): text is LatestPresence["state"] =>
  text === "ONLINE" || text === "OFFLINE" || text === "MISSING";
