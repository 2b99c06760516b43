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

export interface Experiment extends Pick<GuideState, "subject" | "topic"> {
  readonly seed: number;
  readonly naraCount: number;
  /** The first step is the warm-up. */
  readonly steps: readonly [Step, ...Step[]];
}

interface Step {
  readonly actions: readonly LabAction[];
  /** The multiple of real time at which the step plays. */
  readonly speed: number;
  /** The subject and the topic last until a later step changes them. */
  readonly shows?: Partial<Pick<GuideState, "subject" | "topic" | "messages">>;
  /** Ends the step. It must imply everything that the next text says about the run. */
  until(run: RunSnapshot): boolean;
  /** Measures the numbers that the next text quotes. */
  figures?(run: RunSnapshot): readonly number[];
}

const setup = { seed: 1, naraCount: 8 };
const everybody = cast.slice(0, setup.naraCount);
const allBut = (...names: CastName[]) => everybody.filter((name) => !names.includes(name));
const farSide: CastName[] = ["beto", "zeno", "igor"];
const nearSide = allBut(...farSide);
const tease: LabAction = { type: "tease", nara: "lola", target: "beto" };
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
const whileBooting = warmUp(20);

export const experiments: Record<ExperimentId, Experiment> = {
  // The plaza stays on, although the tease never uses it. A nara without the plaza cannot tell who
  // has left, so its zines would not forward the events of others.
  rumour: {
    ...setup,
    subject: "lola",
    topic: "spread",
    steps: [
      // By then, the last nara has fetched the past, which would include the tease.
      warmUp(55),
      {
        actions: [tease],
        speed: 1,
        shows: { messages: ["social"] },
        until: (run) => pathTo(run, "beto") === "direct",
      },
      {
        actions: [],
        speed: 3,
        shows: { messages: ["zine"] },
        until: (run) => allBut("lola", "beto").every((name) => pathTo(run, name) === "zine"),
      },
    ],
  },
  partition: {
    ...setup,
    subject: "beto",
    topic: "spread",
    steps: [
      whileBooting,
      {
        actions: [split, tease],
        speed: 3,
        shows: { messages: ["social", "zine"] },
        until: (run) => hasReached(run, nearSide),
      },
      {
        actions: [{ type: "heal" }],
        speed: 10,
        shows: { messages: ["zine"] },
        until: (run) => pathTo(run, "beto") === "zine",
      },
      {
        actions: [split],
        speed: 30,
        shows: { topic: "online", messages: ["newspaper"] },
        until: (run) => believe(run, nearSide, "MISSING"),
      },
      {
        actions: [{ type: "heal" }],
        speed: 30,
        shows: { messages: ["newspaper"] },
        until: (run) => believe(run, nearSide, "ONLINE"),
      },
    ],
  },
  crash: {
    ...setup,
    subject: "igor",
    topic: "memory",
    steps: [
      // By then, Igor has something to lose.
      warmUp(3 * 60),
      {
        // The note is part of the run, so it must not depend on the language.
        actions: [
          { type: "note", nara: "igor", text: "PIN 2718" },
          { ...tease, target: "igor" },
        ],
        speed: 3,
        shows: { topic: "stash", messages: ["stash"] },
        until: (run) =>
          truthOf(run, "igor")?.confidants.length === 3 && have(run, ["igor"], "stored"),
      },
      {
        actions: [{ type: "crash", nara: "igor" }],
        speed: 30,
        shows: { topic: "memory" },
        until: (run) => believe(run, allBut("igor"), "MISSING"),
      },
      {
        actions: [{ type: "restart", nara: "igor" }],
        speed: 3,
        shows: { topic: "stash", messages: ["hey", "stash"] },
        until: (run) => truthOf(run, "igor")?.note !== undefined,
      },
      {
        actions: [],
        speed: 10,
        shows: { topic: "memory", messages: ["sync"] },
        until: (run) => pathTo(run, "igor") === "sync",
      },
    ],
  },
  opinions: {
    ...setup,
    subject: "lola",
    topic: "clout",
    steps: [
      whileBooting,
      {
        actions: [tease],
        speed: 10,
        shows: { messages: ["social", "zine"] },
        until: (run) => hasReached(run, everybody) && isOnlyTeaseOfLola(run),
        figures({ beliefs }) {
          const scores = beliefs.flatMap(({ holder, clout }) => (holder === "finn" ? [] : clout));
          return [Math.min(...scores), Math.max(...scores)];
        },
      },
      {
        actions: [{ type: "restart", nara: "beto" }],
        speed: 10,
        shows: { messages: ["zine", "sync"] },
        until: (run) => have(run, ["beto"], "stored") && isOnlyTeaseOfLola(run),
        figures: (run) => [beliefOf(run, "beto")?.clout ?? 0],
      },
    ],
  },
  // Witnesses keep running totals outside the ledger, so only a newcomer depends on the checkpoint.
  // Beto, who has none, is the control.
  memory: {
    ...setup,
    subject: "igor",
    topic: "memory",
    steps: [
      // Witnesses can report the last ten minutes again, so only older history can be lost.
      warmUp(15 * 60),
      {
        // Bookkeeping replaces itself, so it takes real events to fill a ledger.
        actions: everybody.flatMap((nara) =>
          allBut(nara)
            .slice(-3)
            .map((target) => ({ type: "tease", nara, target })),
        ),
        speed: 30,
        shows: { messages: ["social", "zine"] },
        until: (run) =>
          (truthOf(run, "igor")?.memory.forgotten.ping ?? 0) >= 5 &&
          run.naras.every(({ memory }) =>
            Object.keys(memory.forgotten).every((tier) => tier === "ping"),
          ),
      },
      {
        actions: [{ type: "checkpoint", nara: "igor" }],
        speed: 1,
        shows: { topic: "spread", messages: ["checkpoint"] },
        until: (run) => have(run, everybody, "stored"),
      },
      {
        actions: everybody.map((nara) => ({
          type: "resize",
          nara,
          maxEvents: labLimits.minLedgerEvents,
        })),
        speed: 1,
        shows: { topic: "memory" },
        until: (run) =>
          have(run, everybody, "stored") &&
          run.naras.every(({ memory, heldEvents }) => memory.held.milestone === heldEvents),
        figures: ({ naras }) => [Math.max(...naras.map(({ heldEvents }) => heldEvents))],
      },
      {
        actions: [{ type: "add" }],
        speed: 30,
        shows: { topic: "uptimeS", messages: ["sync"] },
        until: (run) =>
          have(run, ["kiki"], "stored") && Math.abs(missedByKikiS(run)) <= uptimeToleranceS,
      },
      {
        actions: [],
        speed: 1,
        shows: { subject: "beto" },
        until: (run) => missedByKikiS(run) > 2 * uptimeToleranceS,
        figures: (run) => [Math.round(missedByKikiS(run) / 60)],
      },
    ],
  },
  forgery: {
    ...setup,
    subject: "lola",
    topic: "online",
    steps: [
      // By then, every nara has reported the others' start times, which the lie repeats.
      warmUp(4 * 60),
      {
        actions: [{ type: "forge", nara: "zeno", target: "lola" }],
        speed: 1,
        shows: { topic: "spread", messages: ["chau"] },
        until: (run) => have(run, allBut("zeno"), "rejected"),
      },
      {
        actions: [{ type: "lie", nara: "zeno", target: "lola" }],
        speed: 1,
        shows: { topic: "restarts", messages: ["observation"] },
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
  return fate && "path" in fate ? fate.path : undefined;
}

/** Naras also tease of their own accord, which would be a second cause of clout. */
const isOnlyTeaseOfLola = ({ journal }: RunSnapshot) =>
  journal.filter(
    (entry) => entry.type === "event" && entry.nara === "lola" && entry.event.kind === "social",
  ).length === 1;
