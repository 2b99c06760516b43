/**
 * Mutation testing of the judge: each test bundles the fuzzer with one fault planted in the product's
 * source, and fails unless a generated schedule reveals it.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import type { NetworkKind } from "../../../src/lab/faults/schedule.ts";
import type { Rule } from "../rules.ts";

interface PlantedFault {
  readonly title: string;
  /** Relative to src/nara. */
  readonly file: string;
  /** The first match is replaced. */
  readonly edit: readonly [original: string, replacement: string];
  readonly network: NetworkKind;
  /** The rules that may reveal the fault. Any other finding would be a coincidence. */
  readonly rules: readonly Rule[];
}

const lifeRules = ["start-time", "restarts", "uptime"] as const;
const spreadRules = ["tease-spread", "postcard-spread", "service-spread"] as const;

const faults: readonly PlantedFault[] = [
  {
    title: "equal peers sign no reports",
    file: "trust/trust.ts",
    edit: ["signsReports: true", "signsReports: false"],
    network: "peers",
    rules: lifeRules,
  },
  {
    title: "there is no initial trust window",
    file: "trust/trust.ts",
    edit: ["initialTrustWindowMs = 600_000", "initialTrustWindowMs = 0"],
    network: "peers",
    rules: [...lifeRules, "checkpoint"],
  },
  {
    title: "a replaced service event beats its replacement",
    file: "ledger/retention.ts",
    edit: [
      "  const worst =",
      '  if (added.event.kind === "service") return added.event;\n  const worst =',
    ],
    network: "peers",
    rules: ["stored-event"],
  },
  {
    title: "a reconnect counts as a start",
    file: "life/evidence-recorder.ts",
    edit: ["!isReconnect(tsNs)", "true"],
    network: "peers",
    rules: ["false-restart"],
  },
  {
    title: "a crash earns half an hour of uptime",
    file: "life/fold.ts",
    edit: [
      "const absenceMs = nextAbsenceMs(life, context);",
      "const absenceMs = undefined;\n  life = { ...life, lastSeenMs: life.lastSeenMs + 1_500_000 };",
    ],
    network: "peers",
    rules: ["uptime"],
  },
  {
    title: "changes feeds are polled only at the start",
    file: "services/history/anti-entropy.ts",
    edit: ["nara.after(periodMs, pollNext);", ""],
    network: "peers",
    rules: spreadRules,
  },
  {
    title: "rejected events hold a feed's cursor",
    file: "services/history/subscription.ts",
    edit: ["return hasKeys;", "return hasKeys && result.disputed.length === 0;"],
    network: "peers",
    rules: [...spreadRules, "stored-event"],
  },
  {
    title: "a forgery outlives its impostor's key",
    file: "ledger/ledger.ts",
    edit: ["if (store.authorKeyOf(name) === publicKey) return;", "return;"],
    network: "village",
    rules: ["forgery"],
  },
  {
    title: "residents do not count their own restarts",
    file: "life/summary-adopter.ts",
    edit: ["evidence: isStopping ?", "evidence: false ?"],
    network: "village",
    rules: ["restarts"],
  },
  {
    title: "residents grant no grace period",
    file: "life/fold.ts",
    edit: ["const absenceMs = nextAbsenceMs(life, context);", "const absenceMs = life.lastSeenMs;"],
    network: "village",
    rules: ["uptime"],
  },
  {
    title: "pages ignore the residents' summaries",
    file: "services/history/bootstrap-client.ts",
    edit: [
      "if (trust.policy().adoptsAllLives) return true;",
      "if (trust.policy().adoptsAllLives) return false;",
    ],
    network: "village",
    rules: lifeRules,
  },
];

const maxSeeds = 100;
const root = join(import.meta.dirname, "../../..");

async function loadFuzzerWith({ file, edit: [original, replacement] }: PlantedFault) {
  // Dependencies are not bundled, so Node must be able to resolve them from the bundle's folder.
  const cache = join(root, "node_modules/.cache");
  mkdirSync(cache, { recursive: true });
  const outDir = mkdtempSync(join(cache, "planted-"));
  onTestFinished(() => rmSync(outDir, { recursive: true }));
  let isPlanted = false;
  const transform = (code: string, id: string): string | undefined => {
    if (!id.endsWith(`/src/nara/${file}`)) return undefined;
    isPlanted = code.includes(original);
    return code.replace(original, replacement);
  };
  const output = { entryFileNames: "fuzz.mjs", chunkFileNames: "[name]-[hash].mjs" };
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: "warn",
    plugins: [{ name: "plant", enforce: "pre", transform }],
    build: { ssr: "tests/sim/fuzz/fuzz.ts", outDir, rolldownOptions: { output } },
  });
  expect(isPlanted, `${file} no longer contains ${original}`).toBe(true);
  const fuzzer: typeof import("./fuzz.ts") = await import(
    pathToFileURL(join(outDir, "fuzz.mjs")).href
  );
  return fuzzer;
}

test.for(faults)(
  "the judge notices that $title",
  { timeout: 900_000 },
  async (fault, { annotate }) => {
    const { generateSchedule, runSchedule } = await loadFuzzerWith(fault);
    for (let seed = 1; seed <= maxSeeds; seed++) {
      const { findings } = await runSchedule(generateSchedule(fault.network, seed));
      const finding = findings.find(({ rule }) => fault.rules.includes(rule));
      if (finding) return void (await annotate(`seed ${seed}: ${finding.text}`));
    }
    expect.unreachable(`The fault has survived ${maxSeeds} seeds.`);
  },
);
