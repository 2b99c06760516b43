/** Reads a file with events piece by piece, and gives them to a nara. */
import { type MemoryOwner, type RestoreReport, restoreMemories } from "../nara/backup/restore.ts";
import { chunksOf } from "./stream-chunks.ts";

/** See `importEvents`. @throws if the file cannot be read, or if the nara was replaced */
export function readEventFile(
  dump: Blob,
  nara: Pick<MemoryOwner, "remember">,
  stillRuns: () => boolean,
): Promise<RestoreReport> {
  const textOf = async function* (): AsyncIterable<string> {
    const decoder = new TextDecoder();
    for await (const bytes of chunksOf(dump.stream()))
      yield decoder.decode(bytes, { stream: true });
    yield decoder.decode();
  };
  const remember: MemoryOwner["remember"] = async (events) => {
    if (!stillRuns()) throw new Error("another nara runs now");
    return nara.remember(events);
  };
  return restoreMemories(textOf, remember);
}
