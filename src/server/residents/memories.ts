/**
 * Imports (`--memories`) and exports (`--dump`) the events of the first village's residents, in the format of the
 * reference's backup tool. The server's own stored format is backup.ts.
 */

import { createReadStream, existsSync } from "node:fs";
import { access, constants } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { text as readText } from "node:stream/consumers";
import pLimit from "p-limit";
import { drops as dropTexts } from "../../locales/en/under-the-hood.ts";
import { maxFrameBytes } from "../../nara/base/limits.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Log, LogLevel } from "../../nara/base/ports.ts";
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
  readonly options: Pick<Options, "memories" | "dump"> & Partial<Pick<Options, "soulsFile">>;
  readonly log: Log;
  /** How many residents will read the file. */
  readonly expected: number;
}

export function createMemories({ options, log, expected }: MemoriesDeps) {
  const { memories: source, dump: target, soulsFile } = options;
  let notRestored = source === undefined ? 0 : expected;
  const writeMutex = pLimit(1);
  const logFor = (level: LogLevel, service: string, text: string): void =>
    log({ level, service, text });

  return {
    /** Refuses if the options name a memories file that cannot be read, or a dump that cannot be written. */
    async checkFiles(): Promise<Outcome<void>> {
      try {
        if (source !== undefined) await access(source, constants.R_OK);
      } catch (error) {
        return refuse(`memories file ${source} cannot be read${reasonInBrackets(error)}`);
      }
      return target === undefined ? accept(undefined) : checkDumpFile(target, soulsFile);
    },

    /** Gives a resident the memories in the file. Logs the result. Never rejects. */
    async restore(name: string, { remember }: Pick<MemoryOwner, "remember">): Promise<void> {
      if (source === undefined) return;
      try {
        const report = await restoreMemories(() => createReadStream(source, "utf8"), remember);
        logFor("info", name, summary(report));
        for (const text of warningsAbout(source, report)) logFor("warn", name, text);
        notRestored -= 1;
      } catch (error) {
        const text = `memories file ${source} could not be read to its end${reasonInBrackets(error)}`;
        logFor("error", name, text);
      }
    },

    /**
     * Writes the residents' memories if the options name a file. Logs the result. Never rejects. Does
     * nothing while residents are still reading their memories, because it would replace a complete
     * file by an incomplete one.
     */
    write: (residents: readonly Pick<MemoryOwner, "memories">[]): Promise<void> =>
      writeMutex(async () => {
        if (target === undefined) return;
        if (notRestored > 0) {
          const text = `not all memories are back: nothing is written to ${target}`;
          return logFor("warn", "server", text);
        }
        const events = mergeEvents(residents.flatMap((resident) => resident.memories()));
        await replaceFile(target, dumpLines(events)).then(
          () => logFor("info", "server", `${events.length} events are written to ${target}`),
          (error) => logFor("error", "server", notWritableText(target, error)),
        );
      }),
  };
}

const notWritableText = (file: string, error: unknown): string =>
  `memories cannot be written to ${file}${reasonInBrackets(error)}`;

/** The dump is written when the server stops. Then it would be too late to choose another file. */
async function checkDumpFile(file: string, soulsFile: string | undefined): Promise<Outcome<void>> {
  if (soulsFile !== undefined && resolve(file) === resolve(soulsFile))
    return refuse(`${file} contains the souls of the residents: choose another file with --dump`);
  try {
    await access(dirname(file), constants.W_OK);
    if (!existsSync(file) || (await isDump(file))) return accept(undefined);
    return refuse(`${file} exists and contains no events: choose another file with --dump`);
  } catch (error) {
    return refuse(notWritableText(file, error));
  }
}

/** A dump is empty, or begins with an event. @throws if the file cannot be read, or is a folder */
async function isDump(file: string): Promise<boolean> {
  const start = await readText(createReadStream(file, { end: maxFrameBytes }));
  const [firstLine = ""] = start.trim().split("\n");
  return firstLine === "" || decodeSyncEvent(firstLine).ok;
}

/** Returns each event once. A signed copy is preferred. */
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

function* warningsAbout(file: string, { lines, events, firstBad, refused }: RestoreReport) {
  const [first] = firstBad;
  if (first !== undefined)
    yield `${file} has lines without an event (${lines - events}), line ${first.line}: ${dropTexts.meanings[first.reason]}`;
  if (countUnprovedCheckpoints((reason) => refused[reason]) > 0)
    yield `some checkpoints in ${file} were refused, because their naras or voters are unknown here. Residents need their old souls to believe old checkpoints and reports`;
}

function reasonInBrackets(error: unknown): string {
  const reason = errorReason(error);
  return reason === undefined ? "" : ` (${reason})`;
}
