import { expect } from "vitest";
import { stories } from "../../locales/en/lab/experiments.ts";
import type { ExperimentId } from "../contract/script.ts";
import type { RunSnapshot } from "../contract/snapshot.ts";
import { experiments } from "../experiments/experiments.ts";
import { createRun } from "../run/run.ts";

const phoneSpeed = 60;
const wordsPerS = 200 / 60;

export const startExperiment = (experiment: ExperimentId) =>
  createRun({ ...experiments[experiment], scenario: experiment });

/** Presses every button, and expects that reading and watching take under two minutes on a phone. */
export async function playExperiment(id: ExperimentId) {
  const run = startExperiment(id);
  const { steps, conclusion } = stories[id];
  /** The state at the end of each step, starting with the warm-up. */
  const after: RunSnapshot[] = [];
  let totalS = 0;
  for (const { text, button } of [...steps, { text: conclusion, button: "" }]) {
    const [fromMs, speed] = [run.nowMs(), Math.min(run.guide()?.speed ?? 0, phoneSpeed)];
    await run.advanceTo(fromMs + 3_600_000);
    expect(run.guide()?.phase).toBe(button ? "ready" : "finished");
    const words = `${typeof text === "string" ? text : text()} ${button}`.split(" ");
    totalS += (run.nowMs() - fromMs) / 1000 / speed + words.length / wordsPerS;
    after.push(run.snapshot({}));
    await run.apply({ type: "nextStep" });
  }
  expect(totalS).toBeLessThan(120);
  const { naras, spread } = run.snapshot({});
  const holders = naras
    .map(({ name }) => name)
    .filter((name) => spread && run.instance(name)?.runtime.ledger.has(spread.event.id));
  return { run, after, holders };
}
