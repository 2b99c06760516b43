/** Runs `nara-tab doctor` inside the test process. */
import { mkdtempSync, rmSync } from "node:fs";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { runDoctor } from "../../../src/server/doctor/doctor.ts";

export async function doctor(args: readonly string[], clock = createSystemClock()) {
  const lines: string[] = [];
  const print = (line: string) => lines.push(line.replace(/ +/g, " "));
  const code = await runDoctor({ launcher: "nara-tab", args, print, printError: print }, clock);
  return { code, output: lines.join("\n") };
}

/** Creates a data folder on a disk. The usual temporary folder may be a RAM disk. */
export function folderOnDisk() {
  const path = mkdtempSync("/var/tmp/nara-doctor-");
  return { path, remove: () => rmSync(path, { recursive: true, force: true }) };
}
