/** Runs generated schedules, shrinks those that fail, and describes them. */

import { readFileSync } from "node:fs";
import fc from "fast-check";
import { anySchedule } from "../../../src/lab/faults/generator.ts";
import {
  describeSchedule,
  type NetworkKind,
  parseSchedule,
  type Schedule,
} from "../../../src/lab/faults/schedule.ts";
import { err, errorMessage, type Result } from "../../../src/nara/base/result.ts";
import type { Finding } from "../judge.ts";
import type { FuzzOptions } from "../options.ts";
import { describeCounts, type RuleCounts } from "../rules.ts";
import { labLinkOf } from "./lab-link.ts";
import { runSchedule, type ScheduleResult } from "./run-schedule.ts";

export { runSchedule };

const progressIntervalMs = 10_000;
/** Shrinking returns the smallest schedule that it has found by then. */
const maxShrinkMs = 120_000;

/** Returns the schedule of a seed. */
export const generateSchedule = (network: NetworkKind, seed: number): Schedule =>
  fc.sample(anySchedule(network), { seed, numRuns: 1, unbiased: true })[0]!;

/** Returns whether all runs have passed. */
export async function fuzz(options: FuzzOptions, print = console.log): Promise<boolean> {
  const { networks, maxRuns, maxMs, keepsGoing } = options;
  const startedMs = performance.now();
  const elapsedMs = (): number => performance.now() - startedMs;
  const total = { runs: 0, failures: 0, simulatedS: 0 };
  const progress = (): string =>
    `${total.runs} runs, ${total.failures} failed, ${(total.simulatedS / 3600).toFixed(1)} simulated hours in ${Math.round(elapsedMs() / 1000)} s`;
  const countsOfRuns: RuleCounts[] = [];
  let printedAtMs = 0;

  print(`Fuzzing ${networks.join(", ")} from seed ${options.seed}`);
  while (total.runs < maxRuns && elapsedMs() < maxMs && (keepsGoing || total.failures === 0)) {
    const network = networks[total.runs % networks.length]!;
    const seed = options.seed + total.runs;
    const { findings, counts, simulatedS } = await runSchedule(generateSchedule(network, seed));
    countsOfRuns.push(counts);
    total.runs += 1;
    total.simulatedS += simulatedS;
    const [first] = findings;
    if (first !== undefined) {
      total.failures += 1;
      print(
        `✗ --network ${network} --seed ${seed} breaks ${[...new Set(findings.map(({ rule }) => rule))].join(", ")}: ${first.text}`,
      );
      if (!keepsGoing) {
        print("Shrinking …");
        const schedule = await shrink(network, seed, first);
        print(await describeRun(schedule, await runSchedule(schedule)));
      }
    } else if (elapsedMs() - printedAtMs >= progressIntervalMs) {
      printedAtMs = elapsedMs();
      print(`  ${progress()}`);
    }
  }
  print(describeCounts(countsOfRuns));
  print(`${total.failures === 0 ? "Passed" : "FAILED"}: ${progress()}`);
  return total.failures === 0;
}

/** Reads a schedule from JSON, or from the file at this path. */
export function readSchedule(source: string): Result<Schedule> {
  try {
    return parseSchedule(
      JSON.parse(source.endsWith(".json") ? readFileSync(source, "utf8") : source),
    );
  } catch (error) {
    return err(errorMessage(error));
  }
}

/** Runs one schedule, and returns the exit code. */
export async function replaySchedule(source: string, print = console.log): Promise<number> {
  const schedule = readSchedule(source);
  if (!schedule.ok) {
    print(`The schedule is invalid: ${schedule.error}`);
    return 2;
  }
  const result = await runSchedule(schedule.value);
  print(await describeRun(schedule.value, result));
  return result.findings.length === 0 ? 0 : 1;
}

/** Returns a smaller schedule that breaks the same rule as the schedule of this seed. */
async function shrink(network: NetworkKind, seed: number, { rule }: Finding): Promise<Schedule> {
  const obeysRule = async (schedule: Schedule): Promise<boolean> =>
    (await runSchedule(schedule)).findings.every((finding) => finding.rule !== rule);
  const { counterexample } = await fc.check(fc.asyncProperty(anySchedule(network), obeysRule), {
    seed,
    numRuns: 1,
    unbiased: true,
    ignoreEqualValues: true,
    skipAllAfterTimeLimit: maxShrinkMs,
  });
  return counterexample?.[0] ?? generateSchedule(network, seed);
}

/** Describes a schedule in words, with the judge's findings and the ways to replay a failure. */
async function describeRun(schedule: Schedule, { findings }: ScheduleResult): Promise<string> {
  const indent = (line: string): string => `  ${line}`;
  const steps = [
    `In the network "${schedule.network}"${schedule.residents > 0 ? `, with ${schedule.residents} residents` : ""}:`,
    ...describeSchedule(schedule).map(indent),
  ];
  if (findings.length === 0) return [...steps, "Passed."].join("\n");
  const link = await labLinkOf(schedule);
  return [
    ...steps,
    "The judge finds:",
    ...findings.map(({ rule, text }) => indent(`${rule}: ${text}`)),
    "Replay it:",
    indent(`npm run sim -- --replay '${JSON.stringify(schedule)}'`),
    ...(link === undefined ? [] : ["Watch the same faults in the lab:", indent(link)]),
  ].join("\n");
}
