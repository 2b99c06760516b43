/** The guided experiments. Their texts are in `src/locales/<language>/lab/experiments.ts`. */
import { type CastName, cast, type ExperimentId, type LabAction } from "../contract/script.ts";
import type { GuideState, RunSnapshot } from "../contract/snapshot.ts";

type Comparison = Pick<GuideState, "subject" | "question">;

export interface Experiment extends Comparison {
  /** Determines the personalities, on which the roles in the experiment depend. */
  readonly seed: number;
  readonly naraCount: number;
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

const naraCount = 8;
const everybody = cast.slice(0, naraCount);
const warmUp: Step = {
  actions: [],
  speed: Number.POSITIVE_INFINITY,
  until: ({ beliefs }) => beliefs.every(({ uptimeS = 0 }) => uptimeS > 180),
};
const hasReached =
  (names: readonly CastName[]) =>
  ({ spread }: RunSnapshot) =>
    names.every((name) => spread?.fates.some(({ nara }) => nara === name));
const tease: LabAction = { type: "tease", nara: "lumi", target: "bram" };
const following = (...actions: LabAction[]): Experiment => ({
  seed: 1,
  naraCount,
  subject: "lumi",
  question: "online",
  steps: [warmUp, { actions, speed: 10, until: hasReached(everybody) }],
});

export const experiments: Record<ExperimentId, Experiment> = {
  rumour: following({ type: "plaza", isOn: false }, tease),
  partition: following({ type: "partition", naras: ["bram", "zuzu", "ivo"] }, tease, {
    type: "heal",
  }),
  crash: following(tease, { type: "crash", nara: "ivo" }, { type: "restart", nara: "ivo" }),
  opinions: following(tease),
  memory: following({ type: "checkpoint", nara: "lumi" }),
  forgery: following({ type: "forge", nara: "zuzu", target: "lumi" }),
};
