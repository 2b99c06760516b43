/**
 * The entry point of `npm run sim`, which runs random faults, replays, ageing and scenarios. Exits
 * with 0 if they pass, 1 if one fails, and 2 for invalid options.
 */
import { helpText, parseOptions, sizeOf } from "./options.ts";
import { jsonReport, textReport } from "./report.ts";
import { runScenario, type ScenarioResult } from "./run.ts";
import { scenarios } from "./scenarios/all.ts";

const randomSeed = String(Math.floor(Math.random() * 1e9));
const parsed = parseOptions(process.argv.slice(2), scenarios, randomSeed);
if (parsed.type === "help") console.log(helpText(scenarios));
else if (parsed.type === "error") {
  console.error(parsed.reason);
  process.exitCode = 2;
} else if (parsed.type === "fuzz") {
  // Imported lazily, because these modules need the app, and the scenarios must run without it.
  const { fuzz } = await import("./fuzz/fuzz.ts");
  process.exitCode = (await fuzz(parsed)) ? 0 : 1;
} else if (parsed.type === "ageing") {
  const { runAgeing } = await import("./ageing/ageing.ts");
  process.exitCode = (await runAgeing(parsed)).findings.length === 0 ? 0 : 1;
} else if (parsed.type === "replay" && /^\s*{|\.json$/.test(parsed.source)) {
  const { replaySchedule } = await import("./fuzz/fuzz.ts");
  process.exitCode = await replaySchedule(parsed.source);
} else if (parsed.type === "replay") {
  const { computeBuildId } = await import("../../scripts/loading-plugins.ts");
  const { replay } = await import("../lab/replay.ts");
  process.exitCode = await replay(parsed.source, computeBuildId());
} else {
  const { seed, realKeys, twice } = parsed;
  const results: ScenarioResult[] = [];
  // A large network takes many minutes to simulate, so report progress after each virtual hour.
  const onHour = (name: string) => (hours: number, cpuS: number) =>
    console.error(`${name}: virtual hour ${hours} is over after ${cpuS.toFixed(0)} s of CPU time`);
  for (const scenario of parsed.scenarios) {
    const size = sizeOf(scenario, parsed);
    const options = {
      seed,
      size,
      realKeys,
      maxEvents: parsed.maxEvents,
      onHour: onHour(scenario.name),
    };
    const firstRun = await runScenario(scenario, options);
    const secondRun = twice ? await runScenario(scenario, options) : firstRun;
    const traceFailures =
      secondRun.traceHash === firstRun.traceHash
        ? []
        : [`the second run had another trace: ${secondRun.traceHash}`];
    const result = { ...firstRun, failures: [...firstRun.failures, ...traceFailures] };
    results.push(result);
    console.log(textReport(result));
  }
  if (parsed.summary === "json") console.log(jsonReport(results));
  process.exitCode = results.every(({ failures }) => failures.length === 0) ? 0 : 1;
}
