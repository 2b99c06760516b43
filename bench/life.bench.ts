/**
 * Measures the CPU time and the number of messages of naras in simulated networks (sim/). CPU time
 * is the same on a busy machine.
 *
 *     npm run bench -- life
 */
import { spawnSync } from "node:child_process";
import { simulationOptions } from "../scripts/simulation-options.mjs";
import { measureNetwork, type NetworkCosts, type NetworkSettings } from "./life-world.ts";
import { printMeasurement } from "./report.ts";

const minNaraSecondsPerS = 3000;
const maxIdlePercent = 0.3;
/** The limit for each nara, in networks of any size (docs/explanation/scale.md). */
const maxMessagesPerMinute = 15;

const [, , role, settingsJson = ""] = process.argv;
if (role === "measure") console.log(JSON.stringify(await measureNetwork(JSON.parse(settingsJson))));
else await measure();

async function measure(): Promise<void> {
  const hundredNaras = measureInOwnProcess({
    naras: 100,
    wakeMinutes: 5,
    restMinutes: 10,
    minutes: 10,
  });
  printMeasurement({
    name: "simulated life of 100 naras, on one core",
    figure: hundredNaras.naraSecondsPerS,
    unit: "nara-s/s",
    budget: `≥ ${minNaraSecondsPerS} nara-s/s`,
    isWithinBudget: hundredNaras.naraSecondsPerS >= minNaraSecondsPerS,
  });
  // Real signatures, but no sockets.
  const idle = measureInOwnProcess({
    naras: 20,
    wakeMinutes: 5,
    restMinutes: 10,
    minutes: 20,
    realKeys: true,
  });
  const percent = 100 / idle.naraSecondsPerS;
  printMeasurement({
    name: "an idle resident among 20, with Ed25519, without sockets",
    figure: percent,
    unit: "% of a core",
    budget: `≤ ${maxIdlePercent} %`,
    isWithinBudget: percent <= maxIdlePercent,
  });
  let baseline: number | undefined;
  for (const naras of [50, 200, 500]) {
    // All naras have started by then. One virtual minute is enough: with 500 naras it takes a
    // minute of CPU time.
    const figures = measureInOwnProcess({ naras, wakeMinutes: 2, restMinutes: 3, minutes: 1 });
    const figure = figures.messagesPerNaraMinute;
    baseline ??= figure;
    printMeasurement({
      name: `messages sent by each of ${naras} naras`,
      figure,
      unit: "a minute",
      baseline,
      ratio: figure / baseline,
      budget: `≤ ${maxMessagesPerMinute} a minute`,
      isWithinBudget: figure <= maxMessagesPerMinute,
    });
    const kinds = Object.entries(figures.said).map(
      ([kind, count]) => `${kind} ${count.toFixed(2)}`,
    );
    console.log(`      ${kinds.join(", ")}`);
    console.log(
      `      receives ${figures.heardPerNaraMinute.toFixed(1)} a minute, ` +
        `${figures.heardKbPerNaraMinute.toFixed(1)} KB; uses ` +
        `${(figures.bytesPerNara / 1024 / 1024).toFixed(2)} MB; ` +
        `${Math.round(figures.naraSecondsPerS)} nara-s/s`,
    );
  }
}

/** Runs in its own process, so that the networks do not influence each other. */
function measureInOwnProcess(settings: NetworkSettings): NetworkCosts {
  const child = spawnSync(
    process.execPath,
    [...simulationOptions, process.argv[1] ?? "", "measure", JSON.stringify(settings)],
    { stdio: ["ignore", "pipe", "inherit"], encoding: "utf8" },
  );
  if (child.status !== 0) throw new Error(`the simulation of ${settings.naras} naras failed`);
  return JSON.parse(child.stdout);
}
