/**
 * Reports the slowest page load during each attack test in tests/server. The page must load within
 * 2 s during an attack (docs/explanation/threat-model.md).
 *
 * The tests record these times without asserting them, because they normally run in parallel. Here
 * they run serially, so the times are meaningful.
 */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { createVitest } from "vitest/node";
import { checkLog, checkWork } from "../support/checks.ts";
import type { BenchOptions } from "../support/options.ts";
import { printMeasurement } from "../support/report.ts";

const maxPageLoadMs = 2_000;

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const files = readdirSync("tests/server", { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".test.ts"))
    .map((name) => `tests/server/${name}`)
    .filter((file) => readFileSync(file, "utf8").includes("support/bystander.ts"));
  const vitest = await createVitest("test", {
    watch: false,
    maxWorkers: 1,
    reporters: ["dot"],
    project: isSmall ? ["server"] : ["server", "slow"],
    ...(isSmall && { testNamePattern: "pings" }),
  });
  for (const { config } of vitest.projects)
    config.setupFiles.push(resolve("bench/attacks/watch-attack.ts"));
  await vitest.start(files).finally(() => vitest.close());
  const modules = vitest.state.getTestModules();
  const tests = modules.flatMap((module) => [...module.children.allTests()]);
  const timed = tests.flatMap((test) => {
    const { slowestPageLoadMs: value, attack } = test.meta();
    checkLog(attack?.log ?? "");
    return value === undefined ? [] : { name: test.name, value, attack };
  });
  if (timed.length === 0 || !modules.every((module) => module.ok()))
    throw new Error("the attack tests failed, or recorded no page load times");
  for (const error of vitest.state.getUnhandledErrors()) console.error(error);
  for (const { name, attack: { connections = 0, unsent = 0 } = {} } of timed) {
    const claimed = Math.max(connections, Number(/(\d+) connections/.exec(name)?.[1] ?? 1));
    checkWork({ what: `connections made in "${name}"`, done: connections - unsent, claimed });
  }
  console.log("  The slowest page load during each attack:");
  for (const { name, value } of timed)
    printMeasurement({
      name: name.replace("others are served while ", ""),
      value,
      unit: "ms",
      budget: { deadline: maxPageLoadMs },
    });
}
