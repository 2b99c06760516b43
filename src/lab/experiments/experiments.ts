/** The guided experiments. Their texts are in `src/locales/<language>/lab/experiments.ts`. */
import {
  type CastName,
  cast,
  type ExperimentId,
  type LabAction,
  labLimits,
} from "../contract/script.ts";
import {
  type EventFate,
  type GuideState,
  type HeldBelief,
  type RunSnapshot,
  uptimeToleranceS,
} from "../contract/snapshot.ts";

type Comparison = Pick<GuideState, "subject" | "question">;

export interface Experiment extends Comparison {
  readonly seed: number;
  readonly naraCount: number;
  /** The time between two arrivals. By default, the naras start together, and gossip in lockstep. */
  readonly joinIntervalMs?: number;
  /** The first step is the warm-up. */
  readonly steps: readonly [Step, ...Step[]];
}

interface Step {
  readonly actions: readonly LabAction[];
  /** The multiple of real time at which the step plays. */
  readonly speed: number;
  /** Changes the comparison of beliefs. */
  readonly shows?: Partial<Comparison>;
  /** Ends the step. It must imply everything that the next text says about the run. */
  until(run: RunSnapshot): boolean;
  /** Measures the numbers that the next text quotes. */
  figures?(run: RunSnapshot): readonly number[];
}

const setup = { seed: 1, naraCount: 8 };
const everybody = cast.slice(0, setup.naraCount);
const allBut = (...names: CastName[]) => everybody.filter((name) => !names.includes(name));
const farSide: CastName[] = ["bram", "zuzu", "ivo"];
const nearSide = allBut(...farSide);
const tease: LabAction = { type: "tease", nara: "lumi", target: "bram" };
const split: LabAction = { type: "partition", naras: farSide };

/** Runs until everybody has watched the subject for a while. */
const warmUp = (watchedS: number): Step => ({
  actions: [],
  speed: Number.POSITIVE_INFINITY,
  until: ({ beliefs }) =>
    beliefs.length === setup.naraCount - 1 &&
    beliefs.every(({ uptimeS = 0 }) => uptimeS >= watchedS),
});
/** Booting naras gossip every 30 s. Later, a rumour can expire before it has reached everybody. */
const whileBooting = warmUp(35);

