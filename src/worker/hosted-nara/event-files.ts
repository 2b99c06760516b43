/** The service that exports the nara's events to a file, and imports them from one. */

import * as v from "valibot";
import { maxDumpBytes } from "../../nara/base/limits.ts";
import { accept, errorMessage, refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { withDetail } from "../../nara/base/texts.ts";
import { mentionsOf, type SyncEvent, withKnownId } from "../../nara/events/sync-event.ts";
import { exportableEvents } from "../../nara/ledger/queries.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { dumpLines, restoreMemories } from "../../nara/sync/dump.ts";

/** JSON lines, one event each (docs/reference/protocol/ui-and-api.md §c, Backup tool). */
const fileType = "application/x-ndjson";
/** Events that are written in one step: a few milliseconds of work. */
const eventsPerChunk = 500;

export const eventFileSchema = v.pipe(
  v.blob("choose a file with memories"),
  v.check(
    ({ size }) => size <= maxDumpBytes,
    `a file with memories can have at most ${maxDumpBytes >> 20} MB`,
  ),
);

/** @param isGuest the nara is in the village of a website */
export const eventFilesService = (clock: Pick<Clock, "yieldToEventLoop">, isGuest: boolean) =>
  builtInService({
    name: "event-files",
    setup(nara) {
      const { me, ledger, keyring, texts } = nara;
      let isStopped = false;

      const exportEvents = async () => {
        const all = exportableEvents(ledger).map((event) => withKnownId(event, keyring.idOf));
        const events = isGuest ? eventsAboutItself(me.name, all) : all;
        const chunks: string[] = [];
        for (let from = 0; from < events.length; from += eventsPerChunk) {
          chunks.push([...dumpLines(events.slice(from, from + eventsPerChunk))].join(""));
          await clock.yieldToEventLoop();
        }
        return accept({ dump: new Blob(chunks, { type: fileType }), events: events.length });
      };

      const remember = async (events: readonly SyncEvent[]) => {
        if (isStopped) throw new Error("the nara has stopped");
        return nara.intake.take(events, { path: "import", from: me.name });
      };

      const importEvents = (dump: Blob) =>
        restoreMemories(() => readText(dump), remember).then(accept, (error: unknown) =>
          refuse(withDetail(texts(), texts().host.importStopped, errorMessage(error))),
        );

      return {
        stop() {
          isStopped = true;
        },
        commands: {
          exportEvents: command({ takes: [], sends: false, onlyReads: true, run: exportEvents }),
          /** Also reads the files of the reference's backup tool. After an error, the earlier events stay. */
          importEvents: command({ takes: [eventFileSchema], sends: false, run: importEvents }),
        },
      };
    },
  });

/** What a guest may export. All other events would tell naras elsewhere who reads the website. */
export const eventsAboutItself = (name: string, events: readonly SyncEvent[]) =>
  events.filter(
    (event) => event.emitter === name && mentionsOf(event).every((other) => other === name),
  );

/** Uses a reader, because not every browser can iterate over a stream with `for await`. */
async function* readText(file: Blob): AsyncIterable<string> {
  const [reader, decoder] = [file.stream().getReader(), new TextDecoder()];
  for (let next = await reader.read(); !next.done; next = await reader.read())
    yield decoder.decode(next.value, { stream: true });
  yield decoder.decode();
}
