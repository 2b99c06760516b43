/**
 * Reports the slowest page load during each attack test in tests/server. The page must load within
 * 2 s during an attack (docs/explanation/threat-model.md).
 *
 * The tests record these times without asserting them, because they normally run in parallel. Here
 * they run serially, so the times are meaningful.
 */
import { readdirSync, readFileSync } from "node:fs";
import { startVitest } from "vitest/node";
import type { BenchOptions } from "../support/options.ts";
import { printMeasurement } from "../support/report.ts";

const maxPageLoadMs = 2_000;

export async function run({ isSmall }: BenchOptions): Promise<void> {
  const files = readdirSync("tests/server", { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".test.ts"))
    .map((name) => `tests/server/${name}`)
    .filter((file) => readFileSync(file, "utf8").includes("support/bystander.ts"));
  const vitest = await startVitest("test", files, {
    watch: false,
    maxWorkers: 1,
    reporters: ["dot"],
    project: isSmall ? ["server"] : ["server", "slow"],
    ...(isSmall && { testNamePattern: "pings" }),
  });
  await vitest.close();
  const modules = vitest.state.getTestModules();
  const timed = modules
    .flatMap((module) => [...module.children.allTests()])
    .flatMap((test) => {
      const value = test.meta().slowestPageLoadMs;
      return value === undefined ? [] : { name: test.name, value };
    });
  if (timed.length === 0 || !modules.every((module) => module.ok()))
    throw new Error("the attack tests failed, or recorded no page load times");
  console.log("  The slowest page load during each attack:");
  for (const { name, value } of timed)
    printMeasurement({
      name: name.replace("others are served while ", ""),
      value,
      unit: "ms",
      budget: { deadline: maxPageLoadMs },
    });
}
