/** The command-line options of `npm run sim`. */
import { existsSync } from "node:fs";
import { parseArgs } from "node:util";
import { type NetworkKind, networkKinds } from "../../src/lab/faults/schedule.ts";
import { errorMessage } from "../../src/nara/base/result.ts";
import { memoryProfile, minMemoryEvents } from "../../src/nara/identity/host.ts";
import type { Scenario, ScenarioSize } from "./scenario.ts";

export interface FuzzOptions {
  /** The kinds of network, which take turns. */
  readonly networks: readonly NetworkKind[];
  /** The seed of the first run. Each later run has the next integer. */
  readonly seed: number;
  /** Fuzzing ends after this many runs or this much real time, whichever comes first. */
  readonly maxRuns: number;
  readonly maxMs: number;
  /** If false, the first failure is shrunk and ends the fuzzing. If true, failures are only listed. */
  readonly keepsGoing: boolean;
}

export interface AgeingOptions {
  readonly seed: number | string;
  readonly days: number;
  /** In a busy village, one more page is always open, so the residents never rest. */
  readonly village: "quiet" | "busy";
  readonly regulars: number;
  /** The capacity of every ledger. */
  readonly maxEvents: number;
  /** Default: 7. */
  readonly residents?: number;
  /** Each regular visits once in this many minutes, at least 15. Default: twice a day. */
  readonly roundMinutes?: number;
  /** The regulars must find their events of this many hours. Default: a week. */
  readonly rememberedHours?: number;
  /** If given, the run uses real signatures, ends in the present, and is saved in this folder. */
  readonly dataDir?: string | undefined;
}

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
  | ({ readonly type: "fuzz" } & FuzzOptions)
  | ({ readonly type: "ageing" } & AgeingOptions)
  | { readonly type: "help" }
  /** `source` is a link from the lab, a schedule as JSON, or the path of a schedule. */
  | { readonly type: "replay"; readonly source: string }
  /** `reason` is a message for the user that names the invalid option. */
  | { readonly type: "error"; readonly reason: string };

const maxNaras = 5000;
const maxHours = 24 * 31;
const maxFuzzSeed = 2 ** 31 - 1;
const defaultFuzzMinutes = 5;

export const helpText = (scenarios: readonly Scenario[]): string => `npm run sim -- [options]

Random faults:
  --fuzz            runs generated schedules of faults, and shrinks the first that fails
  --network KIND    ${networkKinds.join(", ")}, or several with commas (default: all in turn)
  --runs N          stops after this many runs
  --minutes M       stops after this much real time (default without --runs: ${defaultFuzzMinutes})
  --seed N          the seed of the first run; later runs count up from it (default: random)
  --keep-going      lists all failing seeds, instead of shrinking the first

Ageing:
  --days D          runs a server's village for this many virtual days, and prints each day's CPU
                    time per hour, and at the end everybody's clout and a ledger by type
  --village KIND    quiet, or busy: one page is always open (default: quiet)
  --regulars N      the number of people who visit twice a day (default: 25)
  --events N        the capacity of each ledger (default: 20000)
  --data-dir FOLDER saves the village in a new data folder, which a server can open
  --seed SEED       a number or any text (default: random)

Replays:
  --replay SOURCE   a schedule as JSON, a .json file with one, or a link from the lab. Exits with 0
                    if the schedule passes or the link is reproduced, 1 if not, 2 if it is
                    invalid, and 3 if the lab's run throws

Scenarios:
  --scenario NAME   one of those below, several with commas, or all (default: churn)
  --naras N         number of naras, 2–${maxNaras}
  --hours H         virtual hours, at most ${maxHours}; 30 calm minutes follow
  --events N        the capacity of each ledger, to see what full ones evict
  --small           the small size of the test run
  --seed SEED       a number or any text; the same seed gives the same run (default: random)
  --keys KIND       simulated or real (Ed25519) signatures
  --twice           runs each scenario twice and compares the traces
  --summary KIND    text, or json: adds one last line of JSON

${scenarios
  .map(
    ({ name, about, size }) =>
      `  ${name.padEnd(17)} ${about} (${size.naras} naras, ${size.hours} h)`,
  )
  .join("\n")}`;

const [flag, value] = [{ type: "boolean" }, { type: "string" }] as const;
const optionsByMode = {
  fuzz: {
    fuzz: flag,
    network: value,
    runs: value,
    minutes: value,
    seed: value,
    "keep-going": flag,
  },
  days: {
    days: value,
    village: value,
    regulars: value,
    events: value,
    "data-dir": value,
    seed: value,
  },
  replay: { replay: value },
  scenario: {
    scenario: value,
    naras: value,
    hours: value,
    events: value,
    small: flag,
    seed: value,
    keys: value,
    twice: flag,
    summary: value,
  },
};
const { fuzz, days, replay, scenario } = optionsByMode;
const readArguments = (args: readonly string[]) =>
  parseArgs({ args: [...args], options: { ...fuzz, ...days, ...replay, ...scenario, help: flag } })
    .values;
