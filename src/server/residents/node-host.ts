/**
 * Creates residents, the naras that run in the server process, and provides them with information
 * about the machine.
 */

import { existsSync } from "node:fs";
import { availableParallelism, hostname, loadavg, uptime } from "node:os";
import { provideAppPorts } from "../../app/base/app-ports.ts";
import { arrivalService } from "../../app/device/arrival.ts";
import { postStoreService } from "../../app/services/kept-postcards/post-events.ts";
import { rockPaperScissorsService } from "../../app/services/rock-paper-scissors/rock-paper-scissors.ts";
import { villageRulesOf } from "../../nara/base/village-kinds.ts";
import type { HostInfo, HostMetrics } from "../../nara/identity/host.ts";
import { residentEndpoints } from "../../nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara, type NaraDeps } from "../../nara/nara.ts";
import { readTextFile } from "../../relay/base/text-file.ts";

/**
 * Creates a resident. Unlike other naras, it proposes its first checkpoint early, and serves the
 * extra mesh endpoints of a bootstrap peer (a nara that this server's clients trust by
 * configuration). Of the app, it runs only the game, and the store of postcards or, on a website, the prompt greeting.
 */
export const createResidentNara = (
  deps: Omit<NaraDeps, "checkpointSchedule" | "extraEndpoints">,
): Nara =>
  createNara({
    ...deps,
    services: [
      provideAppPorts({}),
      rockPaperScissorsService,
      // A website village has no postcards. It opens for its first reader, who is waiting for the residents.
      villageRulesOf(deps.ports.mesh).hasMesh ? postStoreService : arrivalService,
      ...(deps.services ?? []),
    ],
    checkpointSchedule: "early",
    extraEndpoints: residentEndpoints,
  });

const mib = 1024 * 1024;

export function createNodeHost(): HostInfo {
  const model = readTextFile("/proc/device-tree/model");
  const sample = createSampler();
  return {
    load: () => sample().load,
    metrics: () => sample().metrics,
    badges: {
      hostname: hostname(),
      raspberryPi: model.ok && model.value.includes("Raspberry Pi"),
      nixOs: existsSync("/etc/NIXOS"),
      kubernetes: process.env.KUBERNETES_SERVICE_HOST !== undefined,
      browser: false,
      phone: false,
    },
    minuteOfDay,
  };
}

/** Returns the minutes since midnight in this machine's time zone. */
export function minuteOfDay(): number {
  const now = new Date();
  return now.getHours() * 60 + now.getMinutes();
}

/**
 * Returns a function that samples the load and the process metrics. Samples are cached for a second,
 * because every resident reads them several times a second.
 */
function createSampler(): () => ReturnType<typeof measure> {
  let measuredAtMs = performance.now();
  let spent = process.cpuUsage();
  let sample = measure(0);
  return () => {
    const passedMs = performance.now() - measuredAtMs;
    if (passedMs < 1000) return sample;
    const { user, system } = process.cpuUsage(spent);
    sample = measure(Math.round((user + system) / passedMs) / 10);
    measuredAtMs += passedMs;
    spent = process.cpuUsage();
    return sample;
  };
}

/**
 * Samples load, memory and uptime.
 * @param procCpuPercent the CPU usage, where 100 is one core
 */
function measure(procCpuPercent: number) {
  const { heapUsed, heapTotal, rss } = process.memoryUsage();
  const [oneMinute = 0] = loadavg();
  const metrics: HostMetrics = {
    uptimeS: uptime(),
    memAllocMb: heapUsed / mib,
    memHeapMb: heapTotal / mib,
    memSysMb: rss / mib,
    procCpuPercent,
  };
  return { load: oneMinute / availableParallelism(), metrics };
}
