/** Gives a server a durable store, without which it offers no sync, notifications or reports. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export interface TemporaryDataDir {
  /** The options to add to the command line. */
  readonly options: readonly string[];
  /** Deletes the folder. Call it after the server has exited. */
  remove(): void;
}

/** Creates an empty data folder, unless the given options select a store or run only the relay. */
export function temporaryDataDir(given: readonly string[]): TemporaryDataDir {
  if (given[0] === "relay" || given.includes("--data-dir") || given.includes("--nats"))
    return { options: [], remove() {} };
  const folder = mkdtempSync(join(tmpdir(), "nara-"));
  return {
    options: ["--data-dir", folder],
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
