/** Says why the nara is not stored, and offers what helps. The states are in src/worker/storage/storage.ts. */

import { createSignal, Show } from "solid-js";
import { LinkButton } from "../../base/navigation.tsx";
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
    await answer.ask("storeAgain", []);
  };
  return (
    <Show when={trouble()}>
      {(state) => (
        <div class="notice" role="alert">
          <span>{texts[state()]}</span>{" "}
          <Show when={state() === "cleared"}>
            <LinkButton onClick={storeAgain}>{texts.storeAgain}</LinkButton>{" "}
          </Show>
          <LinkButton onClick={() => saveBackup(page, answer)}>{texts.save}</LinkButton>{" "}
          <Show when={state() !== "cleared"}>
            <LinkButton onClick={() => setDismissed(state())}>{texts.notNow}</LinkButton>
          </Show>
          <Show when={answer.text()}>
            <Answer answer={answer} />
          </Show>
        </div>
      )}
    </Show>
  );
};
