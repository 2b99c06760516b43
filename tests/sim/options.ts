/** The command-line options of `npm run sim`. */
import { minMemoryEvents } from "../../src/nara/identity/host.ts";
import type { Scenario, ScenarioSize } from "./scenario.ts";

export interface SimulationOptions {
  readonly type: "run";
  readonly scenarios: readonly Scenario[];
  readonly seed: string;
  /** Overrides the scenario's default size. */
  readonly naras: number | undefined;
  readonly hours: number | undefined;
  readonly maxEvents: number | undefined;
  readonly small: boolean;
  readonly realKeys: boolean;
  readonly twice: boolean;
  readonly summary: "text" | "json";
}

export type ParsedOptions =
  | SimulationOptions
  | { readonly type: "help" }
  | { readonly type: "replay"; readonly link: string }
  /** `reason` is a message for the user that names the invalid option. */
  | { readonly type: "error"; readonly reason: string };

const maxNaras = 5000;
const maxHours = 24 * 31;

export const helpText = (scenarios: readonly Scenario[]): string => `npm run sim -- [options]

  --scenario NAME   one of those below, several with commas, or all (default: churn)
  --naras N         number of naras, 2–${maxNaras}
  --hours H         virtual hours, at most ${maxHours}
  --events N        the capacity of each ledger, to see what full ones evict
  --small           the small size of the test run
  --seed SEED       a number or any text; the same seed gives the same run (default: random)
  --keys KIND       simulated or real (Ed25519) signatures
  --twice           runs each scenario twice and compares the traces
  --summary KIND    text, or json: adds one last line of JSON
  --replay LINK     replays a link from the lab instead of a scenario; exits with 0 if it is
                    reproduced, 1 if it diverges, 2 if it is invalid, and 3 if the run throws
  --help

${scenarios
  .map(
    ({ name, about, size }) =>
      `  ${name.padEnd(16)}  ${about} (${size.naras} naras, ${size.hours} h)`,
  )
  .join("\n")}`;

/**
 * Parses the command line.
 *
 * @param randomSeed the seed to use if `--seed` is not given.
 */
export function parseOptions(
  args: readonly string[],
  allScenarios: readonly Scenario[],
  randomSeed: string,
): ParsedOptions {
  const values = new Map<string, string>();
  const flags = new Set<string>();
  const remaining = [...args];
  for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
    const [, option = "", , inline] = /^(--[a-z]+)(=(.*))?$/s.exec(word) ?? [];
    if (isFlag(option)) {
      if (inline !== undefined) return usageError(`${option} takes no value`);
      flags.add(option);
    } else if (takesValue(option)) {
      const value = inline ?? remaining.shift();
      if (value === undefined || (inline === undefined && value.startsWith("--"))) {
        return usageError(`${option} needs a value`);
      }
      if (values.has(option)) return usageError(`${option} is given twice`);
      values.set(option, value);
    } else return usageError(`there is no option ${JSON.stringify(word)}; see --help`);
  }
  if (flags.has("--help")) return { type: "help" };
  const link = values.get("--replay");
  if (link !== undefined) {
    return values.size + flags.size === 1
      ? { type: "replay", link }
      : usageError("--replay cannot be combined with other options");
  }

  const chosen = (values.get("--scenario") ?? "churn").split(",");
  const allNames = allScenarios.map(({ name }) => name);
  const unknown = chosen.find((name) => name !== "all" && !allNames.includes(name));
  if (unknown !== undefined) {
    const names = allNames.join(", ");
    return usageError(`--scenario must be one of ${names}, all, not ${JSON.stringify(unknown)}`);
  }
  const scenarios = allScenarios.filter(
    ({ name }) => chosen.includes("all") || chosen.includes(name),
  );
  const naras = values.get("--naras");
  if (naras !== undefined && !isWithin(naras, /^\d+$/, 2, maxNaras)) {
    return usageError(
      `--naras must be a whole number from 2 to ${maxNaras}, not ${JSON.stringify(naras)}`,
    );
  }
  for (const { name, minNaras = 2 } of scenarios) {
    if (naras !== undefined && Number(naras) < minNaras) {
      return usageError(`--naras must be at least ${minNaras} for the scenario ${name}`);
    }
  }
  const hours = values.get("--hours");
  if (hours !== undefined && !isWithin(hours, /^\d+(\.\d+)?$/, 0.01, maxHours)) {
    return usageError(
      `--hours must be a number from 0.01 to ${maxHours}, not ${JSON.stringify(hours)}`,
    );
  }
  for (const { name, minHours = 0 } of scenarios) {
    if (hours !== undefined && Number(hours) < minHours) {
      return usageError(`--hours must be at least ${minHours} for the scenario ${name}`);
    }
  }
  const events = values.get("--events");
  if (events !== undefined && !isWithin(events, /^\d+$/, minMemoryEvents, Infinity)) {
    return usageError(
      `--events must be a whole number of at least ${minMemoryEvents}, not ${JSON.stringify(events)}`,
    );
  }
  const keys = values.get("--keys") ?? "simulated";
  if (keys !== "simulated" && keys !== "real") {
    return usageError(`--keys must be simulated or real, not ${JSON.stringify(keys)}`);
  }
  const summary = values.get("--summary") ?? "text";
  if (summary !== "text" && summary !== "json") {
    return usageError(`--summary must be text or json, not ${JSON.stringify(summary)}`);
  }
  const seed = values.get("--seed") ?? randomSeed;
  if (seed === "") return usageError("--seed must not be empty");
  return {
    type: "run",
    scenarios,
    seed,
    naras: naras === undefined ? undefined : Number(naras),
    hours: hours === undefined ? undefined : Number(hours),
    maxEvents: events === undefined ? undefined : Number(events),
    small: flags.has("--small"),
    realKeys: keys === "real",
    twice: flags.has("--twice"),
    summary,
  };
}

export function sizeOf(
  { size, testSize }: Scenario,
  { naras, hours, small }: Pick<SimulationOptions, "naras" | "hours" | "small">,
): ScenarioSize {
  const defaults = small ? testSize : size;
  return { naras: naras ?? defaults.naras, hours: hours ?? defaults.hours };
}

const isFlag = (option: string): boolean => ["--help", "--small", "--twice"].includes(option);
const takesValue = (option: string): boolean =>
  [
    "--scenario",
    "--naras",
    "--hours",
    "--events",
    "--seed",
    "--keys",
    "--summary",
    "--replay",
  ].includes(option);
const usageError = (reason: string): ParsedOptions => ({ type: "error", reason });
const isWithin = (text: string, pattern: RegExp, min: number, max: number): boolean =>
  pattern.test(text) && Number(text) >= min && Number(text) <= max;