type Values = ReturnType<typeof readArguments>;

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
  try {
    const values = readArguments(args);
    if (values.help) return { type: "help" };
    const mode = (["fuzz", "replay", "days"] as const).find((name) => name in values) ?? "scenario";
    const misplaced = Object.keys(values).find((name) => !(name in optionsByMode[mode]));
    if (misplaced !== undefined) {
      const needed = misplaced in fuzz ? "fuzz" : "days";
      const problem =
        mode === "scenario" ? `needs --${needed}` : `cannot be combined with --${mode}`;
      throw new Error(`--${misplaced} ${problem}`);
    }
    if (values.replay !== undefined) return { type: "replay", source: values.replay };
    const seeded = { seed: randomSeed, ...values };
    if (mode === "days") return parseAgeingOptions(seeded);
    return mode === "fuzz" ? parseFuzzOptions(seeded) : parseScenarioOptions(seeded, allScenarios);
  } catch (error) {
    return { type: "error", reason: errorMessage(error) };
  }
}

function parseFuzzOptions(values: Values & { readonly seed: string }): ParsedOptions {
  const runs = parseNumber("runs", values.runs, "a whole number", 1, 1_000_000);
  const minutes = parseNumber("minutes", values.minutes, "a number", 0.01, 7 * 1440);
  return {
    type: "fuzz",
    networks:
      values.network?.split(",").map((kind) => parseChoice("network", kind, networkKinds)) ??
      networkKinds,
    seed: parseNumber("seed", values.seed, "a whole number", 0, maxFuzzSeed) ?? 0,
    maxRuns: runs ?? Infinity,
    maxMs: 60_000 * (minutes ?? (runs === undefined ? defaultFuzzMinutes : Infinity)),
    keepsGoing: values["keep-going"] === true,
  };
}

function parseAgeingOptions(values: Values & { readonly seed: string }): ParsedOptions {
  const dataDir = values["data-dir"];
  if (dataDir !== undefined && (dataDir === "" || existsSync(dataDir)))
    throw new Error(`--data-dir must be a new folder, not ${JSON.stringify(dataDir)}`);
  return {
    type: "ageing",
    seed: values.seed,
    days: parseNumber("days", values.days, "a number", 0.25, 366) ?? 0,
    village: parseChoice("village", values.village ?? "quiet", ["quiet", "busy"]),
    regulars: parseNumber("regulars", values.regulars, "a whole number", 1, 100) ?? 25,
    maxEvents: parseCapacity(values.events) ?? memoryProfile("short").maxEvents,
    dataDir,
  };
}

const parseCapacity = (text: string | undefined): number | undefined =>
  parseNumber("events", text, "a whole number", minMemoryEvents, 10_000_000);

function parseScenarioOptions(
  values: Values & { readonly seed: string },
  allScenarios: readonly Scenario[],
): ParsedOptions {
  const names = [...allScenarios.map(({ name }) => name), "all"];
  const chosen = (values.scenario ?? "churn")
    .split(",")
    .map((name) => parseChoice("scenario", name, names));
  const scenarios = allScenarios.filter(
    ({ name }) => chosen.includes("all") || chosen.includes(name),
  );
  const naras = parseNumber("naras", values.naras, "a whole number", 2, maxNaras);
  const hours = parseNumber("hours", values.hours, "a number", 0.01, maxHours);
  for (const { name, minNaras = 2, minHours = 0 } of scenarios) {
    if (naras !== undefined && naras < minNaras)
      throw new Error(`--naras must be at least ${minNaras} for the scenario ${name}`);
    if (hours !== undefined && hours < minHours)
      throw new Error(`--hours must be at least ${minHours} for the scenario ${name}`);
  }
  if (values.seed === "") throw new Error("--seed must not be empty");
  return {
    type: "run",
    scenarios,
    seed: values.seed,
    naras,
    hours,
    maxEvents: parseCapacity(values.events),
    small: values.small === true,
    realKeys: parseChoice("keys", values.keys ?? "simulated", ["simulated", "real"]) === "real",
    twice: values.twice === true,
    summary: parseChoice("summary", values.summary ?? "text", ["text", "json"]),
  };
}

export function sizeOf(
  { size, testSize }: Scenario,
  { naras, hours, small }: Pick<SimulationOptions, "naras" | "hours" | "small">,
): ScenarioSize {
  const defaults = small ? testSize : size;
  return { naras: naras ?? defaults.naras, hours: hours ?? defaults.hours };
}

const numberPatterns = { "a whole number": /^\d+$/, "a number": /^\d+(\.\d+)?$/ };

/** @throws if the text is not such a number */
function parseNumber(
  option: string,
  text: string | undefined,
  kind: keyof typeof numberPatterns,
  min: number,
  max: number,
): number | undefined {
  if (text === undefined) return undefined;
  if (numberPatterns[kind].test(text) && Number(text) >= min && Number(text) <= max)
    return Number(text);
  throw new Error(`--${option} must be ${kind} from ${min} to ${max}, not ${JSON.stringify(text)}`);
}

/** @throws if the text is none of the choices */
function parseChoice<const Choice extends string>(
  option: string,
  text: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((candidate) => candidate === text);
  if (choice !== undefined) return choice;
  throw new Error(`--${option} must be one of ${choices.join(", ")}, not ${JSON.stringify(text)}`);
}
