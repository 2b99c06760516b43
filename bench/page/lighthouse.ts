/**
 * Prints Lighthouse's scores for a first visit on a phone, and the audits that fail.
 *
 * The performance score is only valid on an otherwise idle machine. Even there it varies, so the
 * run with the median score is reported, as Lighthouse recommends. npx downloads Lighthouse on
 * demand, so that it is not a dependency of the project.
 */
import { spawnSync } from "node:child_process";
import { ensureChromium } from "../../tests/e2e/support/chromium.ts";
import { chromiumArgs } from "../../tests/e2e/support/chromium-args.ts";
import { startBuiltServer } from "../support/built-server.ts";
import { sandboxFlags } from "../support/chromium.ts";
import { printMeasurement } from "../support/report.ts";

const program = "lighthouse@12.2.3";
const minScore = 95;
const runs = 5;

/** The fields of Lighthouse's report that are used here. Scores are from 0 to 1. */
interface LighthouseReport {
  readonly environment: { readonly benchmarkIndex: number };
  readonly categories: {
    readonly [id: string]: {
      readonly title: string;
      readonly score: number | null;
      readonly auditRefs: readonly { readonly id: string; readonly weight: number }[];
    };
  };
  readonly audits: {
    readonly [id: string]: {
      readonly title: string;
      readonly score: number | null;
      readonly displayValue?: string;
    };
  };
}

export async function reportLighthouse(isSmall: boolean): Promise<void> {
  if (isSmall)
    return console.log("  The small size skips Lighthouse, which npx would have to download.");
  const server = await startBuiltServer();
  try {
    console.log(`  Lighthouse, median of ${runs}:`);
    printMedianRun(Array.from({ length: runs }, () => measure(server.url)));
  } finally {
    await server.stop();
  }
}

/** Runs Lighthouse once. Its default preset emulates a phone. */
function measure(url: string): LighthouseReport {
  const flags = ["--headless=new", ...chromiumArgs("partitioned"), ...sandboxFlags];
  const { status, stdout } = spawnSync(
    "npx",
    ["--yes", program, url, "--output=json", "--quiet", `--chrome-flags=${flags.join(" ")}`],
    {
      encoding: "utf8",
      env: { ...process.env, CHROME_PATH: ensureChromium() },
      maxBuffer: 2 ** 28,
      stdio: ["ignore", "pipe", "inherit"],
    },
  );
  if (status !== 0) throw new Error("Lighthouse could not measure the page");
  return JSON.parse(stdout);
}

function printMedianRun(reports: readonly LighthouseReport[]): void {
  const performanceOf = ({ categories }: LighthouseReport): number =>
    pointsOf(categories.performance?.score);
  const sorted = reports.toSorted((a, b) => performanceOf(a) - performanceOf(b));
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (middle === undefined) return;
  printReport(middle);
  console.log(`  Performance in all runs: ${sorted.map(performanceOf).join(", ")}.`);
  console.log(
    `  Lighthouse's CPU benchmark index is ${middle.environment.benchmarkIndex}. It should be at least 1000.`,
  );
}

function pointsOf(score: number | null | undefined): number {
  return Math.round((score ?? 0) * 100);
}

function printReport({ categories, audits }: LighthouseReport): void {
  for (const { title, score, auditRefs } of Object.values(categories)) {
    const points = pointsOf(score);
    printMeasurement({
      name: title,
      value: points,
      unit: "points",
      budget: { min: minScore },
    });
    for (const { id, weight } of auditRefs) {
      const audit = audits[id];
      if (weight === 0 || audit === undefined || (audit.score ?? 1) >= 0.9) continue;
      console.log(`    ${audit.title} ${audit.displayValue ?? ""}`);
    }
  }
}
