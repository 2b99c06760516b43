/** Reads the residents' memories from a file at the start, and writes them to a file. */

import { createReadStream, existsSync } from "node:fs";
import { access, constants } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { text as readText } from "node:stream/consumers";
import pLimit from "p-limit";
import { drops as dropTexts } from "../../locales/en/under-the-hood.ts";
import { maxFrameBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { decodeSyncEvent, isSigned, type SyncEvent } from "../../nara/events/sync-event.ts";
import {
  dumpLines,
  type MemoryOwner,
  type RestoreReport,
  restoreMemories,
} from "../../nara/sync/dump.ts";
import { countUnprovedCheckpoints } from "../../nara/trust/checkpoint-proof.ts";
import { errorReason, replaceFile } from "../base/file-system.ts";
import type { Options } from "../options/options.ts";

export interface MemoriesDeps {
  readonly options: Pick<Options, "memories" | "dump">;
  readonly log: Log;
  /** How many residents will read the file. */
  readonly expected: number;
  /** The file with the souls of the residents; undefined if there is none. */
  readonly soulsFile?: string | undefined;
}

export interface Memories {
  /** Refuses if the options name a memories file that cannot be read, or a dump that cannot be written. */
  checkFiles(): Promise<Outcome<void>>;
  /** Gives a resident the memories in the file. Logs the result. Never rejects. */
  bringBack(name: string, resident: Pick<MemoryOwner, "remember">): Promise<void>;
  /**
   * Writes the residents' memories if the options name a file. Logs the result. Never rejects. Does
   * nothing while residents are still reading their memories, because it would replace a complete
   * file by an incomplete one.
   */
  write(residents: readonly Pick<MemoryOwner, "memories">[]): Promise<void>;
}

export function createMemories({ options, log, expected, soulsFile }: MemoriesDeps): Memories {
  const { memories: source, dump: target } = options;
  let notRestored = source === undefined ? 0 : expected;
  const writeMutex = pLimit(1);

  const logFor = (level: "info" | "warn" | "error", service: string, text: string): void =>
    log({ level, service, text });

  const bringFileBack = async (
    file: string,
    name: string,
    resident: Pick<MemoryOwner, "remember">,
  ): Promise<void> => {
    const open = (): AsyncIterable<string> => createReadStream(file, { encoding: "utf8" });
    try {
      const report = await restoreMemories(open, resident.remember);
      logFor("info", name, summary(report));
      if (report.firstBad.length > 0) logFor("warn", name, badLinesText(file, report));
      if (hasRefusedCheckpoints(report)) logFor("warn", name, refusedCheckpointsText(file));
      notRestored -= 1;
    } catch (error) {
      logFor(
        "error",
        name,
        `memories file ${file} could not be read to its end${reasonInBrackets(error)}`,
      );
    }
  };

  const writeTo = async (
    file: string,
    residents: readonly Pick<MemoryOwner, "memories">[],
  ): Promise<void> => {
    if (notRestored > 0) {
      logFor("warn", "server", `not all memories are back: nothing is written to ${file}`);
      return;
    }
    const written = await writeDump(file, residents);
    if (written.ok) logFor("info", "server", `${written.value} events are written to ${file}`);
    else logFor("error", "server", written.refusal);
  };

  return {
    async checkFiles() {
      try {
        if (source !== undefined) await access(source, constants.R_OK);
      } catch (error) {
        return refuse(`memories file ${source} cannot be read${reasonInBrackets(error)}`);
      }
      return target === undefined ? accept(undefined) : checkDumpFile(target, soulsFile);
    },
    async bringBack(name, resident) {
      if (source !== undefined) await bringFileBack(source, name, resident);
    },
    async write(residents) {
      if (target !== undefined) await writeMutex(() => writeTo(target, residents));
    },
  };
}

/** The dump is written when the server stops. Then it would be too late to choose another file. */
async function checkDumpFile(file: string, soulsFile: string | undefined): Promise<Outcome<void>> {
  if (soulsFile !== undefined && resolve(file) === resolve(soulsFile))
    return refuse(`${file} contains the souls of the residents: choose another file with --dump`);
  try {
    await access(dirname(file), constants.W_OK);
    if (!existsSync(file) || (await isDump(file))) return accept(undefined);
    return refuse(`${file} exists and contains no events: choose another file with --dump`);
  } catch (error) {
    return refuse(`memories cannot be written to ${file}${reasonInBrackets(error)}`);
  }
}

/** A dump is empty, or begins with an event. @throws if the file cannot be read, or is a folder */
async function isDump(file: string): Promise<boolean> {
  const start = await readText(createReadStream(file, { end: maxFrameBytes }));
  const [firstLine = ""] = start.trim().split("\n");
  return firstLine === "" || decodeSyncEvent(firstLine).ok;
}

/**
 * Writes all events of the residents, each event once. If one copy of an event is signed, that copy
 * is written. The file appears only when it is complete.
 *
 * @returns how many events were written.
 */
async function writeDump(
  file: string,
  residents: readonly Pick<MemoryOwner, "memories">[],
): Promise<Outcome<number>> {
  const events = mergeEvents(residents.flatMap((resident) => resident.memories()));
  try {
    await replaceFile(file, dumpLines(events));
    return accept(events.length);
  } catch (error) {
    return refuse(`memories cannot be written to ${file}${reasonInBrackets(error)}`);
  }
}

function mergeEvents(events: readonly SyncEvent[]): readonly SyncEvent[] {
  const byId = new Map<string, SyncEvent>();
  for (const event of events) {
    const known = byId.get(event.id);
    if (known === undefined || (isSigned(event) && !isSigned(known))) byId.set(event.id, event);
  }
  return [...byId.values()];
}

function summary({ events, remembered, refused }: RestoreReport): string {
  const { duplicate = 0, ...others } = refused;
  const reasons = Object.entries(others).map(([reason, count]) => `${count} ${reason}`);
  const known = duplicate === 0 ? "" : `, knew ${duplicate} already`;
  const not = reasons.length === 0 ? "" : `; refused ${reasons.join(", ")}`;
  return `remembers ${remembered} of ${events} events${known}${not}`;
}

const hasRefusedCheckpoints = ({ refused }: RestoreReport): boolean =>
  countUnprovedCheckpoints((reason) => refused[reason]) > 0;

const refusedCheckpointsText = (file: string): string =>
  `some checkpoints in ${file} were refused, because their naras or voters are unknown here. Residents need their old souls to believe old checkpoints and reports`;

function badLinesText(file: string, { lines, events, firstBad }: RestoreReport): string {
  const [first] = firstBad;
  const why =
    first === undefined ? "" : `, line ${first.line}: ${dropTexts.meanings[first.reason]}`;
  return `${file} has lines without an event (${lines - events})${why}`;
}

function reasonInBrackets(error: unknown): string {
  const reason = errorReason(error);
  return reason === undefined ? "" : ` (${reason})`;
}
