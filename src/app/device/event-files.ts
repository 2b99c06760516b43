/** The service that exports the nara's ledger to a file, and imports events from such a file. */

import * as v from "valibot";
import { maxDumpBytes } from "../../nara/base/limits.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, errorMessage, ok } from "../../nara/base/result.ts";
import { mentionsOf, type SyncEvent, withKnownId } from "../../nara/events/sync-event.ts";
import { exportableEvents } from "../../nara/ledger/queries.ts";
import { builtInService, type ServiceContext } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { dumpLines, restoreDump } from "../../nara/sync/dump.ts";

/**
 * JSON Lines, with one event per line (docs/reference/protocol/ui-and-api.md §c, "Backup tool").
 */
const fileType = "application/x-ndjson";
/**
 * The number of events to serialise before yielding to the event loop. One chunk takes a few
 * milliseconds.
 */
const eventsPerChunk = 500;

const eventFileSchema = v.pipe(
  v.blob("choose a file with memories"),
  v.check(
    ({ size }) => size <= maxDumpBytes,
    `a file with memories can have at most ${maxDumpBytes >> 20} MB`,
  ),
);

/**
 * Creates the service.
 * @param isGuest true if the nara is in the village of a third-party website. Such a nara exports
 *   only `eventsAboutItself`
 */
export const eventFilesService = (clock: Pick<Clock, "yieldToEventLoop">, isGuest: boolean) =>
  builtInService({
    name: "event-files",
    setup: (nara) => createEventFiles(nara, clock, isGuest),
  });

export interface EventFilesDeps {
  readonly me: { readonly name: string };
  readonly ledger: Pick<ServiceContext["ledger"], "events" | "mayExport">;
  readonly keyring: Pick<ServiceContext["keyring"], "idOf">;
  readonly ingestion: Pick<ServiceContext["ingestion"], "ingest">;
}

/** Returns the API of the service. */
export function createEventFiles(
  nara: EventFilesDeps & Partial<Pick<ServiceContext, "mesh">>,
  clock: Pick<Clock, "yieldToEventLoop">,
  isGuest: boolean,
) {
  const { me, ledger, keyring } = nara;
  let isStopped = false;

  /** @param isForRestart the nara may resume in another village, so a closed one's events are left out */
  const exportEvents = async (isForRestart?: boolean) => {
    const isSecret = isForRestart && nara.mesh?.isVillageClosed();
    const all = (isSecret ? [] : exportableEvents(ledger)).map((event) =>
      withKnownId(event, keyring.idOf),
    );
    const events = isGuest ? eventsAboutItself(me.name, all) : all;
    const chunks: string[] = [];
    for (let from = 0; from < events.length; from += eventsPerChunk) {
      chunks.push([...dumpLines(events.slice(from, from + eventsPerChunk))].join(""));
      await clock.yieldToEventLoop();
    }
    return ok({ dump: new Blob(chunks, { type: fileType }), events: events.length });
  };

  const ingest = async (events: readonly SyncEvent[]) => {
    if (isStopped) throw new Error("the nara has stopped");
    return nara.ingestion.ingest(events, { path: "import", from: me.name });
  };

  const importEvents = (dump: Blob) =>
    restoreDump(() => readText(dump), ingest).then(ok, (error: unknown) =>
      err({ code: "import-stopped", detail: errorMessage(error) }),
    );

  return {
    stop() {
      isStopped = true;
    },
    commands: {
      exportEvents: command({
        takes: [v.optional(v.boolean())],
        sends: false,
        onlyReads: true,
        run: exportEvents,
      }),
      /**
       * Also accepts files from the reference implementation's backup tool. If the import fails
       * midway, the events so far remain in the ledger.
       */
      importEvents: command({ takes: [eventFileSchema], sends: false, run: importEvents }),
    },
  };
}

/**
 * Returns the events that a nara on a third-party website may export: its own events that mention
 * nobody else. Any other event would reveal who else visits the website.
 */
export const eventsAboutItself = (name: string, events: readonly SyncEvent[]) =>
  events.filter(
    (event) => event.emitter === name && mentionsOf(event).every((mentioned) => mentioned === name),
  );

/**
 * Streams a file as text. Uses a reader, because some browsers do not support `for await` on
 * streams.
 */
async function* readText(file: Blob): AsyncIterable<string> {
  const [reader, decoder] = [file.stream().getReader(), new TextDecoder()];
  for (let next = await reader.read(); !next.done; next = await reader.read())
    yield decoder.decode(next.value, { stream: true });
  yield decoder.decode();
}
