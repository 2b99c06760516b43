/**
 * Times the page during each attack of the server's tests, for the two seconds of promise 4. The tests
 * record these times without asserting them. Here they run one at a time, so the times are meaningful.
 */
import { readdirSync, readFileSync } from "node:fs";
import { startVitest } from "vitest/node";
import { printMeasurement } from "./report.ts";

export const maxPageLoadMs = 2_000;

export async function reportAttackTests(isSmall: boolean): Promise<void> {
  const files = readdirSync("tests/server")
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
      const figure = test.meta().slowestPageLoadMs;
      return figure === undefined ? [] : { name: test.name, figure };
    });
  if (timed.length === 0 || !modules.every((module) => module.ok()))
    throw new Error("the attack tests have failed, or have recorded no times");
  console.log("  The slowest page load during each attack:");
  for (const { name, figure } of timed)
    printMeasurement({
      name: name.replace("others are served while ", ""),
      figure,
      unit: "ms",
      budget: `≤ ${maxPageLoadMs} ms`,
      isWithinBudget: figure <= maxPageLoadMs,
    });
}
