/** For tests of code that needs a source. */

import { limits } from "../base/limits.ts";
import type { Blocklist } from "./blocklist.ts";
import { createSource, type SourceLimits } from "./sources.ts";

/** A source whose time only passes when the test sets it. */
export function createTestSource(own: Partial<SourceLimits> = {}, memoryOfAll = { bytes: 0 }) {
  const time = { ms: 0 };
  const exceeded: string[] = [];
  const source = createSource({
    network: "192.0.2.1",
    code: "code",
    limits: { ...limits.source, ...own },
    memoryOfAll,
    clock: { nowNs: () => 0n },
    nowMs: () => time.ms,
    onOverLimit: (limit) => exceeded.push(limit),
  });
  return { source, time, exceeded };
}

export const emptyBlocklist: Blocklist = {
  hasNara: () => false,
  hasAddress: () => false,
  reason: "blocked",
  onChange: () => () => {},
  stop: () => {},
};
