/** A file that the server reads at its start and replaces from time to time. It can run without it. */
import { existsSync, readFileSync } from "node:fs";
import type { Log } from "../../nara/base/ports.ts";
import { errorReason } from "../base/error-code.ts";
import { replaceFile } from "../base/replace-file.ts";

/** Time between two updates of the files beside the souls. A crash loses later changes. */
export const stateFilesWrittenEveryMs = 60_000;

export interface LineFile {
  /**
   * Leaves out damaged lines, and logs their number. Empty if the file is missing or cannot be read.
   *
   * @param parse returns undefined for a damaged line
   */
  read<Entry>(parse: (line: string) => Entry | undefined): Entry[];
  /** Waits for earlier writes. Logs a failure, and never rejects. */
  write(lines: readonly string[]): Promise<void>;
}

export function createLineFile(file: string, log: Log): LineFile {
  const logFailure = (what: string): void =>
    log({ level: "error", service: "server", text: `${file} ${what}` });
  let writing = Promise.resolve();

  const readText = (): string => {
    try {
      return existsSync(file) ? readFileSync(file, "utf8") : "";
    } catch (error) {
      logFailure(`cannot be read (${errorReason(error)})`);
      return "";
    }
  };

  return {
    read(parse) {
      const lines = readText()
        .split("\n")
        .filter((line) => line !== "");
      const entries = lines.map(parse).filter((entry) => entry !== undefined);
      const damaged = lines.length - entries.length;
      if (damaged > 0) logFailure(`has damaged lines, which are ignored (${damaged})`);
      return entries;
    },
    write(lines) {
      const endedLines = lines.map((line) => `${line}\n`);
      writing = writing
        .then(() => replaceFile(file, endedLines))
        .catch((error) => logFailure(`cannot be written (${errorReason(error)})`));
      return writing;
    },
  };
}
