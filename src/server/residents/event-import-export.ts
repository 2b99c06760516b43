/**
 * Imports (`--import-events`) and exports (`--export-events`) the events of the first village's
 * residents, the naras that the server runs itself. The files have one JSON event per line, as in
 * the backup tool of the Go implementation. For the server's own persistence, see
 * persistence.ts.
 */

import { createReadStream, existsSync } from "node:fs";
import { access, constants } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { text as readText } from "node:stream/consumers";
import pLimit from "p-limit";
import { drops as dropTexts } from "../../locales/en/views/connection.ts";
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type { Log, LogLevel } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { decodeSyncEvent, isSigned, type SyncEvent } from "../../nara/events/sync-event.ts";
import {
  dumpLines,
  type EventArchive,
  type RestoreStats,
  restoreDump,
} from "../../nara/sync/dump.ts";
import { countUnprovedCheckpoints } from "../../nara/trust/checkpoint-proof.ts";
import { checkTextFile, errorReason } from "../../relay/base/text-file.ts";
import { replaceFile } from "../base/file-system.ts";
import type { Options } from "../options/options.ts";

export interface EventFilesDeps {
  readonly options: Pick<Options, "importEvents" | "exportEvents"> &
    Partial<Pick<Options, "soulsFile">>;
  readonly log: Log;
  /** The number of residents that will import the file. */
  readonly residentCount: number;
}

export function createEventFiles({ options, log, residentCount }: EventFilesDeps) {
  const { importEvents: source, exportEvents: target, soulsFile } = options;
  let notRestored = source === undefined ? 0 : residentCount;
  const writeMutex = pLimit(1);
  const logFor = (level: LogLevel, service: string, text: string): void =>
    log({ level, service, text });

  return {
    /** Returns an error if the import file cannot be read, or the export file cannot be written. */
    async checkFiles(): Promise<Result<void>> {
      const checked = source === undefined ? undefined : await checkTextFile(source);
      if (checked?.ok === false) return err(`import file ${source} ${checked.error}`);
      return target === undefined ? ok(undefined) : checkExportFile(target, soulsFile);
    },

    /** Imports the file into one resident, and logs the result. Never rejects. */
    async restore(
      name: string,
      { restoreEvents, whileRestoring }: Omit<EventArchive, "dumpEvents">,
    ): Promise<void> {
      if (source === undefined) return;
      try {
        const stats = await whileRestoring(
          restoreDump(() => createReadStream(source, "utf8"), restoreEvents),
        );
        logFor("info", name, summary(stats));
        for (const text of warningsAbout(source, stats)) logFor("warn", name, text);
        notRestored -= 1;
      } catch (error) {
        const text = `import file ${source} could not be read completely${reasonInBrackets(error)}`;
        logFor("error", name, text);
      }
    },

    /**
     * Exports the residents' events if an export file is configured, and logs the result. Never
     * rejects. The export is skipped until all imports have finished, because it could replace a
     * complete file with an incomplete one.
     */
    write: (residents: readonly Pick<EventArchive, "dumpEvents">[]): Promise<void> =>
      writeMutex(async () => {
        if (target === undefined) return;
        if (notRestored > 0) {
          const text = `the import is incomplete, so no events are exported to ${target}`;
          return logFor("warn", "server", text);
        }
        const events = mergeEvents(residents.flatMap((resident) => resident.dumpEvents()));
        await replaceFile(target, dumpLines(events)).then(
          () => logFor("info", "server", `exported ${events.length} events to ${target}`),
          (error) => logFor("error", "server", notWritableText(target, error)),
        );
      }),
  };
}

const notWritableText = (file: string, error: unknown): string =>
  `events cannot be written to ${file}${reasonInBrackets(error)}`;

/**
 * Validates the export file at startup. The file is written at shutdown, when it would be too late
 * to choose another one.
 */
async function checkExportFile(file: string, soulsFile: string | undefined): Promise<Result<void>> {
  if (soulsFile !== undefined && resolve(file) === resolve(soulsFile))
    return err(
      `${file} contains the souls of the residents: choose another file with \`--export-events FILE\``,
    );
  try {
    await access(dirname(file), constants.W_OK);
    if (!existsSync(file) || (await isEventFile(file))) return ok(undefined);
    return err(
      `${file} exists and contains no events: choose another file with \`--export-events FILE\``,
    );
  } catch (error) {
    return err(notWritableText(file, error));
  }
}

/**
 * Returns whether a file is empty or starts with an event, and so is safe to overwrite.
 * @throws if the file cannot be read, or is a folder
 */
async function isEventFile(file: string): Promise<boolean> {
  const start = await readText(createReadStream(file, { end: maxFrameBytes }));
  const [firstLine = ""] = start.trim().split("\n");
  return firstLine === "" || decodeSyncEvent(firstLine).ok;
}

/** Deduplicates events by id, preferring a signed copy. */
function mergeEvents(events: readonly SyncEvent[]): readonly SyncEvent[] {
  const byId = new Map<string, SyncEvent>();
  for (const event of events) {
    const known = byId.get(event.id);
    if (known === undefined || (isSigned(event) && !isSigned(known))) byId.set(event.id, event);
  }
  return [...byId.values()];
}

function summary({ events, stored, dropped }: RestoreStats): string {
  const { duplicate = 0, ...others } = dropped;
  const reasons = Object.entries(others).map(([reason, count]) => `${count} ${reason}`);
  const known = duplicate === 0 ? "" : `, skipped ${duplicate} duplicates`;
  const rejections = reasons.length === 0 ? "" : `; rejected ${reasons.join(", ")}`;
  return `imported ${stored} of ${events} events${known}${rejections}`;
}

function* warningsAbout(file: string, { lines, events, firstBad, dropped }: RestoreStats) {
  const [first] = firstBad;
  if (first !== undefined)
    yield `${file} has invalid lines (${lines - events}), line ${first.line}: ${dropTexts.meanings[first.reason]}`;
  if (countUnprovedCheckpoints((reason) => dropped[reason]) > 0)
    yield `some checkpoints in ${file} were rejected, because their naras or voters are unknown here. Residents need their old souls to trust old checkpoints and reports`;
}

function reasonInBrackets(error: unknown): string {
  const reason = errorReason(error);
  return reason === undefined ? "" : ` (${reason})`;
}
