/**
 * Records what really happens in a simulation: when each nara runs, and which of its hey_theres,
 * heartbeats and chaus reach which other nara on the plaza. It shares no code with src/nara/life. All times are
 * virtual milliseconds.
 */
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { writeIntervalMs } from "../../src/server/residents/resident-state.ts";
import type { PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";
import type { NaraChange, SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import type { Simulation } from "../../src/simulation/simulation.ts";

export interface Interval {
  readonly fromMs: number;
  /** Infinity until the interval ends. */
  toMs: number;
}

/** A hey_there, heartbeat or chau that an observer has received from its author. */
export interface Sighting {
  readonly kind: "hey-there" | "heartbeat" | "chau";
  /** When it was sent. */
  readonly atMs: number;
  /** The number of the author's run, from 1. */
  readonly run: number;
  /** Whether it is the first message of that run. */
  readonly isFirst: boolean;
}

/** The true history of one nara. */
export interface History {
  /** The intervals in which its process was running and not suspended. */
  readonly awake: readonly Interval[];
  /** The intervals in which it was awake and connected to the plaza. */
  readonly listening: readonly Interval[];
  /** The intervals in which its own connection was losing messages. */
  readonly lossy: readonly Interval[];
  /** Returns what it has received from a nara and cannot have lost in a restart, oldest first. */
  sightingsOf(subject: string): readonly Sighting[];
  /** Returns the largest error that its clock has ever had. */
  maxSkewMs(): number;
}

export interface Truth {
  nowMs(): number;
  /** Converts Unix seconds to virtual milliseconds. */
  toVirtualMs(unixS: number): number;
  historyOf(name: string): History;
  /** Returns whether a nara's ledger has ever been so small that it may have forgotten reports. */
  hasForgotten(name: string): boolean;
  add(nara: SimulatedNara, options: { readonly isPersisted?: boolean }): void;
  recordChange(name: string, change: NaraChange): void;
  recordSmallLedger(name: string): void;
  /** Records that a nara, or everybody if `name` is undefined, begins to lose messages. */
  recordLoss(name: string | undefined, forMs: number): void;
  recordSkew(name: string, skewMs: number): void;
  recordPublished(sent: PlazaTraffic): void;
  recordDelivered(to: string, sent: PlazaTraffic): void;
}

interface NaraRecord {
  readonly nara: SimulatedNara;
  readonly isPersisted: boolean;
  readonly awake: Interval[];
  readonly listening: Interval[];
  readonly sightings: Map<string, Sighting[]>;
  hasSmallLedger: boolean;
  maxSkewMs: number;
}

export function createTruth({ clock, plaza }: Pick<Simulation, "clock" | "plaza">): Truth {
  const nowMs = clock.monotonicMs;
  const epochMs = Number(clock.nowNs() / 1_000_000n) - nowMs();
  const records = new Map<string, NaraRecord>();
  const losses: (Interval & { readonly name: string | undefined })[] = [];
  const sightingIn = new WeakMap<PlazaTraffic, Sighting>();

  const recordOf = (name: string): NaraRecord => {
    const record = records.get(name);
    if (record === undefined) throw new Error(`there is no nara ${name} in this simulation`);
    return record;
  };

  const setActive = (intervals: Interval[], isActive: boolean): void => {
    const open = intervals.findLast(({ toMs }) => toMs === Infinity);
    if (isActive && !open) intervals.push({ fromMs: nowMs(), toMs: Infinity });
    if (open && !isActive) open.toMs = nowMs();
  };

  const addSighting = (observer: NaraRecord, subject: string, sighting: Sighting): void => {
    const sightings = observer.sightings.get(subject) ?? [];
    observer.sightings.set(subject, sightings);
    sightings.splice(sightings.findLastIndex(({ atMs }) => atMs <= sighting.atMs) + 1, 0, sighting);
  };

  plaza.onConnection(({ clientId, isOpen }) => {
    const record = records.get(clientId);
    if (record) setActive(record.listening, isOpen && record.nara.state() === "up");
  });

  return {
    nowMs,
    toVirtualMs: (unixS) => unixS * 1000 - epochMs,
    historyOf(name) {
      const record = recordOf(name);
      return {
        awake: record.awake,
        listening: record.listening,
        lossy: losses.filter((loss) => (loss.name ?? name) === name),
        sightingsOf: (subject) => record.sightings.get(subject) ?? [],
        maxSkewMs: () => record.maxSkewMs,
      };
    },
    hasForgotten: (name) => recordOf(name).hasSmallLedger,
    add(nara, { isPersisted = false }) {
      records.set(nara.name, {
        nara,
        isPersisted,
        awake: [],
        listening: [],
        sightings: new Map(),
        hasSmallLedger: false,
        maxSkewMs: 0,
      });
    },
    recordChange(name, change) {
      const record = recordOf(name);
      setActive(record.awake, change === "starts" || change === "thaws");
      setActive(record.listening, change === "thaws" && plaza.clients().includes(name));
      if (change !== "leaves" && change !== "crashes") return;
      const savedUntilMs = record.isPersisted ? nowMs() - writeIntervalMs : -Infinity;
      for (const [subject, sightings] of record.sightings)
        record.sightings.set(
          subject,
          sightings.filter(({ atMs }) => atMs < savedUntilMs),
        );
    },
    recordSmallLedger(name) {
      recordOf(name).hasSmallLedger = true;
    },
    recordLoss(name, forMs) {
      losses.push({ name, fromMs: nowMs(), toMs: nowMs() + forMs });
    },
    recordSkew(name, skewMs) {
      const record = recordOf(name);
      record.maxSkewMs = Math.max(record.maxSkewMs, Math.abs(skewMs));
    },
    recordPublished(sent) {
      const author = records.get(sent.from);
      const kind = author && kindOf(sent);
      if (author === undefined || kind === undefined) return;
      const run = author.nara.starts();
      const isFirst = author.sightings.get(sent.from)?.at(-1)?.run !== run;
      const sighting = { kind, atMs: nowMs(), run, isFirst };
      sightingIn.set(sent, sighting);
      if (kind !== "chau") addSighting(author, sent.from, sighting);
    },
    recordDelivered(to, sent) {
      const [observer, sighting] = [records.get(to), sightingIn.get(sent)];
      if (observer?.nara.state() !== "up" || sighting === undefined || to === sent.from) return;
      // A nara that is shutting down still receives messages, but will not remember them.
      if (observer.awake.at(-1)?.toMs !== Infinity) return;
      // A heartbeat does not carry the key that is needed to verify it.
      const { keyring } = observer.nara.instance().runtime;
      const hasKey = keyring.keyOf(sent.from) === recordOf(sent.from).nara.publicKey;
      if (hasKey || sighting.kind !== "heartbeat") addSighting(observer, sent.from, sighting);
    },
  };
}

function kindOf({ topic, payload }: PlazaTraffic): Sighting["kind"] | undefined {
  if (topic === "nara/plaza/hey_there") return "hey-there";
  if (topic === "nara/plaza/chau") return "chau";
  if (topic !== "nara/plaza/social" && topic !== "nara/plaza/heartbeat") return undefined;
  const text = fromUtf8(payload);
  return text.includes('"reason":"still-here"') && text.includes('"sig":')
    ? "heartbeat"
    : undefined;
}