export const experiments: Record<ExperimentId, Experiment> = {
  // The plaza stays on, although the tease never uses it. A nara without the plaza cannot tell who
  // has left, so its zines would not forward the events of others.
  rumour: {
    ...setup,
    joinIntervalMs: 3750,
    subject: "lumi",
    question: "online",
    steps: [
      whileBooting,
      { actions: [tease], speed: 1, until: (run) => pathTo(run, "bram") === "direct" },
      {
        actions: [],
        speed: 3,
        until: (run) => allBut("lumi", "bram").every((name) => pathTo(run, name) === "zine"),
      },
    ],
  },
  partition: {
    ...setup,
    subject: "bram",
    question: "online",
    steps: [
      whileBooting,
      { actions: [split, tease], speed: 3, until: (run) => hasReached(run, nearSide) },
      { actions: [{ type: "heal" }], speed: 10, until: (run) => pathTo(run, "bram") === "zine" },
      { actions: [split], speed: 30, until: (run) => believe(run, nearSide, "MISSING") },
      { actions: [{ type: "heal" }], speed: 30, until: (run) => believe(run, nearSide, "ONLINE") },
    ],
  },
  crash: {
    ...setup,
    subject: "ivo",
    question: "online",
    steps: [
      whileBooting,
      {
        // The note is part of the run, so it must not depend on the language.
        actions: [
          { type: "note", nara: "ivo", text: "PIN 2718" },
          { ...tease, target: "ivo" },
        ],
        speed: 3,
        until: (run) =>
          truthOf(run, "ivo")?.confidants.length === 3 && have(run, ["ivo"], "stored"),
      },
      {
        actions: [{ type: "crash", nara: "ivo" }],
        speed: 30,
        until: (run) => believe(run, allBut("ivo"), "MISSING"),
      },
      {
        actions: [{ type: "restart", nara: "ivo" }],
        speed: 3,
        until: (run) => truthOf(run, "ivo")?.note !== undefined,
      },
      { actions: [], speed: 10, until: (run) => pathTo(run, "ivo") === "sync" },
    ],
  },
  opinions: {
    ...setup,
    subject: "lumi",
    question: "clout",
    steps: [
      whileBooting,
      {
        actions: [tease],
        speed: 10,
        until: (run) => hasReached(run, everybody) && isOnlyTeaseOfLumi(run),
        figures({ beliefs }) {
          const scores = beliefs.flatMap(({ holder, clout }) => (holder === "fen" ? [] : clout));
          return [Math.min(...scores), Math.max(...scores)];
        },
      },
      {
        actions: [{ type: "restart", nara: "bram" }],
        speed: 10,
        until: (run) => have(run, ["bram"], "stored") && isOnlyTeaseOfLumi(run),
        figures: (run) => [beliefOf(run, "bram")?.clout ?? 0],
      },
    ],
  },
  // Witnesses keep running totals outside the ledger, so only a newcomer depends on the checkpoint.
  // Bram, who has none, is the control.
  memory: {
    ...setup,
    subject: "ivo",
    question: "online",
    steps: [
      // Witnesses can report the last ten minutes again, so only older history can be lost.
      warmUp(15 * 60),
      {
        actions: [{ type: "checkpoint", nara: "ivo" }],
        speed: 1,
        until: (run) => have(run, everybody, "stored"),
      },
      {
        actions: everybody.map((nara) => ({
          type: "resize",
          nara,
          maxEvents: labLimits.minLedgerEvents,
        })),
        speed: 1,
        until: (run) => have(run, everybody, "stored"),
        figures: ({ naras }) => [Math.max(...naras.map(({ heldEvents }) => heldEvents))],
      },
      {
        actions: [{ type: "add" }],
        speed: 30,
        shows: { question: "uptimeS" },
        until: (run) =>
          have(run, ["kiki"], "stored") && Math.abs(missedByKikiS(run)) <= uptimeToleranceS,
      },
      {
        actions: [],
        speed: 1,
        shows: { subject: "bram" },
        until: (run) => missedByKikiS(run) > 2 * uptimeToleranceS,
        figures: (run) => [Math.round(missedByKikiS(run) / 60)],
      },
    ],
  },
  forgery: {
    ...setup,
    subject: "lumi",
    question: "online",
    steps: [
      // By then, every nara has reported the others' start times, which the lie repeats.
      warmUp(4 * 60),
      {
        actions: [{ type: "forge", nara: "zuzu", target: "lumi" }],
        speed: 1,
        until: (run) => have(run, allBut("zuzu"), "rejected"),
      },
      {
        actions: [{ type: "lie", nara: "zuzu", target: "lumi" }],
        speed: 1,
        shows: { question: "restarts" },
        until: (run) =>
          have(run, everybody, "stored") && run.beliefs.every(({ restarts }) => restarts === 0),
      },
    ],
  },
};

const truthOf = ({ naras }: RunSnapshot, nara: CastName) => naras.find(({ name }) => name === nara);
const beliefOf = ({ beliefs }: RunSnapshot, name: CastName) =>
  beliefs.find(({ holder }) => holder === name);
const believe = (run: RunSnapshot, names: CastName[], online: HeldBelief["online"]) =>
  names.every((name) => beliefOf(run, name)?.online === online);
const missedByKikiS = (run: RunSnapshot) =>
  (truthOf(run, run.subject)?.uptimeS ?? 0) - (beliefOf(run, "kiki")?.uptimeS ?? 0);

/** Returns what a nara last did with the followed event. */
const fateOf = ({ spread }: RunSnapshot, name: CastName) =>
  spread?.fates.findLast(({ nara }) => nara === name);
const have = (run: RunSnapshot, names: CastName[], fate: EventFate["type"]) =>
  names.every((name) => fateOf(run, name)?.type === fate);
const hasReached = (run: RunSnapshot, names: CastName[]) =>
  names.every((name) => fateOf(run, name));

function pathTo(run: RunSnapshot, name: CastName) {
  const fate = fateOf(run, name);
  return fate?.type === "forgotten" ? undefined : fate?.path;
}

/** Naras also tease of their own accord, which would be a second cause of clout. */
const isOnlyTeaseOfLumi = ({ journal }: RunSnapshot) =>
  journal.filter(
    (entry) => entry.type === "event" && entry.nara === "lumi" && entry.event.kind === "social",
  ).length === 1;
