/** Says that a new version of the app waits, and starts it. The nara keeps its memories. */
import { createSignal, onCleanup, onMount, Show } from "solid-js";
import {
  collectMemories,
  installServiceWorker,
  type WaitingVersion,
} from "../../worker/app-updates.ts";
import { usePage, useTexts } from "../base/page-context.ts";
import { wouldLoseText } from "../features/notebook/guard-note.ts";
import { NoteLossWarning } from "../features/notebook/note-loss-warning.tsx";
import { preloadViews } from "./load-later.tsx";

export const UpdateNotice = () => {
  const page = usePage();
  const { client } = page;
  const texts = useTexts("notices");
  const [waiting, setWaiting] = createSignal<WaitingVersion>();
  const [isUpdating, setUpdating] = createSignal(false);
  const [isWarned, setWarned] = createSignal(false);
  const action = (): string =>
    isWarned() && wouldLoseText(page) ? texts.updateAnyway : texts.update;
  const mounted = new AbortController();
  onCleanup(() => mounted.abort());

  const update = async (version: WaitingVersion, onlyIfAlone: boolean): Promise<void> => {
    const exported = await client.ask("export-events", {});
    version.takeOver({ memories: exported.ok ? exported.value.dump : undefined, onlyIfAlone });
  };

  const updateAllTabs = (version: WaitingVersion): void => {
    // The browser's own question comes too late: another tab may reload and end the nara.
    if (wouldLoseText(page) && !isWarned()) return void setWarned(true);
    setUpdating(true);
    // The person may cancel the reload.
    window.addEventListener("beforeunload", () => setUpdating(false), { once: true });
    void update(version, false);
  };

  onMount(async () => {
    installServiceWorker(async (version) => {
      // If a tab loads a file while the old service worker stops, Chromium starts that one again, and
      // the new version has to wait.
      await preloadViews();
      if (mounted.signal.aborted) return;
      setWaiting(version);
      if (version.isFoundAtStart && !wouldLoseText(page)) void update(version, true);
    }, mounted.signal);
    const dump = await collectMemories();
    if (dump !== undefined) await client.ask("import-events", { dump });
  });

  return (
    <div role="status">
      <Show when={waiting()}>
        {(version) => (
          <p class="notice">
            {texts.newVersion}{" "}
            <button
              type="button"
              class="link"
              disabled={isUpdating()}
              onClick={() => updateAllTabs(version())}
            >
              {isUpdating() ? texts.updating : action()}
            </button>
          </p>
        )}
      </Show>
      <Show when={isWarned()}>
        <NoteLossWarning />
      </Show>
    </div>
  );
};
