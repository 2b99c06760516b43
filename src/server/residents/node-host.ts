/** Creates the nara of a resident, and describes the machine on which it runs. */
import { existsSync } from "node:fs";
import { availableParallelism, hostname, loadavg, uptime } from "node:os";
import type { HostFigures, HostInfo } from "../../nara/identity/host.ts";
import { residentEndpoints } from "../../nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara, type NaraDeps } from "../../nara/nara.ts";
import { readTextFile } from "../base/file-system.ts";

/** Creates a nara that lives in a server. It proposes its first checkpoint early, and can be a guide. */
export const createResidentNara = (
  deps: Omit<NaraDeps, "checkpointSchedule" | "extraEndpoints">,
): Nara => createNara({ ...deps, checkpointSchedule: "early", extraEndpoints: residentEndpoints });

const mib = 1024 * 1024;

export function createNodeHost(): HostInfo {
  const model = readTextFile("/proc/device-tree/model");
  return {
    load: () => {
      const [oneMinute = 0] = loadavg();
      return oneMinute / availableParallelism();
    },
    figures: createFigures(),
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

/** In the time zone of this machine. */
export function minuteOfDay(): number {
  const now = new Date();
  return now.getHours() * 60 + now.getMinutes();
}

/** Measures at most once a second, because every resident asks several times a second. */
function createFigures(): () => HostFigures {
  let measuredAtMs = performance.now();
  let spent = process.cpuUsage();
  let figures = measure(0);
  return () => {
    const passedMs = performance.now() - measuredAtMs;
    if (passedMs < 1000) return figures;
    const { user, system } = process.cpuUsage(spent);
    figures = measure(Math.round((user + system) / passedMs) / 10);
    measuredAtMs += passedMs;
    spent = process.cpuUsage();
    return figures;
  };
}

/** @param procCpuPercent percent of one core. */
function measure(procCpuPercent: number): HostFigures {
  const { heapUsed, heapTotal, rss } = process.memoryUsage();
  return {
    uptimeS: uptime(),
    memAllocMb: heapUsed / mib,
    memHeapMb: heapTotal / mib,
    memSysMb: rss / mib,
    procCpuPercent,
  };
}
