/** Says why the nara is not stored, and offers what helps. The states are in src/worker/storage/storage.ts. */
import { createSignal, Show } from "solid-js";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { saveBackup } from "./backups.ts";

export const StorageNotice = () => {
  const page = usePage();
  const { client } = page;
  const texts = useTexts("storage");
  const answer = createAnswer();
  const [dismissed, setDismissed] = createSignal<string>();
  const trouble = () => {
    const state = client.storage();
    return state === "working" || state === dismissed() ? undefined : state;
  };
  const storeAgain = async (): Promise<void> => {
    page.values.storeAgain();
    await answer.waitFor(client.ask("storeAgain", []));
  };
  return (
    <Show when={trouble()}>
      {(state) => (
        <div class="notice" role="alert">
          <span>{texts[state()]}</span>{" "}
          <Show when={state() === "cleared"}>
            <button type="button" class="link" onClick={() => void storeAgain()}>
              {texts.storeAgain}
            </button>{" "}
          </Show>
          <button type="button" class="link" onClick={() => void saveBackup(page, answer)}>
            {texts.save}
          </button>{" "}
          <Show when={state() !== "cleared"}>
            <button type="button" class="link" onClick={() => setDismissed(state())}>
              {texts.notNow}
            </button>
          </Show>
          <Show when={answer.text()}>
            <Answer answer={answer} />
          </Show>
        </div>
      )}
    </Show>
  );
};
