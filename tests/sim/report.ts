/** Formats simulation results as text and as JSON. */

import type { ScenarioResult } from "./run.ts";
import type { Counts } from "./traffic-counter.ts";

export function textReport(result: ScenarioResult): string {
  const { scenario, seed, size, failures, maxEvents } = result;
  const events = maxEvents === undefined ? "" : ` --events ${maxEvents}`;
  const rows: readonly (readonly [string, string])[] = [
    ["seed", String(seed)],
    ["trace", `${result.traceHash} (${result.traceLength} notes)`],
    ["false MISSING", String(result.falseMissing)],
    ["false restarts", String(result.falseRestarts)],
    ["accepted forgeries", String(result.acceptedForgeries)],
    ["wrong unproved keys", String(result.mistakenKeys)],
    [
      "opinions agree",
      `${formatPercent(result.opinionAgreement)} of pairs, ${formatPercent(result.opinionAgreementOfAll)} including naras without a mesh address`,
    ],
    [
      "sent by each nara",
      `${formatNumber(result.messagesPerNaraMinute)} a minute: ${formatCounts(result.said)}`,
    ],
    [
      "received by each",
      `${formatCounts(result.heard)} a minute, ${formatNumber(result.heardBytesPerMinute / 1024)} KB`,
    ],
    [
      "memory of a nara",
      result.bytesPerNara === undefined
        ? "unknown: run with --expose-gc"
        : `${formatNumber(result.bytesPerNara / 1024 / 1024)} MB`,
    ],
    [
      "speed",
      `${formatNumber(result.naraSeconds / result.cpuS)} virtual nara-seconds per second of CPU time (${formatNumber(result.cpuS)} s)`,
    ],
  ];
  return [
    `${scenario}: ${size.naras} naras, ${size.hours} h`,
    ...rows.map(([name, value]) => `  ${name.padEnd(20)}${value}`),
    ...failures.map((failure) => `  ✗ ${failure}`),
    failures.length === 0
      ? "  passed"
      : `  FAILED. Repeat this failure with: npm run sim -- --scenario ${scenario} --naras ${size.naras} --hours ${size.hours}${events} --seed ${seed}`,
  ].join("\n");
}

/** Returns one line of JSON with the totals over all scenarios and the result of each. */
export function jsonReport(results: readonly ScenarioResult[]): string {
  const total = (count: (result: ScenarioResult) => number): number =>
    results.reduce((sum, result) => sum + count(result), 0);
  return JSON.stringify({
    passed: results.every(({ failures }) => failures.length === 0),
    seed: results[0]?.seed,
    traceHash: results.map(({ traceHash }) => traceHash).join(" "),
    falseMissing: total(({ falseMissing }) => falseMissing),
    falseRestarts: total(({ falseRestarts }) => falseRestarts),
    acceptedForgeries: total(({ acceptedForgeries }) => acceptedForgeries),
    messagesPerNaraMinute:
      total(({ messagesPerNaraMinute }) => messagesPerNaraMinute) / results.length,
    opinionAgreement: Math.min(...results.map(({ opinionAgreement }) => opinionAgreement)),
    scenarios: results.map(({ said, heard, failures, size, ...result }) => ({
      ...result,
      ...size,
      said: Object.fromEntries(said),
      heard: Object.fromEntries(heard),
      failures,
    })),
  });
}

const formatNumber = (value: number): string =>
  value >= 100 ? Math.round(value).toLocaleString("en-US") : String(Number(value.toPrecision(3)));

const formatPercent = (share: number): string => `${(100 * share).toFixed(2)} %`;

const formatCounts = (counts: Counts): string =>
  [...counts].map(([kind, count]) => `${kind} ${formatNumber(count)}`).join(", ") || "nothing";
