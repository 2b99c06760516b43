/**
 * Models the ledger of a Go nara (the reference implementation), and the statistics derived from it
 * (docs/reference/protocol/events-and-ledger.md §5, §8). The ledger accepts every event, signed or
 * not. When it is full, it evicts pings first, and so loses its evidence of who is online.
 */
import { nsPerS } from "../../../src/nara/base/nanoseconds.ts";
import {
  mentionsOf,
  newestFirst,
  oldestFirst,
  type SyncEvent,
  type SyncEventOf,
  targetOf,
  validateEvent,
} from "../../../src/nara/events/sync-event.ts";

export type GoLedger = ReturnType<typeof createGoLedger>;
type Observation = SyncEventOf<"observation">;

const maxPingsPerTarget = 5;
const maxObservationsPerPair = 20;
export const missingAfterS = 300;
const missingAfterNs = BigInt(missingAfterS) * nsPerS;

/** How long a peer that announces the gossip mode may be silent. */
const gossipMissingAfterNs = 3600n * nsPerS;

/**
 * @param capacity The default is that of the memory mode "short".
 * @param hasKey Returns whether the key of a nara is known.
 */
export function createGoLedger(capacity = 20_000, hasKey = (_name: string) => true) {
  /** The events by id, in order of arrival. */
  const stored = new Map<string, SyncEvent>();
  /** The same events by kind and target. */
  const index = new Map<string, Set<SyncEvent>>();
  const keyOf = (event: SyncEvent): string => `${event.kind} ${targetOf(event)}`;
  /** The online states that the events imply for each nara. The decisive one is last. */
  const evidence = new Map<string, { status: string; event: SyncEvent }[]>();

  const events = (): readonly SyncEvent[] => [...stored.values()];
  const about = <Kind extends SyncEvent["kind"]>(kind: Kind, name: string) =>
    [...(index.get(`${kind} ${name}`) ?? [])] as SyncEventOf<Kind>[];
  const observationsAbout = (name: string): readonly Observation[] => about("observation", name);
  const checkpointsAbout = (name: string) => about("checkpoint", name);
  const latestCheckpoint = (name: string) =>
    newestFirst(
      checkpointsAbout(name).map((event) => ({ event, tsNs: event.payload.as_of_time })),
    )[0]?.event;

  const project = (event: SyncEvent): void => {
    for (const [name, status] of Object.entries(statusesIn(event))) {
      const known = evidence.get(name) ?? [];
      known.splice(known.findLastIndex((item) => item.event.tsNs < event.tsNs) + 1, 0, {
        status,
        event,
      });
      evidence.set(name, known);
    }
  };

  const evict = (event: SyncEvent | undefined): void => {
    if (event === undefined) return;
    stored.delete(event.id);
    index.get(keyOf(event))?.delete(event);
    for (const name of Object.keys(statusesIn(event))) {
      const remaining = evidence.get(name)?.filter((item) => item.event !== event);
      evidence.set(name, remaining ?? []);
    }
  };

  /**
   * Evicts an observation if its observer has reached the limit for this subject. As in the
   * reference, this runs before validation, so even a duplicate causes an eviction.
   */
  const compactPair = ({ payload: { observer, subject } }: Observation): void => {
    const pair = observationsAbout(subject).filter(({ payload }) => payload.observer === observer);
    if (pair.length < maxObservationsPerPair) return;
    const sorted = oldestFirst(pair);
    const other = sorted.find(({ payload }) => payload.type !== "restart");
    evict(other ?? (latestCheckpoint(subject) && sorted[0]));
  };

  /** Evicts events about unknown naras first, then by priority and age, but never a critical one. */
  const prune = (): void => {
    if (stored.size <= capacity) return;
    const ranked = oldestFirst(stored.values()).map((event) => {
      const isUnknown = event.kind !== "checkpoint" && !mentionsOf(event).every(hasKey);
      return { event, rank: (isUnknown ? 5 : 0) + priorityOf(event) };
    });
    for (const { event } of ranked.sort((a, b) => b.rank - a.rank)) {
      if (stored.size <= capacity || priorityOf(event) === 0) return;
      evict(event);
    }
  };

  /** Adds an event, and returns whether it was stored. */
  const add = (event: SyncEvent): boolean => {
    if (event.kind === "observation") compactPair(event);
    if (stored.has(event.id) || validateEvent(event) !== undefined) return false;
    if (event.kind === "ping") {
      const pings = about("ping", event.payload.target);
      const oldest = pings.length < maxPingsPerTarget ? undefined : oldestFirst(pings)[0];
      if (oldest !== undefined && event.tsNs <= oldest.tsNs) return false;
      evict(oldest);
    }
    stored.set(event.id, event);
    index.set(keyOf(event), (index.get(keyOf(event)) ?? new Set<SyncEvent>()).add(event));
    project(event);
    if (event.kind !== "observation") prune();
    return true;
  };

  const backfillOf = (name: string) =>
    observationsAbout(name).find(({ payload }) => payload.is_backfill)?.payload;

  const restartsOf = (name: string): bigint => {
    const checkpoint = latestCheckpoint(name)?.payload;
    const backfill = backfillOf(name);
    const starts = observationsAbout(name)
      .filter(({ payload }) => payload.type === "restart" && !payload.is_backfill)
      .map(({ payload }) => payload.start_time)
      .filter((startS) =>
        checkpoint ? startS > checkpoint.as_of_time : startS !== backfill?.start_time,
      );
    const base = checkpoint?.observation.restarts ?? backfill?.restart_num ?? 0n;
    return base + BigInt(new Set(starts).size);
  };

  const uptimeOf = (name: string, nowS: bigint): bigint => {
    const checkpoint = latestCheckpoint(name)?.payload;
    const changes = observationsAbout(name)
      .filter(({ payload }) => payload.type === "status-change")
      .map(({ tsNs, payload }) => ({ atS: tsNs / nsPerS, state: payload.online_state }))
      .filter(({ atS }) => atS > (checkpoint?.as_of_time ?? 0n))
      .sort((a, b) => Number(a.atS - b.atS));
    let totalS = checkpoint?.observation.total_uptime ?? 0n;
    // The reference counts from a backfill only if it has a start time.
    let sinceS = checkpoint ? undefined : backfillOf(name)?.start_time || undefined;
    for (const { atS, state } of changes) {
      if (state === "ONLINE") sinceS ??= atS;
      else [totalS, sinceS] = [totalS + atS - (sinceS ?? atS), undefined];
    }
    return totalS + nowS - (sinceS ?? nowS);
  };

  const startOf = (name: string): bigint =>
    sorted(
      [
        ...observationsAbout(name).map(({ payload }) => payload.start_time),
        ...checkpointsAbout(name).map(({ payload }) => payload.observation.start_time),
      ].filter(isPositive),
    )[0] ?? 0n;

  return {
    add,
    prune,
    events,
    observationsAbout,
    latestCheckpoint,
    backfillOf,
    /**
     * Adds a first-seen, restart or backfill report by this nara, unless the same fact is already
     * stored.
     */
    addUnlessKnown(event: Observation): boolean {
      const { type, subject, observer, restart_num, start_time } = event.payload;
      const isKnown = observationsAbout(subject).some(({ payload }) =>
        type === "restart"
          ? payload.type === type &&
            payload.restart_num === restart_num &&
            payload.start_time === start_time
          : type === "first-seen" && payload.type === type && payload.observer === observer,
      );
      return !isKnown && add(event);
    },
    /**
     * Returns a nara's online state according to the newest event about it, or "" if there is none.
     */
    statusOf(name: string, nowNs: bigint, transportMode = ""): string {
      const latest = evidence.get(name)?.at(-1);
      if (latest?.status !== "ONLINE") return latest?.status ?? "";
      const limitNs = transportMode === "gossip" ? gossipMissingAfterNs : missingAfterNs;
      return nowNs - latest.event.tsNs > limitNs ? "MISSING" : "ONLINE";
    },
    /** Returns the values that a Go nara proposes, and against which it checks proposals. */
    statsOf: (name: string, nowNs: bigint) => ({
      restarts: restartsOf(name),
      total_uptime: uptimeOf(name, nowNs / nsPerS),
      start_time: startOf(name),
    }),
    /** Returns the values that a Go nara copies into a neighbour's record after starting. */
    opinionOf(name: string) {
      const records = observationsAbout(name)
        .map(({ payload }) => payload)
        .filter(({ type }) => type !== "status-change");
      const counted = records.filter(
        ({ type, restart_num }) => type === "restart" && restart_num > 0n,
      );
      const highest = sorted(records.map(({ restart_num }) => restart_num)).at(-1) ?? 0n;
      const mean = trimmedMean(counted.map(({ restart_num }) => restart_num));
      const hasSeveralObservers = new Set(counted.map(({ observer }) => observer)).size > 1;
      return {
        startTimeS: Number(
          trimmedMean(records.map(({ start_time }) => start_time).filter(isPositive)),
        ),
        restarts: Number(hasSeveralObservers ? mean : highest),
        lastRestartS: Math.max(0, ...records.map(({ last_restart }) => Number(last_restart))),
      };
    },
  };
}

