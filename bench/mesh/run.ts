/**
 * Measures the relay, the boot recovery of a new nara, and many naras that join at the same time.
 */
import buildIfNeeded from "../../tests/e2e/support/build-if-needed.ts";
import { type BenchOptions, runParts } from "../support/options.ts";
import { reportBoot, serveResidents } from "./boot.ts";
import { reportCrowd } from "./crowd.ts";
import { serveDirectly, serveThroughSocket } from "./processes.ts";
import { reportRelay, serveRelay } from "./relay.ts";

export function run(options: BenchOptions): Promise<void> {
  buildIfNeeded();
  return runParts(options, { relay: reportRelay, boot: reportBoot, crowd: reportCrowd });
}

/** The entry point of a child process that `startProcess` has forked (processes.ts). */
export function serve(role: string, { isSmall }: BenchOptions): Promise<void> {
  if (role === "relay") return serveRelay();
  if (role === "residents") return serveResidents(isSmall);
  if (role === "direct") return serveDirectly();
  if (role === "socket") return serveThroughSocket();
  throw new Error(`there is no role "${role}"`);
}
