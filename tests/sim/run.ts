/** Runs a scenario and collects its result. */
import { chooseCrypto } from "../../src/adapters/crypto/web-crypto.ts";
import type { Crypto } from "../../src/nara/base/ports.ts";
import type { Scenario, ScenarioSize } from "./scenario.ts";
import { type Counts, sumOf } from "./traffic-counter.ts";
import { createWorld } from "./world.ts";

export interface ScenarioResult {
  readonly scenario: string;
  readonly seed: number | string;
  readonly size: ScenarioSize;
  readonly maxEvents?: number | undefined;
  readonly traceHash: string;
  readonly traceLength: number;
  readonly falseMissing: number;
  readonly falseRestarts: number;
  readonly acceptedForgeries: number;
  /** See `JudgeVerdict`. */
  readonly mistakenKeys: number;
  /** See `Agreement.share`. */
  readonly opinionAgreement: number;
  /** See `Agreement.shareOfAll`. */
  readonly opinionAgreementOfAll: number;
  /** The messages and requests that a nara sends per minute, on the plaza and the mesh, by kind. */
  readonly said: Counts;
  /** The plaza messages that a nara receives per minute, by kind. */
  readonly heard: Counts;
  readonly heardBytesPerMinute: number;
  readonly messagesPerNaraMinute: number;
  /** Heap bytes per nara. Undefined without `--expose-gc`. */
  readonly bytesPerNara: number | undefined;
  /** The CPU time of the run, in seconds. */
  readonly cpuS: number;
  /** The total uptime of all naras, in virtual seconds. */
  readonly naraSeconds: number;
  /** Empty if the scenario passed. */
  readonly failures: readonly string[];
}

export interface RunOptions {
  readonly seed: number | string;
  readonly size: ScenarioSize;
  /** Uses real Ed25519 signatures, even if the scenario does not require them. */
  readonly realKeys?: boolean;
  /** See `WorldSettings`. */
  readonly maxEvents?: number | undefined;
  /** Called after each virtual hour, with the CPU seconds used so far. */
  onHour?(hours: number, cpuS: number): void;
}

export async function runScenario(
  scenario: Scenario,
  options: RunOptions,
): Promise<ScenarioResult> {
  const { seed, size, maxEvents } = options;
  const crypto = scenario.realKeys || options.realKeys ? await realCrypto() : undefined;
  const usedBefore = usedHeapBytes();
  const cpuBefore = process.cpuUsage();
  const cpuS = (): number => {
    const { user, system } = process.cpuUsage(cpuBefore);
    return (user + system) / 1e6;
  };
  let hours = 0;
  const onCheck = (virtualMs: number): void => {
    if (virtualMs < 3_600_000 * (hours + 1)) return;
    hours += 1;
    options.onHour?.(hours, cpuS());
  };
  const world = createWorld({
    ...scenario.world,
    ...(crypto && { crypto }),
    seed,
    maxEvents,
    onCheck,
  });
  const failures: string[] = [];
  await scenario.run(world, size, (condition, description) => {
    if (!condition) failures.push(`expected: ${description}`);
  });
  await world.judge.checkConvergence();
  await world.judge.findForgeries();
  const totalCpuS = cpuS();
  const usedAfter = usedHeapBytes();
  const agreement = world.judge.agreement();
  const { findings, ...verdict } = world.judge.verdict();
  failures.push(...findings.map(({ text }) => text));
  const { traffic } = world;
  const said = traffic.sentPerMinute();
  return {
    scenario: scenario.name,
    seed,
    maxEvents,
    size,
    traceHash: world.trace.hash(),
    traceLength: world.trace.length,
    ...verdict,
    opinionAgreement: agreement.share,
    opinionAgreementOfAll: agreement.shareOfAll,
    said,
    heard: traffic.receivedPerMinute(),
    heardBytesPerMinute: traffic.receivedBytesPerMinute(),
    messagesPerNaraMinute: sumOf(said),
    bytesPerNara:
      usedAfter === undefined || usedBefore === undefined
        ? undefined
        : (usedAfter - usedBefore) / size.naras,
    cpuS: totalCpuS,
    naraSeconds: world.traffic.totalNaraMinutes() * 60,
    failures,
  };
}

const realCrypto = (): Promise<Crypto> => chooseCrypto(globalThis.crypto.subtle);

function usedHeapBytes(): number | undefined {
  if (globalThis.gc === undefined) return undefined;
  globalThis.gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
