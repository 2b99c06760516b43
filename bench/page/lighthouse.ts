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
import { median, printMeasurement } from "../support/report.ts";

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
      readonly numericValue?: number;
      readonly details?: { readonly items?: readonly { readonly description?: string }[] };
    };
  };
}

/** @param checkout another built checkout, whose runs alternate with ours */
export async function reportLighthouse(isSmall: boolean, checkout?: string): Promise<void> {
  if (isSmall)
    return console.log("  The small size skips Lighthouse, which npx would have to download.");
  const folders = checkout === undefined ? ["."] : [".", checkout];
  const servers = await Promise.all(folders.map((folder) => startBuiltServer([], [], folder)));
  try {
    console.log(`  Lighthouse on a phone, median of ${runs}:`);
    const rounds = Array.from({ length: runs }, () => servers.map(({ url }) => measure(url)));
    for (const [index, folder] of folders.entries()) {
      const reports = rounds.flatMap((round) => round[index] ?? []);
      if (folder === ".") printMedianRun(reports);
      printBlockingTime(folder, reports);
    }
  } finally {
    await Promise.all(servers.map((server) => server.stop()));
  }
}

/**
 * Measures the page once. Lighthouse's default preset emulates a phone.
 * @param attempts Chromium's trace sometimes lacks the navigation, and Lighthouse then asks for another run
 */
function measure(url: string, attempts = 3): LighthouseReport {
  const flags = ["--headless=new", ...chromiumArgs("partitioned"), ...sandboxFlags];
  const { status, stdout, stderr } = spawnSync(
    "npx",
    ["--yes", program, url, "--output=json", "--quiet", `--chrome-flags=${flags.join(" ")}`],
    {
      encoding: "utf8",
      env: { ...process.env, CHROME_PATH: ensureChromium() },
      maxBuffer: 2 ** 28,
      stdio: ["ignore", "pipe", "pipe"],
    },
  );
  if (status === 0) {
    const report: LighthouseReport = JSON.parse(stdout);
    // Lighthouse starts its own browser. Only a run with all categories has this audit.
    for (const { description } of report.audits["errors-in-console"]?.details?.items ?? [])
      console.error(`An error in a page: ${description}`);
    return report;
  }
  if (attempts === 1 || !stderr?.includes("NO_NAVSTART"))
    throw new Error(`Lighthouse could not measure the page: ${stderr}`);
  console.log("      A run is repeated, because its trace was incomplete.");
  return measure(url, attempts - 1);
}

function printMedianRun(reports: readonly LighthouseReport[]): void {
  const sorted = reports.toSorted((a, b) => performanceOf(a) - performanceOf(b));
  const middle = sorted[Math.floor(sorted.length / 2)];
  if (middle !== undefined) printReport(middle);
}

function printBlockingTime(folder: string, reports: readonly LighthouseReport[]): void {
  const timesMs = reports.map(({ audits }) =>
    Math.round(audits["total-blocking-time"]?.numericValue ?? NaN),
  );
  const score = median(reports.map(performanceOf));
  const index = median(reports.map(({ environment }) => environment.benchmarkIndex));
  console.log(
    `      ${folder}: score ${score}, blocking time ${median(timesMs)} ms (runs: ${timesMs.join(", ")}), CPU benchmark index ${index}`,
  );
}

const performanceOf = ({ categories }: LighthouseReport): number =>
  pointsOf(categories.performance?.score);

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
