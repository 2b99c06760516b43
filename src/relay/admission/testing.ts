/** A client IP for tests. */

import { after } from "../../adapters/clock.ts";
import { limits } from "../base/limits.ts";
import { type ClientIpLimits, createClientIp } from "./client-ips.ts";
import { createCpuMeter } from "./cpu-meter.ts";

/** Creates a client IP with a manual clock, and records which limits it exceeds. */
export function createTestClientIp(
  overrides: Partial<ClientIpLimits> = {},
  totalMemory = { bytes: 0 },
) {
  const time = { ms: 0 };
  const exceeded: string[] = [];
  const clientIp = createClientIp({
    network: "192.0.2.1",
    code: "code",
    limits: { ...limits.clientIp, ...overrides },
    totalMemory,
    clock: { nowNs: () => 0n, monotonicMs: () => time.ms, after },
    meter: createCpuMeter(() => () => 0),
    onLimitExceeded: (limit) => exceeded.push(limit),
  });
  return { clientIp, time, exceeded };
}