function priorityOf({ kind, payload }: SyncEvent): number {
  if (kind === "service") throw new Error("a Go nara was sent the event of a service");
  if (kind === "observation") return payload.type === "status-change" ? 1 : 0;
  return { ping: 4, seen: 3, social: 2, "hey-there": 1, chau: 1, checkpoint: 0 }[kind];
}

/** Returns the online states that an event implies, by name. */
function statusesIn({ kind, payload }: SyncEvent): Record<string, string> {
  switch (kind) {
    case "hey-there":
      return { [payload.From]: "ONLINE" };
    case "chau":
      return { [payload.From]: "OFFLINE" };
    case "seen":
      return { [payload.subject]: "ONLINE" };
    case "social":
      return { [payload.actor]: "ONLINE" };
    case "ping":
      return { [payload.observer]: "ONLINE", [payload.target]: "ONLINE" };
    case "observation":
      return {
        [payload.subject]: payload.type === "status-change" ? payload.online_state : "ONLINE",
      };
    default:
      return {};
  }
}

/**
 * Returns the mean of the values between a fifth of the median and five times the median. All
 * values must be non-negative.
 */
export function trimmedMean(values: readonly bigint[]): bigint {
  const median = sorted(values)[values.length >> 1];
  if (median === undefined) return 0n;
  const near = values.filter((value) => value >= median / 5n && value <= (median * 5n || 10n));
  return near.reduce((sum, value) => sum + value) / BigInt(near.length);
}

const sorted = (values: readonly bigint[]) => values.toSorted((a, b) => Number(a - b));
const isPositive = (value: bigint): boolean => value > 0n;
