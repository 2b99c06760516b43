/** Updates the page, and carries its drafts and the nara's memories across the reload (docs/explanation/updates.md). */
import { createEffect, createMemo } from "solid-js";
import { collectMemories, followUpdates, onBeforeUpdate } from "../../worker/page/app-updates.ts";
import type { PageContext } from "../base/page-context.ts";
import { createSessionValues } from "../base/page-values.ts";

export function keepUpToDate(page: PageContext): void {
  const { client, startQueue } = page;
  const isRunning = (): boolean => client.host().status === "running";
  const hasStarted = createMemo((before) => before || isRunning());
  const started = new Promise<void>((resolve) => createEffect(() => hasStarted() && resolve()));

  void followUpdates({
    firstScreenShown: started.then(() => new Promise((resolve) => startQueue.add("rest", resolve))),
    exportMemories: async () => {
      if (!isRunning()) return undefined;
      const exported = await client.ask("export-events", {});
      return exported.ok ? exported.value.dump : undefined;
    },
  });
  void started.then(async () => {
    preserveDrafts(page);
    const dump = await collectMemories();
    if (dump !== undefined) await client.ask("import-events", { dump });
  });
}

/**
 * Restores the drafts that the previous build saved in this tab, and saves them before the next update.
 * Drafts of letters need no help, because they are always stored.
 */
function preserveDrafts({ client, ...page }: PageContext): void {
  const [note, setNote] = page.noteDraft;
  const [postcard, setPostcard] = page.postcardDraft;
  const tabValues = createSessionValues();
  const keyOf = (name: string): string => `draft:${client.view.me.id}:${name}`;
  const save = (name: string, text: string): boolean => tabValues.write(keyOf(name), text);
  const read = (name: string): string | undefined => tabValues.read(keyOf(name));

  const text = read("note");
  if (text !== undefined) setNote({ text, basedOn: read("note-base") ?? "" });
  setPostcard(read("postcard") ?? postcard());
  tabValues.clearExcept([]);

  onBeforeUpdate(() => {
    if (postcard() !== "") save("postcard", postcard());
    const draft = note();
    // Without a draft, the browser does not ask whether to leave the page.
    if (draft && save("note-base", draft.basedOn) && save("note", draft.text)) setNote(undefined);
  });
}
