/**
 * Records what really happens in a simulation: how each nara is set up, when it runs, and which of its
 * hey_theres, heartbeats and chaus reach which other nara on the plaza. It never asks a nara, so that
 * a fault cannot excuse itself. All times are virtual milliseconds.
 */
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import type { PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";
import type { NaraChange, SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import type { Simulation } from "../../src/simulation/simulation.ts";
import { createMeetings, type Meetings } from "./meetings.ts";

// The documented figures are repeated here, so that a change to the product cannot move them.
/** A server's crash loses this much of its residents' state. */
const unsavedMs = 60_000;
/** Without bootstrap peers, a nara trusts everybody whom it meets within this time of its first peer. */
const initialTrustMs = 600_000;

export interface Interval {
  readonly fromMs: number;
  /** Infinity until the interval ends. */
  toMs: number;
}

/** A hey_there, heartbeat or chau that an observer has received from its author, or its last will. */
export interface Sighting {
  readonly kind: "hey-there" | "heartbeat" | "chau" | "last-will";
  /** When it was sent. */
  readonly atMs: number;
  /** The number of the author's run, from 1. */
  readonly run: number;
  /** Whether it is the first message of that run. */
  readonly isFirst: boolean;
}

/** How the simulation has set up a nara. */
export interface Setup {
  /** Whether it restores its beliefs when it starts, as a server's residents do. */
  readonly isPersisted: boolean;
  /** The naras that it trusts by configuration. */
  readonly bootstrapPeers: readonly { readonly name: string }[];
  /** Whether it runs a custom service with stored events. */
  readonly storesServiceEvents: boolean;
}

/** The true history of one nara. */
export interface History extends Setup, Pick<Meetings, "isDoubtful"> {
  /** The intervals in which its process was running and not suspended. */
  readonly awake: readonly Interval[];
  /** The intervals in which it was awake and connected to the plaza. */
  readonly listening: readonly Interval[];
  /** The intervals in which its own connection was losing messages. */
  readonly lossy: readonly Interval[];
  /** Returns what it has received from a nara and cannot have lost in a restart, oldest first. */
  sightingsOf(subject: string): readonly Sighting[];
  /** When its relay has published its last will. */
  readonly lastWillsMs: readonly number[];
  /** Returns whether the documented rules make it trust a nara in its current run. */
  mustTrust(name: string): boolean;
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
  add(nara: SimulatedNara, setup: Setup): void;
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
  readonly setup: Setup;
  readonly meetings: ReturnType<typeof createMeetings>;
  readonly lastWillsMs: number[];
  readonly awake: Interval[];
  readonly listening: Interval[];
  readonly sightings: Map<string, Sighting[]>;
  startedAtMs: number;
  hasSmallLedger: boolean;
  skewMs: number;
  /** Until then, its clock shows earlier times than it has shown before. */
  behindUntilMs: number;
  maxSkewMs: number;
}

export function createTruth({ clock, plaza }: Pick<Simulation, "clock" | "plaza">): Truth {
  const nowMs = clock.monotonicMs;
  const epochMs = Number(clock.nowNs() / 1_000_000n) - nowMs();
  const records = new Map<string, NaraRecord>();
  const losses: (Interval & { readonly name: string | undefined })[] = [];
  const sightingIn = new WeakMap<PlazaTraffic, Sighting & { readonly subject: string }>();
  const namesByKey = new Map<string, string>();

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

  const isBootstrapPeerOf = ({ setup }: NaraRecord, name: string): boolean =>
    setup.bootstrapPeers.some((peer) => peer.name === name);

  const mustTrust = (observer: NaraRecord, name: string): boolean => {
    if (name === observer.nara.name || isBootstrapPeerOf(observer, name)) return true;
    if (observer.setup.bootstrapPeers.length > 0) return false;
    // It cannot have met its first peer before one had started.
    const others = [...records.values()].filter((other) => other !== observer);
    const firstPeerMs = Math.min(...others.map(({ awake }) => awake[0]?.fromMs ?? Infinity));
    const windowEndMs = Math.max(observer.startedAtMs, firstPeerMs) + initialTrustMs;
    return observer.meetings.metAtMs(name) < windowEndMs;
  };

  const recordLastWill = (sent: PlazaTraffic): void => {
    const subject: string = JSON.parse(fromUtf8(sent.payload)).emitter;
    const { sightings, lastWillsMs } = recordOf(subject);
    const run = sightings.get(subject)?.at(-1)?.run ?? 0;
    lastWillsMs.push(nowMs());
    sightingIn.set(sent, { subject, kind: "last-will", atMs: nowMs(), run, isFirst: false });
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
        ...record.setup,
        isDoubtful: record.meetings.isDoubtful,
        mustTrust: (other) => mustTrust(record, other),
        lastWillsMs: record.lastWillsMs,
        awake: record.awake,
        listening: record.listening,
        lossy: losses.filter((loss) => (loss.name ?? name) === name),
        sightingsOf: (subject) => record.sightings.get(subject) ?? [],
        maxSkewMs: () => record.maxSkewMs,
      };
    },
    hasForgotten: (name) => recordOf(name).hasSmallLedger,
    add(nara, setup) {
      namesByKey.set(nara.publicKey, nara.name);
      records.set(nara.name, {
        nara,
        setup,
        meetings: createMeetings({
          observer: nara.name,
          nowMs,
          ownerOf: (key) => namesByKey.get(key),
        }),
        lastWillsMs: [],
        startedAtMs: Infinity,
        awake: [],
        listening: [],
        sightings: new Map(),
        hasSmallLedger: false,
        skewMs: 0,
        behindUntilMs: 0,
        maxSkewMs: 0,
      });
    },
    recordChange(name, change) {
      const record = recordOf(name);
      setActive(record.awake, change === "starts" || change === "thaws");
      setActive(record.listening, change === "thaws" && plaza.clients().includes(name));
      if (change === "starts") record.startedAtMs = nowMs();
      if (change !== "leaves" && change !== "crashes") return;
      // A run cannot lose what an earlier one has saved.
      const lostFromMs = Math.max(
        record.startedAtMs,
        nowMs() - (change === "leaves" ? 0 : unsavedMs),
      );
      const savedUntilMs = record.setup.isPersisted ? lostFromMs : -Infinity;
      record.meetings.restart(savedUntilMs);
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
      if (skewMs < record.skewMs) record.behindUntilMs = nowMs() + record.skewMs - skewMs;
      record.skewMs = skewMs;
      record.maxSkewMs = Math.max(record.maxSkewMs, Math.abs(skewMs));
    },
    recordPublished(sent) {
      if (sent.from === "server" && kindOf(sent) === "chau") return recordLastWill(sent);
      const author = records.get(sent.from);
      const kind = author && kindOf(sent);
      if (author === undefined || kind === undefined) return;
      // A chau has no effect if it is dated before another event of its author.
      if (kind === "chau" && nowMs() < author.behindUntilMs) return;
      const run = author.nara.starts();
      const isFirst = author.sightings.get(sent.from)?.at(-1)?.run !== run;
      const sighting = { kind, atMs: nowMs(), run, isFirst };
      sightingIn.set(sent, { ...sighting, subject: sent.from });
      if (kind !== "chau") addSighting(author, sent.from, sighting);
    },
    recordDelivered(to, sent) {
      const [observer, sighting] = [records.get(to), sightingIn.get(sent)];
      if (observer?.nara.state() !== "up" || to === (sighting?.subject ?? sent.from)) return;
      // A nara that is shutting down still receives messages, but will not remember them.
      if (observer.awake.at(-1)?.toMs !== Infinity) return;
      observer.meetings.recordDelivered(sent, sighting?.kind);
      if (sighting === undefined) return;
      // A heartbeat does not carry the key that is needed to verify it.
      const { subject, kind } = sighting;
      const hasKey =
        observer.meetings.metAtMs(subject) <= nowMs() || isBootstrapPeerOf(observer, subject);
      if (hasKey || kind !== "heartbeat") addSighting(observer, subject, sighting);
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
